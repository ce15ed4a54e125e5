using System.Globalization;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>
/// Streams a statement as an Office Open XML workbook. Amounts and times are typed cells, so they
/// work in every language. Text is never a formula.
/// </summary>
internal sealed class StatementXlsx : IStatementFile
{
    private const int WidthMin = 13;

    private readonly Statement _statement;
    private readonly StatementOptions _options;
    private readonly Spreadsheet _book;
    private readonly StyleId _heading;
    private readonly StyleId _time;
    private readonly Dictionary<int, StyleId> _amounts = [];
    private int _lines;

    private StatementXlsx(Statement statement, StatementOptions options, Spreadsheet book)
    {
        (_statement, _options, _book) = (statement, options, book);
        _heading = book.AddStyle(new Style { Font = { Bold = true } });
        _time = book.AddStyle(new Style { Format = NumberFormat.Custom("yyyy-mm-dd hh:mm:ss") });
    }

    public static async Task<StatementXlsx> CreateAsync(
        Statement statement, StatementOptions options, Stream file, CancellationToken stop)
    {
        StatementXlsx xlsx =
            new(statement, options, await Spreadsheet.CreateNewAsync(file, null, stop));
        await xlsx.StartSheetAsync("Lines", StatementTables.LineColumns, stop);
        return xlsx;
    }

    public ValueTask WriteAsync(StatementLine line, CancellationToken stop) =>
        ++_lines <= StatementLimits.SheetRowsMax
            ? AddAsync(StatementTables.Row(_statement, line), stop)
            : throw UserException.Failed(
                $"the statement has more than {StatementLimits.SheetRowsMax} lines, which is too "
                + "many for a spreadsheet; choose a shorter date range, or CSV");

    public async ValueTask EndAsync(CancellationToken stop)
    {
        await AddSheetAsync("Totals", StatementTables.Totals(_statement, _options), stop);
        if (_statement.HasAdvice)
        {
            await AddSheetAsync("Advice", StatementTables.Advice(_statement, _options), stop);
        }

        await AddSheetAsync("About", StatementTables.About(_statement), stop);
        await _book.FinishAsync(stop);
    }

    public ValueTask DisposeAsync() => _book.DisposeAsync();

    private static int WidthOf(string column) => column switch
    {
        "time" or "from" or "until" or "rangeFrom" or "rangeUntil" or "evse" or "type" => 20,
        "partnerName" or "reference" or "shortReference" or "id" => 26,
        _ => Math.Max(WidthMin, column.Length + 5),
    };

    private async Task AddSheetAsync(string name, StatementTable table, CancellationToken stop)
    {
        await StartSheetAsync(name, table.Columns, stop);
        foreach (object?[] row in table.Rows)
        {
            await AddAsync(row, stop);
        }
    }

    private async Task StartSheetAsync(string name, string[] columns, CancellationToken stop)
    {
        string last = SpreadCheetah.SpreadsheetUtility.GetColumnName(columns.Length);
        WorksheetOptions sheet = new() { FrozenRows = 1, AutoFilter = new($"A1:{last}1") };
        for (int i = 0; i < columns.Length; i++)
        {
            sheet.Column(i + 1).Width = WidthOf(columns[i]);
        }

        await _book.StartWorksheetAsync(name, sheet, stop);
        await _book.AddHeaderRowAsync(columns, _heading, stop);
    }

    private ValueTask AddAsync(object?[] row, CancellationToken stop) =>
        _book.AddRowAsync(Array.ConvertAll(row, CellOf), stop);

    private StyledCell CellOf(object? value) => value switch
    {
        Money money => new(StatementTables.Exact(money), AmountStyle(money.Currency.Exponent)),
        Timestamp time => new(time.ToDateTimeOffset().UtcDateTime, _time),
        int or long or decimal => new(Convert.ToDecimal(value, CultureInfo.InvariantCulture), null),
        bool flag => new(flag, null),
        TypedText typed => new(typed.Text, null),
        _ => new((string?)value, null),
    };

    private StyleId AmountStyle(int decimals)
    {
        if (!_amounts.TryGetValue(decimals, out StyleId? style))
        {
            string format = $"#,##0.{new string('0', decimals)}".TrimEnd('.');
            style = _book.AddStyle(new Style { Format = NumberFormat.Custom(format) });
            _amounts[decimals] = style;
        }

        return style;
    }
}
