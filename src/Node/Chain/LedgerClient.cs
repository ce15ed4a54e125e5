using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Tomada.Ledger;
using Tomada.Node.Chain.Locations;
using Tomada.Node.Common;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// The node's interface to the ledger: read the newest state, submit a transaction and wait for its
/// result, or follow the blocks. Thread-safe; the replication loop feeds it.
/// </summary>
public sealed class LedgerClient
{
    /// <summary>
    /// The newest blocks that followers can read from memory. Older ones are in the database.
    /// </summary>
    public const int RecentBlocksMax = 1_024;

    /// <summary>
    /// The encoded size limit for those blocks; in memory they take five times as much. Above it,
    /// older blocks are evicted early, but never the newest.
    /// </summary>
    public const long RecentBytesMax = 8L * 1024 * 1024;

    /// <summary>
    /// How long a transaction may wait, in wall time; the rules' maximum is 10 min.
    /// </summary>
    public static readonly TimeSpan Validity = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The submission timeout, in wall time. Only a block can expire a transaction, and none may
    /// come on an idle chain or without a quorum.
    /// </summary>
    public static readonly TimeSpan Patience = Validity + TimeSpan.FromSeconds(5);

    /// <summary>The age from which a meter reading no longer waits to share a block.</summary>
    internal static readonly TimeSpan LateReading = TimeSpan.FromSeconds(1);

    /// <summary>The time before its deadline from which a transaction no longer waits.</summary>
    internal static readonly TimeSpan NearDeadline = TimeSpan.FromSeconds(10);

    internal const int Lane = 0;

    private const string UndecidedText =
        "timed out waiting for a block; the transaction may still be applied, so look it up on the "
        + "ledger before you submit it again";

    private readonly
        ConcurrentDictionary<TransactionId, TaskCompletionSource<TransactionResult>> _waiting = [];
    private readonly SignMessage _sign;
    private readonly ChannelWriter<OwnInput> _inputs;
    private readonly TimeProvider _wall;
    private readonly Func<bool>? _isHalted;
    private readonly Func<LedgerState, string?>? _whyPaused;
    private readonly Lock _signing = new();
    private readonly RecentBlocks _recent = new();
    private readonly StrongBox<int> _reservations = new();
    private readonly StrongBox<int> _others = new();
    private TaskCompletionSource _moved = NewSignal();
    private LedgerState _state;
    private long _lastNumber;
    private long _editionFrom;

    // Counting the dictionary would take all of its locks.
    private int _waitingCount;

    internal LedgerClient(
        CompanyId self,
        SignMessage sign,
        ChannelWriter<OwnInput> inputs,
        TimeProvider wall,
        LedgerState state,
        long lastNumber,
        Func<bool>? isHalted = null,
        Func<LedgerState, string?>? whyPaused = null)
    {
        (_isHalted, _whyPaused) = (isHalted, whyPaused);
        Self = self;
        _sign = sign;
        _inputs = inputs;
        _wall = wall;
        _state = state;
        Locations = new LocationCatalog(this);
        _lastNumber = lastNumber;
        MovedAtMs = wall.MonotonicMs();
        Times = new DecisionTimes(wall);
        Offers = new RecentOffers(wall);
        Followers = new FollowerSignal(wall);
    }

    /// <summary>
    /// Raised for each block before <see cref="State"/> shows it. A handler delays consensus, so
    /// it may only take notes. Anything else belongs in a <see cref="LedgerFollower"/>.
    /// </summary>
    internal event Action<AppliedBlock>? Publishing;

    /// <summary>The locations with their EVSEs, by id and by position.</summary>
    internal LocationCatalog Locations { get; }

    /// <summary>The company whose node this is.</summary>
    public CompanyId Self { get; }

    /// <summary>The newest applied state; an immutable snapshot.</summary>
    public LedgerState State => Volatile.Read(ref _state);

    /// <summary>
    /// The first block of the edition in force, when it was raised while this node ran.
    /// </summary>
    public long? EditionFrom => Interlocked.Read(ref _editionFrom) is var from and > 0
        ? from : null;

    /// <summary>Whether the node has stopped at a decided block that it cannot repeat.</summary>
    internal bool IsHalted => _isHalted?.Invoke() ?? false;

