using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Devices;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Reservations;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Cdrs;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Hosting;

/// <summary>
/// The services that authorize, follow and bill a company's sessions. Only this class connects
/// them, so a simulation runs on the same wiring as a node.
/// </summary>
internal sealed class BusinessServices : IAsyncDisposable
{
    private readonly BusinessOptions _options;

    private BusinessServices(BusinessOptions options) => _options = options;

    /// <summary>The tables that the services keep in <c>node.db</c>.</summary>
    public static ImmutableArray<StoreExtension> Tables { get; } =
    [
        SignedValueStore.Extension, AgreementStore.Extension, CpoStore.Extension,
        DeviceStore.Extension,
    ];

    public CardService Cards { get; private set; } = null!;

    public SignedValueService SignedValues { get; private set; } = null!;

    public AgreementStore Agreements { get; private set; } = null!;

    public AgreementExchange Exchange { get; private set; } = null!;

    public CreditIssuer Credits { get; private set; } = null!;

    public EmspService Emsp { get; private set; } = null!;

    public TripService Trips => field ??= new(Ledger, _options.Unreachable, Cpo.Delays);

    public CpoService Cpo { get; private set; } = null!;

    public SessionRecords Records { get; private set; } = null!;

    public Bookkeeper Keeper { get; private set; } = null!;

    public DriverBills Bills { get; private set; } = null!;

    /// <summary>Null until <see cref="ServeDevicesAsync"/> has run.</summary>
    public DeviceHandlers? Devices { get; private set; }

    private HandlerLedger Ledger => _options.Ledger;

    private NodeStore Store => _options.Store;

    private Supervisor Tasks => _options.Tasks;

    private HealthSources Health => _options.Health;

    /// <summary>The last restore, unless its copy was current.</summary>
    private DataLoss LongRestore => Store.Holds.Restore is { IsComplete: false } restore
        ? new(restore.At.ToUnixTimeMilliseconds())
        : default;

    /// <summary>
    /// Opens and connects the services, and adds their workers and health checks. It waits only
    /// after a restore that lost data.
    /// </summary>
    public static async Task<BusinessServices> StartAsync(BusinessOptions options)
    {
        BusinessServices services = new(options);
        try
        {
            CpoStore sessions = new(options.Store, options.Tasks.Clock);
            services.StartCards();
            services.StartSignedValues();
            services.StartAgreements();
            services.StartEmsp(sessions);
            await services.StartCpoAsync(sessions);
            services.StartBills();
            if (options.AcceptsCdrs)
            {
                services.StartClearing();
            }

            return services;
        }
        catch
        {
            await services.DisposeAsync();
            throw;
        }
    }

    /// <summary>Connects cars and stations. The caller disposes the handlers.</summary>
    /// <param name="configure">Adds the broker and the roads.</param>
    public async Task<DeviceHandlers> ServeDevicesAsync(
        Func<DeviceHandlersOptions, DeviceHandlersOptions> configure)
    {
        DeviceHandlersOptions wired = new()
        {
            Ledger = Ledger,
            Store = Store,
            DataDirectory = Store.DataDirectory,
            Wall = Tasks.Clock,
            Logger = _options.Logs.CreateLogger<DeviceHandlers>(),
            Cpo = Cpo,
            Emsp = Emsp,
            Trips = Trips,
            SignedValues = SignedValues,
        };
        Devices = await DeviceHandlers.StartAsync(configure(wired), Tasks.Stopping);
        Health.Add(Devices.Broker.CheckHealth);
        Health.Add(Devices.Plans.CheckHealth);
        Devices.AddWorkers(Tasks);
        return Devices;
    }

    /// <summary>Creates the OCPI modules that connect a CPO's backend.</summary>
    public (SitesModule Sites, ChargingModule Charging, ReservationsModule Reservations)
        CreateCpoModules(OcpiContext context, Func<CompanyId, bool> isConnected)
    {
        SitesModule sites = new(
            context, evses => Devices?.Statuses.Backends = evses is null ? null : evses.Describe);
        ChargingModule charging = new(context, sites.Evses, Cpo, Cards, isConnected);
        return (sites, charging, new(context, sites.Evses, charging, Cpo.Reservations));
    }

    /// <summary>Creates the OCPI module that connects an eMSP's backend or a hub.</summary>
    public EmspModule CreateEmspModule(OcpiContext context, FeedDirectory directory) =>
        new(context, directory, Cards, Emsp, SignedValues, ReadHistory, Cpo.Store.FindByGrant);

    /// <summary>Returns the newest state. The index may still be behind it.</summary>
    public HistoryView ReadHistory() => new(Ledger.State(), Store.History);

    public bool AreCardsHeld() => Store.Holds.IsHeld(HoldKind.Cards);

