using System.Globalization;
using Tomada.Node.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The format of a retention period in the configuration.</summary>
public static class KeepTime
{
    private const int DaysMax = 36_500;

    private static readonly string s_allowed = string.Create(
        CultureInfo.InvariantCulture,
        $"whole days from {NodeLimits.KeepBlocksDaysMin}d to {DaysMax}d, such as 400d");

    /// <summary>Days, as 400d.</summary>
    public static Codec<TimeSpan> Codec { get; } = Codecs.Text(2, 6).Convert(
        Parse,
        time => string.Create(CultureInfo.InvariantCulture, $"{time.Days}d"),
        s_allowed);

    /// <exception cref="FormatException">It is not a number of days within the limits.</exception>
    public static TimeSpan Parse(string text) =>
        text is [not '0', .., 'd']
        && int.TryParse(
            text.AsSpan(..^1), NumberStyles.None, CultureInfo.InvariantCulture, out int days)
        && days is >= NodeLimits.KeepBlocksDaysMin and <= DaysMax
            ? TimeSpan.FromDays(days)
            : throw new FormatException($"'{text}' is not a retention period. Use {s_allowed}.");
}
