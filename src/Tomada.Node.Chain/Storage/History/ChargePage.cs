using Tomada.Ledger;

namespace Tomada.Node.Storage.History;

/// <summary>A trip or an ad hoc session: the two things that lead to charges.</summary>
/// <param name="Index">The log index of its ProposeTrip or ReportCharge.</param>
/// <param name="Trip">The trip. Null for an ad hoc session and for a rejected trip.</param>
/// <param name="Report">The ad hoc session. Null for a trip.</param>
internal sealed record ChargeSource(long Index, RetiredTrip? Trip, RetiredReport? Report)
{
    public IEnumerable<Cdr> Cdrs => Report is null ? Trip?.Cdrs ?? [] : [Report.Cdr];

    public IEnumerable<BrokenLeg> Broken => Trip?.Broken ?? [];

    public IEnumerable<Dispute> Disputes =>
        Report?.Dispute is { } dispute ? [dispute] : Trip?.Disputes ?? [];

    public CdrPrice? PriceOf(Cdr cdr) =>
        Report?.Price ?? Trip?.Prices.FirstOrDefault(each => each.Session == cdr.Session);
}

/// <summary>A page of trips and ad hoc sessions.</summary>
/// <param name="Sources">Newest first.</param>
/// <param name="Next">The log index below which the next page starts. Null on the last page.
/// </param>
internal sealed record ChargePage(ChargeSource[] Sources, long? Next)
{
    public IEnumerable<Cdr> Cdrs => Sources.SelectMany(each => each.Cdrs);

    /// <summary>Reads up to <paramref name="max"/> of them below a log index.</summary>
    public static ChargePage Read(HistoryView history, long below, int max)
    {
        IEnumerable<(long Index, Func<ChargeSource> Read)> trips =
            from each in history.Trips(below, max)
            select (each.Index, (Func<ChargeSource>)(
                () => new(each.Index, history.Trip(each.Id), null)));
        IEnumerable<(long Index, Func<ChargeSource> Read)> reports =
            from each in history.Reports(below, max)
            select (each.Index, (Func<ChargeSource>)(
                () => new(each.Index, null, history.Report(each))));
        ChargeSource[] sources =
        [
            .. trips.Concat(reports).OrderByDescending(each => each.Index).Take(max)
                .Select(each => each.Read()),
        ];
        return new ChargePage(sources, sources.Length == max ? sources[^1].Index : null);
    }
}
