using System.Text.Json;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp.Tests;

/// <summary>The gateway's database, without a charging station or a node.</summary>
public sealed class StorageTests : IDisposable
{
    private readonly TempDirectory _folder = new();
    private GatewayStore _store;

    public StorageTests() => _store = Open();

    private ChargerRecords Records => new(_store, "cp-1");

    public void Dispose()
    {
        _store.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_crash_leaves_a_real_state_with_every_acknowledged_change(int seed)
    {
        Random random = new(seed);
        TransactionStore transactions = Load();
        List<OcppTransaction> model = [];
        List<OcppTransaction[]> possible = [[]];
        for (int step = 0; step < 150; step++)
        {
            int at = random.Next(Math.Max(0, model.Count - 3), model.Count + 1);
            model.AddRange(at == model.Count ? [Transaction(transactions.NextNumber)] : []);
            model[at] = model[at] with
            {
                Connector = step,
                IsDone = model[at].IsDone || random.Next(4) == 0,
            };
            int how = random.Next(6);
            _ = how == 0 ? transactions.Save(model[at]) : transactions.SaveLater(model[at]);
            await (how == 1 ? transactions.SyncAsync() : Task.CompletedTask);
            possible = how <= 1 ? [[.. model]] : [.. possible, [.. model]];
            if (random.Next(8) == 0)
            {
                Crash();
                transactions = Load();
                model = [.. transactions.At("evse")];
                Assert.Contains(Describe(model), possible.Select(Describe));
                possible = [[.. model]];
            }

            if (random.Next(4) == 0)
            {
                AssertFinds(model, transactions, $"{random.Next(3)}");
            }
        }
    }

    [Fact]
    public async Task The_readings_of_many_stations_share_one_sync()
    {
        TransactionStore[] all = [.. Enumerable.Range(0, 30).Select(each => Load($"cp-{each}"))];
        Array.ForEach(all, each => each.SaveLater(Transaction(1)));

        await Task.WhenAll(all.Select(each => each.SyncAsync()));

        Assert.Equal(1, _store.Syncs);
        Crash();
        Assert.All(Enumerable.Range(0, 30), each => Assert.Single(Load($"cp-{each}").Active));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Writes_during_a_sync_share_the_next_one_and_each_fails_alone(bool oneFails)
    {
        const int count = 6;
        using ManualResetEventSlim entered = new();
        using ManualResetEventSlim released = new();
        Task first = RunAsync(_ =>
        {
            entered.Set();
            released.Wait(TestContext.Current.CancellationToken);
        });
        await Eventually.UntilAsync(() => entered.IsSet);
        Task[] writes = [.. Enumerable.Range(0, count).Select(at => RunAsync(db => Records.Put(
            db, $"meter-{at}", oneFails && at == 0 ? throw new FormatException() : "5")))];
        await Eventually.UntilAsync(() => _store.Queue.Waiting == count);

        released.Set();
        await Eventually.UntilAsync(() => writes.Append(first).All(each => each.IsCompleted));

        Assert.Equal(2, _store.Syncs);
        Crash();
        Assert.All(writes, (write, at) => Assert.Equal(
            oneFails && at == 0 ? (true, null) : (false, "5"),
            (write.IsFaulted, Records.Read($"meter-{at}"))));

        Task RunAsync(Action<SqliteConnection> work) => Database.RunLongAsync(() =>
        {
            _store.Write(work);
            return true;
        });
    }

    [Fact]
    public async Task A_reading_is_not_acknowledged_until_the_disk_works_again()
    {
        bool isFull = true;
        TransactionStore transactions = Load();
        _store.Defer("cp-2", "any", _ => SqliteException.ThrowExceptionForRC(
            isFull ? SQLitePCL.raw.SQLITE_FULL : SQLitePCL.raw.SQLITE_OK, null));
        transactions.SaveLater(Transaction(1));

        await Assert.ThrowsAsync<IOException>(transactions.SyncAsync);
        await Assert.ThrowsAsync<IOException>(transactions.SyncAsync);
        Assert.Throws<IOException>(() => transactions.Save(Transaction(2)));
        isFull = false;
        await transactions.SyncAsync();

        Crash();
        Assert.Equal(1, Assert.Single(Load().Active).Number);
    }

    [Fact]
    public void Only_the_newest_finished_transactions_stay_and_no_running_one_leaves()
    {
        const int last = OcppLimits.TransactionsKept + 10;
        TransactionStore transactions = Load();
        for (int number = 1; number < last; number++)
        {
            transactions.SaveLater(Transaction(number) with { IsDone = number != 3 });
        }

        transactions.Save(Transaction(last).Finished());

        Assert.Equal(
            [3, .. Enumerable.Range(11, OcppLimits.TransactionsKept)],
            Load().At("evse").Select(each => each.Number));
        Assert.Equal(last + 1, Load().NextNumber);
    }

    [Fact]
    public void A_transaction_stays_lost_after_a_second_restore()
    {
        new TransactionStore(Records, first: 1_000, []).Save(Transaction(1_000));

        TransactionStore restored = new(Records, first: 2_000, []);

        Assert.Equal((true, false), (restored.IsLost("57"), restored.IsLost("-1")));
    }

    [Fact]
    public void Files_that_a_crash_brings_back_do_not_replace_their_newer_rows()
    {
        WriteFiles();
        Assert.Empty(new ReleasedFiles(_folder.Path, Records).Move());
        Assert.Equal(("5", 1), (Records.Read("meter-dc"), Load().Active.Single().Number));
        Load().Save(Transaction(1).Finished());
        Records.Write("meter-dc", "9");

        WriteFiles();
        Assert.Empty(new ReleasedFiles(_folder.Path, Records).Move());

        Assert.Equal(("9", false), (Records.Read("meter-dc"), Load().Active.Any()));
        Assert.False(Directory.Exists(Path.Combine(_folder.Path, TransactionRows.Folder)));

        void WriteFiles()
        {
            Write("meter-dc", "5");
            Write(
                TransactionRows.NameOf(1),
                JsonSerializer.Serialize(Transaction(1), ChargerJson.Default.OcppTransaction));
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("[null]")]
    [InlineData("{\"number\":")]
    public void A_damaged_file_of_any_kind_is_named_and_stays(string text)
    {
        string[] names =
        [
            "transactions/7.json", "ad-hoc/a.jsonl", "meter-dc", "pending.json", "expected.json",
            "held.json",
        ];
        string[] paths = Array.ConvertAll(names, name => Write(name, text));
        Write("transactions/.DS_Store", text);

        string[] damaged = new ReleasedFiles(_folder.Path, Records).Move();

        Assert.Equivalent(paths, damaged, strict: true);
        Assert.All(paths, path => Assert.Equal(text, File.ReadAllText(path)));
        Assert.Equal(8, new TransactionStore(Records, 1, damaged).NextNumber);
    }

    [Theory]
    [InlineData("other-file", "Stop the node, and run 'tomada recover'")]
    [InlineData(GatewayDatabase.CopyRequestName, "Move gateway.db* out")]
    public void A_changed_byte_is_reported_as_damage_with_the_next_step(string file, string step)
    {
        Write(file, "");
        Records.Write("meter-dc", "123456789");
        _store.Dispose();
        byte[] bytes = File.ReadAllBytes(StoredRecords.PathIn(_folder.Path));
        bytes[bytes.AsSpan().IndexOf("123456789"u8)]++;
        File.WriteAllBytes(StoredRecords.PathIn(_folder.Path), bytes);

        Assert.Contains(
            $"gateway.db is damaged. {step}", Assert.Throws<GatewayConfigException>(Open).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_gateway_moves_to_this_machine_only_while_the_database_is_closed()
    {
        Records.Write("meter-dc", "5");
        Write(GatewayDatabase.HostFileName, "another-machine");

        Assert.Contains(
            "previous machine", Assert.Throws<GatewayConfigException>(Open).Message,
            StringComparison.Ordinal);
        Assert.True(GatewayDatabase.IsRemote(_folder.Path));
        Crash();

        Assert.False(GatewayDatabase.IsRemote(_folder.Path));
        Assert.Equal("5", Records.Read("meter-dc"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_copy_brings_a_lost_or_older_database_up_to_date_and_leaves_a_newer_one(int seed)
    {
        Random random = new(seed);
        using TempDirectory other = new();
        using GatewayStore standby =
            new(Database.Open(other.Path, GatewayTables.Spec), TimeSpan.Zero);
        ChargerRecords active = Records;
        ChargerRecords restored = new(standby, active.Station);
        RecordCopy copy = CopyOf(active);
        TransactionStore transactions = new(active, 1, []);
        for (int step = 0; step < 40; step++)
        {
            transactions.Save(transactions.Active.Any() && random.Next(3) > 0
                ? transactions.Active.First() with { Connector = step, IsDone = step % 2 == 0 }
                : Transaction(transactions.NextNumber));
            string expected = Describe(transactions.At("evse"));

            Assert.Empty(copy.Restore());
            Assert.Equal(expected, Describe(Load().At("evse")));

            copy.Update(isWanted: true);
            Assert.Empty(CopyOf(restored).Restore());
            Assert.Equal(expected, Describe(new TransactionStore(restored, 1, []).At("evse")));
        }

        long syncs = _store.Syncs;
        copy.Update(isWanted: true);
        Assert.Equal(syncs, _store.Syncs);
        active.Write("meter-dc", "5");
        copy.Update(isWanted: false);
        Assert.False(File.Exists(Path.Combine(_folder.Path, RecordCopy.FileName)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("""{"revision":9,"records":{},"finished":[]}""")]
    public void A_damaged_copy_is_named_and_changes_no_row(string text)
    {
        Records.Write("meter-dc", "5");
        Write(RecordCopy.FileName, text);

        string damaged = Assert.Single(CopyOf(Records).Restore());

        Assert.Equal((text, "5"), (File.ReadAllText(damaged), Records.Read("meter-dc")));
    }

    [Fact]
    public void The_node_requests_copies_only_from_a_gateway_on_another_machine()
    {
        Write(GatewayDatabase.HostFileName, "another-machine");
        GatewayDatabase.RequestCopies(_folder.Path);
        Assert.True(GatewayDatabase.AreCopiesRequested(_folder.Path));

        Crash();
        GatewayDatabase.RequestCopies(_folder.Path);
        Assert.False(GatewayDatabase.AreCopiesRequested(_folder.Path));
    }

    private static OcppTransaction Transaction(int number) => new(
        number, $"{number % 3}", 1, "evse", "TAG", $"{number % 2}", $"{number % 4}",
        DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch)
    {
        Session = Guid.Empty,
        End = new(DateTimeOffset.UnixEpoch, 0, IsFault: false) { Key = $"{number % 5}" },
    };

    private static string Describe(IEnumerable<OcppTransaction?> all) =>
        string.Join(' ', all.Select(each => (each?.Number, each?.Connector, each?.IsDone)));

    private static void AssertFinds(List<OcppTransaction> all, TransactionStore store, string key)
    {
        Assert.Equal(Describe(all.Where(x => x.Key == key)), Describe(store.WithStartKey(key)));
        Assert.Equal(Describe(all.Where(x => x.End!.Key == key)), Describe(store.WithStopKey(key)));
        Assert.Equal(Describe(all.Where(x => x.Secret == key)), Describe(store.WithSecret(key)));
        Assert.Equal(Describe(all.Where(x => !x.IsDone)), Describe(store.Active));
        Assert.Equal(
            Describe([all.FindLast(x => x.Name == key)]),
            Describe([store.Find(key, isName: true)]));
    }

    private GatewayStore Open() => new(
        GatewayTables.Open(_folder.Path, new() { ConfigFile = "" }, why => Assert.Fail(why)),
        TimeSpan.Zero);

    private TransactionStore Load(string station = "cp-1") => new(new(_store, station), 1, []);

    private RecordCopy CopyOf(ChargerRecords rows) => new(_folder.Path, rows, TimeProvider.System);

    private void Crash()
    {
        _store.Dispose();
        _store = Open();
    }

    private string Write(string name, string text)
    {
        string path = Path.Combine(_folder.Path, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
