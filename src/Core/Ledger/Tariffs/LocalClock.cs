using NodaTime;
using NodaTime.TimeZones;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Local time by a version of the IANA time zones; every look-up goes here.</summary>
public static class LocalClock
{
    private const long MsPerDay = 24L * 60 * 60 * 1_000;

    /// <summary>The version for tools that work without a network: the newest edition's.</summary>
    public static string Version => VersionOf(Edition.Newest);

    /// <summary>
    /// The version that opening hours, plans and new tariffs use in an edition, such as 2026f.
    /// </summary>
    public static string VersionOf(Edition edition) => edition.TimeZones[^1];

    /// <summary>
    /// Whether the name is a zone of the edition's version, or UTC with an offset (UTC+05:30).
    /// </summary>
    public static bool IsZone(Edition edition, string name) =>
        ZoneData.Of(VersionOf(edition)).GetZoneOrNull(name) is not null;

    /// <summary>Whether the newest edition accepts the name.</summary>
    public static bool IsZone(string name) => IsZone(Edition.Newest, name);

    /// <summary>
    /// Looks up a zone. An unknown name counts as UTC, because editions 1 and 2 store any name.
    /// </summary>
    /// <param name="version">The version that the tariff names, or the edition's.</param>
    /// <param name="name">The name that the location has.</param>
    public static DateTimeZone Zone(string version, string name) =>
        ZoneData.Of(version).GetZoneOrNull(name) ?? DateTimeZone.Utc;

    /// <summary>The local date and time.</summary>
    internal static DateTime At(DateTimeZone zone, Timestamp time) =>
        Instant.FromUnixTimeMilliseconds(time.UnixMs).InZone(zone).ToDateTimeUnspecified();

    /// <summary>
    /// Adds every instant inside the window at which the local clock shows one of the times of day,
    /// or is put forward or back.
    /// </summary>
    internal static void AddCuts(
        DateTimeZone zone, TimeWindow window, IEnumerable<TimeOnly> times, ICollection<long> cuts)
    {
        Interval interval = new(
            Instant.FromUnixTimeMilliseconds(window.From.UnixMs),
            Instant.FromUnixTimeMilliseconds(window.Until.UnixMs));
        foreach (ZoneInterval piece in zone.GetZoneIntervals(interval))
        {
            long from = Math.Max(
                window.From.UnixMs, piece.HasStart ? piece.Start.ToUnixTimeMilliseconds() : 0);
            long until = Math.Min(
                window.Until.UnixMs,
                piece.HasEnd ? piece.End.ToUnixTimeMilliseconds() : long.MaxValue);
            long offset = piece.WallOffset.Milliseconds;
            cuts.Add(from);
            for (long day = Floor(from + offset); day <= until + offset; day += MsPerDay)
            {
                foreach (TimeOnly time in times)
                {
                    long at = day + (time.Ticks / TimeSpan.TicksPerMillisecond) - offset;
                    if (at > from && at < until)
                    {
                        cuts.Add(at);
                    }
                }
            }
        }
    }

    private static long Floor(long localMs) =>
        localMs - (((localMs % MsPerDay) + MsPerDay) % MsPerDay);
}
