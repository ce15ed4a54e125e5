using Tomada.Ledger;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>Creates the node's replicator with the keys that it may sign with.</summary>
internal static class ReplicatorFactory
{
    public static Replicator Create(
        Genesis genesis, CompanyId self, NodeKeys keys, NodeStore store, LostKey lostKey,
        RecoveryStore recovery, SnapshotLook look)
    {
        Replicator? replicator = null;
        ReplicatorOptions options = new(self, keys.SignVote, Ed25519.Verify)
        {
            // The constructor asks too, but the replicator asks again before it votes.
            SignerOf = key => replicator is null || recovery.MayUse(key, replicator.State)
                ? lostKey.SignerOf(key)
                : null,
            IdentitySignerOf = key => key == keys.IdentityKey ? keys.SignIdentity : null,
            Identity = keys.IdentityKey,
            Recovery = RecoveryStore.Read(store),
            Anchor = JoinInvitation.ReadFrom(store)?.Anchor,
            SnapshotGapMin = look.GapMin,
            SnapshotFromMs = look.FromMs,
        };
        replicator = new Replicator(options, genesis);
        return replicator;
    }
}
