using System.Net;
using System.Text;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>
/// Splits OFX into tags and the text after each. OFX 1 is SGML whose values have no end tags, and
/// banks leave &amp; and &lt; unescaped in both versions, so an XML parser cannot read it.
/// </summary>
internal sealed class OfxTags(BankText text)
{
    private const int NameLengthMax = 64;
    private const string DataStart = "![CDATA[";

    private readonly char[] _buffer = new char[4_096];
    private readonly StringBuilder _value = new();
    private readonly StringBuilder _name = new();
    private int _next;
    private int _count;

    /// <summary>Lists each tag's name in upper case, with "/" for an end tag.</summary>
    /// <exception cref="FormatException">There is a DOCTYPE or an overlong value.</exception>
    public IEnumerable<(string Name, string Value)> Read()
    {
        string? tag = ReadUntilTag();
        while (tag is not null)
        {
            _value.Clear();
            text.EndValue();
            string? next = ReadUntilTag();
            yield return (tag, WebUtility.HtmlDecode(_value.ToString()).Trim());
            tag = next;
        }
    }

    /// <summary>Collects text up to the next tag, and returns its name; null at the end.</summary>
    private string? ReadUntilTag()
    {
        while (Peek() is { } each)
        {
            _next++;
            if (each != '<')
            {
                _value.Append(each);
            }
            else if (ReadTag() is { } name)
            {
                return name;
            }
        }

        return null;
    }

    /// <summary>Reads what follows a "&lt;". Anything but a tag is added to the value.</summary>
    private string? ReadTag()
    {
        _name.Clear();
        while (Peek() is { } each and not ('<' or '>') && _name.Length < NameLengthMax)
        {
            _name.Append(each);
            _next++;
            if (_name.Equals(DataStart.AsSpan()))
            {
                _value.Append(WebUtility.HtmlEncode(ReadUntil("]]>")));
                return null;
            }

            if (_name.Equals("!--".AsSpan()))
            {
                _ = ReadUntil("-->");
                return null;
            }
        }

        string name = _name.ToString().ToUpperInvariant();
        if (name.StartsWith("!DOCTYPE", StringComparison.Ordinal))
        {
            throw new FormatException($"a DOCTYPE or entities are not allowed; {BankFile.Remedy}");
        }

        // The root element can have attributes, and an empty element can end with "/".
        name = name.StartsWith("OFX ", StringComparison.Ordinal) ? "OFX" : name.TrimEnd('/', ' ');
        if (Peek() == '>' && IsName(name))
        {
            _next++;
            return name;
        }

        _value.Append('<').Append(_name);
        return null;
    }

    private static bool IsName(string name) => name.Length > 0
        && name.All(each => char.IsAsciiLetterOrDigit(each) || each is '/' or '.' or '_');

    private string ReadUntil(string end)
    {
        StringBuilder read = new();
        while (Peek() is { } each)
        {
            _next++;
            int start = read.Append(each).Length - end.Length;
            if (each == '>' && start >= 0 && read.ToString(start, end.Length) == end)
            {
                return read.ToString(0, start);
            }
        }

        return read.ToString();
    }

    private char? Peek()
    {
        if (_next == _count)
        {
            (_next, _count) = (0, text.Read(_buffer));
        }

        return _next < _count ? _buffer[_next] : null;
    }
}
