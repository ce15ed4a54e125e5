using System.Threading.Channels;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Handlers;
using Tomada.Node.Hosting;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Scenes;

/// <summary>What a leg has cost, in centavos. The CPO pays the penalty, and the eMSP the rest.
/// </summary>
internal sealed record Amounts(long Cdr = 0, long Fee = 0, long Penalty = 0);

/// <summary>
/// A CPO's handlers on a local ledger, with one location and one reservation of another company. A
/// subclass connects the EVSEs by its protocol.
/// </summary>
internal abstract class SceneWorld : IAsyncDisposable
{
    protected const int EnergyWh = 100;

    private readonly CancellationTokenSource _stop = new();
    private readonly List<Task> _running = [];
    private readonly SteppedStopwatch _nodeClock = new();
    private readonly NodeStore _store;
    private BusinessNode _node = null!;

    protected SceneWorld()
    {
        _store = BusinessNode.OpenStore(Folder);
        Ledger = new LocalLedger(Cpo, Rules.Default with { DecisionMaxMs = 600_000 }, Time, Emsp);
        Desk = Ledger.Desk with
        {
            Archive = new ArchiveReader(_store.History),
            Submit = RestoreAndSubmitAsync,
        };
    }

    protected static CompanyId Cpo { get; } = CompanyId.Parse("br-aaa");

    protected static CompanyId Emsp { get; } = CompanyId.Parse("br-bbb");

    protected static CancellationToken Stop => TestContext.Current.CancellationToken;

    protected string Folder { get; } = Directory.CreateTempSubdirectory("tomada-").FullName;

    /// <summary>The ledger's clock. Stations learn of its jumps from the node.</summary>
    protected JumpingClock Time { get; } = new();

    protected SilentEmsp Calls { get; } = new();

    protected LocalLedger Ledger { get; }

    /// <summary>The node's view of the ledger. It has no batch until the test adds it.</summary>
    protected HandlerLedger Desk { get; }

    /// <summary>Returns the result of a transaction in place of the ledger, or null.</summary>
    protected Func<Body, Submission?> Fail { get; set; } = _ => null;

    protected BusinessServices Services => _node.Services;

    protected CpoService Service => Services.Cpo;

    protected DeviceHandlers Handlers => _node.Handlers;

    protected string Code { get; } = OcppCharger.NewCode();

    protected LegId Id { get; private set; }

    protected Leg Leg => Ledger.State.FindLeg(Id)!;

    /// <summary>The number of the EVSE at which the leg is now, from 1.</summary>
    protected int Number => Leg.Request.Evse == EvseOf(1) ? 1 : 2;

    protected virtual TimeProvider SessionClock => new PatientClock();

