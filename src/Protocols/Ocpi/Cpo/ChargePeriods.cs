using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Turns a backend's charging periods into the ledger's. The total energy decides, and the periods
/// show when it flowed and which time is billed.
/// </summary>
internal static class ChargePeriods
{
    private const decimal WhPerKwh = 1_000;
    private const decimal HourMs = 60 * 60 * 1_000;
    private const int PartsPerPeriod = 3;

    /// <summary>Returns the session's energy, also if the backend sent its total in Wh.</summary>
    public static long EnergyWhOf(ChargeFields charge)
    {
        decimal sum = charge.Periods.Sum(each => each.Kwh ?? 0);

        // Periods that begin late may be samples, whose sum can be a thousandth by chance.
        bool isInWh = sum > 0
            && (charge.Periods[0].From <= charge.Start.AddSeconds(1)
                || charge.Kwh * WhPerKwh > DeviceLimits.EnergyWhMax)
            && Math.Abs(charge.Kwh - (sum * WhPerKwh)) <= charge.Kwh / 100;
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
        if (weights.Sum() == 0 && totalWh > 0)
        {
            Activity? whole = StatesCharging(charge) ? Activity.Unbilled : null;
            (parts, weights) = ([new Part(charge.End, 1, null, whole)], [1]);
        }

        (decimal sum, decimal weighed) = (weights.Sum(), 0);
        List<TimedReading> readings = [];
        foreach ((Part part, decimal weight) in parts.Zip(weights))
        {
            weighed += weight;
            long energyWh = sum == 0 ? 0 : (long)Math.Round(weighed / sum * totalWh);
            readings.Add(new TimedReading(toLedger(part.Until), energyWh, part.Activity));
        }

        return ReportedPeriods.Of(toLedger(charge.Start), readings);
    }

    /// <summary>Lists the times in which only the sum of each kind of time is known.</summary>
    public static ImmutableArray<TimeWindow> ListUnordered(
        ChargeFields charge, Func<DateTimeOffset, Timestamp> toLedger)
    {
        List<TimeWindow> windows = [];
        Timestamp start = toLedger(charge.Start);
        foreach (Part[] period in Split(charge).Chunk(PartsPerPeriod))
        {
            Timestamp[] ends = [.. period.Select(each => toLedger(each.Until))];
            if (Array.Exists(ends, end => start < end && end < ends[^1]))
            {
                windows.Add(new TimeWindow(start, ends[^1]));
            }

            start = ends[^1];
        }

        if (TotalParking.IsGuessed(charge) && toLedger(charge.Start) < start)
        {
            return [new TimeWindow(toLedger(charge.Start), start)];
        }

        const int Last = VoucherLimits.PeriodsMax - 1;
        return windows.Count <= Last
            ? [.. windows]
            : [.. windows[..Last], new TimeWindow(windows[Last].From, windows[^1].Until)];
    }

    /// <summary>Returns the periods as readings, with the time that the backend stated.</summary>
    public static ImmutableArray<EnergyReading> ToReadings(
        ChargeFields charge, ReportedPeriods periods)
    {
        long totalWh = 0;
        bool statesParking = StatesParking(charge);
        return
        [
            .. periods.Periods.Zip(
                periods.Periods.Skip(1).Select(each => each.From).Append(periods.End),
                (each, until) => new EnergyReading(until, totalWh += each.EnergyWh, each switch
                {
                    { Activity: Activity.Unbilled } => TimeUse.Unbilled,
                    { Activity: Activity.Charging, EnergyWh: 0 } => TimeUse.Charging,
                    { Activity: Activity.Parking } when statesParking => TimeUse.Parking,
                    _ => null,
                })),
        ];
    }

    private static bool StatesCharging(ChargeFields charge) =>
        charge.Periods.Any(each => each.ChargingHours is not null);

    private static bool StatesParking(ChargeFields charge) =>
        charge.ParkingHours > 0 || charge.Periods.Any(each => each.ParkingHours is not null);

    /// <summary>
    /// Splits each period into charging, unbilled and parking time. If the backend states volumes
    /// of time, the time that they leave over is not billed.
    /// </summary>
    private static List<Part> Split(ChargeFields charge)
    {
        List<PeriodFields> periods = TotalParking.Place(charge);
        (bool statesCharging, bool statesParking) = (StatesCharging(charge), StatesParking(charge));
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
            long parkingMs = Fit(period.ParkingHours, wholeMs);
            long restMs = wholeMs - parkingMs;
            long chargingMs = Fit(period.ChargingHours, restMs);
            bool isIdle = period.Kwh == 0
                || (period is { Kwh: null, ParkingHours: not null } && periods.Count > 1);
            if (chargingMs > 0)
            {
                parts.Add(new(
                    from.AddMilliseconds(chargingMs), chargingMs, period.Kwh, Activity.Charging));
            }
            else if (restMs > 0 || parkingMs == 0)
            {
                // A price for no energy can only be one for time.
                Activity? unstated = charge is { Kwh: 0, Total.Amount: > 0 }
                    ? Activity.Charging
                    : null;
                parts.Add(new(
                    from.AddMilliseconds(restMs), isIdle ? 0 : restMs, period.Kwh,
                    statesCharging || (isIdle && statesParking) ? Activity.Unbilled : unstated));
            }
            else
            {
                parts.Add(new Part(from, 0, 0, Activity.Unbilled));
            }

            parts.Add(new Part(from.AddMilliseconds(restMs), 0, 0, Activity.Unbilled));
            parts.Add(new Part(until, 0, 0, Activity.Parking));
            from = until;
        }

        return parts;
    }

    /// <summary>OCPI gives hours with four decimals, and times in whole seconds.</summary>
    private static long Fit(decimal? hours, long roomMs)
    {
        long statedMs = (long)Math.Min(roomMs, (hours ?? 0) * HourMs);
        return statedMs > 0 && roomMs - statedMs < 1_500 ? roomMs : statedMs;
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
    /// <param name="ChargingMs">Its length; 0 if no energy can have flowed.</param>
    /// <param name="Kwh">Its energy, if the backend gave one.</param>
    /// <param name="Activity">Null if the energy decides.</param>
    private sealed record Part(
        DateTimeOffset Until, long ChargingMs, decimal? Kwh, Activity? Activity);
}
