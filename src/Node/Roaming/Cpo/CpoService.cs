using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// The CPO's side of ad hoc charging: it authorizes cards, follows sessions and bills them. It does
/// not know how charging stations are connected. All members are safe on any thread.
/// </summary>
internal sealed class CpoService
{
    private readonly HandlerLedger _ledger;
    private readonly HistoryIndex _index;
    private readonly SessionBook _book;
    private readonly StationRouter _stations = new();
    private readonly LostSessions _lost;
    private readonly SessionBilling _billing;
    private readonly Func<Digest, SessionWorker> _createWorker;
    private readonly Func<UnlockCall, CancellationToken, Task<OrderResult?>> _unlockAtGateway;

    /// <summary>Opens the sessions in a database that has <see cref="CpoStore.Extension"/>.
    /// </summary>
    public CpoService(
        NodeStore database, HandlerLedger ledger, IPeerCalls calls, TimeProvider wall,
        ILogger logger, CpoOptions options)
    {
        (_ledger, _index, Gaps, Wall) = (ledger, database.History, database.Gaps, wall);
        (Store, _unlockAtGateway) = (options.Store, options.Unlock);
        ICards cards = options.Cards;
        _book = new SessionBook(Store, new ReviewIndex(ledger), logger);
        SessionPricing pricing =
            new(Store, options.FindEarlier, options.FindRemoved, options.ListSince);
        VoucherChecks checks = new(ledger, wall, logger, _book, pricing);
        EmspCalls emsp = new(ledger, calls, wall, _book, pricing, checks);
        LedgerSubmitter submitter = new(ledger);
        LegUse legs = new(ledger, _book, pricing, submitter);
        _billing = new(
            ledger, options.CheckSigned, options.KeepSigned, _book, pricing, legs, submitter,
            new(CpoLimits.SubmissionsMax), database.Gaps.Possible, options.MayBeInvoiced);
        RemoteOrders orders = new(
            ledger, _stations, wall, options.UnusedPerEmspMax, Store, _book, pricing, checks,
            new HolderFinder(ledger, calls));
        StandingCovers covers = new(ledger, Store, _book, pricing, checks);
        Cards = new CardAuthorizer(ledger, calls, cards, wall, Store, pricing, checks, covers);
        Reports = new ReportIntake(ledger, wall, Store, _book, pricing, database.Gaps.Last);
        BackendReports = new BackendIntake(ledger, wall, _book, pricing, Reports, legs, _billing);
        _lost = new LostSessions(ledger, wall, Store, _book, emsp, Reports);
        LegWatches watches = new(database.Database, ledger);
        Fees = new FeeJudge(database, ledger, wall, options, watches.Find);
        Delays = new LegDelays(
            database.Database, ledger, calls, Fees.TryCreditDelayAsync, options.SessionsOf);
        Reservations = new ReservationKeeper(ledger, watches, _book.Holders, Delays.Find);
        RequestWriter requests = new(ledger, _book, pricing, cards, checks);
        _createWorker = id => new SessionWorker(
            id, ledger, wall, _book, pricing, emsp, _billing, BackendReports, _stations, covers,
            Fees, requests);
        Reserved = new ReservedSessions(ledger, _stations, wall, _book, emsp);
        Review = new(ledger, wall, _book, pricing, requests, _billing, options.FindOwed);
        calls.Handle(RoamingCalls.Standing, (home, signed, _) => covers.ReceiveAsync(home, signed));
        calls.Handle(
            RoamingCalls.Start,
            (home, call, ct) => OrderResult.ReplyIfKnownAsync(orders.StartAsync(home, call, ct)));
        calls.Handle(
            RoamingCalls.Stop,
            (home, call, ct) => OrderResult.ReplyIfKnownAsync(orders.StopAsync(home, call, ct)));
        calls.Handle(
            RoamingCalls.Unlock,
            (home, call, ct) => orders.MayOrder(home)
                ? OrderResult.ReplyIfKnownAsync(UnlockAsync(home, call, ct))
                : Task.FromResult(RemoteOrders.Busy));
    }

    public TimeProvider Wall { get; }

    public CpoStore Store { get; }

    public DataGaps Gaps { get; }

    public HistoryView History => new(_ledger.State(), _index);

    public CardAuthorizer Cards { get; }

    public ReportIntake Reports { get; }

