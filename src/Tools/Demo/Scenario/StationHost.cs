using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Runs the demo's MQTT stations, each with its own connection to its company's broker. It collects
/// their events, and those of an OCPP gateway. Thread-safe.
/// </summary>
internal sealed class StationHost(DemoWorld world) : IProgress<StationEvent>, IAsyncDisposable
{
    private readonly ConcurrentDictionary<EvseId, Station> _stations = [];
    private readonly ConcurrentQueue<Task> _running = [];
    private readonly ConcurrentQueue<JsonElement> _events = [];
    private readonly CancellationTokenSource _ending = new();
    private readonly TaskCompletionSource _thawed = new();
    private volatile string[] _frozen = [];

    /// <summary>The events up to the end of the demo's checks.</summary>
    public IEnumerable<JsonElement> Events => _events;

    /// <summary>Called when a driver has started an EVSE remotely.</summary>
    public Action<EvseId>? OnRemoteStart { get; set; }

    /// <summary>Returns null for an EVSE behind an OCPP gateway or an OCPI backend.</summary>
    public Station? Find(EvseId evse) => _stations.GetValueOrDefault(evse);

    public void Start(DemoCompany company, ImmutableArray<StationConfig> stations)
    {
        FleetConfig fleet = new(
            company.Id, company.Endpoints.Mqtt!, world.Cables, stations,
            AutoPlug: world.Options.Sandbox is not null);
        foreach (StationOptions options in fleet.ToOptions())
        {
            Station station = new(options, this);
            foreach (StationEvse evse in options.Evses)
            {
                _stations[evse.Id] = station;
            }

            world.Clock.Add(company, station.Clock);
            _running.Enqueue(station.RunAsync(_ending.Token));
        }
    }

    public void Follow(ChildProcess gateway) => _running.Enqueue(FollowAsync(gateway));

    /// <summary>Keeps a company's stations from responding to a reservation.</summary>
    public void Freeze(DemoCompany company) =>
        _frozen = [.. world.Data.SitesOf(company.Id).Select(site => site.Id.Name)];

    /// <summary>Lets them respond, for the rest of the demo.</summary>
    public void Thaw() => _thawed.TrySetResult();

    public void RequireRunning()
    {
        if (_running.FirstOrDefault(each => each.IsFaulted)?.Exception?.InnerException is { } error)
        {
            throw DemoWorld.Failure($"A simulated charging station failed: {error.Message}");
        }
    }

    public void Report(StationEvent value)
    {
        // A station reports a hold before it responds to its node.
        if (value is StationEvent.Held && _frozen.Contains(value.Station))
        {
            _thawed.Task.Wait();
        }

        Receive(EventLines.Format(value.GetType().Name, value));
    }

    public async ValueTask DisposeAsync()
    {
        Thaw();
        await _ending.CancelAsync();
        await Task.WhenAll(_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(
            _stations.Values.Distinct().Select(each => each.DisposeAsync().AsTask()));
        _ending.Dispose();
    }

    private async Task FollowAsync(ChildProcess gateway)
    {
        await foreach (string line in gateway.Lines.ReadAllAsync(_ending.Token))
        {
            Receive(line);
        }
    }

    private void Receive(string line)
    {
        JsonElement happened = JsonElement.Parse(line);
        if (!world.IsLasting)
        {
            _events.Enqueue(happened);
        }

        if (world.Options.KeepFolder)
        {
            lock (_events)
            {
                File.AppendAllLines(Path.Combine(world.Folder, "stations.log"), [line]);
            }
        }

        if (happened.GetProperty("event").ValueEquals(nameof(StationEvent.Invited)))
        {
            OnRemoteStart?.Invoke(EvseId.Parse(happened.GetProperty("evse").GetString()!));
        }
    }
}
