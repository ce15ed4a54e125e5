using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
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

    /// <summary>The time in which every forecast is resent, even without changes.</summary>
    public static readonly TimeSpan TellPeriod = TimeSpan.FromSeconds(30);

    /// <summary>How long a forecast is valid. Two rounds may be lost.</summary>
    public static readonly TimeSpan Validity = 3 * TellPeriod;

    /// <summary>How long a plan waits for the CPOs' newest forecasts, in wall time.</summary>
    public static readonly TimeSpan AnswerMax = TimeSpan.FromMilliseconds(300);

    /// <summary>The most queued peer messages. Further ones are dropped.</summary>
    private const int InputsMax = 1024;

    private readonly LedgerClient _desk;
    private readonly SignMessage _sign;
    private readonly IPeerChannel _peers;
    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private readonly OwnForecast _own;
    private readonly OwnEvses _asked;
    private readonly Wakeup _wakeup = new();
    private readonly SortedDictionary<CompanyId, PeerSecond> _seconds = [];
    private readonly Channel<OutlookInput> _inputs = Channel.CreateBounded<OutlookInput>(
        new BoundedChannelOptions(InputsMax) { SingleReader = true });

    private OutlookBook _book = OutlookBook.Empty;
    private ImmutableSortedDictionary<CompanyId, long> _newest =
        ImmutableSortedDictionary<CompanyId, long>.Empty;

    private long _words;
    private TaskCompletionSource _moved = Signal.New();

    public OutlookExchange(
        LedgerClient desk, SignMessage sign, IPeerChannel peers, TimeProvider wall, ILogger logger)
    {
        (_desk, _sign, _peers) = (desk, sign, peers);
        (_wall, _logger, _own) = (wall, logger, new OwnForecast(desk.Self));
        _asked = new OwnEvses(desk.Self);
        Recent = new RecentForecasts(wall);
    }

    /// <summary>The signed forecasts that followers fetch.</summary>
    public RecentForecasts Recent { get; }

    /// <summary>The current forecasts. Thread-safe.</summary>
    public OutlookView View => new(Volatile.Read(ref _book), NowMs());

    /// <summary>The CPOs whose nodes are unreachable. Thread-safe.</summary>
    public ImmutableSortedSet<CompanyId> Silent => _peers.Silent;

    /// <summary>Completes when a forecast is accepted. Get it before reading the view.</summary>
    public Task Moved => Volatile.Read(ref _moved).Task;

    /// <summary>
    /// Accepts peers' requests and forecasts, on one thread. Messages over a peer's limit are
    /// dropped here, so that they take no room from other peers.
    /// </summary>
    public void Hear(ImmutableArray<OutlookInput> inputs)
    {
        foreach (OutlookInput input in inputs)
        {
            if (SecondOf(input.From).Allows(NowMs()))
            {
                _inputs.Writer.TryWrite(input);
                _wakeup.Set();
            }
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

    /// <param name="stations">Reads this company's stations.</param>
    public Worker CreateWorker(ReadStations stations)
    {
        long lookedAt = _wall.GetTimestamp();
        return new("forecasts", async stop =>
        {
            if (_wall.GetElapsedTime(lookedAt) >= LookPeriod)
            {
                lookedAt = _wall.GetTimestamp();
                await LookAsync(stations, stop);
            }

            while (_inputs.Reader.TryRead(out OutlookInput? input))
            {
                await TakeAsync(input, stations, stop);
            }

            return Due.In(LookPeriod - _wall.GetElapsedTime(lookedAt));
        })
        { Wakeup = _wakeup };
    }

    /// <summary>
    /// Accepts a forecast from a follower's source, on one thread and instead of
    /// <see cref="CreateWorker"/>. The source could replay an old one, so its age counts too.
    /// </summary>
    /// <returns>Whether its CPO signed it and it has not expired.</returns>
    public bool TakeRelayed(SignedOutlook forecast)
    {
        LedgerState state = _desk.State;
        if (!OutlookContent.Codec.TryDecode(forecast.Content, out OutlookContent? content, out _)
            || !state.Members.TryGetValue(content.Evses[0].Evse.Company, out MemberRecord? cpo)
            || !forecast.TryRead(
                state.Network, cpo.Company, cpo.IdentityKey, Ed25519.Verify, out _, out _))
        {
            return false;
        }

        long ageMs = Math.Max(0, _desk.WallNow().UnixMs - content.At.UnixMs);
        if (ageMs >= content.ValidMs)
        {
            return false;
        }

        Keep(cpo.Company, content with { ValidMs = content.ValidMs - (int)ageMs });
        Recent.Add(forecast);
        return true;
    }

    private bool IsHeard(CompanyId owner, long before) =>
        Volatile.Read(ref _newest).TryGetValue(owner, out long word) && word > before;

    /// <summary>Checks this company's EVSEs, and sends the forecasts that are due.</summary>
    private async Task LookAsync(ReadStations stations, CancellationToken stop)
    {
        IReadOnlyList<StationShown> shown = await stations(stop);
        LedgerState state = _desk.State;
        OutlookMaker maker = new(state.Calendar, _desk.Now(), state.Rules.GridMs);
        foreach (EvseOutlook[] part in _own.TakeDue(state.Evses, shown, maker, NowMs())
            .Chunk(OutlookLimits.EvsesPerWordMax))
        {
            OutlookContent content = Say(maker.Slots, part);
            SignedOutlook signed = Sign(content);
            Keep(_desk.Self, content);
            Recent.Add(signed);
            Send(null, new PeerMessage.OutlookSaid(signed));
        }
    }

    private async Task TakeAsync(OutlookInput input, ReadStations stations, CancellationToken stop)
    {
        switch (input.Message)
        {
            case PeerMessage.OutlookSaid said:
                Read(input.From, said.Word);
                break;
            case PeerMessage.OutlookAsked asked:
                Reply(input.From, [.. asked.Evses], await stations(stop));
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
        Recent.Add(word);
    }

    private void Keep(CompanyId owner, OutlookContent content)
    {
        Volatile.Write(ref _book, _book.With(content, _desk.State.Evses, NowMs()));
        long word = Interlocked.Increment(ref _words);
        Volatile.Write(ref _newest, _newest.SetItem(owner, word));
        Interlocked.Exchange(ref _moved, Signal.New()).SetResult();
    }

    private void Reply(CompanyId to, HashSet<EvseId> asked, IReadOnlyList<StationShown> stations)
    {
        LedgerState state = _desk.State;
        OutlookMaker maker = new(state.Calendar, _desk.Now(), state.Rules.GridMs);
        _asked.Update(stations);
        EvseOutlook[] own =
        [
            .. from evse in asked.Order()
               where evse.Company == _desk.Self && state.Evses.ContainsKey(evse)
               select maker.Of(evse, _asked.Find(evse)?.Shown),
        ];
        if (own.Length > 0)
        {
            Send(to, new PeerMessage.OutlookSaid(Sign(Say(maker.Slots, own))));
        }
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

    private void Send(CompanyId? to, PeerMessage message) =>
        _peers.Send(to, PeerMessage.Codec.Encode(message));

    private long NowMs() => _wall.MonotonicMs();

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
