using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Replication;

/// <summary>What a candidate must remember over a crash.</summary>
/// <param name="Bound">The draft it signed and has not given up.</param>
/// <param name="Abandoned">Drafts it promised not to complete, in the order of the
/// promises.</param>
/// <param name="Held">The complete genesis.</param>
public sealed record FoundingRecord(
    GenesisDraft? Bound, ImmutableArray<Digest> Abandoned, GenesisHeld? Held)
{
    public static Codec<FoundingRecord> Codec { get; } = RecordCodec<FoundingRecord>.Versioned(1)
        .Optional(1, "bound", x => x.Bound, GenesisDraft.Codec)
        .Field(2, "abandoned", x => x.Abandoned, Codecs.List(
            Digest.Codec, 0, FoundingLimits.AbandonedMax))
        .Optional(3, "held", x => x.Held, GenesisHeld.Codec);

    /// <summary>A candidate that has said nothing yet.</summary>
    public static FoundingRecord Empty { get; } = new(null, [], null);
}

/// <summary>
/// Limits that apply while the founders create a network. A draft is a proposed genesis.
/// </summary>
public static class FoundingLimits
{
    /// <summary>
    /// Drafts that a founder can abandon. After that, it signs no further draft, because someone
    /// who knows the invitation code is interfering. Start again with a new code.
    /// </summary>
    public const int AbandonedMax = 1_024;

    /// <summary>Candidate founders that are tracked. Further ones are ignored.</summary>
    public const int CandidatesMax = 4 * LedgerLimits.MembersMax;

    /// <summary>
    /// How far a draft's time can be ahead of the local clock. A later draft is declined.
    /// </summary>
    public const long ClockAheadMaxMs = 60_000;

    /// <summary>
    /// Maximum difference between the clocks of two founders. It is less than
    /// <see cref="ClockAheadMaxMs"/>, so that no draft is declined by a narrow margin.
    /// </summary>
    public const long ClocksApartMaxMs = 30_000;

    /// <summary>
    /// Ticks for which a node proposes no draft after a peer reports that it is already creating a
    /// network. The node asks again on each tick.
    /// </summary>
    public const int BusyTicks = 20;

    /// <summary>
    /// Times that the pause after an abandoned draft doubles, starting from one tick. Two founders
    /// with mismatched settings would otherwise use up all drafts within minutes.
    /// </summary>
    public const int PauseDoublingsMax = 10;
}
