using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Books;

/// <summary>How books show the direction of an amount.</summary>
public enum SignConvention
{
    /// <summary>Charges are positive in both directions, and credit notes reduce them.</summary>
    ChargesPositive,

    /// <summary>Amounts that the company owes are negative.</summary>
    PayablesNegative,

    /// <summary>Receivables are debits, as in the partners' accounts.</summary>
    ReceivablesDebited,

    /// <summary>Payables are debits, as in expense and revenue accounts.</summary>
    PayablesDebited,
}

/// <summary>One or more rows of the books that have the same ID.</summary>
/// <param name="Line">The first of their lines in the file, from 1.</param>
/// <param name="Id">The session or leg.</param>
/// <param name="Amount">Their sum. A debit is positive.</param>
public sealed record BookedClaim(int Line, string Id, Money Amount);

/// <summary>A charge that is not in the books, with the amount that they should have.</summary>
public sealed record MissingCharge(LedgerLine Line, Money Owed);

/// <summary>A charge that has a different amount or currency in the books.</summary>
public sealed record OtherAmount(BookedClaim Booked, LedgerLine Line, Money Owed);

/// <summary>The steps from the sum of the books to the ledger's sum, in one currency.</summary>
/// <param name="Books">The sum of the file.</param>
/// <param name="Missing">The charges that the file lacks.</param>
/// <param name="Unknown">The rows that the ledger lacks.</param>
/// <param name="Other">The differences between amounts.</param>
/// <param name="Repeated">The duplicate rows.</param>
public sealed record BooksTotal(
    Money Books, Money Missing, Money Unknown, Money Other, Money Repeated)
{
    /// <summary>The ledger's sum.</summary>
    public Money Ledger => Books + Missing - Unknown + Other - Repeated;
}

/// <summary>The differences between a company's books and a period on the ledger.</summary>
/// <param name="Missing">On the ledger and not in the books.</param>
/// <param name="Unknown">In the books and not on the ledger.</param>
/// <param name="Other">In both, with different amounts.</param>
/// <param name="Repeated">Duplicate rows in the books.</param>
/// <param name="Totals">One for each currency.</param>
/// <param name="Signs">The convention that the books were found to use.</param>
/// <param name="Count">The number of differences, including those that are not listed.</param>
public sealed record Reconciliation(
    ImmutableArray<MissingCharge> Missing,
    ImmutableArray<BookedClaim> Unknown,
    ImmutableArray<OtherAmount> Other,
    ImmutableArray<BookedClaim> Repeated,
    ImmutableArray<BooksTotal> Totals,
    SignConvention Signs,
    int Count)
{
    public bool IsEqual => Count == 0;

    /// <summary>
    /// Compares the two. Sessions at the company's own EVSEs move no money, so they are skipped.
    /// </summary>
    /// <param name="statement">The company's statement, whose lines were not read yet.</param>
    /// <param name="books">Its books.</param>
    /// <param name="mark">The decimal separator; null to detect it.</param>
    /// <param name="folder">The folder for a temporary file.</param>
    /// <param name="listedMax">How many differences of each kind to list.</param>
    /// <param name="stop">Cancels the comparison.</param>
    /// <exception cref="BooksFormatException">A row cannot be read.</exception>
    public static async Task<Reconciliation> OfAsync(
        Statement statement, BookedRows books, DecimalMark? mark, string folder, int listedMax,
        CancellationToken stop)
    {
        using BooksParts parts = new(folder);
        await foreach (StatementLine line in statement.LinesAsync(stop))
        {
            parts.Add(line);
        }

        statement.RequireWhole();
        AmountReader amounts = mark is { } given ? new(given) : AmountReader.For(books.Rows);
        foreach (BookedRow row in books.Rows)
        {
            stop.ThrowIfCancellationRequested();
            parts.Add(row);
        }

        try
        {
            return new BooksComparison(parts, amounts, statement.Company, listedMax, stop).Run();
        }
        catch (OverflowException)
        {
            throw new BooksFormatException(
                "the sum of the amounts is too large; check the amount column",
                "a soma dos valores é grande demais; verifique a coluna de valor");
        }
    }

    /// <summary>Converts the result for the control API and for <c>--json</c>.</summary>
    public ReconciliationAnswer ToAnswer(BookedRows rows, int listedMax)
    {
        IEnumerable<BookDifferenceAnswer>[] kinds =
        [
            Other.Select(each => Describe("DIFFERENT", each.Booked, each.Owed)),
            Repeated.Select(each => Describe("DUPLICATE", each, null)),
            Unknown.Select(each => Describe("UNKNOWN", each, null)),
            Missing.Select(
                each => new BookDifferenceAnswer("MISSING", each.Line.Id, null, null, each.Owed)),
        ];
        return new ReconciliationAnswer(
            IsEqual, rows.Count, rows.LeftOutCount, EnumNames.UpperSnake(Signs.ToString()),
            Count, [.. kinds.SelectMany(each => each).Take(listedMax)],
            [.. Totals.Select(each => new BookTotalAnswer(each.Books, each.Ledger))]);

        static BookDifferenceAnswer Describe(string kind, BookedClaim booked, Money? owed) =>
            new(kind, booked.Id, booked.Line, booked.Amount, owed);
    }
}
