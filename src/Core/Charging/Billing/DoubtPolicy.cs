using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Finds the certain part of a session whose energy or time is in doubt.</summary>
internal static class DoubtPolicy
{
    /// <summary>Returns whether at least the reported energy was delivered.</summary>
    public static bool IsLowerBound(CpoSession session) => session switch
    {
        { Report.Doubt: null } => true,

        // A backend's doubt can mean that the whole session is a duplicate.
        { Backend: not null } => false,
        { Report.Doubt.ClaimedWh: { } claimedWh } => claimedWh > session.Last.EnergyWh,

        // The gateway claims no energy if readings are missing. Other devices may mean anything.
        _ => session.Report.Gateway == true,
    };

    /// <summary>Returns whether staff could bill a relevant amount of further energy.</summary>
    public static bool IsWorthReview(CpoSession session) => session.Report switch
    {
        { Doubt: null } => false,
        _ when session.MayLackStop == true => true,
        { Doubt.ClaimedWh: { } claimedWh } =>
            claimedWh - session.Last.EnergyWh >= ChargingLimits.RecoverableMinWh,

        // After a power cut, nobody knows more than the last reading.
        { Reason: var reason } => reason != SessionEndReason.Fault,
    };

    /// <summary>Marks the time that a station's doubt makes uncertain as unbilled.</summary>
    public static IEnumerable<EnergyReading> WithCertainTime(
        ReportRequest report, IEnumerable<EnergyReading> readings)
    {
        long beforeWh = 0;
        foreach (EnergyReading each in readings)
        {
            // A meter that has failed looks like a parked car.
            bool isUnmetered =
                report.Doubt is not null && each.Time is null && each.EnergyWh == beforeWh;
            yield return isUnmetered || report.TimeDoubt is not null
                ? each with { Time = TimeUse.Unbilled }
                : each;
            beforeWh = each.EnergyWh;
        }
    }

    /// <summary>
    /// Returns the least that a session costs, whenever it happened. Returns null if staff must
    /// find its times.
    /// </summary>
    public static Money? FindCertainCost(CpoSession session, EndChecks checks)
    {
        if (checks.FindTariff is not { } find)
        {
            return null;
        }

        TariffContent[] tariffs =
        [
            .. checks.ListPastOffers().Prepend(session.Offer!).DistinctBy(each => each.Tariff)
                .Select(find),
        ];
        if (tariffs.Any(RestrictsByTime))
        {
            return null;
        }

        ReportedPeriods periods = SessionCosts.PeriodsOf(session);
        Money[] prices =
            [.. tariffs.Select(each => ReportPricing.Price(each, session.TimeZone, periods))];
        if (tariffs is [var only] && !PricesTime(only))
        {
            return prices[0];
        }

        // A backend's time is billed as it is reported.
        if (session.Backend is not null)
        {
            return null;
        }

        bool hasCertainPart =
            prices.All(each => each.Amount > 0 && each.Currency == prices[0].Currency);
        return hasCertainPart ? prices.MinBy(each => each.Amount) : null;
    }

    /// <summary>
    /// Returns the note for a session whose parking was not fully measured, or null. Nobody
    /// can be overcharged, so it needs no review. An unknown tariff may have a parking price.
    /// </summary>
    public static string? NoteParking(ReportRequest report, Func<TariffContent?> findTariff) =>
        report.MayHaveParked == true && (findTariff() is not { } tariff || PricesParking(tariff))
            ? "The car may have parked for a time that was not measured. That time is not billed."
            : null;

    private static bool PricesParking(TariffContent tariff) => tariff.Simple is not null
        ? PricesTime(tariff)
        : SessionElements(tariff).SelectMany(each => each.Components)
            .Any(each => each is { Type: PriceDimension.ParkingTime, PriceMicros: > 0 });

    private static bool PricesTime(TariffContent tariff) => tariff.Simple is { } simple
        ? simple.Elements.SelectMany(each => each.Components)
            .Any(each => each is { Type: TariffDimension.Time, PriceMicros: > 0 })
        : SessionElements(tariff).SelectMany(each => each.Components)
            .Any(each => IsTime(each) && each.PriceMicros > 0);

    /// <summary>Returns whether the price of the energy or the flat fee depends on time.</summary>
    private static bool RestrictsByTime(TariffContent tariff) => SessionElements(tariff)
        .Where(each => !each.Components.All(IsTime))
        .Any(each => each.Restrictions is { } given
            && given with { MinWh = null, MaxWh = null } != new PriceRestrictions());

    private static IEnumerable<OcpiElement> SessionElements(TariffContent tariff) =>
        tariff.Ocpi?.Elements.Where(each => each.Restrictions?.Reservation is null) ?? [];

    private static bool IsTime(OcpiPrice price) =>
        price.Type is PriceDimension.Time or PriceDimension.ParkingTime;
}
