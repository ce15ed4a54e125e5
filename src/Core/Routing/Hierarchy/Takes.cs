using System.Runtime.CompilerServices;

namespace Tomada.Routing;

/// <summary>
/// The time and energy of a drive as one number, with the time in the upper half, so that sums and
/// comparisons are those of numbers. Either part ends at <see cref="Most"/>, which lies beyond
/// every battery and every drive.
/// </summary>
internal static class Takes
{
    /// <summary>A part that says no more than "too much".</summary>
    public const uint Most = 1 << 30;

    /// <summary>There is no way; two of them can be added.</summary>
    public const ulong Never = (ulong)Most << 32;

    private const ulong LowerBits = uint.MaxValue;

    /// <summary>Longest drive without a stop, in ms.</summary>
    private static readonly ulong s_driveMaxMs =
        (ulong)RoutingLimits.DriveMax.TotalMilliseconds;

    public static ulong Of(long timeMs, long milliWh) =>
        ((ulong)Math.Min(timeMs, Most) << 32) | (ulong)Math.Min(milliWh, Most);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Sum(ulong one, ulong other)
    {
        ulong sum = unchecked(one + other);
        return (sum & LowerBits) <= Most ? sum : (sum & ~LowerBits) | Most;
    }

    public static int TimeMs(ulong takes) => (int)(takes >> 32);

    public static int MilliWh(ulong takes) => (int)(takes & LowerBits);

    /// <summary>Returns whether a car can make the drive without a stop.</summary>
    public static bool IsWithin(ulong takes, int boundWh) =>
        takes >> 32 <= s_driveMaxMs && (takes & LowerBits) <= (ulong)boundWh * 1_000;
}
