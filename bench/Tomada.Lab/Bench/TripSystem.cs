using System.Diagnostics;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Drivers on a started network: what they submit are whole trips, and not single transactions.
/// </summary>
internal sealed class TripSystem(TomadaSystem network) : IBenchSystem
{
    /// <summary>Transactions that are on their way at once while everything is published.</summary>
    private const int PublishersMax = 256;

    private const int Evses = 1_000;

    /// <summary>Publishing is slow on such links, and they use up fewer journeys.</summary>
    private const int EvsesBetweenCities = 200;

    /// <summary>For a node to know what the others have decided.</summary>
    private static readonly TimeSpan s_checkMax = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(50);

    private readonly TripOffer _offer = new(
        [.. network.Companies.Select(each => each.Id)],
        new Timestamp(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds()),
        network.Link is null ? Evses : EvsesBetweenCities);

    private readonly TripOwner[] _owners =
        [.. network.Companies.Select(each => new TripOwner(each))];

    private readonly List<TripDriver> _drivers = [];
    private long _journeys;
    private long _asked;

    public string Name => "trips";

    public int Nodes => network.Nodes;

    /// <summary>What the drivers of the next load ask for; null: each a journey of his own.
    /// </summary>
    public SharedWish? Wanted { get; set; }

    /// <summary>
    /// Fixes the roles in the next load: the CPOs begin at this company, and a driver keeps one
    /// eMSP. With null, all companies take turns in both roles.
    /// </summary>
    public int? FirstCpo { get; set; }

    /// <summary>The drivers of the newest load.</summary>
    public IReadOnlyList<TripDriver> Drivers => _drivers;

    public int ProcessId(int node) => network.ProcessId(node);

    /// <summary>Publishes every site, price list and EVSE.</summary>
    public async Task StartAsync(CancellationToken stop)
    {
        Latencies latencies = new();
        ParallelOptions options =
            new() { MaxDegreeOfParallelism = PublishersMax, CancellationToken = stop };
        foreach (IEnumerable<(int Company, Body Body)> step in _offer.Steps())
        {
            await Parallel.ForEachAsync(step, options, async (each, ended) =>
                await network.Companies[each.Company].SubmitAsync(each.Body, latencies, ended));
        }
    }

    public Task<int> LeaderAsync(CancellationToken stop) => network.LeaderAsync(stop);

    public Task<long?> HeightAsync(int node, CancellationToken stop) =>
        network.HeightAsync(node, stop);

    /// <summary>
    /// Connects to every node, for a trip concerns all: <paramref name="node"/> says alone whose
    /// driver is the first.
    /// </summary>
    public async Task<ISubmitter> ConnectAsync(int node, int slot, CancellationToken stop)
    {
        if (slot == 0)
        {
            _drivers.Clear();
            // Those of the load before are taken.
            _journeys += Wanted?.Journeys ?? 0;
        }

        List<ControlConnection> companies = [];
        foreach (DemoCompany company in network.Companies)
        {
            companies.Add(await ControlConnection.OpenAsync(company, stop));
        }

        _drivers.Add(new TripDriver(companies, _owners, NextOf(slot), node, FirstCpo is not null));
        return _drivers[^1];
    }

    /// <summary>Requires of some trips that the ledger calls them confirmed.</summary>
    public async Task CheckAsync(CancellationToken stop)
    {
        foreach (TripId trip in _drivers.Select(each => each.Confirmed).OfType<TripId>().Take(3))
        {
            long started = Stopwatch.GetTimestamp();
            while (await StateAsync(network.Companies[0], trip, stop) is var state
                && state != TripState.Confirmed)
            {
                if (Stopwatch.GetElapsedTime(started) > s_checkMax)
                {
                    throw UserException.Failed(
                        $"Every CPO accepted trip {trip}, but it is "
                        + $"{state?.ToString() ?? "unknown"}.");
                }

                await Task.Delay(s_poll, stop);
            }
        }
    }

    public Task KillAsync(int node) => network.KillAsync(node);

    /// <summary>The network goes on: it is its starter's.</summary>
    public ValueTask DisposeAsync()
    {
        Array.ForEach(_owners, each => each.Dispose());
        return ValueTask.CompletedTask;
    }

    /// <summary>Reads a trip's state at a node, which may be a block behind.</summary>
    public static async Task<TripState?> StateAsync(
        DemoCompany company, TripId trip, CancellationToken stop)
    {
        try
        {
            return (await company.Public.FindTripAsync(trip, stop))?.State;
        }
        catch (UserException)
        {
            // Its history is still being written.
            return null;
        }
    }

    private Func<ProposeTrip> NextOf(int slot)
    {
        if (Wanted is not { } wanted)
        {
            return () => _offer.Ask(
                Interlocked.Increment(ref _journeys) - 1, Interlocked.Increment(ref _asked),
                FirstCpo);
        }

        long round = 0;
        return () => _offer.Ask(
            _journeys + wanted.JourneyOf(slot, round++), Interlocked.Increment(ref _asked));
    }
}

/// <summary>Journeys that all drivers want at the same time.</summary>
/// <param name="Journeys">How many.</param>
/// <param name="MovesOn">
/// Whether who is answered asks for one of so many new ones: then somebody wins each, all the time,
/// where else all but the first answers are refusals.
/// </param>
internal sealed record SharedWish(int Journeys, bool MovesOn)
{
    /// <summary>Which a driver asks for when he has been answered so often, from 0.</summary>
    public long JourneyOf(int driver, long answers) =>
        (MovesOn ? answers * Journeys : 0) + ((driver + answers) % Journeys);
}
