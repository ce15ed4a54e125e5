using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Reads the whole journal by month, for the bookkeeper. Thread-safe.</summary>
internal sealed class JournalMonths(HandlerLedger ledger, Bookkeeper keeper)
{
    public BillMonth Current => BillMonth.Of(ledger.State(), ledger.Now());

    public async Task<JournalAnswer> SumAsync(BillMonth month, CancellationToken ct)
    {
        bool isBooked = await keeper.CatchUpAsync(ct, JournalLimits.PagesPerRequestMax);
        bool isComplete = isBooked && keeper.Sources is { IsComplete: true } sources
            && !sources.MayLackSales(month);
        return keeper.Store.Read(rows => new JournalAnswer(
            $"{month}", BillMonth.ZoneOf(ledger.State()), month.First < Current.First,
            isComplete, Sum(rows, SumKind.Drivers), Sum(rows, SumKind.Partners),
            Sum(rows, SumKind.Members), Sum(rows, SumKind.Purchases), Sum(rows, SumKind.Payments),
            month.First < rows.Journal.FirstOpenDay));

        Money[] Sum(BillRows rows, SumKind kind) => JournalSum.Amounts(
            rows.Journal.Sum(kind, month.First.DayNumber, month.Plus(1).First.DayNumber));
    }

    public bool IsClosed(BillMonth month) =>
        keeper.Store.Read(rows => month.First < rows.Journal.FirstOpenDay);

    /// <summary>Makes the lines of a month, and of all before it, final. Returns false if it has
    /// not ended.</summary>
    public async Task<bool> CloseAsync(BillMonth month, CancellationToken ct)
    {
        bool hasEnded = month.First < Current.First;
        await keeper.CatchUpAsync(ct);
        if (hasEnded && !IsClosed(month))
        {
            await keeper.Store.WriteEachAsync([month], (rows, x) => rows.Journal.Close(x), ct);
        }

        return IsClosed(month);
    }

    /// <summary>Reads a month's lines by day, and then in the order of booking.</summary>
    public IEnumerable<List<JournalLine>> ReadPages(BillMonth month)
    {
        for (DateOnly day = month.First; day < month.Plus(1).First; day = day.AddDays(1))
        {
            long after = 0;
            while (keeper.Store.Read(rows => rows.Journal.List(day, after, JournalLimits.PageSize))
                is [.., var last] page)
            {
                after = last.Number;
                yield return page;
            }
        }
    }
}
