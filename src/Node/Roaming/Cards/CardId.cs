using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.DeviceApi;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Gives a card's ID one form, however a reader or a person wrote it.</summary>
internal static partial class CardId
{
    private const string VehiclePrefix = "VID";
    private const int SixBytesDigits = 12;

    /// <summary>A UID has 4 to 10 bytes.</summary>
    private const int UidDigitsMin = 8;
    private const int UidDigitsMax = 20;

    public static string Allowed { get; } =
        $"1 to {DeviceLimits.CardMax} ASCII characters, not counting spaces, ':' and '-'";

    /// <summary>
    /// Returns the ID in upper case, without spaces, colons, hyphens and the prefix 0x. Returns
    /// null if it cannot be an ID.
    /// </summary>
    public static string? Normalize(string text)
    {
        Span<char> id = stackalloc char[DeviceLimits.CardMax];
        int length = 0;
        foreach (char each in text)
        {
            if (each is ':' or '-' || char.IsWhiteSpace(each))
            {
                continue;
            }

            if (each is < '!' or > '~' || length == id.Length)
            {
                return null;
            }

            id[length++] = char.ToUpperInvariant(each);
        }

        id = id[..length];
        return id.IsEmpty ? null : new string(HexPrefix().IsMatch(id) ? id[2..] : id);
    }

    /// <summary>
    /// Returns the other form of a normalized Autocharge ID, or null. OCPP 1.6 sends a car's MAC
    /// address after "VID:", and OCPP 2.0.1 sends it alone.
    /// </summary>
    public static string? OtherForm(string id) => id switch
    {
        _ when !Autocharge().IsMatch(id) => null,
        ['V', ..] => id[VehiclePrefix.Length..],
        _ => VehiclePrefix + id,
    };

    /// <summary>Returns a normalized ID, followed by its other form if it has one.</summary>
    public static string[] FormsOf(string id) => OtherForm(id) is { } other ? [id, other] : [id];

    /// <summary>
    /// Returns every ID that a reader could have reported as a text. The text itself is one of
    /// them, because Autocharge IDs and IDs that staff type do not pass through the reader.
    /// </summary>
    /// <param name="text">The reported ID.</param>
    /// <param name="reader">How the reader changes IDs.</param>
    /// <param name="startingWith">Lists the known IDs that have a prefix.</param>
    public static IEnumerable<string> Candidates(
        string text, CardReader reader, Func<string, IEnumerable<string>> startingWith)
    {
        if (reader == CardReader.None || Normalize(text) is not { } id || !IsHex(id))
        {
            return [text];
        }

        return Undo(id, reader).SelectMany(each =>
            reader.HasFlag(CardReader.SixBytes) && each.Length == SixBytesDigits
                ? startingWith(each).Where(IsHex)
                : [each]).Prepend(id).Distinct();
    }

    /// <summary>
    /// Returns the IDs to send to eMSPs that list no cards. Usually that is one UID, the shortest
    /// of 4, 7 or 10 bytes that the reader could have reported. Bytes that it dropped are lost.
    /// </summary>
    public static string[] Restore(string text, CardReader reader)
    {
        if (reader == CardReader.None || Normalize(text) is not { } id || !IsHex(id))
        {
            return [text];
        }

        IEnumerable<string> uids = Undo(id, reader)
            .Where(each => !reader.HasFlag(CardReader.SixBytes) || each.Length <= SixBytesDigits)
            .GroupBy(each => (IsRare: each.Length is not (8 or 14 or 20), each.Length))
            .MinBy(each => each.Key)?.AsEnumerable() ?? [id];

        // An Autocharge ID does not pass through the reader.
        return [.. uids.Union(OtherForm(id) is null ? [] : [id])];
    }

    /// <summary>Returns a normalized ID as charging stations send it.</summary>
    public static string Spell(string id) => id is ['V', ..] && OtherForm(id) is { } address
        ? $"{VehiclePrefix}:{address}"
        : id;

    /// <summary>Matches 1.23E+10, 1234.0 and 1,234,567, in which digits may be lost.</summary>
    public static bool IsSpreadsheetNumber(string text) => SpreadsheetNumber().IsMatch(text);

    /// <summary>Whether a text has the length and the hexadecimal digits of a UID.</summary>
    public static bool IsUid(string text) =>
        Normalize(text) is { Length: >= UidDigitsMin and <= UidDigitsMax } id && IsHex(id);

    /// <summary>Hides all but the last quarter of an ID, and shows at most 4 characters.</summary>
    public static string Mask(string id) => "****" + id[^Math.Min(4, id.Length / 4)..];

    private static bool IsHex(string id) => id.All(char.IsAsciiHexDigit);

    /// <summary>Lists the bytes that a reader could have written as an ID.</summary>
    private static IEnumerable<string> Undo(string id, CardReader reader)
    {
        IEnumerable<string> all = reader.HasFlag(CardReader.ZeroPadded) ? Unpadded(id) : [id];
        if (reader.HasFlag(CardReader.AsDecimal))
        {
            // The last zeros of a number are digits, not padding.
            all = FromDecimal(id) is { } number ? [number] : [];
        }

        if ((reader & (CardReader.AsDecimal | CardReader.NoLeadingZeros)) != CardReader.None)
        {
            all = all.SelectMany(WithLeadingZeros);
        }

        all = all.Where(each => each.Length >= UidDigitsMin && each.Length % 2 == 0).Distinct();
        return reader.HasFlag(CardReader.Reversed)
            ? all.Select(each => string.Concat(each.Chunk(2).Reverse().SelectMany(x => x)))
            : all;
    }

    private static IEnumerable<string> Unpadded(string id) =>
        Enumerable.Range(0, 1 + id.Length - id.TrimStart('0').Length).Select(count => id[count..])
            .Concat(Enumerable.Range(1, id.Length - id.TrimEnd('0').Length)
                .Select(count => id[..^count]));

    private static string? FromDecimal(string id) =>
        UInt128.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out UInt128 number)
            ? number.ToString("X", CultureInfo.InvariantCulture)
            : null;

    private static IEnumerable<string> WithLeadingZeros(string id) => Enumerable
        .Range(UidDigitsMin, 1 + UidDigitsMax - UidDigitsMin).Select(each => id.PadLeft(each, '0'));

    [GeneratedRegex("^(VID)?[0-9A-F]{12}$")]
    private static partial Regex Autocharge();

    [GeneratedRegex("^0X[0-9A-F]+$")]
    private static partial Regex HexPrefix();

    [GeneratedRegex(
        @"^\s*(\d+([.,]\d+)?E\+\d+|\d[.,]\d+E-?\d+|\d+[.,]0+|\d{1,3}([.,]\d{3})+([.,]0+)?)\s*$",
        RegexOptions.IgnoreCase)]
    private static partial Regex SpreadsheetNumber();
}
