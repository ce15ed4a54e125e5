using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Computes the most that a leg can cost within its window and its energy, which is the lowest
/// price cap that the rules accept. Only prices that can apply to the leg count, so a night
/// reservation does not need a cap for the day price.
/// </summary>
internal static class LegPrice
{
    private const long Million = 1_000_000;

    /// <param name="state">The ledger.</param>
    /// <param name="leg">A leg whose EVSE and tariff content are in the state.</param>
    public static Money Of(Working state, LegRequest leg)
    {
        if (state.Tariffs.TryGet(leg.Tariff, out Tariff? simple))
        {
            state.Work.Add(simple.Elements.Sum(each => each.Components.Length) / 16);
            return TariffEngine.Price(simple, leg.Window, leg.EnergyWh).Total;
        }

        OcpiTariff tariff = state.OcpiTariffs.Get(leg.Tariff);
        LocationId location = state.Evses.Get(leg.Evse).Published.Location;
        state.Work.Add(15 + OcpiPricing.StepsOf(tariff, leg.Window));
        return Of(tariff, leg.Window, leg.EnergyWh, state.Locations.Get(location).TimeZone);
    }

    /// <summary>
    /// Computes the amount that the CPO's penalty is a share of. Energy beyond what the EVSE can
    /// deliver in the window does not count, or the eMSP could raise the penalty for free.
    /// </summary>
    public static Money ForPenalty(Working state, LegRequest leg)
    {
        long powerW = Math.Max(
            LedgerLimits.PenaltyPowerWMin,
            state.Evses.Get(leg.Evse).Published.Connectors.Max(each => each.MaxPowerW));
        long deliverableWh = powerW * LengthMs(leg.Window) / 3_600_000;
        Money price = Of(state, leg with { EnergyWh = Math.Min(leg.EnergyWh, deliverableWh) });
        return price.Amount < leg.PriceCap.Amount ? price : leg.PriceCap;
    }

    public static Money Of(OcpiTariff tariff, TimeWindow window, long energyWh, string timeZone)
    {
        ILookup<ReservationKind?, OcpiPrice> prices =
            Applicable(tariff, window, energyWh, timeZone);
        OcpiPrice[] session = [.. prices[null]];
        OcpiPrice[] used = [.. prices[ReservationKind.Reservation]];
        OcpiPrice[] expired = [.. prices[ReservationKind.ReservationExpires]];
        PriceLine?[] charged =
        [
            Line(tariff, Only(session, PriceDimension.Energy), step => RoundUp(energyWh, step)),
            TimeLine(tariff, [session, used], window),
            FlatLine(tariff, session),
            FlatLine(tariff, used),
        ];
        PriceLine?[] unused =
        [
            TimeLine(tariff, [[.. used, .. expired]], window),
            FlatLine(tariff, used),
            FlatLine(tariff, expired),
        ];

        int vatMicros = tariff.TaxIncluded == TaxIncluded.NotApplicable
            ? 0
            : prices.SelectMany(each => each).Max(each => each.VatMicros) ?? 0;
        OcpiTariff limited = tariff with
        {
            MinPrice = WithTax(tariff.MinPrice, vatMicros),
            MaxPrice = WithTax(tariff.MaxPrice, vatMicros),
        };

        // Released clients send this as their cap, so it must always be enough.
        long amount = Math.Min(
            Math.Max(Sum(limited, charged), Sum(limited, unused)),
            TariffBook.ReleasedMost(tariff, window, energyWh).Amount);
        return new Money(amount, tariff.Currency);
    }

    /// <summary>Collects the prices that some session within the leg could be billed by.</summary>
    private static ILookup<ReservationKind?, OcpiPrice> Applicable(
        OcpiTariff tariff, TimeWindow window, long energyWh, string timeZone)
    {
        long lengthMs = LengthMs(window);
        PricedSession whole = new(
            [new ChargingPeriod(window, Activity.Charging, 0)], false, timeZone);
        ImmutableArray<OcpiElement> elements = [.. tariff.Elements.Where(
            each => CanHold(each.Restrictions, lengthMs, energyWh))];
        bool[] hidesLater =
            [.. elements.Select(each => MustHold(each.Restrictions, lengthMs, energyWh))];

        // Sets of kinds and dimensions, as bits: this runs for every element in every piece.
        int[] priced = [.. elements.Select(
            each => each.Components.Sum(price => BitOf(each, price)))];
        int[] found = new int[elements.Length];
        foreach ((_, Stretch at) in new SessionPieces(tariff, whole).All())
        {
            int taken = 0;
            for (int i = 0; i < elements.Length; i++)
            {
                if (elements[i].Restrictions?.HoldLocally(at.Local) != false)
                {
                    found[i] |= priced[i] & ~taken;
                    taken |= hidesLater[i] ? priced[i] : 0;
                }
            }
        }

        return elements
            .SelectMany((element, i) => element.Components
                .Where(price => (found[i] & BitOf(element, price)) != 0)
                .Select(price => (Kind: element.Restrictions?.Reservation, Price: price)))
            .ToLookup(each => each.Kind, each => each.Price);
    }

