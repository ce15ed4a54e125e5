using System.Globalization;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Transparency;

namespace Tomada.Node.Storage;

/// <summary>
/// Where the log's tree ends, as it is kept: everything up to there is in the file.
/// </summary>
/// <param name="Height">Of the newest block.</param>
/// <param name="Size">Entries.</param>
/// <param name="Tip">Digest of the newest block, 32 bytes.</param>
/// <param name="Hashes">Of each level the hashes of the tile that is not full, level 0
/// first.</param>
public sealed record LogEdge(long Height, long Size, byte[] Tip, byte[] Hashes)
{
    /// <summary>Levels of tiles in the largest log: 48 bits of size, 8 for each.</summary>
    private const int LevelsMax = 7;

    private const int HashesMax = LevelsMax * HashTile.Width * Digest.Size;

    public static Codec<LogEdge> Codec { get; } = RecordCodec<LogEdge>.Part()
        .Field(1, "height", x => x.Height, Codecs.Long(1, long.MaxValue))
        .Field(2, "size", x => x.Size, Codecs.Long(1, TreeLimits.LogSizeMax))
        .Field(3, "tip", x => x.Tip, Codecs.Bytes(Digest.Size, Digest.Size))
        .Field(4, "hashes", x => x.Hashes, Codecs.Bytes(0, HashesMax));
}

/// <summary>
/// Hashes of the log's tree, in a file of their own. They follow from the blocks, so writing them
/// never waits for a sync, and a damaged file is thrown away and made again.
/// </summary>
public sealed class LogStore : IDisposable
{
    /// <summary>The file's name in the data directory.</summary>
    public const string FileName = "log.db";

    private const string Tiles = "tiles";
    private const string Edge = "edge";

    private readonly DerivedFile _file;

    private LogStore(DerivedFile file) => _file = file;

    /// <summary>Opens the directory's file; a damaged one is replaced by an empty one.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    public static LogStore Open(string dataDirectory) => new(new DerivedFile(
        dataDirectory,
        Databases.Log,
        """
        CREATE TABLE IF NOT EXISTS tiles (
            level INTEGER NOT NULL, number INTEGER NOT NULL,
            hashes BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (level, number)) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS edge (
            only INTEGER PRIMARY KEY CHECK (only = 1),
            height INTEGER NOT NULL, size INTEGER NOT NULL, tip BLOB NOT NULL,
            hashes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """));

    /// <summary>Where the tree ends; null when nothing sound is kept.</summary>
    public LogEdge? ReadEdge() => _file.Use(connection => connection.Select(
        "SELECT height, size, tip, hashes, sha256 FROM edge",
        row =>
        {
            LogEdge edge = new(row.GetInt64(0), row.GetInt64(1), row.Blob(2), row.Blob(3));
            return RowHash.Matches(Edge, EdgeKey(edge), edge.Hashes, row.Blob(4)) ? edge : null;
        }).SingleOrDefault());

    /// <summary>The 256 hashes of a full tile; null when it is not there, or damaged.</summary>
    public byte[]? ReadTile(int level, long number) => _file.Use(connection => connection.Select(
        "SELECT hashes, sha256 FROM tiles WHERE level = ?1 AND number = ?2",
        row => RowHash.Matches(Tiles, TileKey(level, number), row.Blob(0), row.Blob(1))
            ? row.Blob(0)
            : null,
        level,
        number).SingleOrDefault());

    /// <summary>Keeps a full tile; it may be there already.</summary>
    public void WriteTile(int level, long number, byte[] hashes) =>
        _file.Use(connection => connection.Execute(
            "INSERT OR REPLACE INTO tiles VALUES (?1, ?2, ?3, ?4)",
            level,
            number,
            hashes,
            RowHash.Of(Tiles, TileKey(level, number), hashes)));

    /// <summary>Keeps where the tree ends; after the tiles that are full there.</summary>
    public void WriteEdge(LogEdge edge) => _file.Use(connection => connection.Execute(
        "INSERT OR REPLACE INTO edge VALUES (1, ?1, ?2, ?3, ?4, ?5)",
        edge.Height,
        edge.Size,
        edge.Tip,
        edge.Hashes,
        RowHash.Of(Edge, EdgeKey(edge), edge.Hashes)));

    /// <summary>Forgets everything: it is made again from the blocks.</summary>
    public void Clear() => _file.Use(connection =>
        connection.Execute("DELETE FROM edge") + connection.Execute("DELETE FROM tiles"));

    public void Dispose() => _file.Dispose();

    private static string TileKey(int level, long number) =>
        FormattableString.Invariant($"{level}/{number}");

    private static string EdgeKey(LogEdge edge) => string.Create(
        CultureInfo.InvariantCulture,
        $"{edge.Height}/{edge.Size}/{Convert.ToHexStringLower(edge.Tip)}");
}
