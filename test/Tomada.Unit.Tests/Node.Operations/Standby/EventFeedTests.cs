using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Hosting;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;

namespace Tomada.Node.Operations.Tests.Standby;

public sealed class EventFeedTests : IAsyncDisposable
{
    private readonly ShippingNode _active = new();
    private readonly EventFeed _feed;
    private readonly string _standby;
    private readonly NodeStore _store;
    private CopiedPlaces _places = new();
    private string? _cursor;
    private bool _canListFiles = true;
    private bool _hasGateway;

    public EventFeedTests()
    {
        _feed = new EventFeed(_active.Data, _active.Wall) { ChangesMax = 10 };
        _standby = _active.BackUp().Folder;
        _store = NodeHost.OpenStore(_standby);
    }

    private EventsRequest Request => new(
        0, _cursor, History: HistoryRecord.Inspect(_standby).Tip.ToString(),
        Places: _places.ToDictionary(), HasGateway: _hasGateway);

    private string SegmentPath => Path.Combine(_standby, EventReceiver.FileName);

    public async ValueTask DisposeAsync()
    {
        _feed.Dispose();
        _store.Dispose();
        await _active.DisposeAsync();
    }

    [Fact]
    public void A_lost_response_is_sent_again_and_a_repeated_segment_changes_nothing()
    {
        Assert.Equal(0, Copy()!.Number);
        Enroll("ana");
        _active.Write("accounts.json", "{}");
        Assert.True(Download());
        Enroll("bruno");

        Assert.Equal(1, Copy()!.Number);
        AssertEqual();
        Apply();
        AssertEqual();
    }

    [Theory]
    [InlineData("empty")]
    [InlineData("older")]
    [InlineData("without cards.db")]
    public void A_node_that_lacks_a_change_of_the_standby_sends_it_nothing(string how)
    {
        Copy();
        string older = _active.BackUp().Folder;
        Enroll("ana");
        _active.Cards.Add(new("04AABBCC"));
        Copy();
        string source = how switch
        {
            "empty" => _active.CopyKeys(),
            "older" => older,
            _ => _active.BackUp().Folder,
        };
        if (how == "without cards.db")
        {
            File.Delete(Path.Combine(source, Databases.Cards.FileName));
        }

        using Shipment started = _active.Open(source);
        started.Run();
        using SqliteConnection db = ShippingNode.Connect(source, StoreFile.Name);
        db.Execute(
            "INSERT INTO restore_holds (kind, id) VALUES (1, 'a'), (1, 'b'), (1, 'c'), (1, 'd')");
        using EventFeed feed = new(source, _active.Wall);

        Assert.Throws<PairRejectedException>(() => feed.Read(Request, CancellationToken.None));
        _active.Restart();
        _feed.Dispose();
        Assert.Equal(EventFeed.Changes, Copy()!.Number);
        AssertEqual();
    }

    [Fact]
    public void A_database_that_is_damaged_while_the_node_runs_stops_the_copy_and_the_shipping()
    {
        Copy();
        Directory.CreateDirectory(Path.Combine(_active.Data, Revision.FolderName));

        Revision.NoteDamage(Path.Combine(_active.Data, Databases.Bank.FileName));
        Enroll("ana");

        Assert.Throws<PairRejectedException>(() => Download());
        using Shipment shipment = _active.Open(_active.Data);
        Assert.Contains("bank.db", Assert.Throws<IOException>(() => shipment.Run()).Message);
    }

    [Fact]
    public void A_delayed_request_cannot_acknowledge_changes_that_the_standby_lacks()
    {
        Copy();
        string? earlier = _cursor;
        Enroll("ana");
        Copy();
        Enroll("bruno");
        _feed.Read(new EventsRequest(0, earlier), CancellationToken.None).File!.Dispose();

        Copy();
        AssertEqual();
    }

    [Theory]
    [InlineData(1, 24)]
    [InlineData(300, 0)]
    public void Changes_that_left_the_log_arrive_in_a_full_copy(int changes, int hours)
    {
        Copy();
        AddHolds("station", changes);
        _active.Wall.Advance(TimeSpan.FromHours(hours));

        Assert.Contains(StoreFile.Name, CopyAndListWhole());
        AssertEqual();
    }

