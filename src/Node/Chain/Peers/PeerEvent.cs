using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Links;
using Tomada.Primitives;

namespace Tomada.Node.Peers;

/// <summary>What the peers bring to the node's loop.</summary>
public abstract record PeerEvent
{
    private PeerEvent()
    {
    }

    /// <summary>Bytes from a member of the network.</summary>
    public sealed record Arrived(CompanyId From, ReadOnlyMemory<byte> Bytes) : PeerEvent;

    /// <summary>
    /// The members with a live stream changed; this is the whole set, without this company.
    /// </summary>
    public sealed record ReachableChanged(ImmutableSortedSet<CompanyId> Reachable) : PeerEvent;
}

/// <summary>Founding bytes from a candidate or a member.</summary>
internal sealed record FoundingFrame(CompanyId From, ReadOnlyMemory<byte> Bytes);

/// <summary>What a frame carries: its first byte.</summary>
internal enum FrameKind : byte
{
    /// <summary>A founding message.</summary>
    Founding = 1,

    /// <summary>A message of replication; only between members.</summary>
    Replication = 2,

    /// <summary>
    /// An announcement as it would be on the air: the sender's, or one that it heard.
    /// </summary>
    Announcement = 3,

    /// <summary>That the sender is there, and clocks: see <see cref="Pulse"/>.</summary>
    Alive = 4,

    /// <summary>A request or reply; only between members, from edition 4.</summary>
    Call = 5,

    /// <summary>
    /// The sender's newest claim, or the claim of a stale copy of the receiver. It is sent only to
    /// a peer whose Hello had a claim.
    /// </summary>
    Instance = 6,
}

/// <summary>The network this node belongs to and its newest state.</summary>
internal sealed record Joined(
    NetworkId Network, Func<LedgerState> State, long RestrictedAt = 0,
    Func<bool>? IsRestored = null);
