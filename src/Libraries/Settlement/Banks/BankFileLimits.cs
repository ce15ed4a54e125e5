namespace Tomada.Settlement.Banks;

/// <summary>The limits on bank files and on the accounts file.</summary>
public static class BankFileLimits
{
    /// <summary>Largest bank file. It also limits the unpacked files of a zip archive together.
    /// </summary>
    public const int FileBytesMax = 256 * 1_024 * 1_024;

    /// <summary>Maximum number of files in a zip archive.</summary>
    public const int ArchiveFilesMax = 2_000;

    /// <summary>Maximum number of transfers in a bank file or zip archive.</summary>
    public const int EntriesMax = 250_000;

    /// <summary>Maximum nesting of XML elements in a bank file.</summary>
    public const int DepthMax = 32;

    /// <summary>Maximum number of elements that describe one transfer.</summary>
    public const int TransferElementsMax = 20_000;

    /// <summary>Maximum number of different element and attribute names in a bank file.</summary>
    public const int NamesMax = 5_000;

    /// <summary>Maximum number of characters in one tag or value of a bank file.</summary>
    public const int ValueLengthMax = 65_536;

    /// <summary>Maximum number of records in the accounts file.</summary>
    public const int AccountsMax = 5_000;

    /// <summary>Days for which a partner's changed account causes a warning.</summary>
    public const int ChangedAccountDays = 45;

    /// <summary>Largest accounts file.</summary>
    public const int AccountsBytesMax = 4 * 1_024 * 1_024;
}
