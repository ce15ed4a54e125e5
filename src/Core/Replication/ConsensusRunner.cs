using System.Collections.Immutable;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Takes consensus from height to height: gives it what the members say, executes what it decides,
/// and begins the next height on it. It watches for those who contradict themselves, and for a disk
/// that is not the one this node voted with.
/// </summary>
internal sealed class ConsensusRunner
{
    private readonly ReplicatorOptions _options;
    private readonly ReplicaClock _clock;
    private readonly VerifiedSignatures _signatures;
    private readonly PendingQueue _pending;
    private readonly Intake _intake;
    private readonly CatchUp _catchUp;
    private readonly LedgerValues _values;
    private readonly Complaints _complaints;
    private readonly VotingKeys _votingKeys;
    private readonly EquivocationWatch _guilt;
    private readonly AmnesiaCheck _awakening;
    private readonly BlockDelay _delay;
    private readonly FaultLog _faults;
    private readonly Quarantine _quarantine;
    private Replica? _replica;
    private bool? _saidWork;

    public ConsensusRunner(
        ReplicatorOptions options,
        Genesis genesis,
        ReplicaClock clock,
        VerifiedSignatures signatures,
        CheckBudget budget,
        PendingQueue pending,
        Intake intake,
        CatchUp catchUp,
        FaultLog faults,
        Quarantine quarantine)
    {
        _faults = faults;
        _quarantine = quarantine;
        _options = options;
        _clock = clock;
        _signatures = signatures;
        _pending = pending;
        _intake = intake;
        _catchUp = catchUp;
        _delay = new BlockDelay(pending, clock);
        _complaints = new Complaints(options.Self);
        _votingKeys = new VotingKeys(options, signatures);
        _values = new LedgerValues(pending, options.Self, signatures.Verify, faults, quarantine);
        ChainTip tip = ChainTip.AtGenesis(genesis);
        _guilt = new EquivocationWatch(options.Self, options.Verify, tip.State, budget);
        _awakening = new AmnesiaCheck(options.Self, options.Verify);
        StandAt(tip, null);
    }

    /// <summary>Where the chain ends here.</summary>
    public ChainTip Tip { get; private set; }

    /// <summary>
    /// Whether this program cannot follow the chain any further, because it does not know the
    /// edition or cannot repeat a decided block.
    /// </summary>
    public bool StandsStill => !State.Edition.IsKnown || _faults.Standstill is not null;

    /// <summary>Whether this company proposes next.</summary>
    public bool Leads => Started.Leader == _options.Self;

    /// <summary>When a tick is wanted at the latest; monotonic milliseconds.</summary>
    public long WakeAtMs => Math.Min(
        Math.Min(Started.WakeAtMs, _awakening.WakeAtMs),
        Math.Min(_clock.DeadlineWakeAtMs(State), _delay.WakeAtMs));

    /// <summary>The height at which this node has signed a recovery, and casts no vote.</summary>
    public long? SignedHeight { get; set; }

    /// <summary>Whether consensus has started the next height, and has loaded its lock.</summary>
    public bool HasBegun => Started.Height == State.Height + 1;

    /// <summary>This node's lock at the next height; null if it has none.</summary>
    public Consensus.Lock? Lock => HasBegun ? Started.Lock : null;

    private LedgerState State => Tip.State;

    private Replica Started
    {
        get
        {
            Invariant.Require(_replica is not null, "a replicator is started before it steps");
            return _replica;
        }
    }

    private bool MayVote => _votingKeys.IsHeld && _awakening.MayVote(State)
        && SignedHeight != State.Height + 1;

    /// <inheritdoc cref="Replicator.Restore"/>
    public AppliedBlock? Restore(ConsensusMessage.Decided proof, bool isProven)
    {
        Invariant.Require(_replica is null, "blocks are restored before the start");
        ValueCheck check = _values.CheckCertified(proof);
        if (check is not LedgerValue value)
        {
            if (isProven || _values.Thrown is not null)
            {
                Stop(((ValueCheck.Refused)check).Reason);
            }

            return null;
        }

        StandAt(Tip.After(value.Applied, proof), Tip.Members);
        return value.Applied;
    }

    /// <inheritdoc cref="Replicator.Replay"/>
    public AppliedBlock? Replay(ConsensusMessage.Decided proof)
    {
        Invariant.Require(_replica is null, "blocks are replayed before the start");
        if (_values.RepeatUnverified(proof) is not { } value)
        {
            return Restore(proof, isProven: false);
        }

        StandAt(Tip.After(value.Applied, proof), Tip.Members);
        return value.Applied;
    }

    /// <inheritdoc cref="Replicator.Remember"/>
    public void Remember(HeardVotes heard) => _guilt.Remember(heard);

