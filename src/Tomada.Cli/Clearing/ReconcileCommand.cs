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
/// <c>tomada company reconcile</c>: the company's own books beside a period on the ledger.
/// </summary>
internal static class ReconcileCommand
{
    /// <summary>Rows without a session that are shown; a person sees whether they are sums.
    /// </summary>
    private const int SumsShown = 10;

    private const string Help =
        """
        Compares the company's own books with what a settlement period netted: what is missing in
        the file, what the ledger does not have, other amounts, and what was booked twice; then how
        the sums lead to each other. Ends with 0 when all is equal, with 1 when something differs.

        The file is CSV as a spreadsheet saves it, with a row for each session. Its columns may have
        any order, and English or Portuguese names: session or cdr, total or amount, currency. Where
        some amounts are negative, those are what the company owes.

        Examples:
          tomada company reconcile 3 december.csv --data aratu
          tomada company reconcile 3 books.csv --data aratu --column id=Charge --column amount=Sum
        """;

    /// <summary>Largest amount of a row: a million of them still have a sum.</summary>
    private const decimal AmountMax = 1_000_000_000;

    private static readonly Argument<int> s_period = StatementCommand.PeriodArgument();
    private static readonly Argument<FileInfo> s_file =
        new("file") { Description = "The company's own books, as CSV." };

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<KeyValuePair<string, string>[]> s_columns = new("--column")
    {
        Description = "id=NAME, amount=NAME or currency=NAME: what a column is called.",
        CustomParser = result =>
        [
            .. result.Tokens.Select(
                each => OptionValue.Parse(result, BookColumns.Parse, each.Value)),
        ],
    };

    private static readonly Option<DecimalMark?> s_decimal = new("--decimal")
    {
        Description = "comma or point: what stands before the cents, where no amount tells it.",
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
    /// What a company charged at its own stations moves no money, and is left out of both.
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
        yield return $"rows in {file}: {rows.Rows.Length}"
            + (rows.LeftOut.IsEmpty ? "" : $"; left out as sums: {rows.LeftOut.Length}");
        foreach (string each in rows.LeftOut.Take(SumsShown))
        {
            yield return $"  {each}";
        }

        foreach (string each in Part($"missing in {file}", found.Missing, line =>
            $"{line.Id}  {line.Time}  {line.Debtor} owes {line.Creditor} {line.Total}")
            .Concat(Part("not on the ledger in this period", found.Unknown, booked =>
                $"line {booked.Line}: {booked.Id}  {booked.Amount}"))
            .Concat(Part("another amount", found.Other, other =>
                $"line {other.Booked.Line}: {other.Booked.Id}  {other.Booked.Amount}, on the "
                + $"ledger {other.Owed}"))
            .Concat(Part("booked twice", found.Repeated, booked =>
                $"line {booked.Line}: {booked.Id}  {booked.Amount}")))
        {
            yield return each;
        }

        foreach (BooksTotal total in found.Totals)
        {
            yield return $"{file} has {total.Books}"
                + Step(" + missing ", total.Missing) + Step(" - not on the ledger ", total.Unknown)
                + Step(" + other amounts ", total.Other) + Step(" - booked twice ", total.Repeated)
                + $" = {total.Ledger} on the ledger";
        }

        yield return found.IsEqual ? "nothing differs" : "something differs";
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
                    $"line {row.Line}: in which currency is '{row.Amount}'? The ledger has no "
                    + $"{row.Id}, so add a column currency"));
        if (Math.Abs(amount) > AmountMax)
        {
            throw new FormatException(
                $"line {row.Line}: '{row.Amount}' is more than the {AmountMax} allowed");
        }

        for (int i = 0; i < currency.Exponent; i++)
        {
            amount *= 10;
        }

        return amount == decimal.Truncate(amount)
            ? new Money((long)amount, currency)
            : throw new FormatException(
                $"line {row.Line}: '{row.Amount}' is no amount of {currency}, which has "
                + $"{currency.Exponent} decimals");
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
                $"line {row.Line}: '{named}' is no currency; write its ISO 4217 code as BRL");
        }
    }
}
