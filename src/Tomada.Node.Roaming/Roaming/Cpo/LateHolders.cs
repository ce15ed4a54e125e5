using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Credits the no-show fees that an ad hoc session disproves, if its station was offline and the
/// leg's watch has ended without it.
/// </summary>
internal sealed class LateHolders(HandlerLedger ledger, LedgerSubmitter submitter, SessionBook book)
{
    /// <returns>False if it must be tried again.</returns>
    public async Task<bool> CreditAsync(CpoSession session, CancellationToken ct)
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
        }

        foreach (LegId leg in NoShowPolicy.ListDisproved(state, session, location))
        {
            string key = $"credit {leg}";
            SubmitResult result =
                await submitter.SubmitAsync(key, NoShowPolicy.CreateCredit(state, leg)!, ct);
            if (result.End is { Outcome: null, HasFailed: false }
                or { Outcome.Reason.Code: ReasonCode.PeriodStillNetted })
            {
                isDone = false;
            }
            else if (result.End.Outcome?.IsApplied != true)
            {
                await NotifyAsync(session, leg);
            }
        }

        return isDone;
    }

    private async Task NotifyAsync(CpoSession session, LegId leg)
    {
        // Another worker may have credited the fee meanwhile.
        if (NoShowPolicy.CreateCredit(ledger.StateWith(leg), leg) is not null)
        {
            await book.ApplyAsync(session.Id, _ => new CpoEvent.CreditRejected(leg));
        }
    }
}
