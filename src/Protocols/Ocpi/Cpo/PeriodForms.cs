namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Converts two forms of charging periods that backends use into OCPI's own.</summary>
internal static class PeriodForms
{
    // OCPI gives hours with four decimals, and times in whole seconds.
    public const decimal RoundingHours = 0.0005m;

    /// <summary>Lists the periods after the reservation, each with its start.</summary>
    public static List<PeriodFields> Normalize(ChargeFields charge)
    {
        List<PeriodFields> periods =
        [
            .. charge.Periods.Where(each => !each.IsReservation)
                .GroupBy(each => each.From).SelectMany(same => Merge([.. same])),
        ];
        IEnumerable<DateTimeOffset> starts = periods.Select(x => x.From).Prepend(charge.Start);
        return charge.IsEnded && AreStampedWithEnd(periods, charge)
            ? [.. periods.Zip(starts, (each, start) => each with { From = start })]
            : periods;
    }

    /// <summary>Some backends send one period for each dimension, all with the same start.
    /// </summary>
    private static PeriodFields[] Merge(PeriodFields[] same)
    {
        if (same.Length == 1 || same.Count(each => each.Kwh is not null) > 1)
        {
            return same;
        }

        PeriodFields whole = same[0] with
        {
            Kwh = same.Max(each => each.Kwh),
            ChargingHours = same.Max(each => each.ChargingHours),
            ParkingHours = same.Max(each => each.ParkingHours),
        };
        return [whole];
    }

    /// <summary>
    /// Returns whether the last period states time although it begins at the end, and every
    /// period's time fits before its stamp.
    /// </summary>
    private static bool AreStampedWithEnd(List<PeriodFields> periods, ChargeFields charge)
    {
        if (periods is not [var first, .., var last] || first.From <= charge.Start)
        {
            return false;
        }

        if (HoursOf(last) <= RoundingHours || HoursOf(charge.End - last.From) > RoundingHours)
        {
            return false;
        }

        return periods.Zip(periods.Select(each => each.From).Prepend(charge.Start))
            .All(x => HoursOf(x.First) <= HoursOf(x.First.From - x.Second) + RoundingHours);
    }

    private static decimal HoursOf(PeriodFields period) =>
        Math.Max(period.ChargingHours ?? 0, period.ParkingHours ?? 0);

    public static decimal HoursOf(TimeSpan span) => (decimal)span.Ticks / TimeSpan.TicksPerHour;
}