    /// <summary>Reserves the first EVSE, and skips to the start of the window.</summary>
    public async Task StartAsync(int evses, bool isTaken, int minutes)
    {
        await StartHandlersAsync();
        await ConnectAsync(evses);
        await WaitForStatusAsync(evses, EvseStatus.Available);
        await WaitForStatusAsync(1, EvseStatus.Available);
        await (isTaken ? ShowAsync(EvseStatus.Charging) : Task.CompletedTask);

        long gridMs = Ledger.State.Rules.GridMs;
        Timestamp from = new(((Ledger.Now().UnixMs / gridMs) + 12) * gridMs);
        LegRequest request = new(
            EvseOf(1), new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(minutes))), 5_000,
            Vouchers.TariffOf(Ledger.State, EvseOf(1))!.Value, new Money(2_000, Currency.Brl),
            LegRequest.HashSecret(PlugCode.SecretOf(Code)));
        Id = new LegId(
            new TripId(Submit(
                Emsp, new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 600_000, [request]))),
            1);
        await Eventually.UntilAsync(() => Leg.State != LegState.Held);
        Assert.Equal(LegState.Confirmed, Leg.State);
        Pass(from.Since(Ledger.Now()));
        await (isTaken ? Task.CompletedTask : WaitForSecretAsync());
    }

    /// <summary>Lets time pass at once.</summary>
    public virtual void Pass(TimeSpan time)
    {
        Time.Jump(time);
        _nodeClock.Step(time);
        Handlers.Broker.AnnounceNode();
    }

    /// <summary>Sets the status of the first EVSE, and waits until the node has it.</summary>
    public async Task ShowAsync(EvseStatus status)
    {
        await SetAsync(status);
        await WaitForStatusAsync(1, status);
    }

    public Task FailAsync() => ShowAsync(EvseStatus.OUTOFORDER);

    public Task CancelAsync() => Task.FromResult(Submit(Emsp, new CancelTrip(Id.Trip)));

    public async Task WaitForMoveAsync()
    {
        await PassUntilAsync(() => Leg.MovedFrom is not null || Leg.State != LegState.Confirmed);
        Assert.Equal((EvseOf(2), LegState.Confirmed), (Leg.Request.Evse, Leg.State));
        await WaitForSecretAsync();
    }

    /// <summary>Waits until the node has stored that the driver could not charge.</summary>
    public Task WaitForDenialAsync() => WaitForWatchAsync("denied IS NOT NULL");

    /// <summary>Keeps the EVSE offline for the rest of the window.</summary>
    public async Task ReturnAfterWindowAsync()
    {
        Pass(Leg.Request.Window.Until.Since(Ledger.Now()) + TimeSpan.FromHours(1));
        await WaitForDenialAsync();
        await ShowAsync(EvseStatus.Available);
    }

    /// <summary>Lets the window and its grace period pass while the EVSE works.</summary>
    public async Task StayAwayAsync()
    {
        // A longer step would count as an outage of the node.
        while (Ledger.Now() < Leg.Request.Window.Until)
        {
            Pass(TimeSpan.FromMinutes(2));
            long seenMs = Math.Min(Ledger.Now().UnixMs - 30_000, Leg.Request.Window.Until.UnixMs);
            await WaitForWatchAsync($"usable_at >= {seenMs} AND denied IS NULL");
        }

        Pass(TimeSpan.FromMilliseconds(Ledger.State.Rules.SessionGraceMs));

        // Any block runs the deadlines, even one with a rejected transaction.
        Ledger.Submit(new CancelTrip(Id.Trip));
    }

    /// <summary>Lets time pass until the leg has ended, and returns what it has cost.</summary>
    public async Task<Amounts> SettleAsync()
    {
        await PassUntilAsync(() => Leg.State is not (LegState.Confirmed or LegState.Charging));
        LedgerState state = Ledger.State;
        BrokenLeg? broken = state.Of(Tables.BrokenLegs).GetValueOrDefault(Id);
        long amount = broken?.Penalty.Amount ?? 0;
        Amounts amounts = new(LegReports.CdrOf(state, Id)?.Total.Amount ?? 0);
        return broken?.Reason == BreakReason.NotUsed
            ? amounts with { Fee = amount }
            : amounts with { Penalty = amount };
    }

    /// <summary>Archives the finished trip in a batch that the node lacks.</summary>
    public async Task<BatchContent> ArchiveAsync()
    {
        SetRules rules = new(Ledger.State.Rules with { Version = 2, ArchiveThreshold = 0 });
        Submit(Cpo, rules);
        Submit(Emsp, rules);
        await Eventually.UntilAsync(() =>
        {
            Pass(TimeSpan.FromDays(1));
            Ledger.Submit(new CancelTrip(Id.Trip));
            return Desk.Lacks(Id);
        });
        return Ledger.Blocks.Select(each => each.Retired.Batch).OfType<BatchContent>().Single();
    }

    /// <summary>Keeps the node down until the leg's fee is booked and archived.</summary>
    public async Task MissWindowAndArchivingAsync()
    {
        await _node.StopAsync();
        BatchContent batch = await ArchiveAsync();
        await _node.DisposeAsync();
        await StartHandlersAsync();
        Receive(batch);
    }

    public Task WaitForCreditAsync() => PassUntilAsync(() =>
        Ledger.State.Of(Tables.BrokenLegs).GetValueOrDefault(Id)?.State == PenaltyState.Credited);

    /// <summary>Returns the fee's state once its credit has been tried.</summary>
    public async Task<PenaltyState?> WaitForFeeAsync()
    {
        await PassUntilAsync(() => Service.Store.FindCreditReason(Id) is not null
            && Service.Store.ListFees().Count == 0);
        return Ledger.State.Of(Tables.BrokenLegs)[Id].State;
    }

    public void Receive(BatchContent batch) => _store.History.Fill(batch);

    /// <summary>Restarts the handlers, and returns the reviews that they list without the batch.
    /// </summary>
    public async Task<List<string?>> RestartWithoutBatchAsync()
    {
        await _node.DisposeAsync();
        await StartHandlersAsync();

        // A handler that waits keeps asking for the batch, and one that does not asks a few times.
        ChannelReader<int> wanted = _store.History.WantedBatches.Reader;
        int enough = wanted.Count + 12;
        await Eventually.UntilAsync(() =>
        {
            Pass(TimeSpan.FromSeconds(1));
            return wanted.Count >= enough || ListReviews().Count > 0;
        });
        return ListReviews();

        List<string?> ListReviews() => Service.Store.List(new SessionFilter(), long.MaxValue, 10)
            .ConvertAll(each => each.Session.Review);
    }

    /// <summary>Charges at the leg's present EVSE.</summary>
    public abstract Task ChargeAsync();

    /// <summary>Charges, and leaves the EVSE offline before the node has heard of it.</summary>
    public abstract Task ChargeOfflineAsync();

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _node.StopAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await CloseAsync();
        await _node.DisposeAsync();
        _store.Dispose();
        Ledger.Dispose();
        _stop.Dispose();
        Directory.Delete(Folder, recursive: true);
        Assert.DoesNotContain(_running, each => each.IsFaulted);
    }

    protected static EvseId EvseOf(int number) => new(Cpo, $"loc1-{number}");

    /// <summary>Publishes so many equal EVSEs, and connects them.</summary>
    protected abstract Task ConnectAsync(int evses);

    /// <summary>Changes the first EVSE. CHARGING is another car, and UNKNOWN is offline.</summary>
    protected abstract Task SetAsync(EvseStatus status);

    /// <summary>Waits until the leg's EVSE would let the driver start.</summary>
    protected abstract Task WaitForSecretAsync();

    protected abstract ValueTask CloseAsync();

    protected long CountWatches(string condition) => _store.Read(db => db.Number(
        $"SELECT count(*) FROM station_watches WHERE leg <> '' AND {condition}"));

    protected void Run(Func<CancellationToken, Task> work) => _running.Add(work(_stop.Token));

    /// <summary>Publishes the EVSEs of an MQTT or OCPP station.</summary>
    protected void Publish(int evses, PublicKey key)
    {
        OcpiElement noShow = new(
            [new OcpiPrice(PriceDimension.Flat, 3_000_000, null, 1)],
            new PriceRestrictions { Reservation = ReservationKind.ReservationExpires });
        OcpiElement energy = new([new OcpiPrice(PriceDimension.Energy, 2_000_000, null, 1)]);
        for (int number = 1; number <= evses; number++)
        {
            Ledger.Offer(EvseOf(number), key, Ledger.Now().Plus(TimeSpan.FromDays(10)));
        }

        OcpiTariff tariff = new(
            Currency.Brl, TaxIncluded.NotApplicable, [noShow, energy], null, null,
            LocalClock.Version);
        Submit(Cpo, new PutOcpiTariff(Ledger.State.Evses[EvseOf(1)].Published.Tariff, tariff));
    }

    private Task StartHandlersAsync()
    {
        _node = new BusinessNode(_store, Desk, Ledger.Sign, SessionClock)
        {
            Calls = Calls,
            Devices = wired => wired with { Wall = _nodeClock },
        };
        return _node.StartAsync();
    }

    private Task<Submission> RestoreAndSubmitAsync(Body body, CancellationToken ct)
    {
        if (Fail(body) is { } failed)
        {
            return Task.FromResult(failed);
        }

        foreach (ArchivePlace place in
            Archive.NamedBy(body) is { } id ? Archive.Find(Ledger.State, id) : [])
        {
            Ledger.Submit(Desk.Archive.ReadBatch(place.Batch)!.Prove(place.Position));
        }

        return Ledger.Desk.Submit(body, ct);
    }

    private Digest Submit(CompanyId sender, Body body)
    {
        var end = Ledger.Submit(sender, body);
        Assert.True(end.Outcome == Outcome.Applied, end.Why);
        return end.Id.Digest;
    }

    private Task PassUntilAsync(Func<bool> isDone) => Eventually.UntilAsync(() =>
    {
        Pass(TimeSpan.FromSeconds(30));
        return isDone();
    });

    private Task WaitForWatchAsync(string condition) => Eventually.UntilAsync(
        () =>
        {
            Pass(TimeSpan.Zero);
            return CountWatches(condition) == 1;
        },
        $"a watch with {condition}");

    private Task WaitForStatusAsync(int number, EvseStatus status) => Eventually.UntilAsync(
        async () => (await Handlers.StationsAsync(Stop)).SelectMany(each => each.Evses).Any(
            each => each.Evse == EvseOf(number) && (each.Shown.Status == status
                || (each.Shown.Status, status) is (EvseStatus.Reserved, EvseStatus.Available))),
        $"EVSE {number} to be {status}");
}