    public BackendIntake BackendReports { get; }

    public ReservedSessions Reserved { get; }

    public SessionReview Review { get; }

    public ReviewIndex InReview => _book.Reviews;

    public FeeJudge Fees { get; }

    public LegDelays Delays { get; }

    public ReservationKeeper Reservations { get; }

    /// <summary>Sends the commands for all other EVSEs to the company's stations.</summary>
    public void AttachStations(ICpoStations stations) => _stations.Stations = stations;

    /// <summary>Sends the commands for a backend's EVSEs to it; null ends that.</summary>
    public void Attach(ICpoBackend? backend) => _stations.Backend = backend;

    /// <summary>Lists the own sales that staff have decided, but whose booking has not begun.
    /// </summary>
    public List<CpoSession> ListUnbooked() => _book.ListOpen().FindAll(each =>
        (each.Request ?? each.NextRequest)?.Home == _ledger.Self
        || (each is { Decided: not null, IsEndSent: false } && each.IsOffLedger(_ledger.Self)));

    /// <summary>
    /// Holds the unbooked sales whose invoice a restore may have lost. Call it before the workers
    /// for sessions and bills start, or they could book such a sale while it is being held.
    /// </summary>
    public async Task HoldUnbookedAsync()
    {
        try
        {
            await Task.WhenAll(ListUnbooked().Select(each => _book.UpdateAsync(
                each.Id, now => _billing.DoubtInvoice(now!, isDecisionOld: true))));
        }
        catch (OperationCanceledException)
        {
            // A write has failed. The database's worker stops the node with the cause.
        }
    }

    /// <summary>Adds the service's workers. A failure is a defect or a failed disk.</summary>
    /// <param name="tasks">Runs them.</param>
    /// <param name="loss">The last restore, if it lost sessions.</param>
    public void AddWorkers(Supervisor tasks, DataLoss loss)
    {
        if (loss != default)
        {
            tasks.Add(_lost.CreateWorker(loss));
        }

        tasks.Add(Worker.Loop("CPO database", WriteAsync));
        Fees.AddWorkers(tasks);
        Reservations.AddWorkers(tasks, Fees);
        tasks.Add(Delays.CreateWorker());
        tasks.Add(new Worker("CPO pruning", async _ => Due.In(
            await Task.Run(
                () => Store.Prune(_ledger.State().TimeLessOutages(_ledger.Now())),
                CancellationToken.None)
                ? CpoLimits.RetryMin
                : CpoLimits.PruneInterval)));
        tasks.Add(
            new Worker("CPO holds", new HoldWorker(_ledger, Wall, _book, _billing).StepAsync));
        tasks.Add(Worker.Reader("CPO sessions", _book.Opened, (id, _) =>
        {
            tasks.Add(new Worker($"CPO session {id.ToShortString()}", _createWorker(id).StepAsync));
            return Task.CompletedTask;
        }));
    }

    private async Task<OrderResult> UnlockAsync(
        CompanyId home, UnlockCall call, CancellationToken ct)
    {
        if (_stations.Backend is { } backend && backend.Operates(call.Evse))
        {
            return await backend.UnlockAsync(home, call, ct);
        }

        // An eMSP must not release the cable of another company's driver.
        LedgerState state = _ledger.State();
        CpoSession? adHoc = Store.FindLatest(call.Evse);
        Session? reserved = state.Of(Tables.NewestSessions).TryGetValue(call.Evse, out SessionId id)
            ? state.Sessions.GetValueOrDefault(id)
            : null;
        bool isReserved = adHoc is null || reserved?.Start.At > adHoc.Report.StartedAt
            || state.Of(Tables.ChargedUntil).GetValueOrDefault(call.Evse) > adHoc.Period.Until;
        if ((isReserved ? reserved?.Home : adHoc!.Home) != home)
        {
            return OrderResult.Rejected(
                ReplyCode.Unauthorized, $"the latest session at {call.Evse} is not one of {home}");
        }

        return await _unlockAtGateway(call, ct) ?? OrderResult.Rejected(
            ReplyCode.Invalid, $"{call.Evse} cannot be unlocked remotely; call its operator");
    }

    private async Task WriteAsync(CancellationToken ct)
    {
        try
        {
            await Store.RunAsync(_book.SaveAsync, ct);
        }
        finally
        {
            _book.Stop();
        }
    }
}
