using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>The decision about a driver without a reservation.</summary>
/// <param name="Code">OK if the driver may start.</param>
/// <param name="Why">The reason for any other code.</param>
/// <param name="LeaveBy">The time at which the next reservation needs the EVSE.</param>
/// <param name="Next">The leg of that reservation.</param>
public sealed record AdmissionResult(
    ReplyCode Code, string? Why = null, Timestamp? LeaveBy = null, LegId? Next = null);

/// <summary>Decides whether ad hoc charging may start, and when the car must leave.</summary>
public static class AdHocPolicy
{
    /// <summary>The reason for rejecting or stopping a session at a time without a price.</summary>
    public const string NoPrice = "the CPO has published no price for this time";

    /// <summary>Decides for one EVSE. An unknown status rejects nobody.</summary>
    /// <remarks>The driver's own reservation, <paramref name="held"/>, is no obstacle.</remarks>
    public static AdmissionResult Decide(
        LedgerState state, EvseId evse, EvseStatus status, Capabilities can, Timestamp now,
        LegId? held = null)
    {
        if (can.FollowsOffer && !state.IsInService(evse, now))
        {
            return new(ReplyCode.Unavailable, $"EVSE {evse} is not in service");
        }

        if (LacksPrice(state, Offer.At(state, evse), now))
        {
            return new(ReplyCode.Unavailable, NoPrice);
        }

        (Booking? next, Timestamp? leaveBy) = FindNext(state, evse, can, now, held);
        return status switch
        {
            EvseStatus.OUTOFORDER or EvseStatus.Inoperative =>
                Reject(ReplyCode.Unavailable, "the EVSE is out of order"),
            EvseStatus.Charging => Reject(ReplyCode.Occupied, "another car is charging"),
            _ when !IsTooLate(leaveBy, now) => new(ReplyCode.Ok, null, leaveBy, next?.Leg),
            _ when can.HasCalendar => Reject(ReplyCode.Occupied, "too close to a reservation"),
            _ => new(ReplyCode.Occupied, $"the EVSE is reserved from {next!.Window.From}"),
        };

        AdmissionResult Reject(ReplyCode code, string why) =>
            new(code, next is null ? why : $"{why}: {next.Window}");
    }

    /// <summary>Returns whether none of the connectors has a price for the shortest session.
    /// </summary>
    public static bool LacksPrice(LedgerState state, IReadOnlyList<Offer> offers, Timestamp now) =>
        offers.Count > 0 && offers.All(each => state.ListPriceGaps(
            each.Evse, each.Tariff, new(now, now.Plus(ChargingLimits.AdHocMin))).Count > 0);

    /// <summary>Finds the next reservation of another driver, and when it needs the EVSE.</summary>
    public static (Booking? Next, Timestamp? LeaveBy) FindNext(
        LedgerState state, EvseId evse, Capabilities can, Timestamp now, LegId? held)
    {
        var all = state.Calendar.GetValueOrDefault(evse, []);
        Booking? next = can.HasCalendar
            ? all.FirstOrDefault(each => each.Window.Until > now && each.Leg != held)
            : state.FindAwaited(evse, now, held);
        TimeWindow? own = all.FirstOrDefault(each => each.Leg == held)?.Window;
        return (next, next is null ? null : LeaveBy(next.Window, state.Rules.LeadMs, own));
    }

    /// <summary>
    /// Returns when a car must make way for a reservation: at its lead time, but not before the end
    /// of the driver's own earlier window.
    /// </summary>
    public static Timestamp LeaveBy(TimeWindow next, long leadMs, TimeWindow? own)
    {
        Timestamp lead = new(next.From.UnixMs - leadMs);
        return own is { Until: var until } && until > lead && until <= next.From ? until : lead;
    }

    /// <summary>Returns why a voucher's cap is too low to start a session, or null.</summary>
    public static string? WhyCapTooLow(Grant grant, Money cap, SessionCosts costs, Timestamp now)
    {
        Money least = grant.Offers.DistinctBy(each => (each.Tariff, each.PowerW))
            .Select(each => CapPolicy.Least(costs.TariffOf(each), grant.TimeZone, each.PowerW, now))
            .MaxBy(each => each.Amount);
        return cap.Amount < least.Amount
            ? $"{grant.Home} pays at most {cap}, but the session can cost {least} by its first "
                + "meter reading"
            : null;
    }

    /// <summary>Returns whether too little time is left before the car would have to leave.
    /// </summary>
    public static bool IsTooLate(Timestamp? leaveBy, Timestamp now) =>
        now.Plus(ChargingLimits.AdHocMin) > leaveBy;
}
