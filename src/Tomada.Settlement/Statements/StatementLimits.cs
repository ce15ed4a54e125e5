namespace Tomada.Settlement.Statements;

/// <summary>Limits of statements and of the books that are compared with them.</summary>
public static class StatementLimits
{
    /// <summary>
    /// Lines in an .xlsx statement. Spreadsheets open little more, so a longer export is rejected.
    /// </summary>
    public const int SheetRowsMax = 1_000_000;

    /// <summary>
    /// Closed periods between the start of a date range and today. An earlier start is rejected.
    /// </summary>
    public const int RangePeriodsMax = 2_000;

    /// <summary>The largest file of books.</summary>
    public const int BooksBytesMax = 64 * 1_024 * 1_024;

    /// <summary>Rows with an ID in a file of books. A longer file is rejected.</summary>
    public const int BooksRowsMax = 1_000_000;

    /// <summary>The column names of the books must be within this many rows.</summary>
    public const int BooksTitleRowsMax = 20;

    /// <summary>
    /// Characters in one field of the books. A longer field usually means an unclosed quote.
    /// </summary>
    public const int BooksFieldCharsMax = 10_000;

    /// <summary>The largest amount in one row of the books, so that sums cannot overflow.</summary>
    public const int BooksAmountMax = 1_000_000_000;

    /// <summary>
    /// Differences that the staff app lists. It counts the rest, and the command lists them all.
    /// </summary>
    public const int DifferencesListedMax = 1_000;
}
