using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>A car's queries go after days, and its itineraries with its receipts.</summary>
public sealed class CarRetentionTests : IDisposable
{
    private const string Car = "car/ana";

    private static readonly string s_plan = new UpTopic.Request(RequestOp.Plan).Path;
    private static readonly string s_reserve = new UpTopic.Request(RequestOp.Reserve).Path;
    private static readonly string s_boot = new UpTopic.Request(RequestOp.Boot).Path;
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);

    private readonly TempDirectory _folder = new();
    private readonly NodeStore _store;
    private readonly DeviceStore _devices;
    private Timestamp _now = Timestamp.Parse("2027-01-01T00:00:00.000Z");

    public CarRetentionTests()
    {
        _store = NodeStore.Open(_folder.Path, DeviceStore.Extension);
        _devices = new DeviceStore(_store, () => new LogMoment(1, _now));
    }

    public void Dispose()
    {
        _store.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void Queries_go_after_a_few_days_and_nothing_else_does()
    {
        // The first release stored no times.
        new DeviceStore(_store).Append([new(Car, s_plan, [0])]);
        _devices.PutCredentials((Car, [1]));
        _devices.Append(
            [new(Car, s_plan, [1]), new(Car, s_reserve, [2]), new("station/a", s_boot, [3])]);
        MessageId asked = new(Guid.CreateVersion7());
        _devices.PutReply(Car, asked, new KeptReply(Digest.Zero, [4]), _now);

        RunAfter(BrokerLimits.CarQueryKept - s_hour);
        Assert.Equal(2, _devices.ReadLog(s_plan).Count);
        Assert.Null(_devices.FindReply(Car, asked));
        _devices.Append([new(Car, s_plan, [5])]);

        RunAfter(2 * s_hour);
        Assert.Equal([5], Assert.Single(_devices.ReadLog(s_plan)).Payload);
        Assert.Single(_devices.ReadLog(s_reserve));
        Assert.Single(_devices.ReadLog(s_boot));
        Assert.Single(_devices.ReadCredentials());
    }

    [Fact]
    public void A_reservation_stays_as_long_as_the_receipts_of_its_trip()
    {
        (MessageId driven, MessageId rejected) =
            (new(Guid.CreateVersion7()), new(Guid.CreateVersion7()));
        TripId trip = new(Digest.Of("trip"u8));
        _devices.Append([new(Car, s_reserve, [1])]);
        _devices.PutReservation(Car, driven, [2]);
        _devices.PutReservation(Car, rejected, [3]);
        _devices.SetTrip(Car, driven, trip);
        RunAfter(TimeSpan.FromDays(30));
        _devices.EndTrips([(trip, [4])]);

        RunAfter(EmspLimits.SessionKept - s_hour);
        Assert.NotNull(_devices.FindReservation(trip));
        Assert.Null(_devices.FindReservation(Car, rejected));
        Assert.Empty(_devices.ReadLog(s_reserve));

        RunAfter(2 * s_hour);
        Assert.Null(_devices.FindReservation(trip));
        Assert.Empty(_devices.ReadEvents());
    }

    [Fact]
    public void An_itinerary_that_arrives_during_an_erasure_is_not_stored()
    {
        MessageId request = new(Guid.CreateVersion7());
        _devices.PutReservation(Car, request, [2]);
        KeptReservation read = _devices.FindReservation(Car, request)!;
        _devices.Erase(Car, _ => false, _now);
        int rows = _devices.ReadEvents().Count;

        _devices.PutItinerary(read, JsonElement.Parse("""{"to":"Rua das Orquideas"}"""));

        Assert.Null(_devices.FindReservation(Car, request));
        Assert.Equal(rows, _devices.ReadEvents().Count);
    }

    private void RunAfter(TimeSpan time)
    {
        _now = _now.Plus(time);
        new CarRetention(_store.Database, rowsMax: 1)
            .Run(_now, _now, TestContext.Current.CancellationToken);
        (Digest before, Digest after, _) = _devices.Rebuild();
        Assert.Equal(before, after);
    }
}
