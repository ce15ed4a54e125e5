using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>The holder of a reservation charges ad hoc wherever its secret cannot start.</summary>
public class HolderTests
{
    [Theory]
    [InlineData("ocpp1.6", true)]
    [InlineData("ocpp2.0.1", true)]
    [InlineData("ocpp1.6", false)]
    public async Task An_early_holder_charges_at_once_and_into_the_window(
        string version, bool hasCard)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync();
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        using IDisposable pause = world.Wall.Pause();
        BookedLeg leg = await world.BookAsync(stepsAhead: 3);
        string group = (await charger.ToldToReserveAsync()).Group;
        Assert.NotEqual("Accepted", (await charger.AuthorizeAsync(TestCards.OtherCard)).Status);
        world.Cards.Held = leg.Leg;
        string tag = TestCards.Card;
        if (hasCard)
        {
            Assert.Equal(("Accepted", group), await charger.AuthorizeAsync(tag));
        }
        else
        {
            _ = world.Cards.StartAsync();
            tag = await charger.ToldToStartAsync();
        }

        Told told = new(tag, 0, world.Now);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await world.SessionAsync(each => each.Grant?.InPlaceOf == leg.Leg);
        await world.UntilAsync(leg.Window.From.Plus(TimeSpan.FromMinutes(16)));
        await charger.StopAsync(told, 700, world.Now);

        CpoSession session = await world.SessionAsync(each => each.Report.Reason is not null);
        Assert.Equal((700, null), (session.Total.EnergyWh, session.Stop));
        Assert.Equal(SessionEndReason.Driver, session.Report.Reason);
    }

    [Theory]
    [MemberData(nameof(SpokenCharger.Versions), MemberType = typeof(SpokenCharger))]
    public async Task A_holder_at_the_other_socket_charges_and_frees_the_leg(string version)
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(evses: 2);
        await using SpokenCharger charger = await SpokenCharger.ReadyAsync(world, version);
        EvseId reserved = world.Chargers[0].Evses[1].Id;
        BookedLeg leg = await world.BookAsync(reserved);
        await world.UntilAsync(leg.Window.From);
        world.Cards.Reservation = new LegSecret(leg.Leg, reserved, leg.Secret);
        world.Cards.Held = leg.Leg;

        Assert.Equal("Accepted", (await charger.AuthorizeAsync(TestCards.Card)).Status);
        Told told = new(TestCards.Card, 0, world.Now);
        Assert.Equal("Accepted", await charger.StartAsync(told));
        await world.UntilAsync(leg.Window.From.Plus(TimeSpan.FromMinutes(5)));
        await charger.StopAsync(told, 700, world.Now);

        LedgerState state = world.Ledger.State;
        await world.UntilAsync(
            NoShowRules.FreeFrom(state.Trips[leg.Leg.Trip], state.FindLeg(leg.Leg)!));
        await Eventually.UntilAsync(
            () => world.Ledger.State.FindLeg(leg.Leg)!.State == LegState.Unused);
    }
}
