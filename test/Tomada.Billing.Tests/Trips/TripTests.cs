using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>A car, a station and the desks between, over real MQTT and the real rules.</summary>
public class TripTests
{
    [Fact]
    public async Task A_car_reserves_charges_and_its_company_accepts_the_bill()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        Reply reply = await world.ReserveAsync(slot: 1, TripWorld.Ample);
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out ReserveReply? reserved, out string? why), why);
        Assert.Equal(ReservationState.Confirmed, reserved.State);
        await world.StationEventAsync<StationEvent.Reserved>();
        await world.PassUntilAsync(
            world.Slot(1).From.Plus(TimeSpan.FromMilliseconds(-Rules.Default.LeadMs)));
        await world.StationEventAsync<StationEvent.StatusChanged>(
            each => each.Status == EvseStatus.Reserved);
        await world.DriveAsync(reserved);
        StationEvent.SessionEnded ended =
            await world.StationEventAsync<StationEvent.SessionEnded>();
        Assert.Equal(SessionEndReason.Complete, ended.Reason);
        Cdr cdr = await world.Ledger.WaitForAsync(
            state => state.Cdrs.Values.FirstOrDefault(each => each.State == CdrState.Accepted));
        Assert.Equal(TripWorld.EnergyWh, cdr.EnergyWh);
        Assert.Equal(ended.Session, cdr.Session);
    }

    [Fact]
    public async Task A_car_keeps_the_receipt_that_follows_its_confirmation()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        Reply reply = await world.ReserveAsync(slot: 1);
        Assert.True(reply.TryRead(out ReserveReply? confirmed, out _));
        TripId trip = confirmed.Trip!.Value;
        CarEvent.ReceiptKept kept = await world.CarEventAsync<CarEvent.ReceiptKept>();
        Assert.Equal((trip, world.Car.Receipts.FileOf(trip)), (kept.Trip, kept.File));
        Assert.Equal($"receipt of {trip}", await File.ReadAllTextAsync(
            kept.File, TestContext.Current.CancellationToken));

        File.Delete(kept.File);
        Reply again = await world.Car.ReceiptAsync(trip, TestContext.Current.CancellationToken);
        Assert.True(again.Ok, again.Why);
        Assert.True(File.Exists(kept.File));
        Reply none = await world.Car.ReceiptAsync(
            new TripId(Digest.Zero), TestContext.Current.CancellationToken);
        Assert.Equal(ReplyCode.NotFound, none.Code);
    }

    [Fact]
    public async Task A_window_that_is_taken_is_refused_with_the_reason_and_nothing_stays_held()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        Reply first = await world.ReserveAsync(slot: 3);
        Assert.True(first.Ok, first.Why);
        Reply second = await world.ReserveAsync(slot: 3);
        Assert.False(second.Ok);
        Assert.Equal(ReplyCode.Occupied, second.Code);
        Assert.True(second.TryRead(out ReserveReply? refused, out _));
        Assert.Equal("WINDOW_TAKEN", refused.Outcome);
        Assert.Single(world.Ledger.State.Calendar[TripWorld.Evse]);
    }

    [Fact]
    public async Task A_faulted_station_refuses_and_the_car_is_told_why()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        world.Station.SetFault(TripWorld.Evse, "overheated");
        Reply reply = await world.ReserveAsync(slot: 2);
        Assert.False(reply.Ok);
        Assert.True(reply.TryRead(out ReserveReply? refused, out _));
        Assert.Equal("FAULTED", refused.Reason);
        Assert.Equal(ReservationState.Refused, refused.State);
    }

    [Fact]
    public async Task A_silent_station_is_unreachable_and_the_history_shows_the_end()
    {
        await using TripWorld world = await TripWorld.StartAsync(withStation: false);
        Reply reply = await world.ReserveAsync(slot: 2);
        Assert.True(reply.TryRead(out ReserveReply? refused, out _));
        Assert.Equal("STATION_UNREACHABLE", refused.Reason);
        Reply history = await world.Car.HistoryAsync(TestContext.Current.CancellationToken);
        Assert.True(history.TryRead(out HistoryReply? trips, out _));
        Assert.Equal(ReservationState.Refused, Assert.Single(trips.Trips).State);
    }

    [Fact]
    public async Task A_trip_is_confirmed_though_its_blocks_came_too_fast_to_follow()
    {
        await using TripWorld world = await TripWorld.StartAsync(isTooFast: true);
        Reply reply = await world.ReserveAsync(slot: 1);
        Assert.True(reply.Ok, reply.Why);
    }
}
