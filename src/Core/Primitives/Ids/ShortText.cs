namespace Tomada.Primitives;

/// <summary>
/// Up to eight ASCII characters as one number. Texts of one length keep their order, and the keys
/// of rows are compared without a look into the heap.
/// </summary>
internal static class ShortText
{
    public static ulong Pack(string text)
    {
        ulong packed = 0;
        foreach (char each in text)
        {
            packed = (packed << 8) | (byte)each;
        }

        return packed;
    }

    /// <summary>The text of so many characters; empty for zero.</summary>
    public static string Unpack(ulong packed, int length) => packed == 0
        ? string.Empty
        : string.Create(length, packed, static (text, rest) =>
        {
            for (int i = text.Length - 1; i >= 0; i--, rest >>= 8)
            {
                text[i] = (char)(rest & 0xff);
            }
        });
}
