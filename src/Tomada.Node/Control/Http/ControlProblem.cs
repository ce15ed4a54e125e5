namespace Tomada.Node.Control.Http;

/// <summary>Ends a request with problem details (RFC 9457).</summary>
/// <param name="status">The HTTP status code.</param>
/// <param name="detail">What failed, the value, and what to do.</param>
internal sealed class ControlProblemException(int status, string detail) : Exception(detail)
{
    public int Status => status;

    public Task WriteAsync(HttpContext context) =>
        TypedResults.Problem(Message, statusCode: status).ExecuteAsync(context);
}

/// <summary>Creates the errors of the control API.</summary>
internal static class ControlProblem
{
    public const string NotReadyText =
        "The node is still starting, or its network is not formed yet. Check "
        + "'tomada network status' and try again.";

    /// <summary>The most characters of a rejected value that an error repeats.</summary>
    private const int QuotedMax = 80;

    public static ControlProblemException BadRequest(string detail) =>
        new(StatusCodes.Status400BadRequest, detail);

    /// <summary>Rejects the value of a field or parameter.</summary>
    public static ControlProblemException Invalid(string name, string value, string allowed) =>
        BadRequest($"Invalid {name} '{Shorten(value)}'. Use {allowed}.");

    public static ControlProblemException Unauthorized(string detail) =>
        new(StatusCodes.Status401Unauthorized, detail);

    public static ControlProblemException Forbidden(string detail) =>
        new(StatusCodes.Status403Forbidden, detail);

    public static ControlProblemException NotFound(string detail) =>
        new(StatusCodes.Status404NotFound, detail);

    /// <summary>Rejects a valid request that the current state does not allow.</summary>
    public static ControlProblemException Unprocessable(string detail) =>
        new(StatusCodes.Status422UnprocessableEntity, detail);

    public static ControlProblemException NotReady(string detail = NotReadyText) =>
        new(StatusCodes.Status503ServiceUnavailable, detail);

    public static string Shorten(string value) =>
        value.Length > QuotedMax ? $"{value[..QuotedMax]}…" : value;
}
