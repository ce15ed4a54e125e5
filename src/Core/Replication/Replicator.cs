using System.Collections.Immutable;
using System.Diagnostics;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// One company's replica of the ledger: consensus, execution and the queue of what waits, as one
/// state machine. It does no IO: inputs come in, effects go out, in the order in which the node
/// must carry them out (<see cref="ReplicatorOutput"/>). One thread.
/// </summary>
public sealed class Replicator
{
    private readonly ReplicaClock _clock = new();
    private readonly PendingQueue _pending = new();
    private readonly FaultLog _faults;
    private readonly Quarantine _quarantine;
    private readonly Intake _intake;
    private readonly CatchUp _catchUp = new();
    private readonly SnapshotSearch _snapshots;
    private readonly ConsensusRunner _consensus;
    private readonly RecoveryFollower _follower;
    private readonly RecoveryRunner _recovery;
    private readonly OutputBuilder _output = new();
    private long _regossipAtMs;

    /// <summary>
    /// Takes up where the store left off; call <see cref="Restore"/> per block, then
    /// <see cref="Start"/>.
    /// </summary>
    /// <param name="options">Who it is.</param>
    /// <param name="genesis">The network's beginning.</param>
    public Replicator(ReplicatorOptions options, Genesis genesis)
    {
        VerifiedSignatures signatures = new(options.Verify);
        CheckBudget budget = EquivocationWatch.NewBudget();
        _faults = new FaultLog(_clock);
        _quarantine = new Quarantine(_pending, _faults, _clock, options.Self, signatures.Verify);
        _intake = new Intake(
            _pending, options.Self, options.Identity, signatures, budget, _faults, _quarantine);
        _snapshots = new SnapshotSearch(options.SnapshotGapMin, options.SnapshotFromMs);
        _consensus = new ConsensusRunner(
            options, genesis, _clock, signatures, budget, _pending, _intake, _catchUp, _faults,
            _quarantine);
        _follower = new RecoveryFollower(options, _consensus, _catchUp, _clock);
        _recovery = new RecoveryRunner(options, _consensus, _follower, _catchUp, _clock);
    }

    /// <summary>The progress of a recovery without a quorum. For any thread.</summary>
    public RecoveryStatus Recovery => _recovery.Status;

    /// <summary>The newest state; immutable.</summary>
    public LedgerState State => _consensus.Tip.State;

    /// <summary>The newest block with its proof; null before block 1.</summary>
    public ConsensusMessage.Decided? Tip => _consensus.Tip.Proof;

    /// <summary>
    /// Whether a quorum raised the edition above what this program follows, or decided a block that
    /// it cannot repeat. It then proposes, votes and executes nothing, and only serves its blocks.
    /// </summary>
    public bool StandsStill => _consensus.StandsStill;

    /// <summary>Why a decided block cannot be repeated here; null otherwise. For any thread.
    /// </summary>
    public RuleFault? Halt => _faults.Standstill;

    /// <summary>Other recent failures of the rules, for the operator. For any thread.</summary>
    public ImmutableArray<string> Problems => _faults.Problems;

    /// <summary>
    /// The newest block that one honest member at least has, as of the last tick; the own one when
    /// nobody is ahead.
    /// </summary>
    public long NetworkHeight { get; private set; }

    /// <inheritdoc cref="SnapshotSearch.LacksFirstBlock"/>
    public bool LacksFirstBlock => _snapshots.LacksFirstBlock;

    /// <summary>Whether a transaction or a deadline waits for a block. For any thread.</summary>
    public bool HasWork => _consensus.IsWorkWaiting;

    /// <summary>Transactions that wait.</summary>
    public int PendingCount => _pending.Count;

    /// <summary>All that a snapshot must hold to go on from here; null before block 1.</summary>
    public StartPoint? StartPoint => _consensus.Tip.ToStartPoint();

    /// <summary>The ledger clock as this replica reckons it.</summary>
    public Timestamp LedgerNow => _clock.LedgerNow(State);

    /// <summary>
    /// Monotonic milliseconds at which a Tick is wanted at the latest; earlier ones do no harm.
    /// </summary>
    public long WakeAtMs
    {
        get
        {
            if (StandsStill)
            {
                return long.MaxValue;
            }

            long wake = Math.Min(_consensus.WakeAtMs, _catchUp.WakeAtMs(State.Height));
            wake = Math.Min(wake, _recovery.WakeAtMs);
            if (_intake.HasOwn)
            {
                wake = Math.Min(wake, _regossipAtMs);
            }

            return Math.Max(wake, _clock.NowMs);
        }
    }

