using System.Globalization;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Spreadsheets;

/// <summary>
/// Writes tables as an Office Open XML workbook. Amounts and times are typed cells, so they work in
/// every language, and text such as a tax ID keeps its leading zeros.
/// </summary>
internal sealed class XlsxBook(Spreadsheet book) : SheetWriter
{
    private const int WidthMin = 13;

    private readonly StyleId _heading = book.AddStyle(new Style { Font = { Bold = true } });
    private readonly Dictionary<string, StyleId> _styles = [];
    private int _rows;

    public override async ValueTask StartAsync(
        string name, string[] columns, CancellationToken stop)
    {
        string last = SpreadCheetah.SpreadsheetUtility.GetColumnName(columns.Length);
        WorksheetOptions sheet = new() { FrozenRows = 1, AutoFilter = new($"A1:{last}1") };
        for (int i = 0; i < columns.Length; i++)
        {
            sheet.Column(i + 1).Width = WidthOf(columns[i]);
        }

        _rows = 0;
        await book.StartWorksheetAsync(name, sheet, stop);
        await book.AddHeaderRowAsync(columns, _heading, stop);
    }

    public override ValueTask AddAsync(object?[] row, CancellationToken stop) =>
        ++_rows <= StatementLimits.SheetRowsMax
            ? book.AddRowAsync(Array.ConvertAll(row, CellOf), stop)
            : throw UserException.Failed(
                $"the file has more than {StatementLimits.SheetRowsMax} lines, which is too many "
                + "for a spreadsheet; choose a shorter date range, or CSV");

    public override ValueTask FinishAsync(CancellationToken stop) => book.FinishAsync(stop);

    public override ValueTask DisposeAsync() => book.DisposeAsync();

    private static int WidthOf(string column) => column switch
    {
        "time" or "from" or "until" or "rangeFrom" or "rangeUntil" or "evse" or "type" => 20,
        _ when column.EndsWith("At", StringComparison.Ordinal) => 20,
        "reference" or "shortReference" or "id" or "invoice" => 26,
        _ when column.EndsWith("Name", StringComparison.Ordinal) => 26,
        _ => Math.Max(WidthMin, column.Length + 5),
    };

    private StyledCell CellOf(object? value) => value switch
    {
        Money money => new(
            Display.Units(money),
            StyleOf($"#,##0.{new string('0', money.Currency.Exponent)}".TrimEnd('.'))),
        Timestamp time => new(time.ToDateTimeOffset().UtcDateTime, StyleOf("yyyy-mm-dd hh:mm:ss")),
        DateOnly day => new(day.ToDateTime(TimeOnly.MinValue), StyleOf("yyyy-mm-dd")),
        int or long or decimal => new(Convert.ToDecimal(value, CultureInfo.InvariantCulture), null),
        bool flag => new(flag, null),
        TypedText typed => new(typed.Text, null),
        _ => new(value?.ToString(), null),
    };

    private StyleId StyleOf(string format) => _styles.GetValueOrDefault(format)
        ?? (_styles[format] = book.AddStyle(new Style { Format = NumberFormat.Custom(format) }));
}
