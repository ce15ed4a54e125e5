using System.Collections.Concurrent;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Authentication;

/// <summary>
/// Decides what a peer may receive. Blocks and pending transactions have the stops of open trips,
/// so knowing the network code is enough only in a simulated network with a public audit.
/// </summary>
internal sealed class PeerReaders(TimeProvider wall)
{
    /// <summary>When each former member was last seen to have open business.</summary>
    private readonly ConcurrentDictionary<CompanyId, long> _openAt = [];

    /// <summary>
    /// Returns the frames that a peer may receive. One that may not read still gets requests,
    /// because a node that is far behind does not know the members that have its missing blocks.
    /// </summary>
    public byte[][] Filter(Joined? joined, MemberRecord peer, byte[][] frames) =>
        joined?.State() is { } state
        && (!state.Simulated || state.Rules.RestrictedAudit == true
            || state.Height < joined.RestrictedAt)
        && !MayRead(state, peer)
            ? [.. frames.Select(each => HasNoEntries(each) ? each : KeepOwnTime(state, peer, each))
                .OfType<byte[]>()]
            : frames;

    private bool MayRead(LedgerState state, MemberRecord peer)
    {
        if (KnownCompanies.Of(state, peer) <= Acquaintance.Stranger)
        {
            return false;
        }

        if (state.Members.ContainsKey(peer.Company) || KnownCompanies.IsProposed(state, peer))
        {
            return true;
        }

        if (Obligations.Has(state, peer.Company))
        {
            _openAt[peer.Company] = wall.GetTimestamp();
            return true;
        }

        // Without the block that ended its business, its node would show that as open for ever.
        return (_openAt.TryGetValue(peer.Company, out long openAt)
                && wall.GetElapsedTime(openAt) <= ReaderLimits.FormerMemberGrace)
            || state.Time.UnixMs - state.Parties[peer.Company].Since.UnixMs
                <= ReaderLimits.FormerMemberGrace.TotalMilliseconds;
    }

    /// <summary>
    /// Keeps the blocks up to the one that ended a former member's membership. A node that was
    /// offline then would otherwise never learn of its removal.
    /// </summary>
    private static byte[]? KeepOwnTime(LedgerState state, MemberRecord peer, byte[] frame)
    {
        if (KnownCompanies.Of(state, peer) <= Acquaintance.Stranger
            || !PeerMessage.Codec.TryDecode(frame.AsMemory(1), out PeerMessage? message, out _))
        {
            return null;
        }

        return message switch
        {
            PeerMessage.Voting { Message: ConsensusMessage.Decided one } when IsOwn(one) => frame,
            PeerMessage.BlockAnswer { Blocks: [var first, ..] } answer when IsOwn(first) =>
                PeerFrame.Of(
                    (FrameKind)frame[0],
                    PeerMessage.Codec.Encode(
                        new PeerMessage.BlockAnswer([.. answer.Blocks.TakeWhile(IsOwn)]))),
            _ => null,
        };

        bool IsOwn(ConsensusMessage.Decided decided) =>
            SealedBlock.TryRead(decided.Value, out SealedBlock? block)
            && block.Seal.Time <= state.Parties[peer.Company].Since;
    }

    private static bool HasNoEntries(byte[] frame) =>
        (FrameKind)frame[0] is FrameKind.Founding or FrameKind.Announcement
        || (PeerMessage.Codec.TryDecode(frame.AsMemory(1), out PeerMessage? message, out _)
            && message is PeerMessage.BlockRequest
                or PeerMessage.Voting { Message: ConsensusMessage.Tip }
                or PeerMessage.Syncing
            {
                Message: SyncMessage.SnapshotAsked or SyncMessage.SealsAsked
                        or SyncMessage.PartAsked or SyncMessage.PrunedChainAsked,
            });
}
