namespace Tomada.Import.Zones;

/// <summary>Limits of finding a time zone by position.</summary>
public static class ZoneLimits
{
    /// <summary>
    /// How far the bundled borders of time zones may be from the real ones, in meters. A
    /// spreadsheet's preview names the locations that are nearer to a border.
    /// </summary>
    public const int BorderMeters = 100_000;
}
