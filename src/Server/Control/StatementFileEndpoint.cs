using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Outside;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Statements;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Control;

/// <summary>Serves the files of <c>tomada company statement</c>, and their totals.</summary>
internal sealed class StatementFileEndpoint(
    LedgerClient ledger, StatementPages statements, NodeStore store, OutsideAccounts outside)
{
    private static readonly ControlParameter s_format =
        new("format", typeof(string), "`csv`, `xlsx`, `json` or `parquet`. Default: `csv`.");

    private static readonly ControlParameter s_report = new(
        "report", typeof(string),
        "The table of a CSV file: `lines`, `totals` or `advice`. Default: `lines`.");

    private static readonly ControlParameter s_from =
        new("from", typeof(string), "Only lines at or after this RFC 3339 time.");

    private static readonly ControlParameter s_until =
        new("until", typeof(string), "Only lines before this RFC 3339 time.");

    private static readonly Dictionary<StatementFormat, string> s_types = new()
    {
        [StatementFormat.Csv] = "text/csv",
        [StatementFormat.Json] = "application/json",
        [StatementFormat.Parquet] = "application/vnd.apache.parquet",
        [StatementFormat.Xlsx] = SheetDownload.XlsxType,
    };

    public string DataDirectory => store.DataDirectory;

    public static void Map(ControlRoutes routes, Func<StatementFileEndpoint> self)
    {
        ControlParameter period = StatementEndpoints.PeriodNumber;
        ControlBodies bodies = new(null, typeof(string), [.. s_types.Values]);
        routes.Map(
            HttpMethods.Get,
            new("/statements/{period:int}/file", "getStatementFile", StaffRole.Look,
                "Download this company's statement for a settlement period.",
                period, s_format, s_report, SheetDownload.Decimal, s_from, s_until),
            bodies,
            context => self().SendAsync(context, (int)period.Number(context)!));
        routes.Map(
            HttpMethods.Get,
            new("/statement-file", "getStatementFileByDate", StaffRole.Look,
                "Download this company's statement for a date range. `from` is required.",
                s_from, s_until, s_format, s_report, SheetDownload.Decimal),
            bodies,
            context => self().SendAsync(context, period: null));
        routes.Get(
            new("/statements/{period:int}/summary", "getStatementSummary", StaffRole.Look,
                "Get this company's totals and remittance advice for a settlement period.", period),
            context =>
                self().SummarizeAsync((int)period.Number(context)!, context.RequestAborted));
    }

    internal Task<Statement> OpenAsync(int period, CancellationToken stop) => statements.OpenAsync(
        StatementEndpoints.RequireOnLedger(ledger.State, period), since: null, range: default,
        stop);

    internal static ControlProblemException Conflict(Exception failed) => new(
        StatusCodes.Status409Conflict, failed.Message,
        (failed as ControlProblemException)?.Portuguese);

    private async Task<StatementSummaryAnswer> SummarizeAsync(int period, CancellationToken stop)
    {
        try
        {
            Statement statement = BillMonth.OfNumber(ledger.State, period) is { } month
                ? await outside.OpenStatementAsync(month, range: default, stop)
                : await statements.OpenSumsAsync(period, stop);
            await statement.LinesAsync(stop).CountAsync(stop);
            statement.RequireWhole();
            return new StatementSummaryAnswer(
                statement.Partners.List(),
                RemittanceAdvice.Of(statement, ledger.State.Network.ToString()));
        }
        catch (UserException failed)
        {
            throw Conflict(failed);
        }
    }

    private async Task SendAsync(HttpContext context, int? period)
    {
        LedgerState state = ledger.State;
        StatementOptions options =
            new(s_format.Choice<StatementFormat>(context) ?? default, state.Network.ToString())
            {
                Report = s_report.Choice<StatementReport>(context) ?? default,
                HasDecimalComma = SheetDownload.HasDecimalComma(context),
                Names = state.Members.Values.ToDictionary(x => x.Company.Value, x => x.Name),
            };
        DateRange range = RangeOf(context, needsStart: period is null);
        int last = period ?? state.Periods.Keys.Last();
        Timestamp? since = period is null ? range.From : null;

        // The totals are checked after the last line, so nothing is sent before that.
        await using FileStream file = PrivateFiles.CreateTemporary(store.DataDirectory);
        try
        {
            Statement statement = BillMonth.OfNumber(state, last) is { } month
                ? await outside.OpenStatementAsync(month, range, context.RequestAborted)
                : await statements.OpenAsync(last, since, range, context.RequestAborted);
            await StatementWriter.WriteAsync(statement, options, file, context.RequestAborted);
            context.Response.Headers[StatementFileTotal.Header] =
                StatementFileTotal.Format(statement.FileTotals);
        }
        catch (Exception failed)
            when (failed is UserException or ControlProblemException or IOException)
        {
            throw Conflict(failed);
        }

        file.Position = 0;
        string report = options.Report == StatementReport.Lines ? "" : $"-{options.Report}";
        string name = $"{ledger.Self}-{(object?)period ?? $"{since}"[..10]}{report}";
        await TypedResults
            .Stream(file, s_types[options.Format], $"{name}.{options.Format}".ToLowerInvariant())
            .ExecuteAsync(context);
    }

    private static DateRange RangeOf(HttpContext context, bool needsStart)
    {
        DateRange range = new(
            s_from.Parse(context, Timestamp.Parse, StatementEndpoints.TimeForm),
            s_until.Parse(context, Timestamp.Parse, StatementEndpoints.TimeForm));
        if (needsStart && range.From is null)
        {
            throw ControlProblem.Invalid("from", "", StatementEndpoints.TimeForm, "uma data");
        }

        return range.IsEmpty
            ? throw ControlProblem.Invalid(
                "until", $"{range.Until}", $"a time after {range.From}", "uma data após o início")
            : range;
    }
}
