namespace Tomada.Settlement.Banks.Matching;

/// <summary>Limits of the bank journal and of payment matching.</summary>
public static class BankJournalLimits
{
    /// <summary>Files in one import. A zip archive counts as one.</summary>
    public const int ImportFilesMax = 500;

    /// <summary>The size of all files of one import, in bytes.</summary>
    public const int ImportBytesMax = 1_024 * 1_024 * 1_024;

    /// <summary>Entries in the journal. An import that would exceed it is rejected.</summary>
    public const int JournalEntriesMax = 10_000_000;

    /// <summary>
    /// Days after its last import until an entry is deleted, unless it has a payment reference, is
    /// a reversal, or has a decision.
    /// </summary>
    public const int UnrelatedKeptDays = 400;

    /// <summary>Entries that are added up for one payment. With more, a person decides.</summary>
    public const int PaymentEntriesMax = 200;

    /// <summary>Payments to which a person can assign one entry.</summary>
    public const int EntryPaymentsMax = 100;

    /// <summary>Entries that are suggested for one payment at a time, the best first.</summary>
    public const int SuggestionsMax = 5;

    /// <summary>Days before a period closed from which entries are suggested for it.</summary>
    public const int SuggestedEarlierDays = 45;

    /// <summary>Days after a transfer in which an entry can be taken for its return.</summary>
    public const int ReturnDays = 60;

    /// <summary>Days by which two file formats can differ on the date of one transfer.</summary>
    public const int BookingLagDays = 4;

    /// <summary>Payments, entries, decisions or payment files in one list.</summary>
    public const int ListedMax = 500;

    /// <summary>Reports and confirmations that one request submits.</summary>
    public const int SubmissionsMax = 200;

    /// <summary>Characters of an entry's text that a list shows.</summary>
    public const int ShownTextMax = 300;
}