    /// <summary>Executes a block of the own store, which was proven when it was appended.</summary>
    /// <param name="proof">The next block, as stored.</param>
    /// <param name="isProven">Whether the caller has just checked its certificate.</param>
    /// <returns>
    /// The block as executed, or null. Then <see cref="Halt"/> is set if a rule threw or the block
    /// is proven; otherwise the store is corrupt.
    /// </returns>
    public AppliedBlock? Restore(ConsensusMessage.Decided proof, bool isProven = false) =>
        _consensus.Restore(proof, isProven);

    /// <summary>
    /// Like <see cref="Restore"/>, for a block whose checksum shows that this node stored it. Its
    /// signatures are verified again only if it has another result without that.
    /// </summary>
    public AppliedBlock? Replay(ConsensusMessage.Decided proof) => _consensus.Replay(proof);

    /// <summary>Takes up the votes that the store kept; after the blocks.</summary>
    public void Remember(HeardVotes heard) => _consensus.Remember(heard);

    /// <summary>
    /// Who votes at one of the newest heights, each with whether a vote of theirs was heard; nobody
    /// of an older height.
    /// </summary>
    public IEnumerable<KeyValuePair<CompanyId, bool>> RollAt(long height) =>
        _consensus.RollAt(height);

    /// <summary>Goes on from a snapshot, which its maker has proven.</summary>
    public void Resume(StartPoint standing) => _consensus.Resume(standing);

    /// <summary>Begins to take part.</summary>
    /// <param name="votes">The vote rows of the store.</param>
    /// <param name="pending">The waiting transactions of the store.</param>
    /// <param name="monotonicMs">As in <see cref="ReplicatorInput.Tick"/>.</param>
    /// <param name="wall">As there.</param>
    public ReplicatorOutput Start(
        IEnumerable<DurableRecord> votes,
        IEnumerable<SignedTransaction> pending,
        long monotonicMs,
        Timestamp wall)
    {
        _clock.Start(monotonicMs, wall);
        _consensus.Start([.. votes], _output);
        _intake.Restore(pending);
        _consensus.Tick(_output);
        _intake.Prune(State, _clock.NextBlock(State), _output, isStart: true);
        _consensus.SayWork(_output);
        _consensus.Awake(_output);
        _consensus.SayWork(_output);
        return TakeOutput();
    }

    /// <summary>Takes one input and returns what must be done before anything else.</summary>
    public ReplicatorOutput Step(ReplicatorInput input)
    {
        switch (input)
        {
            case var _ when StandsStill:
                Standstill.Step(input, State, Halt, _output);
                break;
            case ReplicatorInput.Tick tick:
                OnTick(tick);
                break;
            case ReplicatorInput.Received received:
                OnReceived(received);
                break;
            case ReplicatorInput.Submitted submitted:
                OnSubmitted(submitted);
                break;
            case ReplicatorInput.Recalled recalled:
                _consensus.Recall(recalled, _output);
                break;
            case ReplicatorInput.RoundTrips trips:
                _consensus.Measure(trips, _output);
                break;
            case ReplicatorInput.PeersReachable reachable:
                _catchUp.Reach(reachable.Peers);
                _consensus.Reach(reachable.Peers, _output);
                _follower.Reach(reachable.Peers, _output);
                _recovery.Reach(reachable.Peers);
                _intake.ForgetResent();
                _regossipAtMs = _clock.NowMs;
                break;
            case ReplicatorInput.Recover request:
                _recovery.Request(request, _output);
                break;
            case ReplicatorInput.SignRecovery sign:
                _recovery.Sign(sign.Digest, _output);
                break;
            case ReplicatorInput.CancelRecovery:
                _recovery.Cancel();
                break;
            case ReplicatorInput.AcceptBlock accept:
                _follower.Accept(accept.Digest, _output);
                break;
            default:
                throw new UnreachableException(input.ToString());
        }

        _consensus.SayWork(_output);
        return TakeOutput();
    }

    private ReplicatorOutput TakeOutput()
    {
        if (!StandsStill && !_consensus.Leads)
        {
            _intake.SendWithheld(_output);
        }

        _recovery.Settle(_output);
        _quarantine.MoveTo(_output, State.Height);
        _faults.MoveTo(_output);
        return _output.Take();
    }

