namespace Tomada.Primitives;

/// <summary>
/// The beginning of a text as a number. A key that carries it is compared without its text being
/// fetched from memory, which is most of the cost of a search in a large table.
/// </summary>
public static class TextHead
{
    /// <summary>So many fit into the number.</summary>
    public const int CharsMax = 9;

    public const int BitsOfChar = 7;

    private const int Highest = (1 << BitsOfChar) - 1;

    /// <summary>
    /// Where the numbers of two texts differ, they are in the ordinal order of the texts.
    /// </summary>
    /// <param name="text">Any.</param>
    /// <param name="chars">How many are looked at, at most <see cref="CharsMax"/>.</param>
    public static ulong Of(ReadOnlySpan<char> text, int chars = CharsMax)
    {
        ulong head = 0;
        for (int i = 0; i < chars && i < text.Length; i++)
        {
            head |= (ulong)Math.Min((int)text[i], Highest) << (BitsOfChar * (chars - 1 - i));
            if (text[i] >= Highest)
            {
                // Many share this place, so what follows says nothing of the order.
                break;
            }
        }

        return head;
    }
}
