using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Turns a backend's charging periods into the ledger's. The total energy decides, and the periods
/// only show when it flowed and when the car was parked.
/// </summary>
internal static class ChargePeriods
{
    private const decimal WhPerKwh = 1_000;
    private const decimal HourMs = 60 * 60 * 1_000;

    /// <summary>Returns the session's energy, also if the backend sent its total in Wh.</summary>
    public static long EnergyWhOf(ChargeFields charge)
    {
        decimal sum = charge.Periods.Sum(each => each.Kwh ?? 0);
        bool isInWh = sum > 0 && Math.Abs(charge.Kwh - (sum * WhPerKwh)) <= charge.Kwh / 100;
        return (long)Math.Round(
            isInWh ? charge.Kwh : charge.Kwh * WhPerKwh, MidpointRounding.AwayFromZero);
    }

    /// <summary>Converts a wall time. An absurd one is moved to a time that can be stored.
    /// </summary>
    public static Timestamp ToLedger(LedgerState state, DateTimeOffset wall)
    {
        long rangeMs = (long)CpoLimits.TimeRange.TotalMilliseconds;
        return new Timestamp(Math.Clamp(
            state.Clock.ToLedger(new Timestamp(wall.ToUnixTimeMilliseconds())).UnixMs,
            Math.Max(0, state.Time.UnixMs - rangeMs), state.Time.UnixMs + rangeMs));
    }

    /// <summary>Returns periods that the ledger accepts, with at most its largest energy.</summary>
    public static ReportedPeriods Of(ChargeFields charge, Func<DateTimeOffset, Timestamp> toLedger)
    {
        long totalWh = Math.Min(EnergyWhOf(charge), LedgerLimits.EnergyWhMax);
        List<Part> parts = Split(charge);
        decimal[] weights = Weigh(parts, totalWh);
        if (weights.Sum() == 0)
        {
            (parts, weights) = ([new Part(charge.End, 1, null, false)], [1]);
        }

        // The ledger takes time without energy for parking, so a pause in charging gets 1 Wh.
        int pauses = parts.Where((each, at) => each.IsTimed && weights[at] == 0).Count();
        pauses = pauses < totalWh ? pauses : 0;
        (decimal sum, decimal weighed, int paused) = (weights.Sum(), 0, 0);
        List<TimedReading> readings = [];
        foreach ((Part part, decimal weight) in parts.Zip(weights))
        {
            weighed += weight;
            paused += pauses > 0 && part.IsTimed && weight == 0 ? 1 : 0;
            long energyWh = (long)Math.Round(weighed / sum * (totalWh - pauses)) + paused;
            readings.Add(new TimedReading(toLedger(part.Until), energyWh));
        }

        return ReportedPeriods.Of(toLedger(charge.Start), readings);
    }

    /// <summary>Splits each period into its charging time and the parking time after it.</summary>
    private static List<Part> Split(ChargeFields charge)
    {
        List<PeriodFields> periods = [.. charge.Periods.Where(each => !each.IsReservation)];
        if (periods.Count == 0)
        {
            periods.Add(new PeriodFields(charge.Start, null, false, 0));
        }

        if (periods.TrueForAll(each => each.ParkingHours == 0)
            && periods.SkipLast(1).All(each => each.Kwh != 0 || each.IsCharging))
        {
            periods[^1] = periods[^1] with { ParkingHours = Math.Max(0, charge.ParkingHours) };
        }

        List<Part> parts = [];
        DateTimeOffset from = charge.Start;
        for (int i = 0; i < periods.Count; i++)
        {
            PeriodFields period = periods[i];
            DateTimeOffset until = i + 1 < periods.Count && periods[i + 1].From < charge.End
                ? periods[i + 1].From
                : charge.End;
            until = until > from ? until : from;
            long wholeMs = (long)(until - from).TotalMilliseconds;
            long parkingMs = (long)Math.Min(wholeMs, period.ParkingHours * HourMs);

            // OCPI gives hours with four decimals, and times in whole seconds.
            bool isParked = parkingMs > 0 && (wholeMs - parkingMs < 1_000
                || (!period.IsCharging && !(period.Kwh > 0) && periods.Count > 1));
            if (!isParked)
            {
                parts.Add(new Part(
                    until.AddMilliseconds(-parkingMs), wholeMs - parkingMs, period.Kwh,
                    period.IsCharging));
            }

            parts.Add(new Part(until, 0, 0, false));
            from = until;
        }

        return parts;
    }

    /// <summary>Energy that no period names goes to the periods without one, by time.</summary>
    private static decimal[] Weigh(List<Part> parts, long totalWh)
    {
        decimal namedKwh = parts.Sum(each => each.Kwh ?? 0);
        decimal restKwh = Math.Max(0, (totalWh / WhPerKwh) - namedKwh);
        long unnamedMs = parts.Where(each => each.Kwh is null).Sum(each => each.ChargingMs);
        return namedKwh == 0
            ? [.. parts.Select(each => (decimal)each.ChargingMs)]
            : [.. parts.Select(x => x.Kwh ?? (restKwh * x.ChargingMs / Math.Max(1, unnamedMs)))];
    }

    /// <param name="Until">Its end.</param>
    /// <param name="ChargingMs">Its length; 0 for parking.</param>
    /// <param name="Kwh">Its energy, if the backend gave one.</param>
    /// <param name="IsTimed">Whether the backend calls it charging time.</param>
    private sealed record Part(DateTimeOffset Until, long ChargingMs, decimal? Kwh, bool IsTimed);
}
