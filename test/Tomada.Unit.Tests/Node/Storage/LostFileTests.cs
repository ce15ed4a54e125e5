using CsCheck;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Bank;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Storage;

/// <summary>A start reports exactly the databases that lack what the directory last wrote.
/// </summary>
public sealed class LostFileTests
{
    private static readonly DatabaseSpec[] s_specs =
    [
        Databases.Main, CardTables.Spec, EmspStore.Spec, OcpiDatabase.With(OcpiModules.Tables),
        StaffTables.Spec, BankJournal.Spec,
    ];

    private enum Act
    {
        Run,
        Crash,
        PowerCut,
        OfflineCommand,
        StandbyCopy,
        Copy,
        PutBack,
        Delete,
        Damage,
    }

    [Fact]
    public void Every_slip_is_found_and_nothing_else_is() =>
        Gen.Select(Gen.Enum<Act>(), Gen.Int[0, s_specs.Length - 1], Gen.Int[0, 63]).Array[16]
            .Sample(
                steps =>
                {
                    using Site site = new();
                    site.Do(Act.Run, 0, 63);
                    Enumerable.Range(0, s_specs.Length).ToList()
                        .ForEach(file => site.Do(Act.Copy, file, 0));
                    Array.ForEach(steps, step => site.Do(step.Item1, step.Item2, step.Item3));
                    site.Do(Act.Run, 0, 0);
                },
                iter: CheckLevel.IsLong ? 30 : 2);

    [Fact]
    public void The_bank_journal_rejects_a_file_that_was_deleted_while_the_node_runs()
    {
        using Site site = new();
        site.Do(Act.Run, 0, 63);
        Assert.Empty(LostFiles.ListUnusable(site.Data));

        site.Do(Act.Delete, s_specs.Length - 1, 0);

        Assert.Equal(["bank.db"], LostFiles.ListUnusable(site.Data));
        Assert.Throws<DataDirectoryException>(() => new BankJournal(site.Data));
        Assert.Equal(["bank.db"], LostFiles.ListUnusable(site.Data));
        site.Do(Act.Run, 0, 0);
        Assert.Empty(LostFiles.ListUnusable(site.Data));
    }

    [Fact]
    public void A_damaged_file_stays_in_place_at_a_start()
    {
        using Site site = new();
        site.Do(Act.Run, 0, 63);
        site.Do(Act.Damage, 1, 0);
        using NodeStore store = NodeHost.OpenStore(site.Data);

        Assert.Empty(DataCheckFeature.Run(store, setsAside: false, DateTimeOffset.UnixEpoch));

        Assert.Equal(["cards.db"], LostFiles.ListUnusable(site.Data));
        Assert.Throws<DataDirectoryException>(() => Database.Open(site.Data, CardTables.Spec));
    }

    [Fact]
    public void A_start_without_a_ledger_holds_earlier_periods_but_is_no_restore()
    {
        using TempDirectory data = new();
        using (NodeStore first = NodeHost.OpenStore(data.Path))
        {
            Assert.Null(first.Gaps.Possible.UntilMs);
            DataCheckFeature.Run(first, setsAside: true, DateTimeOffset.UnixEpoch.AddSeconds(7));
        }

        using NodeStore store = NodeHost.OpenStore(data.Path);
        Assert.Equal((7_000, null), (store.Gaps.Possible.UntilMs, store.Holds.Restore));
        Assert.Empty(store.Gaps.All);
    }

    [Fact]
    public void Only_a_lost_journal_leaves_a_gap_that_a_comparison_cannot_close()
    {
        foreach ((int file, DatabaseSpec spec) in s_specs.Index().Skip(1))
        {
            using Site site = new();
            site.Do(Act.Run, 0, 63);
            site.Do(Act.Delete, file, 0);
            using NodeStore store = NodeHost.OpenStore(site.Data);

            DataCheckFeature.Run(store, setsAside: true, DateTimeOffset.UnixEpoch.AddSeconds(9));

            long? fromMs = spec == EmspStore.Spec ? 0 : null;
            Assert.Equal([new DataGap(fromMs, 9_000, IsBrief: false)], store.Gaps.All);
            store.Gaps.NoteJournalRestored(DateTimeOffset.UnixEpoch.AddSeconds(7));
            Assert.Equal(fromMs + 7_000, Assert.Single(store.Gaps.All).FromMs);
        }
    }

