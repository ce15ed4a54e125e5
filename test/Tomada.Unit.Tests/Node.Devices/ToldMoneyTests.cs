using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>What drivers and staff are told of money is what the rules do then.</summary>
public class ToldMoneyTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    // 12.00 per hour kept, and 2.00 more when nobody comes; 2.00 per kWh.
    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Time, 12_000_000, null, 60)],
                new PriceRestrictions { Reservation = ReservationKind.Reservation }),
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 2_000_000, null, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1)]),
        ],
        null,
        null,
        LocalClock.Version);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void Who_does_not_come_owes_what_he_was_told_when_he_reserved()
    {
        TripId trip = Reserved();
        Money? told = CostsAt(trip, _world.State.Time).NotCome;
        Lapse();
        Assert.Equal(new Money(800, Currency.Brl), told);
        Assert.Equal(told, Owed());
    }

    [Theory]
    [InlineData(-5, 220)]
    [InlineData(10, 400)]
    [InlineData(29, 780)]
    public void Who_cancels_late_owes_what_he_was_told_at_that_moment(int minute, long cents)
    {
        TripId trip = Reserved();
        Timestamp now = LedgerWorld.Slot(1).From.Plus(TimeSpan.FromMinutes(minute));
        _world.AppendAt(now.Plus(TimeSpan.FromSeconds(-1)));
        Money? told = CostsAt(trip, now).CancelNow;
        _world.AppendAt(now, _world.Transaction(LedgerWorld.A, new CancelTrip(trip)));
        Assert.Equal(told, CostsAt(trip, now).NotCome);
        Lapse();
        Assert.Equal(new Money(cents, Currency.Brl), told);
        Assert.Equal(told, Owed());
    }

    [Fact]
    public void A_retail_plan_reprices_the_fee_and_the_extensions()
    {
        TripId id = Reserved();
        (LedgerState state, Timestamp now) = (_world.State, _world.State.Time);
        PriceRule rule = new(Currency.Brl, null, 20_000, null, 20_000, null, 1_000_000);
        PinnedPlan plan = new RetailPlan("Basic", [rule]).Pin(state, [(s_evse, Currency.Brl)]);

        LegCostsBody list = CostsAt(id, now);
        LegCostsBody retail = Assert.Single(TripCosts.Of(state, now, state.Trips[id], plan).Legs);

        // Nobody charged, so the fee per session is not due.
        Assert.Equal(new Money(1_600, Currency.Brl), retail.NotCome);
        Assert.Equal(
            list.MoreEnergy!.Value.Select(each => 2 * each.AtMost.Amount),
            retail.MoreEnergy!.Value.Select(each => each.AtMost.Amount));
    }

    [Fact]
    public void Staff_sees_what_is_owed_under_a_limit_and_when_that_is_near()
    {
        Assert.Empty(MoneyOverview.Limits(_world.State));
        _world.Submit(LedgerWorld.B, new SetCreditLimit(LedgerWorld.A, Currency.Brl, 10_000));
        _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2, 7_999));
        _world.Confirm(LedgerWorld.C, LedgerWorld.Leg(s_evse, 3));
        Assert.Equal("br-aaa owes br-bbb 7999 of 10000, near: False", Limit());

        LegRequest oneCent = LedgerWorld.Leg(s_evse, 4, 1) with { EnergyWh = 5 };
        TripId more = _world.Submit(LedgerWorld.A, LedgerWorld.Trip(oneCent))
            .Effects.OfType<TripHeld>().Single().Trip;
        Assert.Equal("br-aaa owes br-bbb 8000 of 10000, near: True", Limit());

        _world.Submit(LedgerWorld.A, new CancelTrip(more));
        Assert.Equal("br-aaa owes br-bbb 7999 of 10000, near: False", Limit());
    }

    private string Limit()
    {
        var limit = Assert.Single(MoneyOverview.Limits(_world.State));
        return $"{limit.Debtor} owes {limit.Creditor} {limit.Owed.Amount} of "
            + $"{limit.Limit.Amount}, near: {limit.Near}";
    }

    private TripId Reserved()
    {
        _world.Submit(
            LedgerWorld.B, new PutOcpiTariff(LedgerWorld.TariffOf(LedgerWorld.B), s_tariff));
        return _world.Confirm(
            LedgerWorld.A, LedgerWorld.Leg(s_evse, 1) with { Tariff = s_tariff.Hash() });
    }

    private LegCostsBody CostsAt(TripId trip, Timestamp now) =>
        Assert.Single(TripCosts.Of(_world.State, now, _world.State.Trips[trip]).Legs);

    private void Lapse() => _world.AppendAt(
        new Timestamp(LedgerWorld.Slot(1).Until.UnixMs + Rules.Default.SessionGraceMs));

    private Money Owed() => Assert.Single(_world.State.Of(Tables.BrokenLegs).Values).Penalty;
}
