using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.OpenApi;
using Tomada.Api.Public;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Proofs;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Contract;

/// <summary>
/// Generates the OpenAPI document of an API. Schemas come from its serializer, and descriptions
/// from the comments on its records.
/// </summary>
internal static class ApiDocument
{
    private const string IfRestricted = "If the network restricts its audit,";

    private static readonly ApiContract s_public = new(
        "Tomada public API",
        "The read-only API that every node serves without a login. For the rules that apply to all "
            + "routes, see docs/reference/public-api.md.",
        ApiAnswers.Default,
        typeof(ProblemAnswer))
    {
        OtherTypes = [typeof(AliveAnswer)],
        FinishOperation = (operation, metadata, _) => operation.Description =
            metadata.OfType<Audience>().SingleOrDefault() switch
            {
                null => "This route needs a reader token.",
                var audience when ReferenceEquals(audience, Audience.Visitors) =>
                    $"{IfRestricted} this route needs a reader token.",
                { LegOf: not null } =>
                    $"{IfRestricted} this route needs a reader token or the driver's credential.",
                var audience when audience == Audience.Everyone => null,
                _ => $"{IfRestricted} entries need a reader token.",
            },
    };

    /// <summary>Generates the document of the public API.</summary>
    public static Task<string> MakeAsync(IEnumerable<Endpoint> served) =>
        MakeAsync(served, s_public);

    /// <param name="served">Routes that have an <see cref="ApiRoute"/> as metadata.</param>
    /// <param name="api">What else the document needs.</param>
    public static async Task<string> MakeAsync(IEnumerable<Endpoint> served, ApiContract api)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.ConfigureHttpJsonOptions(
            json => WriteAsTheNode(json.SerializerOptions, api.Json));
        builder.Services.AddOpenApi("v1", options => Describe(options, api));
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

    private static void WriteAsTheNode(JsonSerializerOptions options, JsonSerializerContext json)
    {
        JsonSerializerOptions node = json.Options;
        options.TypeInfoResolver = json;
        options.PropertyNamingPolicy = node.PropertyNamingPolicy;
        options.DefaultIgnoreCondition = node.DefaultIgnoreCondition;
        options.NumberHandling = node.NumberHandling;
        foreach (JsonConverter each in node.Converters)
        {
            options.Converters.Add(each);
        }
    }

    private static void Describe(OpenApiOptions options, ApiContract api)
    {
        AnswerSchemas schemas = new(api);
        options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
        options.ShouldInclude = each => each.HttpMethod != HttpMethods.Head;
        options.CreateSchemaReferenceId = schemas.NameOf;
        options.AddOperationTransformer((operation, context, _) =>
        {
            IList<object> metadata = context.Description.ActionDescriptor.EndpointMetadata;
            SetSchemas(operation, metadata, api, context.Document!);
            Describe(operation, metadata.OfType<ApiRoute>().Single(), context.Document!);
            if (metadata.Contains(PlanEndpoint.Route))
            {
                PlanSchemas.Describe(operation, context.Document!);
            }

            api.FinishOperation?.Invoke(operation, metadata, context.Document!);
            return Task.CompletedTask;
        });
        options.AddDocumentTransformer(async (document, context, stop) =>
        {
            // These types are not the success response of any route.
            foreach (Type type in (Type[])[api.Problem, .. api.OtherTypes])
            {
                OpenApiSchema schema =
                    await context.GetOrCreateSchemaAsync(type, cancellationToken: stop);
                document.AddComponent(schemas.NameOf(api.Json.GetTypeInfo(type)!)!, schema);
            }

            string problem = schemas.NameOf(api.Json.GetTypeInfo(api.Problem)!)!;
            document.AddComponent("Problem", new OpenApiResponse
            {
                Description = "An error (RFC 9457).",
                Content = new Dictionary<string, IOpenApiMediaType>
                {
                    [ApiProblem.MediaType] = new OpenApiMediaType
                    {
                        Schema = new OpenApiSchemaReference(problem, document),
                    },
                },
            });
            document.Info = new OpenApiInfo
            {
                Title = api.Title,
                Version = "1",
                Description = api.Description,
                License = new OpenApiLicense { Name = "MIT", Identifier = "MIT" },
            };
            document.Tags?.Clear();
            schemas.Finish(document);
            api.FinishDocument?.Invoke(document);
            new OpenApiWalker(new WideIntegers()).Walk(document);
        });
    }

    /// <summary>Sets the schemas of bodies that are files or ledger records.</summary>
    private static void SetSchemas(
        OpenApiOperation operation, IList<object> metadata, ApiContract api,
        OpenApiDocument document)
    {
        CodecSchemas codecs = new(document, api.ListsTransactionKinds);
        if (metadata.OfType<IAcceptsMetadata>().SingleOrDefault()?.RequestType is { } request)
        {
            Set(operation.RequestBody!.Content!, request);
        }

        if (operation.Responses!.TryGetValue("200", out IOpenApiResponse? success))
        {
            Set(success.Content!, metadata.OfType<IProducesResponseTypeMetadata>().First().Type!);
        }

        void Set(IDictionary<string, IOpenApiMediaType> content, Type type)
        {
            foreach ((string mediaType, IOpenApiMediaType body) in content)
            {
                ((OpenApiMediaType)body).Schema = AnswerSchemas.Written(type, codecs)
                    ?? (type == typeof(string) ? Text(mediaType) : body.Schema);
            }
        }
    }

    private static void Describe(
        OpenApiOperation operation, ApiRoute route, OpenApiDocument document)
    {
        operation.OperationId = route.Name;
        operation.Summary = route.Summary;
        operation.Tags?.Clear();
        operation.Parameters = [.. route.Parameters.Select(each => Parameter(each, document))];

        // NSwag generates code that does not compile from the keys 4XX and 5XX.
        operation.Responses!["default"] = new OpenApiResponseReference("Problem", document);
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
                : parameter.Type == typeof(Timestamp)
                ? new OpenApiSchemaReference("Time", document)
                : new OpenApiSchema
                {
                    Type = Type.GetTypeCode(parameter.Type) switch
                    {
                        TypeCode.String => JsonSchemaType.String,
                        TypeCode.Boolean => JsonSchemaType.Boolean,
                        _ => JsonSchemaType.Integer,
                    },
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

    /// <summary>Generators use 32 bits for an integer without a format.</summary>
    private sealed class WideIntegers : OpenApiVisitorBase
    {
        public override void Visit(IOpenApiSchema schema)
        {
            if (schema is OpenApiSchema { Type: { } type, Format: null } plain
                && type.HasFlag(JsonSchemaType.Integer))
            {
                plain.Format = "int64";
            }
        }
    }
}
