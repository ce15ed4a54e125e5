using System.Collections.Immutable;
using Tomada.DeviceApi;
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
        ImmutableArray<EnergyReading> readings, Timestamp start, Timestamp at, long energyWh)
    {
        if (readings is [.., var last] && at <= last.At)
        {
            at = last.At;
            readings = readings[..^1];
        }

        if (readings is [.., var highest] && highest.EnergyWh > energyWh)
        {
            readings = [.. readings.Select(
                each => each with { EnergyWh = Math.Min(each.EnergyWh, energyWh) })];
        }

        // The end of a pause replaces the reading inside it.
        if (readings.Length > 0 && EnergyBefore(readings, readings.Length - 1) == energyWh)
        {
            readings = readings[..^1];
        }

        readings = readings.Add(new EnergyReading(SessionSigner.After(start, at), energyWh));
        return readings.Length > DeviceLimits.ReadingsMax
            ? readings.RemoveAt(LeastNeeded(readings, start))
            : readings;
    }

    /// <summary>Finds the reading whose removal leaves the shortest gap.</summary>
    private static int LeastNeeded(ImmutableArray<EnergyReading> readings, Timestamp start) =>
        Enumerable.Range(0, readings.Length - 1).MinBy(i => (
            IsFlowing(readings, i) != IsFlowing(readings, i + 1),
            readings[i + 1].At.Since(i == 0 ? start : readings[i - 1].At)));

    private static bool IsFlowing(ImmutableArray<EnergyReading> readings, int until) =>
        readings[until].EnergyWh > EnergyBefore(readings, until);

    private static long EnergyBefore(ImmutableArray<EnergyReading> readings, int index) =>
        index == 0 ? 0 : readings[index - 1].EnergyWh;
}
