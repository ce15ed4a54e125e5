using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>The price of an unused reservation, by OCPI 2.2.1 and by edition 2.</summary>
public sealed class ExpiredReservationTests
{
    private const ReservationKind Reserved = ReservationKind.Reservation;
    private const ReservationKind Expires = ReservationKind.ReservationExpires;

    /// <summary>The prices of OCPI's example 18.</summary>
    private static readonly OcpiTariff s_twoRates = Tariff(Time(Expires, 6), Time(Reserved, 3));

    [Fact]
    public void The_expiry_rate_replaces_the_reservation_rate_in_either_order()
    {
        Assert.Equal((900, 1_350), Prices(s_twoRates, 90));
        Assert.Equal((900, 1_350), Prices(Tariff(Time(Reserved, 3), Time(Expires, 6)), 90));
    }

    [Fact]
    public void The_flat_fees_of_both_elements_are_due_with_the_reservation_rate() => Assert.Equal(
        (700, 700), Prices(Tariff(Flat(Expires, 4), Flat(Reserved, 1), Time(Reserved, 2)), 60));

    [Fact]
    public void A_reservation_fee_is_due_although_the_time_of_its_element_is_replaced()
    {
        OcpiElement both = Time(Reserved, 3) with
        {
            Components = [.. Time(Reserved, 3).Components, .. Flat(Reserved, 2).Components],
        };

        Assert.Equal((800, 1_100), Prices(Tariff(both, Time(Expires, 6)), 60));
    }

    [Fact]
    public void The_reservation_rate_holds_where_the_expiry_rate_does_not_and_time_rounds_once()
    {
        OcpiElement late = Time(Expires, 6) with
        {
            Restrictions = new PriceRestrictions { Reservation = Expires, MinDurationS = 15 * 60 },
        };

        // 15 minutes at 3.00, then 15 at 6.00: three whole steps together.
        Assert.Equal((75 + 150, 150 + 200), Prices(Tariff(late, Time(Reserved, 3)), 30));
    }

    [Fact]
    public void The_minimum_price_of_a_session_does_not_apply_and_the_maximum_does()
    {
        PriceLimit five = new(5_000_000, null);

        Assert.Equal((100, 500), Prices(s_twoRates with { MinPrice = five }, 10));
        Assert.Equal((500, 500), Prices(s_twoRates with { MaxPrice = five }, 90));
    }

    [Theory]
    [InlineData(2, 450, null)]
    [InlineData(3, 300, true)]
    public void The_ledger_books_the_fee_that_it_showed(int edition, long fee, bool? byOcpi)
    {
        LedgerWorld world = LedgerWorld.WithStations(Rules.Default with { Edition = edition });
        TripId id = Reserve(world, slot: 1);
        Trip trip = world.State.Trips[id];
        Assert.Equal(fee, NoShowRules.CostOf(world.State, trip, trip.Legs[0], null).Amount);

        BrokenLeg missed = Miss(world, trip.Id, slot: 1);

        Assert.Equal((fee, byOcpi), (missed.Penalty.Amount, missed.IsPricedByOcpi));
    }

    [Fact]
    public void A_fee_of_edition_2_still_recomputes_after_the_raise()
    {
        LedgerWorld world = LedgerWorld.WithStations(Rules.Default with { Edition = 2 });
        (TripId before, TripId after) = (Reserve(world, slot: 1), Reserve(world, slot: 9));
        BrokenLeg old = Miss(world, before, slot: 1);

        // The world checks every invariant after each block.
        ZonesAndCurrenciesTests.Raise(world);

        Assert.Equal(300, Miss(world, after, slot: 9).Penalty.Amount);
        Assert.Equal(450, world.State.Of(Tables.BrokenLegs)[old.Leg].Penalty.Amount);
    }

    private static TripId Reserve(LedgerWorld world, int slot)
    {
        world.Submit(
            LedgerWorld.B, new PutOcpiTariff(LedgerWorld.TariffOf(LedgerWorld.B), s_twoRates));
        LegRequest leg = LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B), slot);
        return world.Confirm(LedgerWorld.A, leg with { Tariff = s_twoRates.Hash() });
    }

    private static BrokenLeg Miss(LedgerWorld world, TripId trip, int slot)
    {
        world.AppendAt(new Timestamp(
            LedgerWorld.Slot(slot).Until.UnixMs + Rules.Default.SessionGraceMs));
        return world.State.Of(Tables.BrokenLegs)[new LegId(trip, 1)];
    }

    private static (long ByOcpi, long ByEdition2) Prices(OcpiTariff tariff, int minutes)
    {
        PricedSession unused = Stories.Of("2026-11-23", $"09:00 keep {minutes}", "America/Bahia");
        return (
            OcpiPricing.Price(tariff, unused).AfterTaxes.Amount,
            OcpiPricing.PriceAsEdition2(tariff, unused).AfterTaxes.Amount);
    }

    private static OcpiElement Time(ReservationKind kind, long perHour) => new(
        [new OcpiPrice(PriceDimension.Time, perHour * 1_000_000, null, 600)],
        new PriceRestrictions { Reservation = kind });

    private static OcpiElement Flat(ReservationKind kind, long fee) => new(
        [new OcpiPrice(PriceDimension.Flat, fee * 1_000_000, null, 1)],
        new PriceRestrictions { Reservation = kind });

    private static OcpiTariff Tariff(params OcpiElement[] elements) =>
        new(Currency.Brl, TaxIncluded.NotApplicable, [.. elements], null, null, ZoneData.First);
}
