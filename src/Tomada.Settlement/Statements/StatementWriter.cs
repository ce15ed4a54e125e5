namespace Tomada.Settlement.Statements;

/// <summary>The file formats of a statement.</summary>
public enum StatementFormat
{
    Csv,
    Json,
    Parquet,
}

/// <summary>Writes a statement as a file.</summary>
public static class StatementWriter
{
    /// <summary>Writes all of it; fails when the sums are not the ledger's.</summary>
    public static async Task WriteAsync(
        Statement statement, StatementFormat format, Stream to, CancellationToken stop)
    {
        await using IStatementFile file = format switch
        {
            StatementFormat.Json => new StatementJson(statement, to),
            StatementFormat.Parquet => await StatementParquet.CreateAsync(statement, to, stop),
            _ => new StatementCsv(statement, to),
        };
        await foreach (StatementLine line in statement.LinesAsync(stop))
        {
            await file.WriteAsync(line, stop);
        }

        statement.RequireWhole();
        await file.EndAsync(statement.Totals.Values, stop);
    }
}
