using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Control;

/// <summary>
/// What the control API knows of the node: little while it founds, everything once it runs.
/// </summary>
internal sealed class NodeStatus(CompanyId company, NodeMetrics metrics, CounterTotals totals)
{
    private volatile LedgerClient? _desk;
    private volatile Func<int> _pending = () => 0;
    private volatile CompanyDevices? _devices;
    private long _chainChecked;

    /// <summary>Null until the network is formed.</summary>
    public LedgerClient? Desk => _desk;

    /// <summary>Who may connect; null until the broker runs.</summary>
    public DeviceRegistry? Registry => _devices?.Registry;

    /// <summary>The sessions of the company's drivers; null until the ledger runs.</summary>
    public EmspService? Emsp { get; set; }

    /// <summary>The company's devices; null until the broker runs.</summary>
    public CompanyDevices? Devices => _devices;

    /// <summary>The driver app's data; null until the broker runs.</summary>
    public DriverApp.DriverAppService? DriverApp { get; set; }

    /// <summary>Signs reader tokens. It is null until the public API is served.</summary>
    public Keys.NodeKeys? Keys { get; set; }

    /// <summary>Serves the public map routes. It is null until the network exists.</summary>
    public RequestDelegate? Map { get; set; }

    /// <summary>The company's cards; null until the ledger runs.</summary>
    public CardService? Cards { get; set; }

    /// <summary>What a restore has suspended; null until the database is open.</summary>
    public Storage.RestoreHolds? Holds { get; set; }

    /// <summary>Lists the staff accounts and API tokens that a restore has suspended.</summary>
    public Func<Task<string[]>> SuspendedStaffAsync { get; set; } =
        () => Task.FromResult<string[]>([]);

    /// <summary>Ships local events; null if that is off, or until the node is in a network.
    /// </summary>
    public Backup.Shipping.EventShipper? Shipper { get; set; }

    public bool HasStandby { get; set; }

    /// <summary>Whether the node rejects new requests, because its standby takes over.</summary>
    public bool IsHandingOver { get; set; }

    /// <summary>Returns whether the data directory has ever been backed up.</summary>
    public Func<bool> HasBackup { get; set; } = () => false;

    /// <summary>The results of the health checks.</summary>
    public HealthReport Health { get; set; } = new(null);

    /// <summary>The health check of failed rules and parked work.</summary>
    public Func<IEnumerable<HealthFinding>> CheckRules { get; private set; } = () => [];

    /// <summary>Why the node does not vote; empty when it does.</summary>
    public Func<string> WhyNotVoting { get; set; } = () => "";

    /// <summary>Where the operator looks after the network; null in a node of nobody.</summary>
    public NetworkActions? Network { get; set; }

    /// <summary>Recovers from a lost quorum; null until the node runs.</summary>
    public Chain.Recovery.NetworkRecovery? Recovery { get; set; }

    /// <summary>Validates the whole stored chain; null until the node runs.</summary>
    public Func<CancellationToken, IReadOnlyList<ChainFault>>? CheckChain { get; set; }

    /// <summary>The ledger with its past; null until the node runs.</summary>
    public Func<HistoryView>? History { get; private set; }

    /// <summary>Where claims stand in the log; null until the node runs.</summary>
    public MoneyProofs? Proofs { get; private set; }

    /// <summary>The sessions at this company's EVSEs; null until devices are served.</summary>
    public Roaming.Cpo.CpoService? Cpo { get; set; }

    /// <summary>The OCPI connections; null until the network exists.</summary>
    public Node.Ocpi.OcpiService? Ocpi { get; set; }

    /// <summary>The uptime of all EVSEs; null until devices are served.</summary>
    public Storage.Outages.UptimeReport? Uptime { get; set; }

    /// <summary>The status of this company's EVSEs; null until devices are served.</summary>
    public Evses.EvseMonitor? Evses { get; set; }

    /// <summary>The public page; null until it is served.</summary>
    public Uri? Explorer { get; set; }

    /// <summary>The signed meter values; null until the node runs.</summary>
    public Roaming.SignedValues.SignedValueService? SignedValues { get; set; }

    /// <summary>The statements of disputes; null until the node runs.</summary>
    public Roaming.Disputes.DisputeStatements? Statements { get; set; }

    /// <summary>The node's database; null until the node runs.</summary>
    public Storage.NodeStore? Store { get; private set; }

    /// <summary>Whose node it is.</summary>
    public CompanyId Company => company;

