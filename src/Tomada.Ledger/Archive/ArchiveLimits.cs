namespace Tomada.Ledger;

/// <summary>Limits of the archive, which exists from edition 4 on.</summary>
public static class ArchiveLimits
{
    /// <summary>
    /// Finished sessions and trips that stay in the state, unless the rules set another number.
    /// Older ones are archived.
    /// </summary>
    public const int ThresholdDefault = 4_096;

    /// <summary>Maximum number of records in one batch. A block archives one batch.</summary>
    public const int BatchRecordsMax = 256;

    /// <summary>
    /// Steps of work after which a batch is closed. A full block of reports archives faster.
    /// </summary>
    public const int BatchStepsMax = 21_000;

    /// <summary>
    /// Maximum size of an archived record. A larger one would not fit into the transaction that
    /// restores it, so it stays in the state.
    /// </summary>
    public const int RecordBytesMax = 28 * 1_024;

    /// <summary>
    /// Maximum number of archived IDs in one row, which is eight times the average. A record whose
    /// row is full stays in the state.
    /// </summary>
    public const int IdsPerRowMax = 4_096;

    /// <summary>Batches, tariffs, EVSEs and rows of IDs that one block releases, each.</summary>
    public const int ExpiringMax = 32;

    /// <summary>
    /// Records that one member has restored and that are still in the state. A further restore is
    /// rejected until some are archived again.
    /// </summary>
    public const int RestoredPerMemberMax = 20_000;

    /// <summary>Time that a restored record stays in the state at least.</summary>
    public const long RestoredStaysMs = 10L * 60 * 1_000;

    /// <summary>Time that a trip stays in the state after its last event at least.</summary>
    public const long TripStaysMs = 60L * 60 * 1_000;

    /// <summary>Time until a record that could not be archived is tried again.</summary>
    public const long PostponedMs = 6L * 60 * 60 * 1_000;

    /// <summary>
    /// CDRs in the network that can wait for acceptance. Beyond it, the oldest ones of the eMSP
    /// with the most are accepted early. They can still be disputed.
    /// </summary>
    public const int UnacceptedMax = 50_000;
}
