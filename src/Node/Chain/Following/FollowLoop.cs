using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Replication;

namespace Tomada.Node.Following;

/// <summary>
/// Fetches blocks and checkpoints from one source at a time, and moves to another source when that
/// one fails, sends invalid data or falls behind the others.
/// </summary>
internal sealed partial class FollowLoop(
    FollowedChain chain, SourceList sources, Lockout lockout, NodeMetrics metrics,
    TimeProvider wall, ILogger logger)
{
    private const long Never = long.MinValue;

    private const string WhyWithheld =
        "Its source withholds later blocks until a day after their trips end, and it continues "
        + "then. To follow without a delay, pass a valid token with --token-file.";

    private readonly LedgerClient _ledger = chain.Client;
    private readonly long _startedAtMs = wall.MonotonicMs();
    private readonly LoopWait _wait = new();
    private volatile FollowSource? _better;
    private FollowSource? _logged;
    private CheckpointSignatures? _checkpoint;
    private CheckpointSignatures? _offered;
    private long _currentAtMs = Never;
    private long _sourceHeight;
    private long _progressAtMs = wall.MonotonicMs();

    /// <summary>
    /// The time since this follower last had every block of a member that was ready; null if it
    /// never had. It adds up along a chain of followers. Thread-safe.
    /// </summary>
    public long? LagMs => Interlocked.Read(ref _currentAtMs) is var atMs and not Never
        ? Math.Clamp(wall.MonotonicMs() - atMs, 0, int.MaxValue)
        : null;

    /// <summary>Whether the data is fresh enough for a load balancer. Thread-safe.</summary>
    public bool IsCurrent => LagMs <= FollowLimits.ReadyLagMax.TotalMilliseconds;

    /// <summary>The height that the current source reports. Thread-safe.</summary>
    public long SourceHeight => Math.Max(Interlocked.Read(ref _sourceHeight), _ledger.State.Height);

    /// <summary>Whether it waits for the clock, or for its source's next block. Thread-safe.
    /// </summary>
    public bool IsIdle => _wait.IsIdle;

    public FollowerAnswer Describe() => new(
        SourceHeight, SourceHeight - _ledger.State.Height, LagMs, sources.All.Length,
        sources.All.Count(each => sources.ProblemOf(each) is null))
    {
        HeldBack = _ledger.IsHeldBack ? true : null,
    };

    public IEnumerable<HealthFinding> CheckHealth()
    {
        long lagMs = LagMs ?? wall.MonotonicMs() - _startedAtMs;
        if (chain.Halt is { } halt)
        {
            yield return new(HealthCodes.RuleFailed, "", halt.Text);
        }

        if (lagMs > FollowLimits.ReadyLagMax.TotalMilliseconds)
        {
            yield return new(HealthCodes.FollowerBehind, "",
                $"This follower has not been current for {lagMs / 1000} s. It is at block "
                + $"{_ledger.State.Height}, and its source last reported block {SourceHeight}. "
                + (_ledger.IsLockedOut
                    ? "It serves its entries to nobody until --token-file holds a valid token."
                    : sources.Current.Withholds ? WhyWithheld
                    : "Check the sources if it does not catch up."));
        }

        foreach (FollowSource source in sources.All)
        {
            if (sources.ProblemOf(source) is { } problem)
            {
                yield return new(
                    HealthCodes.SourceUnusable, source.Name,
                    $"The source {source.Name} {problem}.");
            }
        }
    }

    /// <summary>Follows until stopped.</summary>
    public Task RunAsync(CancellationToken stop) => Together.RunAsync(
        stop,
        [
            FollowAsync,
            .. sources.All.Select<FollowSource, Func<CancellationToken, Task>>(
                each => ending => CompareAsync(each, ending)),
        ]);

    private async Task FollowAsync(CancellationToken stop)
    {
        await Task.Yield();
        while (chain.Halt is null)
        {
            if (_better is { } better)
            {
                _better = null;
                sources.Use(better);
            }

            FollowSource source = sources.Current;
            await _wait.For(Task.Delay(sources.PauseOf(source), wall, stop));
            Task pace = Task.Delay(FollowLimits.PollPeriod, wall, stop);
            try
            {
                await StepAsync(source, stop);
            }
            catch (SourceException failure)
            {
                metrics.Refused("follow", failure.IsInvalid ? "invalid" : "unavailable");
                Fail(source, failure);
                sources.MoveOn();
            }

            await _wait.For(pace);
        }

        // The stored blocks are still served, and a health check reports the fault.
        await _wait.For(Task.Delay(Timeout.Infinite, stop));
    }

    private async Task StepAsync(FollowSource source, CancellationToken stop)
    {
        long before = _ledger.State.Height;
        // The first request does not wait, so that the follower is ready at once.
        TimeSpan wait = _logged == source ? FollowLimits.PollWait : TimeSpan.Zero;
        long dueAtMs = wall.MonotonicMs() + (long)wait.TotalMilliseconds;
        Task<BlockBatch> poll = source.PollAsync(before + 1, _checkpoint, wait, stop);
        bool expectsResponse = wait == TimeSpan.Zero || SourceHeight > before;
        BlockBatch batch = await (expectsResponse ? poll : _wait.For(poll));
        // A response that arrives slowly describes the source as it was when it was due.
        long asOfMs = Math.Min(wall.MonotonicMs(), dueAtMs);
        RequireOwnNetwork(batch);
        chain.Apply(batch.Blocks, stop);
        LedgerState state = _ledger.State;
        if (batch.Height > before && batch.Blocks.IsEmpty)
        {
            throw batch.KeptFrom > before + 1
                ? new SourceException($"has pruned block {before + 1}; add a source that keeps it, "
                    + "or restart the follower with an empty data directory")
                : new SourceException(
                    $"reports a newer block but does not send block {before + 1}", isInvalid: true);
        }

        if (batch.Height == state.Height && batch.Tip != state.Tip)
        {
            throw FollowedChain.Forked(state.Height);
        }

        TakeCheckpoint(batch.Checkpoint);
        sources.Succeed(source);
        Interlocked.Exchange(ref _sourceHeight, batch.Height);
        // A source that has fewer blocks than this follower proves nothing about the newest one.
        if (batch.Height >= before && batch.Height <= state.Height && batch.LagMs is { } lagMs)
        {
            Interlocked.Exchange(ref _currentAtMs, Math.Max(_currentAtMs, asOfMs - lagMs));
            lockout.Open(_currentAtMs);
        }
        else if (source.Withholds && batch.Height <= state.Height)
        {
            // Only a public audit is served without a token, and this is all that it shows.
            lockout.Open(asOfMs);
        }

        Report(source, state.Height, batch.Height);
    }

    private void Fail(FollowSource source, SourceException failure)
    {
        // One source must not close a follower that another source keeps current.
        if (failure.IsDenied && (source == sources.Current || !IsCurrent))
        {
            lockout.Close();
        }

        sources.Fail(source, failure);
    }

    private void RequireOwnNetwork(BlockBatch batch)
    {
        if (batch.Network != _ledger.State.Network)
        {
            throw new SourceException($"serves another network, {batch.Network}", isInvalid: true);
        }
    }

    private void TakeCheckpoint(CheckpointSignatures? sent)
    {
        if (sent is not null && sent.Height >= (_checkpoint?.Height ?? 0) && chain.Verify(sent))
        {
            _checkpoint = sent;
        }

        // The log ignores a checkpoint that its tree has not reached, so it is offered again.
        if (_checkpoint is { } newest && (!ReferenceEquals(newest, _offered)
            || (chain.Log.Newest?.Height ?? 0) < newest.Height))
        {
            _offered = newest;
            chain.Log.Hear([.. newest.Signatures.Chunk(CosigningLimits.PerMessageMax).Select(
                some => new HeadInput(default, new PeerMessage.Cosigned(false, [.. some])))]);
        }
    }

    private void Report(FollowSource source, long height, long sourceHeight)
    {
        if (_logged != source)
        {
            _logged = source;
            LogFollowing(logger, source.Name, height, sourceHeight);
        }

        bool isHeldBack = source.Withholds && (_ledger.IsHeldBack || height >= sourceHeight);
        if (isHeldBack && !_ledger.IsHeldBack)
        {
            LogHeldBack(logger, height);
        }

        _ledger.IsHeldBack = isHeldBack;
        long nowMs = wall.MonotonicMs();
        if (height >= sourceHeight)
        {
            _progressAtMs = nowMs;
        }
        else if (nowMs - _progressAtMs >= FollowLimits.ProgressPeriod.TotalMilliseconds)
        {
            _progressAtMs = nowMs;
            LogProgress(logger, height, sourceHeight);
        }
    }

    /// <summary>
    /// Detects that the current source withholds blocks, which looks like an idle network. Each
    /// other source is compared separately, so that a slow one does not hide the rest.
    /// </summary>
    private async Task CompareAsync(FollowSource other, CancellationToken stop)
    {
        while (true)
        {
            FollowSource current = sources.Current;
            BlockBatch? batch = other == current || sources.IsDistrusted(other)
                ? null
                : await ProbeAsync(other, stop);
            await Task.Delay(FollowLimits.ComparePeriod, wall, stop);
            long height = _ledger.State.Height;
            if (batch is null || sources.Current != current || !IsBetter(batch, height))
            {
                continue;
            }

            _better = other;
            if (SourceHeight == height)
            {
                LogStale(logger, current.Name, height, other.Name);
            }
        }
    }

    /// <summary>Returns whether a source has more blocks, or is ready while this one is not.
    /// </summary>
    private bool IsBetter(BlockBatch other, long height) => other.Height == height
        ? (LagMs ?? long.MaxValue) > other.LagMs + FollowLimits.SilenceMax.TotalMilliseconds
        : other.Height > height && other.KeptFrom <= height + 1;

    private async Task<BlockBatch?> ProbeAsync(FollowSource source, CancellationToken stop)
    {
        try
        {
            BlockBatch batch = await source.ProbeAsync(stop);
            RequireOwnNetwork(batch);
            batch = batch with { Height = await ProveHeightAsync(source, batch.Height, stop) };
            sources.Succeed(source);
            return batch;
        }
        catch (SourceException failure)
        {
            Fail(source, failure);
            return null;
        }
    }

    /// <summary>
    /// Returns the height that a source can prove. Otherwise a source could claim any height, draw
    /// the follower away from a good one and then stall it.
    /// </summary>
    private async Task<long> ProveHeightAsync(
        FollowSource source, long claimed, CancellationToken stop)
    {
        LedgerState state = _ledger.State;
        if (claimed <= state.Height)
        {
            return claimed;
        }

        // After a change of members, only the next block can be checked.
        foreach (long height in (long[])[claimed, state.Height + 1])
        {
            if (await source.BlocksAsync(height, stop) is { Blocks: [var block, ..] }
                && chain.IsCertified(block, height, state))
            {
                return height;
            }
        }

        throw new SourceException("reports newer blocks but sends no valid certificate for them");
    }

    [LoggerMessage(
        LogLevel.Information, "Following {Source}, at block {Height} of {SourceHeight}.")]
    private static partial void LogFollowing(
        ILogger logger, string source, long height, long sourceHeight);

    [LoggerMessage(LogLevel.Warning, "This follower is at block {Height}. " + WhyWithheld)]
    private static partial void LogHeldBack(ILogger logger, long height);

    [LoggerMessage(LogLevel.Information, "Catching up: block {Height} of {SourceHeight}.")]
    private static partial void LogProgress(ILogger logger, long height, long sourceHeight);

    [LoggerMessage(
        LogLevel.Warning,
        "The source {Source} has sent nothing after block {Height}, and {Other} is more current. "
            + "Switching to it.")]
    private static partial void LogStale(ILogger logger, string source, long height, string other);
}
