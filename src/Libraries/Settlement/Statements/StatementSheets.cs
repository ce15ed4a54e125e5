using Tomada.Settlement.Spreadsheets;

namespace Tomada.Settlement.Statements;

/// <summary>Writes all tables of a statement as a workbook, or one of them as CSV.</summary>
internal sealed class StatementSheets(
    Statement statement, StatementOptions options, SheetWriter file) : IStatementFile
{
    private bool IsBook => options.Format == StatementFormat.Xlsx;

    public static async Task<StatementSheets> CreateAsync(
        Statement statement, StatementOptions options, Stream to, CancellationToken stop)
    {
        SheetForm form = new(
            options.Format == StatementFormat.Xlsx ? SheetFormat.Xlsx : SheetFormat.Csv,
            options.HasDecimalComma);
        StatementSheets sheets =
            new(statement, options, await SheetWriter.CreateAsync(form, to, stop));
        if (sheets.Has(StatementReport.Lines))
        {
            await sheets.AddAsync("Lines", new(StatementTables.LineColumns, []), stop);
        }

        return sheets;
    }

    public ValueTask WriteAsync(StatementLine line, CancellationToken stop) =>
        Has(StatementReport.Lines)
            ? file.AddAsync(StatementTables.Row(statement, line), stop)
            : ValueTask.CompletedTask;

    public async ValueTask EndAsync(CancellationToken stop)
    {
        if (Has(StatementReport.Totals))
        {
            await AddAsync("Totals", StatementTables.Totals(statement, options), stop);
        }

        if (Has(StatementReport.Advice) && statement.HasAdvice)
        {
            await AddAsync("Advice", StatementTables.Advice(statement, options), stop);
        }

        if (IsBook)
        {
            await AddAsync("About", StatementTables.About(statement), stop);
        }
        else if (Has(StatementReport.Lines))
        {
            foreach (StatementTotal total in statement.Totals.Values)
            {
                await file.AddAsync(StatementTables.Row(statement, total), stop);
            }
        }

        await file.FinishAsync(stop);
    }

    public ValueTask DisposeAsync() => file.DisposeAsync();

    private bool Has(StatementReport report) => IsBook || options.Report == report;

    private async Task AddAsync(string name, StatementTable table, CancellationToken stop)
    {
        await file.StartAsync(name, table.Columns, stop);
        foreach (object?[] row in table.Rows)
        {
            await file.AddAsync(row, stop);
        }
    }
}
