using Tomada.Node.Evses;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Control.Sheets;

/// <summary>A column that a spreadsheet may have.</summary>
/// <param name="English">Its heading in the English template.</param>
/// <param name="Portuguese">Its heading in the Portuguese template.</param>
/// <param name="Others">Other headings as keys, with spaces between them.</param>
/// <param name="IsSecret">Whether errors omit its values.</param>
internal sealed record SheetColumn(
    string English, string Portuguese, string Others = "", bool IsSecret = false)
{
    public IEnumerable<string> Keys => Others.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Union([KeyOf(English), KeyOf(Portuguese)]);

    /// <summary>Reduces a text to its letters and digits, in lower case and without accents.
    /// </summary>
    public static string KeyOf(string text) => CardDetails.Simplify(SearchWords.Fold(text));

    /// <summary>Converts a text to the name in an ID, as the staff app's forms do.</summary>
    public static string SlugOf(string text, int lengthMax = int.MaxValue)
    {
        string[] words = string
            .Concat(SearchWords.Fold(text).Select(x => char.IsAsciiLetterOrDigit(x) ? x : ' '))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(string.Join('-', words).Take(lengthMax)).TrimEnd('-');
    }
}
