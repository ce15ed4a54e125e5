using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>The periods and the end of a session, in the form that a report needs.</summary>
/// <param name="Periods">1 to <see cref="VoucherLimits.PeriodsMax"/>, in order of time.</param>
/// <param name="End">After the start of the last period.</param>
public sealed record ReportedPeriods(ImmutableArray<ReportedPeriod> Periods, Timestamp End)
{
    public TimeWindow Window => new(Periods[0].From, End);

    public long EnergyWh => Periods.Sum(each => each.EnergyWh);

    /// <summary>
    /// Builds periods that the rules accept from any readings: charging where the energy rises,
    /// and parking where it does not. Time and energy beyond the limits of a session are left out.
    /// A session without any time lasts 1 ms.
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
                Add(periods, PeriodOf(end, totalWh - billedWh));
                (end, billedWh) = (at, totalWh);
            }
        }

        if (periods.Count == 0)
        {
            return new([PeriodOf(start, totalWh)], new Timestamp(start.UnixMs + 1));
        }

        if (totalWh > billedWh)
        {
            periods[^1] = PeriodOf(periods[^1].From, periods[^1].EnergyWh + totalWh - billedWh);
        }

        while (periods.Count > VoucherLimits.PeriodsMax)
        {
            JoinShortest(periods, end);
        }

        return new([.. periods], end);
    }

    /// <summary>Returns the session as an OCPI tariff prices it.</summary>
    internal PricedSession Priced(string timeZone) => new(
        [
            .. Periods.Select((period, i) => new ChargingPeriod(
                new TimeWindow(period.From, i + 1 < Periods.Length ? Periods[i + 1].From : End),
                period.Activity,
                period.EnergyWh)),
        ],
        ReservationExpired: false,
        timeZone);

    private static ReportedPeriod PeriodOf(Timestamp from, long energyWh) =>
        new(from, energyWh > 0 ? Activity.Charging : Activity.Parking, energyWh);

    private static void Add(List<ReportedPeriod> periods, ReportedPeriod next)
    {
        if (next.EnergyWh > 0 || periods.Count == 0 || periods[^1].EnergyWh > 0)
        {
            periods.Add(next);
        }
    }

    /// <summary>Joins two neighbors. Parking becomes charging only if nothing else helps.</summary>
    private static void JoinShortest(List<ReportedPeriod> periods, Timestamp end)
    {
        int first = Enumerable.Range(0, periods.Count - 1).MinBy(i => (
            periods[i].Activity != periods[i + 1].Activity,
            (i + 2 < periods.Count ? periods[i + 2].From : end).UnixMs - periods[i].From.UnixMs));
        periods[first] = PeriodOf(
            periods[first].From, periods[first].EnergyWh + periods[first + 1].EnergyWh);
        periods.RemoveAt(first + 1);
    }
}
