using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Recovery;

/// <summary>
/// Holds back a recovery that could split the ledger. A peer can lie about its blocks, so the
/// operator can override it.
/// </summary>
internal static class SplitGuard
{
    /// <summary>Names the connected nodes that report later blocks; null if none does.</summary>
    public static string? DescribeLaterBlocks(long height, PeerHeights peers) =>
        Join(peers.Reported.Keys.Where(each => peers.Reported[each] > height)) is { } ahead
            ? $"These connected nodes report later blocks: {ahead}. This node fetches them by "
                + "itself. If it makes no progress, see 'Catch up after a restore' in "
                + "docs/how-to/recover.md."
            : null;

    /// <summary>Names the connected members that a break leaves out; null if none is.</summary>
    public static string? DescribeLeftOut(IEnumerable<CompanyId> leftOut, PeerHeights peers) =>
        Join(leftOut.Where(peers.Reported.ContainsKey)) is { } connected
            ? "These members are connected to this node, but would be left out of a break: "
                + $"{connected}. That can split the network. Ask them to take part, or add --force "
                + "if they refuse."
            : null;

    /// <summary>Returns why a recovery must not be signed now; null if it may.</summary>
    public static string? WhyNotSign(long height, RecoveryStatus status, PeerHeights peers)
    {
        if (status.IsSigned || status.Participants.IsEmpty)
        {
            return null;
        }

        bool isEarly = status.Draft is not null && peers.Waited < PeerLimits.RecoveryWait;
        return DescribeLaterBlocks(height, peers)
            ?? DescribeLeftOut(status.Draft?.Removed ?? [], peers)
            ?? (isEarly ? "Waiting briefly for nodes that may have later blocks." : null);
    }

    private static string? Join(IEnumerable<CompanyId> companies) =>
        string.Join(", ", companies) is { Length: > 0 } names ? names : null;
}
