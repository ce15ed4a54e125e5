using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using CsvHelper;
using CsvHelper.Configuration;
using Tomada.Primitives.Encoding;

namespace Tomada.Settlement.Books;

/// <summary>A row of a company's own books.</summary>
/// <param name="Line">Of the file, from 1.</param>
/// <param name="Id">The session or leg that it is for, as the ledger writes it.</param>
/// <param name="Amount">As it was typed.</param>
/// <param name="Currency">As it was typed; null without such a column.</param>
public sealed record BookedRow(int Line, string Id, string Amount, string? Currency);

/// <summary>What was found in a file of books.</summary>
/// <param name="Rows">In their order.</param>
/// <param name="LeftOut">Rows with an amount but no ID, which are taken as totals.</param>
public sealed record BookedRows(
    ImmutableArray<BookedRow> Rows, ImmutableArray<string> LeftOut);

/// <summary>
/// CSV as people save it: any of the usual separators, encodings and line ends, a title above the
/// names of the columns, and the columns in any order.
/// </summary>
public static class BooksFile
{
    /// <summary>Largest file.</summary>
    public const int BytesMax = 64 * 1_024 * 1_024;

    /// <summary>The header must be within this many rows.</summary>
    public const int TitleRowsMax = 20;

    /// <summary>Most rows with an id: a hundred times what a period nets.</summary>
    public const int RowsMax = 1_000_000;

    /// <summary>The longest field. A longer one usually means an unclosed quote.</summary>
    private const int FieldMax = 10_000;

    private const StringComparison Ignored = StringComparison.OrdinalIgnoreCase;

    // Words in the ID column that mark a row as a total.
    private static readonly string[] s_sums = ["total", "subtotal", "soma", "sum"];

    private static readonly string[] s_separators = [";", ",", "\t", "|"];

    /// <summary>Finds the rows.</summary>
    /// <param name="saved">The file.</param>
    /// <param name="columns">What the columns are called.</param>
    /// <exception cref="FormatException">It has no such columns, or no rows.</exception>
    public static BookedRows Read(byte[] saved, BookColumns columns)
    {
        string text = TextOf(saved);
        foreach (string separator in s_separators)
        {
            if (Read(text, separator, columns) is { } rows)
            {
                return rows;
            }
        }

        string first = text.Split('\n').FirstOrDefault(each => each.Trim().Length > 0, "").Trim();
        throw new FormatException(
            $"none of the first {TitleRowsMax} rows has {columns.Missing}. The first row is "
            + $"'{(first.Length > 100 ? first[..100] + "…" : first)}'; name the columns "
            + "with --column id=NAME --column amount=NAME");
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
            throw new FormatException(
                $"line {rows.RawRow} has a field of more than {FieldMax} characters; check for an "
                + "unclosed quote");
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
            string amount = Field(places.Amount) ?? "";
            if (id.Length > 0 && !s_sums.Any(each => id.StartsWith(each, Ignored)))
            {
                found.Add(found.Count < RowsMax
                    ? new BookedRow(rows.RawRow, id, amount, Field(places.Currency))
                    : throw new FormatException(
                        $"the file has more than {RowsMax} rows; export only one period"));
            }
            else if (amount.Length > 0)
            {
                sums.Add(FormattableString.Invariant($"line {rows.RawRow}: {amount}"));
            }
        }

        return new BookedRows(found.ToImmutable(), sums.ToImmutable());

        string? Field(int? at) =>
            at is { } place && place < rows.Record!.Length ? rows.Record[place].Trim() : null;
    }

    /// <summary>UTF-8 or UTF-16, else what Windows saves in Western Europe and Brazil.</summary>
    private static string TextOf(byte[] saved)
    {
        try
        {
            return Encoding.UTF8.GetString(SavedJson.ToUtf8(saved).Span);
        }
        catch (JsonException)
        {
            return CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetString(saved);
        }
    }
}
