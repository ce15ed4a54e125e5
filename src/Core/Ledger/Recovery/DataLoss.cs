using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// A node's loss of local records, as by a restore. It tells which records may be missing, so
/// that no other code compares wall time with ledger time. The default value is no loss.
/// </summary>
/// <param name="UntilMs">The wall time at which the node continued, in Unix milliseconds.</param>
public readonly record struct DataLoss(long? UntilMs)
{
    /// <summary>It differs for each loss. Stored hashes and cursors contain it.</summary>
    public long? Id => UntilMs;

    /// <summary>Returns whether a record from a ledger time may be lost.</summary>
    public bool MayInclude(LedgerState state, Timestamp time) =>
        MayIncludeWall(state.Clock.ToEarliestWall(time, state.Genesis.Draft.Time));

    public bool MayIncludeWall(Timestamp wall) => wall.UnixMs < UntilMs;

    /// <summary>A founder's data directory is empty before the genesis, and lost nothing.</summary>
    public bool IsAfterGenesis(LedgerState state) => MayInclude(state, state.Genesis.Draft.Time);

    public bool IsWithin(TimeSpan age, DateTimeOffset now) =>
        now.ToUnixTimeMilliseconds() - UntilMs <= age.Ticks / TimeSpan.TicksPerMillisecond;

    /// <summary>Returns the ledger time at which the node continued.</summary>
    public Timestamp EndIn(LedgerState state) => state.Clock.ToLedger(new(UntilMs!.Value));
}
