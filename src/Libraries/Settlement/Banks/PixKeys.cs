using System.Text.RegularExpressions;

namespace Tomada.Settlement.Banks;

/// <summary>Checks Pix keys and converts them to the spelling that a Pix code needs.</summary>
internal static partial class PixKeys
{
    // The key shares a field of 99 characters with the name of the Pix scheme.
    private const int LengthMax = 77;

    /// <exception cref="FormatException">The text is not a Pix key.</exception>
    public static string Parse(string text)
    {
        string lower = text.Trim().ToLowerInvariant();
        if (lower.Length <= LengthMax && EmailOrRandom().IsMatch(lower))
        {
            return lower;
        }

        string compact = Punctuation().Replace(text, "").ToUpperInvariant();
        if (Phone().IsMatch(compact))
        {
            return compact;
        }

        return IsTaxId(compact)
            ? compact
            : throw new FormatException(
                $"'{text}' is not a Pix key; use a CNPJ or CPF with its check digits, an e-mail "
                + "address, a phone number with +55, or a random key.");
    }

    /// <summary>Checks a CPF or a CNPJ that is written without punctuation.</summary>
    public static bool IsTaxId(string id) => Cpf().IsMatch(id)
        ? HasCheckDigits(id, weightMax: 11)
        : Cnpj().IsMatch(id) && HasCheckDigits(id, weightMax: 9);

    private static bool HasCheckDigits(string id, int weightMax) =>
        id[^2] == CheckDigit(id[..^2], weightMax) && id[^1] == CheckDigit(id[..^1], weightMax);

    /// <summary>Computes modulo 11, with weights that count up from 2 at the right end.</summary>
    private static int CheckDigit(string body, int weightMax)
    {
        int rest = body.Select((digit, i) =>
            (digit - '0') * (2 + ((body.Length - 1 - i) % (weightMax - 1)))).Sum() % 11;
        return '0' + (rest < 2 ? 0 : 11 - rest);
    }

    [GeneratedRegex(
        @"^([a-z0-9.!#$&'*+/=?^_`{|}~-]+@[a-z0-9-]+(\.[a-z0-9-]+)+"
        + "|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$")]
    private static partial Regex EmailOrRandom();

    [GeneratedRegex(@"[\s().\-/]")]
    private static partial Regex Punctuation();

    [GeneratedRegex(@"^\+[1-9][0-9]{7,14}$")]
    private static partial Regex Phone();

    [GeneratedRegex("^[0-9]{11}$")]
    private static partial Regex Cpf();

    // A CNPJ can contain letters.
    [GeneratedRegex("^[0-9A-Z]{12}[0-9]{2}$")]
    private static partial Regex Cnpj();
}
