using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>
/// A CPO's service with a real database and the real rules, on a clock that the test moves. Its one
/// EVSE has 60 kW, and a kWh costs 2.00.
/// </summary>
internal sealed class CpoWorld : ICpoStations, IAsyncDisposable
{
    public const string Card = "04A1B2C3D4E5F6";
    public const string OwnCard = "0499887766";
    public const int UnusedMax = 5;

    private readonly string _folder = MemoryFolder.Create();
    private readonly VirtualTime? _time;
    private readonly TestClock _clock;
    private readonly NodeStore _database;
    private BusinessNode _node;

    /// <param name="rules">The ledger's first rules.</param>
    /// <param name="hasSockets">Whether the test also uses sockets, and so must poll.</param>
    public CpoWorld(Rules? rules = null, bool hasSockets = false)
    {
        DateTimeOffset start = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);
        _time = hasSockets ? null : VirtualTime.ForTest(start);
        _clock = _time?.Clock ?? new(start);
        _database = BusinessNode.OpenStore(_folder);
        Ledger = new LocalLedger(Owner, rules ?? Rules.Default, _clock, Home);
        Ledger.Offer(Evse, new(Digest.Of([9])), Ledger.Now().Plus(TimeSpan.FromDays(10)));
        Emsp = new FakeEmsp(Ledger);
        Emsp.Cards[Card] = new(Home, "alias", true, Whitelist.AllowedOffline, true);
        Emsp.Cards[OwnCard] = new(Owner, "own", true, Whitelist.AllowedOffline, true);
        _node = CreateNode().Start();
        Cpo.AttachStations(this);
    }

    public static CompanyId Owner { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId Home { get; } = CompanyId.Parse("br-bbb");

    public static EvseId Evse { get; } = EvseId.Parse("br-aaa/dc-1");

    public LocalLedger Ledger { get; }

    public FakeEmsp Emsp { get; }

    public Node.Hosting.BusinessServices Services => _node.Services;

    public CpoService Cpo => _node.Services.Cpo;

    /// <summary>The start and stop commands that stations received.</summary>
    public ConcurrentQueue<object> Commands { get; } = [];

    public OrderResult CommandResult { get; set; } = OrderResult.Done;

    /// <summary>The tariff that the node's history has for any past start.</summary>
    public TariffContent? EarlierTariff { get; set; }

    /// <summary>What is left of any fee, in place of the amount in the node's history.</summary>
    public Money? FeeBalance { get; set; }

    /// <summary>Why signed meter values fail; null if they pass.</summary>
    public string? SignedFault { get; set; }

    /// <summary>Returns how a submission ends instead of reaching the ledger, or null.</summary>
    public Func<Body, Submission?> Fail { get; set; } = _ => null;

    /// <summary>Set it to make the next start ask the eMSP for lost sessions.</summary>
    public DateTimeOffset? RestoredAt { get; set; }

    /// <summary>The eMSP of the signed values that were stored last.</summary>
    public CompanyId? SignedFor { get; private set; }

    public NodeStore Database => _database;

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

    /// <summary>Waits for a stored session. The clock moves only if it must.</summary>
    /// <param name="report">A report of the session.</param>
    /// <param name="holds">The condition.</param>
    /// <param name="retriesOutage">Whether it also moves while the eMSP is unreachable.</param>
    public async Task<CpoSession> UntilAsync(
        ReportRequest report, Func<CpoSession, bool> holds, bool retriesOutage = false)
    {
        (DateTimeOffset before, CpoSession? found) = (_clock.GetUtcNow(), null);
        await UntilAsync(() => (found = Cpo.Store.Find(IdOf(report))) is not null && holds(found));
        bool hasWaited = _clock.GetUtcNow() - before > TimeSpan.FromMilliseconds(1);
        Assert.False(hasWaited && !Emsp.IsReachable && !retriesOutage, "It waited for the eMSP.");
        return found!;
    }

    /// <inheritdoc cref="VirtualTime.RunUntilAsync"/>
    public Task UntilAsync(Func<bool> holds) =>
        _time?.RunUntilAsync(holds) ?? Eventually.UntilAsync(holds);

    /// <summary>Waits until the service has nothing to do before the clock moves.</summary>
    public Task SettleAsync() => _time!.SettleAsync();

    public async Task RestartAsync()
    {
        await _node.DisposeAsync();
        await StartAsync();
    }

    /// <summary>Restarts without any session or authorization, as after a restore.</summary>
    public async Task RestoreAsync()
    {
        await _node.DisposeAsync();
        _database.Write(new StoreBatch
        {
            Also = db => db.RunScript("DELETE FROM cpo_sessions; DELETE FROM cpo_grants;"),
        });
        await StartAsync();
    }

    /// <summary>Keeps the node down while something happens, and lets it catch up.</summary>
    public async Task MissAsync(Func<Task> happens)
    {
        await SettleAsync();
        await _node.DisposeAsync();
        await happens();
        await StartAsync();
        await SettleAsync();
    }

    /// <summary>Lets time pass until no credit of a fee is waiting.</summary>
    public Task WaitForCreditsAsync() => UntilAsync(() =>
    {
        Pass(CpoLimits.RetryMax);
        return Cpo.Store.ListFees().Count == 0;
    });

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        await (_time?.SettleAsync() ?? Task.CompletedTask);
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

    private BusinessNode CreateNode()
    {
        HandlerLedger ledger = Ledger.Desk with
        {
            Archive = new ArchiveReader(_database.History),
            Submit = SubmitAsync,
        };
        ledger = _time?.Traffic.Delay(ledger) ?? ledger;
        return new BusinessNode(_database, ledger, Ledger.Sign, _clock)
        {
            Calls = Emsp,
            Adjust = wired => wired with { AdjustCpo = Script },
        };
    }

    private CpoOptions Script(CpoOptions wired) => wired with
    {
        Cards = Emsp,
        CheckSigned = (_, _, _) => SignedFault,
        KeepSigned = (_, home, _, _, _) =>
        {
            SignedFor = home;
            return Digest.Of([7]);
        },
        FindEarlier = (_, _, _) => EarlierTariff,
        FindBalance = leg => FeeBalance ?? wired.FindBalance(leg),
        UnusedPerEmspMax = UnusedMax,
    };

    private async Task StartAsync()
    {
        if (RestoredAt is { } at)
        {
            _database.Write(db => RestoreHolds.Begin(db, new(at, at, IsComplete: false), []));
            _database.Holds.Reload();
        }

        _node = CreateNode();
        await _node.StartAsync();
        Cpo.AttachStations(this);
    }
}
