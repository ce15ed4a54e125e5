using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// The company's side of its drivers' sessions at every CPO, itself included: authorizations,
/// vouchers, live progress, and remote starts and stops. It is safe on any thread.
/// </summary>
internal sealed partial class EmspService : IAsyncDisposable
{
    private readonly HandlerLedger _ledger;
    private readonly IPeerCalls _calls;
    private readonly EmspStore _store;
    private readonly DueLegs _dueLegs;
    private readonly VoucherIssuer _issuer;
    private readonly ProgressTracker _tracker;
    private readonly StartRecorder _starts;
    private readonly CdrRecorder _cdrs;
    private readonly TokenBuckets<CompanyId> _logs;

    // A stop that does not fit is not lost: the reply to the session's next progress carries it.
    private readonly Channel<Func<CancellationToken, Task>> _stops =
        Channel.CreateBounded<Func<CancellationToken, Task>>(EmspLimits.QueueMax);

    private ImmutableArray<Func<LegId, DriverLeg?>> _legSources;
    private int _unsentStops;

    /// <summary>Opens the store and serves the calls; <see cref="RunAsync"/> does the work.
    /// </summary>
    public EmspService(
        string dataDirectory, HandlerLedger ledger, IPeerCalls calls, SignMessage sign,
        SessionsConfig config, TimeProvider wall, ILogger logger, EmspOptions options)
    {
        (ICards cards, Func<bool> areCardsHeld) = (options.Cards, options.AreCardsHeld);
        (_ledger, _calls, Cards, Config, Logger) = (ledger, calls, cards, config, logger);
        _legSources = [options.FindLeg];
        _store = new EmspStore(
            dataDirectory, rows => rows.Prune(ledger.State().TimeLessOutages(ledger.Now())),
            logger);
        Spending = new(ledger, _store.Write(rows => rows.Terms.KeepLimits(config, ledger.Now())));
        Standing = new StandingSender(ledger, calls, sign, config);
        Tariffs = new TariffHistory(ledger, _store, Standing.Follow);
        Plans = new RetailPlans(ledger, _store, FindLeg, options.FindOwn, options.Agreed);
        JournalUpgrade.Run(_store, ledger.Self, new JournalDays(ledger.State()), ledger.Now());
        Bills = new BillStore(ledger, _store);
        Outside = new OutsideParties(ledger, _store, new CompanyCountries(dataDirectory).Of);
        _dueLegs = new DueLegs(ledger, FindLeg);
        _issuer = new(
            ledger, cards, sign, _dueLegs, Spending, Plans, Outside, areCardsHeld,
            options.UnbilledPerCpoMax);
        _tracker = new ProgressTracker(ledger, cards, FindLeg, Spending, _issuer, Plans);
        (_starts, _cdrs) = (new(ledger, FindLeg, _issuer), new(ledger, FindLeg, Plans));
        Backends = new BackendSessions(ledger, cards, FindLeg, areCardsHeld, _store, _issuer);
        Requests = new(ledger, cards, _store, _issuer, Spending, Backends, Plans, Outside, wall);
        Unreported = new(ledger, _store);
        _logs = new(EmspLimits.RejectionLogsMax / 60.0, EmspLimits.RejectionLogsMax, wall);
        calls.Handle(RoamingCalls.Authorize, AuthorizeAsync);
        calls.Handle(RoamingCalls.Progress, TakeProgressAsync);
        calls.Handle(RoamingCalls.Request, Requests.ReceiveAsync);
        calls.Handle(RoamingCalls.Unbilled, ListUnbilledAsync);
        calls.Handle(HolderCall.Call, (cpo, call, ct) => Task.Run(
            () => _store.Read(rows => _dueLegs.FindHeld(rows, cpo, call)), ct));
        cards.Blocked += OnBlocked;
    }

    /// <summary>Raised when a session's new progress can be read.</summary>
    public event Action<DriverSession>? Progressed;

    public ICards Cards { get; }

    public BackendSessions Backends { get; }

    /// <summary>Completes after its last write.</summary>
    public Task Closed => _store.Closed;

    public PaymentRequests Requests { get; }

    public UnreportedSessions Unreported { get; }

    public RetailPlans Plans { get; }

    public BillStore Bills { get; }

    public OutsideParties Outside { get; }

    public SpendingGuard Spending { get; }

    public StandingSender Standing { get; }

    public TariffHistory Tariffs { get; }

    public SessionsConfig Config { get; }

    public ILogger Logger { get; }

    /// <summary>The number of makers of reservations. It grows when OCPI starts.</summary>
    public int LegSourceCount => _legSources.Length;

