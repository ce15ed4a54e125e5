using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Offer = Tomada.Replication.RecoveryMessage.Offer;

namespace Tomada.Replication;

/// <summary>A proposal that this node may sign, with the digest of its block.</summary>
internal sealed record CheckedProposal(RecoveryProposal Proposal, Digest Digest);

/// <summary>
/// Builds the block to sign from the participants' offers, and checks a block that another
/// participant has signed (spec/consensus.md, Recovery).
/// </summary>
internal sealed class RecoveryDrafts(
    ReplicatorOptions options, ConsensusRunner consensus, ReplicaClock clock)
{
    // The draft is checked once a second, and building it can take long on a large state.
    private (Digest Tip, Digest Plan, Timestamp Time, byte[] Value, Digest Digest)? _built;

    /// <summary>Why the last call returned null.</summary>
    public string? Problem { get; private set; }

    private LedgerState State => consensus.Tip.State;

    /// <summary>Builds the proposal that follows from these offers.</summary>
    /// <param name="own">This node's offer.</param>
    /// <param name="offers">One offer of each participant, for this node's newest block.</param>
    public CheckedProposal? Build(Offer own, ImmutableSortedDictionary<CompanyId, Offer> offers)
    {
        int round = offers.Values.Max(each => each.Round);
        RecoveryKind kind = KindOf(round, own.Participants);
        long height = State.Height + 1;

        // The highest lock may have been decided by members that have since lost it.
        Consensus.Lock? locked = offers.Values.Select(each => each.Lock).OfType<Consensus.Lock>()
            .Where(each => IsEndorsed(each.Value, each.Certificate))
            .MaxBy(each => each.Ballot);
        if (locked is not null)
        {
            return Check(
                own, new(kind, round, height, own.Participants, locked.Value, locked.Certificate));
        }

        RecoveryPlan plan = new(
            kind,
            [.. offers.Select(each => new RecoveryParticipant(each.Key, each.Value.Key))],
            RecoveryPlan.RemovedBy(own.Participants, State.Members));
        Timestamp time = new(
            Math.Max(State.Time.UnixMs + 1, offers.Values.Max(each => each.Time.UnixMs)));
        return BlockOf(plan, time) is var (value, _)
            ? Check(own, new(kind, round, height, own.Participants, value, null))
            : null;
    }

    /// <summary>Returns the proposal if this node may sign it.</summary>
    /// <param name="own">This node's offer.</param>
    /// <param name="proposal">Built here, or signed by another participant.</param>
    public CheckedProposal? Check(Offer own, RecoveryProposal proposal)
    {
        if (proposal.Round < own.Round
            || proposal.Round > own.Round + ReplicationLimits.RecoveryRoundsAheadMax)
        {
            return Fail($"the plan is for attempt {proposal.Round}, not {own.Round}");
        }

        if (proposal.Kind != KindOf(proposal.Round, own.Participants)
            || !proposal.Participants.SequenceEqual(own.Participants))
        {
            return Fail("the plan is for other participants");
        }

        if (!SealedBlock.TryRead(proposal.Value, out SealedBlock? block)
            || proposal.Height != State.Height + 1)
        {
            return Fail($"the plan is not a valid block {State.Height + 1}");
        }

        if (own.Lock is { } locked && !(proposal.Endorsed?.Ballot >= locked.Ballot))
        {
            return Fail($"the plan drops block {proposal.Height}, which may have been decided");
        }

        if (proposal.Endorsed is { } endorsed && !IsEndorsed(proposal.Value, endorsed))
        {
            return Fail($"the plan keeps a block {proposal.Height} that no quorum has endorsed");
        }

        return proposal.Endorsed is not null || IsRecovery(own, proposal, block)
            ? new CheckedProposal(proposal, block.Digest)
            : null;
    }

    /// <summary>Returns whether a proposal is too old for any further signature.</summary>
    public bool HasExpired(RecoveryProposal proposal) => proposal.Endorsed is null
        && SealedBlock.TryRead(proposal.Value, out SealedBlock? block)
        && IsTooOld(block.Seal.Time);

    private RecoveryKind KindOf(int round, ImmutableArray<CompanyId> participants) =>
        round == 0 && participants.Length >= consensus.Tip.Members.Q
            ? RecoveryKind.Resume
            : RecoveryKind.Break;

    private bool IsEndorsed(byte[] value, Certificate certificate) =>
        certificate.Height == State.Height + 1
        && certificate.IsValid(
            consensus.Tip.Members, new VoteVerifier(State.Network, options.Verify),
            VoteType.Endorse)
        && consensus.DigestIfValid(value) == certificate.Digest;

    private bool IsRecovery(Offer own, RecoveryProposal proposal, SealedBlock block)
    {
        if (RecoveryBlocks.PlanOf(block.Block) is not { } plan || plan.Kind != proposal.Kind
            || !plan.Companies().SequenceEqual(own.Participants))
        {
            Problem = "the block does not contain the plan";
            return false;
        }

        PublicKey key = plan.KeyOf(options.Self)!.Value;
        if (key != own.Key.Key && options.SignerOf?.Invoke(key) is null)
        {
            Problem = "the plan has a voting key for this company that this node does not hold";
            return false;
        }

        if (BlockOf(plan, block.Seal.Time) is not var (_, digest))
        {
            return false;
        }

        Problem = digest == block.Digest ? null : "the block does not follow from its plan";
        return Problem is null;
    }

    private (byte[] Value, Digest Digest)? BlockOf(RecoveryPlan plan, Timestamp time)
    {
        Problem = WhyNotAt(time);
        if (Problem is not null)
        {
            return null;
        }

        Digest id = new MemberChange.Recover(plan).Id;
        if (_built is not { } built || (built.Tip, built.Plan, built.Time) != (State.Tip, id, time))
        {
            if (!RecoveryBlocks.TryBuild(
                State, plan, time, options.Verify, out AppliedBlock? block, out string? why))
            {
                Problem = why;
                return null;
            }

            built = (State.Tip, id, time, Block.Codec.Encode(block.Block), block.Digest);
            _built = built;
        }

        return (built.Value, built.Digest);
    }

    /// <summary>
    /// Checks the time. A later one would stop the ledger until the clocks reach it, and an earlier
    /// one would shorten the grace for deadlines.
    /// </summary>
    private string? WhyNotAt(Timestamp time)
    {
        long now = clock.NextBlock(State).UnixMs;
        if (time.UnixMs > now + (ReplicationLimits.ClockToleranceMs * State.Clock.Factor))
        {
            return $"the plan's time {time} is in the future; check the participants' clocks";
        }

        return time <= State.Time || IsTooOld(time)
            ? $"the plan's time {time} is too old; all participants must start over"
            : null;
    }

    private bool IsTooOld(Timestamp time) => clock.NextBlock(State).UnixMs - time.UnixMs
        > ReplicationLimits.RecoveryPlanAgeMsMax * State.Clock.Factor;

    private CheckedProposal? Fail(string problem)
    {
        Problem = problem;
        return null;
    }
}
