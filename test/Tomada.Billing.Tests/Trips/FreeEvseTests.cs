using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Trips;

/// <summary>The operator frees an EVSE after a no-show.</summary>
public class FreeEvseTests
{
    [Fact]
    public async Task The_current_reservation_ends_after_15_minutes_and_the_station_is_told()
    {
        await using TripWorld world = await TripWorld.StartAsync();
        ReservedLegBody leg = (await world.ConfirmedAsync(4, TimeSpan.FromHours(2))).Legs!.Value[0];
        Assert.Contains("has no reservation now", Make(world, "dc-1", Shown(true)).Why);

        await world.PassUntilAsync(leg.Window.From.Plus(TimeSpan.FromMinutes(5)));
        Assert.Equal(
            "The driver is not 15 minutes late yet. You can free the EVSE from "
            + $"{Display.Zoned(leg.Window.From.Plus(TimeSpan.FromSeconds((16 * 60) - 0.001)))}.",
            Make(world, "dc-1", Shown(true)).Why);
        Assert.StartsWith("O atraso", Make(world, "dc-1", Shown(true), Language.Portuguese).Why);

        // Trips of this world may take an hour to be decided, which is over by then.
        await world.PassUntilAsync(leg.Window.From.Plus(TimeSpan.FromMinutes(15)));
        Assert.Contains("station is online", Make(world, "dc-1", Shown(false)).Why);
        Assert.Contains("has an EVSE 'dc-2'", Make(world, "dc-2", Shown(true)).Why);
        Assert.Contains(
            "is Charging", Make(world, "dc-1", Shown(true, EvseStatus.Charging)).Why);
        Assert.Contains(
            "is Inoperative", Make(world, "dc-1", Shown(true, EvseStatus.Inoperative)).Why);

        BreakLeg free = Make(world, "br-aaa/dc-1", Shown(true)).Free!;
        world.Ledger.Submit(free);
        Assert.Equal(LegState.Unused, world.Ledger.State.Trips[leg.Leg.Trip].Legs[0].State);
        await world.StationEventAsync<StationEvent.Released>();
    }

    private static (BreakLeg? Free, string? Why) Make(
        TripWorld world, string name, StationShown station, Language? language = null)
    {
        NoShowEndpoint.TryMake(
            world.Ledger.State, world.Ledger.Now(), name, [station], _ => null,
            out BreakLeg? free, out string? why, language);
        return (free, why);
    }

    private static StationShown Shown(bool isOnline, EvseStatus status = EvseStatus.Reserved)
    {
        EvseShown shown = new(status, null, default, default, StatusSource.Station);
        return new StationShown("one", isOnline, [new StationEvseShown(TripWorld.Evse, shown, [])]);
    }
}
