using System.Globalization;
using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests.Reference;

/// <summary>Formats a value for people. A number's unit is a word in its name.</summary>
internal static partial class Units
{
    /// <summary>The units that each word stands for, largest first. The last has size 1.</summary>
    private static readonly Dictionary<string, (long Size, string Unit)[]> s_scales = new()
    {
        ["Ms"] =
            [(86_400_000, "days"), (3_600_000, "h"), (60_000, "min"), (1_000, "s"), (1, "ms")],
        ["Bytes"] = [(1L << 30, "GiB"), (1L << 20, "MiB"), (1L << 10, "KiB"), (1, "bytes")],
        ["Seconds"] = [(1, "s")],
        ["Days"] = [(1, "days")],
        ["W"] = [(1_000, "kW"), (1, "W")],
        ["Wh"] = [(1_000, "kWh"), (1, "Wh")],
        ["Mv"] = [(1_000, "V"), (1, "mV")],
        ["Ma"] = [(1_000, "A"), (1, "mA")],
        ["M"] = [(1_000, "km"), (1, "m")],
        ["Kmh"] = [(1, "km/h")],
        ["Mps"] = [(1, "m/s")],
        ["Kg"] = [(1, "kg")],
        ["C"] = [(1, "°C")],
    };

    /// <summary>Returns a value such as "15 min", "64 KiB" or "10,000".</summary>
    public static string Show(string name, object value) => value switch
    {
        TimeSpan time => Show("Ms", (decimal)time.TotalMilliseconds),
        IEnumerable<TimeSpan> times => string.Join(", ", times.Select(each => Show(name, each))),
        int or long or ushort or double =>
            Show(name, Convert.ToDecimal(value, CultureInfo.InvariantCulture)),
        _ => value.ToString()!,
    };

    private static string Show(string name, decimal number)
    {
        string[] words = [.. Word().Matches(name).Select(each => each.Value)];
        if (words.Contains("Permille"))
        {
            return $"{Number(number / 10)}%";
        }

        if (words.LastOrDefault(s_scales.ContainsKey) is not { } word)
        {
            return Number(number);
        }

        (long size, string unit) = s_scales[word].First(
            each => each.Size == 1 || (number >= each.Size && number % each.Size == 0));
        return (number / size, unit) is (1, "days") ? "1 day" : $"{Number(number / size)} {unit}";
    }

    private static string Number(decimal number) =>
        number.ToString("#,0.###", CultureInfo.InvariantCulture);

    [GeneratedRegex("[A-Z][a-z]*")]
    private static partial Regex Word();
}
