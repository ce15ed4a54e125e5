using System.Collections.Concurrent;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests.Cpo;

/// <summary>
/// A CPO's service with a real database and the real rules, on a clock that the test moves. Its one
/// EVSE has 60 kW, and a kWh costs 2.00.
/// </summary>
internal sealed class CpoWorld : ICpoStations, IAsyncDisposable
{
    public const string Card = "04A1B2C3D4E5F6";
    public const string OwnCard = "0499887766";
    public const int UnusedMax = 5;

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly WatchedClock _clock = new();
    private readonly NodeStore _database;
    private CancellationTokenSource _stop = null!;
    private Supervisor _tasks = null!;
    private Task _running = null!;

    public CpoWorld(Rules? rules = null)
    {
        _database = NodeStore.Open(_folder, CpoStore.Extension);
        Ledger = new LocalLedger(Owner, rules ?? Rules.Default, _clock, Home);
        Ledger.Offer(Evse, new(Digest.Of([9])), Ledger.Now().Plus(TimeSpan.FromDays(10)));
        Emsp = new FakeEmsp(Ledger);
        Emsp.Cards[Card] = new(Home, "alias", true, Whitelist.AllowedOffline, true);
        Emsp.Cards[OwnCard] = new(Owner, "own", true, Whitelist.AllowedOffline, true);
        Start();
    }

