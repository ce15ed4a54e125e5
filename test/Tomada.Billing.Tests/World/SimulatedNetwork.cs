using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.World;

/// <summary>A CPO and an eMSP on the real ledger rules, without consensus and sockets.</summary>
internal sealed class SimulatedNetwork : IAsyncDisposable
{
    public SimulatedNetwork(
        VirtualTime time, IEnumerable<int> drivers, bool hasDeviceHandlers = false,
        bool hasOutsidePayers = false, Rules? rules = null, SessionsConfig? sessions = null,
        bool hasCars = false)
    {
        (HasDeviceHandlers, HasOutsidePayers) = (hasDeviceHandlers, hasOutsidePayers);
        (Time, Sessions, HasCars) = (time, sessions ?? new(), hasCars);
        Ledger = new LocalLedger(EmspId, rules ?? Rules.Default, Time.Clock, CpoId);
        Calls = new MemoryCalls(Time.Clock, Time.Traffic);
        (CpoNode, EmspNode) = (new(this, CpoId), new(this, EmspId));
        foreach (int driver in hasOutsidePayers ? [] : drivers)
        {
            HomeOf(driver).Cards.Add(new AddCardRequest(CardOf(driver), Driver: $"{driver}"));
        }
    }

    public static CompanyId EmspId { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId CpoId { get; } = CompanyId.Parse("br-bbb");

    public string Folder { get; } = MemoryFolder.Create();

    public VirtualTime Time { get; }

    public SessionsConfig Sessions { get; }

    public ErrorLog Log { get; } = new();

    public LocalLedger Ledger { get; }

    public MemoryCalls Calls { get; }

    public SimulatedNode CpoNode { get; private set; }

    public SimulatedNode EmspNode { get; private set; }

    /// <summary>What the charging station or backend sent. It explains a failure.</summary>
    public List<(DateTimeOffset At, string Name, JsonNode Body)> Messages { get; } = [];

    /// <summary>Whether stations reach the CPO's real handlers, which know reservations.</summary>
    public bool HasDeviceHandlers { get; }

    /// <summary>Whether the eMSP's node serves the requests of cars.</summary>
    public bool HasCars { get; }

    /// <inheritdoc cref="Story.HasOutsidePayers"/>
    public bool HasOutsidePayers { get; }

    /// <summary>The reservations of the eMSP's drivers.</summary>
    public Dictionary<LegId, DriverLeg> Legs { get; } = [];

    /// <summary>Sessions that every trip's driver has had, besides those that a test plays.
    /// </summary>
    public List<DeviceApi.ProgressBody> OtherCharges { get; } = [];

    public CpoService Cpo => CpoNode.Cpo;

    public static string CardOf(int driver) => $"04C0FFEE000{driver:D3}";

    public static EvseId EvseOf(int number) => new(CpoId, $"e{number}");

    public static Timestamp ToLedger(DateTimeOffset time) => new(time.ToUnixTimeMilliseconds());

    public SimulatedNode NodeOf(CompanyId company) => company == CpoId ? CpoNode : EmspNode;

    public SimulatedNode HomeOf(int driver) =>
        HasOutsidePayers || driver == Story.OwnDriver ? CpoNode : EmspNode;

    public async Task RestartAsync(CompanyId company)
    {
        await StopAsync(company);
        await StartAsync(company);
    }

    /// <summary>Restarts a node without anything that it had only in memory.</summary>
    public async Task CrashAsync(CompanyId company, int downSeconds = 0)
    {
        await Time.SettleAsync();
        DiskCopy disk = BackUp(company);
        await StopAsync(company);
        disk.WriteBack();
        await Time.PassAsync(downSeconds);
        await StartAsync(company);
    }

    /// <summary>Copies the databases of a running node.</summary>
    public DiskCopy BackUp(CompanyId company) => new(NodeOf(company).Folder, Time.Now);

    /// <summary>Restarts a node from a backup, with its cards and devices confirmed.</summary>
    public async Task RestoreAsync(CompanyId company, DiskCopy backup, bool isComplete = false)
    {
        await StopAsync(company);
        backup.WriteBack();
        using (NodeStore store = BusinessNode.OpenStore(NodeOf(company).Folder))
        {
            Node.Storage.RestoreRecord restore = new(Time.Now, backup.At, isComplete);
            store.Write(db => RestoreHolds.Begin(db, restore, []));
        }

        await StartAsync(company);
    }

    public async Task StopAsync(CompanyId company)
    {
        await Time.RunAsync(NodeOf(company).DisposeAsync().AsTask());
    }

    public async Task StartAsync(CompanyId company)
    {
        SimulatedNode node = new(this, company);
        (CpoNode, EmspNode) = company == CpoId ? (node, EmspNode) : (CpoNode, node);
        await node.Started;
    }

    /// <summary>Reads the CDRs and outside sales that stand, and all other sessions.</summary>
    public List<Bill> ReadBills(Func<CpoSession, int?> findOrigin)
    {
        LedgerState state = Ledger.State;
        List<CpoSession> sessions =
            Cpo.Store.List(new(), long.MaxValue, CpoLimits.PageMax).ConvertAll(x => x.Session);
        List<Bill> bills = [];
        foreach (Cdr cdr in state.Cdrs.Values.Where(x => !LegReports.IsRevoked(state, x.Session)))
        {
            CpoSession? own = sessions.Find(each => each.Voucher?.Leg == cdr.Session.Leg);
            sessions.Remove(own!);
            Add(cdr.Evse, cdr.Period.From, cdr.EnergyWh, cdr, own);
        }

        foreach (OutsideSale sale in ReadOutsideSales())
        {
            CpoSession? own = sessions.Find(each => each.Voucher?.Leg == sale.Leg);
            Assert.True(sessions.Remove(own!), $"A line is repeated or has no session.\n{sale}");
            Add(sale.Evse, own!.Start, sale.Sum.EnergyWh, null, own);
            bills[^1] = bills[^1] with
            {
                Driver = OutsidePayers.DriverOf(sale),
                Cents = sale.Sum.Total.Amount,
            };
        }

        sessions.ForEach(x => Add(x.Report.Evse, x.Start, ShownWh(x), null, x));
        return bills;

        void Add(EvseId evse, Timestamp start, long wh, Cdr? cdr, CpoSession? session) =>
            bills.Add(new Bill(
                $"{evse}"[^1] - '0',
                (cdr?.Session.Leg ?? session!.Voucher?.Leg) is { } leg
                    && (EmspNode.Emsp.Find(leg) ?? CpoNode.Emsp.Find(leg)) is { } paid
                    && int.TryParse(paid.Driver, out int driver)
                    ? driver
                    : null,
                DateTimeOffset.FromUnixTimeMilliseconds(start.UnixMs),
                wh,
                cdr?.DriverTotal.Amount ?? (HasOutsidePayers ? null : OwnCentsOf(session!)),
                session?.Review,
                session?.Id.ToString())
            {
                Origin = session is null ? null : findOrigin(session),
                State = $"{session?.State} {session?.Stop}",
            });
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await Time.RunAsync(
                Task.WhenAll(CpoNode.DisposeAsync().AsTask(), EmspNode.DisposeAsync().AsTask()));
        }
        finally
        {
            Ledger.Dispose();
            Directory.Delete(Folder, recursive: true);
        }
    }

    /// <summary>The CPO's own driver has no CDR on the ledger.</summary>
    private static long? OwnCentsOf(CpoSession session) =>
        session is { State: CpoState.Recorded, Voucher: not null } && session.Home == CpoId
            ? session.CappedCost?.Amount
            : null;

    /// <summary>Staff recognize a session without certain energy by the claimed one.</summary>
    private static long ShownWh(CpoSession session) =>
        session is { Total.EnergyWh: 0, Report.Doubt.ClaimedWh: { } claimed }
            ? claimed
            : session.Total.EnergyWh;

    private List<OutsideSale> ReadOutsideSales()
    {
        bool isOnLedger =
            HasOutsidePayers && Ledger.Blocks.SelectMany(each => each.After.Cdrs.Values).Any();
        Assert.False(isOnLedger, "An outside eMSP's session is on the ledger.");
        return CpoNode.Payers?.ReadSales() ?? [];
    }
}
