using System.Buffers.Binary;
using System.Collections.Immutable;
using Tomada.Node.Storage;

namespace Tomada.Node.Chain;

/// <summary>
/// The height of a stored block after which the audit is restricted. The state alone is not enough:
/// it stays before a damaged block, while the database still has all later blocks.
/// </summary>
internal static class RestrictionRecord
{
    public const string Key = "restricted-at";

    /// <summary>Returns the height, or 0 if the audit was never restricted.</summary>
    public static long Read(NodeStore store) =>
        store.ReadMeta(Key) is { } bytes ? BinaryPrimitives.ReadInt64BigEndian(bytes) : 0;

    /// <summary>
    /// Restricts the ledger if blocks that are about to be stored require it. Returns the records
    /// to store with them.
    /// </summary>
    public static ImmutableArray<MetaRecord> Raise(
        LedgerClient ledger, List<Replication.AppendedBlock> blocks)
    {
        if (blocks is not [.., { Applied.After: { Rules.RestrictedAudit: true } newest }])
        {
            return [];
        }

        if (ledger.RestrictedAt > 0 && ledger.State.Rules.Version == newest.Rules.Version)
        {
            return [];
        }

        ledger.RestrictedAt = newest.Height;
        byte[] bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, newest.Height);
        return [new MetaRecord(Key, bytes)];
    }
}
