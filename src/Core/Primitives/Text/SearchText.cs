namespace Tomada.Primitives;

/// <summary>Prepares names for comparison with what people type.</summary>
public static class SearchText
{
    private const char FirstLetter = '\u00c0';

    /// <summary>U+00C0 to U+017F in plain letters; the program runs without ICU.</summary>
    private const string Plain =
        "aaaaaaaceeeeiiiidnooooo ouuuuytsaaaaaaaceeeeiiiidnooooo ouuuuyty"
        + "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkkllllllllllnnnnnnnnnoooooooo"
        + "rrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzzs";

    /// <summary>Returns the text in lower case and without accents.</summary>
    public static string Fold(string text) => string.Create(
        text.Length,
        text,
        (folded, from) =>
        {
            for (int i = 0; i < from.Length; i++)
            {
                int letter = from[i] - FirstLetter;
                folded[i] = letter >= 0 && letter < Plain.Length
                    ? Plain[letter]
                    : char.ToLowerInvariant(from[i]);
            }
        });
}
