using System.Text.RegularExpressions;
using Tomada.Api.Control;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Finds the header of a CSV file of cards, and reads rows by it.</summary>
internal sealed partial class CardColumns
{
    /// <summary>The names of each column as letters only, in English and Portuguese.</summary>
    private static readonly Dictionary<string, Column> s_names = new (Column Column, string Names)[]
    {
        (Column.Id, "id uid card cardid carduid rfid rfiduid idtag idtoken tag tagid token cartão "
            + "cartao"),
        (Column.Type, "type cardtype tokentype tipo"),
        (Column.Label, "label visualnumber printednumber rótulo rotulo etiqueta"),
        (Column.Driver, "driver holder car motorista"),
        (Column.Expires, "expires expiry expiresat expirydate expirationdate validuntil validade"),
        (Column.Whitelist, "whitelist"),
        (Column.Blocked, "blocked bloqueado"),
        (Column.Valid, "valid active enabled válido valido ativo"),
        (Column.Status, "status state situação situacao"),
    }.SelectMany(each => each.Names.Split(' ').Select(name => (name, each.Column))).ToDictionary();

    private readonly Dictionary<Column, int> _indexes = [];
    private readonly string[] _header;
    private readonly CardImportOptions _options;

    private CardColumns(string delimiter, string[] header, int lines, CardImportOptions options)
    {
        (Delimiter, _header, FirstLine, _options) = (delimiter, header, lines + 1, options);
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

    private enum Column
    {
        Id,
        Type,
        Label,
        Driver,
        Expires,
        Whitelist,
        Blocked,
        Valid,
        Status,
    }

    public string Delimiter { get; }

    /// <summary>The number of the line after the header.</summary>
    public int FirstLine { get; }

    /// <summary>Consumes the lines up to the header. A file of IDs alone needs none.</summary>
    /// <exception cref="FormatException">The header is missing or invalid.</exception>
    public static CardColumns Find(CsvText text, CardImportOptions options)
    {
        List<(int Lines, string Delimiter, string[] Names)> headers = [];
        string? first = null;
        for (int i = 0; i < CardLimits.HeaderRowsMax && text.PeekLine(i) is { } line; i++)
        {
            first ??= string.IsNullOrWhiteSpace(line) ? null : line;
            headers.AddRange(
                from split in CsvText.SplitHeader(line)
                where split.Names.Any(name => ColumnOf(name) == Column.Id)
                select (i + 1, split.Delimiter, split.Names));
            if (headers.Count == 0 && first is not null && BareId().IsMatch(first))
            {
                break;
            }
        }

        if (headers.Count > 0)
        {
            // A title may look like a header with one column, so the fullest one is taken.
            (int lines, string delimiter, string[] names) =
                headers.MaxBy(each => each.Names.Count(name => ColumnOf(name) is not null));
            text.Skip(lines);
            return new CardColumns(delimiter, names, lines, options);
        }

        return first is null || BareId().IsMatch(first)
            ? new CardColumns(",", ["id"], 0, options)
            : throw new FormatException(
                "The file has no header with the column 'id'. Add a first line such as: "
                + "id,label,driver,expires");
    }

    /// <summary>Matches a repeated header, as in files that were joined.</summary>
    public bool IsHeader(string[] row) => row.SequenceEqual(_header);

    /// <exception cref="FormatException">A value is invalid.</exception>
    public CardDetails Parse(string[] row, TimeZoneInfo zone)
    {
        for (int i = 0; i < row.Length; i++)
        {
            bool hasName = i < _header.Length && (_header[i] != "" || _options.IgnoreOtherColumns);
            if (!hasName && !string.IsNullOrWhiteSpace(row[i]))
            {
                throw new FormatException(
                    $"Column {i + 1} has a value but no header. Put quotes around a value that "
                    + "contains the delimiter, or format the card IDs as text.");
            }

            if (row[i].Contains('\n', StringComparison.Ordinal) && i == _indexes[Column.Id])
            {
                throw new FormatException("The card ID has a line break. Check the quotes.");
            }
        }

        AddCardRequest card = new(
            Get(Column.Id), Get(Column.Type), Get(Column.Label), Get(Column.Driver),
            ToIsoDate(Get(Column.Expires), _options.DateOrder), Get(Column.Whitelist));
        return CardDetails.Parse(card, zone) with
        {
            IsBlocked = ParseFlag(Get(Column.Blocked), "blocked") is true
                | ParseFlag(Get(Column.Valid), "valid") is false
                | IsBlockedStatus(Get(Column.Status)),
        };

        string Get(Column column) =>
            _indexes.TryGetValue(column, out int index) && index < row.Length
                ? CsvText.Unwrap(row[index].Trim())
                : "";
    }

    private static Column? ColumnOf(string name) =>
        s_names.TryGetValue(CardDetails.Simplify(name.Normalize()), out Column column)
            ? column
            : null;

    public static bool? ParseFlag(string text, string column) => CardDetails.Simplify(text) switch
    {
        "" => null,
        "true" or "yes" or "y" or "1" or "sim" or "verdadeiro" => true,
        "false" or "no" or "n" or "0" or "não" or "nao" or "falso" => false,
        _ => throw new FormatException($"The value of '{column}' is invalid. Use true or false."),
    };

    public static bool IsBlockedStatus(string text) => CardDetails.Simplify(text) switch
    {
        "" or "valid" or "active" or "accepted" or "ativo" => false,
        "blocked" or "invalid" or "inactive" or "expired" or "bloqueado" or "inativo" => true,
        _ => throw new FormatException("The status is invalid. Use valid or blocked."),
    };

    [GeneratedRegex(@"^(\d{1,2})[/.-](\d{1,2})[/.-](\d{4})( \d.*)?$")]
    private static partial Regex LocalDate();

    /// <summary>Matches a hexadecimal or decimal ID, and one word with a digit.</summary>
    [GeneratedRegex(
        """^[\s"'=]*([0-9a-f][0-9a-f: -]{6,}|[\w:.+*-]*\d[\w:.+*-]*)[\s"]*$""",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex BareId();

    /// <exception cref="FormatException">The date needs an order: "dmy" or "mdy".</exception>
    public static string ToIsoDate(string text, string? order)
    {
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
        return $"{parts[3]}-{month.Value.PadLeft(2, '0')}-{day.Value.PadLeft(2, '0')}{parts[4]}";
    }
}
