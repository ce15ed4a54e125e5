using System.Net;
using Tomada.Common;

namespace Tomada.Api.Control;

/// <summary>
/// Maps the exit codes of <c>tomada ocpp</c> to the HTTP status codes of its routes, and back.
/// </summary>
public static class ChargerStatus
{
    public static HttpStatusCode FromExitCode(int exitCode) => exitCode switch
    {
        ExitCodes.Usage => HttpStatusCode.BadRequest,
        ExitCodes.Unreachable => HttpStatusCode.ServiceUnavailable,
        ExitCodes.Failed => HttpStatusCode.Conflict,
        _ => HttpStatusCode.InternalServerError,
    };

    public static int ToExitCode(HttpStatusCode status) => status switch
    {
        HttpStatusCode.BadRequest or HttpStatusCode.RequestEntityTooLarge => ExitCodes.Usage,
        HttpStatusCode.ServiceUnavailable => ExitCodes.Unreachable,
        HttpStatusCode.InternalServerError => ExitCodes.Configuration,
        _ => ExitCodes.Failed,
    };
}
