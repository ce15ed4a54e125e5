using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// The company's own API: submit a transaction, enrol a device, see how the node fares. It listens
/// on loopback by default and is never the public API. Who may call what, <see cref="StaffGuard"/>
/// sees to.
/// </summary>
internal static class ControlApi
{
    /// <summary>Largest request body, in bytes.</summary>
    public const int BodyBytesMax = 128 * 1024;

    public const string NotReadyText =
        "The node is still starting, or its network is not formed yet. Check "
        + "'tomada network status' and try again.";

    private static readonly JsonDocumentOptions s_strict =
        new() { AllowDuplicateProperties = false };

    public static void MapControl(
        this IEndpointRouteBuilder control, NodeStatus status, string dataDirectory)
    {
        control.MapGet("/status", () => Json(status.Snapshot())).Needs(StaffRole.Look);
        control.MapGet(
            "/stations", async (CancellationToken stop) => Json(await status.StationsAsync(stop)))
            .Needs(StaffRole.Look);
        control.MapGet("/trips/{id}/timeline", (string id, CancellationToken stop) =>
            TimelineAsync(id, status, stop)).Needs(StaffRole.Look);
        control.MapGet("/chain", (CancellationToken stop) => ChainAsync(status, stop))
            .Needs(StaffRole.Operate);
        control.MapGet("/chain/progress", () => TypedResults.Json(
            new ChainProgressAnswer(status.ChainChecked, status.Desk?.State.Height ?? 0),
            ControlJson.Default.ChainProgressAnswer)).Needs(StaffRole.Look);
        control.MapPost("/transactions", (HttpRequest request, CancellationToken stop) =>
            SubmitAsync(request, status, stop)).Needs(StaffRole.Operate | StaffRole.Money);
        control.MapPublished(status);
        control.MapPrices(status);
        control.MapSessions(status);
        control.MapNoShows(status);
        control.MapRules(status);
        control.MapMoney(status);
        control.MapNetwork(status);
        control.MapDevices(status);
        control.MapStatementFile(status);
        control.MapChargers(status, dataDirectory);
    }

    /// <summary>Takes as long as executing the chain does, on a thread of its own.</summary>
    private static async Task<IResult> ChainAsync(NodeStatus status, CancellationToken stop)
    {
        if (status.CheckChain is not { } check || status.Desk is not { } desk)
        {
            return NotFormed();
        }

        long height = desk.State.Height;
        IReadOnlyList<ChainFault> faults = await Task.Run(() => check(stop), stop);
        return TypedResults.Json(
            new ChainAnswer(height, [.. faults], status.KeptHeight()),
            ControlJson.Default.ChainAnswer);
    }

    /// <summary>Reads every block since the proposal, on a thread of its own.</summary>
    private static async Task<IResult> TimelineAsync(
        string id, NodeStatus status, CancellationToken stop)
    {
        if (!Digest.TryParse(id, out Digest digest))
        {
            return status.BadInput(
                "control", "a trip's id has 64 hexadecimal digits, in lower case");
        }

        if (status.Devices is not { } devices)
        {
            return NotFormed();
        }

        return await Task.Run(() => devices.Timeline(new TripId(digest), stop), stop) is { } found
            ? TypedResults.Json(found, ControlJson.Default.TimelineAnswer)
            : Problem(StatusCodes.Status404NotFound, $"Trip {id} is in no block of this node.");
    }

    private static Task<IResult> SubmitAsync(
        HttpRequest request, NodeStatus status, CancellationToken stop) =>
        WithJsonAsync(request, status, status.Desk, async (json, desk) =>
        {
            if (!Body.Codec.TryReadJson(json, out Body? body, out string? why))
            {
                return status.BadInput("control", why);
            }

            StaffGuard.Tell(request.HttpContext, body.Kind);
            return StaffGuard.MayNot(
                StaffGuard.SignInOf(request.HttpContext), TransactionRoles.Of(body.GetType()))
                is { } refusal
                    ? refusal
                    : Answer(request.HttpContext, body.Kind, await desk.SubmitAsync(body, stop));
        }, stop);

    /// <summary>How a submitted transaction ended, which the log then names.</summary>
    internal static IResult Answer(HttpContext context, string kind, TransactionResult result)
    {
        StaffGuard.Tell(context, $"{kind} {result.Id}");
        return Answer(result);
    }

    private static JsonHttpResult<SubmitAnswer> Answer(TransactionResult result) =>
        TypedResults.Json(
            new SubmitAnswer(
                result.Id.ToString(),
                result.End.ToString(),
                result.Outcome?.Code.ToString(),
                result.Height,
                result.Index,
                result.Explain()),
            ControlJson.Default.SubmitAnswer,
            statusCode: result.IsApplied
                ? StatusCodes.Status200OK
                : StatusCodes.Status409Conflict);

    /// <summary>Reads the request's JSON, unless what it is for is not there yet.</summary>
    internal static async Task<IResult> WithJsonAsync<T>(
        HttpRequest request,
        NodeStatus status,
        T? needed,
        Func<JsonElement, T, Task<IResult>> answer,
        CancellationToken stop)
        where T : class
    {
        if (needed is null)
        {
            return NotFormed();
        }

        (JsonDocument? document, string? why) = await ReadJsonAsync(request, stop);
        if (document is null)
        {
            return status.BadInput("control", why!);
        }

        using (document)
        {
            return await answer(document.RootElement, needed);
        }
    }

    internal static string? Text(JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object
            && element.TryGetProperty(name, out JsonElement value)
        && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    private static async Task<(JsonDocument? Document, string? Why)> ReadJsonAsync(
        HttpRequest request, CancellationToken stop)
    {
        if (request.ContentLength is null or > BodyBytesMax)
        {
            return (null, $"the body has a Content-Length of at most {BodyBytesMax} bytes");
        }

        try
        {
            return (await JsonDocument.ParseAsync(request.Body, s_strict, stop), null);
        }
        catch (JsonException malformed)
        {
            return (null, $"not JSON: {malformed.Message}");
        }
    }

    private static JsonHttpResult<StatusAnswer> Json(StatusAnswer answer) =>
        TypedResults.Json(answer, ControlJson.Default.StatusAnswer);

    private static JsonHttpResult<StationAnswer[]> Json(StationAnswer[] answer) =>
        TypedResults.Json(answer, ControlJson.Default.StationAnswerArray);

    internal static ProblemHttpResult NotFormed() => Problem(
        StatusCodes.Status503ServiceUnavailable, NotReadyText);

    internal static ProblemHttpResult Problem(int code, string detail) =>
        TypedResults.Problem(detail, statusCode: code);
}
