using System.Diagnostics.CodeAnalysis;
using System.Net.Mime;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Features;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;
using static System.Diagnostics.CodeAnalysis.DynamicallyAccessedMemberTypes;

namespace Tomada.Node.Control.Http;

/// <summary>Maps some routes of a feature.</summary>
internal delegate void RouteGroup(ControlRoutes routes, IServiceProvider node);

/// <summary>
/// Maps the routes of the control API. Each route carries its roles and its handler's types as
/// metadata, from which the OpenAPI document is generated.
/// </summary>
/// <param name="routes">The listener.</param>
/// <param name="services">The node's services.</param>
/// <param name="requireStarted">Throws while a service of these routes has not started.</param>
internal sealed class ControlRoutes(
    IEndpointRouteBuilder routes, IServiceProvider services, Action? requireStarted = null)
{
    public const string Prefix = "/control/v1";

    private const string Json = MediaTypeNames.Application.Json;

    private readonly NodeMetrics _metrics = services.GetRequiredService<NodeMetrics>();

    /// <summary>Canceled when the listener stops.</summary>
    public CancellationToken Stopping =>
        routes.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;

    /// <summary>
    /// Maps routes that a <typeparamref name="T"/> handles. The listener starts before most
    /// services, so the object is created at the first request at which all of its services exist.
    /// Until then the routes return 503, whatever the body is.
    /// </summary>
    public void Add<[DynamicallyAccessedMembers(PublicConstructors)] T>(
        Action<ControlRoutes, Func<T>> map)
        where T : class
    {
        (T? handler, object? gate) = (null, null);
        map(new ControlRoutes(routes, services, () => Handler()), Handler);

        T Handler() => LazyInitializer.EnsureInitialized(ref handler, ref gate, Resolve<T>);
    }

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
                LedgerClient ledger = Resolve<LedgerClient>();
                Body body = await create(await ReadAsync<TRequest>(context), context);
                RequireQuorum(context);
                StaffGuard.SetLogSubject(context, body.Kind, isLast: true);
                TransactionResult result = await ledger.SubmitAsync(
                    body, id => StaffGuard.LogTransaction(context, $"{body.Kind} {id}"),
                    context.RequestAborted);
                context.Response.StatusCode =
                    result.IsApplied ? StatusCodes.Status200OK : StatusCodes.Status409Conflict;
                await WriteSmallAsync(context, new SubmitAnswer(
                    result.Id.ToString(), result.End.ToString(), result.Outcome?.Code.ToString(),
                    result.Height, result.Index, result.Explain(),
                    RejectionText.Of(result, RequestLanguage.IsPortuguese(context))));
            });

    /// <inheritdoc cref="QuorumGuard"/>
    public void RequireQuorum(HttpContext context)
    {
        // A program with a token still waits, because the quorum may return in time.
        if (StaffGuard.CallerOf(context).IsSignIn)
        {
            Resolve<QuorumGuard>().Require();
        }
    }

    /// <summary>Maps a route whose body is a file.</summary>
    /// <param name="route">The route.</param>
    /// <param name="body">See <see cref="ControlBodies.Request"/>.</param>
    /// <param name="bytesMax">The largest body.</param>
    /// <param name="handle">Reads the body.</param>
    /// <param name="busy">If set, one request runs at a time, and the others get this error.
    /// </param>
    /// <param name="command">A command that accepts larger files.</param>
    public void Upload<T>(
        ControlRoute route, Type body, long bytesMax, Func<HttpContext, Task<T>> handle,
        Func<ControlProblemException>? busy = null, string? command = null)
    {
        int running = 0;
        Map(HttpMethods.Post, route, new ControlBodies(body, typeof(T), Json), async context =>
        {
            context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>()
                .MaxRequestBodySize = bytesMax;
            try
            {
                if (Interlocked.Increment(ref running) > 1 && busy is not null)
                {
                    throw busy();
                }

                await WriteAsync(context, await handle(context));
            }
            catch (BadHttpRequestException unreadable)
            {
                throw new ControlProblemException(
                    unreadable.StatusCode,
                    $"Cannot read the file. Send at most {bytesMax >> 20} MiB"
                    + $"{(command is null ? "" : $", or use '{command}'")}. {unreadable.Message}",
                    $"Não foi possível ler o arquivo. Envie até {bytesMax >> 20} MiB"
                    + (command is null ? "." : $" ou use '{command}'."));
            }
            finally
            {
                Interlocked.Decrement(ref running);
            }
        });
    }

    /// <summary>Maps a route whose handler writes the response itself.</summary>
    public void Map(string method, ControlRoute route, ControlBodies bodies, RequestDelegate handle)
    {
        RequestDelegate guarded = ProblemException.Guard(handle, _metrics, ProblemOf);
        routes.MapMethods(Prefix + route.Path, [method], guarded).WithMetadata(route, bodies);
    }

    /// <summary>A failure in the middle of a response goes on to the listener's log.</summary>
    private static ProblemException? ProblemOf(HttpContext context, Exception failure) =>
        context.Response.HasStarted ? null
        : failure is NotStartedException ? ControlProblem.NotReady()
        : failure as ControlProblemException;

    private T Resolve<[DynamicallyAccessedMembers(PublicConstructors)] T>()
    {
        try
        {
            return ActivatorUtilities.GetServiceOrCreateInstance<T>(services);
        }
        catch (Exception missing) when (missing is NotStartedException or ObjectDisposedException)
        {
            // The container is disposed when the node stops or restarts its features.
            throw ControlProblem.NotReady();
        }
    }

    private Task<T> ReadAsync<T>(HttpContext context)
        where T : class
    {
        requireStarted?.Invoke();
        return RequestBody.ReadAsync(context, TypeInfoOf<T>());
    }

    private static Task WriteAsync<T>(HttpContext context, T response) =>
        context.Response.WriteAsJsonAsync(response, TypeInfoOf<T>());

    /// <summary>With its length, a response needs one packet. Chunks need a second one.</summary>
    private static ValueTask WriteSmallAsync<T>(HttpContext context, T response)
    {
        byte[] bytes = JsonSerializer.SerializeToUtf8Bytes(response, TypeInfoOf<T>());
        context.Response.ContentType = Json + "; charset=utf-8";
        context.Response.ContentLength = bytes.Length;
        return context.Response.Body.WriteAsync(bytes);
    }

    private static JsonTypeInfo<T> TypeInfoOf<T>() =>
        (JsonTypeInfo<T>)ControlJson.Default.GetTypeInfo(typeof(T))!;
}
