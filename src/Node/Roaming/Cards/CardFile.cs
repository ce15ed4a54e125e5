using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Reads a file of cards, as spreadsheets and other systems save it.</summary>
internal sealed class CardFile(CardImportOptions options, TimeZoneInfo zone, int cardsMax)
{
    private readonly List<string> _errors = [];
    private long _errorCount;
    private long _oddIds;

    /// <summary>Stages every card, and returns warnings.</summary>
    /// <exception cref="FormatException">The file is invalid. The message names lines and repeats
    /// no card's ID.</exception>
    public string[] Read(Stream file, CardBatch batch)
    {
        TableReader table = new(file, CardColumns.Rate);
        CardColumns columns = CardColumns.Find(table, options);
        batch.Omit(
            type: columns.Lacks(DriverColumns.Type), label: columns.Lacks(DriverColumns.Label),
            driver: columns.Lacks(DriverColumns.Id), expiry: columns.Lacks(DriverColumns.Expires),
            whitelist: columns.Lacks(DriverColumns.Whitelist));
        foreach (TableRow row in table.ReadRows())
        {
            ReadRow(row, columns, batch);
        }

        RequireNoErrors(batch);
        string[] warnings = [.. table.Warnings().Select(each => each.English)];
        return _oddIds == 0 ? warnings :
        [
            $"{Display.Count(_oddIds, "ID has", "IDs have")} 7 or 13 decimal digits. Check that a "
                + "spreadsheet did not drop a leading zero.",
            .. warnings,
        ];
    }

    private void ReadRow(TableRow row, CardColumns columns, CardBatch batch)
    {
        int line = row.Line;
        if (batch.Count == cardsMax)
        {
            throw new FormatException(
                $"No card was imported, because the file has more than {cardsMax} cards. That is "
                + "the limit for one company.");
        }

        try
        {
            CardDetails card = columns.Parse(row, zone);
            if (card.Id.StartsWith("TOTAL", StringComparison.Ordinal))
            {
                Reject(line, "This is a total and not a card. Delete the line.");
            }

            _oddIds += card.Id.Length is 7 or 13 && card.Id.All(char.IsAsciiDigit) ? 1 : 0;
            if (batch.Stage(card, line) is { } first)
            {
                Reject(line, $"The card ID is also on line {first}. Delete one of the lines.");
            }
        }
        catch (FormatException invalid)
        {
            Reject(line, invalid.Message);
        }
    }

    private void Reject(long line, string why)
    {
        if (_errorCount++ < CardLimits.ImportErrorsMax)
        {
            _errors.Add($"Line {line}: {why}");
        }
    }

    private void RequireNoErrors(CardBatch batch)
    {
        if (_errorCount > 0)
        {
            throw new FormatException(
                "No card was imported, because "
                + Display.Count(_errorCount, "line is", "lines are")
                + $" invalid.\n{string.Join('\n', _errors)}"
                + (_errorCount > _errors.Count ? $"\n{_errorCount - _errors.Count} more." : ""));
        }

        if (batch.Count == 0)
        {
            throw new FormatException("The file has no cards. Put one card on each line.");
        }
    }
}
