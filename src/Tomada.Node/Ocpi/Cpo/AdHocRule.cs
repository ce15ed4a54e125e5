using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Decides whether a driver without a reservation may start at a backend's EVSE. The backend itself
/// knows best whether the EVSE is occupied, so only the ledger is checked.
/// </summary>
internal static class AdHocRule
{
    public static bool IsInService(LedgerState state, EvseId evse, Timestamp now) =>
        state.Evses.GetValueOrDefault(evse)?.IsInService(now) == true;

    public static OrderResult Decide(LedgerState state, EvseId evse, Timestamp now)
    {
        if (!IsInService(state, evse, now))
        {
            return CpoParts.Rejected(ReplyCode.Unavailable, $"EVSE {evse} is not in service");
        }

        if (LegUse.FindNext(state, evse, now) is not { } next)
        {
            return new OrderResult(ReplyCode.Ok, null, null, null);
        }

        Timestamp leaveBy = new(next.Window.From.UnixMs - state.Rules.LeadMs);
        return now.Plus(BackendChargingLimits.AdHocMin) > leaveBy
            ? CpoParts.Rejected(ReplyCode.Occupied, $"the EVSE is reserved from {next.Window.From}")
            : new OrderResult(ReplyCode.Ok, null, leaveBy, next.Leg);
    }
}
