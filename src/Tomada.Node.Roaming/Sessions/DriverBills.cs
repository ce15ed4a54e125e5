using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>
/// Books what the company's drivers and outside eMSPs owe. Each change of a charge marks its leg.
/// Booking then adds the difference between the present price and the leg's lines, so it can always
/// be repeated. Thread-safe.
/// </summary>
internal sealed class DriverBills(
    HandlerLedger ledger, BillStore store, Func<SessionSources> sources)
{
    private const int PageSize = SessionHistoryLimits.RecordsPerPage;

    private static readonly Backoff s_retry =
        new(SessionHistoryLimits.BookingInterval, SessionHistoryLimits.BookingRetryMax);

    public BillMonth Current => BillMonth.Of(ledger.State(), ledger.Now());

    public Worker CreateWorker() => Worker.Every(
        "driver bills", SessionHistoryLimits.BookingInterval, CatchUpAsync, s_retry);

    /// <summary>Compares newly closed periods with the bills, and books all changes.</summary>
    public async Task CatchUpAsync(CancellationToken ct)
    {
        int last = ledger.State().OpenPeriodNumber - 1;
        int compared = store.Read(rows => rows.FindCompared());
        if (compared < last)
        {
            await MarkPeriodsAsync(compared == 0 ? last : compared + 1, last, ct);
        }

        await BookAsync(ct);
        await CloseOutsideAsync(Current.Plus(-1), ct);
    }

    /// <summary>Completes the lines of outside eMSPs in a month and all before it.</summary>
    public async Task CloseOutsideAsync(BillMonth month, CancellationToken ct)
    {
        if (store.Read(rows => rows.Outside.FindClosed() < month.Number && rows.Outside.IsUsed()))
        {
            Timestamp end = new(Math.Min(month.EndIn(ledger.State()).UnixMs, ledger.Now().UnixMs));
            await BookAsync(ct);
            await store.WriteAsync(rows => rows.Outside.Close(month.Number, end), ct);
        }
    }

    /// <summary>Prepares a month's export. Returns true if it has ended, and gets no more lines.
    /// </summary>
    public async Task<bool> CloseAsync(BillMonth month, CancellationToken ct)
    {
        bool hasEnded = month.First < Current.First;
        await BookAsync(ct);
        if (hasEnded && !IsExported(month))
        {
            await store.WriteAsync(rows => rows.AddExported($"{month}"), ct);
        }

        return IsExported(month);
    }

    /// <summary>
    /// Returns whether a month can have lines that staff have billed already. A restored node books
    /// the changes that it lost again, and does not know which files were downloaded. A new member
    /// also starts with an empty directory, but has no earlier sessions.
    /// </summary>
    public bool MayRepeat(BillMonth month)
    {
        LedgerState state = ledger.State();
        return sources().LostBeforeMs is { } lostMs
            && state.MayPrecede(state.Genesis.Draft.Time, lostMs)
            && month.First <= BillMonth.Of(state, state.Clock.ToLedger(new(lostMs))).First
            && !IsExported(month)
            && List(month).Any(each => state.MayPrecede(each.Sale.StartedAt, lostMs));
    }

    /// <summary>Reads a month's lines in the order of booking.</summary>
    public IEnumerable<BillLine> List(BillMonth month)
    {
        long after = 0;
        while (store.Read(rows => rows.List($"{month}", after, PageSize)) is [_, ..] page)
        {
            foreach ((long number, BillLine line) in page)
            {
                after = number;
                yield return line;
            }
        }
    }

    public async Task<DriverBillsAnswer> SumAsync(BillMonth month, CancellationToken ct)
    {
        await BookAsync(ct);
        SortedDictionary<Currency, BillTotalAnswer> sums = [];
        foreach (BillLine line in List(month))
        {
            Money zero = Money.Zero(line.Net.Currency);
            BillTotalAnswer sum = sums.GetValueOrDefault(zero.Currency) ?? new(0, zero, zero, zero);
            sums[zero.Currency] = new(
                sum.Lines + 1, sum.Net + line.Net, sum.Tax + line.Tax,
                sum.Total + line.Net + line.Tax);
        }

        LedgerState state = ledger.State();
        int unpriced = store.Read(rows => rows.ListWaiting())
            .Count(each => BillMonth.Of(state, each.Since!.Value) == month);
        return new DriverBillsAnswer(
            $"{month}", BillMonth.ZoneOf(state), month.First < Current.First, IsExported(month),
            [.. sums.Values], unpriced, MayRepeat(month));
    }

    /// <summary>Returns the sale to book, or null if the node must wait for its records.</summary>
    private static DriverSale? Choose(BillRows rows, DriverSale? found, DriverSale? booked)
    {
        if (booked is null || found?.IsOlderThan(booked) == false)
        {
            return found;
        }

        Money adjusted = rows.SumCredits($"{booked.Charge}", booked.Cost.Currency);
        return adjusted.Amount > booked.Adjusted.Amount ? booked.AdjustTo(adjusted) : null;
    }

    /// <summary>One damaged row must not stop all bills. Its session counts as unpriced.</summary>
    private Action<BillRows> Price(SessionSources records, SaleFinder finder, BillMark mark)
    {
        try
        {
            if (records.Emsp!.Find(mark.Leg) is { Backend.Payer: not null } session)
            {
                OutsideBooking? booking = OutsideBooking.Of(
                    session, records.Cpo?.FindByGrant(session.Authorization!.Value),
                    records.Emsp.Plans);
                return rows => BookOutside(rows, mark, booking);
            }

            DriverSale? sale = finder.Find(mark.Leg);
            return rows => Book(rows, mark, sale);
        }
        catch (StoreCorruptException)
        {
            return rows => Book(rows, mark, null);
        }
    }

    private void BookOutside(BillRows rows, BillMark mark, OutsideBooking? booking)
    {
        if (booking is null)
        {
            // It is tried again like a driver's session that has no price yet.
            Book(rows, mark, null);
        }
        else if (rows.Remove(mark))
        {
            booking.Book(rows.Outside, ledger.State(), mark.Leg, mark.Since ?? ledger.Now());
        }
    }

    private bool IsExported(BillMonth month) =>
        store.Read(rows => rows.ListExported()).Contains($"{month}");

    /// <summary>Finds the changes that came and left the ledger while this node was down.</summary>
    private async Task MarkPeriodsAsync(int first, int last, CancellationToken ct)
    {
        HistoryView history = sources().History;
        for (long? below = long.MaxValue; below is not null;)
        {
            ct.ThrowIfCancellationRequested();
            ChargePage page =
                ChargePage.ReadOf(history, ledger.Self, first, last, below.Value, PageSize);
            List<LegId> legs =
            [
                .. from cdr in page.Cdrs
                   where cdr.Home == ledger.Self
                   select cdr.Session.Leg,
                .. from fee in page.Sources.SelectMany(each => each.Broken)
                   where fee.Home == ledger.Self
                   where fee is { Reason: BreakReason.NotUsed, Penalty.Amount: > 0 }
                   select fee.Leg,
            ];
            await store.WriteEachAsync(
                legs, (rows, leg) => rows.Mark(leg, ledger.Now(), isChange: false), ct);
            below = page.Next;
        }

        await store.WriteAsync(rows => rows.AddCompared(last), ct);
    }

    private async Task BookAsync(CancellationToken ct)
    {
        List<BillMark> marks = [];
        do
        {
            long after = marks.LastOrDefault()?.Number ?? 0;
            marks = store.Read(rows => rows.ListDue(after, ledger.Now(), EmspLimits.BatchMax));

            // The view is taken after the marks, so it has every change that they stand for.
            SessionSources records = sources();
            SaleFinder finder = new(records);
            await store.WriteEachAsync(
                marks.ConvertAll(mark => Price(records, finder, mark)),
                (rows, book) => book(rows), ct);
        }
        while (marks.Count == EmspLimits.BatchMax || WasAnyRenewed(marks));
    }

    /// <summary>Such a change is not booked yet, and its month must not close without it.</summary>
    private bool WasAnyRenewed(List<BillMark> marks) =>
        store.Read(rows => marks.Exists(each => rows.FindMark(each.Leg)?.Number > each.Number));

    private void Book(BillRows rows, BillMark mark, DriverSale? found)
    {
        Timestamp now = ledger.Now();
        BillLine? last = rows.FindLast(mark.Leg);
        DriverSale? sale = Choose(rows, found, last?.Sale);
        if (sale is null && mark.Tries < SessionHistoryLimits.BookingTriesMax)
        {
            rows.Postpone(mark, now.Plus(s_retry.After(mark.Tries + 1)));
            return;
        }

        if (!rows.Remove(mark) || sale is null)
        {
            return;
        }

        Timestamp at = mark switch
        {
            // Earlier releases billed a session in the month of its start.
            { Since: null } => sale.StartedAt,
            { Tries: 0, Since: { } since } => since,
            _ => now,
        };
        BillMonth own = BillMonth.Of(ledger.State(), at);
        bool isOld = mark.Since is null && !rows.ListExported().Contains($"{own}");
        foreach (BillLine line in BillLine.After(last, sale, at))
        {
            rows.Add($"{(isOld ? own : FindOpenMonth(rows, at))}", line);
        }
    }

    /// <summary>An exported month stays closed, even if the clock or the time zone goes back.
    /// </summary>
    private BillMonth FindOpenMonth(BillRows rows, Timestamp at)
    {
        BillMonth month = BillMonth.Of(ledger.State(), at);
        BillMonth open =
            rows.ListExported() is [.., var newest] ? BillMonth.Parse(newest).Plus(1) : month;
        return month.First < open.First ? open : month;
    }
}
