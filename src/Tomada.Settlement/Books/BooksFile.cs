using System.Collections.Immutable;
using System.Globalization;
using System.Text;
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
/// <param name="Rows">The rows, in their order. Each enumeration reads the file again.</param>
/// <param name="Count">The number of rows.</param>
/// <param name="LeftOut">The amounts in the first rows of totals.</param>
/// <param name="LeftOutCount">The number of all those amounts.</param>
public sealed record BookedRows(
    IEnumerable<BookedRow> Rows, int Count, ImmutableArray<string> LeftOut, int LeftOutCount);

/// <summary>
/// Reads CSV as people save it: with any of the usual separators, encodings and line ends, a title
/// above the column names, and the columns in any order.
/// </summary>
public static partial class BooksFile
{
    private const int TitleRowsMax = StatementLimits.BooksTitleRowsMax;
    private const int RowMax = StatementLimits.BooksRowCharsMax;
    private const int FieldMax = StatementLimits.BooksFieldCharsMax;
    private const StringComparison Ignored = StringComparison.OrdinalIgnoreCase;

    // Words in the ID column that mark a row as a total.
    private static readonly string[] s_sums = ["total", "subtotal", "soma", "sum"];

    private static readonly string[] s_separators = [";", ",", "\t", "|"];

    /// <summary>Finds the rows.</summary>
    /// <param name="saved">The file. It must be seekable, and stay open while rows are read.
    /// </param>
    /// <param name="columns">What the columns are called.</param>
    /// <exception cref="BooksFormatException">It is not CSV, or lacks the columns.</exception>
    public static BookedRows Read(Stream saved, BookColumns columns)
    {
        byte[] magic = new byte[4];
        saved.Position = 0;
        _ = saved.ReadAtLeast(magic, magic.Length, throwOnEndOfStream: false);
        if (magic is [0x50, 0x4B, 3, 4] or [0xD0, 0xCF, 0x11, 0xE0])
        {
            throw new BooksFormatException(
                "the file is a workbook or an archive; save the sheet as CSV",
                "o arquivo é uma pasta de trabalho ou um arquivo compactado; salve-o como CSV");
        }

        Encoding encoding = SavedText.EncodingOf(saved);
        foreach (string separator in s_separators)
        {
            using RowReader titles = new(saved, encoding, separator);
            if (titles.FindColumns(columns) is not null)
            {
                return Count(leftOut => Read(saved, encoding, separator, columns, leftOut));
            }
        }

        using RowReader text = new(saved, encoding, s_separators[0]);
        char[] head = new char[FieldMax];
        ReadOnlySpan<char> start = head.AsSpan(0, text.ReadBlock(head, 0, head.Length)).TrimStart();
        start = start[..(start.IndexOfAny('\r', '\n') is >= 0 and var end ? end : start.Length)];
        string first = start.Length > 100 ? $"{start[..100]}…" : start.ToString();
        throw new BooksFormatException(
            $"none of the first {TitleRowsMax} rows has {columns.Missing}. The first row is "
            + $"'{first}'; name the columns (--column id=NAME --column amount=NAME)",
            $"nenhuma das primeiras {TitleRowsMax} linhas tem {columns.MissingInPortuguese}. A "
            + $"primeira linha é '{first}'; informe os nomes das colunas");
    }

    private static BookedRows Count(Func<Action<string>?, IEnumerable<BookedRow>> read)
    {
        List<string> sums = [];
        int leftOut = 0;
        int count = read(sum =>
        {
            if (leftOut++ < StatementLimits.BooksTotalsListedMax)
            {
                sums.Add(sum);
            }
        }).Count();
        return new BookedRows(read(null), count, [.. sums], leftOut);
    }

    private static IEnumerable<BookedRow> Read(
        Stream saved, Encoding encoding, string separator, BookColumns columns,
        Action<string>? leftOut)
    {
        using RowReader text = new(saved, encoding, separator);
        ColumnPlaces places = text.FindColumns(columns)!;
        CsvParser rows = text.Row;
        while (text.NextRow())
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
                    yield return new BookedRow(rows.RawRow, name, amount, Field(places.Currency))
                    {
                        Mark = column.Mark ?? Field(places.Mark),
                        HeaderCurrency = column.Currency,
                        IsCreditNote = BookColumns.IsCreditNote(Field(places.Type)),
                    };
                }
                else if (amount.Length > 0)
                {
                    leftOut?.Invoke(FormattableString.Invariant($"line {rows.RawRow}: {amount}"));
                }
            }
        }

        string? Field(int? at) =>
            at is { } place && place < rows.Count ? SavedText.TrimMarks(rows[place]).Trim() : null;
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

    /// <summary>Reads a file from its start, and limits the size of each row.</summary>
    private sealed class RowReader : StreamReader
    {
        private int _rowChars;

        public RowReader(Stream saved, Encoding encoding, string separator)
            : base(saved, encoding, detectEncodingFromByteOrderMarks: false, leaveOpen: true)
        {
            saved.Position = 0;
            while (Peek() is '\uFEFF' or '\u001A')
            {
                _ = Read();
            }

            CsvConfiguration options = new(CultureInfo.InvariantCulture)
            {
                Delimiter = separator,
                BadDataFound = null,
                MaxFieldSize = FieldMax,
                IgnoreBlankLines = true,
            };
            Row = new CsvParser(this, options, leaveOpen: true);
        }

        public CsvParser Row { get; }

        public ColumnPlaces? FindColumns(BookColumns columns)
        {
            for (int i = 0; i < TitleRowsMax && NextRow(); i++)
            {
                if (columns.Find(Row.Record!) is { } places)
                {
                    return places;
                }
            }

            return null;
        }

        public bool NextRow()
        {
            _rowChars = 0;
            try
            {
                return Row.Read();
            }
            catch (MaxFieldSizeException)
            {
                throw new BooksFormatException(
                    $"line {Row.RawRow} has a field of more than {FieldMax} characters; check for "
                    + "an unclosed quote",
                    $"a linha {Row.RawRow} tem um campo com mais de {FieldMax} caracteres; "
                    + "verifique se há aspas sem fechar");
            }
        }

        public override int Read(char[] buffer, int index, int count)
        {
            if (_rowChars > RowMax)
            {
                throw BooksFormatException.At(
                    Row.RawRow,
                    $"the row has more than {RowMax} characters; check the line ends",
                    $"a linha tem mais de {RowMax} caracteres; verifique as quebras de linha");
            }

            int read = base.Read(buffer, index, count);
            _rowChars += read;
            return read;
        }

        protected override void Dispose(bool disposing)
        {
            Row.Dispose();
            base.Dispose(disposing);
        }
    }
}
