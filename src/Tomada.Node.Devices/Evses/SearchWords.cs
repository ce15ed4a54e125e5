using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>The rule of the searches in the staff app.</summary>
internal static class SearchWords
{
    /// <summary>Returns a test for texts that contain every word, ignoring case and accents.
    /// </summary>
    public static Func<string, bool> Matcher(string search)
    {
        string[] words = SearchText.Fold(search)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return text =>
        {
            string folded = SearchText.Fold(text);
            return Array.TrueForAll(words, word => folded.Contains(word, StringComparison.Ordinal));
        };
    }
}
