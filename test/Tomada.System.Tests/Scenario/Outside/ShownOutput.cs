using System.Text.RegularExpressions;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>Compares the output that the manual shows with a command's real output.</summary>
internal static partial class ShownOutput
{
    private const char Omission = '…';

    /// <summary>
    /// Checks that both have the same words and amounts. White space, times, ids, ports and
    /// positions in the log may differ, and an ellipsis in the manual matches any text.
    /// </summary>
    public static bool Matches(string shown, string real)
    {
        IEnumerable<string> parts = Mask(shown).Split(Omission).Select(x => Regex.Escape(x.Trim()));
        return Regex.IsMatch(
            Mask(real).Trim(), $"^{string.Join(".*", parts)}$", RegexOptions.NonBacktracking);
    }

    /// <summary>
    /// Checks only that the words of the shown lines appear in order. This suits the demo, whose
    /// numbers depend on the time of day, and which prints extra lines on a slow machine.
    /// </summary>
    public static bool MatchesWords(string shown, string real)
    {
        string rest = Number().Replace(Mask(real), "#");
        foreach (string line in shown.Split('\n', Omission))
        {
            string words = Number().Replace(Mask(line), "#").Trim();
            int start = rest.IndexOf(words, StringComparison.Ordinal);
            if (start < 0)
            {
                return false;
            }

            rest = rest[(start + words.Length)..];
        }

        return true;
    }

    private static string Mask(string text) => Variable().Replace(Space().Replace(text, " "), "#");

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();

    [GeneratedRegex(@"\d+([.,]\d+)*")]
    private static partial Regex Number();

    [GeneratedRegex(
        """
          \b[0-9a-f]{8,}\b                           # id, key or hash
        | \b\w{5}(-\w{5}){3}\b                       # invitation code
        | (\d{4}-\d\d-\d\d\ )?\b\d\d:\d\d\b          # time, with or without a date
        | (?<=127\.0\.0\.1:)\d+                      # port
        | (?<=\b(blocks?|[Ee]ntry|entries|new|replayed|transactions)\ )\d+\b
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Variable();
}
