using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Tomada.Ledger;

/// <summary>
/// Finds the reason of a refusal that edition 1 wrote. Apart from the texts, so that who has none
/// to read makes no patterns.
/// </summary>
internal static class FirstEditionReader
{
    private static readonly Regex s_name = new(@"\{\w+\}", RegexOptions.CultureInvariant);

    /// <summary>Each text as a pattern, with the longest first: some begin like others.</summary>
    private static readonly ImmutableArray<Pattern> s_patterns =
    [
        .. FirstEdition.Forms.OrderByDescending(each => each.Value.Text.Length)
            .Select(each => new Pattern(
                each.Key, each.Value.Outcome, PatternOf(each.Value.Text))),
    ];

    /// <summary>
    /// The reason whose text this is, its values as words; null when it is none's.
    /// </summary>
    public static Reason? Read(OutcomeCode outcome, string text)
    {
        foreach (Pattern each in s_patterns.Where(each => each.Outcome == outcome))
        {
            if (each.Text.Match(text) is { Success: true } found)
            {
                return new Reason(
                    each.Code,
                    [.. found.Groups.Values.Skip(1).Select(each => (ReasonValue)each.Value)]);
            }
        }

        return null;
    }

    private static Regex PatternOf(string text) => new(
        $"^{string.Join("(.+)", s_name.Split(text).Select(Regex.Escape))}$",
        RegexOptions.CultureInvariant);

    private sealed record Pattern(ReasonCode Code, OutcomeCode Outcome, Regex Text);
}
