using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>
/// Decodes a bank file as it is read. Banks often declare the wrong encoding, and the ID of a
/// stored entry is a hash of its texts. So a Western file is read as UTF-8, and each byte that is
/// not UTF-8 in the legacy encoding. Control characters become spaces.
/// </summary>
internal sealed partial class BankText : TextReader
{
    // Parsers read ahead, so the limit of a value is enforced with this tolerance.
    private const int ReadAheadMax = 4_096;

    private static readonly EncodingProvider s_pages = CodePagesEncodingProvider.Instance;

    private readonly StreamReader _reader;
    private int _sinceValue;

    private BankText(Stream content, Encoding encoding, string head)
    {
        _reader = new StreamReader(content, encoding, true, ReadAheadMax, leaveOpen: true);
        Head = head.TrimStart('\uFEFF', ' ', '\t', '\r', '\n');

        // XML allows nothing before its declaration, but banks write empty lines there.
        for (int i = Head.Length; i < head.Length; i++)
        {
            _ = _reader.Read();
        }
    }

    /// <summary>The beginning of the text.</summary>
    public string Head { get; }

    /// <param name="head">The first bytes of <paramref name="content"/>.</param>
    /// <param name="content">The file, from its beginning. It stays open.</param>
    /// <exception cref="FormatException">The file declares an unknown encoding.</exception>
    public static BankText Open(byte[] head, Stream content)
    {
        if (head is [0, (byte)'<', ..] or [(byte)'<', 0, ..])
        {
            throw new FormatException(
                "the file is UTF-16 without a byte order mark; download it as UTF-8");
        }

        Encoding encoding =
            Declared(Declaration().Match(Encoding.Latin1.GetString(head)).Groups[1].Value);
        using StreamReader start = new(new MemoryStream(head), encoding);
        return new BankText(content, encoding, start.ReadToEnd());
    }

    /// <summary>Marks the end of a tag or value. Each has a limit on its length.</summary>
    public void EndValue() => _sinceValue = 0;

    public override int Read(char[] buffer, int index, int count) =>
        Read(buffer.AsSpan(index, count));

    public override int Read(Span<char> buffer)
    {
        if (_sinceValue > BankFileLimits.ValueLengthMax + ReadAheadMax)
        {
            throw new FormatException(string.Create(
                CultureInfo.InvariantCulture,
                $"a tag or value has more than {BankFileLimits.ValueLengthMax:N0} characters; "
                + $"{BankFile.Remedy}"));
        }

        int count = _reader.Read(buffer[..Math.Min(buffer.Length, ReadAheadMax)]);
        _sinceValue += count;
        foreach (ref char each in buffer[..count])
        {
            if (each < ' ' && each is not ('\n' or '\r'))
            {
                each = ' ';
            }
        }

        return count;
    }

    protected override void Dispose(bool disposing)
    {
        _reader.Dispose();
        base.Dispose(disposing);
    }

    private static Encoding Declared(string name) =>
        name.ToUpperInvariant().Replace("-", "", StringComparison.Ordinal) switch
        {
            "" or "UTF8" or "UTF16" or "USASCII" or "ASCII" or "NONE" or "ISO88591" or "88591"
                or "LATIN1" or "WINDOWS1252" or "CP1252" or "1252" => Utf8Or("windows-1252"),
            "ISO885915" or "LATIN9" => Utf8Or("iso-8859-15"),
            _ => s_pages.GetEncoding(name) ?? s_pages.GetEncoding($"windows-{name}")
                ?? throw new FormatException(
                    $"the encoding '{name}' is not supported; download the file as UTF-8"),
        };

    private static Encoding Utf8Or(string legacy) => Encoding.GetEncoding(
        "utf-8", EncoderFallback.ExceptionFallback, new Legacy(s_pages.GetEncoding(legacy)!));

    [GeneratedRegex(
        """(?:<\?xml[^>]*encoding\s*=\s*["']|\sCHARSET: *)([\w-]{1,40})""",
        RegexOptions.IgnoreCase)]
    private static partial Regex Declaration();

    private sealed class Legacy(Encoding legacy) : DecoderFallback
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
