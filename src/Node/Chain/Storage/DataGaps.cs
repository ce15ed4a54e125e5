using System.Buffers.Binary;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage;

/// <summary>A time in which the node may have made local changes that it no longer has.</summary>
/// <param name="FromMs">The wall time of the data that is left, in Unix ms; null if unknown,
/// and 0 if nothing is left.</param>
/// <param name="UntilMs">The wall time at which the node continued with that data.</param>
/// <param name="IsBrief">Whether the copy was current, so that about a second is lost.</param>
/// <param name="IsCompared">Whether staff have compared that time with other records.</param>
public sealed record DataGap(long? FromMs, long UntilMs, bool IsBrief, bool IsCompared = false)
{
    /// <summary>Returns whether totals for a range of ledger time may lack sales. A comparison can
    /// clear a doubt, but it does not bring back the sales of a time that is known to be lost.
    /// </summary>
    public bool Affects(LedgerState state, long fromMs, long untilMs)
    {
        if (IsCompared && (IsBrief || FromMs is null))
        {
            return false;
        }

        return new DataLoss(UntilMs).MayInclude(state, new Timestamp(fromMs))
            && (FromMs is not > 0 || state.Clock.ToLedger(new(FromMs.Value)).UnixMs < untilMs);
    }
}

/// <summary>Stores every loss of local data. Reads use memory only. Thread-safe.</summary>
public sealed class DataGaps
{
    internal const string Migration = $"""
        CREATE TABLE data_gaps (
            until_ms INTEGER PRIMARY KEY, from_ms INTEGER, is_brief INTEGER NOT NULL,
            is_compared INTEGER NOT NULL, sha256 BLOB) STRICT;
        INSERT INTO data_gaps {OfEarlierRelease};
        """;

    // Staff have dealt with it. An active node of that release still copies it to its standby.
    private const string OfEarlierRelease = """
        SELECT at_ms, iif(data_ms < at_ms, data_ms, NULL), is_complete, 1, NULL FROM last_restore
        WHERE at_ms NOT IN (SELECT until_ms FROM data_gaps)
        """;

    private const string EmptyKey = "empty-at";
    private const string Table = "data_gaps";

    private readonly Database _file;
    private readonly Lock _gate = new();

    internal DataGaps(Database file)
    {
        _file = file;
        Reload();
    }

    /// <summary>The oldest comes first.</summary>
    public IReadOnlyList<DataGap> All { get; private set; } = [];

    /// <summary>The last start without a ledger. Only the ledger shows whether that was a new
    /// company or a loss.</summary>
    public DataLoss EmptyStart { get; private set; }

    /// <summary>The newest gap.</summary>
    public DataLoss Last => new(All.Max(each => (long?)each.UntilMs));

    /// <summary>The newest gap that is long enough to hide whole sessions and invoices.</summary>
    public DataLoss LastLong => new(All.LastOrDefault(each => !each.IsBrief)?.UntilMs);

    /// <summary>The newest gap or empty start. Before it, the company may have ordered payments or
    /// issued invoices that this directory lacks.</summary>
    public DataLoss Possible => Last.UntilMs > (EmptyStart.UntilMs ?? -1) ? Last : EmptyStart;

    /// <summary>Adds a gap, unless it is known.</summary>
    public void Add(DataGap gap) =>
        Change(db => All.Any(each => each.UntilMs == gap.UntilMs) ? 0 : Save(db, gap));

    public void NoteCompared() =>
        Change(db => All.Sum(each => Save(db, each with { IsCompared = true })));

    /// <summary>Shortens the gaps of a lost journal to the time after its copy.</summary>
    public void NoteJournalRestored(DateTimeOffset copyAt)
    {
        long atMs = copyAt.ToUnixTimeMilliseconds();
        Change(db => All.Where(each => each.FromMs == 0 && each.UntilMs > atMs)
            .Sum(each => Save(db, each with { FromMs = atMs })));
    }

    internal void NoteEmpty(DateTimeOffset now)
    {
        byte[] bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, now.ToUnixTimeMilliseconds());
        Change(db => MetaRows.Write(db, new MetaRecord(EmptyKey, bytes)));
    }

    internal void Reload()
    {
        All = _file.Read(db => db.Select(
            $"SELECT * FROM data_gaps UNION ALL {OfEarlierRelease} ORDER BY 1", ToGap));
        EmptyStart = MetaRows.Read(_file, EmptyKey) is { } bytes
            ? new(BinaryPrimitives.ReadInt64BigEndian(bytes))
            : default;
    }

    internal static int Save(SqliteConnection db, DataGap gap) => db.Execute(
        "INSERT OR REPLACE INTO data_gaps VALUES (?1, ?2, ?3, ?4, ?5)",
        gap.UntilMs, (object?)gap.FromMs ?? DBNull.Value, gap.IsBrief, gap.IsCompared,
        RowHash.Of(Table, KeyOf(gap), []));

    private static string KeyOf(DataGap gap) => FormattableString.Invariant(
        $"{gap.FromMs}/{gap.UntilMs}/{gap.IsBrief}/{gap.IsCompared}");

    private static DataGap ToGap(SqliteDataReader row)
    {
        DataGap gap = new(row[1] as long?, row.GetInt64(0), row.GetBoolean(2), row.GetBoolean(3));
        if (row[4] is byte[] stored)
        {
            RowHash.Check(Table, KeyOf(gap), [], stored);
        }

        return gap;
    }

    private void Change(Func<SqliteConnection, int> write)
    {
        lock (_gate)
        {
            _file.Write(write);
            Reload();
        }
    }
}
