using System.Globalization;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>Cleans up the IDs, accounts and dates of bank files.</summary>
internal static class BankValues
{
    /// <summary>Returns null for the placeholders that banks write for a missing ID.</summary>
    public static string? Id(string? text)
    {
        string plain = text?.Replace(" ", "", StringComparison.Ordinal).ToUpperInvariant() ?? "";
        bool isPlaceholder = plain is "NONREF" or "NOREF" or "NOTPROVIDED" or "NONE" or "N/A"
            || !plain.AsSpan().ContainsAnyExcept('0', '-');
        return isPlaceholder ? null : text;
    }

    public static string? Account(string? text) =>
        text?.Replace(" ", "", StringComparison.Ordinal).ToUpperInvariant();

    /// <summary>Reads the day at the start of a timestamp, without converting its zone.</summary>
    /// <exception cref="FormatException">The date has another form.</exception>
    public static DateOnly? Day(string? text, string format)
    {
        ReadOnlySpan<char> date = text.AsSpan(0, Math.Min(text?.Length ?? 0, format.Length));
        if (DateOnly.TryParseExact(
            date, format, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly day))
        {
            return day;
        }

        // Some banks write zeros for a date that they do not have.
        return !date.ContainsAnyInRange('1', '9') ? null : throw new FormatException(
            $"the date '{Shorten(text!, 40)}' is not in the form {format.ToUpperInvariant()}; "
            + "ask your bank for a valid file");
    }

    /// <summary>Makes a value from a file fit into one line of a message.</summary>
    public static string Shorten(string text, int lengthMax) =>
        string.Concat(text.Take(lengthMax).Select(each =>
            char.IsControl(each) || char.IsSurrogate(each) ? ' ' : each))
        + (text.Length > lengthMax ? "…" : "");
}
