using System.Diagnostics;
using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Time.Testing;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Operations.Tests.Backup;

/// <summary>What a backup holds, and how it behaves beside a node that writes.</summary>
public sealed class BackupMakerTests : IDisposable
{
    private readonly BackupSite _site = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _site.Dispose();

    [Fact]
    public void A_countrys_roads_are_not_backed_up_and_survive_a_restore()
    {
        string roads = Path.Combine(_site.Data, "roads.graph");
        using (FileStream sparse = File.Create(roads))
        {
            sparse.SetLength(3L << 30);
        }

        Assert.StartsWith(
            "roads.graph is not", Assert.Single(_site.BackUp().Warnings), StringComparison.Ordinal);
        using Restoration restoration =
            Restoration.Stage(_site.Archive, null, _site.Data, replace: true, (_, _, _) => { });
        restoration.Install();
        Assert.Equal(3L << 30, new FileInfo(roads).Length);
    }

    [Fact]
    public void A_restore_returns_the_backed_up_files_privately_and_no_others()
    {
        _site.Write("ocpp/chargers/cp-1/ad-hoc/1.jsonl", [1]);
        _site.Write($"ocpp/chargers/{new string('é', 90)}/key", [2]);
        _site.Write("broker/passwords", []);
        _site.Write("notes/.secret", [3]);
        string[] expected = [.. BackupSite.Contents(_site.Data)];
        foreach (string excluded in (string[])
            ["instance.json", "endpoints.json", "history.db", "keys/devices.new", "damaged/1/x"])
        {
            _site.Write(excluded, [4]);
        }

        _site.Write("video", new byte[BackupLimits.OtherFileBytesMax + 1]);
        Assert.StartsWith(
            "video is not", Assert.Single(_site.BackUp().Warnings), StringComparison.Ordinal);
        _site.Restore();
        File.Delete(Path.Combine(_site.Target, "lock"));
        Assert.Equal(expected, BackupSite.Contents(_site.Target));
        Assert.All(
            Directory.GetFileSystemEntries(_site.Target, "*", SearchOption.AllDirectories)
                .Append(_site.Target).Append(_site.Archive),
            path => Assert.Equal(0, (int)File.GetUnixFileMode(path) & 0b000_111_111));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_open_gateway_database_is_backed_up_unless_another_machine_has_it(bool isRemote)
    {
        _site.Write("ocpp/gateway.host", isRemote ? [.. "another-machine"u8] : []);
        DatabaseSpec spec = GatewayDatabase.Spec.WithSteps("CREATE TABLE probe (n INTEGER);");
        using Database gateway = Database.Open(_site.Data, spec);
        gateway.Write(db => db.Execute("INSERT INTO probe VALUES (7)"));

        Assert.Equal(isRemote ? 1 : 0, _site.BackUp().Warnings.Count);
        _site.Restore();

        Directory.CreateDirectory(Path.Combine(_site.Target, GatewayDatabase.Folder));
        using Database restored = Database.Open(_site.Target, spec);
        Assert.Equal(isRemote ? 0 : 1, restored.Read(x => x.Number("SELECT count(*) FROM probe")));
    }

    [Fact]
    public void All_databases_show_one_instant_although_they_are_written_during_the_backup()
    {
        string[] names = ["node.db", "drivers.db", "cards.db"];
        SqliteConnection[] databases = [.. names.Select(name => Create(name, rows: 3_000))];
        int writes = 0;
        _site.BackUp(progress: (_, _, total) =>
        {
            // Only the steps on databases know their total.
            if (total > 1 && writes++ < 20)
            {
                Array.ForEach(databases, each => each.Execute("INSERT INTO t VALUES (x'00')"));
            }
        });
        Array.ForEach(databases, each => each.Dispose());
        Assert.True(writes > 2 * names.Length);

        _site.Restore();
        Assert.All(names, name =>
        {
            using SqliteConnection copy =
                SqliteFiles.Connect(Path.Combine(_site.Target, name), SqliteOpenMode.ReadWrite);
            Assert.Equal(3_000, copy.Select("SELECT count(*) FROM t", row => row.GetInt32(0))[0]);
        });
    }

    [Fact]
    public void A_backup_after_a_power_cut_has_the_blocks_that_are_only_in_the_vote_log()
    {
        using TempDirectory live = new();
        using NodeStore store = NodeStore.Open(live.Path);
        using NodeKeys keys = NodeKeys.Load(_site.Data);
        GenesisDraft draft = new(
            "test", [keys.SignedMember(SampleConfig.Example.Company, "Alone")], Rules.Default,
            Timestamp.Parse("2026-11-23T12:00:00Z"), Simulated: false);
        Genesis genesis = new(draft, [keys.SignIdentity(draft.SignedMessage())]);
        store.Write(new StoreBatch
        {
            Meta = [new(MetaRecord.GenesisKey, Genesis.Codec.Encode(genesis))],
        });
        Decide(1);
        Copy(StoreFile.Name);
        Copy(StoreFile.Name + "-wal");
        Decide(2);
        Copy(VoteLogFile.Name);

        _site.BackUp();
        Assert.Equal(2, _site.Restore().Manifest.Height);
        Assert.Empty(Directory.GetFiles(_site.Target, "node.db-*"));
        using NodeStore restored = NodeStore.Open(_site.Target);
        Assert.NotNull(restored.Chain.ReadBlock(2));

        // The directory is unchanged, so its own node can still replay the log.
        using NodeStore original = NodeStore.Open(_site.Data);
        Assert.Equal((2, null), (original.Chain.TipHeight, original.VoteLogProblem));

        void Decide(long height) => store.Append(new StoreBatch
        {
            Blocks = [new(height, height, Block.Codec.Encode(new Block([[1]])), [2], [])],
        });

        void Copy(string name) =>
            _site.Write(name, OpenFile.Read(Path.Combine(live.Path, name)));
    }

    [Fact]
    public void A_key_that_is_renamed_during_the_backup_is_in_it()
    {
        string voting = Path.Combine(_site.Data, "keys", "voting.seed");
        string next = Path.Combine(_site.Data, "keys", "voting.next.seed");
        byte[] seed = RandomNumberGenerator.GetBytes(32);
        AtomicFile.Replace(next, seed);
        _site.BackUp(progress: (_, _, _) =>
        {
            if (File.Exists(Path.Combine(_site.Data, "backup.tmp", "keys", "voting.seed"))
                && File.Exists(next))
            {
                File.Move(next, voting, overwrite: true);
            }
        });
        _site.Restore();
        Assert.Equal(seed, File.ReadAllBytes(Path.Combine(_site.Target, "keys", "voting.seed")));
        Assert.False(File.Exists(Path.Combine(_site.Target, "keys", "voting.next.seed")));
    }

    [Fact]
    public void A_malformed_database_fails_the_backup_and_the_earlier_backup_stays()
    {
        Create("cards.db", rows: 100).Dispose();
        _site.BackUp();
        byte[] earlier = File.ReadAllBytes(_site.Archive);
        using (FileStream file = File.OpenWrite(Path.Combine(_site.Data, "cards.db")))
        {
            file.Position = 5 * 4_096;
            file.Write(new byte[4_096]);
        }

        UserException failed = Assert.Throws<UserException>(() => _site.BackUp());
        Assert.Contains("cards.db", failed.Message, StringComparison.Ordinal);
        Assert.Equal(earlier, File.ReadAllBytes(_site.Archive));
        Assert.Empty(Directory.GetFileSystemEntries(_site.Data, "backup.*"));
    }

    [Fact]
    public void The_next_backup_deletes_the_unencrypted_copy_that_a_killed_one_left()
    {
        string temp = Directory.CreateDirectory(Path.Combine(_site.Root, "temp")).FullName;
        string copy = "";
        Run((_, _, _) => copy = Assert.Single(Directory.GetDirectories(temp)));
        Directory.CreateDirectory(Path.Combine(copy, "keys"));
        string other = Path.Combine(temp, "tomada-backup-of-another-node");
        Directory.CreateDirectory(other);

        Run(BackupSite.Silent);
        Assert.Equal([other], Directory.GetDirectories(temp));

        void Run(BackupProgress progress) =>
            new BackupMaker(_site.Data, progress, TimeProvider.System) { TempDirectory = temp }
                .Run(_site.Archive, null);
    }

    [Fact]
    public void A_backup_is_old_after_the_allowed_age_and_until_the_next_one()
    {
        FakeTimeProvider wall = new(DateTimeOffset.UtcNow);
        LastBackup last = new(_site.Data, TimeSpan.FromHours(2), wall);
        Assert.Empty(Check());
        wall.Advance(TimeSpan.FromHours(3));
        Assert.Contains("never", Assert.Single(Check()).Message, StringComparison.Ordinal);
        Assert.False(last.Exists);
        new BackupMaker(_site.Data, BackupSite.Silent, wall).Run(_site.Archive, null);
        wall.Advance(TimeSpan.FromHours(2) - TimeSpan.FromSeconds(1));
        Assert.Empty(Check());
        Assert.True(last.Exists);
        wall.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(HealthCodes.BackupOld, Assert.Single(Check()).Code);

        IEnumerable<HealthFinding> Check()
        {
            last.Check();
            return last.Findings;
        }
    }

    [Fact(Timeout = 120_000)]
    public async Task The_programs_age_and_tar_open_a_backup_without_Tomada()
    {
        CheckLevel.RequireTool("age", File.Exists("/usr/bin/age"));
        byte[] roads = RandomNumberGenerator.GetBytes(200_000);
        _site.Write("roads.graph", roads);
        _site.BackUp([.. "correct horse"u8]);

        // age reads a passphrase only from a terminal, which script provides.
        using Process script = Process.Start(new ProcessStartInfo(
            "script", ["-qec", "age -d -o plain ../backup && tar -xf plain", "/dev/null"])
        {
            WorkingDirectory = Directory.CreateDirectory(_site.Target).FullName,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        await script.StandardInput.WriteLineAsync("correct horse");
        string output = await script.StandardOutput.ReadToEndAsync(Stop);
        await script.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.True(script.ExitCode == 0, output);
        Assert.Equal(roads, File.ReadAllBytes(Path.Combine(_site.Target, "data", "roads.graph")));
    }

    private SqliteConnection Create(string name, int rows)
    {
        SqliteConnection database =
            SqliteFiles.Connect(Path.Combine(_site.Data, name), SqliteOpenMode.ReadWriteCreate);
        database.RunScript(
            "PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF; CREATE TABLE t (bytes BLOB);");
        database.Execute(
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1) "
            + "INSERT INTO t SELECT zeroblob(3000) FROM n",
            rows);
        return database;
    }
}
