using Tomada.DeviceApi;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>A company forgets one car, and nothing else.</summary>
public sealed class ErasureTests : IDisposable
{
    private const string Said = "position";

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly MessageId _asked = new(Guid.CreateVersion7());
    private readonly NodeStore _store;
    private readonly DeviceStore _devices;
    private readonly DeviceRegistry _registry;

    public ErasureTests()
    {
        _store = NodeStore.Open(_folder, DeviceStore.Extension);
        _devices = new DeviceStore(_store);
        _registry = new DeviceRegistry(BrokerWorld.Company, _devices, _folder, TimeProvider.System);
    }

    private static Timestamp Now => new(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());

    public void Dispose()
    {
        _registry.Dispose();
        _store.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public void A_request_for_a_new_secret_does_not_undo_a_revocation()
    {
        string first = _registry.Enroll(DeviceKind.Car, "ana");
        string second = _registry.RenewSecret("ana", first)!;
        Assert.Null(_registry.RenewSecret("ana", first));
        Assert.True(_registry.Revoke(DeviceKind.Car, "ana"));

        Assert.Null(_registry.RenewSecret("ana", second));
        Assert.Empty(_registry.Credentials);
    }

    [Fact]
    public void Nothing_leads_from_an_erased_car_to_its_trips_and_no_rebuild_brings_it_back()
    {
        (TripId erased, TripId kept) = (Drive("ana"), Drive("bia"));
        _registry.Revoke(DeviceKind.Car, "ana");

        Assert.Equal(Erasure.Done, _registry.Erase("ana", _ => false));

        (Digest before, Digest after, _) = _devices.Rebuild();
        Assert.Equal(before, after);
        Assert.Null(_devices.FindReservation(erased));
        Assert.Null(_devices.FindReply("car/ana", _asked));
        Assert.Equal("car/bia", _devices.FindReservation(kept)!.Device);
        Assert.All(_devices.ReadEvents(), each => Assert.Equal("car/bia", each.Device));
        Assert.Equal("car/bia", Assert.Single(_devices.ReadLog(Said)).Device);
        Assert.Equal(Erasure.Unknown, _registry.Erase("ana", _ => false));
    }

    [Fact]
    public void A_car_stays_while_it_can_connect_or_anything_of_it_goes_on()
    {
        TripId trip = Drive("ana");
        Assert.Equal(Erasure.NotRevoked, _registry.Erase("ana", _ => false));
        _registry.Revoke(DeviceKind.Car, "ana");
        Assert.Equal(Erasure.UnderWay, _registry.Erase("ana", each => each == trip));

        MessageId open = new(Guid.CreateVersion7());
        _devices.PutReply("car/ana", open, new KeptReply(Digest.Zero, null), Now);
        Assert.Equal(Erasure.UnderWay, _registry.Erase("ana", _ => false));
        Assert.NotNull(_devices.FindReservation(trip));

        // What a process left open long ago keeps nobody.
        _devices.PutReply("car/ana", open, new KeptReply(Digest.Zero, null), new Timestamp(1));
        Assert.Equal(Erasure.Done, _registry.Erase("ana", _ => false));
    }

    /// <summary>The car's rows: enrolled, said, reserved, its trip, replied, revoked.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    public void An_interrupted_erasure_keeps_what_it_did_and_can_be_repeated(int failingRow)
    {
        TripId trip = Drive("ana");
        _registry.Revoke(DeviceKind.Car, "ana");
        _devices.ErasedRowsMax = 1;
        Run(
            $"CREATE TRIGGER cut BEFORE DELETE ON device_log WHEN old.sequence = {failingRow} "
            + "BEGIN SELECT RAISE(ABORT, 'cut'); END");
        int rows = RowsOfAna();

        Assert.Throws<InvariantBrokenException>(() => _registry.Erase("ana", _ => false));

        Assert.InRange(RowsOfAna(), 1, rows - 1);
        Run("DROP TRIGGER cut");
        (Digest before, Digest after, _) = _devices.Rebuild();
        Assert.Equal(before, after);
        Assert.Equal(Erasure.Done, _registry.Erase("ana", _ => false));
        Assert.Equal(0, RowsOfAna());
        Assert.Null(_devices.FindReservation(trip));
        Assert.Null(_devices.FindReply("car/ana", _asked));
    }

    [Theory]
    [InlineData(Said, Erasure.Done)]
    [InlineData("node/credential", Erasure.NotRevoked)]
    public void What_comes_meanwhile_goes_too_unless_the_car_is_back(string topic, Erasure end)
    {
        Drive("ana");
        _registry.Revoke(DeviceKind.Car, "ana");
        _devices.ErasedRowsMax = 4;
        Run(
            "CREATE TRIGGER late AFTER DELETE ON device_log WHEN old.sequence = 1 BEGIN "
            + "INSERT INTO device_log (device, topic, bytes, sha256) "
            + $"VALUES ('car/ana', '{topic}', x'01', x'01'); END");

        Assert.Equal(end, _registry.Erase("ana", _ => false));
        Assert.Equal(end == Erasure.Done, RowsOfAna() == 0);
    }

    private int RowsOfAna() => _store.Read(connection => connection.Select(
        "SELECT count(*) FROM device_log WHERE device = 'car/ana'", row => row.GetInt32(0)))[0];

    private void Run(string statement) => _store.Write(connection =>
    {
        connection.RunScript(statement);
        return true;
    });

    private TripId Drive(string car)
    {
        string user = $"car/{car}";
        TripId trip = new(Digest.Of(System.Text.Encoding.ASCII.GetBytes(car)));
        _registry.Enroll(DeviceKind.Car, car);
        _devices.Append([new LoggedMessage(user, Said, [1])]);
        _devices.PutReservation(user, _asked, [2]);
        _devices.SetTrip(user, _asked, trip);
        _devices.PutReply(user, _asked, new KeptReply(Digest.Zero, [3]), Now);
        return trip;
    }
}
