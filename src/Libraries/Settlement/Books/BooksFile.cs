using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Tomada.Settlement.Spreadsheets;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Books;

/// <summary>A row of a company's own books, as it was typed.</summary>
/// <param name="Line">Its line in the file, from 1.</param>
/// <param name="Id">The session or leg that it is for.</param>
/// <param name="Amount">The amount, with any sign, currency or mark.</param>
/// <param name="Currency">The content of the currency column; null if there is none.</param>
public sealed record BookedRow(int Line, string Id, string Amount, string? Currency)
{
    /// <summary>The debit or credit mark, if another column gives it.</summary>
    public string? Mark { get; init; }

    /// <summary>The currency in the name of the amount column, if any.</summary>
    public string? HeaderCurrency { get; init; }

    /// <summary>Whether the type column calls the row a credit note.</summary>
    public bool IsCreditNote { get; init; }
}

/// <summary>The content of a file of books.</summary>
/// <param name="Rows">The rows, in their order. Each enumeration reads the file again.</param>
/// <param name="Count">The number of rows.</param>
/// <param name="LeftOut">The amounts in the first rows of totals.</param>
/// <param name="LeftOutCount">The number of all those amounts.</param>
public sealed record BookedRows(
    IEnumerable<BookedRow> Rows, int Count, ImmutableArray<string> LeftOut, int LeftOutCount);

/// <summary>Reads books from a table that has its columns in any order.</summary>
public static partial class BooksFile
{
    private const int TitleRowsMax = TableLimits.HeaderRowsMax;
    private const StringComparison Ignored = StringComparison.OrdinalIgnoreCase;

    // Words in the ID column that mark a row as a total.
    private static readonly string[] s_sums = ["total", "subtotal", "soma", "sum"];

    /// <summary>Finds the rows.</summary>
    /// <param name="saved">The file. It must be seekable, and stay open while rows are read.
    /// </param>
    /// <param name="columns">What the columns are called.</param>
    /// <exception cref="TableFormatException">It is not a table.</exception>
    /// <exception cref="BooksFormatException">It lacks the columns, or rows would be left out.
    /// </exception>
    public static BookedRows Read(Stream saved, BookColumns columns)
    {
        TableReader table = new(saved, row => columns.Find(row) is null ? 0 : 2);
        if (table.Header is null || columns.Find(table.Header.Cells) is not { } places)
        {
            string start = string.Join(',', table.First?.Cells ?? []);
            string first = start.Length > 100 ? $"{start[..100]}…" : start;
            throw new BooksFormatException(
                $"none of the first {TitleRowsMax} rows has {columns.Missing}. The first row is "
                + $"'{first}'; name the columns (--column id=NAME --column amount=NAME)",
                $"nenhuma das primeiras {TitleRowsMax} linhas tem {columns.MissingInPortuguese}. A "
                + $"primeira linha é '{first}'; informe os nomes das colunas");
        }

        List<string> sums = [];
        int leftOut = 0;
        int count = Read(table, places, sum =>
        {
            if (leftOut++ < StatementLimits.BooksTotalsListedMax)
            {
                sums.Add(sum);
            }
        }).Count();
        if (table.HasMoreSheets)
        {
            throw new BooksFormatException(
                "the workbook has several worksheets; put all rows in one, and hide the others",
                "a pasta de trabalho tem várias planilhas; junte as linhas em uma e oculte as "
                + "outras");
        }

        return table.HiddenRows == 0
            ? new BookedRows(Read(table, places, null), count, [.. sums], leftOut)
            : throw new BooksFormatException(
                "the workbook has hidden rows; unhide or delete them",
                "a pasta de trabalho tem linhas ocultas; reexiba-as ou exclua-as");
    }

    private static IEnumerable<BookedRow> Read(
        TableReader table, ColumnPlaces places, Action<string>? leftOut)
    {
        foreach (TableRow row in table.ReadRows())
        {
            string id = Field(places.Id) ?? "";
            bool isTotal = id.Length == 0
                ? IsTotal(row, places)
                : s_sums.Any(each => id.StartsWith(each, Ignored));

            // Of a debit and a credit column, the unused one is empty, a dash or zero.
            IEnumerable<AmountColumn> used =
                places.Amounts.Where(x => Field(x.Index).AsSpan().ContainsAnyInRange('1', '9'));
            foreach (AmountColumn column in used.DefaultIfEmpty(places.Amounts.MaxBy(
                each => Field(each.Index)?.Length)!))
            {
                string amount = row[column.Index];
                string both = $"{amount},{row[column.Index + 1]}";
                if (row.Cells.Length > table.Header!.Cells.Length && SplitAmount().IsMatch(both))
                {
                    throw BooksFormatException.At(
                        row.Line,
                        $"'{both}' is in two columns; put quotes around an amount with a comma",
                        $"'{both}' está em duas colunas; ponha entre aspas o valor com vírgula");
                }

                if (!isTotal && id.Length + amount.Length > 0)
                {
                    string name = id.Length > 0 ? id : "(none)";
                    yield return new BookedRow(row.Line, name, amount, Field(places.Currency))
                    {
                        Mark = column.Mark ?? Field(places.Mark),
                        HeaderCurrency = column.Currency,
                        IsCreditNote = BookColumns.IsCreditNote(Field(places.Type)),
                    };
                }
                else if (amount.Length > 0)
                {
                    leftOut?.Invoke(FormattableString.Invariant($"line {row.Line}: {amount}"));
                }
            }

            string? Field(int? at) => at is { } place ? row[place] : null;
        }
    }

    /// <summary>A row without an ID is a total if it is called one, or has only amounts.</summary>
    private static bool IsTotal(TableRow row, ColumnPlaces places)
    {
        string[] texts =
        [
            .. from at in Enumerable.Range(0, row.Cells.Length)
               where at != places.Currency && at != places.Mark
               where places.Amounts.All(each => each.Index != at) && row[at].Length > 0
               select row[at],
        ];
        return texts.Any(TotalWord().IsMatch) || !texts.Any(DateOrWord().IsMatch);
    }

    [GeneratedRegex(
        @"\b((sub)?tota(l|ls|is)|soma|sum|summe|gesamt\w*|saldo|balance)\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex TotalWord();

    [GeneratedRegex(@"\p{L}|[0-9]+([-/.])[0-9]{1,2}\1[0-9]")]
    private static partial Regex DateOrWord();

    [GeneratedRegex(@"^[^,]*[0-9],[0-9]+(\.[0-9]+)?[^0-9,]{0,4}$")]
    private static partial Regex SplitAmount();
}
