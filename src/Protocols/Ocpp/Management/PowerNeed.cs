using System.Collections.Immutable;

namespace Tomada.Ocpp;

/// <summary>
/// Finds how much of a station's share its cars need: what they draw, plus headroom. It is
/// immutable and does no IO.
/// </summary>
internal sealed record PowerNeed
{
    private ImmutableDictionary<int, long> DrawsW { get; init; } = [];

    /// <summary>Null while the cars may want more than they get.</summary>
    private long? Watts { get; init; }

    /// <summary>The first of the readings that have not lowered the need yet.</summary>
    private TimeSpan? Since { get; init; }

    private long PeakW { get; init; }

    /// <summary>
    /// Returns the need, which is the rated power if the cars may want more than they get. It is
    /// null unless every car is seen to draw power, because one may be starting.
    /// </summary>
    public long? For(int cars, long ratedW) =>
        DrawsW.Values.Count(each => each > 0) >= cars ? Watts ?? ratedW : null;

    /// <summary>Applies a connector's reading.</summary>
    /// <param name="connector">The connector.</param>
    /// <param name="at">When the reading arrived.</param>
    /// <param name="drawW">The share that the reading uses.</param>
    /// <param name="limitW">The station's limit.</param>
    /// <param name="ampereW">The power of one ampere on all of the station's phases.</param>
    public PowerNeed After(int connector, TimeSpan at, long drawW, long limitW, long ampereW)
    {
        drawW = drawW < ampereW ? 0 : drawW;
        PowerNeed unknown = new() { DrawsW = DrawsW.SetItem(connector, drawW) };
        long totalW = unknown.DrawsW.Values.Sum();
        long HeadroomW(long watts) => Math.Max(
            ampereW * ManagementLimits.HeadroomMa / 1_000,
            watts * ManagementLimits.HeadroomPercent / 100);

        // Cars stay a little below their limit, so one that comes close to it may want more.
        long closeW = totalW + (HeadroomW(totalW) * 2 / 3);
        if (totalW == 0 || closeW > Math.Min(limitW, Watts ?? limitW))
        {
            return unknown;
        }

        // One low reading may show only a car that has not followed a higher limit yet.
        (TimeSpan since, long peakW) = (Since ?? at, Math.Max(PeakW, totalW));
        if (at - since < ManagementLimits.DrawGrace)
        {
            return unknown with { Watts = Watts, Since = since, PeakW = peakW };
        }

        // Each change sends profiles to several stations, so a small one is not worth it.
        long neededW = peakW + HeadroomW(peakW);
        bool isSmall = Watts - neededW < HeadroomW(peakW) / 2;
        return unknown with { Watts = isSmall ? Watts : neededW, Since = at, PeakW = totalW };
    }

    /// <summary>Starts over when a session has ended.</summary>
    public PowerNeed Keep(int[] inUse) => DrawsW.Keys.All(inUse.Contains) ? this : new();
}
