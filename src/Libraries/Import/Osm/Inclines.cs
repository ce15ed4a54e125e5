using System.Globalization;
using System.Text.RegularExpressions;

namespace Tomada.Import.Osm;

/// <summary>
/// The values of OSM's <c>incline</c>: percent, also without their sign, or degrees; above 0 it
/// goes up in the order of the way's nodes.
/// </summary>
internal static partial class Inclines
{
    /// <summary>The steepest streets that cars use; more is a mistake.</summary>
    private const double SteepestPermille = 350;

    /// <summary>Metres up for each metre of the way; null where none is said.</summary>
    public static double? Read(long way, string text, ImportReport report)
    {
        if (text is "up" or "down" or "up/down")
        {
            report.Correct("incline without a value ignored", "way", way);
            return null;
        }

        double? permille = Permille(text);
        if (permille is null || Math.Abs(permille.Value) > SteepestPermille)
        {
            report.Correct("invalid or implausible incline ignored", "way", way, text);
            return null;
        }

        return permille / 1_000;
    }

    private static double? Permille(string text)
    {
        if (Amount().Match(text) is not { Success: true } amount)
        {
            return null;
        }

        double value = double.Parse(amount.Groups[1].ValueSpan, CultureInfo.InvariantCulture);
        return amount.Groups[2].Value == "°"
            ? 1_000 * Math.Tan(value * Math.PI / 180)
            : value * 10;
    }

    [GeneratedRegex(@"^([+-]?\d{1,2}(?:\.\d{1,3})?) ?(%|°)?$")]
    private static partial Regex Amount();
}
