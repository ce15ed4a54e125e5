using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>A column that a spreadsheet may have.</summary>
/// <param name="English">Its heading in the English template.</param>
/// <param name="Portuguese">Its heading in the Portuguese template.</param>
/// <param name="Others">Other headings as keys, with spaces between them.</param>
/// <param name="IsSecret">Whether errors omit its values.</param>
/// <param name="AmongCards">Headings that have this meaning only in a file of cards.</param>
internal sealed record SheetColumn(
    string English, string Portuguese, string Others = "", bool IsSecret = false,
    string AmongCards = "")
{
    /// <summary>Reduces a text to its letters and digits, in lower case and without accents.
    /// </summary>
    public static string KeyOf(string text) => CardDetails.Simplify(SearchText.Fold(text));

    /// <summary>Lists columns by the keys of their headings.</summary>
    public static Dictionary<string, SheetColumn> ByKey(
        IEnumerable<SheetColumn> columns, bool amongCards = false) => (
        from column in columns
        from key in $"{column.Others} {(amongCards ? column.AmongCards : "")}"
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Union([KeyOf(column.English), KeyOf(column.Portuguese)])
        select (key, column)).ToDictionary();
}
