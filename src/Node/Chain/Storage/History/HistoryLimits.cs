namespace Tomada.Node.Storage.History;

/// <summary>Limits of the history index, which serves the lists of the public API.</summary>
public static class HistoryLimits
{
    /// <summary>
    /// Total size of the blocks that wait to be indexed. Further blocks are skipped and read from
    /// the database later.
    /// </summary>
    public const long WaitingBytesMax = 64L * 1024 * 1024;

    /// <summary>
    /// Blocks that wait to be indexed. Further blocks are skipped and read from the database later.
    /// </summary>
    public const int WaitingBlocksMax = 4_096;

    /// <summary>
    /// Entries after which no further block joins one write, because readers wait for the write.
    /// </summary>
    public const int GatheredEntriesMax = 512;

    /// <summary>
    /// Size of the cache of index summaries, enough for about ten million entries. A full cache is
    /// cleared.
    /// </summary>
    public const long MarksKeptBytesMax = 4L * 1024 * 1024;

    /// <summary>
    /// Longest pause between two writes. A waiting request or 128 KiB of blocks ends it early.
    /// </summary>
    public static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// How long old blocks are indexed at a time. An equally long pause follows, to leave processor
    /// time for consensus.
    /// </summary>
    public static readonly TimeSpan FillPiece = TimeSpan.FromMilliseconds(20);

    /// <summary>Old blocks that are read at a time.</summary>
    public const int FillBlocksMax = 64;

    /// <summary>Trips and ad hoc sessions that are added to the charge table at a time.</summary>
    public const int FillChargesMax = 256;

    /// <summary>
    /// Trips and ad hoc sessions whose statement lines are stored at a time. While more of them
    /// wait, a summary adds up the lines of its period.
    /// </summary>
    public const int UpdatedLinesMax = 512;

    /// <summary>Interval between updates of the company's stored statement lines.</summary>
    public static readonly TimeSpan LinesPeriod = TimeSpan.FromSeconds(2);

    /// <summary>Interval between checks for blocks that are missing from the index.</summary>
    public static readonly TimeSpan FillPeriod = TimeSpan.FromSeconds(1);

    /// <summary>Interval between progress lines in the log.</summary>
    public static readonly TimeSpan SayPeriod = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How far a history with a gap must reach back before a settlement period. With less, the node
    /// issues no statement or invoice for that period.
    /// </summary>
    public const long PeriodLeadMs = 7L * 24 * 60 * 60 * 1_000;

    /// <summary>Missing batches of the archive that are fetched ahead of the others.</summary>
    public const int WantedBatchesMax = 256;

    /// <summary>EVSEs whose offers are in memory at once while uptime is computed.</summary>
    public const int UptimeEvsesMax = 1_000;

    /// <summary>
    /// How far a history with a gap must reach back before the open period, for a statement by
    /// date range. It is the longest that a charge is expected to wait for netting.
    /// </summary>
    public const long UnnettedAgeMs = 120L * 24 * 60 * 60 * 1_000;
}
