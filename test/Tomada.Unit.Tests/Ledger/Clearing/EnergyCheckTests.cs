using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;
using Plug = Tomada.Ledger.Tests.Charging.Plug;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>An EVSE of 150 kW delivers at most 56,458 Wh in 20 minutes, with tolerances.</summary>
public class EnergyCheckTests
{
    private const int PowerW = 150_000;
    private const long MostWh = 56_458;

    private readonly LedgerWorld _world = WithStations();

    [Theory]
    [InlineData(ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 22_000, 22_000)]
    [InlineData(ConnectorStandard.Iec62196T2, PowerType.Ac3Phase, 10_000_000, 55_000)]
    [InlineData(ConnectorStandard.Iec62196T2, PowerType.Dc, 150_000, 150_000)]
    [InlineData(ConnectorStandard.Chademo, PowerType.Dc, 10_000_000, 900_000)]
    [InlineData(ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 10_000_000, 1_500_000)]
    public void The_strongest_connector_counts_up_to_what_it_can_carry(
        ConnectorStandard standard, PowerType type, int publishedW, int powerW)
    {
        PutEvse evse = LedgerWorld.Plug(Evse(B)) with
        {
            Connectors =
            [
                new Connector(1, ConnectorStandard.Iec62196T2, PowerType.Ac1Phase, 3_700),
                new Connector(2, standard, type, publishedW),
            ],
        };

        Assert.Equal(powerW, EnergyCheck.PowerOf(evse));
    }

    [Theory]
    [InlineData(1, 1_458)]
    [InlineData(60, 28_500)]
    public void A_moment_allows_the_tolerances_of_meter_and_clock(int clockFactor, long mostWh) =>
        Assert.Equal(mostWh, EnergyCheck.MostWh(
            PowerW, new TimeWindow(Start, new Timestamp(Start.UnixMs + 1)), clockFactor));

    [Theory]
    [InlineData("br-bbb", MostWh, 1_000_000)]
    [InlineData("br-aaa", 500_000, 1_000_000)]
    [InlineData("br-bbb", 500_000, 5_000)]
    public void A_CDR_stands_if_it_is_plausible_or_the_excess_costs_nothing(
        string cpo, long energyWh, long cap) =>
        Assert.Null(DisputeOf(Charge(Leg(Evse(CompanyId.Parse(cpo)), 0, cap), energyWh)));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_dispute_admits_the_price_of_the_most_that_is_plausible(bool isOcpi)
    {
        LegRequest leg = Leg(Evse(B), 0, 1_000_000);
        if (isOcpi)
        {
            OcpiPrice energy = new(PriceDimension.Energy, 2_000_000, 0, 1);
            _world.Apply(B, new PutOcpiTariff(TariffOf(B), new OcpiTariff(
                Currency.Brl, TaxIncluded.No, [new OcpiElement([energy])], null, null,
                LocalClock.Version)));
            leg = leg with { Tariff = _world.State.TariffHashes[TariffOf(B)] };
        }

        Plug plug = Charge(leg, 500_000);
        DisputeCdr dispute = DisputeOf(plug)!;
        _world.Apply(A, dispute);

        Assert.Equal(new Money(11_292, Currency.Brl), dispute.Admitted);
        Dispute row = _world.State.Of(Tables.Disputes)[plug.Id];
        Assert.True(EnergyCheck.IsReasonOf(row));
        Assert.False(EnergyCheck.IsReasonOf(row with { Evidence = Digest.Zero }));
    }

    private DisputeCdr? DisputeOf(Plug plug) =>
        EnergyCheck.DisputeOf(_world.State, plug.Cdr, PowerW);

    private Plug Charge(LegRequest leg, long energyWh)
    {
        Plug plug = Plug.Of(_world, new LegId(_world.Confirm(A, leg), 1), leg.Evse, 0);
        _world.AppendAt(plug.At(minutes: 2));
        plug.Begin();
        _world.AppendAt(plug.At(minutes: 22));
        plug.End(1, plug.At(minutes: 21), energyWh);
        return plug;
    }
}
