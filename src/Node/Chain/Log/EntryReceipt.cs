using Tomada.Node.Storage;
using Tomada.Replication;
using Tomada.Transparency;

namespace Tomada.Node.Chain.Log;

/// <summary>That an entry stands in the log, for who has no node.</summary>
internal static class EntryReceipt
{
    /// <summary>
    /// The entry's own bytes, its place and the head (c2sp.org/tlog-proof@v1); null when its block
    /// is missing here.
    /// </summary>
    public static byte[]? Make(PublicLog log, NodeStore store, CosignedHead head, long index) =>
        store.Chain.ReadEntry(index) is { } entry
            ? new TlogProof(
                index,
                MerkleTree.Inclusion(index, head.Head.Size, log.View.Read),
                head.ToNote(),
                entry).Encode()
            : null;
}
