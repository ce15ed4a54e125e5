namespace Tomada.Settlement.Spreadsheets;

/// <summary>Limits of the CSV and .xlsx files of stations, drivers, cards and books.</summary>
public static class TableLimits
{
    /// <summary>
    /// The size of an .xlsx file: packed, unpacked, and as text. Save a larger one as CSV, or split
    /// it.
    /// </summary>
    public const int WorkbookBytesMax = 16 << 20;

    /// <summary>Worksheets of an .xlsx file in which the table is searched.</summary>
    public const int WorksheetsMax = 20;

    /// <summary>Characters in a row of a CSV file. A longer one is rejected.</summary>
    public const int RowLengthMax = 64 * 1024;

    /// <summary>Rows with values in which the header is searched.</summary>
    public const int HeaderRowsMax = 20;

    /// <summary>Bytes of a CSV file in which the header is searched.</summary>
    public const int HeaderBytesMax = 256 * 1024;

    /// <summary>Empty cells of a table, approximately. A table with more is rejected.</summary>
    public const int EmptyCellsMax = 250_000_000;
}
