namespace Tomada.Node.Peers.Links;

/// <summary>A node's report on itself in each heartbeat. Consensus does not use it.</summary>
/// <param name="Height">The height of its latest block.</param>
/// <param name="State">Whether it can vote.</param>
internal sealed record Vitals(long Height, VoterState State)
{
    public static Vitals Starting { get; } = new(0, VoterState.Starting);

    /// <summary>Whether the sender's ledger has replaced the receiver's identity key.</summary>
    public bool IsReceiverOutdated { get; init; }
}

/// <summary>Whether a node can vote. The numbers are part of the peer protocol.</summary>
internal enum VoterState : byte
{
    Voting = 0,

    /// <summary>It is still loading its chain.</summary>
    Starting = 1,

    /// <summary>Its voting key is retired, or is not the one on the ledger.</summary>
    NoKey = 2,

    DiskHung = 3,

    /// <summary>It cannot execute a decided block, or the edition is too new for it.</summary>
    Halted = 4,

    /// <summary>Its replication loop has stopped taking input.</summary>
    Blocked = 5,

    /// <summary>The ledger has replaced the identity key that it uses.</summary>
    OutdatedKey = 6,
}
