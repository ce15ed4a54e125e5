using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Backup.Shipping;

/// <summary>
/// Records which rows of one database change. Triggers write the keys into a table of limited
/// size, in the transaction of the change. The shipper only reads that table, so the node's writes
/// never wait for it.
/// </summary>
internal sealed class ChangeLog : IDisposable
{
    /// <summary>The table in which a copy stores the <see cref="Place"/> that it has reached.
    /// </summary>
    public const string PlaceTable = "shipping_place";

    private const int KeysMax = 4;

    // Trimming in steps keeps a delete out of most writes.
    private const int TrimEvery = 256;

    private const string OwnTriggers =
        "SELECT name, tbl_name FROM sqlite_schema "
        + "WHERE type = 'trigger' AND name GLOB 'shipping_*'";

    // The shipper and the standby's feed share the triggers, and each replaces them.
    private static readonly Lock s_restarting = new();

    private List<ShippedTable> _tables = [];
    private string _schema = "";
    private DateTimeOffset? _markedAt;

    public ChangeLog(string dataDirectory, string name)
    {
        Name = name;
        Connection = SqliteFiles.Connect(
            Path.Combine(dataDirectory, name), SqliteOpenMode.ReadWrite,
            "PRAGMA secure_delete = ON");
    }

    /// <summary>The database's file name.</summary>
    public string Name { get; }

    public SqliteConnection Connection { get; }

    /// <summary>Whether the reader is a standby, which also gets other members' card lists.
    /// </summary>
    public bool IsForStandby { get; init; }

    /// <summary>The newest change that has reached the target.</summary>
    public long Shipped { get; private set; }

    /// <summary>The newest change that the last <see cref="Write"/> included.</summary>
    public long Written { get; private set; }

    /// <summary>
    /// Names the state that the last <see cref="Write"/> reached, also for a later process. Each
    /// change has a random tag, because a power cut or a rollback lets the numbers repeat.
    /// </summary>
    public string Place { get; private set; } = "";

    /// <summary>Whether the next <see cref="Write"/> needs all rows.</summary>
    public bool IsFull { get; private set; } = true;

    public bool HasChanges => Newest(Connection) != Shipped;

    /// <summary>Whether the database has tables that were created after recording began.</summary>
    public bool MissesTables =>
        _tables.Count != ShippedTables.NamesOf(Connection, Name, IsForStandby).Count();

    private string Lineage =>
        Connection.Select("SELECT id FROM shipping_lineage", row => row.GetString(0))[0];

    public static bool IsInstalled(SqliteConnection db) =>
        db.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'shipping_lineage'") > 0;

    /// <summary>Reads how many changes a database has counted. The number never falls.</summary>
    public static long Count(SqliteConnection db) =>
        db.Number("SELECT count(*) FROM sqlite_schema WHERE name = 'shipping_changes'") > 0
            ? Newest(db)
            : 0;

    /// <summary>
    /// Reads a directory's place as releases without a data history compare it; null if it records
    /// no changes.
    /// </summary>
    public static (string Lineage, long Position)? PlaceOf(string dataDirectory)
    {
        List<(string Lineage, long Position)> places = [];
        foreach (string name in ShippedTables.In(dataDirectory))
        {
            using ChangeLog log = new(dataDirectory, name);
            if (IsInstalled(log.Connection))
            {
                places.Add((log.Lineage, Newest(log.Connection)));
            }
        }

        return places.Count == 0 ? null : Combine(places);
    }

    /// <summary>Returns the place that the last <see cref="Write"/> of each log reached.</summary>
    public static (string Lineage, long Position) PlaceOf(IEnumerable<ChangeLog> logs) =>
        Combine([.. logs.Select(each => (each.Lineage, each.Written))]);

    /// <summary>Call it before a copy changes its own data, which then matches no log.</summary>
    public static void LeavePlace(SqliteConnection db) =>
        db.RunScript($"DROP TABLE IF EXISTS {PlaceTable}");

