using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.PublicApi;
using Tomada.Replication;

namespace Tomada.Node.Hosting;

/// <summary>The inputs of one start of the features.</summary>
/// <param name="DataDirectory">The node's data directory.</param>
/// <param name="Config">Its configuration; after a restart, with the ports that were bound.</param>
/// <param name="Clock">The clock of all timers and deadlines.</param>
/// <param name="Look">When to ask peers for a snapshot.</param>
/// <param name="TakesOver">Whether to replace any other copy of this node.</param>
internal sealed record NodeSettings(
    string DataDirectory, NodeConfig Config, TimeProvider Clock, SnapshotLook Look,
    bool TakesOver = false)
{
    /// <summary>
    /// The state that a follower of this directory just reached. It saves loading the ledger.
    /// </summary>
    public StartPoint? Warm { get; set; }

    /// <inheritdoc cref="SnapshotFetch.HasReplayFailed"/>
    public bool HasReplayFailed { get; set; }

    /// <summary>Whether the ledger has shown that the restored copy was not current.</summary>
    public bool IsCopyOld { get; set; }

    /// <summary>Whether the directory of a pair had neither a role nor an instance file.</summary>
    public bool IsFirstOfPair { get; init; }

    /// <summary>The listener behind the public URL; null if the node has no such URL.</summary>
    public PublicPort? Port { get; set; }
}
