using System.Text;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Common;
using Tomada.Node.Devices;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Tests.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Shipping;

public sealed class ShippingTests : IAsyncDisposable
{
    private const int ChangesMax = 300;

    private readonly ShippingNode _node = new(ChangesMax);

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public void A_new_table_of_the_main_database_needs_a_decision() => Assert.Equal(
        [
            "agreement_steps", "cpo_fee_checks", "cpo_fee_place", "cpo_fees", "cpo_grants",
            "cpo_no_shows", "cpo_sessions", "cpo_standing", "cpo_tariffs", "data_gaps",
            "device_credentials",
            "device_log", "device_proofs", "device_replies", "device_reservations",
            "dispute_statements", "driver_app", "fault_reports", "last_restore", "leg_delays",
            "lost_times", "meter_keys", "partner_details", "partner_limits",
            "push_subscriptions", "restore_holds", "signed_values", "standing_offers",
            "station_watches",
        ],
        _node.Store.Read(db => ShippedTables.Of(db, StoreFile.Name)).Select(each => each.Name));

    [Fact]
    public void Every_essential_database_is_shipped() => Assert.Equal(
        Node.Backup.BackupClasses.Table
            .Where(each => each.Class == BackupClass.Essential)
            .Select(each => each.Pattern)
            .Where(Node.Backup.BackupClasses.IsDatabase)
            .Order(StringComparer.Ordinal),
        ShippedTables.Files.Order(StringComparer.Ordinal));

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_replay_gives_the_rows_and_files_of_the_last_shipment(int seed)
    {
        Random random = new(seed);
        _node.Write("ocpp/chargers/gone/key", "old");
        var backup = _node.BackUp();
        Directory.Delete(Path.Combine(_node.Data, "ocpp/chargers/gone"), recursive: true);
        using SqliteConnection staff = ShippingNode.Connect(_node.Data, Databases.Staff.FileName);
        staff.RunScript("CREATE TABLE t (a BLOB, b TEXT, c UNIQUE, PRIMARY KEY (a, b))");
        DateTimeOffset shipped = default;
        for (int step = 0; step < 120; step++)
        {
            Change(random, staff);
            shipped = step % 8 == 7 ? _node.Ship() : shipped;
        }

        List<string> expected = ShippingNode.Dump(_node.Data);
        _node.Registry.Enroll(DeviceKind.Car, "not-shipped");
        for (int replay = 0; replay < 2; replay++)
        {
            RestoreReport report = _node.Replay(backup);
            Assert.True(report.Record.IsComplete);
            Assert.Empty(report.Holds);
            Assert.Equal(
                shipped.ToUnixTimeMilliseconds(), report.Record.DataAt.ToUnixTimeMilliseconds());
            Assert.Equal(expected, ShippingNode.Dump(backup.Folder));
        }

        Assert.False(Directory.Exists(Path.Combine(backup.Folder, "ocpp/chargers/gone")));
    }

    [Fact]
    public void A_replay_knows_the_bank_files_that_were_written_after_the_backup()
    {
        var backup = _node.BackUp();
        foreach (string file in (string[])["first", "second"])
        {
            using (Node.Bank.BankJournal journal = new(_node.Data))
            {
                journal.AddFile(file, new(1), new DateOnly(2026, 12, 1), [1, 2], []);
                journal.Save();
            }

            _node.Ship();
        }

        _node.Replay(backup);

        using Node.Bank.BankJournal restored = new(backup.Folder);
        Assert.Equal(["first", "second"], restored.Files().Select(each => each.Id).Order());
    }

