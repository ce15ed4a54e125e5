using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>
/// Publishes and runs one company's devices: a car, an MQTT charging station, and an OCPP charging
/// station behind a gateway. They run in this process, so faults of the node do not stop them.
/// </summary>
internal sealed class CompanyDevices(WorkloadSite site, Staff staff, string folder, string cables)
    : IProgress<StationEvent>, IProgress<ChargerEvent>, IAsyncDisposable
{
    // The names of the EVSEs, or their beginnings.
    public const string Booked = "booked";
    public const string Now = "now";
    public const string Trip = "trip";
    public const string Card = "card";
    public const string LongStay = "long-stay";
    public const string LongCard = "long-card";

    private const string StationName = "road";
    private const string ChargerName = "town";
    private const int PowerW = 100_000;

    private readonly CancellationTokenSource _stop = new();
    private readonly List<Task> _running = [];
    private readonly TaskCompletionSource<Uri> _listening =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly StreamWriter _log = File.CreateText(
        Path.Combine(Directory.CreateDirectory(folder).FullName, "devices.log"));

    private Station? _station;
    private SimulatedCharger? _charger;
    private DeviceLink? _car;
    private int _disconnects;

    public DeviceLink Car => _car!;

    /// <summary>How often a device lost its connection or failed to connect.</summary>
    public int Disconnects => Volatile.Read(ref _disconnects);

    /// <summary>The exceptions of devices that crashed.</summary>
    public IEnumerable<Exception> Crashes =>
        _running.Where(each => each.IsFaulted).Select(each => each.Exception!);

    private TariffId Tariff => new(site.Id, "workload");

    private LocationId Location => new(site.Id, "workload");

    public static string CardOf(int company) => $"04A1B2C3D4E5{company:X2}";

    /// <summary>Prices differ, so that a CDR with another CPO's tariff is noticed.</summary>
    public static int CentsPerWh(CompanyId cpo) => 1 + (cpo.Value[^1] % 3);

    public async Task StartAsync(int number, CancellationToken stop)
    {
        PriceComponent energy = new(TariffDimension.Energy, CentsPerWh(site.Id) * 10_000_000, 1);
        await PublishAsync(
            new PutTariff(Tariff, new Tariff(Currency.Brl, [new TariffElement([energy])])), stop);
        await PublishAsync(
            new PutLocation(
                Location, "Posto", "BR-101", "Salvador", -12_970_000, -38_500_000, "America/Bahia"),
            stop);
        await site.RetryAsync(
            (control, late) => control.AddCardAsync(new AddCardRequest(CardOf(number)), late),
            stop);
        LinkOptions car = await EnrollAsync(DeviceKind.Car, "driver", stop);
        await Task.WhenAll(StartStationAsync(stop), StartChargerAsync(stop));
        _car = new DeviceLink(car) { OnOffline = why => LogDisconnect("car", why) };
        Run(_car.RunAsync(_stop.Token));
        Run(DiscardEventsAsync(_car));
        await _car.WaitForNetworkAsync(stop);
    }

    public void Report(StationEvent value)
    {
        if (value is StationEvent.Offline offline)
        {
            LogDisconnect(offline.Station, offline.Why);
        }
        else if (value is StationEvent.Warned or StationEvent.PlugRefused)
        {
            Log($"{value}");
        }
    }

    public void Report(ChargerEvent value)
    {
        switch (value)
        {
            case ChargerEvent.Listening listening:
                _listening.TrySetResult(new Uri(listening.Address));
                break;
            case ChargerEvent.Station station:
                Report(station.Said);
                break;
            case ChargerEvent.Odd or ChargerEvent.Failed:
                Log($"{value}");
                break;
            default:
                break;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (_station?.DisposeAsync() ?? default);
        await (_car?.DisposeAsync() ?? default);
        _charger?.Dispose();
        _stop.Dispose();
        await _log.DisposeAsync();
    }

    private async Task StartStationAsync(CancellationToken stop)
    {
        LinkOptions link = await EnrollAsync(DeviceKind.Station, StationName, stop);
        EvseId[] evses = await PublishEvsesAsync(
            link.Folder, [Booked, LongStay, $"{Now}-1", $"{Now}-2", $"{Trip}-1", $"{Trip}-2"],
            stop);
        _station = new Station(
            new StationOptions
            {
                Link = link,
                Evses = [.. evses.Select(each => new StationEvse(each, PowerW))],
                CableFolder = cables,
            },
            this);
        Run(_station.RunAsync(_stop.Token));
    }

    private async Task StartChargerAsync(CancellationToken stop)
    {
        EvseId[] evses = await PublishEvsesAsync(
            Gateway.FolderOf(folder, ChargerName), [$"{Card}-1", $"{Card}-2", LongCard], stop);
        ChargerConfig config = new(
            ChargerName, ChargerName, Secret: "",
            [.. evses.Select((each, at) => new ChargerEvse(each, PowerW, [at + 1]))]);
        Uri address;
        if (site.Servers is { } servers)
        {
            AddChargerRequest request =
                new(ChargerName, [.. evses.Select(each => $"{each}")], NoPassword: true);
            await site.RetryAsync((control, late) => control.AddChargerAsync(request, late), stop);
            address = await servers.StartGatewayAsync(stop);
        }
        else
        {
            address = await StartGatewayAsync(config, stop);
        }

        _charger = new SimulatedCharger(new SimulatedChargerOptions
        {
            Gateway = address,
            Charger = config,
            CableFolder = cables,
            Tell = text =>
            {
                if (text.StartsWith("disconnected", StringComparison.Ordinal)
                    || text.StartsWith("cannot reach", StringComparison.Ordinal))
                {
                    LogDisconnect("OCPP station", text);
                }
            },
        });
        Run(_charger.RunAsync(_stop.Token));
    }

    private async Task<Uri> StartGatewayAsync(ChargerConfig charger, CancellationToken stop)
    {
        LinkOptions link = await EnrollAsync(DeviceKind.Station, ChargerName, stop);
        GatewayConfig config = new(
            site.Id, "127.0.0.1:0", $"{site.Broker}", null, null,
            [charger with { Secret = link.Secret }]);
        string file = Path.Combine(folder, GatewayConfig.FileName);
        await File.WriteAllBytesAsync(file, GatewayConfig.Codec.EncodeJson(config), stop);
        Task running = new Gateway(new GatewayOptions { ConfigFile = file }, this)
            .RunAsync(_stop.Token);
        Run(running);
        await await Task.WhenAny(running, _listening.Task).WaitAsync(stop);
        return await _listening.Task;
    }

    private async Task<EvseId[]> PublishEvsesAsync(
        string keyFolder, ImmutableArray<string> names, CancellationToken stop)
    {
        using StationKey key =
            StationKey.LoadOrCreate(Directory.CreateDirectory(keyFolder).FullName);
        Connector connector = new(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, PowerW);
        Timestamp until = new(Journal.Now.AddDays(20).ToUnixTimeMilliseconds());
        EvseId[] evses = [.. names.Select(each => new EvseId(site.Id, each))];
        await Task.WhenAll(evses.Select(async evse =>
        {
            await PublishAsync(new PutEvse(evse, Location, key.Public, [connector], Tariff), stop);
            await PublishAsync(new SetEvseAvailability(evse, Availability.Available, until), stop);
        }));
        return evses;
    }

    private async Task PublishAsync(Body body, CancellationToken stop)
    {
        if (await staff.SubmitUntilDecidedAsync(site, body, stop) is var end && !end.IsApplied())
        {
            throw UserException.Failed(
                $"The ledger rejected {body.Kind} from {site.Id}: {end.Message()}");
        }
    }

    private async Task<LinkOptions> EnrollAsync(DeviceKind kind, string id, CancellationToken stop)
    {
        EnrolAnswer enrolled = await site.RetryAsync(
            (control, late) => control.EnrolAsync(
                new(DeviceAddress.KindName(kind), id, SameDriver: true), late),
            stop);
        return new LinkOptions
        {
            Address = new DeviceAddress(site.Id, kind, id),
            Secret = enrolled.Secret,
            Broker = site.Broker,
            Folder = Path.Combine(folder, id),
        };
    }

    /// <summary>A link whose inbox is full receives no more responses.</summary>
    private async Task DiscardEventsAsync(DeviceLink car) =>
        await car.Inbox.ReadAllAsync(_stop.Token).LongCountAsync(_stop.Token);

    private void Run(Task device)
    {
        lock (_running)
        {
            _running.Add(device);
        }
    }

    private void LogDisconnect(string device, string why)
    {
        Interlocked.Increment(ref _disconnects);
        Log($"{device} is disconnected: {why}");
    }

    private void Log(string text)
    {
        lock (_running)
        {
            if (!_stop.IsCancellationRequested)
            {
                _log.WriteLine($"{Journal.Now:HH:mm:ss.fff} {text}");
                _log.Flush();
            }
        }
    }
}