    /// <inheritdoc cref="RestrictionRecord"/>
    internal long RestrictedAt
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Whether this is a follower that cannot know who may read its entries.</summary>
    internal bool IsLockedOut
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Whether this is a follower whose source withholds the later blocks.</summary>
    internal bool IsHeldBack
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Whether only members and auditors may read this node's entries.</summary>
    internal bool IsRestricted => IsLockedOut || (State is var state
        && (state.Rules.RestrictedAudit == true || state.Height < RestrictedAt));

    /// <summary>Why the node accepts no transactions until its operator acts, or null.</summary>
    internal string? WhyPaused => _whyPaused?.Invoke(State);

    /// <summary>Why a transaction contradicts what the company signed elsewhere, or null.</summary>
    internal Func<Body, string?> FindConflict { get; set; } = _ => null;

    /// <summary>Reads the archived records that this node has.</summary>
    internal ArchiveReader Archive { get; set; } = ArchiveReader.None;

    /// <summary>Returns a batch of the archive, if necessary from a peer.</summary>
    internal Func<int, CancellationToken, Task<BatchContent?>> GetBatchAsync { get; set; } =
        (_, _) => Task.FromResult<BatchContent?>(null);

    /// <summary>Whether the node's routine transactions may wait to share a block.</summary>
    internal bool SharesBlocks { get; set; }

    /// <summary>Whether a caller waits for the result of a transaction.</summary>
    internal bool IsAwaited => Volatile.Read(ref _waitingCount) > 0;

    /// <summary>How long this company's recent transactions took.</summary>
    internal DecisionTimes Times { get; }

    /// <inheritdoc cref="RecentOffers"/>
    internal RecentOffers Offers { get; }

    /// <summary>Who voted on the newest blocks.</summary>
    internal VoteRoll Votes { get; } = new();

    /// <summary>
    /// Completes when <see cref="State"/> changes. Get it before reading the state.
    /// </summary>
    public Task Moved => Volatile.Read(ref _moved).Task;

    internal TimeProvider Wall => _wall;

    /// <summary>Wakes the readers of <see cref="FollowAsync"/>.</summary>
    internal FollowerSignal Followers { get; }

    /// <summary>The monotonic time at which the newest block was published.</summary>
    internal long MovedAtMs
    {
        get => Volatile.Read(ref field);
        private set => Volatile.Write(ref field, value);
    }

    /// <summary>The ledger clock.</summary>
    public Timestamp Now() => State.Clock.ToLedger(WallNow());

    /// <summary>The wall clock.</summary>
    public Timestamp WallNow() => new(_wall.GetUtcNow().ToUnixTimeMilliseconds());

    /// <summary>
    /// Signs and queues a transaction, then waits until it is in a block, can never be in one, or
    /// <see cref="Patience"/> has elapsed.
    /// </summary>
    /// <param name="body">The transaction's content.</param>
    /// <param name="stop">Stops waiting; the transaction may still be decided.</param>
    public Task<TransactionResult> SubmitAsync(Body body, CancellationToken stop) =>
        SubmitAsync(body, Patience, mayWait: false, null, stop);

    /// <summary>The same, and passes the transaction's ID before it is queued.</summary>
    internal Task<TransactionResult> SubmitAsync(
        Body body, Action<TransactionId> beforeQueued, CancellationToken stop) =>
        SubmitAsync(body, Patience, mayWait: false, beforeQueued, stop);

    /// <summary>
    /// Submits a transaction that the node makes by itself. Nobody waits for a routine one, so it
    /// may wait to share a block.
    /// </summary>
    internal Task<TransactionResult> SubmitAutomaticAsync(Body body, CancellationToken stop) =>
        SubmitAsync(body, Patience, MayWait(body), null, stop);

    /// <summary>
    /// Submits without a timeout, for callers that must not report failure while success is
    /// possible.
    /// </summary>
    public Task<TransactionResult> SubmitUntilCertainAsync(Body body, CancellationToken stop) =>
        SubmitAsync(body, Timeout.InfiniteTimeSpan, mayWait: false, null, stop);

    /// <summary>Submits a transaction from <see cref="Prepare"/>, even that of an earlier process.
    /// Only one caller at a time may wait for it.</summary>
    internal Task<TransactionResult> SubmitAsync(Transaction prepared, CancellationToken stop)
    {
        lock (_signing)
        {
            _lastNumber = Math.Max(_lastNumber, prepared.Number);
        }

        return SubmitOneAsync(prepared.Body, Patience, mayWait: false, null, stop, prepared);
    }

