using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Charging.Tests.Site;

namespace Tomada.Charging.Tests;

public class CheapestOrderTests
{
    private const int SlotMinutes = 30;
    private const long SlotWh = 3_000;

    private static readonly Gen<PriceRestrictions?> s_restrictions = Gen.Select(
        Gen.Int[0, 3], Gen.Int[1, 6], Gen.Int[1, 3],
        (kind, from, length) => kind switch
        {
            0 => null,
            1 => After(from),
            2 => new PriceRestrictions { MaxDurationS = from * SlotMinutes * 60 },
            _ => new PriceRestrictions
            {
                StartTime = TimeOf(from),
                EndTime = TimeOf(from + length),
            },
        });

    private static readonly Gen<OcpiElement> s_element = Gen.Select(
        OneOf(PriceDimension.Energy, PriceDimension.Time, PriceDimension.ParkingTime),
        Gen.Int[0, 9], Gen.Int[0, 1], OneOf(1, 600), s_restrictions,
        (type, price, taxed, step, when) =>
            new OcpiElement([new(type, price * 1_000_000L, taxed * 500_000, step)], when));

    private static readonly Gen<Activity> s_activity =
        OneOf(Activity.Charging, Activity.Unbilled, Activity.Parking);

    [Fact]
    public void The_price_is_the_lowest_of_all_orders_within_the_summed_periods() => Gen.Select(
        s_element.Array[1, 6], s_activity.Array[2, 8], Gen.Int[0, 2], Gen.Int[2, 5]).Sample(
        (elements, slots, first, count) =>
        {
            OcpiTariff tariff = TariffOf(elements);
            int until = Math.Min(slots.Length, first + count);
            long lowest = ListOrders(slots, first, until)
                .Min(each => OcpiPricing.Price(tariff, SessionOf(each)).AfterTaxes.Amount);

            Money price = CheapestOrder.Price(
                tariff, Sum(slots, first, until),
                [new(At(first * SlotMinutes), At((first + count) * SlotMinutes))]);

            Assert.Equal(lowest, price.Amount);
        },
        iter: 1_000);

    [Fact]
    public void Parking_is_not_rounded_up_if_charging_may_have_come_last()
    {
        OcpiTariff tariff = TariffOf(new OcpiElement(
        [
            new(PriceDimension.Time, 2_000_000, null, 1),
            new(PriceDimension.ParkingTime, 4_000_000, null, 3_600),
        ]));
        PricedSession session = SessionOf([Activity.Charging, Activity.Parking]);

        Assert.Equal(Brl(500), CheapestOrder.Price(tariff, session, []));
        Assert.Equal(Brl(300), CheapestOrder.Price(tariff, session, [new(At(0), At(60))]));
    }

    [Fact]
    public void Charging_may_have_come_last_even_if_parking_is_cheaper_at_the_end()
    {
        OcpiTariff tariff = TariffOf(
            new([new(PriceDimension.ParkingTime, 2_000_000, null, 3_600)], After(1)),
            new([new(PriceDimension.ParkingTime, 4_000_000, null, 3_600)]),
            new([new(PriceDimension.Time, 2_000_000, null, 1)]));
        PricedSession session = SessionOf([Activity.Charging, Activity.Parking]);

        Assert.Equal(Brl(200), CheapestOrder.Price(tariff, session, [new(At(0), At(60))]));
    }

    [Fact]
    public void Parking_may_have_come_before_the_energy_that_gives_it_a_price()
    {
        OcpiTariff tariff = TariffOf(
            new([new(PriceDimension.ParkingTime, 20_000_000, null, 1)], new() { MinWh = 100 }),
            new([new(PriceDimension.Energy, 2_000_000, null, 1)], After(1)),
            new([new(PriceDimension.Energy, 1_000_000, null, 1)]));
        PricedSession session = SessionOf([Activity.Charging, Activity.Parking]);

        Assert.Equal(Brl(600), CheapestOrder.Price(tariff, session, [new(At(0), At(60))]));
    }

    [Fact]
    public void Energy_that_is_stated_for_several_periods_stays_in_them()
    {
        OcpiTariff tariff = TariffOf(
            new([new(PriceDimension.ParkingTime, 20_000_000, null, 1)], After(1)),
            new([new(PriceDimension.Energy, 1_000_000, null, 1)], After(1)),
            new([new(PriceDimension.Energy, 5_000_000, null, 1)]));
        PricedSession session = SessionOf([Activity.Charging, Activity.Charging, Activity.Parking]);

        Assert.Equal(Brl(1_800), CheapestOrder.Price(tariff, session, [new(At(0), At(90))]));
    }

    [Fact]
    public void The_time_before_the_billed_start_may_have_been_parking()
    {
        OcpiTariff tariff = TariffOf(
            new OcpiElement([new(PriceDimension.ParkingTime, 6_000_000, null, 1)]));
        PricedSession session = SessionOf([Activity.Charging, Activity.Parking]);

        Assert.Equal(Brl(200), CheapestOrder.Price(tariff, session, [new(At(-10), At(60))]));
    }

    private static PriceRestrictions After(int slots) =>
        new() { MinDurationS = slots * SlotMinutes * 60 };

    /// <summary>Returns the session as the node reads it if some slots are summed.</summary>
    private static PricedSession Sum(Activity[] slots, int first, int until)
    {
        List<ChargingPeriod> periods = [.. SessionOf(slots[..first]).Periods];
        foreach (var same in slots[first..until].GroupBy(each => each))
        {
            Timestamp from = periods is [.., var last] ? last.Window.Until : At(0);
            periods.Add(new(
                new(from, from.Plus(TimeSpan.FromMinutes(same.Count() * SlotMinutes))), same.Key,
                same.Key == Activity.Charging ? same.Count() * SlotWh : 0));
        }

        PricedSession whole = SessionOf(slots);
        return whole with { Periods = [.. periods, .. whole.Periods[until..]] };
    }

    private static Gen<T> OneOf<T>(params T[] values) =>
        Gen.Int[0, values.Length - 1].Select(i => values[i]);

    private static TimeOnly TimeOf(int slot) => TimeOnly.FromDateTime(
        DateTimeOffset.FromUnixTimeMilliseconds(At(slot * SlotMinutes).UnixMs).UtcDateTime);

    private static OcpiTariff TariffOf(params OcpiElement[] elements) =>
        new(Currency.Brl, TaxIncluded.No, [.. elements], null, null, LocalClock.Version);

    private static PricedSession SessionOf(Activity[] slots) => new(
        [
            .. slots.Select((each, i) => new ChargingPeriod(
                new(At(i * SlotMinutes), At((i + 1) * SlotMinutes)), each,
                each == Activity.Charging ? SlotWh : 0)),
        ],
        ReservationExpired: false,
        "UTC");

    private static IEnumerable<Activity[]> ListOrders(Activity[] slots, int first, int until) =>
        first >= until
            ? [slots]
            : Enumerable.Range(first, until - first).DistinctBy(i => slots[i]).SelectMany(i =>
            {
                Activity[] swapped = [.. slots];
                (swapped[first], swapped[i]) = (swapped[i], swapped[first]);
                return ListOrders(swapped, first + 1, until);
            });
}
