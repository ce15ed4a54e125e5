namespace Tomada.Import.Ocpi;

/// <summary>Finds the name that a mistyped text most likely means.</summary>
internal static class Spelling
{
    /// <summary>Most typing errors in a text that still gets a suggestion.</summary>
    private const int ErrorsMax = 2;

    /// <summary>A text needs this many letters for each error, or anything would match.</summary>
    private const int LettersPerError = 3;

    /// <summary>
    /// Returns the first of the names with the fewest differences, ignoring case; null if none is
    /// close.
    /// </summary>
    public static string? Nearest(string typed, IEnumerable<string> names)
    {
        int allowed = Math.Min(ErrorsMax, typed.Length / LettersPerError);
        return names.Where(name => Math.Abs(name.Length - typed.Length) <= allowed)
            .Select(name => (name, Errors: Errors(typed, name)))
            .Where(each => each.Errors <= allowed)
            .OrderBy(each => each.Errors)
            .Select(each => each.name)
            .FirstOrDefault();
    }

    /// <summary>Counts added, missing, wrong and swapped letters.</summary>
    private static int Errors(string typed, string name)
    {
        (string one, string other) = (typed.ToUpperInvariant(), name.ToUpperInvariant());
        int[][] errors =
        [
            .. Enumerable.Range(0, one.Length + 1)
                .Select(i => Enumerable.Range(i, other.Length + 1).ToArray()),
        ];
        for (int i = 1; i <= one.Length; i++)
        {
            for (int j = 1; j <= other.Length; j++)
            {
                errors[i][j] = Math.Min(
                    Math.Min(errors[i - 1][j], errors[i][j - 1]) + 1,
                    errors[i - 1][j - 1] + (one[i - 1] == other[j - 1] ? 0 : 1));
                if (i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1])
                {
                    errors[i][j] = Math.Min(errors[i][j], errors[i - 2][j - 2] + 1);
                }
            }
        }

        return errors[^1][^1];
    }
}
