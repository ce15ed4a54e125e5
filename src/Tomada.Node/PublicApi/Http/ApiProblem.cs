using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;
using Tomada.Api.Public;
using Tomada.Node.Common;
using Tomada.Node.Storage;

namespace Tomada.Node.PublicApi.Http;

/// <summary>An error response (RFC 9457).</summary>
/// <param name="Status">HTTP status.</param>
/// <param name="Reason">A stable name: the metric's label and the end of the problem's
/// type.</param>
/// <param name="Detail">One sentence for a person.</param>
/// <param name="Field">The wrong parameter.</param>
/// <param name="Allowed">Its valid values.</param>
internal sealed record ApiProblem(
    int Status, string Reason, string Detail, string? Field = null, string? Allowed = null)
{
    /// <summary>The reason of <see cref="Unmade"/>.</summary>
    public const string UnmadeReason = "unmade";

    /// <summary>Explains why a follower without a token lacks something.</summary>
    public const string HeldBack =
        "This follower has no valid token, so it lacks the recent blocks. Use a member's node.";

    public const string MediaType = "application/problem+json";

    public static ApiProblem BadParameter(string field, string allowed, string detail) =>
        new(StatusCodes.Status400BadRequest, "bad-parameter", detail, field, allowed);

    /// <param name="what">The requested resource.</param>
    /// <param name="but">Why it may exist elsewhere; null if it cannot.</param>
    public static ApiProblem NotFound(string what, string? but = null) => new(
        StatusCodes.Status404NotFound,
        "not-found",
        but is null ? $"{what} is not on the ledger."
            : $"{what} was not found on this node. {but}");

    public static ApiProblem Gone(string detail) => new(
        StatusCodes.Status410Gone, "gone", detail);

    /// <summary>It is older than the blocks that this node keeps.</summary>
    public static ApiProblem NotKept(NotKeptException refusal) => Gone(refusal.Message);

    public static ApiProblem Busy(string detail) => new(
        StatusCodes.Status503ServiceUnavailable, "busy", detail);

    /// <summary>The history index does not reach back to the resource yet.</summary>
    public static ApiProblem Unmade(long from) => new(
        StatusCodes.Status503ServiceUnavailable,
        UnmadeReason,
        "The node is rebuilding its history index. Until then, it returns only records that began "
        + FormattableString.Invariant($"at block {from} or later."));

    /// <summary>The resource is damaged locally and is being fetched from peers.</summary>
    public static ApiProblem Damaged(string what) => new(
        StatusCodes.Status503ServiceUnavailable,
        "damaged",
        $"{what} The node is fetching it from its peers. Retry later.");

    /// <summary>Describes an error status that has no body.</summary>
    public static ApiProblem OfStatus(int status) => status switch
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

    /// <summary>Sends the problem and counts it.</summary>
    public async Task WriteAsync(HttpContext context, NodeMetrics metrics)
    {
        metrics.Refused("http", Reason);
        HttpResponse response = context.Response;
        response.StatusCode = Status;
        response.Headers.CacheControl = "no-store";
        // It was meant for the file that is not sent.
        response.Headers.ContentDisposition = default;
        if (Status
            is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable)
        {
            response.Headers.RetryAfter =
                PublicApiLimits.RetryAfterSeconds.ToString(CultureInfo.InvariantCulture);
        }

        await ApiJson.SendAsync(context, MediaType, new ProblemAnswer(
            $"urn:tomada:problem:{Reason}",
            ReasonPhrases.GetReasonPhrase(Status),
            Status,
            Detail,
            Field,
            Allowed));
    }
}

/// <summary>
/// Carries a problem from the code that parses a request to the code that responds.
/// </summary>
// Thrown and caught in this folder only, always with its problem.
#pragma warning disable CA1032, CA1064
internal sealed class ApiProblemException(ApiProblem problem) : Exception(problem.Detail)
#pragma warning restore CA1032, CA1064
{
    public ApiProblem Problem { get; } = problem;
}
