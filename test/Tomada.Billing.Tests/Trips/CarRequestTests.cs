using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Billing.Tests.Trips;

/// <summary>What drivers do with a trip beside driving it, over real MQTT and the real rules.
/// </summary>
public class CarRequestTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_canceled_trip_frees_its_window_and_may_be_canceled_again()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        TripId trip = (await world.ConfirmedAsync(slot: 8)).Trip!.Value;
        await world.StationEventAsync<StationEvent.Reserved>();

        Reply canceled = await world.Car.CancelAsync(trip, null, Stop);

        Assert.True(canceled.TryRead(out ReservationBody? left, out string? why), why);
        Assert.Equal(ReservationState.Canceled, left.State);
        await world.StationEventAsync<StationEvent.Released>(each => each.Leg.Trip == trip);
        Assert.True((await world.Car.CancelAsync(trip, 1, Stop)).Ok);
        await world.ConfirmedAsync(slot: 8);
        Assert.Equal(
            ReplyCode.NotFound,
            (await world.Car.CancelAsync(new TripId(Digest.Zero), null, Stop)).Code);
    }

    [Fact]
    public async Task A_trip_takes_the_place_of_another_one_when_it_is_confirmed()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        TripId old = (await world.ConfirmedAsync(slot: 6)).Trip!.Value;
        Reply taken = await world.ReserveAsync(slot: 6, replaces: old);
        Assert.Equal(ReplyCode.Occupied, taken.Code);
        Assert.Equal(TripState.Confirmed, world.Ledger.State.Trips[old].State);

        TripId made = (await world.ConfirmedAsync(slot: 9, replaces: old)).Trip!.Value;

        Assert.Equal(LegState.Replaced, world.Ledger.State.Trips[old].Legs[0].State);
        Assert.Equal(TripState.Confirmed, world.Ledger.State.Trips[made].State);
        Assert.Equal(made, world.Car.Trip!.Trip);
        Reply foreign = await world.ReserveAsync(slot: 12, replaces: new TripId(Digest.Zero));
        Assert.Equal(ReplyCode.NotFound, foreign.Code);
    }

    [Fact]
    public async Task One_stop_takes_the_place_of_another_and_the_rest_of_the_trip_stands()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegBody[] stops = [StopAt(20), StopAt(24), StopAt(28)];
        Reply both = await world.Car.ReserveAsync(new ReserveRequest([.. stops[..2]]), Stop);
        Assert.True(both.TryRead(out ReserveReply? old, out _), both.Why);

        Reply other = await world.Car.ReserveAsync(
            new ReserveRequest([stops[2]]), Stop,
            replaces: new ReplacedTrip(old.Trip!.Value, 2));

        Assert.True(other.Ok, other.Why);
        Assert.Equal(
            [LegState.Confirmed, LegState.Replaced],
            world.Ledger.State.Trips[old.Trip.Value].Legs.Select(leg => leg.State));

        LegBody StopAt(int slot) => new(TripWorld.Evse, world.Slot(slot), TripWorld.EnergyWh);
    }

    [Fact]
    public async Task A_driver_ends_his_session_from_afar_and_hears_what_it_cost()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply reserved = await world.ConfirmedAsync(slot: 1, TripWorld.Ample);
        await world.StationEventAsync<StationEvent.Reserved>();
        LegId leg = reserved.Legs!.Value[0].Leg;
        Assert.Equal(ReplyCode.Conflict, (await world.Car.StopAsync(leg, Stop)).Code);
        world.Hear = heard =>
        {
            if (heard is StationEvent.SessionStarted)
            {
                // Without power it would stand there for a day.
                world.Station.HoldBack(TripWorld.Evse, true);
            }
        };
        Task driving = world.DriveAsync(reserved);
        await world.Ledger.WaitForAsync(state =>
            state.Trips[leg.Trip].Legs[0].State == LegState.Charging ? state : null);
        Reply stopped = await world.Car.StopAsync(leg, Stop);

        Assert.True(stopped.Ok, stopped.Why);
        StationEvent.SessionEnded ended =
            await world.StationEventAsync<StationEvent.SessionEnded>();
        Assert.Equal(SessionEndReason.Driver, ended.Reason);
        await driving;
        PriceBody price = (await world.CarEventAsync<CarEvent.Priced>()).Price;
        Cdr cdr = world.Ledger.State.Cdrs[ended.Session];
        Assert.Equal((cdr.EnergyWh, cdr.Total), (price.EnergyWh, price.Price));
    }

    [Fact]
    public async Task A_stop_that_was_charged_without_the_program_is_behind_the_car()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply reserved = await world.ConfirmedAsync(slot: 1, TripWorld.Ample);
        await world.StationEventAsync<StationEvent.Reserved>();
        long before = world.Car.EnergyWh;
        Assert.NotNull(world.Car.Trip);

        await world.ChargeElsewhereAsync(reserved);

        CarEvent.ChargedElsewhere heard =
            await world.CarEventAsync<CarEvent.ChargedElsewhere>();
        Assert.Equal((TripWorld.Evse, TripWorld.EnergyWh), (heard.Evse, heard.EnergyWh));
        Assert.Equal(before + TripWorld.EnergyWh, world.Car.EnergyWh);
        Assert.Null(world.Car.Trip);

        // The company says the same again: nothing is counted twice.
        Assert.True((await world.Car.HistoryAsync(Stop)).Ok);
        Assert.Equal(before + TripWorld.EnergyWh, world.Car.EnergyWh);
    }

    [Fact]
    public async Task A_stop_that_its_owner_broke_is_not_driven_to()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegId leg = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0].Leg;
        Assert.NotNull(world.Car.Trip);
        LegBreak broken = new(
            leg, TripWorld.Evse, BreakReason.StationUnreachable, world.Ledger.State.Time);
        Assert.Equal(
            Outcome.Applied, world.Ledger.Submit(new BreakLeg(broken, null)).Outcome);

        Assert.True((await world.Car.HistoryAsync(Stop)).Ok);
        Assert.Null(world.Car.Trip);
    }

    [Fact]
    public async Task A_car_switched_off_while_it_charges_keeps_what_flowed_and_is_told_so()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReserveReply reserved = await world.ConfirmedAsync(slot: 1, TripWorld.Ample);
        await world.StationEventAsync<StationEvent.Reserved>();
        using CancellationTokenSource off = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        world.Hear = heard =>
        {
            if (heard is CarEvent.Charging)
            {
                off.Cancel();
            }
        };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => world.DriveAsync(reserved, off.Token));

        CarEvent.CutOff cut = await world.CarEventAsync<CarEvent.CutOff>();
        Assert.Equal((TripWorld.Evse, world.Car.SocPermille), (cut.Evse, cut.SocPermille));
        Assert.Null(world.Car.Trip);

        // The bill for it comes: it is no second charge.
        long kept = world.Car.EnergyWh;
        CarEvent next;
        do
        {
            next = await world.CarEventAsync<CarEvent>();
            Assert.IsNotType<CarEvent.ChargedElsewhere>(next);
        }
        while (next is not CarEvent.Priced);
        Assert.Equal(kept, world.Car.EnergyWh);
    }

    [Fact]
    public async Task An_EVSE_that_is_off_on_the_ledger_is_off_and_its_drivers_are_advised()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        LegId leg = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0].Leg;
        Timestamp until = world.Ledger.Now().Plus(TimeSpan.FromDays(10));

        world.Ledger.Submit(
            new SetEvseAvailability(TripWorld.Evse, Availability.Inoperative, until));

        await world.StationEventAsync<StationEvent.StatusChanged>(
            each => each.Status == EvseStatus.Inoperative);
        PlanAdviceBody advice = (await world.CarEventAsync<CarEvent.Advised>()).Advice;
        Assert.Equal((leg, "INOPERATIVE"), (advice.Leg, advice.Reason));
        world.Ledger.Submit(
            new SetEvseAvailability(TripWorld.Evse, Availability.Available, until));
        await world.StationEventAsync<StationEvent.StatusChanged>(
            each => each.Status == EvseStatus.Available);
    }

    [Fact]
    public async Task A_paused_or_withdrawn_EVSE_stays_on_for_its_reservations()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        TripId trip = (await world.ConfirmedAsync(slot: 40)).Trip!.Value;
        Timestamp until = world.Ledger.Now().Plus(TimeSpan.FromDays(10));

        world.Ledger.Submit(
            new SetEvseAvailability(TripWorld.Evse, Availability.Available, until, false));
        Assert.False(ShouldBeOff(isOff: true));
        Assert.False((await world.ReserveAsync(slot: 50)).Ok);

        world.Ledger.Submit(new WithdrawEvse(TripWorld.Evse));
        Assert.False(ShouldBeOff(isOff: false));
        Assert.True(ShouldBeOff(isOff: true));
        Assert.Equal(TripState.Confirmed, world.Ledger.State.Trips[trip].State);

        Assert.True((await world.Car.CancelAsync(trip, null, Stop)).Ok);
        Assert.True(ShouldBeOff(isOff: false));

        bool ShouldBeOff(bool isOff) => Node.Handlers.Stations.StationOrders.ShouldBeOff(
            world.Ledger.State, TripWorld.Evse, isOff);
    }

    [Fact]
    public async Task A_driver_without_a_reservation_asks_his_company_and_is_told_when_to_leave()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReservedLegBody next = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0];
        await world.StationEventAsync<StationEvent.Reserved>();

        world.Hurry();
        await world.Car.WalkInAsync(TripWorld.Evse, 1_000, Stop);

        Timestamp lead = new(next.Window.From.UnixMs - Rules.Default.LeadMs);
        Assert.Equal(lead, (await world.CarEventAsync<CarEvent.ToldToLeave>()).By);
        Assert.Equal(
            1_000, (await world.StationEventAsync<StationEvent.WalkInLeft>()).EnergyWh);
        Assert.Empty(world.Ledger.State.Sessions);
        await Assert.ThrowsAsync<DriveFailedException>(
            () => world.Car.WalkInAsync(EvseId.Parse("br-aaa/none"), 1_000, Stop));
    }

    [Fact]
    public async Task A_driver_at_a_plug_charges_at_once_and_it_ends_in_a_bill()
    {
        await using TripWorld world = await TripWorld.StartAsync();

        Reply noPlug = await world.Car.ChargeNowAsync(TripWorld.Evse, 1_000, Stop, connector: 8);
        Reply reply = await world.Car.ChargeNowAsync(TripWorld.Evse, 1_000, Stop, connector: 1);

        Assert.False(noPlug.Ok);
        Assert.Contains("has no connector 8", noPlug.Why, StringComparison.Ordinal);
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out ReserveReply? charged, out _));
        TimeWindow window = Assert.Single(charged.Legs!.Value).Window;
        Assert.True(window.Until > world.Ledger.Now(), $"{window} is over already");
        world.HurryOnceCharging();
        Timestamp wished = world.Car.Clock.Now;
        await world.Car.StepAsync(world.Car.Trip!, Stop);

        // He stands at the plug: no time goes by for parking, as it does after a drive.
        Timestamp begun = (await world.StationEventAsync<StationEvent.SessionStarted>()).At;
        Assert.True(begun < wished.Plus(RoutingLimits.PlugIn), $"{wished}, and {begun}");
        SessionId session =
            (await world.StationEventAsync<StationEvent.SessionEnded>()).Session;
        Cdr cdr = await world.Ledger.WaitForAsync(
            state => state.Cdrs.GetValueOrDefault(session));
        Assert.Equal(1_000, cdr.EnergyWh);
    }

    [Fact]
    public async Task A_plug_that_somebody_has_now_is_refused_with_its_end()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        Reply first = await world.Car.ChargeNowAsync(TripWorld.Evse, 1_000, Stop);
        Assert.True(first.TryRead(out ReserveReply? charged, out _));

        Reply second = await world.Car.ChargeNowAsync(TripWorld.Evse, 1_000, Stop);

        Assert.Equal(ReplyCode.Occupied, second.Code);
        Assert.Contains(
            charged.Legs!.Value[0].Window.Until.ToString(), second.Why, StringComparison.Ordinal);
        Assert.Equal(
            ReplyCode.NotFound,
            (await world.Car.ChargeNowAsync(EvseId.Parse("br-aaa/none"), 1_000, Stop)).Code);
    }
}
