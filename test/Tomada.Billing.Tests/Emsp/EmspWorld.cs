using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Emsp;

/// <summary>
/// An eMSP's service on the real rules. The test speaks for a CPO with one EVSE of 60 kW at 2.00
/// BRL per kWh. The driver ana has the card "ana".
/// </summary>
internal sealed class EmspWorld : IAsyncDisposable
{
    public const int UnbilledMax = 30;

    private readonly string _folder = MemoryFolder.Create();
    private readonly VirtualTime _time =
        VirtualTime.ForTest(new(2026, 11, 23, 12, 0, 0, TimeSpan.Zero));

    private readonly Calls _calls;
    private readonly CountingLogger _log = new();
    private readonly NodeStore _store;
    private BusinessNode _node;
    private SessionsConfig _config;
    private int _ids;

    public EmspWorld(SessionsConfig? config = null, Rules? rules = null)
    {
        _config = config ?? new SessionsConfig();
        _calls = new Calls(this);
        Ledger = new LocalLedger(Home, rules ?? Rules.Default, Wall, Owner);
        Ledger.Offer(Evse, new PublicKey(Digest.Of([9])), Now.Plus(TimeSpan.FromDays(10)));
        Cards.Add("ana", "ana");
        _store = BusinessNode.OpenStore(_folder);
        _node = Open();
    }

    public static CompanyId Home { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId Owner { get; } = CompanyId.Parse("br-bbb");

    public static EvseId Evse { get; } = EvseId.Parse("br-bbb/dc-1");

    public TestClock Wall => _time.Clock;

    public LocalLedger Ledger { get; }

    public FakeCards Cards { get; } = new(Home);

    public string DriversFile => Path.Combine(_folder, "drivers.db");

    public EmspService Service => _node.Services.Emsp;

    /// <summary>The discounts that the CPO has agreed to.</summary>
    public ImmutableArray<PriceRule> Agreed { get; set; } = [];

    public ConcurrentDictionary<LegId, DriverLeg> Legs { get; } = [];

    /// <summary>The stops that the CPO received.</summary>
    public Channel<StopCall> Stops { get; } = Channel.CreateUnbounded<StopCall>();

    /// <summary>The starts that the CPO received.</summary>
    public ConcurrentQueue<StartCall> Starts { get; } = [];

    /// <summary>The standing vouchers that the CPO received.</summary>
    public ConcurrentQueue<SignedStanding> Standing { get; } = [];

    /// <summary>The CPO's reply to a start; null if it is unreachable.</summary>
    public OrderResult? StartResult { get; set; } = new(ReplyCode.Ok, null, null, null);

    public int LogLines => _log.Lines;

    public Timestamp Now => Ledger.Now();

    public static Money Brl(long centavos) => new(centavos, Currency.Brl);

    public Task SettleAsync() => _time.SettleAsync();

    public Task<AuthorizeResult> AuthorizeAsync(
        string card = "ana", Timestamp? startedAt = null, Digest? id = null) => CallAsync(
        RoamingCalls.Authorize,
        new AuthorizeCall(id ?? NewId(), card, [Evse], startedAt));

    public async Task<SignedVoucher> VoucherAsync(string card = "ana")
    {
        AuthorizeResult result = await AuthorizeAsync(card);
        Assert.Null(result.Why);
        return result.Voucher!;
    }

    /// <summary>Reports an energy as of now, at its true price unless another is given.</summary>
    public Task<ProgressResult> ProgressAsync(
        SignedVoucher first, long energyWh, bool isEnded = false, long? cost = null) => CallAsync(
        RoamingCalls.Progress,
        new ProgressCall(
            first.Voucher.Id, null, Evse, first.Voucher.IssuedAt, Now, energyWh,
            Brl(cost ?? energyWh / 5), isEnded, null, null));

    /// <summary>Puts a session that ends now on the ledger.</summary>
    public SessionId Report(
        SignedVoucher voucher, Timestamp start, long energyWh, EvseId? evse = null,
        Money? most = null)
    {
        ReportCharge report = Vouchers.Report(
            Ledger.State, voucher, evse ?? Evse,
            TariffContent.Find(Ledger.State, voucher.Voucher.Tariffs[0])!,
            ReportedPeriods.Of(start, [new TimedReading(Now, energyWh)]), ChargeWitness.Station);
        Assert.Equal(Outcome.Applied, Ledger.Submit(Owner, report with { Most = most }).Outcome);
        return report.Session;
    }

    public async Task<TReply> CallAsync<TRequest, TReply>(
        PeerCall<TRequest, TReply> call, TRequest request, CompanyId? from = null) =>
        call.Reply.Decode(
            await _calls.RunAsync(from ?? Owner, call.Kind, call.Request.Encode(request)));

    /// <summary>Restarts the service, optionally with other settings or after an outage.</summary>
    public async Task RestartAsync(SessionsConfig? config = null, Action? meanwhile = null)
    {
        await _node.DisposeAsync();
        meanwhile?.Invoke();
        _config = config ?? _config;
        _node = Open();
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _store.Dispose();
        Ledger.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private Digest NewId() => Digest.Of(BitConverter.GetBytes(Interlocked.Increment(ref _ids)));

    private BusinessNode Open() => new BusinessNode(_store, Ledger.Desk, Ledger.Sign, Wall)
    {
        Calls = _calls,
        RunsOnlyEmsp = true,
        Log = _log,
        Adjust = wired => wired with
        {
            Sessions = _config,
            AdjustEmsp = emsp => emsp with
            {
                Cards = Cards,
                FindLeg = Legs.GetValueOrDefault,
                Agreed = (_, _) => Agreed,
                UnbilledPerCpoMax = UnbilledMax,
            },
        },
    }.Start();

    private sealed class CountingLogger : ILogger
    {
        public int Lines { get; private set; }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => Lines++;
    }

    private sealed class Calls(EmspWorld world)
        : LocalCalls(Home, world.Wall, NullLogger.Instance, CancellationToken.None)
    {
        protected override Task<byte[]?> SendAsync(
            CompanyId to, int kind, byte[] request, CancellationToken ct)
        {
            OrderResult? result = new(ReplyCode.Ok, null, null, null);
            if (kind == RoamingCalls.Stop.Kind)
            {
                world.Stops.Writer.TryWrite(StopCall.Codec.Decode(request));
            }
            else if (kind == RoamingCalls.Standing.Kind)
            {
                world.Standing.Enqueue(SignedStanding.Codec.Decode(request));
            }
            else
            {
                world.Starts.Enqueue(StartCall.Codec.Decode(request));
                result = world.StartResult;
            }

            return Task.FromResult(result is null ? null : OrderResult.Codec.Encode(result));
        }
    }
}
