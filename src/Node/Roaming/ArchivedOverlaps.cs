using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming;

/// <summary>Does for archived CDRs what <see cref="Overlaps"/> does for those in the state.
/// </summary>
internal static class ArchivedOverlaps
{
    public static IEnumerable<Cdr> Find(
        HandlerLedger ledger, EvseId evse, TimeWindow period, LegId? own)
    {
        (LedgerState view, ArchivedRecord[] records) =
            ledger.Archive.FindAt(ledger.State(), evse, period);
        return new Overlaps(records.SelectMany(each => each.Cdrs)).Find(view, evse, period, own);
    }
}
