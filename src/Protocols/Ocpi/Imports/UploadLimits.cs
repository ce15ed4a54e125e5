namespace Tomada.Node.Imports;

/// <summary>Limits of imports in the staff app.</summary>
public static class UploadLimits
{
    /// <summary>
    /// The size of all files of one import in the staff app, in bytes after decompression. Use
    /// <c>tomada import</c> for larger feeds.
    /// </summary>
    public const int ImportBytesMax = 64 << 20;

    /// <summary>Files in one import.</summary>
    public const int ImportFilesMax = 100;

    /// <summary>Transactions of an import that wait for a block at the same time.</summary>
    public const int ImportInFlightMax = 500;

    /// <summary>The size of a spreadsheet, in bytes. Split a larger one.</summary>
    public const int SheetBytesMax = 16 << 20;

    /// <summary>Rows of a spreadsheet. Split a longer one.</summary>
    public const int SheetRowsMax = 50_000;

    /// <summary>Problems that a preview lists, and also its warnings about rows. Further ones are
    /// only counted.</summary>
    public const int SheetProblemsMax = 200;

    /// <summary>Rows that one problem or warning names. Further ones are only counted.</summary>
    public const int SheetRowsNamedMax = 100;

    /// <summary>The distance of a station from its location's first position, in meters. A preview
    /// warns about a longer one.</summary>
    public const int SheetSiteMeters = 250;

    /// <summary>The distance of a location from the middle of the company's locations in its city,
    /// in meters. A preview warns about a longer one.</summary>
    public const int SheetCityMeters = 50_000;

    /// <summary>Times that an import submits a record that enters no block.</summary>
    public const int ImportAttemptsMax = 3;

    /// <summary>Failed records after which an import stops.</summary>
    public const int ImportFailuresMax = 100;
}
