namespace Tomada.Settlement.Banks;

/// <summary>The check digits of IBANs and creditor references: ISO 7064, MOD 97-10.</summary>
internal static class CheckDigits
{
    /// <summary>Checks two letters, two check digits and a body, all in upper case.</summary>
    public static bool AreValid(string text) => Remainder(text[4..] + text[..4]) == 1;

    /// <summary>Computes the number that goes between a prefix and a body.</summary>
    public static int Of(string prefix, string body) => 98 - Remainder($"{body}{prefix}00");

    private static int Remainder(string text) => text.Aggregate(0, (rest, letter) =>
        char.IsAsciiDigit(letter)
            ? ((rest * 10) + (letter - '0')) % 97
            : ((rest * 100) + (letter - 'A' + 10)) % 97);
}
