using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Devices;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Outlooks;

/// <summary>Reads the current status of the company's charging stations.</summary>
internal delegate Task<IReadOnlyList<StationShown>> ReadStations(CancellationToken stop);

/// <summary>
/// Exchanges availability forecasts with other companies: the status of each EVSE and which of its
/// next slots are taken. Forecasts only advise the planner; the ledger decides. It runs outside the
/// replication loop.
/// </summary>
internal sealed partial class OutlookExchange
{
    /// <summary>The assumed duration of an ad hoc charging session.</summary>
    public static readonly TimeSpan WalkInMax = TimeSpan.FromMinutes(30);

    /// <summary>How often this company's EVSEs are checked. Changes are sent immediately.</summary>
    public static readonly TimeSpan LookPeriod = TimeSpan.FromSeconds(1);

    /// <summary>How often the whole forecast is resent, even without changes.</summary>
    public static readonly TimeSpan TellPeriod = TimeSpan.FromSeconds(30);

    /// <summary>How long a forecast is valid. Two rounds may be lost.</summary>
    public static readonly TimeSpan Validity = 3 * TellPeriod;

    /// <summary>How long a plan waits for the CPOs' newest forecasts, in wall time.</summary>
    public static readonly TimeSpan AnswerMax = TimeSpan.FromMilliseconds(300);

    /// <summary>The most queued peer messages. Further ones are dropped.</summary>
    private const int InputsMax = 256;

    private readonly LedgerClient _desk;
    private readonly SignMessage _sign;
    private readonly IPeerChannel _peers;
    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private readonly SortedDictionary<CompanyId, PeerSecond> _seconds = [];
    private readonly Channel<OutlookInput> _inputs = Channel.CreateBounded<OutlookInput>(
        new BoundedChannelOptions(InputsMax) { SingleReader = true });

    private OutlookBook _book = OutlookBook.Empty;
    private ImmutableSortedDictionary<CompanyId, long> _newest =
        ImmutableSortedDictionary<CompanyId, long>.Empty;

    private long _words;
    private TaskCompletionSource _moved = NewSignal();
    private ImmutableArray<EvseOutlook> _told = [];
    private long _toldMs = long.MinValue / 2;

    public OutlookExchange(
        LedgerClient desk, SignMessage sign, IPeerChannel peers, TimeProvider wall, ILogger logger)
    {
        (_desk, _sign, _peers) = (desk, sign, peers);
        (_wall, _logger) = (wall, logger);
    }

    /// <summary>The current forecasts. Thread-safe.</summary>
    public OutlookView View => new(Volatile.Read(ref _book), NowMs());

    /// <summary>The CPOs whose nodes are unreachable. Thread-safe.</summary>
    public ImmutableSortedSet<CompanyId> Silent => _peers.Silent;

    /// <summary>Completes when a forecast is accepted. Get it before reading the view.</summary>
    public Task Moved => Volatile.Read(ref _moved).Task;

    /// <summary>
    /// Accepts a peer's request or forecast. Messages over the limits are dropped.
    /// </summary>
    public void Hear(ImmutableArray<OutlookInput> inputs)
    {
        foreach (OutlookInput input in inputs)
        {
            _inputs.Writer.TryWrite(input);
        }
    }

    /// <summary>
    /// Requests fresh forecasts from the CPOs of some EVSEs, and waits up to
    /// <see cref="AnswerMax"/>. Thread-safe.
    /// </summary>
    /// <param name="evses">EVSEs of any company. This company's need no request.</param>
    /// <param name="stop">Cancels the wait.</param>
    /// <returns>The CPOs that did not respond in time.</returns>
    public async Task<ImmutableSortedSet<CompanyId>> AskAsync(
        IEnumerable<EvseId> evses, CancellationToken stop)
    {
        long before = Volatile.Read(ref _words);
        ImmutableSortedSet<CompanyId> silent = [];
        foreach (IGrouping<CompanyId, EvseId> owner in evses.Distinct()
            .Where(evse => evse.Company != _desk.Self)
            .GroupBy(evse => evse.Company))
        {
            silent = silent.Add(owner.Key);
            Send(owner.Key, new PeerMessage.OutlookAsked(
                [.. owner.Order().Take(OutlookLimits.AskedMax)]));
        }

        using CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task deadline = Task.Delay(AnswerMax, _wall, late.Token);
        while (true)
        {
            Task moved = Moved;
            silent = [.. silent.Where(owner => !IsHeard(owner, before))];
            if (silent.IsEmpty || await Task.WhenAny(moved, deadline) == deadline)
            {
                await late.CancelAsync();
                stop.ThrowIfCancellationRequested();
                return silent;
            }
        }
    }

    /// <summary>Runs until stopped.</summary>
    /// <param name="stations">Reads this company's stations.</param>
    /// <param name="stop">Stops it.</param>
    public async Task RunAsync(ReadStations stations, CancellationToken stop)
    {
        Task heard = Task.CompletedTask;
        using PeriodicTimer timer = new(LookPeriod, _wall);
        Task tick = timer.WaitForNextTickAsync(stop).AsTask();
        while (true)
        {
            heard = heard.IsCompleted ? _inputs.Reader.WaitToReadAsync(stop).AsTask() : heard;
            await Task.WhenAny(heard, tick);
            stop.ThrowIfCancellationRequested();
            if (tick.IsCompleted)
            {
                await LookAsync(stations, stop);
                tick = timer.WaitForNextTickAsync(stop).AsTask();
            }

            while (_inputs.Reader.TryRead(out OutlookInput? input))
            {
                await TakeAsync(input, stations, stop);
            }
        }
    }

