using System.CommandLine;
using System.Globalization;
using NodaTime;
using NodaTime.Text;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Books;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company statement</c>: exports a period or a date range for the company's books.
/// </summary>
internal static class StatementCommand
{
    private const string Help =
        """
        Export a settlement period as a spreadsheet, CSV, JSON or Parquet.

        The statement has a line for each CDR, penalty, fee and credit that the period netted for
        your company, with the log entry that proves it. The command fails if the totals differ
        from the ledger's. You can also export the open period, or a date range across periods.

        An .xlsx or JSON file also has the totals for each partner and tax rate, and a remittance
        advice that shows which open items each payment clears. For CSV, choose one with --report.

        Examples:
          tomada company statement 3 --data aratu --out december.xlsx
          tomada company statement 3 --data aratu --report totals --decimal comma
          tomada company statement --from 2026-12-01 --until 2027-01-01 --data aratu
        """;

    private static readonly Argument<int> s_period = new("period")
    {
        Description = "The number of the settlement period. With --from, omit it for all periods.",
        Arity = ArgumentArity.ZeroOrOne,
        CustomParser = result => OptionValue.Parse(result, ParsePeriod),
    };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<StatementFormat?> s_format = new("--format")
    {
        Description = "The file format. Default: the extension of --out, or else csv.",
    };

    private static readonly Option<FileInfo?> s_out =
        new("--out") { Description = "The file to write. Default: standard output." };

    private static readonly Option<CompanyId?> s_company = new("--company")
    {
        Description = "Export this company's statement. Default: your own.",
        CustomParser = result => OptionValue.Parse<CompanyId?>(result, x => CompanyId.Parse(x)),
    };

    private static readonly Option<StatementReport> s_report = new("--report")
    {
        Description = "The table to write as CSV. Default: lines.",
    };

    private static readonly Option<DecimalMark?> s_decimal = new SheetOptions().Decimal;

    private static readonly Option<string?> s_from = new("--from")
    {
        HelpName = "date",
        Description = "Only lines at or after this date or ISO 8601 time.",
    };

    private static readonly Option<string?> s_until = new("--until")
    {
        HelpName = "date",
        Description = "Only lines before this date or ISO 8601 time.",
    };

    private static readonly Option<string?> s_zone = new("--time-zone")
    {
        HelpName = "zone",
        Description = "The time zone of the dates, such as America/Bahia. Default: UTC.",
    };

    public static Command Create()
    {
        Command command = new("statement", Help)
        {
            s_period, s_data, s_format, s_out, s_company, s_report, s_decimal, s_from, s_until,
            s_zone,
        };
        command.SetAction(RunAsync);
        return command;
    }

    /// <summary>A settlement period by its number.</summary>
    internal static Argument<int> PeriodArgument() => new("period")
    {
        Description = "The number of the settlement period.",
        CustomParser = result => OptionValue.Parse(result, ParsePeriod),
    };

