using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>The periods and the end of a session, in the form that a report needs.</summary>
/// <param name="Periods">1 to <see cref="VoucherLimits.PeriodsMax"/>, in order of time.</param>
/// <param name="End">After the start of the last period.</param>
public sealed record ReportedPeriods(ImmutableArray<ReportedPeriod> Periods, Timestamp End)
{
    private const long QuarterMs = 15 * 60 * 1_000;

    public TimeWindow Window => new(Periods[0].From, End);

    public long EnergyWh => Periods.Sum(each => each.EnergyWh);

    /// <summary>The length of the periods whose time is not billed.</summary>
    public long UnbilledMs => Periods
        .Select((each, i) => each.Activity != Activity.Unbilled
            ? 0
            : (i + 1 < Periods.Length ? Periods[i + 1].From : End).UnixMs - each.From.UnixMs)
        .Sum();

    /// <summary>
    /// Builds periods that the rules accept from any readings: charging where the energy rises,
    /// and parking where it does not, unless a reading names the activity. Time and energy beyond
    /// the limits of a session are left out. A session without any time lasts 1 ms.
    /// </summary>
    /// <param name="start">The start of the session.</param>
    /// <param name="readings">In order of time, each with the energy since the start.</param>
    public static ReportedPeriods Of(Timestamp start, IEnumerable<TimedReading> readings)
    {
        List<ReportedPeriod> periods = [];
        long lastMs = start.UnixMs + VoucherLimits.SessionMsMax;
        Timestamp end = start;
        (long billedWh, long totalWh) = (0, 0);
        foreach (TimedReading reading in readings)
        {
            totalWh = Math.Clamp(reading.MeterWh, totalWh, LedgerLimits.EnergyWhMax);
            Timestamp at = new(Math.Min(reading.At.UnixMs, lastMs));
            if (at > end)
            {
                Add(periods, PeriodOf(end, totalWh - billedWh, reading.Activity));
                (end, billedWh) = (at, totalWh);
            }
        }

        if (periods.Count == 0)
        {
            return new([PeriodOf(start, totalWh)], new Timestamp(start.UnixMs + 1));
        }

        if (totalWh > billedWh)
        {
            (Timestamp from, Activity activity, long energyWh) = periods[^1];
            periods[^1] = PeriodOf(from, energyWh + totalWh - billedWh, activity);
        }

        while (periods.Count > VoucherLimits.PeriodsMax)
        {
            JoinShortest(periods, end);
        }

        return new([.. periods], end);
    }

    /// <summary>
    /// Ranks the period that a join would create; the lowest is best. Prices can change at each
    /// quarter of an hour, so a join within one moves no energy to another price.
    /// </summary>
    public static (bool CrossesQuarter, long LengthMs) CostOfJoining(
        Timestamp from, Timestamp until) =>
        (from.UnixMs / QuarterMs != (until.UnixMs - 1) / QuarterMs, until.UnixMs - from.UnixMs);

    /// <summary>Returns the session as an OCPI tariff prices it.</summary>
    public PricedSession Priced(string timeZone) => new(
        [
            .. Periods.Select((period, i) => new ChargingPeriod(
                new TimeWindow(period.From, i + 1 < Periods.Length ? Periods[i + 1].From : End),
                period.Activity,
                period.EnergyWh)),
        ],
        ReservationExpired: false,
        timeZone);

    internal static ReportedPeriod PeriodOf(
        Timestamp from, long energyWh, Activity? stated = null) =>
        new(from, ActivityOf(energyWh, stated), energyWh);

    /// <summary>Time with energy is never parking. Other time is, unless it is stated otherwise.
    /// </summary>
    internal static Activity ActivityOf(long energyWh, Activity? stated)
    {
        if (stated is Activity.Charging or Activity.Unbilled)
        {
            return stated.Value;
        }

        return energyWh > 0 ? Activity.Charging : Activity.Parking;
    }

    /// <summary>
    /// Joins two neighbors, and returns the index of the result. Parking becomes charging only if
    /// nothing else helps. The rules of edition 4 use it.
    /// </summary>
    internal static int JoinShortest(List<ReportedPeriod> periods, Timestamp end)
    {
        int first = Enumerable.Range(0, periods.Count - 1).MinBy(i => (
            periods[i].Activity != periods[i + 1].Activity,
            CostOfJoining(periods[i].From, i + 2 < periods.Count ? periods[i + 2].From : end)));
        (ReportedPeriod one, ReportedPeriod other) = (periods[first], periods[first + 1]);
        Activity activity = other.Activity == Activity.Unbilled ? other.Activity : one.Activity;
        periods[first] = PeriodOf(one.From, one.EnergyWh + other.EnergyWh, activity);
        periods.RemoveAt(first + 1);
        return first;
    }

    private static void Add(List<ReportedPeriod> periods, ReportedPeriod next)
    {
        if (next.EnergyWh > 0 || periods.Count == 0 || periods[^1].EnergyWh > 0
            || periods[^1].Activity != next.Activity)
        {
            periods.Add(next);
        }
    }
}
