using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// The CPO's side of ad hoc charging: it authorizes cards, follows sessions and bills them. It does
/// not know how charging stations are connected. All members are safe on any thread.
/// </summary>
internal sealed class CpoService
{
    private readonly CpoParts _parts;
    private readonly SessionBook _book;
    private readonly StationRouter _stations;
    private readonly Func<Digest, SessionWorker> _createWorker;

    /// <param name="parts">The rest of the node.</param>
    /// <param name="database">Opened with <see cref="CpoStore.Extension"/>.</param>
    public CpoService(CpoParts parts, NodeStore database)
    {
        _stations = new StationRouter(parts.Stations);
        _parts = parts = parts with { Stations = _stations };
        Store = new CpoStore(database, parts.Wall);
        _book = new SessionBook(Store, parts.Logger);
        SessionPricing pricing = new(Store);
        VoucherChecks checks = new(parts, _book, pricing);
        EmspCalls emsp = new(parts, _book, pricing, checks);
        LedgerSubmitter submitter = new(parts.Ledger);
        LegUse legs = new(parts, _book, pricing, submitter);
        SessionBilling billing =
            new(parts, _book, pricing, legs, submitter, new(CpoLimits.SubmissionsMax));
        RemoteOrders orders = new(parts, Store, _book, pricing, checks);
        Cards = new CardAuthorizer(parts, Store, pricing, checks);
        Reports = new ReportIntake(parts, Store, _book, pricing);
        BackendReports = new BackendIntake(parts, _book, pricing, Reports, legs);
        _createWorker = id => new SessionWorker(
            id, parts, _book, pricing, emsp, billing, BackendReports, _stations);
        Reserved = new ReservedSessions(parts, _book, emsp);
        Review = new SessionReview(parts, _book, pricing);
        parts.Calls.Handle(RoamingCalls.Start, orders.StartAsync);
        parts.Calls.Handle(RoamingCalls.Stop, orders.StopAsync);
        parts.Calls.Handle(
            RoamingCalls.Unlock,
            (home, call, ct) => orders.MayOrder(home)
                ? UnlockAsync(home, call, ct)
                : Task.FromResult(RemoteOrders.Busy));
    }

    public TimeProvider Wall => _parts.Wall;

    /// <summary>Unlocks a connector at the OCPP gateway. It returns null for other EVSEs.</summary>
    public Func<UnlockCall, CancellationToken, Task<OrderResult?>> UnlockAtGateway { get; set; } =
        (_, _) => Task.FromResult<OrderResult?>(null);

    public CpoStore Store { get; }

    public CardAuthorizer Cards { get; }

    public ReportIntake Reports { get; }

    public BackendIntake BackendReports { get; }

    public ReservedSessions Reserved { get; }

    public SessionReview Review { get; }

    /// <summary>Sends the commands for a backend's EVSEs to it; null ends that.</summary>
    public void Attach(ICpoBackend? backend) => _stations.Backend = backend;

    /// <summary>Adds the service's workers. A failure is a defect or a failed disk.</summary>
    public void AddWorkers(Supervisor tasks)
    {
        tasks.Add(Worker.Loop("CPO database", WriteAsync));
        tasks.Add(new Worker("CPO pruning", async _ => Due.In(
            await Task.Run(() => Store.Prune(_parts.Ledger.Now()), CancellationToken.None)
                ? CpoLimits.RetryMin
                : CpoLimits.PruneInterval)));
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
        LedgerState state = _parts.Ledger.State();
        CpoSession? adHoc = Store.FindLatest(call.Evse);
        Session? reserved = state.Of(Tables.NewestSessions).TryGetValue(call.Evse, out SessionId id)
            ? state.Sessions.GetValueOrDefault(id)
            : null;
        bool isReserved = adHoc is null || reserved?.Start.At > adHoc.Report.StartedAt;
        if ((isReserved ? reserved?.Home : adHoc!.Home) != home)
        {
            return CpoParts.Rejected(
                ReplyCode.Unauthorized, $"the latest session at {call.Evse} is not one of {home}");
        }

        return await UnlockAtGateway(call, ct) ?? CpoParts.Rejected(
            ReplyCode.Invalid, $"{call.Evse} cannot be unlocked remotely; call its operator");
    }

    private async Task WriteAsync(CancellationToken ct)
    {
        try
        {
            await Store.RunAsync(ct);
        }
        finally
        {
            _book.Stop();
        }
    }
}
