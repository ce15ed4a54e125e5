namespace Tomada.Node.Control;

/// <summary>
/// Serves <c>/livez</c>, <c>/readyz</c> and <c>/activez</c>. They need no token, so they return
/// only codes.
/// </summary>
/// <param name="ListNotActive">Returns why this is not the node that serves the company.</param>
/// <param name="ListNotReady">Returns why the node is not ready; null if the listener has its own
/// route for that.</param>
internal sealed record HealthProbes(Func<string[]> ListNotActive, Func<string[]>? ListNotReady)
{
    public const string Starting = "starting";

    public Task PassAsync(HttpContext context, RequestDelegate next) => context.Request switch
    {
        { Method: not ("GET" or "HEAD") } => next(context),
        { Path.Value: "/livez" } => WriteAsync(context.Response, []),
        { Path.Value: "/activez" } => WriteAsync(context.Response, ListNotActive()),
        { Path.Value: "/readyz" } when ListNotReady is { } list =>
            WriteAsync(context.Response, list()),
        _ => next(context),
    };

    private static Task WriteAsync(HttpResponse response, string[] failed)
    {
        bool isPassed = failed.Length == 0;
        response.StatusCode =
            isPassed ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        response.ContentType = "text/plain; charset=utf-8";
        response.Headers.CacheControl = "no-store";
        return response.WriteAsync(isPassed ? "ok\n" : $"{string.Join('\n', failed)}\n");
    }
}