    [Theory]
    [InlineData("active")]
    [InlineData("standby")]
    [InlineData("day")]
    public void A_restart_or_a_new_day_copies_no_database_again(string what)
    {
        _active.Write("ocpp/chargers/cp-1/key", "key");
        Copy();
        for (int hour = 0; hour < (what == "day" ? 30 : 1); hour++)
        {
            Enroll($"car-{hour}");
            _active.Cards.Add(new($"04AABB{hour:00}"));
            File.Delete(Path.Combine(_active.Data, "ocpp/chargers/cp-1/key"));
            _active.Wall.Advance(TimeSpan.FromHours(1));
            Restart(what);
            _active.Ship();

            Assert.Empty(CopyAndListWhole());
            AssertEqual();
        }
    }

    [Theory]
    [InlineData("active", true)]
    [InlineData("standby", true)]
    [InlineData("active", false)]
    public void After_a_restart_a_standby_that_lists_its_files_gets_only_those_that_differ(
        string node, bool canListFiles)
    {
        _canListFiles = canListFiles;
        foreach (string station in (string[])["same", "changed", "removed", "damaged"])
        {
            _active.Write($"ocpp/chargers/{station}/key", "old");
        }

        Copy();
        Restart(node);
        _active.Write("ocpp/chargers/changed/key", "new");
        Directory.Delete($"{_active.Data}/ocpp/chargers/removed", recursive: true);
        File.WriteAllText($"{_standby}/ocpp/chargers/damaged/key", "odd");
        Copy();

        Assert.Equal(
            canListFiles ? 2 : ShippedFiles.List(_active.Data).Count(),
            EventKey.Load(_standby).Read(
                SegmentPath, (_, events) => events.OfType<ShippedEvent.FileContent>().Count()));
        Assert.False(Directory.Exists($"{_standby}/ocpp/chargers/removed"));
        AssertEqual();
    }

    [Fact]
    public void An_erased_car_leaves_the_change_log_within_a_day()
    {
        Copy();
        Enroll("ana");
        _active.Registry.Revoke(DeviceKind.Car, "ana");
        _active.Registry.Erase("ana", _ => false);
        Assert.NotEqual(0, CountKeys());
        for (int hour = 0; hour < 24; hour++)
        {
            Copy();
            _active.Wall.Advance(TimeSpan.FromHours(1));
            Restart("active");
        }

        Copy();
        Assert.Equal(0, CountKeys());
        AssertEqual();

        long CountKeys() => _active.Store.Read(
            db => db.Number("SELECT count(*) FROM shipping_changes WHERE k1 = 'car/ana'"));
    }