    private static int BitOf(OcpiElement element, OcpiPrice price) =>
        1 << ((8 * (int)(element.Restrictions?.Reservation ?? 0)) + (int)price.Type);

    private static bool CanHold(PriceRestrictions? limits, long lengthMs, long energyWh) =>
        !(limits?.MinWh > energyWh) && !(limits?.MinDurationS * 1_000 >= lengthMs);

    private static bool MustHold(PriceRestrictions? limits, long lengthMs, long energyWh) =>
        limits is null
        || (limits is { MinWh: null or 0, MinDurationS: null or 0, MinPowerW: null or 0 }
            && limits.MaxPowerW is null
            && !(limits.MaxWh <= energyWh)
            && !(limits.MaxDurationS * 1_000 < lengthMs));

    /// <summary>
    /// Bills the whole window at the highest hourly price. Reserved time, charging and parking are
    /// rounded separately, so a mix of them can exceed the window by a step each.
    /// </summary>
    private static PriceLine? TimeLine(OcpiTariff tariff, OcpiPrice[][] groups, TimeWindow window)
    {
        OcpiPrice[][] kinds =
        [
            .. groups.SelectMany(group => (OcpiPrice[][])
                [Only(group, PriceDimension.Time), Only(group, PriceDimension.ParkingTime)])
                .Where(kind => kind.Length > 0),
        ];
        long lengthMs = LengthMs(window);
        long stepsMs = kinds.Sum(kind => (kind.Max(each => each.StepSize) * 1_000L) - 1);
        return Line(
            tariff,
            [.. kinds.SelectMany(kind => kind)],
            step => kinds.Length == 1 ? RoundUp(lengthMs, step * 1_000) : lengthMs + stepsMs);
    }

    private static PriceLine? FlatLine(OcpiTariff tariff, OcpiPrice[] prices) =>
        Line(tariff, Only(prices, PriceDimension.Flat), _ => 1);

    /// <summary>Bills the largest volume that any step gives at the highest price.</summary>
    private static PriceLine? Line(OcpiTariff tariff, OcpiPrice[] prices, Func<long, long> billed)
    {
        if (prices.Length == 0)
        {
            return null;
        }

        bool addsTax = tariff.TaxIncluded == TaxIncluded.No;
        OcpiPrice dearest = prices.MaxBy(each => (
            (Int128)each.PriceMicros * (Million + (addsTax ? each.VatMicros ?? 0 : 0)),
            each.VatMicros))!;
        long volume = prices.Max(each => billed(each.StepSize));
        return new PriceLine(
            dearest.Type, null, 1, default, volume, volume, dearest.PriceMicros,
            dearest.VatMicros, 0);
    }

    /// <summary>
    /// A limit without an amount after taxes is taxed like the session's lines, so at most at the
    /// highest rate.
    /// </summary>
    private static PriceLimit? WithTax(PriceLimit? limit, int vatMicros) =>
        limit is { AfterTaxesMicros: null }
            ? limit with
            {
                AfterTaxesMicros =
                    RoundUp(limit.BeforeTaxesMicros * (Million + vatMicros), Million) / Million,
            }
            : limit;

    private static long Sum(OcpiTariff tariff, PriceLine?[] lines) =>
        PriceSum.Of(tariff, [.. lines.OfType<PriceLine>()]).AfterTaxes.Amount;

    private static OcpiPrice[] Only(OcpiPrice[] prices, PriceDimension type) =>
        Array.FindAll(prices, each => each.Type == type);

    private static long RoundUp(long volume, long step) => (volume + step - 1) / step * step;

    private static long LengthMs(TimeWindow window) => window.Until.UnixMs - window.From.UnixMs;
}
