using System.Numerics;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>
/// A typed name or address. Each of its words must start a word of a place, except those that maps
/// lack: house numbers and postal codes, and a district or state next to the town. A place that
/// has them ranks higher, so names with numbers work too. Sets of words are bit masks.
/// </summary>
public sealed class AddressQuery
{
    /// <summary>The mismatch for each missing word. It outweighs the order of the words.</summary>
    private const int MissingWord = 4;

    /// <summary>Letters that may follow a number, as in "12 a" or "1012 AB".</summary>
    private const int SuffixLengthMax = 2;

    private static readonly string[] s_numberSigns =
        ["n", "nº", "º", "no", "nr", "num", "numero", "cep", "ap", "apt", "apto", "bloco", "sala"];

    private readonly byte[] _text;
    private readonly byte[][] _words;
    private readonly int _all;
    private readonly int _numbers;
    private readonly int _required;
    private readonly int _afterStreet;

    public AddressQuery(string text)
    {
        string[] words = Split(text);
        _text = SearchNames.BytesOf(text);
        _words = Array.ConvertAll(words, SearchNames.BytesOf);
        _all = (1 << words.Length) - 1;
        _numbers = NumbersIn(words, SearchText.Fold(text));
        _numbers = _numbers == _all ? 0 : _numbers;

        // The street ends at the first comma that follows more than a number.
        int count = 0;
        foreach (string part in text.Split(',').TakeWhile(_ => _required == 0))
        {
            count = Math.Min(words.Length, count + Split(part).Length);
            _afterStreet = _all >> count << count;
            _required = _all & ~_afterStreet & ~_numbers;
        }
    }

    internal bool IsEmpty => _all == 0;

    /// <summary>Returns the typed words that start one of the given words.</summary>
    internal int FoundIn(ReadOnlySpan<byte> known)
    {
        int found = 0;
        for (int word = 0; word < _words.Length; word++)
        {
            found |= known.IndexOf(_words[word]) >= 0 ? 1 << word : 0;
        }

        return found;
    }

    /// <summary>Rejects most names at the last word, since many start with "Rua".</summary>
    internal bool MayMatch(ReadOnlySpan<byte> name, int inDetail)
    {
        int needed = _required & ~inDetail;
        while (needed != 0 && name.IndexOf(_words[int.Log2(needed)]) >= 0)
        {
            needed ^= 1 << int.Log2(needed);
        }

        return needed == 0;
    }

    /// <summary>Returns 0 for the exact name, more for a worse match, and null for none.</summary>
    internal int? Mismatch(ReadOnlySpan<byte> name, ReadOnlySpan<byte> detail, int inDetail)
    {
        int inName = FoundIn(name);

        // A number after the comma counts only in the name's order: "Rua 7, 70" is not in Rua 70.
        int late = inName & _numbers & _afterStreet;
        if (late != 0 && StartOf(name, [], inName | (_all & ~_afterStreet)) is null)
        {
            inName &= ~late;
        }

        int found = inName | inDetail;
        int missing = _all & ~found;
        if (missing != 0 && (inName & _required) == 0)
        {
            return null;
        }

        if ((missing & ~_numbers) != 0 && !IsTyped(detail))
        {
            return null;
        }

        return (BitOperations.PopCount((uint)missing) * MissingWord)
            + (StartOf(name, detail, found) ?? (inName == found ? 2 : 3));
    }

    private static string[] Split(string text) =>
        [.. SearchNames.WordsOf(text).Split(' ').Skip(1).Take(RoutingLimits.SearchWordsMax)];

    private static int NumbersIn(string[] words, string folded)
    {
        return Enumerable.Range(0, words.Length)
            .Where(i => IsNumber(i) || IsSign(i) || IsSuffix(i) || IsNone(i) || IsNone(i - 1))
            .Sum(i => 1 << i);

        // Brazilians write "s/n" for a house without a number.
        bool IsNone(int i) => i > 0 && words.AsSpan(i) is ["s", "n" or "no" or "nº", ..];

        bool IsSign(int i) => s_numberSigns.Contains(words.ElementAtOrDefault(i))
            && (IsNumber(i + 1) || IsSign(i + 1));

        bool IsSuffix(int i) => words[i].Length <= SuffixLengthMax && IsNumber(i - 1);

        bool IsNumber(int i) => HasDigit(i) && !IsRoadNumber(i);

        bool IsRoadNumber(int i) => i > 0 && !HasDigit(i - 1)
            && folded.Contains($"{words[i - 1]}-{words[i]}", StringComparison.Ordinal);

        bool HasDigit(int i) => words.ElementAtOrDefault(i)?.Any(char.IsAsciiDigit) == true;
    }

    private bool IsTyped(ReadOnlySpan<byte> words) => !words.IsEmpty
        && _text.AsSpan().LastIndexOf(words) is >= 0 and int at
        && _text.AsSpan(at + words.Length) is [] or [(byte)' ', ..];

    /// <summary>Returns 0 if the words are the name, and 1 if they start name and detail.</summary>
    private int? StartOf(ReadOnlySpan<byte> name, ReadOnlySpan<byte> detail, int words)
    {
        ReadOnlySpan<byte> rest = name;
        bool isInName = true;
        for (; words != 0; words &= words - 1)
        {
            if (rest.IsEmpty && isInName)
            {
                rest = detail;
                isInName = false;
            }

            byte[] word = _words[BitOperations.TrailingZeroCount(words)];
            if (!rest.StartsWith(word))
            {
                return null;
            }

            rest = rest[word.Length..];
        }

        return isInName && rest.IsEmpty ? 0 : 1;
    }
}
