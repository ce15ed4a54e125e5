namespace Tomada.Settlement.Spreadsheets;

/// <summary>The file formats that a spreadsheet opens.</summary>
public enum SheetFormat
{
    Csv,
    Xlsx,
}

/// <summary>How to write a table.</summary>
/// <param name="Format">The file format.</param>
/// <param name="HasDecimalComma">Whether CSV has decimal commas and semicolons.</param>
/// <param name="HasByteOrderMark">Whether CSV with decimal points begins with that mark too.
/// </param>
public readonly record struct SheetForm(
    SheetFormat Format, bool HasDecimalComma = false, bool HasByteOrderMark = false)
{
    public string Extension => Format == SheetFormat.Xlsx ? ".xlsx" : ".csv";
}

/// <summary>
/// Streams tables to a file that people open in a spreadsheet. A cell is null, text, a number, a
/// flag, a date, a time or an amount of money. Text never runs as a formula.
/// </summary>
public abstract class SheetWriter : IAsyncDisposable
{
    /// <summary>Begins a file. The stream stays open.</summary>
    public static async Task<SheetWriter> CreateAsync(
        SheetForm form, Stream to, CancellationToken stop) =>
        form.Format == SheetFormat.Xlsx
            ? new XlsxBook(await SpreadCheetah.Spreadsheet.CreateNewAsync(to, null, stop))
            : new CsvSheet(form, to);

    /// <summary>Writes a file with one table.</summary>
    /// <exception cref="Common.UserException">A workbook cannot hold so many rows.</exception>
    public static async Task WriteAsync(
        SheetForm form, Stream to, string[] columns, IAsyncEnumerable<object?[]> rows,
        CancellationToken stop)
    {
        await using SheetWriter writer = await CreateAsync(form, to, stop);
        await writer.StartAsync("Lines", columns, stop);
        await foreach (object?[] row in rows.WithCancellation(stop))
        {
            await writer.AddAsync(row, stop);
        }

        await writer.FinishAsync(stop);
    }

    /// <summary>Begins a table. Only a workbook can have several.</summary>
    public abstract ValueTask StartAsync(string name, string[] columns, CancellationToken stop);

    public abstract ValueTask AddAsync(object?[] row, CancellationToken stop);

    public abstract ValueTask FinishAsync(CancellationToken stop);

    public abstract ValueTask DisposeAsync();
}
