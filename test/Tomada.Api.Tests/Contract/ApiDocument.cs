using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.OpenApi;
using Tomada.Api.Public;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Proofs;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Contract;

/// <summary>
/// Makes the OpenAPI document of the routes that a node serves: forms from the serializer that
/// writes the answers, words from the comments beside the records.
/// </summary>
internal static class ApiDocument
{
    public static async Task<string> MakeAsync(IEnumerable<Endpoint> served)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.ConfigureHttpJsonOptions(json => WriteAsTheNode(json.SerializerOptions));
        builder.Services.AddOpenApi("v1", Describe);
        await using WebApplication application = builder.Build();
        application.UseRouting();
        // These are routes of another application: none is registered here.
#pragma warning disable ASP0014
        application.UseEndpoints(routes =>
            routes.DataSources.Add(new DefaultEndpointDataSource(
                served.OfType<RouteEndpoint>().Select(WithMethod))));
#pragma warning restore ASP0014
        OpenApiDocument document = await application.Services
            .GetRequiredKeyedService<IOpenApiDocumentProvider>("v1").GetOpenApiDocumentAsync();
        return await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1) + "\n";
    }

    /// <summary>Routes without a method of their own are not described.</summary>
    private static RouteEndpoint WithMethod(RouteEndpoint route) => new(
        route.RequestDelegate!,
        route.RoutePattern,
        route.Order,
        new EndpointMetadataCollection([.. route.Metadata, route.RequestDelegate!.Method]),
        route.DisplayName);

    private static void WriteAsTheNode(JsonSerializerOptions options)
    {
        JsonSerializerOptions node = ApiAnswers.Default.Options;
        options.TypeInfoResolver = ApiAnswers.Default;
        options.PropertyNamingPolicy = node.PropertyNamingPolicy;
        options.DefaultIgnoreCondition = node.DefaultIgnoreCondition;
        options.NumberHandling = node.NumberHandling;
        foreach (JsonConverter each in node.Converters)
        {
            options.Converters.Add(each);
        }
    }

    private static void Describe(OpenApiOptions options)
    {
        AnswerSchemas schemas = new();
        options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
        options.ShouldInclude = each => each.HttpMethod != HttpMethods.Head;
        options.CreateSchemaReferenceId = schemas.NameOf;
        options.AddOperationTransformer((operation, context, _) =>
        {
            ApiRoute route = context.Description.ActionDescriptor.EndpointMetadata
                .OfType<ApiRoute>().Single();
            Describe(operation, route, context.Document!);
            (string form, OpenApiMediaType answer) =
                operation.Responses!["200"].Content!.Single();
            Type type = context.Description.SupportedResponseTypes[0].Type!;
            answer.Schema = AnswerSchemas.Written(type, new CodecSchemas(context.Document!))
                ?? (type == typeof(string) ? Text(form) : answer.Schema);
            return Task.CompletedTask;
        });
        options.AddDocumentTransformer(async (document, context, stop) =>
        {
            // What no route has as its one answer.
            foreach (Type type in (Type[])[typeof(ProblemAnswer), typeof(AliveAnswer)])
            {
                OpenApiSchema schema =
                    await context.GetOrCreateSchemaAsync(type, cancellationToken: stop);
                document.AddComponent(
                    schemas.NameOf(ApiAnswers.Default.GetTypeInfo(type)!)!, schema);
            }

            document.AddComponent("Problem", new OpenApiResponse
            {
                Description = "An error (RFC 9457).",
                Content = new Dictionary<string, OpenApiMediaType>
                {
                    [ApiProblem.MediaType] =
                        new() { Schema = new OpenApiSchemaReference("Problem", document) },
                },
            });
            document.Info = new OpenApiInfo
            {
                Title = "Tomada public API",
                Version = "1",
                Description = "The read-only API that every node serves without a login. For the "
                    + "rules that apply to all routes, see docs/reference/public-api.md.",
                License = new OpenApiLicense { Name = "MIT", Identifier = "MIT" },
            };
            document.Tags?.Clear();
            schemas.Finish(document);
        });
    }

    private static void Describe(
        OpenApiOperation operation, ApiRoute route, OpenApiDocument document)
    {
        operation.OperationId = route.Name;
        operation.Summary = route.Summary;
        operation.Tags?.Clear();
        operation.Parameters = [.. route.Parameters.Select(each => Parameter(each, document))];
        operation.Responses!["4XX"] = new OpenApiResponseReference("Problem", document);
        operation.Responses["5XX"] = new OpenApiResponseReference("Problem", document);
    }

    private static OpenApiParameter Parameter(ApiParameter parameter, OpenApiDocument document) =>
        new()
        {
            Name = parameter.Name,
            In = parameter.Place switch
            {
                ParameterPlace.Path => ParameterLocation.Path,
                ParameterPlace.Header => ParameterLocation.Header,
                _ => ParameterLocation.Query,
            },
            Required = parameter.IsRequired,
            Description = parameter.Description,
            Schema = parameter.Type == typeof(Digest)
                ? new OpenApiSchemaReference("Digest", document)
                : new OpenApiSchema
                {
                    Type = parameter.Type == typeof(string)
                        ? JsonSchemaType.String
                        : JsonSchemaType.Integer,
                    Minimum = Text(parameter.Min),
                    Maximum = Text(parameter.Max),
                    Default = parameter.Default,
                    Pattern = parameter.Pattern,
                    Enum = parameter.Words?.Select(each => (JsonNode)each).ToList(),
                },
        };

    /// <summary>What is no record.</summary>
    private static OpenApiSchema Text(string mediaType) => mediaType switch
    {
        ApiJson.MediaType => new() { Type = JsonSchemaType.Object },
        LogEndpoints.BinaryType => new() { Type = JsonSchemaType.String, Format = "binary" },
        _ => new() { Type = JsonSchemaType.String },
    };

    private static string? Text(int? number) => number?.ToString(CultureInfo.InvariantCulture);
}