    /// <summary>Stops recording in all databases of a directory. The counters stay.</summary>
    public static void RemoveAll(string dataDirectory, bool exceptGateway = false)
    {
        foreach (string name in ShippedTables.In(dataDirectory, exceptGateway))
        {
            using ChangeLog log = new(dataDirectory, name);
            log.Change(() => log.DropTriggers([])
                + "DROP TABLE IF EXISTS shipping_lineage; DROP TABLE IF EXISTS shipping_mark;"
                + (Count(log.Connection) is > 0 and var newest ? ForgetUpTo(newest) : ""));
        }
    }

    /// <summary>
    /// Deletes the changes up to the last one whose key is one of an erased driver's names. Readers
    /// first get time to ship them. One that is further behind then needs a full copy.
    /// </summary>
    public static async Task ForgetKeysAsync(
        Database file, string id, string user, TimeProvider wall, CancellationToken stop)
    {
        long last = file.Read(db => Count(db) == 0 ? 0 : db.Number(
            "SELECT ifnull(max(number), 0) FROM shipping_changes "
            + "WHERE ?1 IN (k1, k2, k3, k4) OR ?2 IN (k1, k2, k3, k4)",
            id, user));
        if (last > 0)
        {
            await Task.Delay(ShippingLimits.ErasedKeysKept, wall, stop);
            await file.WriteAsync(db => db.RunScript(ForgetUpTo(last)));
        }
    }

    /// <summary>Starts recording. A full copy must follow, unless the reader can resume.</summary>
    /// <param name="changesMax">The number of changes to keep.</param>
    /// <param name="now">The wall time.</param>
    /// <param name="place">The <see cref="Place"/> that the reader has; null if it has none.
    /// </param>
    public void Restart(int changesMax, DateTimeOffset now, string? place = null)
    {
        long? resumed = FindPlace(place);
        (IsFull, Shipped) = (resumed is null, resumed ?? 0);
        _tables = ShippedTables.Of(Connection, Name, IsForStandby);
        string lineage = FormattableString.Invariant($"{now.ToUnixTimeMilliseconds():x12}")
            + RandomNumberGenerator.GetHexString(16, lowercase: true);
        string create = FormattableString.Invariant($"""
            CREATE TABLE IF NOT EXISTS shipping_lineage (id TEXT NOT NULL);
            CREATE TABLE IF NOT EXISTS shipping_changes (
                number INTEGER PRIMARY KEY, source TEXT, k1, k2, k3, k4, tag INTEGER);
            CREATE TABLE IF NOT EXISTS shipping_mark (at_ms INTEGER, number INTEGER);
            -- The changes before recording began count as one.
            INSERT INTO shipping_changes (source)
                SELECT NULL WHERE NOT EXISTS (SELECT 1 FROM shipping_lineage);
            INSERT INTO shipping_lineage
                SELECT '{lineage}' WHERE NOT EXISTS (SELECT 1 FROM shipping_lineage);
            UPDATE shipping_changes SET tag = random()
                WHERE tag IS NULL AND number = (SELECT max(number) FROM shipping_changes);
            CREATE TRIGGER shipping_trim AFTER INSERT ON shipping_changes
            WHEN new.number % {TrimEvery} = 0 BEGIN
                DELETE FROM shipping_changes WHERE number <= new.number - {changesMax};
            END;
            """) + string.Concat(_tables.Select(TriggersOf));
        lock (s_restarting)
        {
            Change(() => DropTriggers(ShippedTables.ExcludedFrom(Name, IsForStandby))
                + (LacksTags() ? "ALTER TABLE shipping_changes ADD COLUMN tag INTEGER;" : "")
                + create);
        }

        _schema = HashSchema();
    }

    /// <summary>
    /// Deletes old keys, which can be IDs of cards. Call it before each <see cref="Write"/>.
    /// The newer keys stay for a reader that is away, and the stored mark separates the two.
    /// </summary>
    public void ForgetOld(DateTimeOffset now)
    {
        TimeSpan half = ShippingLimits.ChangeAge / 2;
        if ((now - _markedAt)?.Duration() < half)
        {
            return;
        }

        Change(() =>
        {
            (long atMs, long marked) = Connection.Select(
                "SELECT at_ms, number FROM shipping_mark",
                row => (row.GetInt64(0), row.GetInt64(1))).SingleOrDefault();
            _markedAt = DateTimeOffset.FromUnixTimeMilliseconds(atMs);
            TimeSpan age = (now - _markedAt.Value).Duration();
            if (age < half)
            {
                return "";
            }

            long newest = Newest(Connection);
            _markedAt = now;
            return ForgetUpTo(age < ShippingLimits.ChangeAge ? marked : newest)
                + FormattableString.Invariant($"""
                    DELETE FROM shipping_mark;
                    INSERT INTO shipping_mark VALUES ({now.ToUnixTimeMilliseconds()}, {newest});
                    """);
        });
    }

