using System.Globalization;
using System.Text;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Settlement.Spreadsheets;

/// <summary>A cell with text that a member typed. CSV always has it in quotes.</summary>
internal sealed record TypedText(string Text);

/// <summary>
/// Writes a table as CSV (RFC 4180). With a decimal comma, it writes what a spreadsheet expects in
/// Brazil and most of Europe: semicolons, a byte order mark and plain times.
/// </summary>
internal sealed class CsvSheet(SheetForm form, Stream to) : SheetWriter
{
    private const int BufferChars = 16 * 1_024;

    private readonly StreamWriter _file =
        new(to, new UTF8Encoding(false), BufferChars, leaveOpen: true);

    /// <summary>Formats a row with decimal points, and with its line end.</summary>
    public static string Row(params object?[] cells) => Format(cells, hasDecimalComma: false);

    public override async ValueTask StartAsync(
        string name, string[] columns, CancellationToken stop)
    {
        string mark = form.HasDecimalComma || form.HasByteOrderMark ? Csv.ByteOrderMark : "";
        await _file.WriteAsync((mark + Format(columns, form.HasDecimalComma)).AsMemory(), stop);
    }

    public override ValueTask AddAsync(object?[] row, CancellationToken stop) =>
        new(_file.WriteAsync(Format(row, form.HasDecimalComma).AsMemory(), stop));

    public override ValueTask FinishAsync(CancellationToken stop) => new(_file.FlushAsync(stop));

    public override ValueTask DisposeAsync() => _file.DisposeAsync();

    private static string Format(IEnumerable<object?> cells, bool hasDecimalComma) =>
        string.Join(hasDecimalComma ? ';' : ',', cells.Select(x => Field(x, hasDecimalComma)))
        + Csv.LineEnd;

    private static string Field(object? cell, bool hasDecimalComma) => cell switch
    {
        Money money => Field(Display.Units(money), hasDecimalComma),
        int or long or decimal => Convert.ToString(cell, CultureInfo.InvariantCulture)!
            .Replace('.', hasDecimalComma ? ',' : '.'),
        Timestamp time when hasDecimalComma =>
            time.ToDateTimeOffset().ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
        DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
        bool flag => flag ? "true" : "false",
        _ => Csv.Text(
            (cell as TypedText)?.Text ?? $"{cell}", hasDecimalComma ? ';' : ',', cell is TypedText),
    };
}
