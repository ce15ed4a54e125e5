using System.Text.Json;
using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Http;

namespace Tomada.Node.PublicApi.Following;

/// <summary>Plans journeys for anyone, a few at a time. A plan reserves nothing.</summary>
/// <param name="ledger">Has the readers.</param>
/// <param name="plan">Runs the planner; null where there is none.</param>
/// <param name="rests">Whether to pause after each plan for as long as it took, which leaves a
/// member's processor to consensus.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class PlanEndpoint(
    LedgerClient ledger, Func<PlanRequest, bool, CancellationToken, Reply>? plan, bool rests,
    TimeProvider wall)
{
    public const string Path = "/v1/plans";

    private readonly AddressShares _waiting =
        new(PublicApiLimits.PlansWaitingMax, PublicApiLimits.PlansWaitingPerAddressMax);

    private readonly Channel<bool> _running =
        Channel.CreateBounded<bool>(PublicApiLimits.PlansAtOnceMax);

    public static ApiRoute Route { get; } = ApiRoute.Open(
        Path, "planJourney",
        "Plan a journey with charging stops. The request and response bodies are those of the MQTT "
            + "request plan. Without a reader token, the plan ignores reservations.");

    public async Task PlanAsync(HttpContext context)
    {
        Reply reply = await RunAsync(context, await ReadAsync(context));
        if (reply is { Code: ReplyCode.Unavailable, NoPlan: null })
        {
            throw new ApiProblemException(
                StatusCodes.Status503ServiceUnavailable, "damaged", $"No plan: {reply.Why}.");
        }

        if (reply.Body is not { } plans || !reply.Ok)
        {
            throw reply.Code == ReplyCode.Invalid
                ? Invalid(reply.Why!)
                : new(StatusCodes.Status422UnprocessableEntity, "no-plan",
                    $"No plan: {reply.Why}.");
        }

        await ApiJson.SendAsync(
            context, ApiJson.ContentType, ApiJson.NoStore,
            System.Text.Encoding.UTF8.GetBytes(plans.GetRawText()));
    }

    private static async Task<PlanRequest> ReadAsync(HttpContext context)
    {
        try
        {
            using JsonDocument json = await JsonDocument.ParseAsync(
                context.Request.Body, cancellationToken: context.RequestAborted);
            return Envelope.TryReadElement(
                json.RootElement, "body", out PlanRequest? request, out string? why)
                ? request
                : throw Invalid(why);
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException)
        {
            throw Invalid("the body is not valid JSON");
        }
    }

    private static ApiProblemException Invalid(string why) => new(
        StatusCodes.Status400BadRequest, "bad-body", $"Invalid plan request: {why.TrimEnd('.')}.");

    private async Task<Reply> RunAsync(HttpContext context, PlanRequest request)
    {
        using IDisposable share =
            (plan is null ? null : _waiting.TryTake(context.Connection.RemoteIpAddress))
            ?? throw ApiProblem.Busy("The planner is busy. Retry later, or ask a follower.");
        CancellationToken aborted = context.RequestAborted;
        bool hides = ReaderGuard.HidesReservations(context, ledger);
        await _running.Writer.WriteAsync(true, aborted);
        long begun = wall.GetTimestamp();
        try
        {
            // A plan can take seconds, so it must not hold a pool thread that consensus needs.
            return await Task.Factory.StartNew(
                () => plan!(request, hides, aborted), aborted, TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
        }
        finally
        {
            _ = ReleaseAfterAsync(rests ? wall.GetElapsedTime(begun) : TimeSpan.Zero);
        }
    }

    private async Task ReleaseAfterAsync(TimeSpan pause)
    {
        await Task.Delay(pause, wall, CancellationToken.None);
        _running.Reader.TryRead(out _);
    }
}
