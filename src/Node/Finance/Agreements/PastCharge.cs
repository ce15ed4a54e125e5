using Tomada.Ledger;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Agreements;

/// <summary>A CDR, penalty or no-show fee of any age, as the ledger has or had it.</summary>
/// <param name="Line">The whole charge.</param>
/// <param name="Standing">What the ledger's credits have left of it.</param>
/// <param name="NettedIn">The period that netted it, if any has.</param>
/// <param name="IsOnLedger">Whether a transaction may still change it.</param>
internal sealed record PastCharge(
    StatementLine Line, Money Standing, int? NettedIn, bool IsOnLedger)
{
    /// <summary>The end of the debtor's time for a dispute, if a netted charge still has one.
    /// </summary>
    public Timestamp? DisputeUntil { get; private init; }

    public static PastCharge? Find(HistoryView history, ChargeId id)
    {
        RetiredTrip? trip = history.Trip(id.Leg.Trip);
        ChargeSource source =
            new(0, trip, trip is null && id.Session is { } adHoc ? history.Report(adHoc) : null);
        if (LineOf(history, source, id) is not { } line)
        {
            return null;
        }

        Dispute? dispute = source.DisputeOf(id);
        bool isOnLedger = history.Archive.TryInclude(history.State, id.Leg.Trip) is not { } view
            || (id.Session is { } session
                ? view.Cdrs.ContainsKey(session)
                : view.Of(Tables.BrokenLegs).ContainsKey(id.Leg));
        int? nettedIn = line.Period ?? dispute?.ChargedIn;
        int? lastNettedIn = new[] { nettedIn, dispute?.SettledIn }.Max();
        return new(line, dispute?.Remaining ?? line.Total, nettedIn, isOnLedger)
        {
            DisputeUntil = isOnLedger ? FindDisputeEnd(history, lastNettedIn) : null,
        };
    }

    private static Timestamp? FindDisputeEnd(HistoryView history, int? period)
    {
        if (period is not { } number || history.Period(number)?.Until is not { } closed)
        {
            return null;
        }

        Timestamp end =
            Outages.Extend(history.State, closed, new(closed.UnixMs + LedgerLimits.EndedStaysMs));
        return history.State.Time < end ? end : null;
    }

    private static StatementLine? LineOf(HistoryView history, ChargeSource source, ChargeId id)
    {
        if (source.Cdrs.FirstOrDefault(each => each.Session == id.Session) is { } cdr)
        {
            return StatementLine.Of(cdr, source.PriceOf(cdr), null);
        }

        return source.Broken.FirstOrDefault(each => each.Leg == id) is { } broken
            ? StatementLine.Of(broken, StatementPages.FeeOf(history, source, broken), null)
            : null;
    }
}
