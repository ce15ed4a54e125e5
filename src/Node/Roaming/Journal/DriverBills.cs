using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Reads the journal's account of the company's own drivers by month. Thread-safe.
/// </summary>
internal sealed class DriverBills(HandlerLedger ledger, Bookkeeper keeper)
{
    private readonly BillStore _store = keeper.Store;

    public BillMonth Current => BillMonth.Of(ledger.State(), ledger.Now());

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
        SortedDictionary<Currency, BillTotalAnswer> sums = [];
        foreach (JournalLine line in List(month))
        {
            Money zero = Money.Zero(line.Net.Currency);
            BillTotalAnswer sum = sums.GetValueOrDefault(zero.Currency) ?? new(0, zero, zero, zero);
            sums[zero.Currency] = new(
                sum.Lines + 1, sum.Net + line.Net, sum.Tax + line.Tax,
                sum.Total + line.Net + line.Tax);
        }

        LedgerState state = ledger.State();
        int unpriced = _store.Read(rows => rows.ListWaiting())
            .Count(each => BillMonth.Of(state, each.Since!.Value) == month);
        return new DriverBillsAnswer(
            $"{month}", BillMonth.ZoneOf(state), month.First < Current.First, IsClosed(month),
            [.. sums.Values], unpriced, MayRepeat(month),
            Complete: month.First > Current.First || !keeper.Sources.MayLackSales(month),
            _store.Read(rows => rows.ListBilledMonths().Except(rows.ListExported()).ToArray()));
    }
}
