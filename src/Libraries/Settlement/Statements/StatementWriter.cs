using System.Collections.Immutable;
using Tomada.Common;

namespace Tomada.Settlement.Statements;

/// <summary>The file formats of a statement.</summary>
public enum StatementFormat
{
    Csv,
    Json,
    Parquet,
    Xlsx,
}

/// <summary>The tables of a statement. A CSV file has one, and JSON and .xlsx have all.</summary>
public enum StatementReport
{
    /// <summary>One row for each claim.</summary>
    Lines,

    /// <summary>The totals for each partner and tax rate.</summary>
    Totals,

    /// <summary>The remittance advice.</summary>
    Advice,
}

/// <summary>How to write a statement.</summary>
/// <param name="Format">The file format.</param>
/// <param name="Network">The network's ID, for payment references.</param>
public sealed record StatementOptions(StatementFormat Format, string Network)
{
    public StatementReport Report { get; init; }

    /// <summary>Whether CSV has decimal commas and semicolons.</summary>
    public bool HasDecimalComma { get; init; }

    /// <summary>The companies' names by their IDs.</summary>
    public IReadOnlyDictionary<string, string> Names { get; init; } =
        ImmutableDictionary<string, string>.Empty;
}

/// <summary>Writes a statement as a file.</summary>
public static class StatementWriter
{
    /// <summary>Reads and writes the whole statement.</summary>
    /// <exception cref="UserException">The options do not fit the statement, or its lines do not
    /// add up to the ledger's positions.</exception>
    public static async Task WriteAsync(
        Statement statement, StatementOptions options, Stream to, CancellationToken stop)
    {
        Check(statement, options);
        await using IStatementFile file = options.Format switch
        {
            StatementFormat.Json => new StatementJson(statement, options, to),
            StatementFormat.Parquet => await StatementParquet.CreateAsync(statement, to, stop),
            _ => await StatementSheets.CreateAsync(statement, options, to, stop),
        };
        await foreach (StatementLine line in statement.LinesAsync(stop))
        {
            await file.WriteAsync(line, stop);
        }

        statement.RequireWhole();
        await file.EndAsync(stop);
    }

    private static void Check(Statement statement, StatementOptions options)
    {
        if (options is { Format: StatementFormat.Parquet, Report: not StatementReport.Lines })
        {
            throw UserException.Usage(
                "a Parquet statement has only the lines; use csv, json or xlsx");
        }

        if (options.Report != StatementReport.Advice || statement.HasAdvice)
        {
            return;
        }

        if (statement.IsOutside)
        {
            throw UserException.Failed(
                "roaming partners have no remittance advice; export the lines or the totals");
        }

        throw statement.Range.IsAll
            ? UserException.Failed(
                $"period {statement.Period.Number} has no remittance advice yet, because it is not "
                + "closed; export the advice after the period closes")
            : UserException.Usage(
                "a remittance advice covers one whole period; give its number and no date range");
    }
}
