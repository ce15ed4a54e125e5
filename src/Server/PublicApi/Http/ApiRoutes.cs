using Tomada.Api.Public;
using Tomada.Node.Common;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.PublicApi.Http;

/// <summary>What is said of a route, in its place in the OpenAPI document too.</summary>
/// <param name="Path">Its pattern.</param>
/// <param name="Name">For programs that are made from the document; it never changes.</param>
/// <param name="Summary">One sentence.</param>
/// <param name="Parameters">All that a request may name.</param>
internal sealed record ApiRoute(
    string Path, string Name, string Summary, params ApiParameter[] Parameters)
{
    /// <summary>
    /// Whether it answers 202 of something that will be there, but is not yet.
    /// </summary>
    public bool MayBePending { get; init; }

    /// <summary>Whether it accepts any query.</summary>
    public bool IgnoresQuery { get; private init; }

    /// <summary>Who may use it without a reader token. Default: nobody.</summary>
    public Audience? Audience { get; init; }

    /// <summary>Declares a route that stays public when the audit is restricted.</summary>
    public static ApiRoute Open(
        string path, string name, string summary, params ApiParameter[] parameters) =>
        new(path, name, summary, parameters) { Audience = Audience.Everyone };

    /// <summary>Declares an open route for probes and tools, which may add any query.</summary>
    public static ApiRoute Lenient(string path, string name, string summary) =>
        Open(path, name, summary) with { IgnoresQuery = true };

    /// <summary>Declares a route for <see cref="Audience.Visitors"/>.</summary>
    public static ApiRoute Audit(
        string path, string name, string summary, params ApiParameter[] parameters) =>
        new(path, name, summary, parameters) { Audience = Audience.Visitors };
}

/// <summary>Maps routes, and answers their refusals.</summary>
/// <param name="routes">The listener.</param>
/// <param name="metrics">Counts rejections.</param>
/// <param name="kept">The cache of responses.</param>
/// <param name="viewOf">Names what a request may see. Each view has its own cached responses.
/// </param>
internal sealed class ApiRoutes(
    IEndpointRouteBuilder routes, NodeMetrics metrics, ResponseCache kept,
    Func<HttpContext, string>? viewOf = null)
{
    private static readonly string[] s_read = [HttpMethods.Get, HttpMethods.Head];
    private static readonly string[] s_stream = [HttpMethods.Get];
    private static readonly string[] s_ask = [HttpMethods.Post];

    /// <summary>A read that is answered with a record.</summary>
    public void Json<T>(ApiRoute route, Func<HttpContext, Task<Answer<T>>> answer)
        where T : class => Record<T>(
            route, async context => await ApiJson.AnswerAsync(context, await answer(context)));

    /// <summary>A read that is answered with a record at once.</summary>
    public void Json<T>(ApiRoute route, Func<HttpContext, Answer<T>> answer)
        where T : class => Json(route, context => Task.FromResult(answer(context)));

    /// <summary>A read whose answer follows from the newest block alone.</summary>
    public void JsonOfBlock<T>(ApiRoute route, Func<HttpContext, Task<Answer<T>>> answer)
        where T : class => Kept(route, ApiJson.NoCache, answer);

    /// <summary>A read that many ask for, and whose answer never changes.</summary>
    public void JsonForEver<T>(ApiRoute route, Func<HttpContext, Answer<T>> answer)
        where T : class =>
        Kept(route, ApiJson.Immutable, context => Task.FromResult(answer(context)));

    /// <summary>A read that is answered in another form.</summary>
    /// <param name="route">What is said of it.</param>
    /// <param name="mediaType">The form.</param>
    /// <param name="answer">Writes it.</param>
    public void Text(ApiRoute route, string mediaType, RequestDelegate answer) =>
        Map(s_read, route, typeof(string), mediaType, answer);

    /// <summary>A read that goes on until the reader leaves.</summary>
    public void Stream(ApiRoute route, string mediaType, RequestDelegate answer) =>
        Map(s_stream, route, typeof(string), mediaType, answer);

    /// <summary>A request with a body.</summary>
    public void Post(ApiRoute route, string mediaType, RequestDelegate answer) =>
        Map(s_ask, route, typeof(string), mediaType, answer);

    private void Kept<T>(ApiRoute route, string caching, Func<HttpContext, Task<Answer<T>>> answer)
        where T : class => Record<T>(route, async context =>
        {
            string path = context.Request.Path.Add(context.Request.QueryString);
            string request = $"{viewOf?.Invoke(context)} {path}";
            byte[] bytes = kept.Find(request) ?? await kept.GetAsync(
                request,
                async () => ApiJson.Bytes((await answer(context)).Body!),
                context.RequestAborted);
            // What is withheld today appears later.
            string allowed = Visitor.Of(context) is null ? caching : ApiJson.NoCache;
            await ApiJson.SendAsync(context, ApiJson.ContentType, allowed, bytes);
        });

    private void Record<T>(ApiRoute route, RequestDelegate answer) =>
        Map(s_read, route, typeof(T), ApiJson.MediaType, answer);

    private void Map(
        string[] methods, ApiRoute route, Type body, string mediaType, RequestDelegate answer)
    {
        RequestDelegate guarded = ProblemException.Guard(CheckAndAnswerAsync, metrics, ProblemOf);
        IEndpointConventionBuilder mapped =
            routes.MapMethods(route.Path, methods, guarded).WithMetadata(
                route,
                new ProducesResponseTypeMetadata(StatusCodes.Status200OK, body, [mediaType]));
        if (route.Audience is { } audience)
        {
            mapped.WithMetadata(audience);
        }

        if (route.MayBePending)
        {
            mapped.WithMetadata(new ProducesResponseTypeMetadata(
                StatusCodes.Status202Accepted, typeof(PendingAnswer), [ApiJson.MediaType]));
        }

        Task CheckAndAnswerAsync(HttpContext context)
        {
            ApiQuery.Check(context.Request.Query, route);
            return answer(context);
        }
    }

    private static ProblemException? ProblemOf(HttpContext _, Exception failure) => failure switch
    {
        NotKeptException => ApiProblem.Gone(failure.Message),
        // The read told the store: the block is set aside and comes back from a peer.
        StoreCorruptException => ApiProblem.Damaged(failure.Message),
        _ => failure as ApiProblemException,
    };
}