    /// <exception cref="FormatException">The text is not a period number.</exception>
    internal static int ParsePeriod(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            && number is >= 1 and <= LedgerLimits.PeriodMax
            ? number
            : throw new FormatException(
                $"'{text}' is not a period; use a number from 1 to {LedgerLimits.PeriodMax}.");

    internal static Task<Statement> OpenAsync(
        ControlClient control, int period, CompanyId? company, CancellationToken stop) =>
        Statement.OpenAsync(
            (before, stopped) => control.StatementAsync(period, company, before, stopped), stop);

    /// <summary>Reads the options for a date range. A date means the start of that day.</summary>
    internal static DateRange ParseRange(string? from, string? until, string? zone)
    {
        DateTimeZone local = ZoneData.Of(LocalClock.Version).GetZoneOrNull(zone ?? "UTC")
            ?? throw Usage($"--time-zone: '{zone}' is unknown; use a name such as America/Bahia");
        DateRange range = new(Parse("--from", from), Parse("--until", until));
        return range.IsEmpty
            ? throw Usage($"--until {until} is not after --from {from}; give a later date")
            : range;

        Timestamp? Parse(string option, string? text)
        {
            if (text is null)
            {
                return null;
            }

            if (LocalDatePattern.Iso.Parse(text) is { Success: true, Value.Year: > 1970 } day)
            {
                return new(local.AtStartOfDay(day.Value).ToInstant().ToUnixTimeMilliseconds());
            }

            try
            {
                return Timestamp.Parse(text);
            }
            catch (FormatException)
            {
                throw Usage(
                    $"{option}: '{text}' is not a date; write 2026-12-01 or 2026-12-01T03:00:00Z");
            }
        }
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        FileInfo? to = parsed.GetValue(s_out) is { Name: not "-" } named ? named : null;
        StatementFormat format = parsed.GetValue(s_format) ?? FormatOf(to);
        if (format is StatementFormat.Parquet or StatementFormat.Xlsx && to is null)
        {
            throw Usage("xlsx and parquet are binary formats; name a file with --out");
        }

        DateRange range =
            ParseRange(parsed.GetValue(s_from), parsed.GetValue(s_until), parsed.GetValue(s_zone));
        int period = parsed.GetValue(s_period);
        if (period == 0 && range.From is null)
        {
            throw Usage("no period was given; give its number, or a date range with --from");
        }

        using ControlClient control = parsed.OpenControl(s_data);
        await (period == 0 ? OutsideNote.WarnAsync(control, stop) : Task.CompletedTask);
        NetworkAnswer network = await control.NetworkAsync(stop);
        SortedDictionary<string, string> names = network.Names;
        StatusAnswer status = await control.StatusAsync(stop);
        CompanyId company = parsed.GetValue(s_company) ?? CompanyId.Parse(status.Company);
        StatementFileTotal[]? totals = null;
        StatementOptions options = new(format, status.Network!)
        {
            Report = parsed.GetValue(s_report),
            HasDecimalComma = parsed.GetValue(s_decimal) == DecimalMark.Comma,
            Names = names,
        };
        if (to is null)
        {
            await using Stream screen = Console.OpenStandardOutput();
            await WriteAsync(screen);
            return ExitCodes.Passed;
        }

        await AtomicFile.WriteAsync(to, WriteAsync);
        Print(totals!, options, to, new CompanyNames(names)[company]);
        return ExitCodes.Passed;

        async Task WriteAsync(Stream file)
        {
            // The node's file would lack the name of a former member that is still connected.
            totals = company.Value == status.Company
                && !network.Parties.Any(each => names.ContainsKey(each.Company))
                ? await control.TryDownloadStatementAsync(
                    period > 0 ? period : null, QueryOf(options, range), file, stop)
                : null;
            if (totals is null)
            {
                // This gives each error its exit code.
                Statement statement = await OpenAsync(control, period, range, company, stop);
                await StatementWriter.WriteAsync(statement, options, file, stop);
                totals = [.. statement.FileTotals];
            }
        }
    }

    private static string QueryOf(StatementOptions options, DateRange range) =>
        $"format={options.Format}&report={options.Report}".ToLowerInvariant()
        + (options.HasDecimalComma ? "&decimal=comma" : "")
        + (range.From is { } from ? $"&from={from}" : "")
        + (range.Until is { } until ? $"&until={until}" : "");

    private static async Task<Statement> OpenAsync(
        ControlClient control, int period, DateRange range, CompanyId? company,
        CancellationToken stop)
    {
        int last = period > 0 ? period : (await control.MoneyAsync(stop)).Period;
        return await Statement.OpenAsync(
            (before, stopped) => period > 0
                ? control.StatementAsync(last, company, before, stopped)
                : control.StatementSinceAsync(last, range.From!.Value, company, before, stopped),
            range,
            stop);
    }

    private static void Print(
        StatementFileTotal[] totals, StatementOptions options, FileInfo to, string company)
    {
        string lines = Display.Count(totals.Sum(each => each.Lines), "line");
        Console.WriteLine(options switch
        {
            { Format: StatementFormat.Csv, Report: StatementReport.Totals } =>
                $"Wrote the totals of {lines} to {to}.",
            { Format: StatementFormat.Csv, Report: StatementReport.Advice } =>
                $"Wrote the remittance advice for {lines} to {to}.",
            _ => $"Wrote {lines} to {to}.",
        });
        foreach (StatementFileTotal each in totals)
        {
            Console.WriteLine(each.Position.Amount < 0
                ? $"  {company} owes {-each.Position}"
                : $"  {company} is owed {each.Position}");
        }
    }

    private static StatementFormat FormatOf(FileInfo? file) =>
        file?.Extension.ToUpperInvariant() switch
        {
            ".JSON" => StatementFormat.Json,
            ".PARQUET" => StatementFormat.Parquet,
            ".XLSX" => StatementFormat.Xlsx,
            ".ODS" => throw Usage($"cannot write {file.Name}; use a name that ends in .xlsx"),
            _ => StatementFormat.Csv,
        };

    private static UserException Usage(string message) => new(ExitCodes.Usage, message);
}
