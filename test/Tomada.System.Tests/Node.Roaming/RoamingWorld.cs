using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests;

/// <summary>
/// A CPO's service and an eMSP's on one ledger and a test clock. The EVSE has 60 kW, a kWh costs
/// 2.00, and the eMSP's driver ana has the card "ana".
/// </summary>
internal sealed class RoamingWorld : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly CancellationTokenSource _stop = new();
    private readonly NodeStore _database;
    private readonly Supervisor _tasks;
    private readonly Task _running;

    public RoamingWorld(Rules? rules = null, SessionsConfig? config = null)
    {
        MemoryCalls calls = new(Clock);
        Ledger = new LocalLedger(Home, rules ?? Rules.Default, Clock, Owner);
        Ledger.Offer(Evse, new(Digest.Of([9])), Now.Plus(TimeSpan.FromDays(10)));
        Cards.Add("ana", "ana");
        Emsp = new EmspService(
            _folder, Ledger.Desk, calls.Join(Home), Cards, Ledger.Sign, _ => null, config ?? new(),
            () => false, Clock, NullLogger.Instance);
        HandlerLedger owner = Ledger.Desk with
        {
            Self = Owner,
            Submit = (body, _) => Task.FromResult(Ledger.Submit(Owner, body)),
        };
        _database = NodeStore.Open(_folder, CpoStore.Extension);
        Cpo = new CpoService(
            _database, owner, calls.Join(Owner), Cards, Clock, NullLogger.Instance,
            findEarlier: Emsp.Tariffs.FindEarlier, findRemoved: Emsp.Tariffs.FindRemoved,
            listSince: Emsp.Tariffs.ListSince);
        _tasks = new Supervisor(Clock, NullLogger.Instance, _stop.Token);
        _tasks.Add(Worker.Loop("eMSP", Emsp.RunAsync, () => Emsp.IsIdle));
        Cpo.AddWorkers(_tasks);
        _running = _tasks.RunAsync(CancellationToken.None);
    }

    public static CompanyId Home { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId Owner { get; } = CompanyId.Parse("br-bbb");

    public static EvseId Evse { get; } = EvseId.Parse("br-bbb/dc-1");

    public TestClock Clock { get; } = new();

    public LocalLedger Ledger { get; }

    public FakeCards Cards { get; } = new(Home);

    public EmspService Emsp { get; }

    public CpoService Cpo { get; }

    public Timestamp Now => Ledger.Now();

    /// <summary>The totals of the CDRs that were not revoked, in centavos.</summary>
    public long[] Billed =>
    [
        .. Ledger.State.Cdrs.Values
            .Where(each => !LegReports.IsRevoked(Ledger.State, each.Session))
            .OrderBy(each => each.IssuedAt).Select(each => each.Total.Amount),
    ];

    public Task<CardVerdict> TapAsync(Timestamp? startedAt = null, EvseId? evse = null) =>
        Cpo.Cards.AuthorizeAsync(
            "one", [evse ?? Evse], new("ana", null, startedAt),
            TestContext.Current.CancellationToken);

    /// <summary>Returns the final report of a session of 10 kWh in half an hour.</summary>
    public static ReportRequest Report(Timestamp start, CardVerdict? tap) => new(
        new MessageId(Guid.CreateVersion7()), Evse, start,
        [new(start.Plus(TimeSpan.FromMinutes(30)), 10_000)], tap?.Reply?.Authorization,
        Reason: SessionEndReason.Driver);

    /// <summary>Taps the card or not, and lets the session's time pass.</summary>
    public async Task<ReportRequest> ChargeAsync(bool taps = true)
    {
        ReportRequest report = Report(Now, taps ? await TapAsync() : null);
        await PassAsync(TimeSpan.FromMinutes(31));
        return report;
    }

    /// <summary>Sends a report, and returns its session when nothing more happens.</summary>
    public async Task<CpoSession> SendAsync(ReportRequest report)
    {
        await Cpo.Reports.ReportAsync(report);
        return await FindAsync(CpoSession.IdOf(report.Evse, report.Session.ToString()));
    }

    /// <summary>Returns a session after the next retry.</summary>
    public async Task<CpoSession> FindAsync(Digest id)
    {
        await PassAsync(CpoLimits.RetryMax);
        return Cpo.Store.Find(id)!;
    }

    public async Task PassAsync(TimeSpan time)
    {
        await SettleAsync();
        Clock.Advance(time);
        await SettleAsync();
    }

    /// <summary>Replaces the EVSE's tariff.</summary>
    public void Publish(params OcpiPrice[] prices) => Assert.True(Ledger.Submit(
        Owner,
        new PutOcpiTariff(
            new(Owner, "day"),
            new(Currency.Brl, TaxIncluded.NotApplicable, [new([.. prices])], null, null,
                LocalClock.Version))).Outcome!.IsApplied);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        await Emsp.DisposeAsync();
        _tasks.Dispose();
        _stop.Dispose();
        _database.Dispose();
        Ledger.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private Task SettleAsync() => Eventually.UntilAsync(
        () => _tasks.Steps is var steps && !_tasks.ListBusy().Any() && steps == _tasks.Steps);
}
