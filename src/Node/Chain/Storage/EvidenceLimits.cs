namespace Tomada.Node.Storage;

/// <summary>Limits of the votes and evidence that a node stores to prove equivocation.</summary>
public static class EvidenceLimits
{
    /// <summary>How long received votes are kept. Older ones are deleted.</summary>
    public static readonly TimeSpan VotesKept = TimeSpan.FromHours(24);

    /// <summary>
    /// Total size of stored votes. At the limit, the oldest are deleted early. Three companies with
    /// one block per second use about 90 MB a day.
    /// </summary>
    public const long VoteBytesMax = 256L * 1_024 * 1_024;

    /// <summary>Evidence records that wait to be reported. A further one is dropped.</summary>
    public const int FoundMax = 256;

    /// <summary>
    /// Delay between the members' reports, in the order of their IDs. Usually one member reports,
    /// and the others see its report on the ledger.
    /// </summary>
    public static readonly TimeSpan ReportStagger = TimeSpan.FromSeconds(2);

    /// <summary>Delay before an unsuccessful report is retried.</summary>
    public static readonly TimeSpan ReportAgain = TimeSpan.FromSeconds(30);
}
