namespace Tomada.Node.Storage.History;

/// <summary>Every bound of the index of the history, and what happens there.</summary>
public static class HistoryLimits
{
    /// <summary>
    /// Bytes of blocks that wait to be written; when more come faster than the disk takes them,
    /// they are left out and read again from the store.
    /// </summary>
    public const long WaitingBytesMax = 64L * 1024 * 1024;

    /// <summary>Blocks that wait; a further one is left out likewise.</summary>
    public const int WaitingBlocksMax = 4_096;

    /// <summary>Entries from which on no further block joins a write: readers wait for
    /// it.</summary>
    public const int GatheredEntriesMax = 512;

    /// <summary>
    /// Bytes of memory for which marks occur in each row of them: enough for some ten million
    /// entries. When full it starts again from empty.
    /// </summary>
    public const long MarksKeptBytesMax = 4L * 1024 * 1024;

    /// <summary>How long the writer rests between what it writes, unless somebody waits.</summary>
    public static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// How long old blocks are read or executed in one go; then as long nothing is done, because
    /// the same processors decide blocks.
    /// </summary>
    public static readonly TimeSpan FillPiece = TimeSpan.FromMilliseconds(20);

    /// <summary>Blocks that are read in one go.</summary>
    public const int FillBlocksMax = 64;

    /// <summary>How often it is looked for blocks that the index does not have.</summary>
    public static readonly TimeSpan FillPeriod = TimeSpan.FromSeconds(1);

    /// <summary>How often progress is logged.</summary>
    public static readonly TimeSpan SayPeriod = TimeSpan.FromSeconds(10);
}
