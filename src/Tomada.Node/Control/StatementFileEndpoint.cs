using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using Tomada.Common;
using Tomada.Node.Control.Staff;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Control;

/// <summary>Serves a statement as the file that <c>tomada company statement</c> writes.</summary>
internal static class StatementFileEndpoint
{
    private const int BufferBytes = 64 * 1024;

    public static void MapStatementFile(this IEndpointRouteBuilder control, NodeStatus status) =>
        control.MapGet(
            "/statements/{period:int}/file",
            (int period, string? format, CancellationToken stop) =>
                AnswerAsync(status, period, format ?? "csv", stop)).Needs(StaffRole.Look);

    private static async Task<JsonElement> ReadPageAsync(
        NodeStatus status, int period, long? before, CancellationToken stop)
    {
        IResult page = await MoneyControl.ReadAsync(
            status,
            history => status.Proofs is { } proofs
                ? MoneyStatements.Answer(
                    history, proofs, status.Company, period, before ?? long.MaxValue)
                : ControlApi.NotFormed(),
            stop);
        return page is FileContentHttpResult json
            ? JsonElement.Parse(json.FileContents.Span)
            : throw UserException.Failed(((ProblemHttpResult)page).ProblemDetails.Detail!);
    }

    private static async Task<IResult> AnswerAsync(
        NodeStatus status, int period, string name, CancellationToken stop)
    {
        (StatementFormat Format, string Type)? form = name switch
        {
            "csv" => (StatementFormat.Csv, "text/csv"),
            "json" => (StatementFormat.Json, "application/json"),
            "parquet" => (StatementFormat.Parquet, "application/vnd.apache.parquet"),
            _ => null,
        };
        if (form is not var (format, type))
        {
            return TypedResults.Problem(
                $"Unknown format '{name}'. Use csv, json or parquet.",
                statusCode: StatusCodes.Status400BadRequest);
        }

        // The totals are checked after the last line, so nothing is sent before that.
        FileStream whole = new(Path.GetTempFileName(), new FileStreamOptions
        {
            Mode = FileMode.Open,
            Access = FileAccess.ReadWrite,
            Options = FileOptions.DeleteOnClose | FileOptions.Asynchronous,
            BufferSize = BufferBytes,
        });
        try
        {
            Statement statement = await Statement.OpenAsync(
                (before, stopped) => ReadPageAsync(status, period, before, stopped), stop);
            await StatementWriter.WriteAsync(statement, format, whole, stop);
            whole.Position = 0;
            return TypedResults.Stream(
                whole,
                type,
                string.Create(
                    CultureInfo.InvariantCulture, $"{statement.Company}-{period}.{name}"));
        }
        catch (Exception failed)
        {
            await whole.DisposeAsync();
            if (failed is not UserException refused)
            {
                throw;
            }

            return TypedResults.Problem(
                refused.Message, statusCode: StatusCodes.Status409Conflict);
        }
    }
}