    /// <summary>The first block that the node keeps.</summary>
    public Func<long> KeptHeight { get; private set; } = () => 1;

    /// <summary>Blocks that the newest check of the chain has looked at so far.</summary>
    public long ChainChecked => Volatile.Read(ref _chainChecked);

    /// <summary>Companies with a live, proven channel.</summary>
    public Func<IEnumerable<CompanyId>> Reachable { get; set; } = () => [];

    /// <summary>The newest block that an honest member has.</summary>
    public Func<long> NetworkHeight { get; set; } = () => 0;

    /// <summary>The same from the heartbeats, which arrive even if the loop is blocked.</summary>
    public Func<long> ReportedHeight { get; set; } = () => 0;

    /// <summary>The network is formed, and the loop stands ready.</summary>
    public void Runs(ReplicationLoop loop, Storage.NodeStore store)
    {
        NetworkHeight = () => loop.NetworkHeight;
        Store = store;
        KeptHeight = () => store.Chain.KeptHeight;
        History = () => new HistoryView(loop.Desk.State, store.History);
        Proofs = new MoneyProofs(loop.Log, store.Chain);
        CheckChain = stop => new ChainCheck(loop.Desk, store, loop.Log).Run(
            height => Volatile.Write(ref _chainChecked, height), stop);
        WhyNotVoting = () => loop.Desk switch
        {
            { State.Edition: { IsKnown: false } later } =>
                Ledger.LaterEditionException.Explain(later),
            var desk when desk.IsHalted() => Replication.RuleFault.HaltedText,
            var desk => loop.LostKey.WhyNotVoting(desk),
        };
        CheckRules = () => LedgerWatch.CheckRules(loop.Problems, loop.Desk.State);
        Founded(loop.Desk, () => loop.PendingCount);
    }

    public void Founded(LedgerClient desk, Func<int> pending)
    {
        _pending = pending;
        _desk = desk;
    }

    public void DevicesRun(CompanyDevices devices) => _devices = devices;

    /// <summary>The company's stations as the node sees them now.</summary>
    public async Task<StationAnswer[]> StationsAsync(CancellationToken stop) =>
        _devices is not { } devices ? []
            : [.. (await devices.StationsAsync(stop)).Select(station => new StationAnswer(
                station.Id,
                station.IsOnline,
                [.. station.Evses.Select(evse => new StationEvseAnswer(
                    evse.Evse.Name,
                    EnumNames.UpperSnake(evse.Shown.Status.ToString()),
                    evse.Shown.Reservation?.ToString(),
                    [.. evse.Acknowledged.Select(leg => leg.ToString())]))]))];

    public StatusAnswer Snapshot()
    {
        ImmutableArray<string> reachable =
            [.. Reachable().Select(each => each.Value).Order(StringComparer.Ordinal)];
        if (_desk is not { } desk)
        {
            return new StatusAnswer(
                company.Value,
                Network?.Phase ?? "FOUNDING",
                [.. reachable],
                "",
                0,
                "",
                "",
                1,
                "",
                [],
                [.. reachable],
                0,
                totals.Snapshot())
            {
                Health = Health.ListProblems(),
            };
        }

        Ledger.LedgerState state = desk.State;
        return new StatusAnswer(
            company.Value,
            "RUNNING",
            [],
            state.Network.ToString(),
            state.Height,
            state.Tip.ToString(),
            state.StateRoot.ToString(),
            state.Clock.Factor,
            desk.Now().ToString(),
            [.. state.Members.Keys.Select(each => each.Value)],
            [.. reachable],
            _pending(),
            totals.Snapshot())
        {
            Guilty =
            [
                .. state.Guilts.Keys.Concat(state.HeadGuilts.Keys)
                    .Select(each => each.Guilty.Value).Distinct(),
            ],
            NotVoting = WhyNotVoting(),
            NetworkHeight = Math.Max(state.Height, Math.Max(NetworkHeight(), ReportedHeight())),
            Problems = [.. CheckRules().Select(each => each.Message)],
            Health = Health.ListProblems(),
        };
    }

    /// <exception cref="ControlProblemException">The network is not formed yet.</exception>
    public LedgerClient RequireLedger() => _desk ?? throw ControlProblem.NotReady();

    /// <exception cref="ControlProblemException">The broker is not running yet.</exception>
    public CompanyDevices RequireDevices() => _devices ?? throw ControlProblem.NotReady();

    public void CountBadInput() => metrics.Refused("control", "malformed");
}
