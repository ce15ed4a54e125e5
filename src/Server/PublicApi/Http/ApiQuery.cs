using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Microsoft.Extensions.Primitives;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Http;

/// <summary>Which list a cursor goes on in.</summary>
internal enum CursorKind
{
    Blocks = 'b',
    Transactions = 't',
    Trips = 'p',
    Settlements = 's',
    Waiting = 'w',
    Cdrs = 'c',
    SettlementItems = 'i',
}

/// <summary>
/// Reads a request's parameters strictly: what is unknown, given twice or out of range is refused
/// with its name and what is allowed.
/// </summary>
internal sealed class ApiQuery(HttpContext http)
{
    public const string CursorAllowed = "the value of 'next' from the previous page";

    /// <exception cref="ApiProblemException">A parameter is unknown to the route, or given
    /// twice.</exception>
    public static void Check(IQueryCollection query, ApiRoute route)
    {
        if (query.Count == 0 || route.IgnoresQuery)
        {
            return;
        }

        string[] known =
        [
            .. route.Parameters
                .Where(each => each.Place == ParameterPlace.Query).Select(each => each.Name),
        ];
        foreach (KeyValuePair<string, StringValues> each in query)
        {
            if (!known.Contains(each.Key))
            {
                string allowed = known.Length == 0 ? "no parameters" : string.Join(", ", known);
                throw ApiProblem.BadParameter(
                    each.Key,
                    allowed,
                    $"Unknown parameter '{each.Key}'. This route accepts {allowed}.");
            }

            if (each.Value.Count != 1)
            {
                throw ApiProblem.BadParameter(
                    each.Key, "given once", $"{each.Key} is repeated. Send it only once.");
            }
        }
    }

    /// <summary>Items of a page.</summary>
    public int Limit() =>
        (int)(Number("limit", 1, PublicApiLimits.PageMax) ?? PublicApiLimits.PageDefault);

    /// <summary>Where a page begins, exclusive; null for the newest.</summary>
    public long? Before(CursorKind kind) => Parse<long?>(
        "before", CursorAllowed,
        text => TryReadCursor(text, kind, out long at) ? at : throw new FormatException());

    public static string Cursor(CursorKind kind, long position) => Base64Url.EncodeToString(
        Encoding.ASCII.GetBytes(
            string.Create(CultureInfo.InvariantCulture, $"{(char)kind}{position}")));

    /// <summary>A whole number without sign or leading zeros; null when absent.</summary>
    public long? Number(string name, long min, long max)
    {
        if (Text(name) is not { } text)
        {
            return null;
        }

        return TryReadNumber(text, out long number) && number >= min && number <= max
            ? number
            : throw Invalid(name, string.Create(
                CultureInfo.InvariantCulture, $"a whole number from {min} to {max}"));
    }

    public CompanyId? Company() =>
        Parse<CompanyId?>("company", CompanyId.Allowed, text => CompanyId.Parse(text));

    public EvseId? Evse() =>
        Parse<EvseId?>("evse", EvseId.Codec.Allowed, text => EvseId.Parse(text));

    /// <summary>Parses a value; null when absent.</summary>
    public T? Parse<T>(string name, string allowed, Func<string, T> parse) => Text(name) is { } text
        ? ProblemException.Parse(text, parse, () => Invalid(name, allowed))
        : default;

    /// <summary>One of a few words; null when absent.</summary>
    public string? Word(string name, IEnumerable<string> allowed)
    {
        string? text = Text(name);
        return text is null || allowed.Contains(text, StringComparer.Ordinal)
            ? text
            : throw Invalid(name, $"one of {string.Join(", ", allowed)}");
    }

    /// <summary>Any text that is not too long; null when absent.</summary>
    public string? Text(string name, int lengthMax)
    {
        string? text = Text(name);
        return text is null || (text.Length > 0 && text.Length <= lengthMax)
            ? text
            : throw Invalid(name, string.Create(
                CultureInfo.InvariantCulture, $"1 to {lengthMax} characters"));
    }

    /// <summary>Seconds as "2s"; zero when absent.</summary>
    public TimeSpan Wait()
    {
        if (Text("wait") is not { } text)
        {
            return TimeSpan.Zero;
        }

        return text.EndsWith('s') && TryReadNumber(text[..^1], out long seconds)
            && seconds <= PublicApiLimits.WaitSecondsMax
            ? TimeSpan.FromSeconds(seconds)
            : throw Invalid("wait", string.Create(
                CultureInfo.InvariantCulture, $"0s to {PublicApiLimits.WaitSecondsMax}s"));
    }

    /// <summary>A part of the path; ids with slashes come whole, or percent-encoded.</summary>
    public static T PathId<T>(
        HttpContext context, string name, string allowed, Func<string, T> parse)
    {
        string text =
            Uri.UnescapeDataString((string?)context.Request.RouteValues[name] ?? string.Empty);
        return ProblemException.Parse(text, parse, () => Refuse(name, allowed, text));
    }

    public static long PathNumber(
        HttpContext context, string name, long max, long min = 1) => PathId(
        context,
        name,
        string.Create(CultureInfo.InvariantCulture, $"a whole number from {min} to {max}"),
        text => TryReadNumber(text, out long number) && number >= min && number <= max
            ? number
            : throw new FormatException());

    public static bool TryReadNumber(string text, out long number) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number)
        && (text.Length == 1 || text[0] != '0');

    /// <summary>Rejects a parameter; a null value means that it is missing.</summary>
    public static ApiProblemException Refuse(string field, string allowed, string? value) =>
        ApiProblem.BadParameter(
            field,
            allowed,
            value is null
                ? $"{field} is missing. Expected {allowed}."
                : $"Invalid {field} '{value}'. Expected {allowed}.");

    /// <summary>Rejects the value that the query has for a parameter.</summary>
    public ApiProblemException Invalid(string name, string allowed) =>
        Refuse(name, allowed, Text(name));

    private static bool TryReadCursor(string cursor, CursorKind kind, out long position)
    {
        position = 0;
        Span<byte> bytes = stackalloc byte[24];
        return cursor.Length is > 0 and <= 32
            && Base64Url.IsValid(cursor)
            && Base64Url.TryDecodeFromChars(cursor, bytes, out int length)
            && length > 1
            && bytes[0] == (byte)kind
            && TryReadNumber(Encoding.ASCII.GetString(bytes[1..length]), out position)
            && Cursor(kind, position) == cursor;
    }

    private string? Text(string name) =>
        http.Request.Query.TryGetValue(name, out StringValues values) ? values.ToString() : null;
}
