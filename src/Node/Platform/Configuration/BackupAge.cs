using System.Globalization;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The format of an age in the backup settings: a number and a unit, or "off".</summary>
public static class BackupAge
{
    private const string Off = "off";
    private const string Allowed = "a whole number with the unit s, m, h or d, such as 26h, or off";

    private static readonly (char Unit, long Seconds)[] s_units =
        [('d', 86_400), ('h', 3_600), ('m', 60), ('s', 1)];

    /// <summary>"off" is <see cref="TimeSpan.MaxValue"/>, which no age reaches.</summary>
    public static Codec<TimeSpan> Codec { get; } = Codecs.Text(2, 6).Convert(Parse, Write, Allowed);

    /// <summary>Writes an age in the largest unit that divides it.</summary>
    public static string Write(TimeSpan age)
    {
        if (age == TimeSpan.MaxValue)
        {
            return Off;
        }

        long seconds = (long)age.TotalSeconds;
        (char unit, long size) = s_units.First(each => seconds % each.Seconds == 0);
        return string.Create(CultureInfo.InvariantCulture, $"{seconds / size}{unit}");
    }

    private static TimeSpan Parse(string text)
    {
        if (text == Off)
        {
            return TimeSpan.MaxValue;
        }

        long size = s_units.FirstOrDefault(each => each.Unit == text[^1]).Seconds;
        return size > 0 && text[0] != '0' && int.TryParse(
            text.AsSpan(..^1), NumberStyles.None, CultureInfo.InvariantCulture, out int count)
            ? TimeSpan.FromSeconds(count * size)
            : throw new FormatException($"'{text}' is not an age. Use {Allowed}.");
    }
}
