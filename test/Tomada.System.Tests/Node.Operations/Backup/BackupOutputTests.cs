using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Operations.Tests.Backup;

/// <summary>Where a backup goes, and what happens to the files that are there.</summary>
public sealed class BackupOutputTests : IDisposable
{
    private readonly BackupSite _site = new();

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData("br-aaa", null, null, false)]
    [InlineData("br-aaa", null, 1, false)]
    [InlineData("br-aaa", 1, 1, false)]
    [InlineData("br-aaa", 1, 2, true)]
    [InlineData("br-aaa", 1, null, true)]
    [InlineData("br-zzz", null, null, true)]
    [InlineData("br-zzz", 1, 1, true)]
    public void A_backup_that_may_be_another_companys_is_kept(
        string company, int? earlier, int? later, bool isKept)
    {
        (SampleConfig.Example with { Company = CompanyId.Parse(company) }).Save(_site.Data);
        _site.BackUp(PassphraseOf(earlier));
        byte[] first = File.ReadAllBytes(_site.Archive);

        (SampleConfig.Example with { Company = CompanyId.Parse("br-aaa") }).Save(_site.Data);
        Assert.Equal(isKept ? 1 : 0, _site.BackUp(PassphraseOf(later)).Warnings.Count);
        string aside = $"{_site.Archive}.other1";
        Assert.Equal(isKept ? first : null, File.Exists(aside) ? File.ReadAllBytes(aside) : null);

        static byte[]? PassphraseOf(int? number) => number is { } known ? [(byte)known] : null;
    }

    [Fact]
    public async Task The_command_encrypts_with_the_nodes_passphrase_unless_told_otherwise()
    {
        (SampleConfig.Example with { Backup = new(PassphraseFile: "keys/phrase") })
            .Save(_site.Data);
        string other = Path.Combine(_site.Root, "other");
        await File.WriteAllTextAsync(other, "other\n", TestContext.Current.CancellationToken);

        Ended missing = await BackUpAsync();
        Assert.Equal(ExitCodes.Configuration, missing.ExitCode);
        Assert.Contains("backup.passphraseFile", missing.Errors, StringComparison.Ordinal);
        Ended both = await BackUpAsync("--unencrypted", "--passphrase-file", other);
        Assert.Equal(ExitCodes.Usage, both.ExitCode);
        Assert.False(File.Exists(_site.Archive));

        _site.Write("keys/phrase", "own\n"u8.ToArray());
        foreach ((string[] options, byte[]? passphrase) in ((string[], byte[]?)[])
        [
            (["--unencrypted"], null), ([], "own"u8.ToArray()),
            (["--passphrase-file", other], "other"u8.ToArray()),
        ])
        {
            Assert.Equal(ExitCodes.Passed, (await BackUpAsync(options)).ExitCode);

            // The reader rejects a wrong passphrase, and any passphrase for an unencrypted file.
            new ArchiveReader(_site.Archive, passphrase, BackupSite.Silent).Dispose();
            File.Delete(_site.Archive);
        }

        Task<Ended> BackUpAsync(params string[] options) => OutsideProcess.RunAsync(
            TestContext.Current.CancellationToken,
            ["backup", "--data", _site.Data, "--out", _site.Archive, .. options]);
    }

    [Fact]
    public void Only_the_newest_backups_are_kept()
    {
        List<byte[]> made = [];
        for (byte round = 0; round < 4; round++)
        {
            _site.Write("note", [round]);
            new BackupMaker(_site.Data, BackupSite.Silent, TimeProvider.System) { Keep = 3 }
                .Run(_site.Archive, null);
            made.Insert(0, File.ReadAllBytes(_site.Archive));
        }

        Assert.Equal(
            made[..3],
            Directory.GetFiles(_site.Root).Order(StringComparer.Ordinal).Select(File.ReadAllBytes));
    }

    /// <summary>The directory is started, rolled back and created again, in any order.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_backup_deletes_only_its_ancestors(int keep)
    {
        Random random = new(keep);
        List<(Digest File, DataHistory History, HashSet<int> Starts)> made = [];
        HashSet<Digest> present = [];
        for (int night = 0; night < 12; night++)
        {
            (_, DataHistory history, HashSet<int> starts) = random.Next(night == 0 ? 1 : 5) switch
            {
                0 => (default, DataHistory.Empty, []),
                1 => made[random.Next(night)],
                _ => made[^1],
            };
            (history, starts) = (history.Advance($"n{night}", 1), [.. starts, night]);
            using (NodeStore store = NodeStore.Open(_site.Data))
            {
                store.Write(new HistoryRecord(history).Write);
            }

            new BackupMaker(_site.Data, BackupSite.Silent, TimeProvider.System) { Keep = keep }
                .Run(_site.Archive, null);
            HashSet<Digest> now = [.. Directory.GetFiles(_site.Root).Select(HashOf)];
            Assert.All(
                made.Where(each => present.Contains(each.File) && !now.Contains(each.File)),
                deleted => Assert.Subset(starts, deleted.Starts));
            made.Add((HashOf(_site.Archive), history, starts));
            present = now;
        }

        Assert.InRange(present.Count, keep + 1, made.Count - 1);

        static Digest HashOf(string file) => Digest.Of(File.ReadAllBytes(file));
    }

    /// <summary>A virtual machine that returns to a snapshot with its memory does not restart.
    /// </summary>
    [Theory]
    [InlineData(1, true)]
    [InlineData(2, true)]
    [InlineData(1, false)]
    [InlineData(2, false)]
    public void A_rolled_back_disk_keeps_exactly_the_backups_it_lacks(int keep, bool restarts)
    {
        Random random = new(keep);
        List<(string Folder, int[] Nights)> snapshots = [];
        Dictionary<Digest, int> made = [];
        int[] nights = [];
        Start();
        for (int night = 0; night < 12; night++)
        {
            snapshots.Add((Copy(_site.Data, Path.Combine(_site.Root, $"disk-{night}")), nights));
            if (night % 4 == 2)
            {
                (string folder, nights) = snapshots[random.Next(night)];
                Directory.Delete(_site.Data, recursive: true);
                Copy(folder, _site.Data);
            }

            if (restarts && random.Next(2) == 0)
            {
                Start();
            }

            int[] before = NightsOf("backup*");
            int[] asideBefore = NightsOf("backup.other*");
            new BackupMaker(_site.Data, BackupSite.Silent, TimeProvider.System) { Keep = keep }
                .Run(_site.Archive, null);
            made[Digest.Of(File.ReadAllBytes(_site.Archive))] = night;
            Assert.Empty(before.Except(NightsOf("backup*")).Except(nights));
            Assert.Empty(NightsOf("backup.other*").Except(asideBefore).Intersect(nights));
            nights = [.. nights, night];
        }

        Assert.InRange(NightsOf("backup.other*").Length, 3, 11);

        int[] NightsOf(string pattern) =>
        [
            .. Directory.GetFiles(_site.Root, pattern)
                .Select(file => made[Digest.Of(File.ReadAllBytes(file))]),
        ];

        void Start()
        {
            using NodeStore store = NodeStore.Open(_site.Data);
            HistoryRecord.Begin(store, isCopied: false);
        }

        static string Copy(string from, string to)
        {
            foreach (string file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
            {
                string copy = Path.Combine(to, Path.GetRelativePath(from, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy);
            }

            return to;
        }
    }

    [Theory]
    [InlineData(-2, -1, false)]
    [InlineData(-1, 1, true)]
    [InlineData(1, 2, false)]
    public void A_backup_that_a_restore_has_passed_over_is_kept(
        int dataDays, int restoreDays, bool isKept)
    {
        _site.BackUp();
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        RestoreRecord restore = new(now.AddDays(restoreDays), now.AddDays(dataDays), false);
        using (NodeStore store = NodeStore.Open(_site.Data))
        {
            store.Write(db => RestoreHolds.Begin(db, restore, []));
        }

        _site.BackUp();
        Assert.Equal(isKept, File.Exists($"{_site.Archive}.other1"));
    }

    [Fact]
    public void A_backup_without_a_history_is_kept_if_it_has_other_keys()
    {
        _site.BackUp();
        File.Delete(Path.Combine(_site.Data, "keys", "identity.seed"));
        NodeKeys.Create(_site.Data, SampleConfig.Example.Company, TimeProvider.System).Dispose();

        Assert.Contains(".other1", Assert.Single(_site.BackUp().Warnings));
    }

    [Fact]
    public async Task A_piped_backup_counts_only_if_the_pipe_takes_all_of_it()
    {
        // This is more than a pipe's buffer holds.
        _site.Write("note", new byte[2_000_000]);
        Assert.Equal(ExitCodes.Disk, (await PipeAsync("head -c 1")).ExitCode);
        Assert.False(File.Exists(Path.Combine(_site.Data, LastBackup.FileName)));

        Ended whole = await PipeAsync($"cat > '{_site.Archive}'");
        Assert.Equal(ExitCodes.Passed, whole.ExitCode);
        Assert.Contains("to standard output", whole.Errors, StringComparison.Ordinal);
        _site.Restore();
        Assert.Equal(2_000_000, new FileInfo(Path.Combine(_site.Target, "note")).Length);
    }

    private async Task<Ended> PipeAsync(string into)
    {
        string backup = $"{OutsideProcess.TodayInShell} backup --data '{_site.Data}' --out -";
        await using OutsideProcess shell =
            OutsideProcess.Start("bash", ["-o", "pipefail", "-c", $"{backup} | {into}"]);
        return await shell.EndAsync(TestContext.Current.CancellationToken);
    }
}
