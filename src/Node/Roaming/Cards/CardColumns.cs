using System.Text.RegularExpressions;
using Tomada.Api.Control;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Finds the header of a file of cards, and reads rows by it.</summary>
internal sealed partial class CardColumns
{
    public const string StrayDate = "The spreadsheet program has turned this value into a date. "
        + "Format the column as text, and enter the value again.";

    private static readonly Dictionary<string, SheetColumn> s_columns =
        SheetColumn.ByKey(DriverColumns.OfCards, amongCards: true);

    private readonly Dictionary<SheetColumn, int> _indexes =
        new(ReferenceEqualityComparer.Instance);

    private readonly CardFlags _flags = new();
    private readonly string[] _header;
    private readonly CardImportOptions _options;

    private CardColumns(string[] header, int lines, CardImportOptions options)
    {
        (_header, _options) = (header, options);
        foreach ((int index, string name) in header.Index())
        {
            if (ColumnOf(name) is { } column && !_indexes.TryAdd(column, index))
            {
                throw new FormatException(
                    $"Line {lines}: Columns '{header[_indexes[column]]}' and '{name}' mean the "
                    + "same. Rename or delete one of them.");
            }
        }

        // An ignored column could be the one that marks cards as blocked.
        if (!options.IgnoreOtherColumns
            && header.FirstOrDefault(name => name != "" && ColumnOf(name) is null) is { } unknown)
        {
            throw new FormatException(
                $"Line {lines}: Unknown column '{unknown}'. Use id, type, label, driver, expires, "
                + "whitelist and blocked, or add --ignore-other-columns.");
        }
    }

    /// <summary>Counts the known columns of a row that has the column of IDs.</summary>
    public static int Rate(string[] names) =>
        names.Any(name => ColumnOf(name) == DriverColumns.Card)
            ? names.Count(name => ColumnOf(name) is not null)
            : 0;

    /// <summary>Reads the header. A file of IDs alone needs none.</summary>
    /// <exception cref="FormatException">The header is missing or invalid.</exception>
    public static CardColumns Find(TableReader table, CardImportOptions options)
    {
        bool startsWithId = table.First is { Cells: [var first] } && BareId().IsMatch(first);
        return table.Header switch
        {
            { } header when startsWithId && table.First!.Line < header.Line =>
                throw new FormatException(
                    $"Line {table.First.Line} could be a title or a card ID. Delete it, or move it "
                    + $"below the header in line {header.Line}."),
            { } header => new CardColumns(header.Cells, header.Line, options),
            _ when startsWithId || table.First is null => new CardColumns(["id"], 0, options),
            _ => throw new FormatException(
                "The file has no header with the column 'id'. In a workbook, it must be in the "
                + "first sheet. Add a first line such as: id,label,driver,expires"),
        };
    }

    public bool Lacks(SheetColumn column) => !_indexes.ContainsKey(column);

    /// <exception cref="FormatException">A value is invalid.</exception>
    public CardDetails Parse(TableRow row, TimeZoneInfo zone)
    {
        for (int i = 0; i < row.Cells.Length; i++)
        {
            bool hasName = i < _header.Length && (_header[i] != "" || _options.IgnoreOtherColumns);
            if (!hasName && row[i] != "")
            {
                throw new FormatException(
                    $"Column {i + 1} has a value but no header. Put quotes around a value that "
                    + "contains the delimiter, or format the card IDs as text.");
            }

            // Reading a failed lookup as empty would choose a default, such as "not blocked".
            if (_indexes.ContainsValue(i) && row.HasFailed(i))
            {
                throw new FormatException(
                    $"The formula in column '{_header[i]}' has failed. Correct it, enter the "
                    + "value, or empty the cell.");
            }
        }

        foreach ((SheetColumn column, int index) in _indexes)
        {
            if (column != DriverColumns.Expires && row.IsDate(index))
            {
                throw new FormatException($"Column {index + 1}: {StrayDate}");
            }
        }

        AddCardRequest card = new(
            Get(DriverColumns.Card), Get(DriverColumns.Type), Get(DriverColumns.Label),
            Get(DriverColumns.Id), ToIsoDate(Get(DriverColumns.Expires), _options.DateOrder),
            Get(DriverColumns.Whitelist));
        return CardDetails.Parse(card, zone) with
        {
            IsBlocked = CardFlags.ReadBlocked(Get(DriverColumns.Blocked))
                | _flags.ReadValid(Get(DriverColumns.Valid))
                | CardFlags.ReadStatus(Get(DriverColumns.Status)),
        };

        string Get(SheetColumn column) =>
            _indexes.TryGetValue(column, out int index) ? row.Unwrap(index) : "";
    }

    /// <summary>Matches a date such as 31/12/35.</summary>
    public static bool HasShortYear(string text) => LocalDate().Match(text).Groups[3].Length == 2;

    private static SheetColumn? ColumnOf(string name) =>
        s_columns.GetValueOrDefault(SheetColumn.KeyOf(name));

    [GeneratedRegex(@"^(\d{1,2})[/.-](\d{1,2})[/.-](\d{4}|\d{2})( \d.*)?$")]
    private static partial Regex LocalDate();

    [GeneratedRegex(@" (0?0:00(:00(\.0+)?)?|12:00(:00)? AM)$")]
    private static partial Regex Midnight();

    /// <summary>Matches a hexadecimal or decimal ID, and one word with a digit.</summary>
    [GeneratedRegex(
        """^[\s"'=]*([0-9a-f][0-9a-f: -]{6,}|[\w:.+*-]*\d[\w:.+*-]*)[\s"]*$""",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex BareId();

    /// <exception cref="FormatException">The date needs an order: "dmy" or "mdy".</exception>
    public static string ToIsoDate(string text, string? order)
    {
        // A date in a format with a time is saved with 00:00, and still means the whole day.
        text = Midnight().Replace(text, "");
        if (LocalDate().Match(text) is not { Success: true, Groups: var parts })
        {
            return text;
        }

        (Group day, Group month) = order switch
        {
            "dmy" => (parts[1], parts[2]),
            "mdy" => (parts[2], parts[1]),
            _ => throw new FormatException(
                "The expiry is not in the form 2030-12-31. Add --date-order dmy or mdy."),
        };
        string year = parts[3].Length == 2 ? $"20{parts[3]}" : parts[3].Value;
        return $"{year}-{month.Value.PadLeft(2, '0')}-{day.Value.PadLeft(2, '0')}{parts[4]}";
    }
}
