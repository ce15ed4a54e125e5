using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>What an eMSP outside the network owes for a session now. Its CDRs have the same sum.
/// </summary>
/// <param name="Sale">Null if nothing is owed, as while the session waits for review.</param>
/// <param name="IsEstimate">Whether the CPO's record is missing. It must then replace no line.
/// </param>
internal sealed record OutsideBooking(OutsideSale? Sale, bool IsEstimate = false)
{
    /// <summary>Returns null while the session runs.</summary>
    public static OutsideBooking? Of(DriverSession session, CpoSession? local, RetailPlans plans)
    {
        if (!session.HasEnded || local?.State == CpoState.Charging)
        {
            return null;
        }

        if (local?.State == CpoState.Held)
        {
            return new(Sale: null);
        }

        OwnSale own = OwnSale.Of(session, local, plans.TariffsOf(session.Voucher!.Voucher));
        OutsideSale sale = new(
            session.Leg, session.Backend!.Payer!.Value, session.Describe()!.Evse,
            own.Periods.Window.Until, own.Parts, IsReverseCharged: false);
        return new(
            session.Backend.IsReverseCharged == true ? sale.UnderReverseCharge() : sale,
            IsEstimate: local is null && !session.IsWaived);
    }

    /// <summary>Books it in the month of its change, unless that is closed.</summary>
    public void Book(OutsideLineRows rows, LedgerState state, LegId leg, Timestamp changedAt)
    {
        if (IsEstimate && rows.FindLast(leg) is not null)
        {
            return;
        }

        rows.Book(leg, Sale, BillMonth.Of(state, changedAt).Number);
    }
}
