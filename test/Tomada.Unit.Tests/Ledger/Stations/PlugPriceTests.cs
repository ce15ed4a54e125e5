using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Stations;

public class PlugPriceTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly TariffId s_night = TariffId.Parse("br-bbb/night");

    private static readonly Tariff s_dearer = new(
        Currency.Brl,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, 3_000_000, 1)])]);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_leg_at_a_plug_with_a_price_of_its_own_pins_that_price()
    {
        _world.Submit(LedgerWorld.B, new PutTariff(s_night, s_dearer));
        PutEvse evse = LedgerWorld.Plug(s_evse);
        Connector second = new(
            2, ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 22_000, s_night);
        Assert.Equal(Outcome.Applied, _world.Submit(
            LedgerWorld.B, evse with { Connectors = [.. evse.Connectors, second] }).Outcome);

        LegRequest leg = LedgerWorld.Leg(s_evse, 0, capAmount: 50_000);
        Assert.Equal(ReasonCode.TariffChanged, Ask(leg with { Connector = 2 }));
        Assert.Equal(ReasonCode.TariffChanged, Ask(leg with { Tariff = s_dearer.Hash() }));
        Assert.Equal(ReasonCode.ConnectorUnknown, Ask(leg with { Connector = 3 }));
        Assert.Null(Ask(leg with { Connector = 2, Tariff = s_dearer.Hash() }));
        Assert.Null(Ask(LedgerWorld.Leg(s_evse, 1) with { Connector = 1 }));
        Assert.Null(Ask(LedgerWorld.Leg(s_evse, 2)));
    }

    [Fact]
    public void A_plug_names_a_published_price_list_of_its_owner()
    {
        PutEvse evse = LedgerWorld.Plug(s_evse);
        Assert.Equal(ReasonCode.NotPublished, Put(s_night));
        Assert.Equal(ReasonCode.NotOwn, Put(LedgerWorld.TariffOf(LedgerWorld.A)));

        ReasonCode? Put(TariffId tariff) => _world.Submit(LedgerWorld.B, evse with
        {
            Connectors = [evse.Connectors[0] with { Tariff = tariff }],
        }).Outcome.Reason?.Code;
    }

    private ReasonCode? Ask(LegRequest leg) =>
        _world.Submit(LedgerWorld.A, LedgerWorld.Trip(leg)).Outcome.Reason?.Code;
}
