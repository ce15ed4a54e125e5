using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// Keeps the readings of an ad hoc session in order and within their limit. Charging and parking
/// can have different prices, so the readings between the two are the last to be left out.
/// </summary>
internal static class AdHocReadings
{
    /// <summary>Adds a reading. One that is not later than the last corrects its energy.</summary>
    public static ImmutableArray<EnergyReading> Add(
        ImmutableArray<EnergyReading> readings, Timestamp start, Timestamp at, long energyWh,
        TimeUse? time = null)
    {
        if (readings is [.., var last] && at <= last.At)
        {
            (at, time) = (last.At, last.Time);
            readings = readings[..^1];
        }

        if (readings is [.., var highest] && highest.EnergyWh > energyWh)
        {
            readings = [.. readings.Select(
                each => each with { EnergyWh = Math.Min(each.EnergyWh, energyWh) })];
        }

        // The end of a pause replaces the reading inside it.
        if (readings is [.., var inside] && inside.Time == time
            && EnergyBefore(readings, readings.Length - 1) == energyWh)
        {
            readings = readings[..^1];
        }

        readings = readings.Add(new(SessionSigner.After(start, at), energyWh, time));
        if (readings.Length <= DeviceLimits.ReadingsMax)
        {
            return readings;
        }

        // Unbilled time stays unbilled when two intervals are joined.
        int first = LeastNeeded(readings, start);
        (EnergyReading one, EnergyReading next) = (readings[first], readings[first + 1]);
        TimeUse? joined = one.Time == next.Time ? one.Time : null;
        return readings.RemoveAt(first).SetItem(first, next with
        {
            Time = IsUnbilled(one) || IsUnbilled(next) ? TimeUse.Unbilled : joined,
        });
    }

    /// <summary>Finds the reading whose removal changes the price least.</summary>
    private static int LeastNeeded(ImmutableArray<EnergyReading> readings, Timestamp start) =>
        Enumerable.Range(0, readings.Length - 1).MinBy(i => (
            IsUnbilled(readings[i]) != IsUnbilled(readings[i + 1]),
            IsFlowing(readings, i) != IsFlowing(readings, i + 1),
            ReportedPeriods.CostOfJoining(
                i == 0 ? start : readings[i - 1].At, readings[i + 1].At)));

    private static bool IsUnbilled(EnergyReading reading) => reading.Time == TimeUse.Unbilled;

    private static bool IsFlowing(ImmutableArray<EnergyReading> readings, int until) =>
        readings[until].EnergyWh > EnergyBefore(readings, until);

    private static long EnergyBefore(ImmutableArray<EnergyReading> readings, int index) =>
        index == 0 ? 0 : readings[index - 1].EnergyWh;
}