    /// <summary>Whether no write is queued, and no stop or tariff waits.</summary>
    public bool IsIdle => Volatile.Read(ref _unsentStops) == 0 && Tariffs.IsIdle && _store.IsIdle;

    /// <summary>Works until it is canceled. A failure must stop the node.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Task stops = SendStopsAsync(stop.Token);
        Task tariffs = Tariffs.RunAsync(stop.Token);
        Task saving = _store.SaveProgressAsync(_ledger.Wall, stop.Token);
        try
        {
            Task ended = await Task.WhenAny(_store.Failed, stops, tariffs, saving).WaitAsync(ct)
                .ConfigureAwait(false);
            await ended.ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // The node is stopping.
        }
        finally
        {
            await stop.CancelAsync().ConfigureAwait(false);
            await saving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            // A write that is acknowledged later would be missing from the last shipped events.
            await _store.CloseAsync().ConfigureAwait(false);
            await Task.WhenAll(stops, tariffs)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Adds another maker of reservations. Any thread may call the source.</summary>
    public void AddLegSource(Func<LegId, DriverLeg?> source) =>
        ImmutableInterlocked.Update(ref _legSources, sources => sources.Add(source));

    public void RemoveLegSource(Func<LegId, DriverLeg?> source) =>
        ImmutableInterlocked.Update(ref _legSources, sources => sources.Remove(source));

    /// <summary>Finds a session by its leg or by its voucher's leg.</summary>
    public DriverSession? Find(LegId leg) => _store.Read(rows => rows.Find(leg));

    /// <inheritdoc cref="SessionRows.FindLegs"/>
    public List<LegId> FindLegs(string prefix, int limit) =>
        _store.Read(rows => rows.FindLegs(prefix, limit));

    /// <summary>Finds one of a driver's latest ad hoc sessions, started or not.</summary>
    public DriverSession? Find(string driver, Digest authorization) => _store.Read(rows => rows
        .OpenOfDriver(driver, _ledger.Now())
        .Concat(rows.OfDriver(driver, DeviceLimits.SessionsListedMax, isStarted: false))
        .FirstOrDefault(each => each.Authorization == authorization));

    /// <summary>Returns a driver's sessions, the newest first.</summary>
    public List<DriverSession> SessionsOf(string driver, int limit) =>
        _store.Read(rows => rows.OfDriver(driver, limit, isStarted: true));

    /// <summary>Returns a driver's ad hoc remote starts that may still be used.</summary>
    public List<DriverSession> WaitingOf(string driver) => _store.Read(rows =>
        rows.OpenOfDriver(driver, _ledger.Now()).FindAll(each =>
            each is { HasStarted: false, Stop: null, Card: null, Voucher: not null }));

    /// <summary>Returns whether a driver's request to start already has a voucher.</summary>
    public bool HasVoucher(string driver, string request) =>
        _store.Read(rows => rows.FindRequest(driver, request) is not null);

    /// <inheritdoc cref="SessionRows.StartedBetween"/>
    public List<DriverSession> StartedBetween(string driver, long from, long until, int limit) =>
        _store.Read(rows => rows.StartedBetween(driver, from, until, limit));

    /// <inheritdoc cref="SessionRows.Reserved"/>
    public List<DriverSession> Reserved(string driver, long from, long until) =>
        _store.Read(rows => rows.Reserved(driver, from, until));

    /// <inheritdoc cref="SessionRows.List"/>
    public List<DriverSession> List(SessionFilter filter) => _store.Read(rows => rows.List(filter));

    /// <inheritdoc cref="SessionRows.ListUnbilled"/>
    public List<DriverSession> ListUnbilled(long from, long until) =>
        _store.Read(rows => rows.ListUnbilled(from, until));

    /// <inheritdoc cref="SessionRows.WithoutVoucher"/>
    public List<DriverSession> WithoutVoucher() => _store.Read(rows => rows.WithoutVoucher());

    /// <summary>Finds the driver's reservation that is due at an EVSE.</summary>
    public LegSecret? FindDueLeg(string driver, EvseId evse) =>
        _dueLegs.Find(_ledger.State(), driver, [evse], null, canWait: true);

    /// <summary>Finds the driver's reservation that does not block an ad hoc start at an EVSE.
    /// </summary>
    public LegId? FindHeldLeg(string driver, EvseId evse) => _dueLegs.FindOwn(
        driver, HolderPolicy.ListCandidates(_ledger.State(), _ledger.Self, [evse], _ledger.Now()));

    /// <summary>Returns whether the driver allowed a leg to pass its planned energy.</summary>
    public bool IsUntilFull(LegId leg) =>
        FindLeg(leg)?.IsUntilFull == true || Find(leg)?.IsUntilFull == true;

    /// <summary>Returns whether one of the driver's sessions is running.</summary>
    public bool IsCharging(string driver) => _store.Read(rows =>
        rows.OpenOfDriver(driver, _ledger.Now()).Exists(each => each.HasStarted));

    /// <summary>Removes the driver from all sessions, and returns whether there were any.</summary>
    public async Task<bool> ForgetAsync(string driver, CancellationToken ct)
    {
        int count = 0;
        Requests.Forget(driver);
        await Bills.StepAsync(
            async () => count = await _store.WriteAsync(rows => rows.Forget(driver), ct), ct);
        return count > 0;
    }

    /// <inheritdoc cref="EmspStore.PurgeAsync"/>
    public Task<string?> PurgeAsync() => _store.PurgeAsync();

    /// <summary>Tries a holder's early ad hoc start. If it fails, the start waits for its window.
    /// </summary>
    public async Task<(OrderResult Result, Digest? Authorization)> StartAsync(
        RemoteStart start, RemoteStart? early, CancellationToken ct)
    {
        if (early is not null && await StartAsync(early, ct).ConfigureAwait(false)
            is ({ Code: ReplyCode.Ok } or { IsUnanswered: true }, _) started)
        {
            return started;
        }

        return await StartAsync(start, ct).ConfigureAwait(false);
    }

    /// <summary>Asks the CPO to start a session.</summary>
    /// <returns>The result, and the id of the voucher for an ad hoc session.</returns>
    public async Task<(OrderResult Result, Digest? Authorization)> StartAsync(
        RemoteStart start, CancellationToken ct)
    {
        CompanyId owner = start.Evse.Company;
        if (VoucherIssuer.RejectPlace(_ledger.State(), start.Evse) is { Why: var why })
        {
            return (new OrderResult(ReplyCode.Unavailable, why!, null, null), null);
        }

        StartCall call = new(start.Evse, start.Connector, null, start.Leg);
        if (start.Leg is not null)
        {
            await _store.WriteAsync(rows => _starts.PrepareLeg(rows, start), ct)
                .ConfigureAwait(false);
            return (
                await OrderAsync(owner, RoamingCalls.Start, call, ct).ConfigureAwait(false), null);
        }

        PreparedStart prepared = await _store.WriteAsync(rows => _starts.Prepare(rows, start), ct)
            .ConfigureAwait(false);
        if (prepared.Done is { } done)
        {
            return (done, prepared.Session?.Authorization);
        }

        call = call with { Voucher = prepared.Session!.Voucher };
        OrderResult sent =
            await OrderAsync(owner, RoamingCalls.Start, call, ct).ConfigureAwait(false);
        OrderResult result = await _store
            .WriteAsync(rows => _starts.Finish(rows, prepared, sent), ct).ConfigureAwait(false);
        return (result, prepared.Session.Authorization);
    }

    /// <summary>Asks the CPO to stop an ad hoc session, or to cancel it before its start.</summary>
    public async Task<OrderResult> StopAsync(
        DriverSession session, string why, CancellationToken ct)
    {
        // If the call is lost, the reply to the next progress carries the stop.
        await MarkStoppedAsync(session.Leg, why, ct).ConfigureAwait(false);
        LegId? leg = session.Voucher is null ? session.Leg : null;
        StopCall call = new(session.Authorization, leg, why);
        return await OrderAsync(session.Owner, RoamingCalls.Stop, call, ct).ConfigureAwait(false);
    }

    /// <summary>Stops a revoked driver's sessions. The CPOs are called after this returns.
    /// </summary>
    public async Task RevokeAsync(string driver, CancellationToken ct)
    {
        const string Why = "the driver's account was revoked";
        List<DriverSession> open = await _store.WriteAsync(
            rows => rows.OpenOfDriver(driver, _ledger.Now()), ct).ConfigureAwait(false);
        foreach (DriverSession session in open)
        {
            await MarkStoppedAsync(session.Leg, Why, ct).ConfigureAwait(false);
            QueueStop(stop => StopAsync(session, Why, stop));
        }
    }

    /// <summary>Asks the CPO to stop a reserved session.</summary>
    public Task<OrderResult> StopAsync(
        CompanyId owner, LegId leg, string why, CancellationToken ct) =>
        OrderAsync(owner, RoamingCalls.Stop, new StopCall(null, leg, why), ct);

    /// <summary>Asks the CPO to release the cable of the company's latest session there.</summary>
    public Task<OrderResult> UnlockAsync(UnlockCall call, CancellationToken ct) =>
        OrderAsync(call.Evse.Company, RoamingCalls.Unlock, call, ct);

    /// <summary>Copies the newest state of the company's CDRs into their sessions.</summary>
    public Task NoteCdrsAsync(SessionId[] sessions, CancellationToken ct) =>
        _store.WriteAsync(rows => sessions.Count(each => _cdrs.Note(rows, each)), ct);

    /// <summary>Keeps who owes the company's no-show fees among these, and under which plan.
    /// </summary>
    public async Task NoteFeesAsync(IEnumerable<BrokenLeg> fees, CancellationToken ct)
    {
        IEnumerable<LegId> legs =
            from fee in fees
            where fee.Home == _ledger.Self
            where fee is { Reason: BreakReason.NotUsed, Penalty.Amount: > 0 }
            select fee.Leg;
        foreach (LegId[] some in legs.Chunk(EmspLimits.BatchMax))
        {
            await _store.WriteAsync(rows => some.Count(each => _cdrs.NoteFee(rows, each)), ct)
                .ConfigureAwait(false);
        }
    }

    public ValueTask DisposeAsync()
    {
        Cards.Blocked -= OnBlocked;
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    private DriverLeg? FindLeg(LegId leg) =>
        _legSources.Select(source => source(leg)).FirstOrDefault(found => found is not null);

    private async Task<AuthorizeResult> AuthorizeAsync(
        CompanyId owner, AuthorizeCall call, CancellationToken ct)
    {
        BackendVerdict? backend = await Backends.DecideAsync(owner, call, ct).ConfigureAwait(false);
        AuthorizeResult result = await _store.WriteAsync(
            rows => _issuer.Authorize(rows, owner, call, backend), ct).ConfigureAwait(false);
        if (result.Why is { } why and not CardReaders.StillDeciding && _logs.TryTake(owner))
        {
            LogRejected(Logger, call.Evses[0], why);
        }

        return result;
    }

    private async Task<ProgressResult> TakeProgressAsync(
        CompanyId owner, ProgressCall call, CancellationToken ct)
    {
        (ProgressResult result, DriverSession? changed) = await _store.WriteAsync(
            rows => _tracker.Take(rows, owner, call), ct).ConfigureAwait(false);
        if (changed is not null)
        {
            Progressed?.Invoke(changed);
        }

        return result;
    }

    private Task<bool> MarkStoppedAsync(LegId leg, string why, CancellationToken ct) =>
        _store.WriteAsync(
            rows =>
            {
                if (rows.Find(leg) is not { Stop: null } session)
                {
                    return false;
                }

                rows.Put(session with { Stop = why }, _ledger.Now());
                return true;
            },
            ct);

    private async Task<OrderResult> OrderAsync<T>(
        CompanyId owner, PeerCall<T, OrderResult> kind, T call, CancellationToken ct)
        where T : class => OrderResult.Read(
        await _calls.CallAsync(owner, kind, call, EmspLimits.OrderTimeout, ct)
            .ConfigureAwait(false),
        owner);

    private Task<UnbilledResult> ListUnbilledAsync(
        CompanyId cpo, UnbilledCall call, CancellationToken ct) => Task.Run(
        () => new UnbilledResult(
        [
            .. from each in _store.Read(
                   rows => rows.UnbilledAt(cpo, call.StartedBefore, EmspLimits.UnbilledListedMax))
               where each.Progress is not null
               select each.Progress! with { Details = null },
        ]),
        ct);

    private void OnBlocked(long card) => QueueStop(ct => StopCardAsync(card, ct));

    private void QueueStop(Func<CancellationToken, Task> send)
    {
        if (_stops.Writer.TryWrite(send))
        {
            Interlocked.Increment(ref _unsentStops);
        }
    }

    private async Task SendStopsAsync(CancellationToken ct)
    {
        // One unreachable CPO must not delay the stops at the others.
        ParallelOptions options = new()
        {
            MaxDegreeOfParallelism = EmspLimits.BatchMax,
            CancellationToken = ct,
        };
        await Parallel.ForEachAsync(_stops.Reader.ReadAllAsync(ct), options, async (send, stop) =>
        {
            await send(stop).ConfigureAwait(false);
            Interlocked.Decrement(ref _unsentStops);
        }).ConfigureAwait(false);
    }

    private async Task StopCardAsync(long card, CancellationToken ct)
    {
        // As a write, this also sees an authorization that is being stored right now.
        List<DriverSession> open = await _store.WriteAsync(
            rows => rows.OpenOfCard(card, _ledger.Now()), ct).ConfigureAwait(false);
        await Task.WhenAll(open.Select(each => StopAsync(each, VoucherIssuer.CardInvalid, ct)))
            .ConfigureAwait(false);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Rejected a card at {Evse}: {Why}")]
    private static partial void LogRejected(ILogger logger, EvseId evse, string why);
}