    private void OnTick(ReplicatorInput.Tick tick)
    {
        if (!_clock.TryMoveTo(tick))
        {
            return;
        }

        _faults.OnTick();
        _consensus.OnTick(_output);
        _recovery.OnTick(_output);
        _follower.OnTick(_output);
        if (_clock.NowMs >= _regossipAtMs)
        {
            _regossipAtMs = _clock.NowMs + ReplicationLimits.RegossipMs;
            _intake.SendOwn(_output);
        }

        if (_catchUp.Next(_clock.NowMs, State.Height) is { } ask)
        {
            _output.Send.Add(ask);
        }

        NetworkHeight = Math.Max(State.Height, _catchUp.KnownHeight(_consensus.Tip.Members));
        if (!_follower.IsContested)
        {
            _snapshots.OnTick(_clock.NowMs, State.Height, NetworkHeight, _output);
        }
    }

    private void OnReceived(ReplicatorInput.Received received)
    {
        CompanyId from = received.From;
        if (!PeerMessage.Codec.TryDecode(received.Bytes, out PeerMessage? message, out string? why))
        {
            _output.Refusals.Add(new RefusedInput(from, "peer.malformed", why));
            return;
        }

        switch (message)
        {
            case PeerMessage.Voting { Message: ConsensusMessage.Decided block }
                when _follower.Handles(block):
                _follower.Take(from, block, _output);
                break;
            case PeerMessage.Recovering recovering:
                _recovery.Hear(from, recovering.Message, _output);
                break;
            case PeerMessage.Voting or PeerMessage.HeldVotes or PeerMessage.GuiltFound
                or PeerMessage.NewestVoteAsked or PeerMessage.NewestVote:
                _consensus.Hear(from, message, _output);
                break;
            case PeerMessage.Syncing syncing:
                _snapshots.Hear(from, syncing.Message, State.Height, NetworkHeight, _output);
                break;
            case PeerMessage.Cosigned or PeerMessage.HeadsAsked:
                _output.Heads.Add(new HeadInput(from, message));
                break;
            case PeerMessage.OutlookSaid or PeerMessage.OutlookAsked:
                _output.Outlooks.Add(new OutlookInput(from, message));
                break;
            case PeerMessage.Gossip gossip:
                OnGossip(from, gossip.Transactions, mayWaitSinceMs: null);
                break;
            case PeerMessage.RoutineGossip gossip:
                OnGossip(from, gossip.Transactions, _clock.NowMs);
                break;
            case PeerMessage.Failing failing:
                _quarantine.Hear(from, failing, State);
                break;
            case PeerMessage.BlockRequest request:
                if (request.FromHeight <= State.Height)
                {
                    _output.Serve.Add(new BlockService(from, request.FromHeight));
                }

                break;
            case PeerMessage.BlockAnswer blocks:
                OnBlocks(from, blocks);
                break;
            default:
                throw new UnreachableException(message.ToString());
        }
    }

    private void OnSubmitted(ReplicatorInput.Submitted submitted)
    {
        foreach (SignedTransaction transaction in submitted.Transactions)
        {
            _intake.Submit(
                transaction, State, _clock.NextBlock(State), _consensus.Leads,
                submitted.MayWait ? _clock.NowMs : null, _output);
        }
    }

    private void OnGossip(CompanyId from, ImmutableArray<byte[]> transactions, long? mayWaitSinceMs)
    {
        if (NetworkHeight - State.Height > ReplicationLimits.FarBehindMin)
        {
            return;
        }

        foreach (byte[] bytes in transactions)
        {
            _intake.Hear(
                from, bytes, State, _clock.NextBlock(State), _consensus.Leads, mayWaitSinceMs,
                _output);
        }
    }

    /// <summary>Passes on the next block; false if it belongs to another chain.</summary>
    private bool TryTake(CompanyId from, ConsensusMessage.Decided block)
    {
        if (StandsStill || !_follower.Handles(block))
        {
            return _consensus.TryTake(from, block, _output);
        }

        _follower.Take(from, block, _output);
        return true;
    }

    private void OnBlocks(CompanyId from, PeerMessage.BlockAnswer answer)
    {
        _snapshots.NoteResponse();
        long before = State.Height;
        ImmutableArray<ConsensusMessage.Decided> older =
            [.. answer.Blocks.TakeWhile(each => each.Height <= before)];
        if (!older.IsEmpty)
        {
            // A hole may be so close to the tip that its answer goes on above it.
            _output.Older.Add(new OlderBlocks(from, older));
            if (older.Length == answer.Blocks.Length)
            {
                return;
            }
        }

        foreach (ConsensusMessage.Decided block in answer.Blocks)
        {
            if (block.Height == State.Height + 1 && TryTake(from, block)
                && State.Height < block.Height)
            {
                // It was none; what follows it cannot be better, and each costs checks.
                break;
            }
        }

        if (StandsStill)
        {
            return;
        }

        if (_catchUp.Answered(from, State.Height > before, _clock.NowMs, State.Height) is { } ask)
        {
            _output.Send.Add(ask);
        }
    }
}
