using System.Text.Json.Serialization.Metadata;
using Microsoft.OpenApi;
using Microsoft.OpenApi.Reader;
using Tomada.DeviceApi;
using Tomada.DeviceApi.Contract;
using Tomada.Node.PublicApi.Http;
using Tomada.Testing.Examples;
using Tomada.Testing.Schemas;

namespace Tomada.Api.Tests.Contract;

/// <summary>Gives the planner's route the schemas of the MQTT request and its reply.</summary>
internal static class PlanSchemas
{
    public static void Describe(OpenApiOperation operation, OpenApiDocument document)
    {
        operation.RequestBody =
            new OpenApiRequestBody { Required = true, Content = Content<PlanRequest>(document) };
        operation.Responses!["200"] =
            new OpenApiResponse { Description = "OK", Content = Content<PlanReply>(document) };
    }

    private static Dictionary<string, OpenApiMediaType> Content<T>(OpenApiDocument document)
        where T : class, IDeviceBody<T>
    {
        JsonObject schema = VehicleSchema.AddTo(
            DeviceContract.Of(new UpTopic.Request(RequestOp.Plan)).BodySchema());
        if (typeof(T) == typeof(PlanReply))
        {
            schema = DeviceContract.Of(new DownTopic.Reply(RequestOp.Plan))
                .BodySchema()["properties"]!["body"]!.AsObject();
        }

        AddComments(schema, T.Json);
        schema["description"] = Comments.Of(typeof(T));
        document.AddComponent(typeof(T).Name, OpenApiModelFactory.Parse<OpenApiSchema>(
            schema.ToJsonString(), OpenApiSpecVersion.OpenApi3_1, document, out _, "json")!);
        OpenApiSchemaReference reference = new(typeof(T).Name, document);
        return new() { [ApiJson.MediaType] = new() { Schema = reference } };
    }

    private static void AddComments(JsonNode schema, JsonTypeInfo type)
    {
        foreach (JsonPropertyInfo property in type.Properties)
        {
            if (schema["properties"]?[property.Name] is not JsonObject field)
            {
                continue;
            }

            field["description"] = Comments.Of(type.Type.GetProperties().Single(each =>
                each.Name.Equals(property.Name, StringComparison.OrdinalIgnoreCase)));
            Type held = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
            if (field["items"]?["properties"] is not null)
            {
                Type item = held.GenericTypeArguments[0];
                AddComments(field["items"]!, type.Options.GetTypeInfo(item));
            }
        }
    }
}
