using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Primitives;
using Tomada.Settlement.Books;
using Tomada.Settlement.Statements;

namespace Tomada.Cli.Clearing;

/// <summary>
/// <c>tomada company reconcile</c>: compares the company's books with a period.
/// </summary>
internal static class ReconcileCommand
{
    private const string Help =
        """
        Compare your own books with a settlement period.

        It lists charges that are missing from your file, rows that the ledger does not have,
        different amounts and duplicates. It exits with code 1 if there is any difference.

        The file needs an ID column (session or cdr) and an amount column (total or
        amount), or debit and credit columns. Portuguese names work too. Rows with the same ID, such
        as an invoice and its credit note, are added up. Amounts can have a sign, a D or C mark and
        a currency.

        Examples:
          tomada company reconcile 3 december.csv --data aratu
          tomada company reconcile 3 books.csv --data aratu --column id=Charge --column amount=Sum
        """;

    private static readonly Argument<int> s_period = StatementCommand.PeriodArgument();
    private static readonly Argument<FileInfo> s_file =
        new("file") { Description = "Your books, as a CSV or .xlsx file." };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<KeyValuePair<string, string>[]> s_columns = new("--column")
    {
        Description = "A column's name, as KEY=NAME. The keys are id, amount, currency, type, "
            + "mark, debit and credit. Repeatable.",
        CustomParser = result =>
        [
            .. result.Tokens.Select(
                each => OptionValue.Parse(result, BookColumns.Parse, each.Value)),
        ],
    };

    private static readonly Option<DecimalMark?> s_decimal = new("--decimal")
    {
        HelpName = "separator",
        Description = "The decimal separator. Default: detected from the amounts.",
    };

    private static readonly Option<bool> s_json =
        new("--json") { Description = "Print the result as JSON." };

    public static Command Create()
    {
        Command command = new("reconcile", Help)
        {
            s_period, s_file, s_data, s_columns, s_decimal, s_json,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        FileInfo file = parsed.GetRequiredValue(s_file);
        await using Stream saved = Files.OpenSeekable(file, StatementLimits.BooksBytesMax);
        string data = parsed.GetRequiredValue(s_data).FullName;
        using ControlClient control = ControlClient.Open(data);
        Statement statement = await StatementCommand.OpenAsync(
            control, parsed.GetRequiredValue(s_period), null, stop);
        try
        {
            BookColumns columns = new((parsed.GetValue(s_columns) ?? [])
                .GroupBy(each => each.Key)
                .ToDictionary(each => each.Key, each => each.Last().Value, StringComparer.Ordinal));
            BookedRows rows = BooksFile.Read(saved, columns);
            Reconciliation found = await Reconciliation.OfAsync(
                statement, rows, parsed.GetValue(s_decimal), data, int.MaxValue, stop);
            IEnumerable<string> lines = parsed.GetValue(s_json)
                ? [JsonSerializer.Serialize(
                    found.ToAnswer(rows, int.MaxValue), ControlJson.Default.ReconciliationAnswer)]
                : Lines(found, file.Name, rows);
            foreach (string line in lines)
            {
                Console.WriteLine(line);
            }

            return found.IsEqual ? ExitCodes.Passed : ExitCodes.Failed;
        }
        catch (FormatException wrong)
        {
            throw UserException.Usage($"{file}: {wrong.Message}");
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration($"Cannot compare {file}: {failure.Message}");
        }
    }

    internal static IEnumerable<string> Lines(Reconciliation found, string file, BookedRows rows)
    {
        yield return $"Read {Display.Count(rows.Count, "row")} from {file}."
            + (rows.LeftOut.IsEmpty
                ? ""
                : $" Skipped {Display.Count(rows.LeftOutCount, "total")}:");
        foreach (string each in rows.LeftOut)
        {
            yield return $"  {each}";
        }

        if (found.Signs != SignConvention.ChargesPositive)
        {
            yield return found.Signs switch
            {
                SignConvention.PayablesNegative => "Negative amounts are those that you owe.",
                SignConvention.PayablesDebited =>
                    "Debits are amounts that you owe. Credits are shown as negative.",
                _ => "Debits are amounts that you are owed. Credits are shown as negative.",
            };
        }

        foreach (string each in Part($"Missing from {file}", found.Missing, Describe)
            .Concat(Part("Not on the ledger in this period", found.Unknown, booked =>
                $"line {booked.Line}: {booked.Id}  {booked.Amount}"))
            .Concat(Part("Different amount", found.Other, other =>
                $"line {other.Booked.Line}: {other.Booked.Id}\n    {other.Booked.Amount} in the "
                + $"file, {other.Owed} on the ledger"))
            .Concat(Part("Booked twice", found.Repeated, booked =>
                $"line {booked.Line}: {booked.Id}  {booked.Amount}")))
        {
            yield return each;
        }

        foreach (BooksTotal total in found.Totals)
        {
            yield return $"{file} has {total.Books}"
                + Step(" + missing ", total.Missing) + Step(" - not on the ledger ", total.Unknown)
                + Step(" + differences ", total.Other) + Step(" - booked twice ", total.Repeated)
                + $" = {total.Ledger} on the ledger";
        }

        yield return found.IsEqual ? "The books match the ledger." : "The books do not match.";
    }

    private static string Describe(MissingCharge missing)
    {
        LedgerLine line = missing.Line;
        return $"{line.Id}\n    {Display.Time(line.Time)}: {line.Debtor} owes {line.Creditor} "
            + line.Total + (line.IsCreditNote ? " (credit note)" : "");
    }

    private static string Step(string what, Money money) =>
        money.Amount == 0 ? "" : FormattableString.Invariant($"{what}{Display.Units(money)}");

    private static IEnumerable<string> Part<T>(
        string what, ImmutableArray<T> found, Func<T, string> tell) => found.IsEmpty
            ? []
            : found.Select(each => $"  {tell(each)}").Prepend(
                string.Create(CultureInfo.InvariantCulture, $"{what} ({found.Length}):"));
}
