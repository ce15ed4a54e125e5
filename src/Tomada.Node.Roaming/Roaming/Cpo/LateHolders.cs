using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Finds the no-show fees that an ad hoc session disproves, if its station was offline and the
/// leg's watch has ended without it.
/// </summary>
internal sealed class LateHolders(HandlerLedger ledger, FeeCredits credits)
{
    /// <returns>False if it must be tried again.</returns>
    public async Task<bool> CreditAsync(CpoSession session)
    {
        if (session.Grant is not ({ IsLate: true } or { Alias: { } } or { InPlaceOf: { } }))
        {
            return true;
        }

        LedgerState state = ledger.StateWith(session.Grant.InPlaceOf);
        HashSet<EvseId> location = [.. HolderIndex.ListNeighbors(ledger, session.Report.Evse)];
        bool isDone = true;
        if (state.Time.UnixMs >= session.Start.UnixMs + ArchiveLimits.TripStaysMs)
        {
            TimeWindow near =
                new(session.Start, new(session.Period.Until.UnixMs + state.Rules.LeadMs));
            isDone = session.IsOffLedger(ledger.Self) || !ledger.Archive.HasGaps(state);
            foreach (EvseId evse in location)
            {
                state = ledger.Archive.FindAt(state, evse, near).View;
            }

            if (!session.IsOffLedger(ledger.Self))
            {
                state = ledger.Archive.IncludePastFees(state, ledger.Self, near);
            }
        }

        foreach (LegId leg in NoShowPolicy.ListDisproved(state, session, location))
        {
            await credits.AddAsync(state, leg);
        }

        return isDone;
    }
}
