namespace Tomada.Ledger;

/// <summary>Limits of the archive, which exists from edition 4 on.</summary>
public static class ArchiveLimits
{
    /// <summary>
    /// Finished sessions and trips that stay in the state, unless the rules set another number.
    /// Older ones are archived.
    /// </summary>
    public const int ThresholdDefault = 4_096;

    /// <summary>The highest threshold that the rules can set.</summary>
    public const int ThresholdMax = 100_000_000;

    /// <summary>Maximum number of records in one batch. A block archives one batch.</summary>
    public const int BatchRecordsMax = 256;

    /// <summary>
    /// Batches that have not expired, which is five times what a million sessions a day need.
    /// Beyond it, records stay in the state and count against their members' quotas.
    /// </summary>
    public const int BatchesMax = 1_000_000;

    /// <summary>Steps of work in a block after which its batch is closed.</summary>
    public const int BatchStepsMax = 23_000;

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

    /// <summary>Expired rows of each table of the archive that one block removes.</summary>
    public const int ExpiringMax = 64;

    /// <summary>
    /// Records that one member has restored and that are still in the state. A further restore is
    /// rejected until some are archived again.
    /// </summary>
    public const int RestoredPerMemberMax = 100_000;

    /// <summary>Time that a restored record stays in the state at least.</summary>
    public const long RestoredStaysMs = 10L * 60 * 1_000;

    /// <summary>Time that a trip stays in the state after its last event at least.</summary>
    public const long TripStaysMs = 60L * 60 * 1_000;

    /// <summary>Time until a record that could not be archived is tried again.</summary>
    public const long PostponedMs = 6L * 60 * 60 * 1_000;

    /// <summary>
    /// CDRs in the network that can wait for acceptance, unless the archive threshold is higher.
    /// Beyond it, the oldest ones of the eMSP with the most are accepted early.
    /// </summary>
    public const int UnacceptedMax = 50_000;
}