    public async ValueTask DisposeAsync()
    {
        // A failed start has opened only some of them. The node's container disposes them too.
        await (Emsp?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (Cards?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private void StartCards()
    {
        EvseOperators operators = new(Ledger.State);
        Cards = new CardService(
            Ledger.Self, Store.DataDirectory, _options.Calls,
            () => new CardNetwork(
                [.. Ledger.State().Members.Keys], AreCardsHeld(), LongRestore, operators.Contains),
            Tasks.Clock, _options.Logs.CreateLogger<CardService>(), _options.CardsMax);
        Tasks.Add(Cards.CreateWorker(Tasks, (cpo, ct) => Emsp.Standing.SendAsync(cpo, ct)));
    }

    private void StartSignedValues()
    {
        SignedValues = new SignedValueService(
            new SignedValueStore(Store), Ledger, _options.Calls, Tasks.Clock,
            _options.Logs.CreateLogger<SignedValueService>());
        Tasks.Add(
            Worker.Every("signed values", SignedValueLimits.RoundInterval, SignedValues.WorkAsync));
    }

    private void StartAgreements()
    {
        Agreements = new AgreementStore(Store, Ledger, _options.Sign);
        Exchange = new AgreementExchange(Agreements, Ledger, _options.Calls);
        Tasks.Add(Exchange.CreateWorker());
        Credits = new CreditIssuer(Agreements, Exchange, Store);
        _options.GuardSubmissions(body => Credits.FindRepeatedCredit(Ledger.State(), body));
    }

    private void StartEmsp(CpoStore sessions)
    {
        DeviceStore devices = new(Store);
        EmspOptions wired = new()
        {
            Cards = Cards.Cards,
            AreCardsHeld = AreCardsHeld,
            FindLeg = leg => DriverLegs.Find(devices, Ledger.Self, leg),
            FindOwn = sessions.FindByGrant,
            Agreed = Agreements.RulesOf,
        };
        Emsp = new EmspService(
            Store.DataDirectory, Ledger, _options.Calls, _options.Sign, _options.Sessions,
            Tasks.Clock, _options.Logs.CreateLogger<EmspService>(), _options.AdjustEmsp(wired));
        Emsp.Standing.Changed += () => Cards.Own.Announce([]);
        Health.Add(Emsp.Spending.CheckHealth);
        Health.Add(Emsp.Requests.CheckHealth);
        Tasks.Add(Worker.Loop("eMSP", Emsp.RunAsync, () => Emsp.IsIdle));

        Health.Add(Emsp.Unreported.CheckHealth);
        Tasks.Add(new Worker("unreported sessions", () =>
        {
            Emsp.Unreported.Refresh();
            return Due.In(EmspLimits.UnreportedInterval);
        })
        {
            Retry = new(EmspLimits.UnreportedInterval, EmspLimits.UnreportedInterval),
        });

        PlanExclusions exclusions = new(Emsp.Plans);
        exclusions.Refresh(Ledger.State());
        Health.Add(exclusions.CheckHealth);
        Tasks.Add(Worker.Every("plan ceilings", EmspLimits.ExclusionsInterval, _ =>
        {
            exclusions.Refresh(Ledger.State());
            return Task.CompletedTask;
        }));
    }

    private void StartClearing()
    {
        // They log in the category of the device handlers, on which operators filter.
        ILogger logger = _options.Logs.CreateLogger<DeviceHandlers>();
        new ClearingHandler(Ledger, logger, Emsp, SignedValues).AddWorkers(Tasks);
        ArchivedCharges archived = new(Ledger, logger, Emsp, SignedValues);
        Tasks.Add(new ArchiveFollower(Ledger, Store, TakeAsync).CreateWorker());

        Task TakeAsync(BatchContent batch, CancellationToken ct) =>
            Task.WhenAll(archived.TakeAsync(batch, ct), Keeper.TakeAsync(batch, ct));
    }

    private async Task StartCpoAsync(CpoStore sessions)
    {
        CpoOptions wired = new()
        {
            Store = sessions,
            Cards = Cards.Cards,
            CheckSigned = (evse, wh, values) => SignedValues.Check(evse, wh, values).Failure,
            KeepSigned = SignedValues.Keep,
            FindEarlier = Emsp.Tariffs.FindEarlier,
            FindRemoved = Emsp.Tariffs.FindRemoved,
            ListSince = Emsp.Tariffs.ListSince,
            MayBeInvoiced = Store.Gaps.LastLong is { Id: not null } loss
                ? session => Emsp.Outside.MayBeInvoiced(session, loss)
                : null,
            FindBalance = leg => Credits.FindBalance(ReadHistory(), leg),
            FindOwed = session => OwnPayers.FindOwed(Emsp, session),
            SessionsOf = trip => Records.CarOf(trip) is { } car
                ? Emsp.SessionsOf(car, DeviceApi.DeviceLimits.LegsMax).Select(x => x.Describe()!)
                : [],
            Unlock = new GatewayUnlock(Store.DataDirectory).UnlockAsync,
        };

        // It logs in the category of the device handlers, on which operators filter.
        Cpo = new CpoService(
            Store, Ledger, _options.Calls, Tasks.Clock,
            _options.Logs.CreateLogger<DeviceHandlers>(), _options.AdjustCpo(wired));
        if (LongRestore != default)
        {
            await Emsp.Outside.BackdateAsync(Cpo.ListUnbooked(), Store.Holds.Restore!.DataAt);
            await Cpo.HoldUnbookedAsync();
        }

        Cpo.AddWorkers(Tasks, LongRestore);
        Health.Add(Cpo.InReview.CheckHealth);
        Health.Add(Cpo.Fees.CheckHealth);
    }

    private void StartBills()
    {
        // A simulated company that serves no devices has no cars.
        Records = new SessionRecords(
            Ledger.Self, new DeviceStore(Store), () => Devices?.Registry.Names,
            car => Devices?.Timeline.TripsOf(car) ?? [], Emsp, Cpo.Store, Store.Gaps);
        Keeper = new Bookkeeper(
            Ledger, Emsp.Bills,
            () => Records.In(ReadHistory()) with { Credits = () => Agreements.Credits },
            () => Agreements.Books);
        Keeper.AddWorkers(Tasks);
        Bills = new DriverBills(Ledger, Keeper);
        Bills.AddWorkers(Tasks);
        new LostMonth(Ledger, Store, Emsp, Bills).AddWorkers(Tasks);
    }
}
