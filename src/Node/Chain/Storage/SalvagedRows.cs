using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>Brings rows in order that were copied from a malformed file.</summary>
internal static class SalvagedRows
{
    /// <summary>
    /// Brings a new file into order into which rows of a malformed one were copied: blocks that are
    /// whole, with their certificates and the index of their transactions; named values that match
    /// their checksum; no votes, and the mark that they are lost.
    /// </summary>
    public static void Mend(SqliteConnection to)
    {
        foreach (long height in to.Select("SELECT height FROM blocks", row => row.GetInt64(0)))
        {
            StoredBlock? sound = to.Select(
                """
                SELECT b.height, b.first_index, b.bytes, b.sha256, c.bytes, c.sha256
                FROM blocks b JOIN certificates c USING (height) WHERE b.height = ?1
                """,
                SoundBlock,
                height).SingleOrDefault();
            if (sound is not null)
            {
                BlockRows.WriteIndex(to, sound);
            }
            else
            {
                to.Execute("DELETE FROM blocks WHERE height = ?1", height);
            }
        }

        to.Execute("DELETE FROM certificates WHERE height NOT IN (SELECT height FROM blocks)");
        MetaRows.RemoveDamaged(to);
        MetaRows.Remove(to, ChainStore.GaplessKey);
        MetaRows.Write(to, new MetaRecord(Salvage.VotesLostKey, [1]));
    }

    private static StoredBlock? SoundBlock(SqliteDataReader row)
    {
        StoredBlock block = new(row.GetInt64(0), row.GetInt64(1), row.Blob(2));
        string key = BlockRows.BlockKey(block.Height, block.FirstIndex);
        string certificate = BlockRows.Key(block.Height);
        return RowHash.Matches(BlockRows.Blocks, key, block.Bytes, row.Blob(3))
            && RowHash.Matches(BlockRows.Certificates, certificate, row.Blob(4), row.Blob(5))
                ? block
                : null;
    }
}
