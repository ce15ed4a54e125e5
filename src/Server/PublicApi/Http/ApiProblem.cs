using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;
using Tomada.Api.Public;
using Tomada.Node.Common;

namespace Tomada.Node.PublicApi.Http;

/// <summary>An error of the public API.</summary>
/// <param name="status">HTTP status.</param>
/// <param name="reason">A stable name: the metric's label and the end of the problem's
/// type.</param>
/// <param name="detail">One sentence for a person.</param>
/// <param name="wrong">The wrong parameter.</param>
/// <param name="allowed">Its valid values.</param>
internal sealed class ApiProblemException(
    int status, string reason, string detail, string? wrong = null, string? allowed = null)
    : ProblemException(status, detail)
{
    public string Reason => reason;

    public override Task WriteAsync(HttpContext context, NodeMetrics metrics)
    {
        metrics.Refused("http", Reason);
        HttpResponse response = context.Response;
        response.StatusCode = Status;
        // It was meant for the file that is not sent.
        response.Headers.ContentDisposition = default;
        if (Status
            is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable)
        {
            response.Headers.RetryAfter =
                PublicApiLimits.RetryAfterSeconds.ToString(CultureInfo.InvariantCulture);
        }

        ProblemAnswer problem = new(
            $"urn:tomada:problem:{Reason}",
            ReasonPhrases.GetReasonPhrase(Status),
            Status,
            Message,
            wrong,
            allowed);
        return ApiJson.SendAsync(
            context, ApiProblem.MediaType, ApiJson.NoStore, ApiJson.Bytes(problem));
    }
}

/// <summary>Creates the errors of the public API.</summary>
internal static class ApiProblem
{
    /// <summary>The reason of <see cref="Unmade"/>.</summary>
    public const string UnmadeReason = "unmade";

    /// <summary>Explains why a follower without a token lacks something.</summary>
    public const string HeldBack =
        "This follower has no valid token, so it lacks the recent blocks. Use a member's node.";

    public const string MediaType = "application/problem+json";

    public static ApiProblemException BadParameter(string field, string allowed, string detail) =>
        new(StatusCodes.Status400BadRequest, "bad-parameter", detail, field, allowed);

    /// <param name="what">The requested resource.</param>
    /// <param name="but">Why it may exist elsewhere; null if it cannot.</param>
    public static ApiProblemException NotFound(string what, string? but = null) => new(
        StatusCodes.Status404NotFound,
        "not-found",
        but is null ? $"{what} is not on the ledger."
            : $"{what} was not found on this node. {but}");

    public static ApiProblemException Gone(string detail) => new(
        StatusCodes.Status410Gone, "gone", detail);

    public static ApiProblemException Busy(string detail) => new(
        StatusCodes.Status503ServiceUnavailable, "busy", detail);

    /// <summary>The history index does not reach back to the resource yet.</summary>
    public static ApiProblemException Unmade(long from) => new(
        StatusCodes.Status503ServiceUnavailable,
        UnmadeReason,
        "The node is rebuilding its history index. Until then, it returns only records that began "
        + FormattableString.Invariant($"at block {from} or later."));

    /// <summary>The resource is damaged locally and is being fetched from peers.</summary>
    public static ApiProblemException Damaged(string what) => new(
        StatusCodes.Status503ServiceUnavailable,
        "damaged",
        $"{what} The node is fetching it from its peers. Retry later.");

    /// <summary>Describes an error status that has no body.</summary>
    public static ApiProblemException OfStatus(int status) => status switch
    {
        StatusCodes.Status404NotFound => new(
            status, "no-such-path",
            "This path does not exist. See /openapi/v1.json for the routes."),
        StatusCodes.Status405MethodNotAllowed => new(
            status, "read-only", "The public API is read-only: use GET or HEAD."),
        StatusCodes.Status413PayloadTooLarge => new(
            status,
            "status-413",
            "The request body is too large or has no Content-Length. Send GET without a body."),
        StatusCodes.Status429TooManyRequests => new(
            status, "rate-limited", "Too many requests from your address. Retry later."),
        _ => new(
            status,
            $"status-{status.ToString(CultureInfo.InvariantCulture)}",
            "The request failed."),
    };
}
