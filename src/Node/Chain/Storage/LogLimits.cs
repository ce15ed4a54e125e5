namespace Tomada.Node.Storage;

/// <summary>Limits of a node's copy of the public log and its checkpoints.</summary>
public static class LogLimits
{
    /// <summary>Full log tiles in the cache, about 16 KiB each. A full cache is cleared.</summary>
    public const int TilesMax = 2_048;

    /// <summary>
    /// Entries between two saves of the log tree's right edge. A start rereads at most this many.
    /// </summary>
    public const long EdgeEntriesMax = 4_096;

    /// <summary>Queued checkpoint messages. A further one is dropped.</summary>
    public const int HeadInputsMax = 256;

    /// <summary>
    /// Queued cosignature requests from outside clients. A further one is rejected.
    /// </summary>
    public const int WitnessMax = 64;

    /// <summary>
    /// Blocks that wait to be checked for cosigning. When the queue is full, the sender waits.
    /// </summary>
    public const int StandsMax = 64;

    /// <summary>
    /// Checkpoints with a quorum of cosignatures that are kept on disk. Older ones are deleted.
    /// </summary>
    public const int HeadsKept = 256;

    /// <summary>
    /// Proofs of conflicting checkpoints that wait to be reported. A further one is dropped.
    /// </summary>
    public const int FoundMax = 64;

    /// <summary>
    /// Longest delay before the newest cosigned checkpoint is saved. If it is lost, the node
    /// requests it from its peers.
    /// </summary>
    public static readonly TimeSpan KeepHeadsPeriod = TimeSpan.FromSeconds(1);
}
