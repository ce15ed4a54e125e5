using System.Buffers.Binary;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using Tomada.Node.Backup;
using Tomada.Node.Hosting;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;

namespace Tomada.Node.Tests.Storage;

/// <summary>No byte of a deleted row stays in a file that names drivers.</summary>
[Collection(nameof(DatabaseTests))]
public sealed class UnusedSpaceTests : IDisposable
{
    private const string Probe =
        "CREATE TABLE probe (name TEXT PRIMARY KEY, bytes BLOB) WITHOUT ROWID;";

    private readonly TempDirectory _folder = new();
    private readonly Random _random = new(1);

    public static TheoryData<string> Files => ["node.db", "drivers.db", "cards.db", "staff.db"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Files))]
    public async Task A_deleted_row_leaves_the_pages_that_it_was_moved_through(string file)
    {
        using Database database = Database.Open(_folder.Path, SpecOf(file));
        string[] names = database.Write(Fill);
        string[] kept = database.Write(db => DeleteSome(db, names));

        Assert.Null(await database.PurgeAsync());
        Assert.Equal(kept, NamesOnDisk());

        // The writer's cache must not bring them back.
        database.Write(db => db.Execute("UPDATE probe SET bytes = randomblob(length(bytes))"));
        Assert.Equal(kept, NamesOnDisk());
        Assert.Null(database.Read(db => SqliteFiles.WhyMalformed(db)));
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void A_file_of_an_earlier_release_is_rewritten_once(string file)
    {
        string[] kept;
        Lines log = new();
        DatabaseSpec released = SpecOf(file) with { WriterSettings = "", HoldsDrivers = false };
        using (Database old = Database.Open(_folder.Path, released))
        {
            string[] names = old.Write(Fill);
            kept = old.Write(db => DeleteSome(db, names));
            Assert.True(old.Checkpoint());
            Assert.NotEqual(kept, NamesOnDisk());
        }

        long rewritten = OpenAndReadVersion();
        Assert.Equal(kept, NamesOnDisk());
        Assert.Equal(rewritten, OpenAndReadVersion());
        Assert.StartsWith($"Rewriting {file}", Assert.Single(log.All), StringComparison.Ordinal);

        long OpenAndReadVersion()
        {
            using Database database = Database.Open(_folder.Path, SpecOf(file) with { Log = log });
            Assert.Equal(kept.Length, database.Read(db => db.Number("SELECT count(*) FROM probe")));
            return database.Read(db => db.Number("PRAGMA schema_version"));
        }
    }

    [Fact]
    public async Task A_failed_rewrite_is_logged_and_fails_an_erasure_with_its_reason()
    {
        Lines log = new();
        DatabaseSpec spec = SpecOf("drivers.db") with { CheckedBytesMax = 0, Log = log };
        using (Database old = Database.Open(_folder.Path, spec with { HoldsDrivers = false }))
        using (SqliteConnection db = old.Connect())
        {
            // Only this connection can rebuild the index.
            db.CreateCollation("odd", string.CompareOrdinal);
            db.RunScript("CREATE INDEX odd_names ON probe (name COLLATE odd)");
        }

        using Database database = Database.Open(_folder.Path, spec);
        string? why = await database.PurgeAsync();

        Assert.Contains("no such collation", why, StringComparison.Ordinal);
        Assert.DoesNotContain("three times", why, StringComparison.Ordinal);
        Assert.Contains("no such collation", log.All[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_row_that_is_deleted_from_a_restored_backup_leaves_no_copy()
    {
        using BackupSite site = new();
        using NodeStore store = NodeStore.Open(site.Data);
        using Database source = Database.Open(site.Data, EmspStore.Spec);
        source.Write(db => db.Number("PRAGMA wal_autocheckpoint = 0"));
        string[] names = source.Write(AddProbe);

        // A copy that exceeds SQLite's cache writes its pages before its header.
        source.Write(db => db.Execute("CREATE TABLE padding AS SELECT zeroblob(4000000)"));
        site.BackUp();
        site.Restore();

        await AssertErasesAsync(site.Target, names);
    }

    [Fact]
    public async Task A_row_that_is_deleted_after_a_replay_of_events_leaves_no_copy()
    {
        await using ShippingNode node = new();
        (string Folder, DateTimeOffset At) backup = node.BackUp();
        using Database source = Database.Open(node.Data, EmspStore.Spec);
        string[] names = source.Write(AddProbe);
        node.Ship();
        node.Replay(backup);

        await AssertErasesAsync(backup.Folder, names);
    }

    [Fact]
    public async Task A_standbys_full_copy_needs_no_rewrite_and_keeps_no_deleted_row()
    {
        await using ShippingNode node = new();
        string standby = node.BackUp().Folder;
        using Database source = Database.Open(node.Data, EmspStore.Spec);
        string[] names = source.Write(AddProbe);
        using EventFeed feed = new(node.Data, node.Wall);
        using NodeStore store = NodeHost.OpenStore(standby);
        EventsRequest request = new(0, null, History: $"{HistoryRecord.Inspect(standby).Tip}");
        using (FileStream segment = feed.Read(request, CancellationToken.None).File!)
        using (FileStream file = File.Create(Path.Combine(standby, EventReceiver.FileName)))
        {
            segment.Position = 0;
            segment.CopyTo(file);
        }

        store.Write(db => EventReceiver.Apply(standby, db, [], new CopiedPlaces()));
        using (SqliteConnection copy = ShippingNode.Connect(standby, EmspStore.Spec.FileName))
        {
            Assert.True(UnusedSpace.IsClear(copy));
        }

        await AssertErasesAsync(standby, names);
    }

    [Fact]
    public async Task A_reader_that_keeps_deleted_rows_on_the_disk_is_reported()
    {
        using Database database = Database.Open(_folder.Path, SpecOf("staff.db"));
        string[] names = database.Write(Fill);
        using (SqliteConnection backup = database.Connect())
        {
            backup.BeginRead();
            backup.Number("SELECT count(*) FROM probe");
            database.Write(db => DeleteSome(db, names));
            Assert.Contains("being read", await database.PurgeAsync(), StringComparison.Ordinal);
        }

        Assert.Null(await database.PurgeAsync());
    }

    [Theory]
    [InlineData(2, 1_000, true)]
    [InlineData(2, 1 << 24, false)]
    [InlineData(13, 1 << 24, true)]
    [InlineData(13, 12 << 24, false)]
    [InlineData(13, 0, false)]
    public void A_page_is_left_alone_if_its_first_bytes_could_be_a_page_number(
        byte first, int pages, bool isTreePage)
    {
        byte[] header = new byte[UnusedSpace.HeaderBytes];
        header[18] = 2;
        BinaryPrimitives.WriteInt32BigEndian(header.AsSpan(28), pages);
        Assert.Equal(isTreePage, UnusedSpace.IsTreePage(first, header));
    }

    private static DatabaseSpec SpecOf(string file) =>
        Databases.All.Single(each => each.FileName == file).WithSteps(Probe);

    private static string[] DeleteSome(SqliteConnection db, string[] names)
    {
        string[] deleted = [.. names.Where((_, at) => at % 3 == 0)];
        Array.ForEach(deleted, name => db.Execute("DELETE FROM probe WHERE name = ?1", name));
        return [.. names.Except(deleted).Order(StringComparer.Ordinal)];
    }

    private string[] Fill(SqliteConnection db)
    {
        string[] names =
            [.. Enumerable.Range(0, 3_000).Select(_ => $"car/{_random.NextInt64():x16}")];
        Array.ForEach(names, name => db.Execute(
            "INSERT INTO probe VALUES (?1, zeroblob(?2))", name,
            _random.Next(50) == 0 ? 9_000 : _random.Next(20, 300)));
        return names;
    }

    private string[] AddProbe(SqliteConnection db)
    {
        // A copy receives the rows in order, but must still move them within this index.
        db.RunScript(Probe + "CREATE INDEX probe_sizes ON probe (length(bytes));");
        return Fill(db);
    }

    /// <summary>Deletes few rows, because a deletion clears the gap of each page that it changes.
    /// </summary>
    private static async Task AssertErasesAsync(string copy, string[] names)
    {
        using Database database = Database.Open(copy, EmspStore.Spec);
        Assert.Equal(names.Length, database.Read(db => db.Number("SELECT count(*) FROM probe")));
        Assert.Null(await database.PurgeAsync());
        string mostCopied = CopiesIn(copy).CountBy(name => name).MaxBy(each => each.Value).Key;
        database.Write(db => db.Execute("DELETE FROM probe WHERE name = ?1", mostCopied));

        Assert.Null(await database.PurgeAsync());
        Assert.DoesNotContain(mostCopied, CopiesIn(copy));

        // Each name is in the table and in the index.
        Assert.Equal(2 * (names.Length - 1), CopiesIn(copy).Count());
    }

    private string[] NamesOnDisk() =>
        [.. CopiesIn(_folder.Path).Distinct().Order(StringComparer.Ordinal)];

    private static IEnumerable<string> CopiesIn(string folder) =>
        Directory.GetFiles(folder, "*.db").SelectMany(x => new[] { x, x + "-wal" })
            .Where(File.Exists)
            .SelectMany(path => Regex.Matches(
                Encoding.Latin1.GetString(File.ReadAllBytes(path)), "car/[0-9a-f]{16}"))
            .Select(match => match.Value);

    private sealed class Lines : ILogger
    {
        public List<string> All { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => All.Add(formatter(state, exception));
    }
}
