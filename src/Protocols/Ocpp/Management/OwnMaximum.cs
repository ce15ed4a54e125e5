using System.Text.Json;

namespace Tomada.Ocpp;

/// <summary>A limit that an installer or an earlier backend has stored in a station.</summary>
/// <param name="Limit">In W, or in A per phase.</param>
/// <param name="IsAmperes">Whether the unit is A.</param>
public sealed record OwnMaximum(long Limit, bool IsAmperes)
{
    /// <summary>
    /// Returns the lowest limit under which the station charges during the next day, or 0 if it
    /// does not charge at all. Returns null if it does not report its schedule.
    /// </summary>
    internal static async Task<OwnMaximum?> ReadAsync(ChargerParts parts)
    {
        // Number 0 is the whole station. Some do not support it, or report 0 while they are idle.
        OwnMaximum? own = null;
        foreach (int connector in (int[])[0, parts.Config.Evses[0].Connectors[0]])
        {
            CallEnd end = await parts.TellAsync(
                "own maximum", version => version.Management.GetSchedule(connector))
                .ConfigureAwait(false);
            own = Parse(end.Payload?.Field("chargingSchedule") ?? end.Payload?.Field("schedule"));
            if (own?.Limit > 0 || !end.IsAnswered)
            {
                break;
            }
        }

        return own;
    }

    private static OwnMaximum? Parse(JsonElement? schedule)
    {
        string? unit = schedule?.Text("chargingRateUnit");
        long?[] limits =
            [.. (schedule?.Items("chargingSchedulePeriod") ?? []).Select(x => x.Long("limit"))];
        int leastLimit =
            PowerScale.AcCurrentMinA * (unit == "A" ? 1 : ManagementLimits.VoltageMinV);

        // Some stations report -1 for a time without a limit.
        bool isPause = limits.Length > 0 && limits.All(each => each >= 0 && each < leastLimit);
        long? limit = isPause ? 0 : limits.Where(each => each >= leastLimit).Min();
        return limit <= ManagementLimits.PowerLimitMaxW && unit is "A" or "W"
            ? new(limit.Value, unit == "A")
            : null;
    }
}