    /// <inheritdoc cref="VoteWatch.RollAt"/>
    public IEnumerable<KeyValuePair<CompanyId, bool>> RollAt(long height) => _guilt.RollAt(height);

    /// <inheritdoc cref="Replicator.Resume"/>
    public void Resume(StartPoint standing)
    {
        Invariant.Require(_replica is null, "a snapshot is taken up before the start");
        StandAt(ChainTip.Of(standing), MemberSets.Of(standing.Deciders));
    }

    /// <summary>Whether consensus was last notified that work is waiting.</summary>
    public bool IsWorkWaiting => _saidWork == true;

    /// <summary>Begins to take part.</summary>
    /// <param name="votes">The vote rows of the store.</param>
    /// <param name="output">Takes the effects.</param>
    public void Start(ImmutableArray<DurableRecord> votes, OutputBuilder output)
    {
        // What of the disk is damaged is known only now: its key may be lost since the blocks.
        _votingKeys.MoveTo(State);
        _awakening.Begin(State, Tip.Members, votes);
        _guilt.HearOwn([Tip.Proof], _values, output);
        _guilt.HearOwn(votes, _values, output);
        _replica = new Replica(
            new ReplicaOptions
            {
                Self = _options.Self,
                Network = State.Network,
                BaseTimeoutMs = _options.BaseTimeoutMs,
            },
            _values,
            _votingKeys.Sign,
            _signatures.Verify,
            votes);
    }

    /// <summary>Time passed.</summary>
    public void OnTick(OutputBuilder output)
    {
        _guilt.OnTick(_clock.NowMs, output);
        Awake(output);
        Tick(output);
    }

    /// <summary>The same for consensus alone.</summary>
    public void Tick(OutputBuilder output) =>
        Drive(new Input.Tick(_clock.NowMs, _clock.LedgerNow(State)), output);

    /// <summary>The peers with a live channel.</summary>
    public void Reach(ImmutableSortedSet<CompanyId> peers, OutputBuilder output)
    {
        Drive(new Input.PeersReachable(peers), output);
        _awakening.Reach(peers);
        Awake(output);
    }

    /// <summary>How long messages take.</summary>
    public void Measure(ReplicatorInput.RoundTrips trips, OutputBuilder output)
    {
        _delay.RoundTripsMs = trips.Ms;
        if (trips.OfQuorum(Tip.Members) is { } ms)
        {
            Drive(new Input.RoundTrip(ms), output);
        }
    }

    /// <summary>What the store kept of a late vote's height.</summary>
    public void Recall(ReplicatorInput.Recalled recalled, OutputBuilder output) =>
        _guilt.Recall(recalled.Late, recalled.Kept, output);

    /// <summary>What a member says of votes: its own, and those that it has heard.</summary>
    public void Hear(CompanyId from, PeerMessage message, OutputBuilder output)
    {
        switch (message)
        {
            case PeerMessage.Voting { Message: var said }:
                TryTake(from, said, output);

                // Afterwards: a decision does not wait for it.
                _guilt.Hear(from, said, _values, output);
                break;
            case PeerMessage.HeldVotes or PeerMessage.GuiltFound:
                _guilt.Hear(from, message, output);
                break;
            case PeerMessage.NewestVoteAsked:
                _guilt.Answer(from, output);
                break;
            case PeerMessage.NewestVote answer:
                _awakening.Hear(from, answer);
                Awake(output);
                break;
            default:
                throw new UnreachableException(message.ToString());
        }
    }

    /// <summary>Steps on a message, unless it is a block of another chain.</summary>
    public bool TryTake(CompanyId from, ConsensusMessage message, OutputBuilder output)
    {
        if (message is ConsensusMessage.Decided decided
            && _guilt.IsFork(from, decided, _values, output))
        {
            return false;
        }

        // After signing a recovery, consensus must not decide that height on its own.
        if (message.Height != SignedHeight || message is ConsensusMessage.Tip)
        {
            Drive(new Input.Received(from, message), output);
        }

        return true;
    }

    /// <summary>Casts no further vote at a height for which a recovery is signed.</summary>
    public void StopVoting(long height, OutputBuilder output)
    {
        SignedHeight = height;
        Drive(new Input.VotingStopped(), output);
    }

    /// <summary>Returns the digest of an ordinary block that is valid on the tip.</summary>
    public Digest? DigestIfValid(byte[] value) =>
        (_values.Check(value, State.Time, fresh: false) as LedgerValue)?.Digest;

