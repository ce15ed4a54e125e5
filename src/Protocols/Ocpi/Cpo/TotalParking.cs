namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Puts a CDR's total parking time into its periods, if none of them states any.</summary>
internal static class TotalParking
{
    // A period keeps some charging time, so that its energy stays in it.
    private const decimal ChargingShareMin = 0.01m;

    /// <summary>Returns whether parking that was put at the end may belong to an earlier period.
    /// </summary>
    public static bool IsGuessed(ChargeFields charge)
    {
        if (charge.Periods.Any(each => each.ParkingHours is not null)
            || Place(charge) is not [.. var earlier, { ParkingHours: { } hours } last])
        {
            return false;
        }

        decimal restHours = PeriodForms.HoursOf(charge.End - last.From) - hours;
        return Math.Min(hours, restHours) > PeriodForms.RoundingHours
            && last.Kwh > 0 && earlier.Exists(each => each.Kwh != 0);
    }

    /// <summary>Lists the periods. If only the total parking time is known, it goes to those
    /// without energy and charging time, or else to the end.</summary>
    public static List<PeriodFields> Place(ChargeFields charge)
    {
        List<PeriodFields> periods = PeriodForms.Normalize(charge);
        if (periods.Count == 0)
        {
            periods.Add(new PeriodFields(charge.Start, null, null, null));
        }

        if (charge.ParkingHours <= 0 || periods.Exists(each => each.ParkingHours is not null))
        {
            return periods;
        }

        decimal leftHours = charge.ParkingHours;
        for (int i = 0; i < periods.Count - 1; i++)
        {
            if (periods[i] is { Kwh: 0, ChargingHours: null or 0 })
            {
                TimeSpan length = periods[i + 1].From - periods[i].From;
                decimal hours = Math.Min(leftHours, PeriodForms.HoursOf(length));
                (periods[i], leftHours) =
                    (periods[i] with { ParkingHours = hours }, leftHours - hours);
            }
        }

        periods[^1] = periods[^1] with { ParkingHours = leftHours };
        if (charge.Total is { Amount: 0 } && periods.TrueForAll(x => x.ChargingHours is null))
        {
            FreeTime(periods, leftHours - PeriodForms.HoursOf(charge.End - periods[^1].From));
        }

        return periods;
    }

    /// <summary>
    /// Takes parking that fits nowhere from the charging time of the earlier periods. Without a
    /// total, nothing else would keep it from being billed as charging.
    /// </summary>
    private static void FreeTime(List<PeriodFields> periods, decimal hours)
    {
        int[] charged = [.. Enumerable.Range(0, periods.Count - 1).Where(i => periods[i].Kwh > 0)];
        decimal wholeHours = charged.Sum(HoursOf);
        if (Math.Min(hours, wholeHours) <= PeriodForms.RoundingHours)
        {
            return;
        }

        decimal share = Math.Max(ChargingShareMin, 1 - (hours / wholeHours));
        foreach (int i in charged)
        {
            periods[i] = periods[i] with { ChargingHours = HoursOf(i) * share };
        }

        decimal HoursOf(int i) => PeriodForms.HoursOf(periods[i + 1].From - periods[i].From);
    }
}
