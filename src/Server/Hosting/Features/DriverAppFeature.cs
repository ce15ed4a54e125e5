using Tomada.Charging;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Control.Setup;
using Tomada.Node.Devices;
using Tomada.Node.DriverApp;
using Tomada.Node.DriverApp.Push;
using Tomada.Node.DriverApp.Reports;
using Tomada.Node.Handlers;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Keeps drivers' accounts, delivers their fault reports and notifies them.</summary>
internal sealed class DriverAppFeature(
    NodeStore store,
    PeerNetwork peers,
    LedgerClient ledger,
    CardService cards,
    EmspService emsp,
    BusinessServices business,
    DeviceHandlers devices,
    OcpiService ocpi,
    HistoryReader histories,
    DailyWork daily,
    TimeProvider clock,
    ILogger<DriverAppService> logger) : NodeFeature<DriverAppService>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<DriverAppFeature, DriverAppService>()
        .AddSingleton(AppSettings.Extension)
        .AddStarted(StartBills)
        .AddBusiness(all => all.Keeper)
        .AddBusiness(all => all.Records)
        .AddRoutes<JournalEndpoints>(JournalEndpoints.Map)
        .AddRoutes<DriverBillEndpoints>(DriverBillEndpoints.Map)
        .AddRoutes<RetailPlanEndpoints>(RetailPlanEndpoints.Map)
        .AddRoutes<DriverAppService>(DriverAppEndpoints.Map)
        .AddRoutes<DriverEndpoints>(DriverEndpoints.Map);

    public override Task<DriverAppService> StartAsync(CancellationToken cancellationToken)
    {
        HandlerLedger chain = HandlerLedger.Of(ledger);
        DeviceRegistry registry = devices.Registry;
        AppSettings settings = new(store);
        FaultReports reports = new(store, chain, peers.Calls);
        Subscriptions subscriptions = new(store, registry, settings);
        PushSender push = new(settings, subscriptions, daily.Tasks, logger);
        SessionRecords records = business.Records;
        NoticeSource notices = new(chain, records.CarOf, push.Enqueue);
        emsp.Progressed += notices.Take;
        business.Cpo.Delays.Freed += notices.TakeFreed;
        DriverAppService service = new(
            chain, registry, emsp, cards.Own, settings, reports, subscriptions, push, records,
            histories, ocpi.FindGuestUrl, clock, logger);
        daily.Tasks.Add(reports.CreateWorker());
        daily.Tasks.Add(notices.CreateWorker());
        daily.Tasks.Add(Worker.Loop("push notifications", push.RunAsync, () => push.IsIdle));
        return Task.FromResult(service);
    }

    private static DriverBills StartBills(IServiceProvider node)
    {
        DriverAppService app = node.GetRequiredService<DriverAppService>();
        Supervisor workers = node.GetRequiredService<DailyWork>().Tasks;
        AgreementStore agreements = node.GetRequiredService<AgreementStore>();
        OcpiService backends = node.GetRequiredService<OcpiService>();
        TimeSpan period = JournalLimits.BookingInterval;
        workers.Add(Worker.Every(
            "credits for drivers", period,
            ct => app.Emsp.Bills.PassOnAsync(agreements.Credits, AnnounceAsync, ct),
            new(period, period)));
        return node.GetRequiredService<BusinessServices>().Bills;

        Task AnnounceAsync(IssuedCredit credit) => backends.Bridge is { } bridge
            ? AdjustedCdrs.ListAsync(bridge.Context, credit)
            : Task.CompletedTask;
    }
}