    // A session's readings are submitted one after another, so a backlog of them must not wait.
    private bool MayWait(Body body) => SharesBlocks && RoutineTransactions.Includes(body)
        && !(body is ReportMeter meter && Now().Since(meter.Reading.At) > LateReading)
        && !(LedgerSubmitter.FindDeadline(() => State, body, Now())?.Since(Now())
            < NearDeadline * State.Clock.Factor);

    private Task<TransactionResult> SubmitAsync(
        Body body, TimeSpan patience, bool mayWait, Action<TransactionId>? beforeQueued,
        CancellationToken stop)
    {
        if (FindConflict(body) is { } conflict)
        {
            TransactionResult rejected =
                new(default, TransactionEnd.Refused, null, 0, -1, conflict);
            return Task.FromResult(rejected with { HasFailed = true });
        }

        if (Ledger.Archive.NamedBy(body) is not { } id)
        {
            return SubmitOneAsync(body, patience, mayWait, beforeQueued, stop);
        }

        RestoringSubmission submission = new(
            () => State, batch => GetBatchAsync(batch, stop),
            restore => SubmitOneAsync(restore, Patience, mayWait: false, null, stop));
        return submission.SubmitAsync(
            id, () => SubmitOneAsync(body, patience, mayWait, beforeQueued, stop));
    }

    private async Task<TransactionResult> SubmitOneAsync(
        Body body, TimeSpan patience, bool mayWait, Action<TransactionId>? beforeQueued,
        CancellationToken stop, Transaction? prepared = null)
    {
        if (WhyPaused is { } why)
        {
            return new TransactionResult(default, TransactionEnd.Busy, null, 0, -1, why);
        }

        StrongBox<int> ofKind = ReservationTransactions.Includes(body) ? _reservations : _others;
        if (Volatile.Read(ref _waitingCount) >= ReplicationLimits.PendingPerCompanyMax
            || Volatile.Read(ref ofKind.Value) >= ReplicationLimits.PendingPerKindMax)
        {
            // Check before taking a sequence number, because unused numbers leave gaps in the
            // stream.
            return new TransactionResult(
                default, TransactionEnd.Busy, null, 0, -1,
                    "too many transactions are waiting; try again later");
        }

        TaskCompletionSource<TransactionResult> end =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
        Offers.Note(body);
        UnsignedTransaction transaction = new(prepared ?? Prepare(body));
        beforeQueued?.Invoke(transaction.Id);
        _waiting[transaction.Id] = end;
        Interlocked.Increment(ref _waitingCount);
        Interlocked.Increment(ref ofKind.Value);
        long begun = _wall.GetTimestamp();
        try
        {
            await _inputs.WriteAsync(new OwnInput.Unsigned(transaction, mayWait), stop);
            TransactionResult result = await end.Task.WaitAsync(patience, _wall, stop);
            if (result.End is TransactionEnd.Decided or TransactionEnd.Expired)
            {
                Times.Add(_wall.GetElapsedTime(begun));
            }

            return result;
        }
        catch (TimeoutException)
        {
            Times.Add(_wall.GetElapsedTime(begun));
            return new TransactionResult(
                transaction.Id, TransactionEnd.Undecided, null, 0, -1, UndecidedText);
        }
        finally
        {
            _waiting.TryRemove(transaction.Id, out _);
            Interlocked.Decrement(ref _waitingCount);
            Interlocked.Decrement(ref ofKind.Value);
        }
    }

    /// <summary>
    /// Yields every block above a height once, in order, for as long as the caller reads. Blocks
    /// older than the newest <see cref="RecentBlocksMax"/> must be read from the database. Some
    /// blocks come in batches; see <see cref="FollowerSignal"/>.
    /// </summary>
    /// <param name="afterHeight">The height that the caller already knows.</param>
    /// <param name="stop">Ends the stream.</param>
    /// <exception cref="FollowerTooSlowException">The next block is no longer in
    /// memory.</exception>
    public async IAsyncEnumerable<AppliedBlock> FollowAsync(
        long afterHeight, [EnumeratorCancellation] CancellationToken stop)
    {
        StrongBox<long> known = new(afterHeight);
        _recent.Join(known);
        try
        {
            while (true)
            {
                // Get the signal before reading, so that a block in between is not missed.
                Task moved = Followers.Next;
                long newest = State.Height;

                // A follower reads the state for a block, so the block must wait for its state.
                while (known.Value < State.Height && _recent.Find(known.Value + 1) is { } block)
                {
                    yield return block;
                    Interlocked.Increment(ref known.Value);
                }

                if (known.Value < newest)
                {
                    throw new FollowerTooSlowException(known.Value + 1);
                }

                await moved.WaitAsync(stop);
            }
        }
        finally
        {
            _recent.Leave(known);
        }
    }

