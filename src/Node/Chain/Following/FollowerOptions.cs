using System.Collections.Immutable;
using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Following;

/// <summary>The settings of a follower.</summary>
/// <param name="DataDirectory">Where it stores the chain. It is created if it is missing.</param>
/// <param name="Sources">The public addresses of members or other followers.</param>
public sealed record FollowerOptions(string DataDirectory, ImmutableArray<Uri> Sources)
{
    /// <summary>The address of the public API; null for none.</summary>
    public IPEndPoint? Listen { get; init; }

    /// <summary>The address of <c>/metrics</c>; null for none.</summary>
    public IPEndPoint? Metrics { get; init; }

    /// <summary>The expected network. Without it, the first start trusts the sources.</summary>
    public Digest? Network { get; init; }

    /// <summary>Returns the bearer token for a restricted network, for each request.</summary>
    public Func<string?> Token { get; init; } = () => null;

    /// <summary>How long to keep blocks; null to keep all.</summary>
    public TimeSpan? KeepBlocksFor { get; init; }

    /// <summary>The addresses of load balancers and reverse proxies.</summary>
    public ImmutableArray<IPNetwork> TrustedProxies { get; init; } = [];

    /// <summary>The digests of the recovery blocks of kind BREAK that the operator accepts.
    /// </summary>
    public ImmutableArray<Digest> AcceptedBreaks { get; init; } = [];

    /// <summary>The database that receives the ledger's history; null for none.</summary>
    public PostgresConfig? Postgres { get; init; }

    /// <summary>The level and format of the log.</summary>
    public LogConfig? Log { get; init; }

    /// <summary>How many blocks ahead a snapshot must be to replace executing them.</summary>
    public long SnapshotGapMin { get; init; } = ReplicationLimits.SnapshotGapMin;

    /// <summary>The fewest log entries between two of its own snapshots.</summary>
    internal long SnapshotEntriesMin { get; init; } = NodeLimits.SnapshotEntriesMin;

    /// <summary>Creates the connection to a source; null for ordinary HTTP.</summary>
    internal Func<Uri, HttpMessageHandler>? Connect { get; init; }

    /// <summary>Asks a standby's active node whether a credential is that of a leg's driver.
    /// </summary>
    internal Func<string, LegId, CancellationToken, Task<bool>>? IsDriverAsync { get; init; }

    /// <summary>
    /// Whether the directory belongs to a company, as a standby's does. It must hold the genesis
    /// or be empty, and it is not marked as a follower's.
    /// </summary>
    internal bool IsCompanyDirectory { get; init; }
}
