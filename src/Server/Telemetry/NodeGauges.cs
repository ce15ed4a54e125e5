using System.Diagnostics.Metrics;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Telemetry;

/// <summary>
/// The node's current state as gauges. An exporter calls them on its own thread. They read only
/// memory, so they keep working while the disk hangs.
/// </summary>
internal sealed class NodeGauges(
    NodeConfig config,
    PeerNetwork peers,
    Started<ReplicationLoop> replication,
    Started<OcpiService> ocpi,
    Started<LastBackup> backup,
    HealthMonitor health,
    DiskWatch disk,
    TimeProvider wall) : IDisposable
{
    private static readonly string[] s_roles = ["active", "standby", "follower"];

    private readonly Meter _meter = new(NodeMetrics.MeterName);

    /// <summary>The program's version, such as 1.1.0.</summary>
    public static string Version => typeof(NodeGauges).Assembly.GetName().Version!.ToString(3);

    private ReplicationLoop Loop => replication.Require();

    /// <summary>Creates the gauges.</summary>
    public void Publish()
    {
        long startedAt = wall.GetUtcNow().ToUnixTimeSeconds();
        _meter.CreateObservableGauge(
            "tomada.node.info",
            () => new Measurement<long>(
                1, Tag("company", config.Company.Value), Tag("version", Version)),
            description: "Always 1. Its labels name the company and the program's version.");
        _meter.CreateObservableGauge(
            "tomada.node.start_time", () => startedAt, "s",
            "When the node's services started, as Unix time.");
        PublishSeconds(
            _meter, "tomada.backup.age", () => backup.Current?.Age, "Age of the newest backup.");
        PublishHealth(_meter, "active", health, disk);
        PublishLedger();
        PublishMembers();
        PublishOcpi();
    }

    public void Dispose() => _meter.Dispose();

    private static KeyValuePair<string, object?> Tag(string name, string value) => new(name, value);

    private static IEnumerable<Measurement<long>> OneOrNone(long? value) =>
        value is { } known ? [new(known)] : [];

    /// <summary>Creates a gauge that has no value while the duration is unknown.</summary>
    public static void PublishSeconds(
        Meter meter, string name, Func<TimeSpan?> read, string description) =>
        meter.CreateObservableGauge(
            name,
            IEnumerable<Measurement<double>> () =>
                read() is { } known ? [new(known.TotalSeconds)] : [],
            "s", description);

    /// <summary>Creates the gauges that every role has.</summary>
    public static void PublishHealth(Meter meter, string role, HealthMonitor health, DiskWatch disk)
    {
        // Every role has a series, so that none keeps its last value after a handover.
        meter.CreateObservableGauge(
            "tomada.node.role",
            () => s_roles.Select(
                each => new Measurement<long>(each == role ? 1 : 0, Tag("role", each))),
            description: "1 for the role that this node has, and 0 for the others.");
        meter.CreateObservableGauge(
            "tomada.health.problems",
            () => HealthCodes.All.Select(check => new Measurement<long>(
                health.Problems.Count(each => each.Code == check.Code),
                Tag("code", check.Code),
                Tag("severity", check.Severity.ToString().ToLowerInvariant()))),
            description: "Current problems of each health check; 0 while it passes.");
        meter.CreateObservableGauge(
            "tomada.disk.free", () => OneOrNone(disk.Space?.FreeBytes), "By",
            "Free space on the disk of the data directory.");
        meter.CreateObservableGauge(
            "tomada.disk.size", () => OneOrNone(disk.Space?.TotalBytes), "By",
            "Size of the disk of the data directory.");
        meter.CreateObservableGauge(
            "tomada.disk.sync", () => disk.LatestSync.TotalSeconds, "s",
            "Duration of the latest test write. It keeps growing while the disk hangs.");
    }

    private void PublishOcpi()
    {
        _meter.CreateObservableGauge(
            "tomada.ocpi.online", () => Each(partner => partner.IsReachable ? 1 : 0),
            description: "1 while an OCPI backend responds, otherwise 0.");
        _meter.CreateObservableGauge(
            "tomada.ocpi.unsent", () => Each(partner => partner.Backlog.Unsent),
            description: "Changes that an OCPI backend has not confirmed.");
        _meter.CreateObservableGauge(
            "tomada.ocpi.problems", () => Each(partner => partner.Backlog.Problems),
            description: "Problems of an OCPI connection that are listed for staff.");
        _meter.CreateObservableCounter(
            "tomada.ocpi.requests",
            () =>
                from partner in Partners()
                from isIncoming in (bool[])[true, false]
                from isSuccess in (bool[])[true, false]
                select new Measurement<long>(
                    partner.Trace.Count(isIncoming, isSuccess), Tag("connection", partner.Name),
                    Tag("direction", isIncoming ? "in" : "out"),
                    Tag("result", isSuccess ? "success" : "failure")),
            "{request}", "Requests between the node and an OCPI backend.");

        IEnumerable<OcpiPartner> Partners() => ocpi.Current?.Bridge?.Context.Partners.All ?? [];

        IEnumerable<Measurement<long>> Each(Func<OcpiPartner, long> read) => Partners()
            .Select(each => new Measurement<long>(read(each), Tag("connection", each.Name)));
    }

    private void PublishLedger()
    {
        Add("tomada.ledger.height", "The newest block that this node has applied.",
            state => state.Height);
        Add("tomada.network.height", "The newest block that the other members have proven.",
            state => Math.Max(state.Height, Loop.NetworkHeight));
        Add("tomada.network.members", "Members of the network.", state => state.Members.Count);
        Add("tomada.node.voting", "1 if this node is a member and can vote.",
            state => state.Members.ContainsKey(config.Company) && Loop.WhyNotVoting() == ""
                ? 1
                : 0);
        Add("tomada.transactions.pending", "Transactions that wait for a block.",
            _ => Loop.PendingCount);
    }

    private void PublishMembers()
    {
        AddForMembers(
            "tomada.member.reachable", "1 if this node has a connection to the member.",
            member => member == config.Company || peers.Reachable.Contains(member) ? 1 : 0);
        AddForMembers(
            "tomada.member.missed_votes",
            "Blocks among the newest 100 on which this node saw no vote of the member.",
            member => Loop.Desk.Votes.Of(member) is var votes ? votes.Blocks - votes.Voted : 0);
    }

    /// <summary>Adds a gauge that has no value until the network exists.</summary>
    private void Add(string name, string description, Func<LedgerState, long> read) =>
        _meter.CreateObservableGauge(
            name,
            () => OneOrNone(replication.Current?.Desk is { } ledger ? read(ledger.State) : null),
            description: description);

    private void AddForMembers(string name, string description, Func<CompanyId, long> read) =>
        _meter.CreateObservableGauge(
            name,
            () => (replication.Current?.Desk.State.Members.Keys ?? []).Select(
                member => new Measurement<long>(read(member), Tag("member", member.Value))),
            description: description);
}
