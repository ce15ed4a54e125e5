using System.Text.RegularExpressions;
using CsCheck;
using Microsoft.Data.Sqlite;
using Tomada.Node.Bank;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;
using Tomada.Node.Hosting;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Storage;

/// <summary>The contract of <see cref="Database"/>, for every file that cannot be rebuilt.
/// </summary>
/// <remarks>It runs alone, because opening any database moves the process's temporary files.
/// </remarks>
[Collection(nameof(DatabaseTests))]
[CollectionDefinition(nameof(DatabaseTests), DisableParallelization = true)]
public sealed class DatabaseTests : IDisposable
{
    private const string Probe =
        """
        CREATE TABLE probe (n INTEGER PRIMARY KEY, bytes BLOB,
            parent INTEGER REFERENCES probe DEFERRABLE INITIALLY DEFERRED);
        """;

    private static readonly DatabaseSpec[] s_specs =
    [
        StoreSchema.With(
        [
            EvidenceStore.Extension, HeadStore.Extension, RestoreHolds.Extension,
            .. NodeHost.Extensions,
        ]),
        CardTables.Spec, EmspStore.Spec, OcpiDatabase.With(OcpiModules.Tables), StaffTables.Spec,
        BankJournal.Spec,
    ];

    private readonly TempDirectory _folder = new();

    private enum Outcome
    {
        Succeeds,
        Throws,
        BreaksConstraint,
    }

