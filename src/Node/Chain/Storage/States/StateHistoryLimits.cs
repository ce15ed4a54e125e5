namespace Tomada.Node.Storage.States;

/// <summary>Limits of the state history, from which a node proves past states.</summary>
public static class StateHistoryLimits
{
    /// <summary>
    /// How long the state at every height can be proven. Older heights can be deleted, but the ends
    /// of settlement periods are kept forever.
    /// </summary>
    public static readonly TimeSpan Kept = TimeSpan.FromHours(24);

    /// <summary>
    /// Total size of the state history. Above it, the oldest heights are deleted early. The newest
    /// part is never deleted, so a very large state needs about 2.5 times its own size.
    /// </summary>
    public const long BytesMax = 4L * 1024 * 1024 * 1024;

    /// <summary>
    /// Minimum size of the changes in a part before the next part starts with a full copy of the
    /// state.
    /// </summary>
    public const long PartBytesMin = 256L * 1024 * 1024;

    /// <summary>
    /// Total size of the records that wait to be written. Further records are dropped, which leaves
    /// a gap in the history.
    /// </summary>
    public const long WaitingBytesMax = 64L * 1024 * 1024;

    /// <summary>
    /// Longest pause between two writes. A waiting request or 128 KiB of records ends it early.
    /// </summary>
    public static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Blocks that wait to be written. A further one is dropped, which leaves a gap in the history.
    /// </summary>
    public const int WaitingBlocksMax = 16_384;

    /// <summary>
    /// Data written between two syncs to disk. The operating system would otherwise flush hundreds
    /// of megabytes at once and delay the sync of a vote.
    /// </summary>
    internal const long UnsyncedBytesMax = 8L * 1024 * 1024;

    /// <summary>Size of the write buffer.</summary>
    internal const int WriteBytes = 1024 * 1024;

    /// <summary>
    /// A copy encodes every record, so its bytes cost far more than those of a change.
    /// </summary>
    private const int ChangesPerCopy = 16;

    /// <summary>Parts are deleted whole, so several must share the space and time limits.</summary>
    private const int PartsMin = 4;

    /// <summary>
    /// Bytes of changes after which the next part begins: as many as the copy had, so that copies
    /// at most double what is written, and more while blocks come so fast that the part is young.
    /// </summary>
    /// <param name="copied">Bytes of the copy that this part began with.</param>
    /// <param name="ageMs">Since then, in wall time of the blocks.</param>
    /// <param name="partBytesMin">As <see cref="PartBytesMin"/>.</param>
    /// <param name="bytesMax">As <see cref="BytesMax"/>.</param>
    internal static long ChangesOfPart(long copied, long ageMs, long partBytesMin, long bytesMax)
    {
        long fewest = Math.Max(partBytesMin, copied);
        return TimeSpan.FromMilliseconds(ageMs) >= Kept / PartsMin
            ? fewest
            : Math.Max(fewest, Math.Min(ChangesPerCopy * copied, (bytesMax / PartsMin) - copied));
    }
}
