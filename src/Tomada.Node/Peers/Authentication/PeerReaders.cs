using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Replication;

namespace Tomada.Node.Peers.Authentication;

/// <summary>Decides what a peer may receive when the network restricts its audit.</summary>
internal static class PeerReaders
{
    /// <summary>
    /// Returns the frames that a peer may receive. One that may not read still gets requests,
    /// because a node that is far behind does not know the members that have its missing blocks.
    /// </summary>
    public static byte[][] Filter(LedgerState? state, MemberRecord peer, byte[][] frames) =>
        state?.Rules.RestrictedAudit != true || MayRead(state, peer)
            ? frames
            : [.. frames.Where(HasNoEntries)];

    private static bool MayRead(LedgerState state, MemberRecord peer)
    {
        if (KnownCompanies.Of(state, peer) <= Acquaintance.Stranger)
        {
            return false;
        }

        if (state.Members.ContainsKey(peer.Company) || KnownCompanies.IsProposed(state, peer))
        {
            return true;
        }

        return Obligations.Has(state, peer.Company)
            || state.Time.UnixMs - state.Parties[peer.Company].Since.UnixMs
                <= ReaderLimits.FormerMemberGrace.TotalMilliseconds;
    }

    private static bool HasNoEntries(byte[] frame) =>
        (FrameKind)frame[0] is FrameKind.Founding or FrameKind.Announcement
        || (PeerMessage.Codec.TryDecode(frame.AsMemory(1), out PeerMessage? message, out _)
            && message is PeerMessage.BlockRequest
                or PeerMessage.Voting { Message: ConsensusMessage.Tip }
                or PeerMessage.Syncing
                {
                    Message: SyncMessage.SnapshotAsked or SyncMessage.SealsAsked
                        or SyncMessage.PartAsked,
                });
}