    public static CompanyId Owner { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId Home { get; } = CompanyId.Parse("br-bbb");

    public static EvseId Evse { get; } = EvseId.Parse("br-aaa/dc-1");

    public LocalLedger Ledger { get; }

    public FakeEmsp Emsp { get; }

    public CpoService Cpo { get; private set; } = null!;

    /// <summary>The start and stop commands that stations received.</summary>
    public ConcurrentQueue<object> Commands { get; } = [];

    public OrderResult CommandResult { get; set; } = OrderResult.Done;

    /// <summary>The tariff that the node's history has for any past start.</summary>
    public TariffContent? EarlierTariff { get; set; }

    /// <summary>Why signed meter values fail; null if they pass.</summary>
    public string? SignedFault { get; set; }

    /// <summary>Returns how a submission ends instead of reaching the ledger, or null.</summary>
    public Func<Body, Submission?> Fail { get; set; } = _ => null;

    /// <summary>Set it to make the next start ask the eMSP for lost sessions.</summary>
    public DateTimeOffset? RestoredAt { get; set; }

    /// <summary>The eMSP of the signed values that were stored last.</summary>
    public CompanyId? SignedFor { get; private set; }

    public LostTimes LostTimes => _database.LostTimes;

    public IReadOnlyList<ReportCharge> Reports => [.. Ledger.Applied.OfType<ReportCharge>()];

    public static Digest IdOf(ReportRequest report) =>
        CpoSession.IdOf(report.Evse, report.Session.ToString());

    public static ReportRequest Ended(ReportRequest report) =>
        report with { Reason = (SessionEndReason)1 };

    public void Pass(TimeSpan time) => _clock.Advance(time);

    public Task<CardVerdict> TapAsync(string card = Card, Timestamp? startedAt = null) =>
        Cpo.Cards.AuthorizeAsync(
            "one", [Evse], new(card, null, startedAt), TestContext.Current.CancellationToken);

    /// <summary>Taps a card, and returns the first report of its session without sending it.
    /// </summary>
    public async Task<ReportRequest> BeginAsync(string card = Card)
    {
        CardVerdict decision = await TapAsync(card);
        Assert.Null(decision.Why);
        return Begin(decision.Reply!.Authorization);
    }

    /// <summary>Does the same for a start that the station made by itself, which needs no standing
    /// voucher.</summary>
    public async Task<ReportRequest> BeginUncoveredAsync() =>
        Begin((await TapAsync(startedAt: Ledger.Now())).Reply!.Authorization);

    public ReportRequest Begin(Digest? authorization) =>
        new(new MessageId(Guid.CreateVersion7()), Evse, Ledger.Now(), [], authorization);

    /// <summary>Lets time pass, and returns the report with one more reading.</summary>
    public ReportRequest Charge(ReportRequest report, int minutes, long totalWh)
    {
        Pass(TimeSpan.FromMinutes(minutes));
        return report with { Readings = report.Readings.Add(new(Ledger.Now(), totalWh)) };
    }

    public async Task<ReportReply> SendAsync(ReportRequest report) =>
        (await Cpo.Reports.ReportAsync(report))!;

    /// <summary>Sends the final report, and waits for the state that the session rests in.
    /// </summary>
    public async Task<CpoSession> FinishAsync(ReportRequest report)
    {
        await SendAsync(Ended(report));
        return await UntilAsync(report, session => !session.IsOpen);
    }

    public void Receive(BatchContent batch) => _database.History.Fill(batch);

    /// <summary>Stores all blocks, and indexes them again without one, as a pruned node would.
    /// </summary>
    public void IndexHistory(long? without = null)
    {
        _database.Write(new StoreBatch
        {
            Blocks =
            [
                .. Ledger.Blocks.Skip((int)_database.Chain.TipHeight).Select(x => new AppendedBlock(
                    x.Seal.Height, x.Seal.FirstIndex, Block.Codec.Encode(x.Block), [1], [])),
            ],
        });
        _database.History.Clear();
        foreach (AppliedBlock block in Ledger.Blocks.Where(each => each.Seal.Height != without))
        {
            _database.History.Offer(block, isPatient: true);
        }

        _database.History.WaitUntilWritten();
        _database.History.CompleteCharges(Ledger.State.Height);
    }

    public void DamageBlocks() =>
        _database.Write(db => db.Execute("UPDATE blocks SET sha256 = zeroblob(32)"));

    /// <summary>Waits for a stored session. The clock moves only to end a wait for a retry.
    /// </summary>
    /// <param name="report">A report of the session.</param>
    /// <param name="holds">The condition.</param>
    /// <param name="retriesOutage">Whether it also moves while the eMSP is unreachable.</param>
    public async Task<CpoSession> UntilAsync(
        ReportRequest report, Func<CpoSession, bool> holds, bool retriesOutage = false)
    {
        return (await Eventually.UntilAsync(
            FindAsync, found => found is not null, "the session to reach the expected state"))!;

        async Task<CpoSession?> FindAsync()
        {
            await (_running.IsCompleted ? _running : Task.CompletedTask);
            if (Cpo.Store.Find(IdOf(report)) is { } session && holds(session))
            {
                return session;
            }

            if (Emsp.IsReachable || retriesOutage)
            {
                _clock.EndShortWaits();
            }

            return null;
        }
    }

    /// <summary>Waits until the service has nothing to do before the clock moves.</summary>
    public Task SettleAsync() => Eventually.UntilAsync(
        () => _tasks.Steps is var steps && !_tasks.ListBusy().Any() && steps == _tasks.Steps);

    public async Task RestartAsync()
    {
        await StopAsync();
        Start();
    }

    /// <summary>Restarts without any session or authorization, as after a restore.</summary>
    public async Task RestoreAsync()
    {
        await StopAsync();
        _database.Write(new StoreBatch
        {
            Also = db => db.RunScript("DELETE FROM cpo_sessions; DELETE FROM cpo_grants;"),
        });
        Start();
    }

    /// <summary>Runs what a start does after a loss of data, until it has nothing to do.</summary>
    public async Task CreditLostFeesAsync(LostTime? added = null)
    {
        if (added is not null)
        {
            LostTimes.Save(added);
        }

        Cpo.CreditLostFees(_tasks, LostTimes);
        await SettleAsync();
    }

    /// <summary>Lets time pass until no credit of a fee is waiting.</summary>
    public Task WaitForCreditsAsync() => Eventually.UntilAsync(() =>
    {
        Pass(CpoLimits.RetryMax);
        return Cpo.Store.ListFees().Count == 0;
    });

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _database.Dispose();
        Ledger.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    Task<OrderResult> ICpoStations.StartAsync(StartCommand command, CancellationToken ct) =>
        Take(command);

    Task<OrderResult> ICpoStations.StopAsync(StopCommand command, CancellationToken ct) =>
        Take(command);

    Task<OrderResult> ICpoStations.StopLegAsync(
        LegId leg, StopCommand command, CancellationToken ct) => Take(command);

    private Task<OrderResult> Take(object command)
    {
        Commands.Enqueue(command);
        return Task.FromResult(CommandResult);
    }

    private Task<Submission> SubmitAsync(Body body, CancellationToken ct)
    {
        if (Fail(body) is { } end)
        {
            return Task.FromResult(end);
        }

        ArchiveReader archive = new(_database.History);
        foreach (ArchivePlace place in
            Archive.NamedBy(body) is { } id ? Archive.Find(Ledger.State, id) : [])
        {
            Ledger.Submit(archive.ReadBatch(place.Batch)!.Prove(place.Position));
        }

        return Ledger.Desk.Submit(body, ct);
    }

    private void Start()
    {
        HandlerLedger ledger = Ledger.Desk with
        {
            Archive = new ArchiveReader(_database.History, _database.Chain),
            Submit = SubmitAsync,
        };
        _stop = new CancellationTokenSource();
        Cpo = new CpoService(
            _database, ledger, Emsp, Emsp, _clock, NullLogger.Instance, (_, _, _) => SignedFault,
            (_, home, _, _, _) =>
            {
                SignedFor = home;
                return Digest.Of([7]);
            },
            UnusedMax, (_, _, _) => EarlierTariff);
        Cpo.AttachStations(this);
        _tasks = new Supervisor(_clock, NullLogger.Instance, _stop.Token);
        Cpo.AddWorkers(_tasks, RestoredAt);
        _running = _tasks.RunAsync(CancellationToken.None);
    }

    private async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _tasks.Dispose();
        _stop.Dispose();
    }

    /// <summary>Remembers when the waits for a retry end.</summary>
    private sealed class WatchedClock() : FakeTimeProvider(
        new DateTimeOffset(2026, 12, 1, 12, 0, 0, TimeSpan.Zero))
    {
        private readonly ConcurrentQueue<DateTimeOffset> _due = [];

        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            ITimer timer = base.CreateTimer(callback, state, dueTime, period);
            if (dueTime <= CpoLimits.RetryMax && dueTime != CpoLimits.CallTimeout)
            {
                _due.Enqueue(GetUtcNow() + dueTime);
            }

            return timer;
        }

        public void EndShortWaits()
        {
            if (_due.TryDequeue(out DateTimeOffset due) && due > GetUtcNow())
            {
                SetUtcNow(due);
            }
        }
    }
}