    [Theory]
    [InlineData(7_000, 7_000L)]
    [InlineData(9_000, null)]
    public void An_upgrade_takes_the_last_restore_as_a_compared_gap(long dataAtMs, long? fromMs)
    {
        using TempDirectory data = new();
        using NodeStore store = NodeHost.OpenStore(data.Path);

        store.Write(db =>
        {
            db.Execute("INSERT INTO last_restore VALUES (1, 9000, ?1, 0, NULL)", dataAtMs);
            db.RunScript($"DROP TABLE data_gaps; {DataGaps.Migration}");

            // An active node that is not upgraded yet copies a later one to its standby.
            return db.Execute("UPDATE last_restore SET at_ms = 12000, data_ms = 11000");
        });

        store.Gaps.Reload();
        Assert.Equal(
            [new DataGap(fromMs, 9_000, false, true), new DataGap(11_000, 12_000, false, true)],
            store.Gaps.All);
    }

    [Theory]
    [InlineData("UPDATE restore_holds SET id = 'bia'")]
    [InlineData("UPDATE last_restore SET is_complete = 1")]
    [InlineData("UPDATE data_gaps SET is_compared = 1")]
    public void A_changed_hold_stops_the_start(string damage)
    {
        using TempDirectory data = new();
        using (NodeStore store = NodeHost.OpenStore(data.Path))
        {
            RestoreRecord record = new(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch, false);
            store.Write(db => RestoreHolds.Begin(db, record, [new(HoldKind.Car, "ana")]));
            store.Write(db => db.Execute(damage));
        }

        Assert.Contains(
            "checksum",
            Assert.Throws<DataDirectoryException>(() => NodeHost.OpenStore(data.Path)).Message);
    }

    /// <summary>A data directory, and a model that names each content of a file by a number.
    /// </summary>
    private sealed class Site : IDisposable
    {
        private const int Unusable = -1;

        private readonly TempDirectory _root = new();
        private readonly int[] _written = new int[s_specs.Length];
        private readonly int[] _present = new int[s_specs.Length];
        private readonly List<(int File, int Content, string Path)> _copies = [];
        private int _last;

        public Site() => Data = NewPath();

        public string Data { get; private set; }

        public void Do(Act act, int file, int choice)
        {
            string path = Path.Combine(Data, s_specs[file].FileName);
            bool isIntact = _present[file] != Unusable;
            switch (act)
            {
                case Act.Run or Act.Crash or Act.PowerCut:
                    Run(act, choice);
                    break;
                case Act.OfflineCommand when isIntact:
                    WriteOffline(file);
                    break;
                case Act.StandbyCopy when file > 0:
                    // A standby has no record of a received file until it takes over.
                    SqliteFiles.Delete(path);
                    SqliteFiles.Open(Data, s_specs[file], out _).Dispose();
                    _written[file] = _present[file] = ++_last;
                    Run(Act.Run, choice);
                    break;
                case Act.Copy when isIntact:
                    Copy(file, path);
                    break;
                case Act.PutBack:
                    PutBack(file, path, choice);
                    break;
                case Act.Delete:
                    Remove(file, path);
                    break;
                case Act.Damage when file > 0:
                    Remove(file, path);
                    File.WriteAllBytes(path, new byte[8_192]);
                    break;
                default:
                    break;
            }
        }

        public void Dispose() => _root.Dispose();

