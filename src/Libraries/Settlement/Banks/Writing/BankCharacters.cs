using System.Text;

namespace Tomada.Settlement.Banks.Writing;

/// <summary>
/// Converts names and addresses to the characters that all banks accept (EPC217-08):
/// a-z A-Z 0-9 / - ? : ( ) . , ' + and the space.
/// </summary>
internal static class BankCharacters
{
    // Each group has the plain letters, a colon, and the lower-case letters that they replace.
    private const string Letters =
        "a:àáâãäåāăąª c:çćĉċč d:ďđð e:èéêëēĕėęě g:ĝğġģ h:ĥħ i:ìíîïĩīĭįı j:ĵ k:ķ l:ĺļľŀł n:ñńņň "
        + "o:òóôõöøōŏőº° r:ŕŗř s:śŝşšș t:ţťŧț u:ùúûüũūŭůűų w:ŵ y:ýÿŷ z:źżž ae:æ oe:œ ss:ß th:þ";

    private static readonly Dictionary<char, string> s_plain = Letters.Split(' ')
        .Select(group => group.Split(':'))
        .SelectMany(group => group[1].Select(letter => KeyValuePair.Create(letter, group[0])))
        .ToDictionary();

    /// <summary>Returns null if nothing is left, or a letter has no Latin form here.</summary>
    public static string? Convert(string text, int lengthMax)
    {
        StringBuilder plain = new();
        foreach (char each in text)
        {
            if (Replacement(each) is not { } replacement)
            {
                return null;
            }

            plain.Append(replacement);
        }

        string result = Fit(plain.ToString(), lengthMax);
        return result.Any(char.IsAsciiLetterOrDigit) ? result : null;
    }

    /// <summary>Reduces white space to single spaces, and cuts the text to a length.</summary>
    public static string Fit(string text, int lengthMax)
    {
        string spaced = string.Join(
            ' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

        // EnumerateRunes keeps surrogate pairs whole. XML cannot contain U+FFFE and U+FFFF.
        return string.Concat(spaced.EnumerateRunes()
            .Where(each => each.Value is not (0xFFFE or 0xFFFF)).Take(lengthMax)).TrimEnd();
    }

    private static string? Replacement(char letter)
    {
        if (s_plain.TryGetValue(char.ToLowerInvariant(letter), out string? plain))
        {
            return char.IsUpper(letter) ? plain.ToUpperInvariant() : plain;
        }

        return letter switch
        {
            _ when char.IsAsciiLetterOrDigit(letter) => letter.ToString(),
            '/' or '-' or '?' or ':' or '(' or ')' or '.' or ',' or '\'' or '+' => $"{letter}",
            'İ' => "I",
            '&' => "+",
            '–' or '—' or '_' => "-",
            '‘' or '’' or '´' or '`' => "'",
            >= '\u0300' and <= '\u036F' => "",
            _ => char.IsLetterOrDigit(letter) ? null : " ",
        };
    }
}