    public static TheoryData<string> Files =>
    [
        .. Databases.All.Except([GatewayDatabase.Spec])
            .Where(each => each.OnFailure != FailurePolicy.Replace)
            .Select(each => each.FileName),
    ];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Files))]
    public void Any_mix_of_writes_leaves_exactly_those_that_succeed(string file)
    {
        using Database database = Open(file, Probe);
        Gen.Enum<Outcome>().Array[1, 12].Sample(
            outcomes =>
            {
                database.Write(db => db.Execute("DELETE FROM probe"));
                List<int> synced = [];
                Task[] writes = Batch(database, outcomes.Select(WorkOf));

                int[] kept =
                [
                    .. Enumerable.Range(0, outcomes.Length)
                        .Where(n => outcomes[n] == Outcome.Succeeds),
                ];
                Assert.Equal(kept, Rows(database));
                Assert.Equal(kept, synced);
                Assert.Equal(
                    outcomes.Select(each => each switch
                    {
                        Outcome.Succeeds => null,
                        Outcome.Throws => typeof(FormatException),
                        _ => DefectOf(file),
                    }),
                    writes.Select(each => each.Exception?.InnerException!.GetType()));

                Action<SqliteConnection> WorkOf(Outcome outcome, int n) => db =>
                {
                    Insert(db, n);

                    // Another connection sees the row only after the commit.
                    database.AfterSync(() => synced.Add(Rows(database).Contains(n) ? n : -1));
                    _ = outcome switch
                    {
                        Outcome.Succeeds => 0,
                        Outcome.Throws => throw new FormatException(),
                        _ => Insert(db, n),
                    };
                };
            },
            iter: 30);
        Assert.False(database.Failed.IsCompleted);
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void A_batch_that_cannot_finish_fails_every_write(string file)
    {
        using Database database = Open(file, Probe);
        bool isSynced = false;
        Task[] writes = Batch(database, [
            db =>
            {
                Insert(db, 1);
                database.AfterSync(() => isSynced = true);
            },
            db => db.Execute("INSERT INTO probe VALUES (2, NULL, 99)"),
            db => Insert(db, 3),
        ]);

        Assert.All(writes, each => Assert.IsType(DefectOf(file), each.Exception?.InnerException));
        Assert.Empty(Rows(database));
        database.Write(db => Insert(db, 4));
        Assert.False(isSynced);
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void A_full_disk_fails_the_batch_and_then_follows_the_policy(string file)
    {
        using Database database = Open(file, Probe);
        database.Write(db => db.Execute("PRAGMA max_page_count = 1"));
        Task[] writes = Batch(database, [
            db => Insert(db, 1),
            db => db.Execute("INSERT INTO probe VALUES (2, zeroblob(1000000), NULL)"),
            db => Insert(db, 3),
        ]);

        Assert.All(
            writes, each => Assert.IsType<StoreFailedException>(each.Exception?.InnerException));
        Assert.Empty(Rows(database));
        bool stops = file is "node.db" or "drivers.db";
        Assert.Equal(stops, database.Failed.IsFaulted);
        Assert.Equal(
            stops,
            Record.Exception(() => database.Write(db => Insert(db, 4))) is StoreFailedException);
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void A_read_sees_one_snapshot_and_delays_no_write(string file)
    {
        using Database database = Open(file, Probe);
        Assert.Equal((0L, 0L), database.Read(db =>
        {
            long before = db.Number("SELECT count(*) FROM probe");
            database.Write(writer => Insert(writer, 1));
            return (before, db.Number("SELECT count(*) FROM probe"));
        }));
        Assert.Equal([1], Rows(database));
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Later_steps_apply_once_and_together_and_keep_older_programs_out(string file)
    {
        const string Fill = "INSERT INTO probe (n) SELECT count(*) FROM probe";
        Open(file).Dispose();
        Assert.Throws<DataDirectoryException>(() => Open(file, Probe, "NOT SQL"));
        Open(file).Dispose();
        Open(file, Probe, Fill).Dispose();
        using (Database upgraded = Open(file, Probe, Fill))
        {
            Assert.Equal([0], Rows(upgraded));
        }

        Assert.Contains(
            file == "node.db" ? "supports only up to" : "was written by a newer version of Tomada",
            Assert.Throws<DataDirectoryException>(() => Open(file, Probe)).Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void The_file_and_its_logs_are_private(string file)
    {
        File.WriteAllBytes(Path.Combine(_folder.Path, file), []);
        using Database database = Open(file);
        string[] paths = Directory.GetFiles(_folder.Path);
        Assert.Equal(3, paths.Length);
        Assert.All(paths, path => Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path)));
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void A_malformed_page_is_found_at_the_start_unless_the_file_is_too_large(string file)
    {
        Open(file, Probe).Dispose();
        TornFile.BreakLeaf(_folder.Path, "probe", file);
        long size = new FileInfo(Path.Combine(_folder.Path, file)).Length;
        DatabaseSpec spec = SpecOf(file, Probe);

        Database.Open(_folder.Path, spec with { CheckedBytesMax = size - 1 }).Dispose();
        Assert.Contains(
            "tomada recover",
            Assert.Throws<DataDirectoryException>(
                () => Database.Open(_folder.Path, spec with { CheckedBytesMax = size })).Message,
            StringComparison.Ordinal);
    }

    /// <summary>After you add a migration step, leave that step out of the file opened here.
    /// </summary>
    [Theory]
    [MemberData(nameof(Files))]
    public void The_released_steps_create_the_released_schema(string file)
    {
        string text = File.ReadAllText(
            Path.Combine(Release.Root, "test", "golden", "96e8ce3a", "schemas.txt"));
        string section = Regex.Split(text, @"^-- (?=\S+\.db$)", RegexOptions.Multiline)
            .Single(each => each.StartsWith(file, StringComparison.Ordinal))[(file.Length + 1)..];
        DatabaseSpec spec = SpecOf(file);
        using Database database = Database.Open(_folder.Path, spec with
        {
            Parts =
            [
                .. spec.Parts.Select(part => part.Name switch
                {
                    "devices" => part with { Migrations = part.Migrations[..5] },
                    "agreements" or "offers" or "partners" => part with { Migrations = [] },
                    "cpo" => part with { Migrations = part.Migrations[..3] },
                    "charging" => part with { Migrations = part.Migrations[..2] },
                    "emsp" or "kept-legs" or "sites" or "restore" or "staff.db" =>
                        part with { Migrations = part.Migrations[..1] },
                    _ when file is "cards.db" or "drivers.db" =>
                        part with { Migrations = part.Migrations[..2] },
                    _ => part,
                }),
            ],
        });

        Assert.Equal(
            Regex.Split(section, "^(?=CREATE )", RegexOptions.Multiline)
                .Where(each => !each.Contains(" shipping_", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal),
            database.Read(db => db.Select(
                "SELECT 'PRAGMA user_version = ' || user_version FROM pragma_user_version "
                + "UNION ALL SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL AND name <> ?1",
                row => row.GetString(0) + ";\n", UnusedSpace.Mark))
                .Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_records_newest_deferred_change_waits_for_a_synced_write_that_succeeds()
    {
        using Database database = Open("ocpi.db", Probe);
        database.Deferred.Add("a", db => Insert(db, 0));
        database.Deferred.Add("a", db => Insert(db, 1));
        Assert.Empty(Rows(database));
        Assert.Equal(1, await database.WriteAsync(db => db.Number("SELECT count(*) FROM probe")));

        long change = database.Deferred.Add("a", db => Insert(db, 2));
        Assert.Throws<FormatException>(() => database.Write<int>(_ => throw new FormatException()));
        database.Write(_ => true, sync: false);
        Assert.False(database.Deferred.IsSynced(change));
        database.Write(db => Insert(db, 3));

        Assert.True(database.Deferred.IsSynced(change));
        Assert.Equal([1, 2, 3], Rows(database));
    }

    [Fact]
    public async Task A_queue_keeps_its_order_and_its_limits()
    {
        using Database database = Open("staff.db", Probe);
        List<int> order = [];
        List<int> batchEnds = [];
        WriteQueue queue = new(database, 5, 3, everyBatch: _ => batchEnds.Add(order.Count));
        Task[] writes = null!;
        await queue.WriteAsync(
            _ =>
            {
                writes =
                [
                    .. Enumerable.Range(0, 8)
                        .Select(n => queue.WriteAsync(_ => order.Add(n), ct: Stop)),
                ];
                Assert.Null(queue.TryWrite(_ => { }, isSynced: true, canReject: true));
            },
            ct: Stop);
        await Task.WhenAll(writes);

        Assert.Equal(Enumerable.Range(0, 8), order);
        Assert.Equal([0, 3, 6, 8], batchEnds);
        await queue.CloseAsync();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => queue.WriteAsync(_ => 1, ct: Stop));
    }

    [Fact]
    public async Task A_failed_write_of_a_drivers_session_leaves_no_row()
    {
        using EmspStore store = new(_folder.Path);
        LegId leg = new(new TripId(Digest.Of([1])), 1);
        Timestamp now = new(1);
        await Assert.ThrowsAsync<FormatException>(() => store.WriteAsync<int>(
            rows =>
            {
                rows.Put(new DriverSession(leg, [EvseId.Parse("br-aaa/plug-1")], 0, now), now);
                Assert.NotNull(rows.Find(leg));
                throw new FormatException();
            },
            Stop));
        Assert.Null(store.Read(rows => rows.Find(leg)));
    }

    [Fact]
    public void Temporary_files_are_in_the_data_directory()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux lists deleted open files.");
        using Database database = Open("cards.db");
        using SqliteConnection own = database.Connect();
        own.RunScript(
            "PRAGMA temp.cache_size = 2; CREATE TEMP TABLE t AS SELECT zeroblob(1000000) AS b;");

        Assert.Contains(
            Directory.GetFiles("/proc/self/fd").Select(each => new FileInfo(each).LinkTarget),
            each => each?.StartsWith($"{_folder.Path}/etilqs_", StringComparison.Ordinal) == true);
    }

    /// <summary>Queues the writes from inside another write, so that they form one batch.</summary>
    private static Task[] Batch(Database database, IEnumerable<Action<SqliteConnection>> works)
    {
        Task[] writes =
            database.WriteAsync(_ => works.Select(database.WriteAsync).ToArray()).Result;
        Task.WhenAny(Task.WhenAll(writes)).Wait(Stop);
        return writes;
    }

    private static int Insert(SqliteConnection db, int n) =>
        db.Execute("INSERT INTO probe (n) VALUES (?1)", n);

    private static List<int> Rows(Database database) =>
        database.Read(db => db.Select("SELECT n FROM probe ORDER BY n", row => row.GetInt32(0)));

    private static Type DefectOf(string file) => SpecOf(file).OnFailure == FailurePolicy.Stop
        ? typeof(InvariantBrokenException)
        : typeof(StoreFailedException);

    /// <summary>Returns a file's spec, with more steps in its first part.</summary>
    private static DatabaseSpec SpecOf(string file, params string[] steps)
    {
        DatabaseSpec spec = s_specs.Single(each => each.FileName == file);
        StoreExtension first = new(spec.Parts[0].Name, [.. spec.Parts[0].Migrations, .. steps]);
        return spec with { Parts = spec.Parts.SetItem(0, first) };
    }

    private Database Open(string file, params string[] steps) =>
        Database.Open(_folder.Path, SpecOf(file, steps));
}
