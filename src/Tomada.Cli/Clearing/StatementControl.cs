using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Staff;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Clearing;

/// <summary>
/// The control API's part for statements as files: what <c>tomada company statement</c> writes.
/// </summary>
internal static class StatementControl
{
    private const int BufferBytes = 64 * 1024;

    /// <param name="control">The control API.</param>
    /// <param name="data">The node's data directory.</param>
    public static void Map(IEndpointRouteBuilder control, string data) => control.MapGet(
        "/statements/{period:int}/file",
        (int period, string? format, CancellationToken stop) =>
            AnswerAsync(data, period, format ?? "csv", stop)).Needs(StaffRole.Look);

    private static async Task<IResult> AnswerAsync(
        string data, int period, string name, CancellationToken stop)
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
                "format is csv, json or parquet", statusCode: StatusCodes.Status400BadRequest);
        }

        // Whole before the first byte leaves: a statement whose sums are wrong is none.
        FileStream whole = new(Path.GetTempFileName(), new FileStreamOptions
        {
            Mode = FileMode.Open,
            Access = FileAccess.ReadWrite,
            Options = FileOptions.DeleteOnClose | FileOptions.Asynchronous,
            BufferSize = BufferBytes,
        });
        try
        {
            using ControlClient node = ControlClient.Open(data);
            Statement statement = await StatementCommand.OpenAsync(node, period, null, stop);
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