    /// <summary>
    /// Sets how many followers need every block. Blocks that all of them have read can be released:
    /// each block holds a state, and long-lived objects cost the garbage collector most.
    /// </summary>
    internal void ExpectFollowers(int count) => _recent.Expect(count);

    /// <summary>Moves to a snapshot that the loop loaded before any follower started.</summary>
    internal void StandAt(LedgerState state) => Volatile.Write(ref _state, state);

    /// <summary>Publishes an appended block and completes the submissions in it.</summary>
    internal void Publish(AppliedBlock block)
    {
        // Add the block before the state, so that a reader who sees a height can find its block.
        _recent.Add(block);
        if (block.After.Edition != State.Edition)
        {
            Interlocked.Exchange(ref _editionFrom, block.Seal.Height + 1);
        }

        LedgerState before = State;
        Publishing?.Invoke(block);
        MovedAtMs = _wall.MonotonicMs();
        Volatile.Write(ref _state, block.After);
        Answer(block);
        Interlocked.Exchange(ref _moved, NewSignal()).SetResult();
        if (FollowerSignal.CanWait(block, before, Self))
        {
            Followers.RaiseSoon();
        }
        else
        {
            Followers.Raise();
        }
    }

    /// <summary>Completes one of this company's transactions that ended without a block.</summary>
    internal void Publish(EndedTransaction ended)
    {
        if (_waiting.TryRemove(ended.Id, out TaskCompletionSource<TransactionResult>? end))
        {
            end.SetResult(new TransactionResult(ended.Id, ended.End, null, 0, -1, ended.Why)
            {
                HasFailed = ended.HasFailed,
            });
        }
    }

    private void Answer(AppliedBlock block)
    {
        if (Volatile.Read(ref _waitingCount) == 0)
        {
            return;
        }

        for (int i = 0; i < block.Entries.Length; i++)
        {
            if (block.Transactions[i] is { } transaction
                && block.Entries[i] is TransactionEntry entry
                && _waiting.TryRemove(
                    transaction.Id, out TaskCompletionSource<TransactionResult>? end))
            {
                end.SetResult(new TransactionResult(
                    transaction.Id,
                    TransactionEnd.Decided,
                    entry.Outcome,
                    block.Seal.Height,
                    block.Seal.FirstIndex + i,
                    null));
            }
        }
    }

    /// <summary>
    /// Signs the queued transactions, with a single signature if the edition supports that.
    /// </summary>
    internal ImmutableArray<SignedTransaction> Sign(IReadOnlyList<UnsignedTransaction> waiting) =>
        State.Edition.SignsTogether
            ? SignedTransaction.SignTogether(waiting, _sign)
            : [.. waiting.Select(each => SignedTransaction.Sign(each, _sign))];

    /// <summary>Gives a transaction its number and its validity.</summary>
    internal Transaction Prepare(Body body)
    {
        LedgerState state = State;
        // Blocks still being downloaded may use sequence numbers that a lost disk has forgotten.
        long used = state.Lanes.GetValueOrDefault(
            new LaneId(Self, Lane), Tomada.Ledger.Lane.Unused).Highest;
        long number;
        lock (_signing)
        {
            number = _lastNumber = Math.Max(_lastNumber, used) + 1;
        }

        Timestamp validUntil = new(Math.Max(Now().UnixMs, state.Time.UnixMs)
            + ((long)Validity.TotalMilliseconds * state.Clock.Factor));
        return new Transaction(state.Network, Self, Lane, number, validUntil, body);
    }

    private static TaskCompletionSource NewSignal() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);
}

/// <summary>
/// A follower needs a block that is no longer in memory and must read the database instead.
/// </summary>
public sealed class FollowerTooSlowException : Exception
{
    /// <param name="height">The first block that is missing.</param>
    public FollowerTooSlowException(long height)
        : base($"Block {height} is no longer in memory. Read it from the database.")
    {
    }
}
