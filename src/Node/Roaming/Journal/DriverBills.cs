using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Reads the journal's account of the company's own drivers by month. Thread-safe.
/// </summary>
internal sealed class DriverBills(HandlerLedger ledger, Bookkeeper keeper)
{
    private readonly BillStore _store = keeper.Store;

    public BillMonth Current => BillMonth.Of(ledger.State(), ledger.Now());

    public void AddWorkers(Supervisor tasks) => tasks.Add(Worker.Every(
        "sums of drivers' bills", JournalLimits.BookingInterval, AddUpAsync, SaleBooking.Retry));

    /// <inheritdoc cref="Bookkeeper.BookMarksAsync"/>
    public Task BookAsync(CancellationToken ct) => keeper.BookMarksAsync(ct);

    /// <inheritdoc cref="Bookkeeper.CloseOutsideAsync"/>
    public Task CloseOutsideAsync(BillMonth month, CancellationToken ct) =>
        keeper.CloseOutsideAsync(month, ct);

    public bool IsClosed(BillMonth month) =>
        _store.Read(rows => rows.ListExported()).Contains($"{month}");

    /// <summary>Makes a month's lines final. Returns false if it has not ended.</summary>
    public async Task<bool> CloseAsync(BillMonth month, CancellationToken ct)
    {
        bool hasEnded = month.First < Current.First;
        await keeper.BookMarksAsync(ct);
        if (hasEnded && !IsClosed(month))
        {
            bool mayRepeat = MayRepeat(month);
            await _store.WriteAsync(rows => rows.AddExported($"{month}", mayRepeat), ct);
        }

        return IsClosed(month);
    }

    /// <summary>
    /// Returns whether a month can have lines that staff have billed already. A restored node books
    /// the changes that it lost again, and does not know which months were closed. A new member
    /// also starts with an empty directory, but has no earlier sessions. Closing a month fixes the
    /// result, because its file is billed only afterwards.
    /// </summary>
    public bool MayRepeat(BillMonth month)
    {
        if (_store.Read(rows => rows.FindMayRepeat($"{month}")) is { } stored)
        {
            return stored;
        }

        LedgerState state = ledger.State();
        DataLoss loss = keeper.Sources.Loss;
        return loss.IsAfterGenesis(state)
            && month.First <= BillMonth.Of(state, loss.EndIn(state)).First
            && List(month).Any(each => loss.MayInclude(state, each.Item.StartedAt));
    }

    /// <summary>Reads a month's lines in the order of booking.</summary>
    public IEnumerable<JournalLine> List(BillMonth month)
    {
        long after = 0;
        while (_store.Read(ReadPage) is [.., var last] page)
        {
            after = last.Number;
            foreach (JournalLine line in page)
            {
                yield return line;
            }
        }

        List<JournalLine> ReadPage(BillRows rows) =>
            rows.Journal.List(JournalAccount.Drivers, month.Number, after, JournalLimits.PageSize);
    }

    public async Task<DriverBillsAnswer> SumAsync(BillMonth month, CancellationToken ct)
    {
        await keeper.BookMarksAsync(ct);
        await AddUpAsync(month, ct);
        BillTotalAnswer[] totals = _store.Read(rows => Sum(rows, SumKind.BillLines)
            .Zip(Sum(rows, SumKind.BillNet), Sum(rows, SumKind.BillTax))
            .Select(x => new BillTotalAnswer(
                x.First.Amount, x.Second, x.Third, x.Second + x.Third))
            .ToArray());
        LedgerState state = ledger.State();
        int unpriced = _store.Read(rows => rows.ListWaiting())
            .Count(each => BillMonth.Of(state, each.Since!.Value) == month);
        return new DriverBillsAnswer(
            $"{month}", BillMonth.ZoneOf(state), month.First < Current.First, IsClosed(month),
            totals, unpriced, MayRepeat(month),
            Complete: month.First > Current.First || !keeper.Sources.MayLackSales(month),
            _store.Read(rows => rows.ListBilledMonths().Except(rows.ListExported()).ToArray()));

        Money[] Sum(BillRows rows, SumKind kind) =>
            JournalSum.Amounts(rows.Journal.Sum(kind, month.Number, month.Number + 1));
    }

    /// <summary>The newest month comes first, so that a damaged old line cannot delay it.</summary>
    private async Task AddUpAsync(CancellationToken ct)
    {
        foreach (string month in _store.Read(rows => rows.ListBilledMonths()).OrderDescending())
        {
            await AddUpAsync(BillMonth.Parse(month), ct);
        }
    }

    /// <summary>Adds a month's new lines to its sums. These follow behind the lines, so that they
    /// also get the lines of earlier releases.</summary>
    private Task<bool> AddUpAsync(BillMonth month, CancellationToken ct) => _store.RepeatAsync(
        int.MaxValue,
        () =>
        {
            string place = $"summed-{month}";
            List<JournalLine> page = _store.Read(rows => rows.Journal.List(
                JournalAccount.Drivers, month.Number, rows.Journal.FindPlace(place) ?? 0,
                JournalLimits.PageSize));
            return (page is [] ? [] : [Add], page.Count < JournalLimits.PageSize);

            void Add(BillRows rows)
            {
                rows.Journal.Add(page.SelectMany(JournalSum.OfBill));
                rows.Journal.SetPlace(place, page[^1].Number);
            }
        },
        ct);
}
