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
    /// <summary>Decides for one EVSE. An unknown status rejects nobody.</summary>
    public static AdmissionResult Decide(
        LedgerState state, EvseId evse, EvseStatus status, Capabilities can, Timestamp now)
    {
        if (can.FollowsOffer && !state.IsInService(evse, now))
        {
            return new(ReplyCode.Unavailable, $"EVSE {evse} is not in service");
        }

        Booking? next = can.HasCalendar
            ? state.Calendar.GetValueOrDefault(evse, []).FirstOrDefault(x => x.Window.Until > now)
            : state.FindAwaited(evse, now);
        Timestamp? leaveBy =
            next is null ? null : new(next.Window.From.UnixMs - state.Rules.LeadMs);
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
