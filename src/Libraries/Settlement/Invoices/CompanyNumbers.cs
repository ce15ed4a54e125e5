using System.Globalization;
using System.Text.RegularExpressions;

namespace Tomada.Settlement.Invoices;

/// <summary>Checks the form of VAT IDs and of the numbers in Peppol's schemes.</summary>
internal static partial class CompanyNumbers
{
    // The prefixes of the EU's VIES, which writes Greece as EL and Northern Ireland as XI.
    private const string ViesPrefixes =
        "AT BE BG CY CZ DE DK EE EL ES FI FR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK XI";

    public static string Compact(string text) =>
        string.Concat(text.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();

    /// <summary>Checks a compact VAT ID. One from outside the EU always passes.</summary>
    public static bool IsVatId(string id) =>
        !ViesPrefixes.Split(' ').Contains(id[..2])
        || (ViesForm().IsMatch(id) && (id[..2] != "BE" || IsValid("0208", id[2..])));

    /// <summary>Removes the punctuation from a number in a scheme that allows none.</summary>
    public static string Normalize(string? scheme, string id) =>
        scheme is "0007" or "0088" or "0106" or "0151" or "0184" or "0190" or "0192" or "0196"
            or "0208"
            ? Compact(id)
            : id;

    /// <summary>Returns the scheme of a register number that was written without one.</summary>
    public static string? SchemeOf(string country, string id) => (country, Compact(id)) switch
    {
        ("NL", var number) when IsValid("0106", number) => "0106",
        ("NL", var number) when IsValid("0190", number) => "0190",
        ("DK", var number) when IsValid("0184", number) => "0184",
        ("SE", var number) when HasDigits(number, 10) => "0007",
        ("IS", var number) when HasDigits(number, 10) => "0196",
        _ => null,
    };

    /// <summary>Checks a normalized number by the rules PEPPOL-COMMON-R040 to R050. A number in
    /// any other scheme passes.</summary>
    public static bool IsValid(string? scheme, string id) => scheme switch
    {
        "0007" => HasDigits(id, 10) && id.Select((each, i) => (each - '0') * (2 - (i % 2)))
            .Sum(each => (each / 10) + (each % 10)) % 10 == 0,
        "0088" => HasDigits(id, 13) && Weigh(id, "1313131313131") % 10 == 0,
        "0106" => HasDigits(id, 8),
        "0151" => HasDigits(id, 11)
            && id.Select((each, i) => i == 0 ? (each - '1') * 10 : (each - '0') * ((2 * i) - 1))
                .Sum() % 89 == 0,
        "0184" => HasDigits(id.StartsWith("DK", StringComparison.Ordinal) ? id[2..] : id, 8),
        "0190" => HasDigits(id, 20),
        "0192" => HasDigits(id, 9) && Weigh(id, "327654321") % 11 == 0,
        "0208" => HasDigits(id, 10) && 97 - (Number(id[..8]) % 97) == Number(id[8..]),
        _ => true,
    };

    private static bool HasDigits(string id, int count) =>
        id.Length == count && id.All(char.IsAsciiDigit);

    private static int Weigh(string id, string weights) =>
        id.Zip(weights, (digit, weight) => (digit - '0') * (weight - '0')).Sum();

    private static int Number(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);

    [GeneratedRegex(
        "^(ATU[0-9]{8}|BE[01][0-9]{9}|BG[0-9]{9,10}|CY[0-9]{8}[A-Z]|CZ[0-9]{8,10}"
        + "|(DE|EE|EL|PT)[0-9]{9}|(DK|FI|HU|LU|MT|SI)[0-9]{8}|ES[A-Z0-9][0-9]{7}[A-Z0-9]"
        + "|FR[A-Z0-9]{2}[0-9]{9}|(HR|IT|LV)[0-9]{11}|IE[0-9][A-Z0-9][0-9]{5}[A-Z]{1,2}"
        + "|(LT|XI)([0-9]{9}|[0-9]{12})|NL[0-9]{9}B[0-9]{2}|(PL|SK)[0-9]{10}|RO[0-9]{2,10}"
        + "|SE[0-9]{12})$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex ViesForm();
}
