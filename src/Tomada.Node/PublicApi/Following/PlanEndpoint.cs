using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Node.PublicApi.Http;

namespace Tomada.Node.PublicApi.Following;

/// <summary>Plans journeys for anyone, one at a time. A plan reserves nothing.</summary>
/// <param name="plan">Runs the planner; null where there is none.</param>
/// <param name="rests">Whether to pause after each plan for as long as it took, which leaves a
/// member's processor to consensus.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class PlanEndpoint(Func<PlanRequest, Reply>? plan, bool rests, TimeProvider wall)
{
    public const string Path = "/v1/plans";

    private readonly Lock _gate = new();
    private Task _last = Task.CompletedTask;
    private int _waiting;

    public static ApiRoute Route { get; } = ApiRoute.Open(
        Path, "planJourney",
        "Plan a journey with charging stops. The request and response bodies are those of the MQTT "
            + "request plan.");

    public async Task PlanAsync(HttpContext context)
    {
        _ = new ApiQuery(context);
        Reply reply = await RunAsync(await ReadAsync(context), context.RequestAborted);
        if (reply.Body is not { } plans || !reply.Ok)
        {
            throw new ApiProblemException(reply.Code == ReplyCode.Invalid
                ? Invalid(reply.Why!)
                : new(StatusCodes.Status422UnprocessableEntity, "no-plan",
                    $"No plan: {reply.Why}."));
        }

        context.Response.Headers.CacheControl = ApiJson.NoStore;
        await ApiJson.SendAsync(
            context, ApiJson.ContentType, System.Text.Encoding.UTF8.GetBytes(plans.GetRawText()));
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
                : throw new ApiProblemException(Invalid(why));
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException)
        {
            throw new ApiProblemException(Invalid("the body is not valid JSON"));
        }
    }

    private static ApiProblem Invalid(string why) => new(
        StatusCodes.Status400BadRequest, "bad-body", $"Invalid plan request: {why.TrimEnd('.')}.");

    private Task<Reply> RunAsync(PlanRequest request, CancellationToken aborted)
    {
        lock (_gate)
        {
            if (plan is null || _waiting >= PublicApiLimits.PlansWaitingMax)
            {
                throw new ApiProblemException(
                    ApiProblem.Busy("The planner is busy. Retry later, or ask a follower."));
            }

            _waiting++;
            TaskCompletionSource<Reply> result =
                new(TaskCreationOptions.RunContinuationsAsynchronously);
            _last = RunAfterAsync(_last, request, result, aborted);
            return result.Task;
        }
    }

    private async Task RunAfterAsync(
        Task previous, PlanRequest request, TaskCompletionSource<Reply> result,
        CancellationToken aborted)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        long begun = wall.GetTimestamp();
        Task<Reply> planning = Task.Run(() => plan!(request), aborted);
        await ((Task)planning).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_gate)
        {
            _waiting--;
        }

        result.SetFromTask(planning);
        await Task.Delay(
            rests ? wall.GetElapsedTime(begun) : TimeSpan.Zero, wall, CancellationToken.None);
    }
}
