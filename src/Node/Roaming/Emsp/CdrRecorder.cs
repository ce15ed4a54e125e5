using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Notes the ledger's charges in the sessions. It runs inside the store's writes.
/// </summary>
internal sealed class CdrRecorder(
    HandlerLedger ledger, Func<LegId, DriverLeg?> findLeg, RetailPlans plans)
{
    /// <summary>Copies the state of a CDR, and returns whether the session changed.</summary>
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
            IsCharged = reserved is null ? null : true,
        };
        rows.Put(plans.Reprice(rows, session with { Cdr = billed }), now);
        return true;
    }

    /// <summary>Keeps the driver and the plan of a no-show fee, and returns whether it was new.
    /// </summary>
    public bool NoteFee(SessionRows rows, LegId id)
    {
        Timestamp now = ledger.Now();
        rows.Bills.Mark(id, now, isChange: false);
        DriverSession? session = rows.Find(id);
        if (session?.IsCharged == true
            || findLeg(id) is not { Backend: null } reserved
            || ledger.StateWith(id).FindLeg(id) is not { } leg)
        {
            return false;
        }

        session ??= new DriverSession(id, [leg.Request.Evse], 0, now) { Driver = reserved.Driver };
        rows.Put(session with { Plan = session.Plan ?? reserved.Plan, IsCharged = true }, now);
        return true;
    }
}
