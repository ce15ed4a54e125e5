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
        && (state.Rules.RestrictedAudit == true || state.Height < joined.RestrictedAt)
            is var isRestricted
        && (isRestricted || !state.Simulated)
        && !MayRead(state, peer)
            ? [.. frames
                .Select(each => HasNoEntries(each) ? each : Trim(state, peer, each, isRestricted))
                .OfType<byte[]>()]
            : frames;

    /// <summary>
    /// Returns a test for blocks that precede all withheld trips of the state, and that propose
    /// none. Rejected and archived trips are not in the state.
    /// </summary>
    internal static Func<SealedBlock, bool> PublicBlocksOf(LedgerState state)
    {
        long cutoffMs = state.Time.UnixMs - (long)ReaderLimits.TripDelay.TotalMilliseconds;
        long beforeMs = TripEnd.FirstProposedMs(state, cutoffMs);
        return block => block.Seal.Time.UnixMs < beforeMs
            && !block.Block.Entries.Any(entry =>
                SealedBlock.TransactionOf(entry)?.Content.Body is ProposeTrip proposal
                && TripEnd.Of(proposal, block.Seal.Time, state).UnixMs > cutoffMs);
    }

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
    /// offline then would otherwise never learn of its removal. With a public audit it also gets
    /// the public blocks, because late credits need its ledger's periods to close.
    /// </summary>
    private static byte[]? Trim(
        LedgerState state, MemberRecord peer, byte[] frame, bool isRestricted)
    {
        if (KnownCompanies.Of(state, peer) <= Acquaintance.Stranger
            || !PeerMessage.Codec.TryDecode(frame.AsMemory(1), out PeerMessage? message, out _))
        {
            return null;
        }

        Func<SealedBlock, bool>? isPublic = null;
        return message switch
        {
            PeerMessage.Voting { Message: ConsensusMessage.Decided one } when Keeps(one) => frame,
            PeerMessage.BlockAnswer { Blocks: [var first, ..] } answer when Keeps(first) =>
                PeerFrame.Of(
                    (FrameKind)frame[0],
                    PeerMessage.Codec.Encode(
                        new PeerMessage.BlockAnswer([.. answer.Blocks.TakeWhile(Keeps)]))),
            _ => null,
        };

        bool Keeps(ConsensusMessage.Decided decided) =>
            SealedBlock.TryRead(decided.Value, out SealedBlock? block)
            && (block.Seal.Time <= state.Parties[peer.Company].Since
                || (!isRestricted && (isPublic ??= PublicBlocksOf(state))(block)));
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
