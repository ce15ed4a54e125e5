using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Makes tariffs of both kinds, with ordinary and extreme prices.</summary>
internal static class RandomTariffs
{
    private const long PriceMicrosMax = 1_000_000_000_000;
    private const int StepSizeMax = 86_400;

    public static Tariff Simple(Turn turn)
    {
        Dice dice = turn.Dice;

        // Companies that publish the same content share one row.
        return dice.OneIn(4)
            ? LedgerWorld.Price
            : new Tariff(AnyCurrency(turn), [.. Dice.List(dice.Int(1, 3), () => new TariffElement(
                [new PriceComponent(dice.Any<TariffDimension>(), Price(dice), StepSize(dice))]))]);
    }

    public static OcpiTariff Ocpi(Turn turn)
    {
        Dice dice = turn.Dice;
        int elements = dice.OneIn(20) ? LedgerLimits.TariffElementsMax - 1 : dice.Int(0, 4);
        return new OcpiTariff(
            AnyCurrency(turn),
            dice.Any<TaxIncluded>(),
            [.. Dice.List(elements, () => Element(dice, Restrictions(turn))), Element(dice, null)],
            Limit(dice),
            Limit(dice),
            turn.Or(dice.Of(turn.State.Edition.TimeZones.AsSpan()), "1999a"));
    }

    /// <summary>Mostly one currency, so that debts meet in netting.</summary>
    public static Currency AnyCurrency(Turn turn) => Currency.Parse(
        turn.Or(turn.Dice.Mostly("BRL", "EUR", "JPY", "KWD"), "QQQ"));

    private static long Price(Dice dice) => dice.OneIn(16)
        ? dice.Of(0, 1, PriceMicrosMax)
        : dice.Long(100_000, 5_000_000);

    private static int StepSize(Dice dice) => dice.Mostly(dice.Of(1, 1, 60, 900), StepSizeMax);

    private static PriceLimit? Limit(Dice dice) => dice.OneIn(5)
        ? new PriceLimit(Price(dice), dice.Maybe(2, Price(dice)))
        : null;

    private static OcpiElement Element(Dice dice, PriceRestrictions? restrictions) => new(
        [
            .. Dice.List(dice.Int(1, 4), dice.Any<PriceDimension>).Distinct().Select(
                type => new OcpiPrice(
                    type,
                    Price(dice),
                    dice.Maybe(2, dice.Of(0, 100_000, 230_000, 1_000_000)),
                    StepSize(dice))),
        ],
        restrictions);

    private static PriceRestrictions Restrictions(Turn turn)
    {
        Dice dice = turn.Dice;
        DateOnly today = DateOnly.FromDateTime(turn.Now.ToDateTimeOffset().UtcDateTime);
        return new PriceRestrictions(
            StartTime: dice.Maybe(4, new TimeOnly(dice.Int(0, 23), dice.Of(0, 30))),
            EndTime: dice.Maybe(4, new TimeOnly(dice.Int(0, 23), dice.Of(0, 59))),
            StartDate: dice.Maybe(12, dice.Mostly(today.AddDays(1), DateOnly.MinValue)),
            EndDate: dice.Maybe(12, dice.Mostly(today.AddDays(2), DateOnly.MaxValue)),
            MinWh: dice.Maybe(8, dice.Long(0, 20_000)),
            MaxWh: dice.Maybe(8, dice.Long(0, 20_000)),
            MinCurrentMa: turn.Or<long?>(null, 16_000),
            MinPowerW: dice.Maybe(8, dice.Long(0, 100_000)),
            MaxPowerW: dice.Maybe(8, dice.Long(0, 100_000)),
            MinDurationS: dice.Maybe(8, dice.Long(0, 3_600)),
            MaxDurationS: dice.Maybe(8, dice.Long(0, 3_600)),
            Days: dice.OneIn(8) ? [dice.Any<Weekday>()] : [],
            Reservation: dice.Maybe(3, dice.Any<ReservationKind>()));
    }
}
