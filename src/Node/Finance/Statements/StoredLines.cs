using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Statements;

/// <summary>
/// Keeps a company's statement lines and their sums in the history index, because loading a record
/// and splitting its tax takes much longer than writing its line. A line that waits for netting is
/// stored under the open period. Calls of <see cref="Update"/> and <see cref="ReadSums"/> must not
/// overlap.
/// </summary>
internal sealed class StoredLines(HistoryView history, MoneyProofs proofs, CompanyId company)
{
    private long Height => history.State.Height;

    /// <summary>Computes the lines of some marked sources. Returns false if more are marked.
    /// </summary>
    public bool Update(int max)
    {
        // During a gap, a record that cannot be loaded may only be missing from the index.
        Prepare();
        return history.Charges(_ => []) is null || UpdateMarked(max);
    }

    /// <summary>Returns a period's sums; null if the stored ones may be incomplete.</summary>
    public List<StatementLine>? ReadSums(int period)
    {
        // The order matters: a gap that closes after this check has not left its marks yet.
        Prepare();
        if (history.Charges(_ => []) is null || !UpdateMarked(HistoryLimits.UpdatedLinesMax))
        {
            return null;
        }

        return history.Read(db => LineRows.FindHeight(db, company, LineBytes.Format) <= Height
            ? LineSums.Read(db, period)
            : null);
    }

    /// <summary>Reads the lines of some sources. The charge table must have no gap.</summary>
    /// <returns>The lines of all periods, and the records that had to be loaded.</returns>
    public (List<StatementLine> Lines, ChargeSource[] Loaded) Read(List<long> sources)
    {
        Dictionary<long, byte[]> stored = history.Read(db =>
            LineRows.FindHeight(db, company, LineBytes.Format) is null
                ? []
                : LineRows.Read(db, sources, Height)).ToDictionary();
        List<StatementLine> all = [];
        List<ChargeSource> loaded = [];
        foreach (long index in sources)
        {
            List<StatementLine> lines = LineBytes.Decode(stored.GetValueOrDefault(index, []));

            // The record may be lost, or the block with the entry may have come back.
            if (lines.Count == 0 || lines.Exists(each => each.Entry is null))
            {
                loaded.Add(Load(index));
                lines = [.. Compute(loaded[^1])];
            }

            all.AddRange(lines);
        }

        return (all, [.. loaded]);
    }

    private void Prepare()
    {
        if (history.Index.Read(db => LineRows.FindHeight(db, company, LineBytes.Format)) is null)
        {
            history.Index.Write(db => LineRows.Reset(db, company, LineBytes.Format));
        }
    }

    private bool UpdateMarked(int max)
    {
        List<MarkedSource> marked = history.Index.Read(db => LineRows.ListMarked(db, max + 1));
        if (marked.Count == 0)
        {
            return true;
        }

        StatementLine[][] lines =
            [.. marked.Take(max).Select(each => Compute(Load(each.Source)).ToArray())];
        history.Index.Write(db =>
        {
            LineSums sums = new();
            foreach ((MarkedSource source, StatementLine[] now) in marked.Zip(lines))
            {
                if (LineRows.Replace(db, source, Height, LineBytes.Encode(now)) is { } earlier)
                {
                    LineBytes.Decode(earlier).ForEach(each => sums.Add(each, isRemoved: true));
                    Array.ForEach(now, each => sums.Add(each, isRemoved: false));
                }
            }

            sums.Write(db);
        });
        return marked.Count <= max;
    }

    /// <summary>A source that is newer than the state has no record.</summary>
    private ChargeSource Load(long index) =>
        ChargePage.Read(history, index + 1, 1).Sources.FirstOrDefault(each => each.Index == index)
        ?? new ChargeSource(index, null, null);

    private IEnumerable<StatementLine> Compute(ChargeSource source) =>
        from claim in StatementPages.Claims(
            history, source, proofs, company, (settledIn, waits) => settledIn is not null || waits)
        let line = StatementLine.Of(claim)
        select line with { Period = line.Period ?? history.State.OpenPeriodNumber };
}
