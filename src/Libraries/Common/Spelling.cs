using Fastenshtein;

namespace Tomada.Common;

/// <summary>Finds the name that a mistyped text most likely means.</summary>
public static class Spelling
{
    /// <summary>Most typing errors in a text that still gets a suggestion.</summary>
    private const int ErrorsMax = 2;

    /// <summary>A text needs this many letters for each error, or anything would match.</summary>
    private const int LettersPerError = 3;

    /// <summary>Returns the first of the nearest names; null if none is close.</summary>
    public static string? Nearest(string typed, IEnumerable<string> names) =>
        AllNearest(typed, names).FirstOrDefault();

    /// <summary>Lists the close names with the fewest differences, ignoring case.</summary>
    public static IEnumerable<string> AllNearest(string typed, IEnumerable<string> names)
    {
        int allowed = Math.Min(ErrorsMax, typed.Length / LettersPerError);
        return names.Where(name => Math.Abs(name.Length - typed.Length) <= allowed)
            .GroupBy(name => Errors(typed.ToUpperInvariant(), name.ToUpperInvariant()))
            .Where(same => same.Key <= allowed).MinBy(same => same.Key)
            ?? Enumerable.Empty<string>();
    }

    /// <summary>Two swapped letters are one typing error, but have a distance of 2.</summary>
    private static int Errors(string typed, string name)
    {
        int distance = Levenshtein.Distance(typed, name);
        return distance == 2 && typed.Order().SequenceEqual(name.Order()) ? 1 : distance;
    }
}
