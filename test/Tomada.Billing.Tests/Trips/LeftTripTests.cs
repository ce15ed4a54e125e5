using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>
/// A trip ended long ago and the ledger's state has let go of it: its car is told how it ended,
/// over real MQTT and by the real rules.
/// </summary>
public class LeftTripTests
{
    private static readonly TimeSpan s_long = TripWorld.Ample + TimeSpan.FromMilliseconds(
        LedgerLimits.EndedStaysMs + 3_600_000);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_car_is_told_how_a_trip_ended_that_is_not_in_the_state_any_more(
        bool isTooFast)
    {
        await using TripWorld world = await TripWorld.StartAsync(isTooFast: isTooFast);
        ReserveReply canceled = await world.ConfirmedAsync(slot: 20);
        TripId taken = canceled.Trip!.Value;
        Assert.True((await world.Car.CancelAsync(taken, null, Stop)).Ok);
        ReserveReply reserved = await world.ConfirmedAsync(slot: 1, TripWorld.Ample);
        TripId driven = reserved.Trip!.Value;
        await world.StationEventAsync<StationEvent.Reserved>(each => each.Leg.Trip == driven);
        await world.DriveAsync(reserved);
        await world.Ledger.WaitForAsync(
            state => state.Cdrs.Values.FirstOrDefault(each => each.State == CdrState.Accepted));
        Assert.Equal(Outcome.Applied, world.Ledger.Submit(new ClosePeriod(1)).Outcome);

        world.SlowDown();
        world.Ledger.Pass(s_long);
        world.Ledger.Submit(new CancelTrip(new TripId(Digest.Zero)));
        Assert.Empty(world.Ledger.State.Trips);
        Assert.Empty(world.Ledger.State.Sessions);

        // Handlers that have not reached that block yet still know both trips.
        await world.Time.SettleAsync();
        HistoryReply trips = await ReadHistoryAsync(world);

        Assert.Equal(
            isTooFast
                ? [ReservationState.Unknown, ReservationState.Unknown]
                : [ReservationState.Completed, ReservationState.Canceled],
            trips.Trips.Select(each => each.State));
        Assert.Equal([driven, taken], trips.Trips.Select(each => each.Trip));
        Assert.Equal(isTooFast ? "UNKNOWN" : "FULFILLED", Assert.Single(trips.Trips[0].Legs));

        Reply late = await world.Car.CancelAsync(driven, null, Stop);
        Assert.Equal(ReplyCode.Conflict, late.Code);
        Assert.Contains("has ended", late.Why, StringComparison.Ordinal);
        Assert.Equal(!isTooFast, (await world.Car.CancelAsync(taken, null, Stop)).Ok);
        Assert.Equal(
            ReplyCode.Conflict, (await world.Car.StopAsync(new LegId(driven, 1), Stop)).Code);
        int later = (int)(s_long / TimeSpan.FromMinutes(30)) + 400;
        Assert.Equal(ReplyCode.Conflict, (await world.ReserveAsync(later, replaces: driven)).Code);
        await world.ConfirmedAsync(later);
    }

    private static async Task<HistoryReply> ReadHistoryAsync(TripWorld world)
    {
        Reply reply = await world.Car.HistoryAsync(Stop);
        Assert.True(reply.TryRead(out HistoryReply? history, out string? why), why);
        return history;
    }
}
