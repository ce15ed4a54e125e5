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
    public const int ImportInFlightMax = 64;

    /// <summary>Failed records after which an import stops.</summary>
    public const int ImportFailuresMax = 100;
}
