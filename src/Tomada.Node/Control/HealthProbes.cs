using Tomada.Node.Common;

namespace Tomada.Node.Control;

/// <summary>
/// Serves <c>/livez</c> and <c>/readyz</c> on the control listener, where public traffic cannot
/// crowd them out. They need no token, so they return only the codes of the checks.
/// </summary>
internal static class HealthProbes
{
    public static void UseHealthProbes(
        this WebApplication app, NodePhase phase, HealthReport health) =>
        app.Use(next => context => context.Request switch
        {
            { Path.Value: not "/livez" } when phase.IsHandingOver => RejectAsync(context),
            { Method: not ("GET" or "HEAD") } => next(context),
            { Path.Value: "/livez" } => WriteAsync(context.Response, []),
            { Path.Value: "/readyz" } => WriteAsync(context.Response, health.ListNotReady()),
            _ => next(context),
        });

    private static Task RejectAsync(HttpContext context)
    {
        context.Response.Headers.RetryAfter = "1";
        return ControlProblem.NotReady(
            "This node is handing over to its standby, and has not executed the request. Send it "
            + "to the other node.",
            "Este nó está passando a operação para o nó reserva e não executou a solicitação. "
            + "Tente novamente em instantes.").WriteAsync(context);
    }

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
