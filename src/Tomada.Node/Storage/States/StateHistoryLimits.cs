namespace Tomada.Node.Storage.States;

/// <summary>Every bound of the history of states, and what happens there.</summary>
public static class StateHistoryLimits
{
    /// <summary>
    /// How long the state of every height can be proven, in wall time of the blocks; older heights
    /// may go, except the ends of periods, which stay for ever.
    /// </summary>
    public static readonly TimeSpan Kept = TimeSpan.FromHours(24);

    /// <summary>
    /// Bytes of all heights together; above, the oldest go before their time. The newest part is
    /// never dropped, so a very large state needs about two and a half times its own bytes.
    /// </summary>
    public const long BytesMax = 4L * 1024 * 1024 * 1024;

    /// <summary>
    /// Fewest bytes of changes before a new part begins with a copy of the whole state.
    /// </summary>
    public const long PartBytesMin = 256L * 1024 * 1024;

    /// <summary>
    /// Bytes of rows that wait to be written; when more come faster than the disk takes them, they
    /// are dropped and the history goes on from a later height, with a gap.
    /// </summary>
    public const long WaitingBytesMax = 64L * 1024 * 1024;

    /// <summary>How long the writer rests between what it writes.</summary>
    public static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(50);

    /// <summary>Blocks that wait; a further one is dropped likewise.</summary>
    public const int WaitingBlocksMax = 16_384;

    /// <summary>
    /// Bytes that the system is left to write when it likes. It would write hundreds of megabytes
    /// at once, and the sync of a vote waits behind them.
    /// </summary>
    internal const long UnsyncedBytesMax = 8L * 1024 * 1024;

    /// <summary>Bytes gathered before they are handed to the system.</summary>
    internal const int WriteBytes = 1024 * 1024;

    /// <summary>A copy encodes every row again: its bytes cost far more than a change's.</summary>
    private const int ChangesPerCopy = 16;

    /// <summary>A part goes as a whole, so several share the room and the time.</summary>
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
