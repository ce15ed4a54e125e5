using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using CsvHelper;
using CsvHelper.Configuration;
using Tomada.Common;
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
/// <param name="Rows">The rows, in their order.</param>
/// <param name="LeftOut">The amounts in rows of totals.</param>
public sealed record BookedRows(
    ImmutableArray<BookedRow> Rows, ImmutableArray<string> LeftOut);

/// <summary>
/// Reads CSV as people save it: with any of the usual separators, encodings and line ends, a title
/// above the column names, and the columns in any order.
/// </summary>
public static partial class BooksFile
{
    private const int TitleRowsMax = StatementLimits.BooksTitleRowsMax;
    private const int RowsMax = StatementLimits.BooksRowsMax;
    private const int FieldMax = StatementLimits.BooksFieldCharsMax;
    private const StringComparison Ignored = StringComparison.OrdinalIgnoreCase;

    // Words in the ID column that mark a row as a total.
    private static readonly string[] s_sums = ["total", "subtotal", "soma", "sum"];

    private static readonly string[] s_separators = [";", ",", "\t", "|"];

    /// <summary>Finds the rows.</summary>
    /// <param name="saved">The file.</param>
    /// <param name="columns">What the columns are called.</param>
    /// <exception cref="BooksFormatException">It is not CSV, or lacks the columns.</exception>
    public static BookedRows Read(byte[] saved, BookColumns columns)
    {
        if (saved is [0x50, 0x4B, 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..])
        {
            throw new BooksFormatException(
                "the file is a workbook or an archive; save the sheet as CSV",
                "o arquivo é uma pasta de trabalho ou um arquivo compactado; salve-o como CSV");
        }

        string text = SavedText.Decode(saved);
        foreach (string separator in s_separators)
        {
            if (Read(text, separator, columns) is { } rows)
            {
                return rows;
            }
        }

        ReadOnlySpan<char> start = text.AsSpan().TrimStart();
        start = start[..(start.IndexOfAny('\r', '\n') is >= 0 and var end ? end : start.Length)];
        string first = start.Length > 100 ? $"{start[..100]}…" : start.ToString();
        throw new BooksFormatException(
            $"none of the first {TitleRowsMax} rows has {columns.Missing}. The first row is "
            + $"'{first}'; name the columns (--column id=NAME --column amount=NAME)",
            $"nenhuma das primeiras {TitleRowsMax} linhas tem {columns.MissingInPortuguese}. A "
            + $"primeira linha é '{first}'; informe os nomes das colunas");
    }

    private static BookedRows? Read(string text, string separator, BookColumns columns)
    {
        CsvConfiguration options = new(CultureInfo.InvariantCulture)
        {
            Delimiter = separator,
            BadDataFound = null,
            MaxFieldSize = FieldMax,
            IgnoreBlankLines = true,
        };
        using CsvParser rows = new(new StringReader(text), options);
        try
        {
            for (int i = 0; i < TitleRowsMax && rows.Read(); i++)
            {
                if (columns.Find(rows.Record!) is { } places)
                {
                    return Read(rows, places);
                }
            }
        }
        catch (MaxFieldSizeException)
        {
            throw new BooksFormatException(
                $"line {rows.RawRow} has a field of more than {FieldMax} characters; check for an "
                + "unclosed quote",
                $"a linha {rows.RawRow} tem um campo com mais de {FieldMax} caracteres; verifique "
                + "se há aspas sem fechar");
        }

        return null;
    }

    private static BookedRows Read(CsvParser rows, ColumnPlaces places)
    {
        ImmutableArray<BookedRow>.Builder found = ImmutableArray.CreateBuilder<BookedRow>();
        ImmutableArray<string>.Builder sums = ImmutableArray.CreateBuilder<string>();
        while (rows.Read())
        {
            string id = Field(places.Id) ?? "";
            bool isTotal = id.Length == 0
                ? IsTotal(rows, places)
                : s_sums.Any(each => id.StartsWith(each, Ignored));

            // Of a debit and a credit column, the unused one is empty, a dash or zero.
            IEnumerable<AmountColumn> used =
                places.Amounts.Where(x => Field(x.Index).AsSpan().ContainsAnyInRange('1', '9'));
            foreach (AmountColumn column in used.DefaultIfEmpty(places.Amounts.MaxBy(
                each => Field(each.Index)?.Length)!))
            {
                string amount = Field(column.Index) ?? "";
                if (!isTotal && id.Length + amount.Length > 0)
                {
                    string name = id.Length > 0 ? id : "(none)";
                    found.Add(new BookedRow(rows.RawRow, name, amount, Field(places.Currency))
                    {
                        Mark = column.Mark ?? Field(places.Mark),
                        HeaderCurrency = column.Currency,
                        IsCreditNote = BookColumns.IsCreditNote(Field(places.Type)),
                    });
                }
                else if (amount.Length > 0)
                {
                    sums.Add(FormattableString.Invariant($"line {rows.RawRow}: {amount}"));
                }
            }

            if (found.Count > RowsMax || sums.Count > RowsMax)
            {
                throw new BooksFormatException(
                    $"the file has more than {RowsMax} rows; export only one period",
                    $"o arquivo tem mais de {RowsMax} linhas; exporte somente um período");
            }
        }

        return new BookedRows(found.ToImmutable(), sums.ToImmutable());

        string? Field(int? at) => at is { } place && place < rows.Count ? rows[place].Trim() : null;
    }

    /// <summary>A row without an ID is a total if it is called one, or has only amounts.</summary>
    private static bool IsTotal(CsvParser row, ColumnPlaces places)
    {
        string[] texts =
        [
            .. from at in Enumerable.Range(0, row.Count)
               where at != places.Currency && at != places.Mark
               where places.Amounts.All(each => each.Index != at) && row[at].Trim().Length > 0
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
}
