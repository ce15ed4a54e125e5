using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Transparency;

namespace Tomada.Node.Chain.Log;

/// <summary>
/// The public log: its hash tree and the checkpoints that members cosign. It runs outside the
/// replication loop, so that no decision waits for it. The record is always written and synced
/// first, then the checkpoint is signed, then the signature is sent.
/// </summary>
public sealed partial class PublicLog
{
    private readonly CompanyId _self;
    private readonly NodeKeys? _keys; // Null on a follower, which is no member.
    private readonly IPeerChannel _peers;
    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private readonly LedgerClient _desk;
    private readonly LogKeeper _keeper;
    private readonly Cosigner _heads;
    private readonly Channel<LedgerState> _stands = Channel.CreateBounded<LedgerState>(
        new BoundedChannelOptions(LogLimits.StandsMax) { SingleReader = true });

    private readonly Channel<HeadInput> _heard = Channel.CreateBounded<HeadInput>(
        new BoundedChannelOptions(LogLimits.HeadInputsMax) { SingleReader = true });

    private readonly Channel<WitnessAsked> _asked = Channel.CreateBounded<WitnessAsked>(
        new BoundedChannelOptions(LogLimits.WitnessMax) { SingleReader = true });

    private readonly SortedDictionary<CompanyId, PeerSecond> _seconds = [];
    private readonly LoopWait _wait = new();
    private CosignedHead? _newest;
    private CosignedHead? _unkept;
    private TaskCompletionSource _moved = Signal.New();
    private long _keptAtMs;
    private (long Height, long AtMs) _stood;
    private bool _saidBlocked;

    internal PublicLog(
        LedgerClient desk,
        NodeKeys? keys,
        NodeStore store,
        IPeerChannel peers,
        TimeProvider wall,
        ILogger logger)
    {
        (_desk, _self, _keys, _peers) = (desk, desk.Self, keys, peers);
        (_wall, _logger) = (wall, logger);
        _keeper = new LogKeeper(desk, store, logger);
        Store = new HeadStore(store);
        Digest network = desk.State.Network;
        _heads = new Cosigner(
            _self, network, Ed25519.Verify, (level, index) => _keeper.View.Read(level, index),
            _keeper.HasRootAt);
        Checkpoint? record = Store.ReadRecordOrForget(network, out bool wasDamaged);
        if (wasDamaged)
        {
            LogForgotten(_logger);
        }

        _heads.Restore(record, Store.ReadHeads(1));
        _newest = _heads.Newest;
    }

    /// <summary>The newest checkpoint that a quorum cosigned; null before the first.</summary>
    public CosignedHead? Newest => Volatile.Read(ref _newest);

    /// <summary>Completes when <see cref="Newest"/> changes. Get it before reading.</summary>
    public Task Moved => Volatile.Read(ref _moved).Task;

    /// <summary>Why this company has stopped cosigning; null if it has not.</summary>
    public string? Blocked => _heads.Blocked;

    /// <summary>Whether the log has no block, message or timer to handle.</summary>
    internal bool IsIdle => (_keeper.IsAtGap || (_keeper.CheckCaughtUp() && !IsBehind))
        && _heard.Reader.Count + _asked.Reader.Count == 0 && _wait.IsIdle;

    /// <summary>The tree.</summary>
    internal LogView View => _keeper.View;

    /// <summary>The newest block that each company cosigned, within a quorum.</summary>
    internal CosignedBlocks Cosigned { get; } = new();

    /// <summary>The tree's blocks.</summary>
    internal LogKeeper Keeper => _keeper;

    /// <summary>The stored checkpoints.</summary>
    internal HeadStore Store { get; }

    /// <summary>Waits for a checkpoint that includes an entry and that a quorum cosigned.</summary>
    /// <param name="index">The entry's log index.</param>
    /// <param name="wait">The timeout in wall time; zero does not wait.</param>
    /// <param name="stop">Cancels the wait.</param>
    /// <returns>The checkpoint, or null on timeout.</returns>
    internal async Task<CosignedHead?> CosignedAsync(
        long index, TimeSpan wait, CancellationToken stop)
    {
        using TimeLimit limit = new(wait, _wall, stop);
        while (true)
        {
            Task moved = Moved;
            if (Newest is { } newest && newest.Head.Size > index
                && View.Size >= newest.Head.Size)
            {
                return newest;
            }

            try
            {
                await moved.WaitAsync(limit.Token);
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                return null;
            }
        }
    }