    /// <summary>The history misses this, because the other database has gone further.</summary>
    [Fact]
    public void A_database_that_lost_its_last_change_is_copied_again_although_numbers_repeat()
    {
        Copy();
        using SqliteConnection own = ShippingNode.Connect(_active.Data, Databases.Cards.FileName);
        long before = ChangeLog.Count(own);
        own.Execute("INSERT INTO lists VALUES ('br-bbb', 1, 1, 1, 0, NULL, 0, 0)");
        Copy();
        own.Execute("DELETE FROM lists");
        own.Execute("DELETE FROM shipping_changes WHERE number > ?1", before);
        own.Execute("INSERT INTO lists VALUES ('br-ccc', 1, 1, 1, 0, NULL, 0, 0)");
        Restart("active");

        Assert.Equal([Databases.Cards.FileName], CopyAndListWhole());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_damaged_database_of_the_standby_is_copied_again(bool isRunning)
    {
        _active.Cards.Add(new("04AABBCC"));
        Copy();
        using (FileStream file = File.OpenWrite(Path.Combine(_standby, Databases.Cards.FileName)))
        {
            file.Position = 8_192;
            file.Write(new byte[4_096]);
        }

        Restart(isRunning ? "nothing" : "standby");
        if (isRunning)
        {
            _places.ForgetDamaged(_standby, CancellationToken.None);
            _cursor = _places.HasDamage ? null : _cursor;
        }

        Assert.Equal([Databases.Cards.FileName], CopyAndListWhole());
        Assert.False(_places.HasDamage);
        AssertEqual();
    }

    [Fact]
    public void The_daily_check_finds_a_database_that_was_deleted()
    {
        Copy();
        SqliteFiles.Delete(Path.Combine(_standby, Databases.Cards.FileName));

        Assert.Equal(
            [Databases.Cards.FileName], _places.ForgetDamaged(_standby, CancellationToken.None));
    }

    [Fact]
    public void A_standby_that_has_begun_a_forced_takeover_gets_a_full_copy()
    {
        Copy();
        using (SqliteConnection main = ShippingNode.Connect(_standby, StoreFile.Name))
        using (SqliteConnection copy = ShippingNode.Connect(_standby, Databases.Cards.FileName))
        {
            ChangeLog.LeavePlace(main);
            copy.Execute("INSERT INTO lists VALUES ('br-bbb', 1, 1, 1, 0, NULL, 0, 0)");
        }

        Restart("standby");

        Assert.Equal(EventFeed.FullCopy, Copy()!.Number);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_standby_is_equal_after_any_restarts_and_lost_or_older_files(int seed)
    {
        Random random = new(seed);
        string cards = Path.Combine(_standby, Databases.Cards.FileName);
        Copy();
        byte[] olderCards = File.ReadAllBytes(cards);
        Action<int>[] steps =
        [
            step => Enroll($"car-{step}"),
            step => _active.Cards.Add(new($"04AABB{step:00}")),
            step => AddHolds($"station-{step}", random.Next(300)),
            _ => _active.Store.Write(db => db.Execute("DELETE FROM restore_holds")),
            step => _active.Write($"ocpp/chargers/cp-{step % 3}/key", $"{step}"),
            _ => _active.Wall.Advance(TimeSpan.FromHours(random.Next(30))),
            _ => _active.Ship(),
            _ => Download(),
            _ => Restart("active"),
            _ => Restart("standby"),
            _ => olderCards = File.Exists(cards) ? File.ReadAllBytes(cards) : olderCards,
            _ => Stopped(() => File.WriteAllBytes(cards, olderCards)),
            _ => Stopped(() => SqliteFiles.Delete(cards)),
        ];
        for (int step = 0; step < 60; step++)
        {
            steps[random.Next(steps.Length)](step);
            if (step % 3 == 2)
            {
                Copy();
                AssertEqual();
            }
        }

        void Stopped(Action change)
        {
            change();
            Restart("standby");
        }
    }

    [Fact]
    public void Other_members_card_lists_arrive_with_exact_counts_beside_shipping_to_a_directory()
    {
        Copy();
        _active.Ship();
        Copy();
        using SqliteConnection own = ShippingNode.Connect(_active.Data, Databases.Cards.FileName);
        own.Execute("INSERT INTO lists VALUES ('br-bbb', 1, 1, 1, 0, NULL, 0, 0)");
        Assert.Equal(1, Copy()!.Number);
        own.Execute(
            "INSERT INTO listed VALUES ('CARD', 'br-bbb', x'01', 1, 1, NULL, 0, 1, 1, NULL)");
        Assert.Equal(1, Copy()!.Number);
        Apply();

        using SqliteConnection copy = ShippingNode.Connect(_standby, Databases.Cards.FileName);
        Assert.Equal(1, copy.Number("SELECT count(*) FROM listed"));
        Assert.Equal(2, copy.Number("SELECT card_count + conflict_count FROM lists"));
    }

    [Fact]
    public void A_full_copy_removes_old_files_but_not_those_of_this_machine()
    {
        _active.Write("tomada.json", "active");
        _active.Write("ocpp/gateway.json", "stale");
        Directory.CreateDirectory(Path.Combine(_standby, "ocpp"));
        string[] own = ["tomada.json", "ocpp/gateway.json", "ocpp/journal"];
        foreach (string path in own.Append("keys/voting.next.seed"))
        {
            File.WriteAllText(Path.Combine(_standby, path), "own");
        }

        Assert.True(Download());
        Apply("ocpp");

        Assert.All(own, path => Assert.Equal("own", File.ReadAllText($"{_standby}/{path}")));
        Assert.False(File.Exists(Path.Combine(_standby, "keys/voting.next.seed")));
    }

    [Fact]
    public void A_row_that_was_replaced_and_then_deleted_leaves_the_standby()
    {
        using SqliteConnection own = ShippingNode.Connect(_active.Data, Databases.Cards.FileName);
        own.Execute("CREATE TABLE t (number INTEGER PRIMARY KEY, id TEXT UNIQUE)");
        own.Execute("INSERT INTO t VALUES (1, 'ana')");
        Copy();
        own.Execute("INSERT OR REPLACE INTO t VALUES (2, 'ana')");
        own.Execute("DELETE FROM t");

        Assert.Equal(1, Copy()!.Number);
        AssertEqual();
    }

    [Fact]
    public void A_backup_of_the_standby_does_not_block_the_next_segment()
    {
        Copy();
        using DatabaseSnapshot backup = new(_standby, ShippedTables.In(_standby));
        using SqliteConnection own = ShippingNode.Connect(_active.Data, Databases.Cards.FileName);
        own.Execute("INSERT INTO lists VALUES ('br-bbb', 1, 1, 1, 0, NULL, 0, 0)");

        Assert.Equal(1, Copy()!.Number);
    }

    [Fact]
    public void The_standby_skips_the_OCPP_transaction_numbers_that_a_restore_skipped()
    {
        const string First = "ocpp/chargers/cp-1/first-transaction";
        _active.Write("ocpp/chargers/cp-1/key", "key");
        RestoredNumbers.Skip(Path.Combine(_active.Data, "ocpp"), _active.Wall.GetUtcNow());
        Copy();

        Assert.Equal(
            File.ReadAllText($"{_active.Data}/{First}"), File.ReadAllText($"{_standby}/{First}"));
    }

    /// <summary>
    /// An upgraded standby inserts the rows of the previous release into its migrated node.db, so a
    /// new migration never sees them. Read "Versions" in docs/internals/handover.md before you
    /// change this list.
    /// </summary>
    [Fact]
    public void Each_migration_of_the_main_database_was_checked_against_an_older_active_node() =>
        Assert.Equal(
            [
                "agreements 1", "core 3", "cpo 12", "devices 6", "disputes 1", "driver-app 1",
                "evidence 1", "heads 1", "offers 1", "partners 1", "restore 4", "signed-values 1",
            ],
            _store.Read(db => db.Select(
                "SELECT name || ' ' || version FROM parts ORDER BY 1", row => row.GetString(0))));

    [Fact]
    public void A_truncated_segment_leaves_the_databases_as_they_were()
    {
        Copy();
        List<string> before = ShippingNode.Dump(_standby);
        _active.Store.Write(db => db.Execute(
            "INSERT INTO restore_holds VALUES (1, ?1, NULL)", new string('x', 200_000)));
        (_cursor, _places) = (null, new());
        Download();
        File.WriteAllBytes(SegmentPath, File.ReadAllBytes(SegmentPath)[..^1]);

        Assert.Throws<InvalidDataException>(() => Apply());
        Assert.Equal(before, ShippingNode.Dump(_standby));
    }

    [Theory]
    [InlineData(0, true, true)]
    [InlineData(0, false, false)]
    [InlineData(1, true, false)]
    public void The_voting_key_stays_valid_only_with_every_vote_and_every_block(
        long height, bool hasAllVotes, bool isValid)
    {
        Assert.Equal(isValid, _store.Write(db =>
        {
            VotingState.Forfeit(db);
            return VotingState.Accept(db, new HandoverTerms(height, hasAllVotes, null));
        }));
        Assert.Equal(isValid, _store.ReadMeta(Salvage.VotesLostKey) is null);
    }

    [Fact]
    public void A_node_that_had_lost_its_votes_does_not_hand_over_a_valid_key()
    {
        _active.Store.Write(new StoreBatch { Meta = [new(Salvage.VotesLostKey, [1])] });
        VotingState.Release(_active.Data, "ticket", () => NodeStore.OpenFile(_active.Data, []));
        Assert.False(_active.Store.Read(db => VotingState.ReadTerms(db, "ticket")).HasAllVotes);
    }

    [Fact]
    public void The_gateways_database_is_copied_and_resumes_outside_the_data_history()
    {
        Copy();
        WriteGateway(_active.Data, "first");
        Assert.Equal([GatewayDatabase.Name], CopyAndListWhole());
        string history = $"{HistoryRecord.Inspect(_active.Data)}";

        WriteGateway(_active.Data, "second");
        Restart("standby");

        Assert.Empty(CopyAndListWhole());
        Assert.Contains("probe second", ShippingNode.Dump(_standby));
        Assert.Equal(history, $"{HistoryRecord.Inspect(_active.Data)}");
        Assert.Equal(history, $"{HistoryRecord.Inspect(_standby)}");
    }

    [Fact]
    public void The_database_of_a_gateway_at_the_standby_is_left_alone()
    {
        WriteGateway(_active.Data, "active");
        WriteGateway(_standby, "own");
        Download();
        Apply(foreign: GatewayDatabase.Folder);

        _hasGateway = true;
        WriteGateway(_active.Data, "later");
        Assert.Empty(CopyAndListWhole());

        Assert.Equal(
            ["probe own"],
            ShippingNode.Dump(_standby).FindAll(each => each.Split(' ')[0] == "probe"));
    }

    private static void WriteGateway(string data, string text)
    {
        Directory.CreateDirectory(Path.Combine(data, GatewayDatabase.Folder));
        using Database gateway = Database.Open(
            data, GatewayDatabase.Spec.WithSteps("CREATE TABLE probe (text TEXT PRIMARY KEY);"));
        gateway.Write(db => db.Execute("INSERT INTO probe VALUES (?1)", text));
    }

    private void Enroll(string car) => _active.Registry.Enroll(DeviceKind.Car, car);

    private void AddHolds(string name, int count) => _active.Store.Write(db => Enumerable
        .Range(0, count)
        .Sum(at => db.Execute("INSERT INTO restore_holds VALUES (1, ?1, NULL)", $"{name}-{at}")));

    private void Restart(string node)
    {
        if (node == "active")
        {
            _feed.Dispose();
            _active.Restart();
        }
        else if (node == "standby")
        {
            (_cursor, _places) = (null, CopiedPlaces.Load(_standby));
        }
    }

    /// <summary>Applies a segment, and returns the databases of which it has all rows.</summary>
    private string[] CopyAndListWhole()
    {
        Assert.True(Download());
        string[] whole = EventKey.Load(_standby).Read(SegmentPath, (_, events) => events
            .OfType<ShippedEvent.Table>()
            .Where(each => each is { IsFull: true, Shape.Name: not ChangeLog.PlaceTable })
            .Select(each => each.Database).Distinct().ToArray());
        Apply();
        return whole;
    }

    private void AssertEqual() =>
        Assert.Equal(ShippingNode.Dump(_active.Data), ShippingNode.Dump(_standby));

    private SegmentHeader? Copy() => Download() ? Apply() : null;

    private Segment Read()
    {
        EventsRequest request = Request with { CanListFiles = _canListFiles };
        try
        {
            return _feed.Read(request, CancellationToken.None);
        }
        catch (PairRejectedException rejected) when (rejected.Message == EventFeed.FilesWantedText)
        {
            return _feed.Read(EventReceiver.ListFiles(_standby, request), CancellationToken.None);
        }
    }

    private bool Download()
    {
        using FileStream? segment = Read().File;
        if (segment is not null)
        {
            using FileStream file = File.Create(SegmentPath);
            segment.Position = 0;
            segment.CopyTo(file);
        }

        return segment is not null;
    }

    private SegmentHeader Apply(params string[] foreign)
    {
        SegmentHeader header =
            _store.Write(db => EventReceiver.Apply(_standby, db, foreign, _places));
        _cursor = header.Generation;
        return header;
    }
}
