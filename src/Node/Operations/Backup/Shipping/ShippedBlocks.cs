using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Backup.Shipping;

/// <summary>The height and the checksum of a shipped block.</summary>
internal sealed record BlockPlace(long Height, string? Checksum);

/// <summary>Ships the blocks of a sole member, because no peer has a copy of them.</summary>
/// <param name="isSoleMember">Returns whether the company is the network's only member.</param>
internal sealed class ShippedBlocks(Func<bool> isSoleMember)
{
    private const int BlocksPerRead = 16;

    private BlockPlace? _written;

    /// <summary>The newest shipped block; null while this generation has none.</summary>
    public BlockPlace? Place { get; private set; }

    /// <summary>Returns whether the chain still has a block. A recovery can abandon it.</summary>
    public static bool Has(SqliteConnection db, BlockPlace? place) =>
        place is null || PlaceAt(db, place.Height) == place;

    public bool HasChanges(SqliteConnection db) => isSoleMember() && Tip(db) > (Place?.Height ?? 0);

    public void Restart(BlockPlace? place = null) => Place = place;

    public void Write(SqliteConnection db, SegmentWriter segment)
    {
        _written = Place;
        if (!HasChanges(db))
        {
            return;
        }

        long tip = Tip(db);
        long height = Place?.Height ?? BelowNewest(db);
        while (height < tip && Read(db, height, tip) is [.., var last] blocks)
        {
            blocks.ForEach(segment.Write);
            height = last.Height;
        }

        _written = PlaceAt(db, tip);
    }

    /// <summary>Writes every block above a height.</summary>
    public static void WriteAbove(SqliteConnection db, SegmentWriter segment, long height)
    {
        while (Read(db, height, long.MaxValue) is [.., var last] blocks)
        {
            blocks.ForEach(segment.Write);
            height = last.Height;
        }
    }

    public void Acknowledge() => Place = _written;

    private static BlockPlace PlaceAt(SqliteConnection db, long height) => new(height, db.Select(
        "SELECT hex(sha256) FROM blocks WHERE height = ?1", row => row.GetString(0), height)
        .SingleOrDefault());

    private static long Tip(SqliteConnection db) =>
        db.Number("SELECT ifnull(max(height), 0) FROM blocks");

    /// <summary>Returns the height below the newest blocks that fit into the limit.</summary>
    private static long BelowNewest(SqliteConnection db) => db.Select(
        """
        SELECT height FROM (
            SELECT height, sum(length(bytes) + 512) OVER (ORDER BY height DESC) AS total
            FROM blocks)
        WHERE total > ?1 LIMIT 1
        """,
        row => row.GetInt64(0), ShippingLimits.BlockBytesMax).SingleOrDefault();

    private static List<ShippedEvent.ChainBlock> Read(SqliteConnection db, long above, long upTo) =>
        db.Select(
            """
            SELECT height, first_index, b.bytes, c.bytes FROM blocks b JOIN certificates c
            USING (height) WHERE height > ?1 AND height <= ?2 ORDER BY height LIMIT ?3
            """,
            row => new ShippedEvent.ChainBlock(
                row.GetInt64(0), row.GetInt64(1), row.Blob(2), row.Blob(3)),
            above, upTo, BlocksPerRead);
}
