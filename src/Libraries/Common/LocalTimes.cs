using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Common;

/// <summary>
/// Rewrites the UTC times in a message as local times. The node cannot do this, because it does not
/// know the reader's time zone.
/// </summary>
public static partial class LocalTimes
{
    private const string Iso = @"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:]{8}\.[0-9]{3}Z";

    /// <summary>Replaces each time and window. Seconds stay, because a deadline has them.</summary>
    public static string In(string message) => TimeOrWindow().Replace(message, found =>
    {
        try
        {
            Timestamp time = Timestamp.Parse(found.Groups[1].Value);
            if (found.Groups[2].Success)
            {
                return Display.Window(new TimeWindow(time, Timestamp.Parse(found.Groups[2].Value)));
            }

            int seconds = time.ToDateTimeOffset().Second;
            return seconds == 0 ? Display.Time(time) : $"{Display.Time(time)}:{seconds:00}";
        }
        catch (FormatException)
        {
            return found.Value;
        }
    });

    [GeneratedRegex($"({Iso})(?:/({Iso}))?")]
    private static partial Regex TimeOrWindow();
}
