using System.Globalization;
using Tomada.Api.Control;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>The kind of a card, as in OCPI's TokenType. The numbers are stored and sent.</summary>
internal enum CardType
{
    Rfid = 1,
    AppUser = 2,
    AdHocUser = 3,
    Other = 4,
}

/// <summary>The validated values of a card to add.</summary>
/// <param name="Id">The normalized ID.</param>
/// <param name="Type">The kind of card.</param>
/// <param name="Label">A name, or the number printed on it.</param>
/// <param name="Driver">The ID of the holder's car device.</param>
/// <param name="ExpiresAt">The wall time at which it expires, in Unix milliseconds.</param>
/// <param name="Whitelist">What applies while this node is unreachable.</param>
/// <param name="IsBlocked">Whether it is blocked.</param>
internal sealed record CardDetails(
    string Id, CardType Type, string? Label, string? Driver, long? ExpiresAt, Whitelist Whitelist,
    bool IsBlocked)
{
    private static readonly string[] s_dates = ["yyyy-M-d", "yyyy/M/d"];

    private static readonly string[] s_times =
    [
        "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK", "yyyy-MM-dd'T'HH:mmK", "yyyy-MM-dd H:mm:ss.FFFFFFFK",
        "yyyy-MM-dd H:mmK",
    ];

    /// <summary>Reads a card as a person wrote it.</summary>
    /// <param name="card">The values. An empty one counts as omitted.</param>
    /// <param name="zone">The time zone of an expiry that names none.</param>
    /// <exception cref="FormatException">A value is invalid. The message repeats no value, because
    /// a card's ID may be in the wrong field.</exception>
    public static CardDetails Parse(AddCardRequest card, TimeZoneInfo zone) => new(
        ParseId(card.Id),
        ParseType(card.Type),
        ParseLabel(card.Label),
        string.IsNullOrWhiteSpace(card.Driver) ? null : ParseDriver(card.Driver),
        string.IsNullOrWhiteSpace(card.Expires) ? null : ParseExpiry(card.Expires.Trim(), zone),
        ParseWhitelist(card.Whitelist),
        IsBlocked: false);

    /// <inheritdoc cref="Parse" path="/exception"/>
    public static string ParseId(string text)
    {
        if (CardId.IsSpreadsheetNumber(text))
        {
            throw new FormatException(
                "A spreadsheet turned the card ID into a number. Format the column as text and "
                + "retype it.");
        }

        if (text.AsSpan().Trim().ContainsAny('\n', '\r'))
        {
            throw new FormatException("The card ID has a line break. Check the quotes.");
        }

        return CardId.Normalize(text) ?? throw new FormatException(
            $"The card ID is {(string.IsNullOrWhiteSpace(text) ? "empty" : "invalid")}. "
            + $"Use {CardId.Allowed}.");
    }

    /// <inheritdoc cref="Parse" path="/exception"/>
    public static string ParseDriver(string text)
    {
        string driver = text.Trim();
        driver = driver.StartsWith("car/", StringComparison.Ordinal) ? driver[4..] : driver;
        return IdRules.IsName(driver) ? driver : throw new FormatException(
            $"The driver is invalid. Use the ID of a car device: {IdRules.NameAllowed}.");
    }

    /// <summary>Reduces a name to its letters and digits, in lower case.</summary>
    public static string Simplify(string? name) => string.IsNullOrEmpty(name)
        ? ""
        : string.Concat(name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));

    /// <summary>Simplifies a value, but keeps one that has only marks. A dash is empty.</summary>
    public static string Keyword(string? text) => Simplify(text) is { Length: > 0 } word
        ? word
        : (text ?? "").Trim().Trim('-', '–', '—');

    public static CardType ParseType(string? text) => Keyword(text) switch
    {
        "" or "rfid" => CardType.Rfid,
        "appuser" => CardType.AppUser,
        "adhocuser" => CardType.AdHocUser,
        "other" => CardType.Other,
        _ => throw new FormatException(
            "The type is invalid. Use rfid, app-user, ad-hoc-user or other."),
    };

    // The eMSP is asked whenever it is reachable, so OCPI's ALWAYS and ALLOWED mean the same here.
    public static Whitelist ParseWhitelist(string? text) => Keyword(text) switch
    {
        "" or "allowedoffline" or "allowed" or "always" => Whitelist.AllowedOffline,
        "never" => Whitelist.Never,
        _ => throw new FormatException("The whitelist is invalid. Use allowed-offline or never."),
    };

    private static string? ParseLabel(string? text)
    {
        if (text?.Trim() is not { Length: > 0 } label)
        {
            return null;
        }

        return label.Length <= CardLimits.LabelMax && !label.Any(char.IsControl)
            ? label
            : throw new FormatException(
                $"The label is invalid. Use one line of at most {CardLimits.LabelMax} characters.");
    }

    /// <summary>A card with a date is valid until the end of that day.</summary>
    public static long ParseExpiry(string text, TimeZoneInfo zone)
    {
        CultureInfo culture = CultureInfo.InvariantCulture;
        bool isDate =
            DateTime.TryParseExact(text, s_dates, culture, DateTimeStyles.None, out DateTime time);
        if (!isDate && !DateTime.TryParseExact(
            text, s_times, culture, DateTimeStyles.AdjustToUniversal, out time))
        {
            throw new FormatException(
                "The expiry is invalid. Use a date such as 2030-12-31, or a time such as "
                + "2030-12-31T18:00Z.");
        }

        if (time.Year < 2000)
        {
            throw new FormatException("The expiry is before the year 2000. Check the date.");
        }

        // Other systems write 9999-12-31 for "never", and the next day cannot be represented.
        time = time.Year > 2999 ? new DateTime(2999, 12, 31) : time;
        time = isDate ? time.AddDays(1) : time;
        TimeSpan offset = time.Kind == DateTimeKind.Utc ? TimeSpan.Zero : zone.GetUtcOffset(time);
        return new DateTimeOffset(time, offset).ToUnixTimeMilliseconds();
    }
}
