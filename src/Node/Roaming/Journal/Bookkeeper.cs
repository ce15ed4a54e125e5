using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// Keeps the journal in step with the company's records. Each source names what may have changed,
/// and booking adds the difference between the present amounts and the lines. Every step can
/// therefore be repeated. Thread-safe.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="store">The journal's tables.</param>
/// <param name="sources">Returns the newest records.</param>
/// <param name="agreements">Returns the records that the company shares with each partner.</param>
internal sealed class Bookkeeper(
    HandlerLedger ledger, BillStore store, Func<SessionSources> sources,
    Func<IEnumerable<AgreementBook>> agreements)
{
    private const int PageSize = JournalLimits.PageSize;

    // Earlier releases had other names, and no session list. So an upgrade reads everything again.
    private const string SessionMs = "listed-ms";
    private const string SessionSequence = "listed-sequence";
    private const string DriverBelow = "listed-driver";
    private const string Settled = "settled";

    // These have the height of the newest change. After a crash, the state names them again.
    private readonly ConcurrentDictionary<LegId, long> _changed = [];
    private readonly ConcurrentDictionary<(JournalAccount, string), Money> _settled = [];

    private LedgerFollower? _follower;
    private Task _archived = Task.CompletedTask;

    // A period can leave the state in the block after its last payment.
    private volatile int _firstUnpaidPeriod = 1;

    public BillStore Store => store;

    /// <summary>The newest records, which also show whether the journal may lack sales.</summary>
    public SessionSources Sources => sources();

    public void AddWorkers(Supervisor tasks)
    {
        _follower = new(ledger, Take, Take);
        tasks.Add(Worker.Loop("journal feed", _follower.RunAsync, _follower.CheckCaughtUp));
        tasks.Add(Worker.Every(
            "journal", JournalLimits.BookingInterval, ct => CatchUpAsync(ct), SaleBooking.Retry));
    }

    /// <summary>Notes the company's charges in a state whose blocks were not seen.</summary>
    public void Take(LedgerState state)
    {
        Note(state, state.Cdrs.Keys.Select(each => (ChargeId)each));
        Note(state, state.Of(Tables.BrokenLegs).Keys.Select(each => (ChargeId)each));
    }

    public void Take(AppliedBlock block) => Note(block.After, block.Charges);

    /// <summary>Books archived charges, which no state names again after a crash or an outage.
    /// Call it from one worker.</summary>
    public Task TakeAsync(BatchContent batch, CancellationToken ct)
    {
        return _archived = BookAfterAsync(_archived);

        // If all batches waited for a step at once, a request would wait behind all of them.
        async Task BookAfterAsync(Task earlier)
        {
            await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            ArchivedRecord[] all = [.. batch.Records.Select((_, at) => batch.Read(at))];
            await BookAsync(all.SelectMany(x => x.Cdrs), all.SelectMany(x => x.Broken), ct);
        }
    }

    /// <summary>Books all changes, and returns whether the journal is now complete.</summary>
    /// <param name="ct">Cancels the work between two writes.</param>
    /// <param name="pagesMax">The most pages to read from each source.</param>
    public async Task<bool> CatchUpAsync(CancellationToken ct, int pagesMax = int.MaxValue)
    {
        // No worker runs before edition 4.
        if (_follower is not null && !await _follower.CatchUpAsync(ct))
        {
            Take(ledger.State());
        }

        bool isComplete = await ScanAsync("listed", ReadCharges, pagesMax, ct)
            & await ScanAsync("listed-trips", ChargePage.ReadTrips, pagesMax, ct)
            & await CountSessionsAsync(pagesMax, ct)
            && await ListDriversAsync(pagesMax, ct);
        if (pagesMax == int.MaxValue)
        {
            await ComparePeriodsAsync(ct);
            await CloseOutsideAsync(BillMonth.Of(ledger.State(), ledger.Now()).Plus(-1), ct);
        }

        isComplete &= await BookMarksAsync(ct, pagesMax) & await BookChangedAsync(pagesMax, ct);
        await store.StepAsync(() => BookSettlementsAsync(ct), ct);
        return isComplete;
    }

    /// <summary>Completes the lines of outside eMSPs in a month and all before it.</summary>
    public async Task CloseOutsideAsync(BillMonth month, CancellationToken ct)
    {
        if (store.Read(rows => rows.Outside.FindClosed() < month.Number && rows.Outside.IsUsed()))
        {
            Timestamp end = new(Math.Min(month.EndIn(ledger.State()).UnixMs, ledger.Now().UnixMs));
            await BookMarksAsync(ct);
            await store.WriteAsync(rows => rows.Outside.Close(month.Number, end), ct);
        }
    }

    /// <summary>Books what the company's own drivers and its roaming partners owe.</summary>
    /// <returns>False if marks remain.</returns>
    public async Task<bool> BookMarksAsync(CancellationToken ct, int pagesMax = int.MaxValue)
    {
        List<BillMark> marks = [];
        for (int pages = 0; pages < pagesMax; pages++)
        {
            long after = marks.LastOrDefault()?.Number ?? 0;
            await store.StepAsync(() => BookAfterAsync(after), ct);
            if (marks.Count < PageSize && !WasAnyRenewed(marks))
            {
                return true;
            }
        }

        return false;

        Task BookAfterAsync(long number)
        {
            marks = store.Read(rows => rows.ListDue(number, ledger.Now(), PageSize));

            // The view is taken after the marks, so it has every change that they stand for.
            return WriteAsync(marks.ConvertAll(new SaleBooking(ledger, sources()).Prepare), ct);
        }
    }

    /// <summary>It changes with a restore, and when the history becomes complete.</summary>
    private static long ReasonOf(SessionSources records) =>
        (2 * (records.Loss.Id ?? 0)) + (records.IsComplete ? 1 : 0);

    private async Task<bool> BookChangedAsync(int pagesMax, CancellationToken ct)
    {
        // Legs that change meanwhile must not keep the loop running.
        int needed = (_changed.Count + PageSize - 1) / PageSize;
        for (int pages = 0; pages < Math.Min(needed, pagesMax); pages++)
        {
            await store.StepAsync(BookSomeAsync, ct);
        }

        return needed <= pagesMax;

        async Task BookSomeAsync()
        {
            KeyValuePair<LegId, long>[] some = [.. _changed.Take(PageSize)];
            await BookLegsAsync(some.Select(each => each.Key), ct);
            Array.ForEach(some, each => _changed.TryRemove(each));
        }
    }

    private void Note(LedgerState state, IEnumerable<ChargeId> charges)
    {
        foreach (ChargeId id in charges)
        {
            (CompanyId, CompanyId)? parties = id.Session is { } session
                ? state.Cdrs.TryGetValue(session, out Cdr? cdr) ? (cdr.Home, cdr.Owner) : null
                : state.Of(Tables.BrokenLegs).TryGetValue(id.Leg, out BrokenLeg? fee)
                    ? (fee.Home, fee.Owner)
                    : null;
            if (parties is var (home, owner) && (home == ledger.Self || owner == ledger.Self))
            {
                _changed[id.Leg] = state.Height;
            }
        }
    }

    /// <summary>Such a change is not booked yet, and its month must not close without it.</summary>
    private bool WasAnyRenewed(List<BillMark> marks) =>
        store.Read(rows => marks.Exists(each => rows.FindMark(each.Leg)?.Number > each.Number));

    private Task WriteAsync(List<Action<BillRows>> writes, CancellationToken ct) =>
        store.WriteEachAsync(writes, (rows, write) => write(rows), ct);

    private Task BookLegsAsync(IEnumerable<LegId> legs, CancellationToken ct)
    {
        LedgerBooking booking = new(sources(), ledger.Now());
        return WriteAsync([.. legs.Distinct().Select(leg => booking.Prepare(leg))], ct);
    }

    private Task BookPageAsync(ChargePage page, CancellationToken ct) =>
        BookAsync(page.Cdrs, page.Sources.SelectMany(each => each.Broken), ct);

    private Task BookAsync(IEnumerable<Cdr> cdrs, IEnumerable<BrokenLeg> fees, CancellationToken ct)
    {
        IEnumerable<LegId> legs = cdrs.Select(each => (each.Session.Leg, each.Home, each.Owner))
            .Concat(fees.Select(each => (each.Leg, each.Home, each.Owner)))
            .Where(each => each.Home == ledger.Self || each.Owner == ledger.Self)
            .Select(each => each.Leg);
        return store.StepAsync(() => BookLegsAsync(legs, ct), ct);
    }

    /// <summary>Lists the own drivers' earlier sessions that no other record has, once.</summary>
    private Task<bool> ListDriversAsync(int pagesMax, CancellationToken ct) => store.RepeatAsync(
        pagesMax,
        () =>
        {
            long below = store.Read(rows => rows.Journal.FindPlace(DriverBelow)) ?? long.MaxValue;
            var page = store.Read(rows => rows.ListAdHoc(below, PageSize));
            long next = page.Count < PageSize ? 0 : page[^1].Number;
            Listing listing = new(sources(), ledger.Now());
            return (
                below == 0 ? [] : [
                    .. page.Select(each => listing.FillIn(each.Leg)),
                    rows => rows.Journal.SetPlace(DriverBelow, next),
                ],
                next == 0);
        },
        ct);

    /// <summary>Period 0 has the CDRs that were credited before any period could net them. Such a
    /// fee is in no period, so the trips are read too.</summary>
    private ChargePage ReadCharges(HistoryView history, long below, int max) =>
        ChargePage.ReadOf(history, ledger.Self, 0, history.State.OpenPeriodNumber, below, max);

    /// <summary>Reads the whole history: at first, after a restore, and once it is complete.
    /// </summary>
    private async Task<bool> ScanAsync(
        string name, Func<HistoryView, long, int, ChargePage> read, int pagesMax,
        CancellationToken ct)
    {
        SessionSources records = sources();
        long reason = ReasonOf(records);
        for (int pages = 0; ; pages++)
        {
            long below = store.Read(rows => rows.Journal.FindPlace($"{name}-reason") == reason
                ? rows.Journal.FindPlace($"{name}-below")!.Value
                : long.MaxValue);
            if (below == 0 || pages == pagesMax)
            {
                return below == 0;
            }

            ChargePage page = read(records.History, below, PageSize);
            await BookPageAsync(page, ct);
            await WriteAsync([rows => Save(rows.Journal, page.Next ?? 0)], ct);
        }

        void Save(JournalRows rows, long below)
        {
            rows.SetPlace($"{name}-reason", reason);
            rows.SetPlace($"{name}-below", below);
        }
    }

    /// <summary>Finds the changes that came and left the ledger while this node was down.</summary>
    private async Task ComparePeriodsAsync(CancellationToken ct)
    {
        int last = ledger.State().OpenPeriodNumber - 1;
        int compared = store.Read(rows => rows.FindCompared());
        if (compared >= last)
        {
            return;
        }

        HistoryView history = sources().History;
        for (long? below = long.MaxValue; below is not null;)
        {
            ct.ThrowIfCancellationRequested();
            ChargePage page = ChargePage.ReadOf(
                history, ledger.Self, compared == 0 ? last : compared + 1, last, below.Value,
                PageSize);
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
            await BookPageAsync(page, ct);
            below = page.Next;
        }

        await store.WriteAsync(rows => rows.AddCompared(last), ct);
    }

    /// <summary>Lists and counts the finished ad hoc sessions at the company's EVSEs.</summary>
    private Task<bool> CountSessionsAsync(int pagesMax, CancellationToken ct)
    {
        return store.RepeatAsync(pagesMax, ReadPage, ct);

        (List<Action<BillRows>>, bool) ReadPage()
        {
            SessionSources records = sources();
            ChangePlace place = store.Read(rows => new ChangePlace(
                rows.Journal.FindPlace(SessionMs) ?? 0,
                rows.Journal.FindPlace(SessionSequence) ?? 0));
            var page = records.Cpo?.ListFinished(place, PageSize) ?? [];
            List<CpoSession> sessions = [.. page.Select(each => each.Session).OfType<CpoSession>()];
            List<Action<BillRows>> writes =
                sessions.ConvertAll(new Listing(records, ledger.Now()).Prepare);
            return (
                page is [.., var last] ? [.. writes, rows => Save(rows, sessions, last.Place)] : [],
                page.Count < PageSize);
        }

        static void Save(BillRows rows, List<CpoSession> sessions, ChangePlace place)
        {
            sessions.Select(x => x.Voucher?.Leg).OfType<LegId>().ToList().ForEach(rows.Wake);
            rows.Journal.SetPlace(SessionMs, place.Ms);
            rows.Journal.SetPlace(SessionSequence, place.Sequence);
        }
    }

    /// <summary>Books rebates and payments. Those that an upgrade or a restore finds keep their
    /// own time.</summary>
    private async Task BookSettlementsAsync(CancellationToken ct)
    {
        SessionSources records = sources();
        LedgerState state = records.History.State;
        long reason = ReasonOf(records);
        bool isFound = store.Read(rows => rows.Journal.FindPlace(Settled)) != reason;
        int first = isFound ? 1 : Math.Min(_firstUnpaidPeriod, state.OpenPeriodNumber);
        Settlements items = new(state.Network, ledger.Self);
        List<(JournalAccount Account, JournalItem Item)> changed =
        [
            .. Enumerable.Range(first, state.OpenPeriodNumber - first)
                .Select(records.History.Period).OfType<Period>().SelectMany(items.Of),
            .. agreements().SelectMany(Adjustment.List).SelectMany(items.Of),
            .. store.Read(rows => rows.Outside.ListDebts())
                .Where(each => each.ClosedAt is not null).Select(items.Of),
        ];
        changed.RemoveAll(x => _settled.TryGetValue((x.Account, x.Item.Id), out Money booked)
            && booked == x.Item.Total);

        LedgerBooking booking = new(records, ledger.Now());
        List<Action<BillRows>> writes = changed.ConvertAll<Action<BillRows>>(each => rows =>
        {
            Timestamp at = isFound ? each.Item.StartedAt : ledger.Now();
            JournalItem item = each.Item with { StartedAt = at };
            booking.Book(rows.Journal, each.Account, item, [(at, item)]);
        });
        await WriteAsync(
            isFound ? [.. writes, rows => rows.Journal.SetPlace(Settled, reason)] : writes, ct);
        changed.ForEach(each => _settled[(each.Account, each.Item.Id)] = each.Item.Total);
        _firstUnpaidPeriod = state.Periods.Keys.DefaultIfEmpty(1).Min();
    }
}
