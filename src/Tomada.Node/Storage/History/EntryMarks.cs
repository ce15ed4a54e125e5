using System.Buffers.Binary;
using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Entries that may be meant, and how far it was looked for them.</summary>
/// <param name="Indexes">Their log indexes, newest first.</param>
/// <param name="Reached">All others from this log index on are not meant.</param>
internal sealed record EntrySearch(IReadOnlyList<long> Indexes, long Reached);

/// <summary>
/// Two bytes for each entry of the log: its kind, how it ended, and a little of who asked. Who
/// looks for few among many goes through these, and reads only the entries that may be meant. An
/// entry without a mark may always be.
/// </summary>
internal static class EntryMarks
{
    /// <summary>Entries that share a row.</summary>
    public const int PerRow = 1_024;

    /// <summary>Rows that one search goes through.</summary>
    public const int RowsPerSearch = 64;

    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS marks (
            row INTEGER PRIMARY KEY, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        """;

    private const string Marks = "marks";
    private const int MarkBytes = sizeof(ushort);

    // From the highest bit: eight of the kind, seven of who asked, one of the end.
    private const ushort Unknown = 0;
    private const ushort NoTransaction = 0xffff;
    private const ushort KindMask = 0xff00;
    private const ushort CompanyMask = 0x00fe;
    private const ushort AppliedMask = 0x0001;

    private static readonly byte[] s_unmarked = new byte[PerRow * MarkBytes];

    /// <summary>Marks the entries of blocks.</summary>
    public static void Write(SqliteConnection connection, params IEnumerable<BlockView> blocks)
    {
        foreach (IGrouping<long, EntryView> entries in
            blocks.SelectMany(block => block.Entries).GroupBy(each => each.Index / PerRow))
        {
            byte[] bytes = Read(connection, entries.Key, entries.Key).SingleOrDefault().Bytes
                ?? new byte[PerRow * MarkBytes];
            foreach (EntryView entry in entries)
            {
                BinaryPrimitives.WriteUInt16BigEndian(
                    bytes.AsSpan((int)(entry.Index % PerRow) * MarkBytes), MarkOf(entry));
            }

            connection.Execute(
                "INSERT OR REPLACE INTO marks VALUES (?1, ?2, ?3)",
                entries.Key, bytes, RowHash.Of(Marks, Key(entries.Key), bytes));
        }
    }

    /// <summary>Looks downwards for entries that may be meant.</summary>
    /// <param name="connection">The index.</param>
    /// <param name="filter">Which are meant.</param>
    /// <param name="below">Log index that they stay below.</param>
    /// <param name="lowest">The lowest log index that is looked at.</param>
    /// <param name="max">How many are wanted.</param>
    public static EntrySearch Find(
        SqliteConnection connection, EntryFilter filter, long below, long lowest, int max)
    {
        (ushort mask, ushort wanted) = MarkOf(filter);
        long newest = (below - 1) / PerRow;
        long oldest = Math.Max(lowest / PerRow, newest - RowsPerSearch + 1);
        Dictionary<long, byte[]> rows =
            Read(connection, oldest, newest).ToDictionary(row => row.Row, row => row.Bytes);
        List<long> found = [];
        long index = below;
        long end = Math.Max(lowest, oldest * PerRow);
        while (index > end && found.Count < max)
        {
            long first = (index - 1) / PerRow * PerRow;
            ReadOnlySpan<byte> marks = rows.GetValueOrDefault(first / PerRow) ?? s_unmarked;
            long last = Math.Max(first, end);
            while (index > last && found.Count < max)
            {
                index--;
                ushort mark = BinaryPrimitives.ReadUInt16BigEndian(
                    marks[((int)(index - first) * MarkBytes)..]);
                if (mark == Unknown || (mark != NoTransaction && (mark & mask) == wanted))
                {
                    found.Add(index);
                }
            }
        }

        return new EntrySearch(found, index);
    }

    private static ushort MarkOf(EntryView entry) => entry.Transaction is { Content: var content }
        ? (ushort)(KindBits(content.Body.KindNumber) | CompanyBits(content.Company)
            | (entry.Outcome!.IsApplied ? AppliedMask : 0))
        : NoTransaction;

    private static (ushort Mask, ushort Wanted) MarkOf(EntryFilter filter)
    {
        int mask = 0;
        int wanted = 0;
        if (filter.Kind is { } kind)
        {
            mask |= KindMask;
            wanted |= KindBits(Body.NumberOf(kind));
        }

        if (filter.Company is { } company)
        {
            mask |= CompanyMask;
            wanted |= CompanyBits(company);
        }

        if (filter.IsApplied is { } isApplied)
        {
            mask |= AppliedMask;
            wanted |= isApplied ? AppliedMask : 0;
        }

        return ((ushort)mask, (ushort)wanted);
    }

    private static int KindBits(int number)
    {
        Invariant.Require(number is > 0 and < 0xff, $"kind {number} has a mark of its own");
        return number << 8;
    }

    /// <summary>Many companies share these bits; who looks reads the entry.</summary>
    private static int CompanyBits(CompanyId company)
    {
        int bits = 0;
        foreach (char letter in company.Value)
        {
            bits = ((bits * 31) + letter) & (CompanyMask >> 1);
        }

        return bits << 1;
    }

    private static List<(long Row, byte[] Bytes)> Read(
        SqliteConnection connection, long first, long last) => connection.Select(
        "SELECT row, bytes, sha256 FROM marks WHERE row BETWEEN ?1 AND ?2",
        row => (row.GetInt64(0), RowHash.Check(
            Marks, Key(row.GetInt64(0)), row.Blob(1), row.Blob(2))),
        first,
        last);

    private static string Key(long row) => row.ToString(CultureInfo.InvariantCulture);
}
