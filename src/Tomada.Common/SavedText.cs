using System.Text;
using System.Text.Unicode;

namespace Tomada.Common;

/// <summary>
/// Decodes text as people and their programs save it: UTF-16 or UTF-8, with or without a byte order
/// mark, the legacy encoding of Windows in Western Europe and Brazil, or a mix of the last two.
/// </summary>
public static class SavedText
{
    private static readonly Encoding s_windows =
        CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>Reads UTF-8, and each byte that is not UTF-8 as Windows-1252.</summary>
    public static Encoding Mixed { get; } = Utf8Or(s_windows);

    /// <summary>Recognizes UTF-16 by a file's first two bytes; null for other encodings.</summary>
    public static Encoding? Utf16Of(ReadOnlySpan<byte> start) => start switch
    {
        [0xFF, 0xFE, ..] or [not 0, 0, ..] => new UnicodeEncoding(bigEndian: false, false),
        [0xFE, 0xFF, ..] or [0, not 0, ..] => new UnicodeEncoding(bigEndian: true, false),
        _ => null,
    };

    /// <summary>Decodes a whole file, or one line of a file that is not UTF-16.</summary>
    public static string Decode(ReadOnlySpan<byte> saved) =>
        TrimMarks((Utf16Of(saved) ?? (HasUtf8(saved) ? Mixed : s_windows)).GetString(saved));

    /// <summary>Chooses the encoding as <see cref="Decode"/> does, for a file of any size.
    /// </summary>
    public static Encoding EncodingOf(Stream saved)
    {
        byte[] buffer = new byte[16 * 1_024];
        saved.Position = 0;
        int length = saved.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        if (Utf16Of(buffer.AsSpan(0, length)) is { } utf16)
        {
            return utf16;
        }

        bool isValid = true;
        while (length > 0)
        {
            // Cut after an ASCII character, so that no UTF-8 sequence is split.
            int end = buffer.AsSpan(0, length).LastIndexOfAnyInRange((byte)0, (byte)0x7F) + 1;
            Span<byte> text = buffer.AsSpan(0, end == 0 || length < buffer.Length ? length : end);
            if (HasUtf8Signs(text))
            {
                return Mixed;
            }

            isValid &= Utf8.IsValid(text);
            saved.Position -= length - text.Length;
            length = saved.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        }

        return isValid ? Mixed : s_windows;
    }

    /// <summary>Drops a byte order mark, and the end-of-file mark of DOS.</summary>
    public static string TrimMarks(string text) => text.Trim('\uFEFF', '\u001A');

    /// <summary>Reads UTF-8, and each byte that is not UTF-8 in another encoding.</summary>
    public static Encoding Utf8Or(Encoding legacy)
    {
        Encoding utf8 = (Encoding)new UTF8Encoding(false).Clone();
        utf8.DecoderFallback = new LegacyFallback(legacy);
        return utf8;
    }

    /// <summary>
    /// Some pairs of Windows-1252, such as É and a no-break space, are valid UTF-8 by chance. So
    /// invalid text counts as partly UTF-8 only if it has the mark or a letter from á to ú.
    /// </summary>
    private static bool HasUtf8(ReadOnlySpan<byte> text) =>
        Utf8.IsValid(text) || HasUtf8Signs(text);

    private static bool HasUtf8Signs(ReadOnlySpan<byte> text)
    {
        bool hasUtf8 = text.StartsWith(Encoding.UTF8.Preamble);
        for (int i = 1; i < text.Length && !hasUtf8; i++)
        {
            hasUtf8 = text[i - 1] == 0xC3 && text[i] is >= 0xA1 and <= 0xBA;
        }

        return hasUtf8;
    }

    private sealed class LegacyFallback(Encoding legacy) : DecoderFallback
    {
        public override int MaxCharCount => 4;

        public override DecoderFallbackBuffer CreateFallbackBuffer() => new LegacyBuffer(legacy);
    }

    private sealed class LegacyBuffer(Encoding legacy) : DecoderFallbackBuffer
    {
        private string _text = "";
        private int _next;

        public override int Remaining => _text.Length - _next;

        public override bool Fallback(byte[] bytesUnknown, int index)
        {
            (_text, _next) = (legacy.GetString(bytesUnknown), 0);
            return true;
        }

        public override char GetNextChar() => Remaining > 0 ? _text[_next++] : '\0';

        public override bool MovePrevious()
        {
            bool canMove = _next > 0;
            _next -= canMove ? 1 : 0;
            return canMove;
        }
    }
}
