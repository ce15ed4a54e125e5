using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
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
    /// <summary>How many skipped rows are shown, so that the reader can check them.</summary>
    private const int SumsShown = 10;

    private const string Help =
        """
        Compare your own books with a settlement period.

        It lists charges that are missing from your file, rows that the ledger does not have,
        different amounts and duplicates. It exits with code 1 if there is any difference.

        The file is CSV with one row for each session. It needs an ID column (session or cdr) and
        an amount column (total or amount), and can have a currency column. Portuguese names work
        too. If some amounts are negative, those are the ones that you owe.

        Examples:
          tomada company reconcile 3 december.csv --data aratu
          tomada company reconcile 3 books.csv --data aratu --column id=Charge --column amount=Sum
        """;

    /// <summary>Largest amount of a row: a million of them still have a sum.</summary>
    private const decimal AmountMax = 1_000_000_000;

    private static readonly Argument<int> s_period = StatementCommand.PeriodArgument();
    private static readonly Argument<FileInfo> s_file =
        new("file") { Description = "Your books, as a CSV file." };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<KeyValuePair<string, string>[]> s_columns = new("--column")
    {
        Description = "The name of a column: id=NAME, amount=NAME or currency=NAME. Repeatable.",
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

    public static Command Create()
    {
        Command command = new("reconcile", Help)
        {
            s_period, s_file, s_data, s_columns, s_decimal,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        FileInfo file = parsed.GetRequiredValue(s_file);
        byte[] saved = Files.ReadAll(file, BooksFile.BytesMax);
        using ControlClient control = ControlClient.Open(parsed.GetRequiredValue(s_data).FullName);
        Statement statement = await StatementCommand.OpenAsync(
            control, parsed.GetRequiredValue(s_period), null, stop);
        List<StatementLine> ledger = [];
        await foreach (StatementLine line in statement.LinesAsync(stop))
        {
            ledger.Add(line);
        }

        statement.RequireWhole();
        try
        {
            BookColumns columns = new((parsed.GetValue(s_columns) ?? [])
                .GroupBy(each => each.Key)
                .ToDictionary(each => each.Key, each => each.Last().Value, StringComparer.Ordinal));
            BookedRows rows = BooksFile.Read(saved, columns);
            Reconciliation found =
                Compare(ledger, rows.Rows, statement.Company, parsed.GetValue(s_decimal));
            foreach (string line in Lines(found, file.Name, rows))
            {
                Console.WriteLine(line);
            }

            return found.IsEqual ? ExitCodes.Passed : ExitCodes.Failed;
        }
        catch (FormatException wrong)
        {
            throw new UserException(ExitCodes.Usage, $"{file}: {wrong.Message}");
        }
    }

    /// <summary>
    /// Compares the two. Sessions at the company's own EVSEs move no money, so they are skipped.
    /// </summary>
    /// <exception cref="FormatException">A row cannot be read.</exception>
    internal static Reconciliation Compare(
        IReadOnlyList<StatementLine> ledger,
        ImmutableArray<BookedRow> rows,
        CompanyId company,
        DecimalMark? mark)
    {
        AmountReader amounts = mark is { } given ? new(given) : AmountReader.For(rows);
        Dictionary<string, StatementLine> known =
            ledger.ToDictionary(each => each.Id, StringComparer.Ordinal);
        Currency[] currencies = [.. ledger.Select(each => each.Total.Currency).Distinct()];
        BookedClaim[] books =
        [
            .. from row in rows
               let id = row.Id.ToLowerInvariant()
               let line = known.GetValueOrDefault(id)
               where line is null || line.Debtor != line.Creditor
               select new BookedClaim(
                   row.Line, id, MoneyOf(row, amounts.Read(row), line, currencies)),
        ];
        return Reconciliation.Of(
            ledger.Where(each => each.Debtor != each.Creditor),
            books,
            books.Any(each => each.Amount.Amount < 0) ? company : null);
    }

    internal static IEnumerable<string> Lines(Reconciliation found, string file, BookedRows rows)
    {
        yield return $"Read {Display.Count(rows.Rows.Length, "row")} from {file}."
            + (rows.LeftOut.IsEmpty
                ? ""
                : $" Skipped {Display.Count(rows.LeftOut.Length, "total row")}:");
        foreach (string each in rows.LeftOut.Take(SumsShown))
        {
            yield return $"  {each}";
        }

        foreach (string each in Part($"Missing from {file}", found.Missing, line =>
            $"{line.Id}\n    {Display.Time(line.Time)}: {line.Debtor} owes {line.Creditor} "
            + $"{line.Total}")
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

    private static string Step(string what, Money money) =>
        money.Amount == 0 ? "" : what + StatementCsv.Plain(money);

    private static IEnumerable<string> Part<T>(
        string what, ImmutableArray<T> found, Func<T, string> tell) => found.IsEmpty
            ? []
            : found.Select(each => $"  {tell(each)}").Prepend(
                string.Create(CultureInfo.InvariantCulture, $"{what} ({found.Length}):"));

    private static Money MoneyOf(
        BookedRow row, decimal amount, StatementLine? line, Currency[] currencies)
    {
        Currency currency = row.Currency is { Length: > 0 } named
            ? CurrencyOf(row, named)
            : line?.Total.Currency ?? (currencies is [var only] ? only
                : throw new FormatException(
                    $"line {row.Line}: the currency of '{row.Amount}' is unknown, because the "
                    + $"ledger has no {row.Id}; add a currency column"));
        if (Math.Abs(amount) > AmountMax)
        {
            throw new FormatException(
                $"line {row.Line}: '{row.Amount}' is above the limit of {AmountMax}; correct it");
        }

        for (int i = 0; i < currency.Exponent; i++)
        {
            amount *= 10;
        }

        return amount == decimal.Truncate(amount)
            ? new Money((long)amount, currency)
            : throw new FormatException(
                $"line {row.Line}: '{row.Amount}' has too many decimals; {currency} has "
                + $"{currency.Exponent}");
    }

    private static Currency CurrencyOf(BookedRow row, string named)
    {
        try
        {
            return named switch
            {
                "R$" => Currency.Brl,
                "€" => Currency.Eur,
                _ => Currency.Parse(named.ToUpperInvariant()),
            };
        }
        catch (FormatException)
        {
            throw new FormatException(
                $"line {row.Line}: '{named}' is not a currency; use an ISO 4217 code such as BRL");
        }
    }
}