    /// <summary>Writes all rows, or those that changed, as they are at one instant.</summary>
    /// <returns>False if changes were trimmed before they were shipped.</returns>
    public bool Write(SegmentWriter segment)
    {
        Connection.BeginRead();
        try
        {
            Written = Newest(Connection);
            Place = FormattableString.Invariant($"{Written} {TagOf(Written)} {_schema}");
            if (IsFull)
            {
                WriteAll(segment);
                return true;
            }

            if (!HasChangesAfter(Shipped))
            {
                return false;
            }

            _tables.ForEach(table => WriteChanges(segment, table));
            return true;
        }
        finally
        {
            Connection.RollBack();
        }
    }

    /// <summary>Writes all rows of one table.</summary>
    public void WriteTable(SegmentWriter segment, ShippedTable table)
    {
        segment.Write(new ShippedEvent.Table(Name, table, IsFull: true));
        using SqliteCommand select = Connection.CreateCommand();
#pragma warning disable CA2100 // Names of this program's own tables.
        select.CommandText = $"SELECT {table.ColumnList} FROM {ShippedTable.Quote(table.Name)}";
#pragma warning restore CA2100
        using SqliteDataReader rows = select.ExecuteReader();
        while (rows.Read())
        {
            segment.Write(new ShippedEvent.Row(ValuesOf(rows)));
        }
    }

    /// <summary>Records that the last <see cref="Write"/> has reached the target.</summary>
    public void Acknowledge() => (Shipped, IsFull) = (Written, false);

    public void Dispose() => Connection.Dispose();

    /// <summary>A change in any database counts, and a new database starts a new lineage.</summary>
    private static (string, long) Combine(List<(string Lineage, long Position)> places) => (
        places.Select(each => each.Lineage).Max(StringComparer.Ordinal)!,
        places.Sum(each => each.Position));

    private static long Newest(SqliteConnection db) =>
        db.Number("SELECT ifnull(max(number), 0) FROM shipping_changes");

    /// <summary>The last forgotten change keeps its tag, so a reader can resume from there.
    /// </summary>
    private static string ForgetUpTo(long number) => FormattableString.Invariant($"""
        DELETE FROM shipping_changes WHERE number < {number};
        UPDATE shipping_changes SET source = NULL, k1 = NULL, k2 = NULL, k3 = NULL, k4 = NULL
            WHERE number = {number};
        """);

    private static object[] ValuesOf(SqliteDataReader row)
    {
        object[] values = new object[row.FieldCount];
        row.GetValues(values);
        return values;
    }

    private static string KeyColumns(ShippedTable table) =>
        string.Join(", ", table.Keys.Select((_, at) => $"k{at + 1}"));

    private static string TriggersOf(ShippedTable table)
    {
        Invariant.Require(table.Keys.Length <= KeysMax, $"{table.Name} has few key columns");
        string name = ShippedTable.Quote(table.Name);
        string insert = $"INSERT INTO shipping_changes (tag, source, {KeyColumns(table)}) "
            + $"SELECT random(), '{table.Name}',";
        (string before, string after) = (KeysOf("old"), KeysOf("new"));
        return $"""
            CREATE TRIGGER shipping_insert_{table.Name} AFTER INSERT ON {name} BEGIN
                {insert} {after};
            END;
            CREATE TRIGGER shipping_delete_{table.Name} AFTER DELETE ON {name} BEGIN
                {insert} {before};
            END;
            CREATE TRIGGER shipping_update_{table.Name} AFTER UPDATE ON {name} BEGIN
                {insert} {before} WHERE ({before}) IS NOT ({after});
                {insert} {after};
            END;
            """;

        string KeysOf(string row) =>
            string.Join(", ", table.Keys.Select(key => $"{row}.{ShippedTable.Quote(key)}"));
    }

