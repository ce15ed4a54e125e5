namespace Tomada.Replication;

/// <summary>Limits of the cosigning of log checkpoints.</summary>
public static class CosigningLimits
{
    /// <summary>
    /// Interval between checkpoints that all members cosign on a busy network. They cosign the
    /// first block of each interval, which is called a <see cref="Milestone"/>.
    /// </summary>
    public const long PeriodMs = 250;

    /// <summary>
    /// Time without a new block after which the newest checkpoint is cosigned even if it is not a
    /// milestone.
    /// </summary>
    public const long IdleMs = 50;

    /// <summary>
    /// Recent checkpoints held in memory with their cosignatures. Older ones are dropped and no
    /// longer cosigned.
    /// </summary>
    public const int HeadsMax = 1_024;

    /// <summary>
    /// Cosignatures per company for checkpoints that this node has not reached. The oldest is
    /// dropped.
    /// </summary>
    public const int AwaitedPerCompanyMax = 8;

    /// <summary>
    /// Cosignatures per company for checkpoints that conflict with this log. Further ones add no
    /// proof and are dropped.
    /// </summary>
    public const int ForeignPerCompanyMax = 4;

    /// <summary>Maximum number of cosignatures in one message.</summary>
    public const int PerMessageMax = 128;

    /// <summary>Checkpoint messages per second from one peer. Further ones are dropped.</summary>
    public const int MessagesPerSecondMax = 40;

    /// <summary>
    /// Invalid cosignatures per second from one peer. At the limit, no more are verified in that
    /// second.
    /// </summary>
    public const int WrongPerSecondMax = 4;

    /// <summary>
    /// Interval at which a node that has started repeats its request to peers that have not
    /// responded.
    /// </summary>
    public const long AskMs = 500;

    /// <summary>
    /// Interval at which a node requests the cosignatures that the last checkpoint of an idle
    /// network still lacks for a quorum.
    /// </summary>
    public const long AskAgainMs = 2_000;
}
