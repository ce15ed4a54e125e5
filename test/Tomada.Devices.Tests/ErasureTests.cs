using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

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
