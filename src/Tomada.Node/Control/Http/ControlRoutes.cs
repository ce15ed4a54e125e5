using System.Net.Mime;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control.Http;

/// <summary>
/// Maps the routes of the control API. Each route carries its roles and its handler's types as
/// metadata, from which the OpenAPI document is generated.
/// </summary>
internal sealed class ControlRoutes(IEndpointRouteBuilder routes, NodeStatus status)
{
    public const string Prefix = "/control/v1";

    private const string Json = MediaTypeNames.Application.Json;

    public void Get<T>(ControlRoute route, Func<HttpContext, T> handle) =>
        Get(route, context => Task.FromResult(handle(context)));

    public void Get<T>(ControlRoute route, Func<HttpContext, Task<T>> handle) => Map(
        HttpMethods.Get, route, new ControlBodies(null, typeof(T), Json),
        async context => await WriteAsync(context, await handle(context)));

    public void Post<TRequest, T>(ControlRoute route, Func<TRequest, HttpContext, T> handle)
        where TRequest : class => Post(
            route,
            (TRequest request, HttpContext context) => Task.FromResult(handle(request, context)));

    public void Post<TRequest, T>(ControlRoute route, Func<TRequest, HttpContext, Task<T>> handle)
        where TRequest : class => Map(
            HttpMethods.Post, route, new ControlBodies(typeof(TRequest), typeof(T), Json),
            async context => await WriteAsync(
                context, await handle(await ReadAsync<TRequest>(context), context)));

    /// <summary>
    /// Maps a request that becomes a transaction. The response is 200 if the transaction was
    /// applied, and otherwise 409.
    /// </summary>
    public void Submit<TRequest>(ControlRoute route, Func<TRequest, HttpContext, Body> create)
        where TRequest : class => Submit(
            route,
            (TRequest request, HttpContext context) => Task.FromResult(create(request, context)));

    /// <summary>Maps a request that becomes a transaction after an asynchronous check.</summary>
    public void Submit<TRequest>(ControlRoute route, Func<TRequest, HttpContext, Task<Body>> create)
        where TRequest : class => Map(
            HttpMethods.Post,
            route,
            new ControlBodies(typeof(TRequest), typeof(SubmitAnswer), Json),
            async context =>
            {
                LedgerClient ledger = status.RequireLedger();
                Body body = await create(await ReadAsync<TRequest>(context), context);
                StaffGuard.SetLogSubject(context, body.Kind);
                TransactionResult result = await ledger.SubmitAsync(body, context.RequestAborted);
                StaffGuard.SetLogSubject(context, $"{body.Kind} {result.Id}", isLast: true);
                context.Response.StatusCode =
                    result.IsApplied ? StatusCodes.Status200OK : StatusCodes.Status409Conflict;
                await WriteAsync(context, new SubmitAnswer(
                    result.Id.ToString(), result.End.ToString(), result.Outcome?.Code.ToString(),
                    result.Height, result.Index, result.Explain(),
                    RejectionText.Of(result, RequestLanguage.IsPortuguese(context))));
            });

    /// <summary>Maps a route whose handler writes the response itself.</summary>
    public void Map(string method, ControlRoute route, ControlBodies bodies, RequestDelegate handle)
    {
        routes.MapMethods(Prefix + route.Path, [method], (RequestDelegate)HandleAsync)
            .WithMetadata(route, bodies);

        async Task HandleAsync(HttpContext context)
        {
            try
            {
                if (route.Needs is { } needs && needs(status) is null)
                {
                    throw ControlProblem.NotReady();
                }

                await handle(context);
            }
            catch (ControlProblemException problem) when (!context.Response.HasStarted)
            {
                if (problem.Status == StatusCodes.Status400BadRequest)
                {
                    status.CountBadInput();
                }

                await problem.WriteAsync(context);
            }
        }
    }

    private static Task<T> ReadAsync<T>(HttpContext context)
        where T : class => RequestBody.ReadAsync(context, TypeInfoOf<T>());

    private static Task WriteAsync<T>(HttpContext context, T response) =>
        context.Response.WriteAsJsonAsync(response, TypeInfoOf<T>());

    private static JsonTypeInfo<T> TypeInfoOf<T>() =>
        (JsonTypeInfo<T>)ControlJson.Default.GetTypeInfo(typeof(T))!;
}
