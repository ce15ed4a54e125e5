using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Primitives;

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

    public Dispute? DisputeOf(ChargeId id) => Disputes.FirstOrDefault(each => each.Session == id);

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
    /// <param name="history">The ledger with its past.</param>
    /// <param name="below">The log index.</param>
    /// <param name="max">How many the page covers.</param>
    /// <param name="only">If given, those at other log indexes are skipped without loading.</param>
    public static ChargePage Read(
        HistoryView history, long below, int max, IReadOnlySet<long>? only = null)
    {
        IEnumerable<(long Index, Func<ChargeSource> Read)> trips =
            from each in history.Trips(below, max)
            select (each.Index, (Func<ChargeSource>)(
                () => new(each.Index, history.Trip(each.Id), null)));
        IEnumerable<(long Index, Func<ChargeSource> Read)> reports =
            from each in history.Reports(below, max)
            select (each.Index, (Func<ChargeSource>)(
                () => new(each.Index, null, history.Report(each))));
        (long Index, Func<ChargeSource> Read)[] all =
            [.. trips.Concat(reports).OrderByDescending(each => each.Index).Take(max)];
        return new ChargePage(
            [.. all.Where(each => only?.Contains(each.Index) ?? true).Select(each => each.Read())],
            all.Length == max ? all[^1].Index : null);
    }

    /// <summary>Reads only trips.</summary>
    public static ChargePage ReadTrips(HistoryView history, long below, int max)
    {
        IReadOnlyList<TripPlace> places = history.Trips(below, max);
        return new(
            [.. places.Select(each => new ChargeSource(each.Index, history.Trip(each.Id), null))],
            places.Count == max ? places[^1].Index : null);
    }

    /// <summary>
    /// Reads only those with a charge of a company in a range of periods. While the charge table
    /// has a gap, it reads all of them.
    /// </summary>
    public static ChargePage ReadOf(
        HistoryView history, CompanyId company, int first, int last, long below, int max) =>
        ReadListed(
            history, below, max,
            (db, start) => ChargeRows.OfCompany(db, company, first, last, start, max));

    /// <summary>Reads only those with a charge of any company in a period, likewise.</summary>
    public static ChargePage ReadOf(HistoryView history, int period, long below, int max) =>
        ReadListed(history, below, max, (db, start) => ChargeRows.OfKinds(
            db, [ChargeKind.Cdr, ChargeKind.Fee, ChargeKind.Credit], period, start, max));

    /// <summary>Reads those whose ID may start with some hexadecimal digits.</summary>
    public static ChargePage ReadOf(HistoryView history, string digits, long below, int max) =>
        ReadListed(history, below, max, (db, start) =>
        [
            .. HistoryRows.FindTrips(db, digits, int.MaxValue)
                .Select(trip => HistoryRows.FindTrip(db, trip)!.Value)
                .Concat(ReportRows.Find(db, digits, int.MaxValue).Select(each => each.Index))
                .Where(index => index < start).OrderDescending().Take(max),
        ]);

    private static ChargePage ReadListed(
        HistoryView history, long below, int max, Func<SqliteConnection, long, List<long>> list)
    {
        below = Math.Min(below, history.State.Size);
        return history.Charges(db => list(db, below)) is { } found
            ? new ChargePage(
                [.. found.SelectMany(index => Read(history, index + 1, 1).Sources)],
                found.Count == max ? found[^1] : null)
            : Read(history, below, max);
    }
}
