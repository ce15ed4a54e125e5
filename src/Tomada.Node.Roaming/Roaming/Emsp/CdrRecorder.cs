using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Copies the state of a CDR into its session. It runs inside the store's writes.
/// </summary>
internal sealed class CdrRecorder(
    HandlerLedger ledger, Func<LegId, DriverLeg?> findLeg, RetailPlans plans)
{
    /// <summary>Returns whether the session changed.</summary>
    public bool Note(SessionRows rows, SessionId id)
    {
        LedgerState state = ledger.StateWith(id.Leg);
        if (!state.Cdrs.TryGetValue(id, out Cdr? cdr))
        {
            return false;
        }

        Timestamp now = ledger.Now();
        BilledSession billed = BilledSession.Of(state, cdr);
        DriverSession? session = rows.Find(id.Leg);
        if (session?.Cdr == billed || session?.Cdr?.Session.Attempt > id.Attempt)
        {
            return false;
        }

        // A voucher that is missing here, as after a restore, is still listed for staff.
        DriverLeg? reserved = session is null ? findLeg(id.Leg) : null;
        session ??= new DriverSession(
            id.Leg, [cdr.Evse], 0, now,
            state.Of(Tables.Reports).GetValueOrDefault(id)?.Report.Voucher,
            Backend: reserved?.Backend)
        {
            Driver = reserved?.Driver,
        };
        rows.Put(plans.Reprice(rows, session with { Cdr = billed }), now);
        return true;
    }
}
