using Tomada.Ledger;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Statements;

/// <summary>
/// Decides whether a history with gaps has all of a company's charges in a period. Comparing the
/// lines with the ledger is not enough, because missing charges can cancel out. Without a company,
/// it decides for the charges of all companies.
/// </summary>
internal sealed class PeriodCoverage(HistoryView history, ChainStore chain, CompanyId? company)
{
    /// <summary>Returns whether one page of an export lacks nothing.</summary>
    /// <param name="period">The period, or the newest one of a date range.</param>
    /// <param name="earlier">The other periods of a date range; null for a single period.</param>
    /// <param name="page">The sources that were read. Null for sums, which cannot show a loss.
    /// </param>
    public bool Covers(Period period, Period[]? earlier, ChargePage? page)
    {
        List<MissingBlocks> entries = Gaps(HistoryPart.Entries);
        List<MissingBlocks> records = Gaps(HistoryPart.Retired);

        // A date range does not compare the open period with the ledger, and that period can net
        // charges that waited for a long time.
        if (earlier is not null && period.Until is null
            && !HasEntries(period, entries, HistoryLimits.UnnettedAgeMs))
        {
            return false;
        }

        return HasBatches(earlier?.LastOrDefault() ?? period) && (earlier ?? []).Append(period).All(
            each => HasEntries(each, entries) && HasRecords(each, records, page));
    }

    /// <summary>A batch that names a period can also hold earlier parts of its charges.</summary>
    private bool HasBatches(Period oldest) => !history.Archive.ListMissing(history.State)
        .SelectMany(gap => Enumerable.Range((int)gap.From, (int)gap.Count))
        .Any(batch =>
            history.State.Of(Tables.Archive)[batch].Periods.LastOrDefault() >= oldest.Number);

    private List<MissingBlocks> Gaps(HistoryPart part) => history.Holes(part, company);

    /// <summary>A period also nets trips and sessions that began shortly before it.</summary>
    private bool HasEntries(
        Period period, List<MissingBlocks> gaps, long leadMs = HistoryLimits.PeriodLeadMs) =>
        gaps.TrueForAll(gap => EndedBefore(period, gap))
        || history.Read(db => PairSpanRows.Cover(
            db, new Timestamp(period.From.UnixMs - leadMs), period.Until ?? history.State.Time));

    /// <summary>
    /// A record that left the state during a gap is lost. If the period had ended before, and its
    /// blocks wrote the charge table, that table lists all its sources, so the loss shows.
    /// </summary>
    private bool HasRecords(Period period, List<MissingBlocks> gaps, ChargePage? page)
    {
        List<MissingBlocks> harmful = gaps.FindAll(gap => !StayedDuring(period, gap));
        return harmful.Count == 0
            || (page is not null
                && harmful.TrueForAll(gap => EndedBefore(period, gap))
                && Gaps(HistoryPart.LiveCharges).TrueForAll(gap => IsOutside(period, gap))
                && !page.Sources.Any(each => IsLost(period, each)));
    }

    private bool IsOutside(Period period, MissingBlocks gap) => EndedBefore(period, gap)
        || (chain.ReadBlocks(gap.To + 1, 1) is [var next]
            && BlockView.Of(next).Seal.Time <= period.From);

    private bool IsLost(Period period, ChargeSource source) =>
        source is { Trip: null, Report: null }
        && (company is not { } party || history.Read(db => ChargeRows.OfCompany(
            db, party, period.Number, period.Number, source.Index + 1, 1)).Contains(source.Index));

    /// <summary>Pruning spares the block that ended a period.</summary>
    private bool EndedBefore(Period period, MissingBlocks gap) =>
        chain.ReadBlockBelow(gap.From) is { } last && BlockView.Of(last).Seal.Time >= period.Until;

    /// <summary>Returns whether its charges were in the state or archive when the gap ended.
    /// </summary>
    private bool StayedDuring(Period period, MissingBlocks gap) => period.Until is not { } until
        || (chain.ReadBlocks(gap.To, 1) is [var next]
            && BlockView.Of(next).Seal.Time.UnixMs < until.UnixMs + LedgerLimits.EndedStaysMs);
}