    /// <summary>Accepts a peer's checkpoint message, unless it is over the limit.</summary>
    internal void Hear(ImmutableArray<HeadInput> inputs)
    {
        foreach (HeadInput input in inputs)
        {
            _heard.Writer.TryWrite(input);
        }
    }

    /// <summary>
    /// Cosigns a checkpoint for an outside client, if it ends at a block of this log and is not
    /// smaller than the last one signed; otherwise returns null.
    /// </summary>
    internal async Task<HeadCosignature?> WitnessAsync(Checkpoint head, CancellationToken stop)
    {
        WitnessAsked asked = new(head);
        return _asked.Writer.TryWrite(asked) ? await asked.Answer.Task.WaitAsync(stop) : null;
    }

    /// <summary>The largest checkpoint ever signed, from disk; null before the first.</summary>
    internal Checkpoint? Record => Store.ReadRecord(_desk.State.Network);

    /// <summary>Runs until stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await Together.RunAsync(
                stop, ct => _keeper.RunAsync(_stands.Writer.WriteAsync, ct), StepAsync);
        }
        finally
        {
            if (stop.IsCancellationRequested && _unkept is { } head)
            {
                Store.Keep(head);
            }
        }
    }

    private async Task StepAsync(CancellationToken stop)
    {
        Task stands = Task.CompletedTask;
        Task heard = Task.CompletedTask;
        Task asked = Task.CompletedTask;
        (Task Rings, long AtMs) alarm = (Task.CompletedTask, 0);
        while (true)
        {
            // Reuse an unfinished wait, as the replication loop does.
            stands = stands.IsCompleted ? _stands.Reader.WaitToReadAsync(stop).AsTask() : stands;
            heard = heard.IsCompleted ? _heard.Reader.WaitToReadAsync(stop).AsTask() : heard;
            asked = asked.IsCompleted ? _asked.Reader.WaitToReadAsync(stop).AsTask() : asked;

            // Also reuse a timer that fires too early, because each block moves the due time.
            long nowMs = NowMs();
            long waitMs = UntilWakeMs(nowMs);
            if (alarm.Rings.IsCompleted || nowMs + waitMs < alarm.AtMs)
            {
                alarm = (
                    Task.Delay(TimeSpan.FromMilliseconds(waitMs), _wall, stop), nowMs + waitMs);
            }

            await _wait.For(Task.WhenAny(stands, heard, asked, alarm.Rings));
            stop.ThrowIfCancellationRequested();
            Step();
        }
    }

    private long UntilWakeMs(long nowMs)
    {
        long wakeMs = Math.Min(
            IsBehind ? Math.Max(_heads.WakeAtMs, nowMs + CosigningLimits.AskMs) : _heads.WakeAtMs,
            _unkept is null ? long.MaxValue : KeepAtMs);
        return Math.Clamp(wakeMs - nowMs, 0, 1_000);
    }

    private long KeepAtMs => _keptAtMs + (long)LogLimits.KeepHeadsPeriod.TotalMilliseconds;

    /// <summary>Whether blocks are on their way from the ledger, which is then not idle.</summary>
    private bool IsBehind => _stood.Height < _desk.State.Height;

    private void Step()
    {
        while (_stands.Reader.TryRead(out LedgerState? state))
        {
            // Idle time counts from the decision, so that batching delays no receipt.
            _stood = (state.Height, _desk.MovedAtMs);
            _heads.Stand(state, _stood.AtMs);
        }

        while (_heard.Reader.TryRead(out HeadInput? input))
        {
            Take(input);
        }

        foreach (CompanyId member in _heads.Asked(NowMs()))
        {
            Send(member, new PeerMessage.HeadsAsked());
        }

        while (_heads.Due(IsBehind ? _stood.AtMs : NowMs()) is { } due && Sign(due) is not null)
        {
            // The next one, if there is one by now.
        }

        while (_asked.Reader.TryRead(out WitnessAsked? asked))
        {
            asked.Answer.SetResult(Witness(asked.Head));
        }

        Tell();
        Publish();
    }

    /// <summary>Cosigns a checkpoint; null if this company must not sign it.</summary>
    private HeadCosignature? Sign(CosignedHead due)
    {
        // Use the key in force after the block. A rotated key will be loaded soon.
        bool isKey = due.Governance.Members.Any(each =>
            each.Company == _self && each.IdentityKey == _keys?.IdentityKey);
        if (!isKey || !Store.TryRecord(due.Head, _unkept))
        {
            return null;
        }

        (_unkept, _keptAtMs) = (null, NowMs());
        HeadCosignature word = HeadCosignature.Sign(
            due.Head, _self, _wall.GetUtcNow().ToUnixTimeSeconds(), _keys!.SignIdentity);
        _heads.Signed(word, _keys.IdentityKey);
        Send(null, new PeerMessage.Cosigned(false, [word]));
        return word;
    }

    private HeadCosignature? Witness(Checkpoint head)
    {
        if (!_heads.MaySign() || _heads.EndAt(head.Size) is not { } end || end.Head != head)
        {
            return null;
        }

        return end.Cosignatures.GetValueOrDefault(_self) ?? Sign(end);
    }

    private void Take(HeadInput input)
    {
        if (!_seconds.TryGetValue(input.From, out PeerSecond? second))
        {
            _seconds[input.From] = second = new PeerSecond();
        }

        if (!second.Allows(NowMs()))
        {
            return;
        }

        switch (input.Message)
        {
            case PeerMessage.HeadsAsked:
                Send(input.From, _heads.AnswerTo(input.From));
                break;
            case PeerMessage.Cosigned words:
                int wrong = _heads.Hear(input.From, words);
                second.Wrong += wrong;
                if (wrong > 0)
                {
                    LogWrong(_logger, input.From, wrong);
                }

                break;
            default:
                throw new System.Diagnostics.UnreachableException(input.ToString());
        }
    }

    /// <summary>Logs mismatches and stores the evidence of conflicting cosignatures.</summary>
    private void Tell()
    {
        foreach (HeadCosignature foreign in _heads.TakeShown())
        {
            LogForeign(_logger, foreign.Company, foreign.Head.Size, foreign.Head.Root);
            Send(null, new PeerMessage.Cosigned(false, [foreign]));
        }

        foreach (TwoHeads found in _heads.TakeFound())
        {
            LogFound(_logger, found.Guilty, found.First.Size, found.Second.Size);
            Store.KeepFound(found);
        }

        if (_heads.Blocked is { } why && !_saidBlocked)
        {
            _saidBlocked = true;
            LogBlocked(_logger, why);
        }
    }

    private void Publish()
    {
        CosignedHead? newest = _heads.Newest;
        if (!ReferenceEquals(newest, _newest))
        {
            _unkept = newest;
            Cosigned.See(newest!);
            Volatile.Write(ref _newest, newest);
            Interlocked.Exchange(ref _moved, Signal.New()).SetResult();
        }

        if (_unkept is not null && NowMs() >= KeepAtMs)
        {
            Store.Keep(_unkept);
            (_unkept, _keptAtMs) = (null, NowMs());
        }
    }

    private void Send(CompanyId? to, PeerMessage message) =>
        _peers.Send(to, PeerMessage.Codec.Encode(message));

    private long NowMs() => _wall.MonotonicMs();

    private sealed record WitnessAsked(Checkpoint Head)
    {
        public TaskCompletionSource<HeadCosignature?> Answer { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "{From} sent {Count} invalid checkpoint cosignatures.")]
    private static partial void LogWrong(ILogger logger, CompanyId from, int count);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{Company} cosigned a checkpoint of {Size} entries with root {Root}, which does "
            + "not match this node's log. Keep this database. Together with a conflicting "
            + "cosignature, it proves that the company is faulty.")]
    private static partial void LogForeign(
        ILogger logger, CompanyId company, long size, Digest root);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Guilty} cosigned two conflicting checkpoints (sizes {First} and {Second}).")]
    private static partial void LogFound(
        ILogger logger, CompanyId guilty, long first, long second);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The record of the last cosigned checkpoint does not match its checksum and was "
            + "removed. Cosigning resumes when a quorum has reported what this node signed.")]
    private static partial void LogForgotten(ILogger logger);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "This node has stopped cosigning checkpoints: {Why}. Keep a copy of the data "
            + "directory and compare logs with the other members.")]
    private static partial void LogBlocked(ILogger logger, string why);
}
