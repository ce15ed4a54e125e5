using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Handlers.Drivers;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>A car starts, follows and stops its sessions over MQTT.</summary>
public class RemoteSessionTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_ad_hoc_session_is_started_followed_stopped_and_listed()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        CarSessions sessions = world.Car.Sessions;
        StartReply started = Read<StartReply>(await sessions.StartAsync(new(TripWorld.Evse), Stop));
        Task plugged = sessions.PlugIfSimulatedAsync(TripWorld.Evse, null, Stop);

        ProgressBody live = (await world.CarEventAsync<CarEvent.SessionProgress>()).Session;
        Assert.Equal((started.Authorization!.Value, false), (live.Authorization, live.Ended));
        Reply stopped = await sessions.StopAsync(new(Authorization: started.Authorization), Stop);
        Assert.True(stopped.Ok, stopped.Why);
        await plugged;
        while (!live.Ended)
        {
            live = (await world.CarEventAsync<CarEvent.SessionProgress>()).Session;
        }

        Assert.Equal([live], Read<SessionsReply>(await sessions.ListAsync(Stop)).Sessions);
        Assert.Empty(world.Ledger.State.Cdrs);
    }

    [Fact]
    public async Task A_start_needs_the_current_quote_and_is_listed_until_the_car_plugs_in()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        CarSessions sessions = world.Car.Sessions;
        Quote quote = Quotes.TermsOf(
            world.Ledger.State, world.Ledger.Now(), new(TripWorld.Evse, 1, 20_000));

        Quote[] stale =
        [
            quote with { Tariff = Digest.Of([1]) },
            quote with { Maximum = quote.Maximum with { Amount = 1 } },
        ];
        foreach (Quote each in stale)
        {
            Reply reply = await sessions.StartAsync(new(TripWorld.Evse, 1, Quote: each), Stop);
            Assert.Equal((ReplyCode.Conflict, "PRICE_CHANGED"), (reply.Code, reply.Reason));
        }

        Assert.Null(Read<SessionsReply>(await sessions.ListAsync(Stop)).Waiting);
        StartReply started =
            Read<StartReply>(await sessions.StartAsync(new(TripWorld.Evse, 1, Quote: quote), Stop));
        SessionsReply listed = Read<SessionsReply>(await sessions.ListAsync(Stop));
        Assert.Equal(started.Authorization, Assert.Single(listed.Waiting!.Value).Authorization);
        Assert.True((await sessions.StopAsync(new(Authorization: started.Authorization), Stop)).Ok);
        Assert.Null(Read<SessionsReply>(await sessions.ListAsync(Stop)).Waiting);
    }

    [Fact]
    public async Task Bad_starts_and_stops_name_the_field()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        CarSessions sessions = world.Car.Sessions;
        LegId later = (await world.ConfirmedAsync(slot: 40)).Legs!.Value[0].Leg;

        Reply[] replies =
        [
            await sessions.StartAsync(new(EvseId.Parse("br-bbb/none")), Stop),
            await sessions.StartAsync(new(TripWorld.Evse, Connector: 7), Stop),
            await sessions.StartAsync(new(TripWorld.Evse, Leg: later), Stop),
            await sessions.StartAsync(new(TripWorld.Evse, Leg: later with { Number = 2 }), Stop),
            await sessions.StopAsync(new(Authorization: Digest.Of([1])), Stop),
        ];

        Assert.Equal(
            [
                "NotFound body.evse", "NotFound body.connector", "Conflict body.leg",
                "NotFound body.leg", "NotFound body.authorization",
            ],
            replies.Select(each => $"{each.Code} {each.Why!.Split(':')[0]}"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Until_full_lifts_the_planned_energy(bool isAskedAtReservation)
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReservedLegBody leg = Read<ReserveReply>(await world.Car.ReserveAsync(
            new ReserveRequest(
                [new LegBody(TripWorld.Evse, world.Slot(1), 5_000)],
                UntilFull: isAskedAtReservation),
            Stop)).Legs!.Value[0];
        await world.StationEventAsync<StationEvent.Reserved>();
        await world.PassUntilAsync(leg.Window.From);

        StartReply started = Read<StartReply>(await world.Car.Sessions.StartAsync(
            new(TripWorld.Evse, UntilFull: !isAskedAtReservation), Stop));
        Task plugged = world.Car.Sessions.PlugIfSimulatedAsync(TripWorld.Evse, started.Leg, Stop);

        Assert.Equal(leg.Leg, started.Leg);
        Leg longer = await world.Ledger.WaitForAsync(state =>
            state.Trips[leg.Leg.Trip].Legs[0] is { Request.EnergyWh: > 5_000 } more ? more : null);
        Assert.Equal((34_183, leg.Window), (longer.Request.EnergyWh, longer.Request.Window));
        AssertWindowGrows(world, leg);
        await world.ConfirmedAsync(slot: 2);
        Assert.Null(NextAt(world, leg, 5, isCharging: true));
        Assert.True((await world.Car.StopAsync(leg.Leg, Stop)).Ok);
        await plugged;
    }

    [Fact]
    public async Task A_start_in_the_lead_time_charges_at_once()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReservedLegBody leg = Read<ReserveReply>(await world.Car.ReserveAsync(
            new ReserveRequest([new LegBody(TripWorld.Evse, world.Slot(1), 5_000)]),
            Stop)).Legs!.Value[0];
        await world.StationEventAsync<StationEvent.Reserved>();
        await world.PassUntilAsync(leg.Window.From.Plus(TimeSpan.FromMinutes(-14)));

        StartReply started = Read<StartReply>(
            await world.Car.Sessions.StartAsync(new(TripWorld.Evse, Leg: leg.Leg), Stop));
        using CancellationTokenSource unplug = new();
        Task plugged = world.Car.Sessions.PlugIfSimulatedAsync(TripWorld.Evse, null, unplug.Token);

        Assert.True(started is { Authorization: not null, Leg: null, LeaveBy: null });
        await world.StationEventAsync<StationEvent.WalkInCame>();
        await unplug.CancelAsync();
        await plugged.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing
            | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    private static void AssertWindowGrows(TripWorld world, ReservedLegBody leg)
    {
        Assert.Null(NextAt(world, leg, 11, isCharging: true));
        Assert.Null(NextAt(world, leg, 5, isCharging: false));
        Assert.Equal(
            leg.Window.Until.Plus(TimeSpan.FromMinutes(20)),
            NextAt(world, leg, 5, isCharging: true)!.Until);
    }

    private static ExtendLeg? NextAt(
        TripWorld world, ReservedLegBody leg, int minutesLeft, bool isCharging) => LegExtender.Next(
        world.Ledger.State, leg.Window.Until.Plus(TimeSpan.FromMinutes(-minutesLeft)), leg.Leg,
        new SessionsConfig(), () => isCharging);

    private static T Read<T>(Reply reply)
        where T : class, IDeviceBody<T>
    {
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out T? body, out string? why), why);
        return body;
    }
}