    private bool IsHeard(CompanyId owner, long before) =>
        Volatile.Read(ref _newest).TryGetValue(owner, out long word) && word > before;

    /// <summary>Checks this company's EVSEs, and sends the whole forecast when it is due.</summary>
    private async Task LookAsync(ReadStations stations, CancellationToken stop)
    {
        (ImmutableArray<EvseOutlook> own, SlotGrid slots) =
            await MakeAsync(stations, asked: null, stop);
        bool isDue = NowMs() - _toldMs >= TellPeriod.TotalMilliseconds;
        SortedDictionary<EvseId, EvseOutlook> told = new(_told.ToDictionary(each => each.Evse));
        ImmutableArray<EvseOutlook> news = isDue
            ? own
            : [.. own.Where(each => !IsSame(each, told.GetValueOrDefault(each.Evse)))];
        if (news.IsEmpty)
        {
            return;
        }

        _told = own;
        _toldMs = isDue ? NowMs() : _toldMs;
        foreach (EvseOutlook[] part in news.Chunk(OutlookLimits.EvsesPerWordMax))
        {
            OutlookContent content = Say(slots, part);
            Keep(_desk.Self, content);
            Send(null, new PeerMessage.OutlookSaid(Sign(content)));
        }
    }

    private async Task TakeAsync(OutlookInput input, ReadStations stations, CancellationToken stop)
    {
        if (!SecondOf(input.From).Allows(NowMs()))
        {
            return;
        }

        switch (input.Message)
        {
            case PeerMessage.OutlookSaid said:
                Read(input.From, said.Word);
                break;
            case PeerMessage.OutlookAsked asked:
                (ImmutableArray<EvseOutlook> own, SlotGrid slots) =
                    await MakeAsync(stations, asked.Evses, stop);
                if (!own.IsEmpty)
                {
                    Send(input.From, new PeerMessage.OutlookSaid(Sign(Say(slots, [.. own]))));
                }

                break;
            default:
                throw new System.Diagnostics.UnreachableException(input.ToString());
        }
    }

    private void Read(CompanyId from, SignedOutlook word)
    {
        LedgerState state = _desk.State;
        if (!state.Members.TryGetValue(from, out MemberRecord? member))
        {
            return;
        }

        if (!word.TryRead(
            state.Network, from, member.IdentityKey, Ed25519.Verify,
            out OutlookContent? content, out string? why))
        {
            LogRefused(_logger, from, why);
            return;
        }

        Keep(from, content);
    }

    private void Keep(CompanyId owner, OutlookContent content)
    {
        Volatile.Write(ref _book, _book.With(content, _desk.State.Evses, NowMs()));
        long word = Interlocked.Increment(ref _words);
        Volatile.Write(ref _newest, _newest.SetItem(owner, word));
        Interlocked.Exchange(ref _moved, NewSignal()).SetResult();
    }

    private async Task<(ImmutableArray<EvseOutlook> Own, SlotGrid Slots)> MakeAsync(
        ReadStations stations, IEnumerable<EvseId>? asked, CancellationToken stop)
    {
        IReadOnlyList<StationShown> shown = await stations(stop);
        LedgerState state = _desk.State;
        Timestamp now = _desk.Now();
        SlotGrid slots = SlotGrid.At(now, state.Rules.GridMs);
        return (OutlookMaker.Make(_desk.Self, state, shown, now, slots, asked), slots);
    }

    private OutlookContent Say(SlotGrid slots, EvseOutlook[] evses) => new(
        _desk.WallNow(), (int)Validity.TotalMilliseconds, slots.From, slots.SlotMs, [.. evses]);

    private SignedOutlook Sign(OutlookContent content) =>
        SignedOutlook.Sign(_desk.State.Network, content, _sign);

    private PeerSecond SecondOf(CompanyId from)
    {
        if (!_seconds.TryGetValue(from, out PeerSecond? second))
        {
            _seconds[from] = second = new PeerSecond();
        }

        return second;
    }

    private static bool IsSame(EvseOutlook one, EvseOutlook? other) =>
        other is not null
        && one.Condition == other.Condition
        && one.Taken.AsSpan().SequenceEqual(other.Taken);

    private void Send(CompanyId? to, PeerMessage message) =>
        _peers.Send(to, PeerMessage.Codec.Encode(message));

    private long NowMs() => _wall.MonotonicMs();

    private static TaskCompletionSource NewSignal() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Rejected an availability forecast from {From}: {Why}.")]
    private static partial void LogRefused(ILogger logger, CompanyId from, string why);

    private sealed class PeerSecond
    {
        private long _endsMs = long.MinValue;
        private int _messages;

        public bool Allows(long nowMs)
        {
            if (nowMs >= _endsMs)
            {
                (_endsMs, _messages) = (nowMs + ReplicationLimits.SecondMs, 0);
            }

            return ++_messages <= OutlookLimits.MessagesPerSecondMax;
        }
    }
}