    private string DropTriggers(string[] exceptOn) => string.Concat(Connection.Select(
        OwnTriggers,
        row => exceptOn.Contains(row.GetString(1))
            ? ""
            : $"DROP TRIGGER {ShippedTable.Quote(row.GetString(0))};"));

    /// <summary>Returns the number of a place if this log has every change after it.</summary>
    private long? FindPlace(string? place)
    {
        if (place?.Split(' ') is not [var digits, var tag, var schema]
            || !long.TryParse(digits, NumberStyles.None, null, out long number))
        {
            return null;
        }

        if (!IsInstalled(Connection) || LacksTags() || schema != HashSchema())
        {
            return null;
        }

        return TagOf(number) == tag && HasChangesAfter(number) ? number : null;
    }

    /// <summary>Whether the log is that of a release that wrote no tags.</summary>
    private bool LacksTags() => Count(Connection) > 0 && Connection.Number(
        "SELECT count(*) FROM pragma_table_info('shipping_changes') WHERE name = 'tag'") == 0;

    private string? TagOf(long number) => Connection.Select(
        "SELECT CAST(tag AS TEXT) FROM shipping_changes WHERE number = ?1 AND tag IS NOT NULL",
        row => row.GetString(0), number).SingleOrDefault();

    private bool HasChangesAfter(long number) => Newest(Connection) <= number || Connection.Number(
        "SELECT count(source) FROM shipping_changes WHERE number = ?1", number + 1) > 0;

    /// <summary>A migration can change rows that no trigger records, so it ends a place.</summary>
    private string HashSchema()
    {
        List<string> definitions = Connection.Select(
            "SELECT sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' "
            + "AND tbl_name NOT GLOB 'shipping_*' ORDER BY name",
            row => row.GetString(0));
        long version = Connection.Number("PRAGMA user_version");

        // Adding page checksums rewrites the file, which can renumber rows.
        definitions.Add(FormattableString.Invariant(
            $"{NodeProgram.Own.Version} {version} {PageChecksums.AreIn(Connection)}"));
        return Digest.Of(Encoding.UTF8.GetBytes(string.Join(';', definitions))).ToString();
    }

    /// <summary>Runs one write. After a failure, dispose this object to roll it back.</summary>
    /// <param name="script">Returns the SQL. It runs inside the write.</param>
    private void Change(Func<string> script)
    {
        Connection.BeginWrite();
        if (script() is not "" and var sql)
        {
            Connection.RunScript(sql);
        }

        Connection.Finish();
    }

    private void WriteAll(SegmentWriter segment)
    {
        if (ShippedTables.ExcludedFrom(Name, IsForStandby) is [])
        {
            IEnumerable<string> schema = Connection.Select(
                "SELECT sql || ';' FROM sqlite_schema WHERE sql IS NOT NULL "
                + "AND name NOT GLOB 'sqlite_*' AND name NOT GLOB 'shipping_*' ORDER BY rowid",
                row => row.GetString(0));
            segment.Write(new ShippedEvent.Schema(Name, FormattableString.Invariant(
                $"{string.Concat(schema)} PRAGMA user_version = {Version()};")));
        }

        _tables.ForEach(table => WriteTable(segment, table));

        long Version() => Connection.Number("PRAGMA user_version");
    }

    private void WriteChanges(SegmentWriter segment, ShippedTable table)
    {
        List<object[]> keys = Connection.Select(
            $"SELECT DISTINCT {KeyColumns(table)} FROM shipping_changes "
            + "WHERE number > ?1 AND source = ?2",
            ValuesOf, Shipped, table.Name);
        if (keys.Count == 0)
        {
            return;
        }

        segment.Write(new ShippedEvent.Table(Name, table, IsFull: false));
        string select = $"SELECT {table.ColumnList} FROM {ShippedTable.Quote(table.Name)} "
            + $"WHERE {table.KeyCondition}";
        foreach (object[] key in keys)
        {
            segment.Write(Connection.Select(select, ValuesOf, key) is [var row]
                ? new ShippedEvent.Row(row)
                : new ShippedEvent.RowDeleted(key));
        }
    }
}
