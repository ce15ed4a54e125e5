using System.Collections.Immutable;
using CsCheck;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Tariffs;

/// <summary>The lowest price cap that the rules accept for an OCPI tariff.</summary>
public class LegPriceTests
{
    private const long MinuteMs = 60_000;

    private static readonly Timestamp s_midnight = Timestamp.Parse("2026-11-23T00:00:00Z");

    private static readonly Gen<OcpiPrice> s_price = Gen.Select(
        Gen.Enum<PriceDimension>(),
        Gen.Long[0, 20_000_000],
        OneOf<int?>(null, 100_000, 250_000),
        OneOf(1, 60, 900, 1_000),
        (type, micros, vat, step) => new OcpiPrice(type, micros, vat, step));

    private static readonly Gen<PriceRestrictions?> s_restrictions = OneOf<PriceRestrictions?>(
        null,
        null,
        new(StartTime: new TimeOnly(1, 0), EndTime: new TimeOnly(2, 30)),
        new(StartTime: new TimeOnly(3, 0)),
        new(MinWh: 10_000),
        new(MaxWh: 10_000),
        new(MinPowerW: 50_000),
        new(MaxPowerW: 22_000),
        new(MinDurationS: 3_600),
        new(MaxDurationS: 3_600),
        new(Reservation: ReservationKind.Reservation),
        new(Reservation: ReservationKind.ReservationExpires));

    private static readonly Gen<OcpiTariff> s_tariff = Gen.Select(
        Gen.Select(s_price.Array[1, 4], s_restrictions, (prices, restrictions) =>
            new OcpiElement([.. prices.DistinctBy(each => each.Type)], restrictions)).Array[1, 5],
        Gen.Enum<TaxIncluded>(),
        OneOf<(PriceLimit? Min, PriceLimit? Max)>(
            (null, null),
            (null, null),
            (new PriceLimit(30_000_000, null), null),
            (null, new PriceLimit(30_000_000, null)),
            (null, new PriceLimit(900_000_000, null))),
        (elements, tax, limits) => Tariff(elements) with
        {
            TaxIncluded = tax,
            MinPrice = limits.Min,
            MaxPrice = limits.Max,
        });

    [Fact]
    public void It_covers_every_session_within_the_leg_and_is_never_above_what_clients_send() =>
        Gen.Select(s_tariff, Gen.Int[0, 240], Gen.Int[0, 70].Array[3], Gen.Long[1, 30_000]).Sample(
            each =>
            {
                (OcpiTariff tariff, int start, int[] minutes, long energyWh) = each;
                TimeWindow window = Window(start, minutes.Sum() + 1);
                long price = LegPrice.Of(tariff, window, energyWh, "UTC").Amount;
                long most = TariffBook.ReleasedMost(tariff, window, energyWh).Amount;
                PricedSession used =
                    Session(start, minutes[0], minutes[1] + 1, minutes[2], energyWh);
                PricedSession unused = new(
                    [new ChargingPeriod(window, Activity.Reserved, 0)], true, "UTC");

                Assert.InRange(Math.Min(Cost(tariff, used), most), 0, price);
                Assert.InRange(Math.Min(Cost(tariff, unused), most), 0, price);
                Assert.InRange(price, 0, most);
            },
            iter: 5_000);

    [Fact]
    public void The_suggested_cap_covers_the_reservation_fee_of_a_tariff_with_a_maximum_price()
    {
        OcpiPrice fee = new(PriceDimension.Flat, 5_000_000, null, 1);
        OcpiTariff unlimited = Tariff(
            new OcpiElement([fee], new PriceRestrictions(Reservation: ReservationKind.Reservation)),
            new OcpiElement([fee, Energy(1)]));
        OcpiTariff tariff = unlimited with { MaxPrice = new PriceLimit(90_000_000, null) };

        Assert.Equal(2_000, Cost(tariff, Session(0, 10, 20, 0, 10_000)));
        Assert.InRange(TariffBook.Most(tariff, Window(0, 30), 10_000).Amount, 2_000, 2_001);
    }

    [Theory]
    [InlineData(60, 1_000)]
    [InlineData(330, 3_000)]
    [InlineData(600, 3_000)]
    public void Only_the_prices_of_the_reserved_hours_count(int startMinute, long cents)
    {
        OcpiTariff byNight = Tariff(
            new OcpiElement([Energy(1)], new PriceRestrictions(EndTime: new TimeOnly(6, 0))),
            new OcpiElement([Energy(3)]));

        Assert.Equal(cents, LegPrice.Of(byNight, Window(startMinute, 60), 10_000, "UTC").Amount);
    }

    [Theory]
    [InlineData(120, 1_000)]
    [InlineData(300, 4_000)]
    public void A_fee_for_long_sessions_counts_only_if_the_window_is_that_long(
        int minutes, long cents)
    {
        OcpiTariff blocking = Tariff(
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Time, 6_000_000, null, 60)],
                new PriceRestrictions(MinDurationS: 4 * 3_600)),
            new OcpiElement([Energy(1)]));

        Assert.Equal(cents, LegPrice.Of(blocking, Window(0, minutes), 10_000, "UTC").Amount);
    }

    [Fact]
    public void A_long_window_does_not_buy_fast_charging_at_the_slow_price()
    {
        OcpiTariff byPower = Tariff(
            new OcpiElement([Energy(1)], new PriceRestrictions(MaxPowerW: 22_000)),
            new OcpiElement([Energy(3)]));

        Assert.Equal(3_000, LegPrice.Of(byPower, Window(0, 600), 10_000, "UTC").Amount);
    }

    private static Gen<T> OneOf<T>(params T[] values) =>
        Gen.Int[0, values.Length - 1].Select(i => values[i]);

    private static long Cost(OcpiTariff tariff, PricedSession session) =>
        OcpiPricing.Price(tariff, session).AfterTaxes.Amount;

    private static OcpiPrice Energy(long perKwh) =>
        new(PriceDimension.Energy, perKwh * 1_000_000, null, 1);

    private static OcpiTariff Tariff(params OcpiElement[] elements) =>
        new(Currency.Brl, TaxIncluded.No, [.. elements], null, null, LocalClock.Version);

    private static TimeWindow Window(int startMinute, int minutes) => new(
        new Timestamp(s_midnight.UnixMs + (startMinute * MinuteMs)),
        new Timestamp(s_midnight.UnixMs + ((startMinute + minutes) * MinuteMs)));

    private static PricedSession Session(
        int start, int reserved, int charging, int parking, long energyWh)
    {
        (int From, int Minutes, Activity Activity, long Wh)[] parts =
        [
            (start, reserved, Activity.Reserved, 0),
            (start + reserved, charging, Activity.Charging, energyWh),
            (start + reserved + charging, parking, Activity.Parking, 0),
        ];
        ImmutableArray<ChargingPeriod> periods =
        [
            .. parts.Where(part => part.Minutes > 0).Select(part => new ChargingPeriod(
                Window(part.From, part.Minutes), part.Activity, part.Wh)),
        ];
        return new PricedSession(periods, false, "UTC");
    }
}
