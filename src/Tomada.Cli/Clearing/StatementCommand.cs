using System.CommandLine;
using System.Globalization;
using Tomada.Api.Control;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company statement</c>: a period line by line, with totals that are the ledger's.
/// </summary>
internal static class StatementCommand
{
    private const string Help =
        """
        Export a settlement period as CSV, JSON or Parquet.

        The statement has a line for each CDR, penalty, fee and credit that the period netted for
        your company, with the log entry that proves it. The command fails if the totals differ
        from the ledger's. You can also export the open period.

        Examples:
          tomada company statement 3 --data aratu
          tomada company statement 3 --data aratu --out december.csv
          tomada company statement 3 --data aratu --out december.parquet
        """;

    private static readonly Argument<int> s_period = PeriodArgument();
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

    public static Command Create()
    {
        Command command = new("statement", Help) { s_period, s_data, s_format, s_out, s_company };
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

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        FileInfo? to = parsed.GetValue(s_out);
        StatementFormat format = parsed.GetValue(s_format) ?? FormatOf(to);
        if (format == StatementFormat.Parquet && to is null)
        {
            throw new UserException(
                ExitCodes.Usage, "Parquet is a binary format; name a file with --out");
        }

        using ControlClient control = ControlClient.Open(parsed.GetRequiredValue(s_data).FullName);
        Statement statement = await OpenAsync(
            control, parsed.GetRequiredValue(s_period), parsed.GetValue(s_company), stop);
        if (to is null)
        {
            await using Stream screen = Console.OpenStandardOutput();
            await StatementWriter.WriteAsync(statement, format, screen, stop);
            return ExitCodes.Passed;
        }

        await AtomicFile.WriteAsync(
            to, file => StatementWriter.WriteAsync(statement, format, file, stop));
        int lines = statement.Totals.Values.Sum(each => each.Lines);
        Console.WriteLine($"Wrote {Display.Count(lines, "line")} to {to}.");
        CompanyNames names = new((await control.NetworkAsync(stop)).Names);
        foreach (StatementTotal each in statement.Totals.Values)
        {
            Console.WriteLine(each.Position.Amount < 0
                ? $"  {names[statement.Company]} owes {-each.Position}"
                : $"  {names[statement.Company]} is owed {each.Position}");
        }

        return ExitCodes.Passed;
    }

    internal static Task<Statement> OpenAsync(
        ControlClient control, int period, CompanyId? company, CancellationToken stop) =>
        Statement.OpenAsync(
            (before, stopped) => control.StatementAsync(period, company, before, stopped), stop);

    private static StatementFormat FormatOf(FileInfo? file) =>
        file?.Extension.ToUpperInvariant() switch
        {
            ".JSON" => StatementFormat.Json,
            ".PARQUET" => StatementFormat.Parquet,
            _ => StatementFormat.Csv,
        };
}