        private static void CopyFolder(string from, string to)
        {
            foreach (string each in Directory.GetFiles(from, "*", SearchOption.AllDirectories)
                .Where(each => Path.GetFileName(each) != "lock"))
            {
                string copy = Path.Combine(to, Path.GetRelativePath(from, each));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(each, copy, overwrite: true);
            }
        }

        private static int Change(SqliteConnection db)
        {
            db.RunScript("CREATE TABLE IF NOT EXISTS probe (n)");
            return db.Execute("INSERT INTO probe VALUES (1)");
        }

        private string NewPath() => Path.Combine(_root.Path, $"{Guid.NewGuid():N}");

        private void Run(Act end, int changed)
        {
            using NodeStore store = NodeHost.OpenStore(Data);
            int[] lost =
                [.. Enumerable.Range(0, s_specs.Length).Where(x => _present[x] != _written[x])];
            List<LostFile> found = DataCheckFeature.Run(store, true, DateTimeOffset.UnixEpoch);
            Assert.Equal(
                lost.Select(each => s_specs[each].FileName).Order(StringComparer.Ordinal),
                store.Holds.Files);
            Assert.Equal(lost.Length, found.Count);
            store.Holds.Release(store.Holds.All);
            PrivateFiles.DeleteDirectory(Path.Combine(Data, Salvage.FolderName));

            string records = NewPath();
            CopyFolder(Path.Combine(Data, Revision.FolderName), records);
            _written[0] = _present[0] = ++_last;
            Database[] open = [.. s_specs[1..^1].Select(each => Database.Open(Data, each))];
            using BankJournal bank = new(Data);
            for (int file = 1; file < s_specs.Length; file++)
            {
                bool changes = (changed >> file & 1) == 1;
                if (changes && file <= open.Length)
                {
                    open[file - 1].Write(Change);
                }
                else if (changes)
                {
                    bank.AddFile($"{_last}", new Timestamp(1), null, [1], []);
                    bank.Save();
                }

                if (changes || lost.Contains(file))
                {
                    _written[file] = _present[file] = ++_last;
                }
            }

            End(end, records);
            Array.ForEach(open, each => each.Dispose());
        }

        /// <summary>A crash leaves the logs, and a power cut also undoes the unsynced records.
        /// </summary>
        private void End(Act end, string earlierRecords)
        {
            if (end == Act.Run)
            {
                return;
            }

            string image = NewPath();
            CopyFolder(Data, image);
            Data = image;
            if (end == Act.PowerCut)
            {
                CopyFolder(earlierRecords, Path.Combine(Data, Revision.FolderName));

                // The lost records cannot tell a copy from before this run from the file.
                _copies.RemoveAll(each => each.File > 0);
            }
        }

        /// <summary>A command that writes to a replaced file must not hide the replacement.
        /// </summary>
        private void WriteOffline(int file)
        {
            using Database database = file == 0
                ? NodeStore.OpenFile(Data, NodeHost.Extensions)
                : Database.Open(Data, s_specs[file]);
            database.Write(Change);
            _written[file] = _written[file] == _present[file] ? _last + 1 : _written[file];
            _present[file] = ++_last;
        }

        private void Copy(int file, string path)
        {
            using SqliteConnection db = SqliteFiles.Connect(path, SqliteOpenMode.ReadWrite);
            _copies.Add((file, _present[file], NewPath()));
            db.Execute("VACUUM INTO ?1", _copies[^1].Path);
        }

        private void PutBack(int file, string path, int choice)
        {
            List<(int File, int Content, string Path)> copies =
                _copies.FindAll(each => each.File == file);
            if (copies.Count > 0)
            {
                Remove(file, path);
                File.Copy(copies[choice % copies.Count].Path, path);
                _present[file] = copies[choice % copies.Count].Content;
            }
        }

        private void Remove(int file, string path)
        {
            Array.ForEach(Directory.GetFiles(Data, Path.GetFileName(path) + "*"), File.Delete);
            _present[file] = Unusable;
        }
    }
}
