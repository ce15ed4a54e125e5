namespace Tomada.Settlement.Statements;

/// <summary>Limits of statements and of the books that are compared with them.</summary>
public static class StatementLimits
{
    /// <summary>
    /// Lines in an .xlsx export. Spreadsheets open little more, so a longer export is rejected.
    /// </summary>
    public const int SheetRowsMax = 1_000_000;

    /// <summary>
    /// Closed periods between the start of a date range and today. An earlier start is rejected.
    /// </summary>
    public const int RangePeriodsMax = 2_000;

    /// <summary>The largest file of books.</summary>
    public const long BooksBytesMax = 4L * 1_024 * 1_024 * 1_024;

    /// <summary>
    /// Rows of the books that have the same ID, approximately. A file with more is rejected.
    /// </summary>
    public const int BooksRowsPerIdMax = 1_000_000;

    /// <summary>Skipped rows of totals that the command shows. It counts the rest.</summary>
    public const int BooksTotalsListedMax = 10;

    /// <summary>The largest amount in one row of the books, so that sums cannot overflow.</summary>
    public const int BooksAmountMax = 1_000_000_000;

    /// <summary>
    /// Differences that the staff app lists. It counts the rest, and the command lists them all.
    /// </summary>
    public const int DifferencesListedMax = 1_000;
}
