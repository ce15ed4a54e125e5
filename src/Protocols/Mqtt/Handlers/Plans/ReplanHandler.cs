using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Charging;
using Tomada.DeviceApi;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// Plans a journey anew when a reservation for it was refused. What was refused is not planned with
/// again, and what is held, of this car or of others, stands in the calendar and stays. Nothing is
/// booked: a plan that the driver has not seen may be dearer or later than he would have it.
/// </summary>
internal sealed class ReplanHandler(
    PlanHandler plans, Func<HandlerInput, CancellationToken, ValueTask> tell)
{
    /// <summary>
    /// Begins to plan; the refusal comes back with what was found, as
    /// <see cref="HandlerInput.Replanned"/>. Null when it does; otherwise the refusal as it stands.
    /// </summary>
    /// <param name="key">What comes back with it.</param>
    /// <param name="refusal">The reply without another plan.</param>
    /// <param name="body">The body of that reply.</param>
    /// <param name="journey">What was reserved for; null when the car has not said it.</param>
    /// <param name="lost">Legs that could not be had.</param>
    /// <param name="retail">The driver's retail plan, if any.</param>
    /// <param name="ct">Stops it.</param>
    public Reply? TryBegin(
        string key,
        Reply refusal,
        ReserveReply body,
        JourneyBody? journey,
        IEnumerable<LegBody> lost,
        RetailPlan? retail,
        CancellationToken ct)
    {
        if (journey is null)
        {
            return refusal;
        }

        int replans = (journey.Replans ?? 0) + 1;
        if (replans > DeviceLimits.ReplansMax)
        {
            return Without(
                refusal, $"the journey was already replanned {DeviceLimits.ReplansMax} times");
        }

        ImmutableArray<MissedBody> missed =
        [
            .. (journey.Missed ?? [])
                .Concat(lost.Select(leg => new MissedBody(leg.Evse, leg.Window)))
                .TakeLast(DeviceLimits.MissedMax),
        ];
        Reply? cannot = plans.TryBegin(
            refusal.Re,
            journey.Plan with { PlansMax = 1 },
            missed,
            found => tell(
                new HandlerInput.Replanned(key, With(found, refusal, body, replans, missed)), ct)
                .AsTask(),
            ct,
            retail: retail);
        return cannot is null ? null : Without(refusal, cannot.Why!);
    }

    private static Reply With(
        Reply found,
        Reply refusal,
        ReserveReply body,
        int replans,
        ImmutableArray<MissedBody> missed) =>
        found.Ok && found.TryRead(out PlanReply? plans, out _)
            ? refusal with
            {
                Body = JsonSerializer.SerializeToElement(
                    body with { Replan = new ReplanBody(plans.Plans[0], replans, missed) },
                    ReserveReply.Json),
            }
            : Without(refusal, found.Why ?? found.Code.ToString());

    private static Reply Without(Reply refusal, string why) =>
        refusal with { Why = $"{refusal.Why}; no alternative plan: {why}" };
}