    [Fact]
    public void A_missing_target_is_reported_and_limits_the_change_log()
    {
        var backup = _node.BackUp();
        using Shipment shipment = _node.Open(_node.Data);
        EventShipper shipper = new(_node.Target, () => shipment, _node.Wall, NullLogger.Instance);
        shipper.ShipOnce(shipment);
        Directory.Move(_node.Target, _node.Target + "-away");
        CardWorld.ImportCsv(_node.Cards, "id\n" + string.Join(
            '\n', Enumerable.Range(0, 10 * ChangesMax).Select(number => $"04AA{number:X8}")));
        shipper.ShipOnce(shipment);
        Assert.Empty(shipper.Check());
        _node.Wall.Advance(ShippingLimits.LagMax + ShippingLimits.Period);
        HealthFinding finding = Assert.Single(shipper.Check());
        Assert.Equal(HealthCodes.ShippingBehind, finding.Code);
        Assert.Contains("does not exist", finding.Message, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_node.Target));
        using SqliteConnection cards = ShippingNode.Connect(_node.Data, Databases.Cards.FileName);
        Assert.InRange(cards.Number("SELECT count(*) FROM shipping_changes"), 1, 2 * ChangesMax);

        Directory.Move(_node.Target + "-away", _node.Target);
        shipper.ShipOnce(shipment);
        Assert.Empty(shipper.Check());
        _node.Replay(backup);
        Assert.Equal(ShippingNode.Dump(_node.Data), ShippingNode.Dump(backup.Folder));
    }

    [Theory]
    [InlineData("missing", "is missing")]
    [InlineData("truncated", "is truncated, modified")]
    [InlineData("modified", "is truncated, modified")]
    [InlineData("repeated", "from another place")]
    [InlineData("headless", "head is missing or damaged")]
    public void A_damaged_segment_ends_the_replay_and_suspends_the_devices(string how, string why)
    {
        var backup = _node.BackUp();
        _node.Registry.Enroll(DeviceKind.Car, "ana");
        _node.Ship();
        _node.Registry.Enroll(DeviceKind.Station, "posto");
        DateTimeOffset intact = _node.Ship();
        _node.Registry.Revoke(DeviceKind.Car, "ana");
        _node.Ship();
        string last = Path.Combine(_node.Generation, EventTarget.SegmentName(2));
        byte[] bytes = File.ReadAllBytes(last);
        File.Delete(last);
        byte[]? damaged = how switch
        {
            "truncated" => bytes[..^1],
            "modified" => [.. bytes[..50], (byte)(bytes[50] ^ 1), .. bytes[51..]],
            "repeated" => File.ReadAllBytes($"{_node.Generation}/{EventTarget.SegmentName(1)}"),
            _ => null,
        };
        if (damaged is not null)
        {
            File.WriteAllBytes(last, damaged);
        }

        if (how == "headless")
        {
            File.Delete(Path.Combine(_node.Generation, EventTarget.HeadName));
        }

        RestoreReport report = _node.Replay(backup);
        Assert.Contains(why, report.Problem, StringComparison.Ordinal);
        Assert.Equal(
            intact.ToUnixTimeMilliseconds(), report.Record.DataAt.ToUnixTimeMilliseconds());
        Assert.Equal([new(HoldKind.Station, "posto"), new(HoldKind.Car, "ana")], report.Holds);
    }

    [Fact]
    public async Task Missing_foreign_and_outdated_events_are_rejected()
    {
        var backup = _node.BackUp();
        AssertRejected(backup, "has no shipped events");
        await using ShippingNode other = new();
        other.Ship();
        Directory.Move(other.Generation, $"{_node.Target}/{Path.GetFileName(other.Generation)}");
        AssertRejected(backup, "belong to another node");
        _node.Ship();
        _node.Wall.Advance(ShippingLimits.Period);
        AssertRejected(_node.BackUp(), "is newer");
        Assert.Equal(2, Directory.GetDirectories(_node.Target).Length);
        foreach (string folder in Directory.GetDirectories(_node.Target))
        {
            File.WriteAllText(Path.Combine(folder, EventTarget.SegmentName(0)), "torn");
        }

        AssertRejected(backup, "00000000.events is truncated");
    }

    [Fact]
    public void An_outdated_copy_that_ships_last_does_not_replace_the_events()
    {
        _node.Registry.Enroll(DeviceKind.Car, "ana");
        _node.Ship();
        var (copy, backup) = (_node.BackUp(), _node.BackUp());
        _node.Registry.Revoke(DeviceKind.Car, "ana");
        _node.Ship();
        _node.Wall.Advance(TimeSpan.FromMinutes(1));
        using Shipment outdated = _node.Open(copy.Folder);
        outdated.Run();
        _node.Replay(backup);
        Assert.Equal(ShippingNode.Dump(_node.Data), ShippingNode.Dump(backup.Folder));
    }

    [Fact]
    public void An_outdated_copy_that_ships_last_does_not_unblock_a_card()
    {
        _node.Cards.Add(new("04AABBCC"));
        _node.Ship();
        var (copy, backup) = (_node.BackUp(), _node.BackUp());
        _node.Cards.Own.Block(CardFilter.OfId("04AABBCC"));
        _node.Ship();
        _node.Wall.Advance(TimeSpan.FromMinutes(1));
        using Shipment outdated = _node.Open(copy.Folder);
        outdated.Run();
        _node.Replay(backup);
        Assert.Equal(ShippingNode.Dump(_node.Data), ShippingNode.Dump(backup.Folder));
    }

    [Fact]
    public void The_machine_from_before_a_restore_does_not_bring_a_revoked_car_back()
    {
        _node.Registry.Enroll(DeviceKind.Car, "ana");
        _node.Registry.Enroll(DeviceKind.Car, "bia");
        var (restored, backup) = (_node.BackUp(), _node.BackUp());
        _node.Ship();
        _node.Replay(restored);
        using (NodeStore store = NodeHost.OpenStore(restored.Folder))
        {
            new DeviceStore(store).RemoveCredential("car/ana");
        }

        _node.Wall.Advance(TimeSpan.FromMinutes(1));
        using Shipment shipment = _node.Open(restored.Folder);
        shipment.Run();

        // The restored node fails, and the old machine runs until its peers fence it off.
        _node.Restart();
        _node.Registry.Enroll(DeviceKind.Car, "caio");
        _node.Ship();
        RestoreReport report = _node.Replay(backup);
        Assert.Equal([new(HoldKind.Car, "bia")], report.Holds);
        Assert.Contains("another copy of the node", report.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void An_older_restored_node_neither_outranks_nor_deletes_the_events_that_it_lacks()
    {
        _node.Registry.Enroll(DeviceKind.Car, "ana");
        var (restored, backup) = (_node.BackUp(), _node.BackUp());
        _node.Registry.Revoke(DeviceKind.Car, "ana");
        _node.Ship();
        string events = _node.Generation;

        LocalRestore.Run(restored.Folder, restored.At, null, review: false, (_, _, _) => { });
        AssertKeptAndChosen(events, restored.Folder, backup);
        Assert.Empty(_node.Replay(backup).Holds);
    }

    [Fact]
    public void An_empty_node_neither_outranks_nor_deletes_the_events_that_it_lacks()
    {
        var backup = _node.BackUp();
        _node.Registry.Enroll(DeviceKind.Car, "ana");
        _node.Ship();

        AssertKeptAndChosen(_node.Generation, _node.CopyKeys(), backup);
        Assert.Equal([new(HoldKind.Car, "ana")], _node.Replay(backup).Holds);
    }

    [Fact]
    public void The_position_and_not_the_clock_orders_a_backup_and_its_events()
    {
        _node.Ship();
        string first = _node.Generation;
        var backup = _node.BackUp() with { At = _node.Wall.GetUtcNow().AddYears(1) };
        _node.Registry.Enroll(DeviceKind.Car, "ana");
        _node.Ship();
        RestartWithoutPlace();
        _node.Registry.Revoke(DeviceKind.Car, "ana");
        _node.Ship();

        Assert.False(LocalRestore.Run(
            backup.Folder, backup.At, first, review: false, (_, _, _) => { }).Record.IsComplete);
        Assert.True(_node.Replay(backup).Record.IsComplete);
        _node.Registry.Enroll(DeviceKind.Car, "bia");
        AssertRejected(_node.BackUp() with { At = DateTimeOffset.UnixEpoch }, "is newer");
    }

    [Fact]
    public void A_backup_from_before_a_key_replacement_gets_no_new_key_from_the_events()
    {
        CompanyId company = _node.Registry.Company;
        NodeKeys.Create(_node.Data, company, _node.Wall).Dispose();
        var stolen = _node.BackUp();
        ReplacementKeys.Prepare(_node.Data, company, "name", _node.Wall);
        _node.Ship();
        RestartWithoutPlace();
        _node.Ship();
        ReplacementKeys.Switch(_node.Data);
        var backup = _node.BackUp();
        _node.Ship();

        Assert.False(_node.Replay(stolen).Record.IsComplete);
        Assert.True(NodeKeys.HaveDifferentIdentities(_node.Data, stolen.Folder));
        Assert.False(ReplacementKeys.Exist(stolen.Folder));
        Assert.True(_node.Replay(backup).Record.IsComplete);
        _node.Wall.Advance(2 * ShippingLimits.GenerationAge);
        _node.Ship();
        Assert.Single(Directory.GetDirectories(_node.Target));
    }

    [Fact]
    public void An_erased_car_leaves_the_shipped_files_and_the_change_log_within_two_days()
    {
        const string Car = "ana-souza";
        _node.Ship();
        _node.Registry.Enroll(DeviceKind.Car, Car);
        _node.Ship();
        RestartWithoutPlace();
        _node.Ship();
        _node.Registry.Revoke(DeviceKind.Car, Car);
        Assert.Equal(Erasure.Done, _node.Registry.Erase(Car, _ => false));
        _node.Ship();
        Assert.True(IsShipped(Car));
        Assert.DoesNotContain(
            ShippedPaths(), path => File.ReadAllText(path).Contains(Car, StringComparison.Ordinal));

        _node.Wall.Advance(2 * ShippingLimits.GenerationAge);
        _node.Ship();
        Assert.False(IsShipped(Car));
        Assert.Equal(0, _node.Store.Read(db =>
            db.Number("SELECT count(*) FROM shipping_changes WHERE k1 = ?1", $"car/{Car}")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_erasure_forgets_its_keys_and_still_reaches_the_target(bool isInTime)
    {
        const string Car = "ana-souza";
        _node.Registry.Enroll(DeviceKind.Car, Car);
        _node.Ship();
        var backup = _node.BackUp();
        _node.Registry.Revoke(DeviceKind.Car, Car);
        _node.Registry.Erase(Car, _ => false);
        if (isInTime)
        {
            _node.Ship();
        }

        Task forgotten = ChangeLog.ForgetKeysAsync(
            _node.Store.Database, Car, $"car/{Car}", _node.Wall,
            TestContext.Current.CancellationToken);
        _node.Wall.Advance(ShippingLimits.ErasedKeysKept);
        await forgotten;
        Assert.Equal(0, _node.Store.Read(db =>
            db.Number("SELECT count(*) FROM shipping_changes WHERE k1 = ?1", $"car/{Car}")));
        _node.Ship();
        _node.Replay(backup);
        Assert.Equal(ShippingNode.Dump(_node.Data), ShippingNode.Dump(backup.Folder));
    }

    [Fact]
    public void A_suspended_device_needs_a_confirmation_or_a_new_credential()
    {
        CompanyId company = _node.Registry.Company;
        string stolen = _node.Registry.Enroll(DeviceKind.Car, "ana");
        _node.Registry.IssueToken(DeviceKind.Car, "bia");
        _node.Cards.Add(new("04AABBCC"));
        var backup = _node.BackUp();
        _node.Ship();
        Assert.Equal(3, _node.Replay(backup, review: true).Holds.Count);
        using (NodeStore store = NodeHost.OpenStore(backup.Folder))
        {
            using DeviceRegistry registry = new(company, new(store), backup.Folder, _node.Wall);
            Assert.Null(registry.LoginOf(new(company, DeviceKind.Car, "ana")));
            string token = registry.IssueToken(DeviceKind.Car, "ana");
            Assert.Null(registry.Authenticate("car/ana", stolen));
            Assert.False(registry.IsHeld(registry.Authenticate("car/ana", token)!.Device));
            Assert.False(store.Read(ChangeLog.IsInstalled));
        }

        using NodeStore again = NodeHost.OpenStore(backup.Folder);
        Assert.Equal([new(HoldKind.Car, "bia"), new(HoldKind.Cards)], again.Holds.All);
    }

    /// <summary>The next shipment begins a generation, and keeps the earlier one.</summary>
    private void RestartWithoutPlace()
    {
        File.Delete(Path.Combine(_node.Data, ShippedPlace.FileName));
        _node.Restart();
    }

    private void AssertKeptAndChosen(string events, string other, (string, DateTimeOffset) backup)
    {
        using Shipment shipment = _node.Open(other);
        EventShipper shipper = new(_node.Target, () => shipment, _node.Wall, NullLogger.Instance);
        shipper.ShipOnce(shipment);
        _node.Wall.Advance(3 * ShippingLimits.GenerationAge);
        shipper.ShipOnce(shipment);
        Assert.StartsWith(
            events, Assert.Single(shipper.CheckDiverged()).Message, StringComparison.Ordinal);

        RestoreReport report = _node.Replay(backup);
        Assert.Equal(events, report.Events);
        Assert.False(report.Record.IsComplete);
    }

    private void Change(Random random, SqliteConnection staff)
    {
        string name = $"n{random.Next(4)}";
        string card = $"04AABB0{random.Next(6)}";
        string journal = $"ocpp/chargers/{name}/journal";
        Action[] changes =
        [
            () => _node.Registry.Enroll(DeviceKind.Car, name),
            () => _node.Registry.IssueToken(DeviceKind.Station, name),
            () => _node.Registry.Revoke(DeviceKind.Car, name),
            () => _node.Registry.Erase(name, _ => false),
            () => _node.Devices.PutReservation(
                $"car/{name}", MessageId.Parse($"{Guid.CreateVersion7()}"), [1, 2]),
            () => CardWorld.ImportCsv(_node.Cards, $"id\n{card}"),
            () => _node.Cards.Own.Block(CardFilter.OfId(card)),
            () => _node.Cards.Own.Remove(CardFilter.OfId(card)),
            () => _node.Cards.Sent.EraseRemovedIds(),
            () => _node.Write(journal, $"{random.Next(10)}"),
            () => _node.Write("accounts.json", name),
            _node.Restart,
            () => File.Delete(Path.Combine(_node.Data, "accounts.json")),
            () => staff.Execute(
                "INSERT OR REPLACE INTO t VALUES (x'01', ?1, ?2)", name, random.Next(3) / 2.0),
            () => staff.Execute("UPDATE OR IGNORE t SET b = ?1 WHERE b > ?1", name),
        ];
        changes[random.Next(changes.Length)]();
    }

    private string[] ShippedPaths() =>
        Directory.GetFiles(_node.Target, "*.events", SearchOption.AllDirectories);

    private bool IsShipped(string text) => ShippedPaths().Any(path =>
        EventKey.Load(_node.Data).Read(path, (_, events) => events
            .SelectMany(each =>
                (each as ShippedEvent.Row)?.Values ?? (each as ShippedEvent.RowDeleted)?.Key ?? [])
            .Select(value => value is byte[] bytes ? Encoding.UTF8.GetString(bytes) : $"{value}")
            .Any(value => value.Contains(text, StringComparison.Ordinal))));

    private void AssertRejected((string, DateTimeOffset) backup, string why) => Assert.Contains(
        why, Assert.Throws<UserException>(() => _node.Replay(backup)).Message,
        StringComparison.Ordinal);
}
