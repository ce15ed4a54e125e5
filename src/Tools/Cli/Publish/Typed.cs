using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary>Reads amounts and durations as people type them, exactly or not at all.</summary>
internal static partial class Typed
{
    /// <summary>With more digits, a comma could be a thousands separator.</summary>
    private const int CommaDecimalsMax = 2;

    private static readonly (string Unit, long Ms)[] s_units =
        [("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1_000), ("ms", 1)];

    /// <summary>Reads "12.50" or "12,50". It accepts no sign and no thousands separator.</summary>
    /// <param name="name">The argument or option, for the error.</param>
    /// <param name="text">The amount in major units.</param>
    /// <param name="currency">Decides how many decimals the amount can have.</param>
    public static Money Amount(string name, string text, Currency currency)
    {
        Match match = AmountForm().Match(text);
        string decimals = match.Groups["decimals"].Value;
        bool isUnclear = text.Contains(',') && decimals.Length > CommaDecimalsMax;
        if (!match.Success || isUnclear || decimals.Length > currency.Exponent)
        {
            string example = new Money(123_450, currency).ToString().Split(' ')[0];
            throw Error(
                $"{name}: '{text}' is not an amount in {currency}; write it like {example}, "
                + "without a sign or thousands separators");
        }

        string minor = match.Groups["whole"].Value + decimals.PadRight(currency.Exponent, '0');
        return new Money(long.Parse(minor, CultureInfo.InvariantCulture), currency);
    }

    /// <summary>Reads a whole number with a unit, such as "90s" or "3d", as milliseconds.</summary>
    public static long Duration(string name, string text)
    {
        Match match = DurationForm().Match(text);
        if (!match.Success)
        {
            throw Error(
                $"{name}: '{text}' is not a duration; write a whole number with the unit s, m, h "
                + "or d, such as 15m or 3d");
        }

        return long.Parse(match.Groups["count"].Value, CultureInfo.InvariantCulture)
            * s_units.Single(each => each.Unit == match.Groups["unit"].Value).Ms;
    }

    /// <summary>Writes a duration in the largest unit that is exact.</summary>
    public static string Duration(long ms)
    {
        (string unit, long unitMs) = s_units.First(each => ms % each.Ms == 0);
        return string.Create(CultureInfo.InvariantCulture, $"{ms / unitMs}{unit}");
    }

    /// <summary>Creates an error about what was typed. Nothing has been submitted.</summary>
    public static UserException Error(string message) => new(ExitCodes.Usage, message);

    // Twelve digits and three decimals stay within Money.AmountMax.
    [GeneratedRegex(@"^(?<whole>[0-9]{1,12})([.,](?<decimals>[0-9]+))?\z")]
    private static partial Regex AmountForm();

    [GeneratedRegex(@"^(?<count>[0-9]{1,11})(?<unit>ms|s|m|h|d)\z")]
    private static partial Regex DurationForm();
}
