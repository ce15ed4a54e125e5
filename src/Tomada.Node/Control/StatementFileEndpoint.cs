using Tomada.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Control;

/// <summary>Serves a statement as the file that <c>tomada company statement</c> writes.</summary>
internal static class StatementFileEndpoint
{
    private const int BufferBytes = 64 * 1024;

    private static readonly ControlParameter s_format =
        new("format", typeof(string), "`csv`, `json` or `parquet`. Default: `csv`.");

    private static readonly Dictionary<string, (StatementFormat Format, string Type)> s_formats =
        new(StringComparer.Ordinal)
        {
            ["csv"] = (StatementFormat.Csv, "text/csv"),
            ["json"] = (StatementFormat.Json, "application/json"),
            ["parquet"] = (StatementFormat.Parquet, "application/vnd.apache.parquet"),
        };

    public static void MapStatementFile(this ControlRoutes routes, NodeStatus status) => routes.Map(
        HttpMethods.Get,
        new("/statements/{period:int}/file", "getStatementFile", StaffRole.Look,
            "Download this company's statement for a settlement period.",
            StatementEndpoints.PeriodNumber, s_format),
        new ControlBodies(null, typeof(string), [.. s_formats.Values.Select(each => each.Type)]),
        context => SendAsync(context, status));

    private static async Task SendAsync(HttpContext context, NodeStatus status)
    {
        int period = (int)StatementEndpoints.PeriodNumber.Number(context)!;
        string name = s_format.Text(context) ?? "csv";
        if (!s_formats.TryGetValue(name, out (StatementFormat Format, string Type) format))
        {
            throw ControlProblem.Invalid("format", name, "csv, json or parquet");
        }

        // The totals are checked after the last line, so nothing is sent before that.
        await using FileStream file = new(Path.GetTempFileName(), new FileStreamOptions
        {
            Mode = FileMode.Open,
            Access = FileAccess.ReadWrite,
            Options = FileOptions.DeleteOnClose | FileOptions.Asynchronous,
            BufferSize = BufferBytes,
        });
        try
        {
            Statement statement = await Statement.OpenAsync(
                (before, stop) =>
                    StatementEndpoints.ReadPageAsync(status, status.Company, period, before, stop),
                context.RequestAborted);
            await StatementWriter.WriteAsync(
                statement, format.Format, file, context.RequestAborted);
        }
        catch (Exception failed) when (failed is UserException or ControlProblemException)
        {
            throw new ControlProblemException(StatusCodes.Status409Conflict, failed.Message);
        }

        file.Position = 0;
        await TypedResults.Stream(file, format.Type, $"{status.Company}-{period}.{name}")
            .ExecuteAsync(context);
    }
}
