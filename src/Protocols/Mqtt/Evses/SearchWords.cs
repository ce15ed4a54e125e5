using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>The rule of the searches in the staff app.</summary>
internal static class SearchWords
{
    private const char FirstMark = '\u0300';
    private const char LastMark = '\u036F';

    /// <summary>Returns a test for texts that contain every word, ignoring case and accents.
    /// </summary>
    public static Func<string, bool> Matcher(string search)
    {
        string[] words = Fold(search)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return text =>
        {
            string folded = Fold(text);
            return Array.TrueForAll(words, word => folded.Contains(word, StringComparison.Ordinal));
        };
    }

    /// <summary>Removes case and accents, even those that macOS saves as separate marks.</summary>
    public static string Fold(string text) => SearchText.Fold(
        text.AsSpan().ContainsAnyInRange(FirstMark, LastMark)
            ? string.Concat(text.Where(each => each is < FirstMark or > LastMark))
            : text);
}
