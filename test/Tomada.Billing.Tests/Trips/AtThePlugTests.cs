using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>A driver wants to charge now, on the world's own clock.</summary>
public sealed class AtThePlugTests
{
    private static readonly string[] s_chargeNow = ["charge", $"{TripWorld.Evse}", "--kwh", "1"];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task His_reservation_of_tomorrow_at_that_plug_stays_for_tomorrow()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        TripId tomorrow = (await world.ConfirmedAsync(slot: 48)).Trip!.Value;
        world.HurryOnceCharging();

        CarResult charged =
            await Commands(world).RunAsync(s_chargeNow, TestContext.Current.CancellationToken);

        Assert.True(charged.Ok, charged.Why);
        SessionId session = (await world.StationEventAsync<StationEvent.SessionEnded>()).Session;
        Assert.NotEqual(tomorrow, session.Leg.Trip);
        Assert.Equal(tomorrow, world.Car.Trip!.Trip);
    }

    [Fact]
    public async Task Who_missed_his_time_is_told_what_to_do_and_charges_all_the_same()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReservedLegBody missed = (await world.ConfirmedAsync(slot: 2)).Legs!.Value[0];
        await world.StationEventAsync<StationEvent.Reserved>();
        await world.PassUntilAsync(missed.Window.Until.Plus(TimeSpan.FromMinutes(20)));
        world.HurryOnceCharging();
        CarGrammar commands = Commands(world);

        CarResult late = await commands.RunAsync(["charge"], Stop);
        CarResult charged = await commands.RunAsync(s_chargeNow, Stop);

        Assert.False(late.Ok);
        Assert.Contains($"'charge {TripWorld.Evse}'", late.Advice, StringComparison.Ordinal);
        Assert.True(charged.Ok, charged.Why);
        Assert.Null(world.Car.Trip);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(119)]
    public async Task A_plug_with_seconds_left_is_refused_with_the_end_of_what_follows(int seconds)
    {
        await using TripWorld world = await TripWorld.StartAsync();
        TimeWindow next = (await world.ConfirmedAsync(slot: 4)).Legs!.Value[0].Window;
        ChargeRequest asked = new(TripWorld.Evse, 1_000);
        LedgerState state = world.Ledger.State;

        Assert.Null(ChargingNow.Make(
            state, next.From.Plus(TimeSpan.FromSeconds(-seconds)), asked, out var no));
        Assert.Equal((ReplyCode.Occupied, $"{TripWorld.Evse} is reserved until {next.Until}"), no);

        ReserveRequest? given =
            ChargingNow.Make(state, next.From.Plus(-EmspLimits.NowAtLeast), asked, out _);
        Assert.Equal(next.From, Assert.Single(given!.Legs).Window.Until);
    }

    [Fact]
    public async Task The_shell_starts_and_stops_a_session()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        RecordedOutput output = new();
        CarGrammar commands = Commands(world, output);
        string[] start = ["start", $"{TripWorld.Evse}"];
        Assert.Contains("No session is running", (await commands.RunAsync(["stop"], Stop)).Why);

        Assert.True((await commands.RunAsync(start, Stop)).Ok);
        await world.CarEventAsync<CarEvent.SessionProgress>();
        Assert.Contains("still plugged in", (await commands.RunAsync(start, Stop)).Why);
        Task<CarResult> watching = Commands(world, output).RunAsync(["watch"], Stop);
        await output.FirstAsync(" kWh").WaitAsync(Stop);
        Assert.True((await commands.RunAsync(["stop"], Stop)).Ok);
        await output.FirstAsync("The station is stopping the session.").WaitAsync(Stop);

        CarResult ended = await watching;
        Assert.True(ended.Body!.Value.GetProperty("ended").GetBoolean());
    }

    private static CarGrammar Commands(TripWorld world, RecordedOutput? output = null)
    {
        // With its energy named, a charge reads nothing of the car's file.
        CarShell shell = new(null!, world.Car, output ?? new RecordedOutput(), isScript: false);
        return new CarGrammar(() => shell, (_, _) => Task.FromResult<string?>(null));
    }
}