    /// <summary>Appends a block whose certificate was checked outside consensus.</summary>
    public bool TryAppend(ConsensusMessage.Decided proof, OutputBuilder output)
    {
        ValueCheck check = _values.CheckCertified(proof);
        if (check is not LedgerValue value)
        {
            Stop(((ValueCheck.Refused)check).Reason);
            return false;
        }

        if (SignedHeight == proof.Height && proof.Certificate.Recovery is not null)
        {
            _awakening.ForgetHeights();
        }

        bool hasBegun = HasBegun;
        Drive(new Input.VotingStopped(), output);
        if (Append(value, proof, output) && hasBegun)
        {
            Drive(NextHeight(), output);
        }

        return true;
    }

    /// <summary>
    /// Begins the first height, and votes as soon as enough have said what they hold.
    /// </summary>
    public void Awake(OutputBuilder output)
    {
        if (_awakening.OnTick(_clock.NowMs, output))
        {
            Drive(NextHeight(), output);
        }
        else if (Started.OnlyFollows && MayVote)
        {
            Drive(new Input.VotingAllowed(), output);
        }
    }

    /// <summary>Tells consensus whether work waits, when that has changed.</summary>
    public void SayWork(OutputBuilder output)
    {
        while (!StandsStill && HasWork() is var work && work != _saidWork)
        {
            _saidWork = work;
            Drive(new Input.WorkWaiting(work), output);
        }
    }

    /// <summary>
    /// A transaction waits that may be in a block, or a deadline has been due for a while.
    /// </summary>
    private bool HasWork() =>
        (_intake.HasWork(State, _clock.NextBlock(State)) && !_delay.MayWait(State, Leads))
        || _clock.IsDeadlineDue(State);

    /// <summary>Gives consensus an input, and every decision its next height.</summary>
    private void Drive(Input input, OutputBuilder effects)
    {
        if (StandsStill)
        {
            return;
        }

        Output output = Started.Step(input);
        while (true)
        {
            Collect(output, effects);
            if (output.Unrepeatable is { } why)
            {
                Stop(why);
            }

            if (output.Decided is not { } decision
                || !Append((LedgerValue)decision.Value, decision.Proof, effects))
            {
                return;
            }

            output = Started.Step(NextHeight());
        }
    }

    /// <summary>Moves the tip to a block, and returns whether the next height can start.</summary>
    private bool Append(LedgerValue value, ConsensusMessage.Decided proof, OutputBuilder effects)
    {
        StandAt(Tip.After(value.Applied, proof), Tip.Members);
        effects.Append.Add(new AppendedBlock(value.Applied, proof));
        _intake.Forget(value.Applied, effects);
        _delay.OnBlock(value.Applied);
        _faults.OnBlock();
        if (StandsStill)
        {
            // What waits stays on the disk for a program that knows the rules.
            return false;
        }

        Timestamp nextBlock = _clock.NextBlock(State);
        _intake.Prune(State, nextBlock, effects);
        _quarantine.OnBlock(State);
        _complaints.OnBlock(value.Applied, _pending, State, nextBlock, _clock.NowMs);

        // Before the height starts: a lone member would otherwise begin one for nothing.
        Collect(Started.Step(new Input.Tick(_clock.NowMs, _clock.LedgerNow(State))), effects);
        _saidWork = HasWork();
        Collect(Started.Step(new Input.WorkWaiting(_saidWork.Value)), effects);
        return true;
    }

    /// <summary>Enters the standstill: the next block is decided, and is not valid here.</summary>
    private void Stop(string why) => _faults.Stop(
        State.Height + 1,
        _values.Thrown is { } error ? Containment.Describe(error) : why,
        _values.Thrown);

    /// <param name="tip">Where the chain ends from now on.</param>
    /// <param name="deciders">Who decided that block; null before block 1.</param>
    [MemberNotNull(nameof(Tip))]
    private void StandAt(ChainTip tip, MemberSet? deciders)
    {
        Tip = tip;
        _values.MoveTo(State, deciders);
        _votingKeys.MoveTo(State);
        bool isMeant = _options.Anchor?.Allows(State) ?? true;
        Invariant.Require(isMeant, $"block {State.Height} is the one that the invitation names");
        _guilt.MoveTo(State, tip.Members);
        _awakening.MoveTo(State, tip.Members);
    }

    private Input.StartHeight NextHeight()
    {
        int start = Tip.Term.StartIndex(Tip.Members);
        bool complains =
            _complaints.Against(Tip.Members.Leader(start, 0).Company, Started.BaseTimeoutMs);
        return new(
            State.Height + 1, State.Tip, State.Time, Tip.Members, start, Tip.Proof, complains,
            MayVote);
    }

    private void Collect(Output output, OutputBuilder effects)
    {
        effects.Add(output);
        _guilt.HearOwn(output.Send.Select(each => each.Message), _values, effects);
        foreach (PeerHeight ahead in output.PeersAhead)
        {
            _catchUp.Heard(ahead.Company, ahead.Height - 1);
        }
    }
}
