using System.Text;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>Names as they are shown, and as a search compares them.</summary>
internal sealed record SearchNames(FlatTexts Shown, FlatTexts Words)
{
    public static SearchNames Of(IReadOnlyList<string> names) =>
        new(FlatTexts.Of(names), FlatTexts.Of(names.Select(WordsOf)));

    public static SearchNames Read(ColumnReader reader) =>
        new(FlatTexts.Read(reader), FlatTexts.Read(reader));

    /// <summary>
    /// Returns the words without accents or case, each preceded by one space. Graph files store
    /// the result, so it must not change.
    /// </summary>
    public static string WordsOf(string text)
    {
        StringBuilder words = new(text.Length + 1);
        bool isInWord = false;
        foreach (char letter in SearchText.Fold(text.Replace("ß", "ss", StringComparison.Ordinal)))
        {
            bool wasInWord = isInWord;
            isInWord = char.IsLetterOrDigit(letter);
            if (isInWord)
            {
                words.Append(wasInWord ? "" : " ").Append(letter);
            }
        }

        return words.ToString();
    }

    public static byte[] BytesOf(string text) => Encoding.UTF8.GetBytes(WordsOf(text));

    public void Write(ColumnWriter writer)
    {
        Shown.Write(writer);
        Words.Write(writer);
    }
}
