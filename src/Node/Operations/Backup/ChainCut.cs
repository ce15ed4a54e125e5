using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Backup;

/// <summary>
/// Copies <c>node.db</c> without the blocks below its snapshots. The copy has a gap, as after
/// loading a peer's snapshot, and the restored node fills it in the same way.
/// </summary>
internal static class ChainCut
{
    /// <summary>Returns the blocks that a start does not need; null if it needs all.</summary>
    /// <param name="chain">A reader of <c>node.db</c>.</param>
    /// <param name="snapshots">A reader of <c>snapshots.db</c> at the same instant.</param>
    /// <param name="keeper">The member that keeps all blocks.</param>
    public static OmittedBlocks? Find(
        SqliteConnection chain, SqliteConnection snapshots, CompanyId keeper)
    {
        long from = DatabaseSnapshot.ReadKeptHeight(chain);

        // A start falls back to the older snapshot if the newest one is damaged.
        long first = snapshots.Select(
            "SELECT height FROM heads ORDER BY height DESC LIMIT ?1",
            row => row.GetInt64(0),
            NodeLimits.SnapshotsKept).LastOrDefault();
        bool hasBlock = chain.Number("SELECT count(*) FROM blocks WHERE height = ?1", first) > 0;
        return hasBlock && first > from ? new OmittedBlocks(from, first - 1, keeper) : null;
    }

    /// <summary>Copies everything except the omitted blocks into an empty database.</summary>
    public static void Copy(
        SqliteConnection source, SqliteConnection target, OmittedBlocks omitted, Action step)
    {
        PartialCopy copy = new(source, target, step);
        copy.CopyAllBut([BlockRows.Blocks, BlockRows.Certificates, BlockRows.Transactions]);
        foreach (string table in (string[])[BlockRows.Blocks, BlockRows.Certificates])
        {
            // Below the gap are the blocks that pruning spares.
            copy.CopyRows(table, "height < ?1", omitted.From);
            copy.CopyRows(table, "height > ?1", omitted.To);
        }

        // The index is not ordered by height, so selecting from it would read all of it.
        target.ForEach("SELECT height, first_index, bytes FROM blocks", row =>
        {
            BlockRows.WriteIndex(
                target, new StoredBlock(row.GetInt64(0), row.GetInt64(1), row.Blob(2)));
            step();
        });
        MetaRows.Remove(target, ChainStore.GaplessKey);
    }
}
