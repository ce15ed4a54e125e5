using System.Net;
using System.Threading.Channels;
using Tomada.Billing.Tests.Tellers;
using Tomada.Billing.Tests.World;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Stations;

/// <summary>A gateway's station in virtual time. The test plays the node and the gateway.
/// </summary>
internal sealed class AdHocWorld : IAsyncDisposable, IProgress<StationEvent>
{
    private readonly Channel<StationEvent> _events = Channel.CreateUnbounded<StationEvent>();
    private readonly List<Received> _early = [];
    private readonly VirtualTime _time = VirtualTime.ForTest();
    private readonly string _root = MemoryFolder.Create();
    private readonly NodeStore _store;
    private readonly DeviceLog _log;
    private readonly NodeBroker _broker;
    private readonly Task _flowing;
    private bool _isOver;
    private CancellationTokenSource _stop = new();
    private MemoryPlugs _plugs = new();
    private Task _running = Task.CompletedTask;

    private AdHocWorld()
    {
        _store = NodeStore.Open(_root, DeviceStore.Extension);
        _log = new DeviceLog(new DeviceStore(_store));
        _broker = new(_log, () => BrokerWorld.Node with { Now = Now, Factor = 1 }, _time.Clock);
        _flowing = _time.FlowAsync(() => _isOver);
    }

    public static EvseId Evse { get; } = EvseId.Parse("br-aaa/dc-1");

    public Timestamp Now => new(_time.Now.ToUnixTimeMilliseconds());

    public Station Station { get; private set; } = null!;

    /// <summary>The text of every ad hoc session on disk.</summary>
    public string Files => string.Concat(
        Directory.GetFiles(Path.Combine(Folder, "ad-hoc"), "*.jsonl").Select(File.ReadAllText));

    private string Folder => Path.Combine(_root, "station");

    /// <param name="takesBoot">Whether the node responds to the boot request.</param>
    public static async Task<AdHocWorld> StartAsync(bool takesBoot = true)
    {
        AdHocWorld world = new();
        await world.RunAsync(goesOn: false, takesBoot);
        return world;
    }

    /// <summary>Cuts the station's power, and starts it again from its files.</summary>
    public async Task RestartAsync(bool goesOn)
    {
        await StopAsync();
        await RunAsync(goesOn);
    }

    /// <summary>Offers a transaction. By default it is new and starts now.</summary>
    public MemoryPlug Plug(
        MessageId? transaction = null, string? card = null, Timestamp? at = null,
        bool isPast = false, bool isFree = false, bool isGateway = true)
    {
        MemoryPlug plug = new(isPast);
        plug.Say(new CableLine(CableKind.Plug, AtMs: at?.UnixMs)
        {
            Transaction = isGateway ? transaction ?? new MessageId(Guid.CreateVersion7()) : null,
            Card = card,
            IsFree = isFree,
        });
        _plugs.PutIn(plug);
        return plug;
    }

    /// <summary>Waits for a request. Other requests on the way are answered with OK.</summary>
    public async Task<(T Body, MessageId Id)> RequestAsync<T>(
        RequestOp op, Func<T, bool>? which = null)
        where T : class, IDeviceBody<T>
    {
        while (true)
        {
            Received next = _early.FirstOrDefault() ?? await NextAsync();
            _early.Remove(next);
            if (next.Topic is not UpTopic.Request request)
            {
                continue;
            }

            if (request.Op == op && next.Envelope.TryRead(out T? body, out _))
            {
                if (which is null || which(body))
                {
                    return (body, next.Envelope.Id);
                }
            }
            else
            {
                Assert.NotEqual(op, request.Op);
            }

            Answer(request.Op, Reply.Done(next.Envelope.Id));
        }
    }

    public void Answer(RequestOp op, Reply reply) => _broker.TrySend(
        BrokerWorld.Station, new DownTopic.Reply(op), _broker.NewId(), reply);

    /// <summary>Waits for the final report, and stores it as a node does.</summary>
    public async Task<ReportRequest> FinalAsync()
    {
        (ReportRequest report, MessageId id) =
            await RequestAsync<ReportRequest>(RequestOp.Report, each => each.Reason is not null);
        Answer(RequestOp.Report, Reply.Done(id));
        return report;
    }

    /// <summary>Sends a command, and waits until the station has acknowledged it.</summary>
    public async Task CommandAsync<T>(CommandOp op, T body)
        where T : class, IDeviceBody<T>
    {
        Assert.True(_broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(op), _broker.NewId(), body));
        while ((await NextAsync()).Topic != new UpTopic.Ack(op))
        {
        }
    }

    public async Task<T> EventAsync<T>()
    {
        while (true)
        {
            if (await _events.Reader.ReadAsync(TestContext.Current.CancellationToken) is T found)
            {
                return found;
            }
        }
    }

    public void Report(StationEvent value) => _events.Writer.TryWrite(value);

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await _broker.DisposeAsync();
        await _log.DisposeAsync();
        _isOver = true;
        await _flowing;
        await _time.SettleAsync();
        _store.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    private ValueTask<Received> NextAsync() =>
        _broker.Inbox.ReadAsync(TestContext.Current.CancellationToken);

    private async Task RunAsync(bool goesOn, bool takesBoot = true)
    {
        Directory.CreateDirectory(Folder);
        (_plugs, _stop) = (new MemoryPlugs(goesOn), new CancellationTokenSource());
        StationOptions options = new()
        {
            Link = new LinkOptions
            {
                Address = BrokerWorld.Station,
                Secret = new string('0', 64),
                Broker = new IPEndPoint(IPAddress.None, 1),
                Folder = Folder,
                Wall = _time.Clock,
                CreateClient =
                    () => new MemoryBroker(_time.Traffic, BrokerWorld.Station, () => _broker),
            },
            Evses = [new StationEvse(Evse, 60_000)],
            Plugs = _ => _plugs,
        };
        Station = new Station(options, this);
        _running = Station.RunAsync(_stop.Token);
        Received boot;
        while ((boot = await NextAsync()).Topic != new UpTopic.Request(RequestOp.Boot))
        {
            _early.Add(boot);
        }

        // A request can overtake the boot request. Those from before the restart are void.
        _early.RemoveAll(each => each.Envelope.Bs != boot.Envelope.Bs);
        Assert.True(boot.Envelope.TryRead(out BootRequest? body, out _) && body.AdHoc == true);
        if (takesBoot)
        {
            Answer(RequestOp.Boot, Reply.Done(boot.Envelope.Id));
        }
    }

    private async Task StopAsync()
    {
        await Station.CutPowerAsync();
        await _stop.CancelAsync();
        await _running;
        await Station.DisposeAsync();
        _stop.Dispose();
    }
}
