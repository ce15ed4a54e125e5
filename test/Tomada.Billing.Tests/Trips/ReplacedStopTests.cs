using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>A stop that took the place of a broken one has its turn in the trip.</summary>
public class ReplacedStopTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_car_at_its_broken_stop_charges_at_the_new_one_and_goes_on(bool wasLeftOut)
    {
        await using TripWorld world = await TripWorld.StartAsync();
        KeptTrip old = world.Car.Skip(await PlannedAsync(world, 40, 44));
        Break(world, old.Legs[0].Leg);
        if (wasLeftOut)
        {
            await world.Car.HistoryAsync(Stop);
        }

        LegId instead = await TakeAsync(world, old.Legs[0].Leg, 42);
        await world.Car.HistoryAsync(Stop);

        Assert.Equal(instead, world.Car.Trip!.NextCharge?.Leg);
        Assert.Equal((old.Trip, 1), (world.Car.Journey!.Trip, world.Car.Journey.StepsDone));
        world.Car.Skip(world.Car.Trip);
        Assert.Equal((old.Trip, 2), (world.Car.Trip.Trip, world.Car.Trip.StepsDone));
    }

    [Fact]
    public async Task A_later_stop_that_was_replaced_waits_for_its_turn()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        KeptTrip old = await PlannedAsync(world, 40, 44);
        Break(world, old.Legs[1].Leg);
        LegId instead = await TakeAsync(world, old.Legs[1].Leg, 46);

        List<LegId?> steps = [];
        while (world.Car.Trip is { } next)
        {
            steps.Add(next.NextCharge?.Leg);
            world.Car.Skip(next);
            await world.Car.HistoryAsync(Stop);
        }

        Assert.Equal([null, old.Legs[0].Leg, null, instead, null], steps);
    }

    [Fact]
    public async Task A_whole_drive_charges_at_the_new_stop()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        KeptTrip old = await PlannedAsync(world, 40);
        Break(world, old.Legs[0].Leg);
        LegId instead = await TakeAsync(world, old.Legs[0].Leg, 1, TimeSpan.FromHours(12));

        await world.StationEventAsync<StationEvent.Reserved>(each => each.Leg == instead);
        await world.ApproachAsync(world.Slot(1));
        await world.Car.DriveAsync(world.Car.Journey!, Stop);

        StationEvent.SessionEnded ended =
            await world.StationEventAsync<StationEvent.SessionEnded>();
        Assert.Equal(instead, ended.Session.Leg);
        Assert.Equal("there", world.Car.Place);
        Assert.Null(world.Car.Trip);
    }

    private static async Task<KeptTrip> PlannedAsync(TripWorld world, params int[] slots)
    {
        Timestamp now = world.Car.Clock.Now;
        Money price = Money.Zero(Currency.Brl);
        DriveBody drive = new("here", "there", [new EdgeBody("there", "BR-101", 1_000, 60)]);
        PlanBody plan = new(
            now, now, 300, price, [.. Enumerable.Repeat(drive, slots.Length + 1)],
            [.. slots.Select(slot => new StopBody(
                TripWorld.Evse, LocationId.Parse("br-aaa/site"), "there", "IEC_62196_T2_COMBO",
                "DC", 60_000, world.Slot(slot), now, 300, now, now, 400, TripWorld.EnergyWh,
                price))]);
        Reply reply = await world.Car.ReserveAsync(plan, Stop);
        Assert.True(reply.Ok, reply.Why);
        return world.Car.Trip!;
    }

    private static void Break(TripWorld world, LegId leg)
    {
        LegBreak broken = new(
            leg, TripWorld.Evse, BreakReason.StationUnreachable, world.Ledger.State.Time);
        Assert.Equal(Outcome.Applied, world.Ledger.Submit(new BreakLeg(broken, null)).Outcome);
    }

    private static async Task<LegId> TakeAsync(
        TripWorld world, LegId broken, int slot, TimeSpan longer = default)
    {
        TimeWindow window = world.Slot(slot);
        Reply reply = await world.Car.ReserveAsync(
            new ReserveRequest([new LegBody(
                TripWorld.Evse, window with { Until = window.Until.Plus(longer) },
                TripWorld.EnergyWh)]),
            Stop,
            replaces: new ReplacedTrip(broken.Trip, broken.Number));
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out ReserveReply? reserved, out string? why), why);
        return reserved.Legs!.Value[0].Leg;
    }
}
