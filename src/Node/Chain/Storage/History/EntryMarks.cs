using System.Buffers.Binary;
using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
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

    /// <summary>Rows that one search reads.</summary>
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

    /// <summary>Marks the entries of blocks.</summary>
    public static void Write(SqliteConnection connection, params IEnumerable<BlockView> blocks)
    {
        foreach (IGrouping<long, EntryView> entries in
            blocks.SelectMany(block => block.Entries).GroupBy(each => each.Index / PerRow))
        {
            byte[] bytes = Read(connection, entries.Key);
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
    /// <param name="known">What earlier searches have read; this one adds to it.</param>
    /// <param name="filter">Which are meant.</param>
    /// <param name="below">Log index that they stay below.</param>
    /// <param name="lowest">The lowest log index that is looked at.</param>
    /// <param name="max">How many are wanted.</param>
    public static EntrySearch Find(
        SqliteConnection connection,
        MarksOfRows known,
        EntryFilter filter,
        long below,
        long lowest,
        int max)
    {
        (ushort mask, ushort wanted) = MarkOf(filter);
        Predicate<ushort> mayBeMeant =
            mark => mark == Unknown || (mark != NoTransaction && (mark & mask) == wanted);
        Span<ushort> marks = stackalloc ushort[PerRow];
        List<long> found = [];
        long index = below;
        for (int read = 0; index > lowest && found.Count < max && read < RowsPerSearch;)
        {
            long row = (index - 1) / PerRow;
            long last = Math.Max(row * PerRow, lowest);
            ushort[]? occurring = known.Of(row);
            if (occurring is null || Array.Exists(occurring, mayBeMeant))
            {
                read++;
                ReadMarks(connection, row, marks);
                occurring ??= marks.Contains(Unknown) ? null : known.Add(row, marks);
            }

            if (occurring is not null && !Array.Exists(occurring, mayBeMeant))
            {
                index = last;
            }

            while (index > last && found.Count < max)
            {
                if (mayBeMeant(marks[(int)(--index % PerRow)]))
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

    private static void ReadMarks(SqliteConnection connection, long row, Span<ushort> marks)
    {
        MemoryMarshal.Cast<byte, ushort>(Read(connection, row).AsSpan()).CopyTo(marks);
        if (BitConverter.IsLittleEndian)
        {
            BinaryPrimitives.ReverseEndianness(marks, marks);
        }
    }

    /// <summary>A row that is not there has no entry marked.</summary>
    private static byte[] Read(SqliteConnection connection, long row) => connection.Select(
        "SELECT bytes, sha256 FROM marks WHERE row = ?1",
        found => RowHash.Check(Marks, Key(row), found.Blob(0), found.Blob(1)),
        row).SingleOrDefault() ?? new byte[PerRow * MarkBytes];

    private static string Key(long row) => row.ToString(CultureInfo.InvariantCulture);
}
