using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Converts the sentences that releases up to 1.2.0 stored instead of codes.</summary>
internal static class LegacyReviews
{
    // The longest template is tried first, and the one of HoldCode.Other matches any text.
    private static readonly (HoldCode Code, Regex Pattern)[] s_patterns =
    [
        .. from code in Enum.GetValues<HoldCode>()
           let template = HoldSentences.TemplateOf(code)
           orderby template.Length descending
           select (code, PatternOf(template)),
    ];

    /// <summary>Returns causes that render as exactly this text.</summary>
    public static ImmutableArray<HoldCause> Read(string review)
    {
        HoldCause whole = ReadOne(review);
        if (whole.Code is HoldCode.AwaitsEmsp or HoldCode.NotAccepted)
        {
            // The eMSP wrote the rest, so it names no further cause.
            return [whole];
        }

        foreach (string separator in (string[])[HoldSentences.Also, "; "])
        {
            ImmutableArray<HoldCause> parts = [.. review.Split(separator, 3).Select(ReadOne)];
            if (parts.Length > 1 && HoldSentences.Render(parts) == review)
            {
                return parts;
            }
        }

        return [whole];
    }

    /// <summary>Returns one cause that renders as exactly this sentence.</summary>
    private static HoldCause ReadOne(string sentence) => s_patterns
        .Select(each => Parse(each.Code, each.Pattern.Match(sentence)))
        .First(each => each?.ToString() == sentence)!;

    private static Regex PatternOf(string template)
    {
        IEnumerable<string> parts = HoldSentences.Argument().Split(template).Select(
            (part, index) => index % 2 == 0 ? Regex.Escape(part) : $"(?<{part}>{ValueOf(part)})");
        return new($@"\A{string.Concat(parts)}\z", RegexOptions.Singleline);

        static string ValueOf(string name) => name switch
        {
            "cost" or "limit" or "total" => "-?[0-9.]{1,18} [A-Z]{3}",
            "energyWh" or "mostWh" or "number" => "[0-9]{1,18}",
            "detail" => ".*",
            _ => "[^ ]+",
        };
    }

    private static HoldCause? Parse(HoldCode code, Match match)
    {
        if (!match.Success)
        {
            return null;
        }

        try
        {
            return new(
                code, Get("company", CompanyId.Parse), Get("cost", ParseMoney),
                Get("limit", ParseMoney), Get("total", ParseMoney), Get("energyWh", ParseNumber),
                Get("mostWh", ParseNumber), Get("number", ParseNumber), Get("at", Timestamp.Parse),
                Text("id"), Text("detail"));
        }
        catch (FormatException)
        {
            return null;
        }

        string? Text(string name) => match.Groups[name].Success ? match.Groups[name].Value : null;

        T? Get<T>(string name, Func<string, T> parse)
            where T : struct => Text(name) is { } text ? parse(text) : null;
    }

    private static long ParseNumber(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static Money ParseMoney(string text) => new(
        ParseNumber(text[..^4].Replace(".", "", StringComparison.Ordinal)),
        Currency.Parse(text[^3..]));
}
