using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Primitives;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>Measures another central system under the card sessions that Tomada gets.</summary>
internal sealed class CentralSystemBench(CentralSystem central, SessionsOptions options)
    : LoadBench(options)
{
    private static readonly TimeSpan s_responseMax = TimeSpan.FromMinutes(1);

    public async Task<List<Criterion>> RunAsync(CancellationToken stop)
    {
        BenchRun.Say($"Connecting {Options.Stations} stations to {central.Url}");
        await using OcppFleet fleet = new();
        fleet.Start(
            Enumerable.Range(0, Options.Stations).Select(number => new OcppStation(
                central.Url, new EvseId(default, $"station-{number}"), meterWh: 0)),
            central.Heartbeat);
        await RequireAsync(fleet, "could not connect", (at, late) => at.ConnectAsync(late), stop);

        SessionLoad load = new(Options, fleet, network: null);
        (int before, int after) = (0, 0);
        Window window = await MeasureAsync(
            load,
            () =>
            {
                before = CountReadings();
                return ListNodes();
            },
            () => Task.FromResult(after = CountReadings()), stop);

        // If the system falls behind, few sessions end, and each would seem too expensive.
        double measured = (double)(after - before) / SessionsOptions.Minutes;
        int ended = central.Processes.Count(each => !CentralSystemOptions.IsRunning(each));
        Results.Add(Criterion.Exactly("failed-sessions", load.Failures.Count, 0, "sessions", ""));
        Results.Add(Criterion.Exactly("ended-processes", ended, 0, "processes", ""));

        // The central system's own records must add up to these two.
        Add("completed-sessions", load.CompletedWh.Count, "sessions");
        Add("completed-energy", load.CompletedWh.Sum(), "Wh");
        Add("rate", measured / window.Seconds, "/s");
        AddWaits("card-ocpp", load, window, SessionKind.Ocpp, limitMs: null);
        Add("load-generator-core", window.OwnCorePercent, "%");
        Array.ForEach(window.Nodes, each => AddCosts(each, window.Seconds, measured));

        // A disconnected station costs nothing, which would flatter the figures.
        await RequireAsync(fleet, "was disconnected", SendHeartbeatAsync, stop);
        return Results;

        int CountReadings() => fleet.Stations.Sum(each => each.Readings);
    }

    private static async Task<bool> SendHeartbeatAsync(OcppStation station, CancellationToken stop)
    {
        await station.SendHeartbeatAsync(stop);
        return true;
    }

    /// <summary>Makes a call at every station, and fails the run if one does not succeed.</summary>
    private Task RequireAsync(
        OcppFleet fleet, string problem, Func<OcppStation, CancellationToken, Task<bool>> call,
        CancellationToken stop) => fleet.ForEachAsync(Options.Stations, async station =>
    {
        using CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(s_responseMax);
        Task<bool> calling = call(station, late.Token);
        await ((Task)calling).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.ThrowIfCancellationRequested();
        if (calling is not { IsCompletedSuccessfully: true, Result: true })
        {
            throw UserException.Failed(
                $"{station.Evse.Name} {problem}. Check that the central system runs at "
                + $"{central.Url} and accepts the stations listed in --help.");
        }
    });

    private NodeUse[] ListNodes() =>
    [
        new("central-system", central.Processes, [SessionKind.Ocpp]),
        .. from each in central.Processes
           where central.Processes.Length > 1
           select new NodeUse($"process-{each}", [each], [SessionKind.Ocpp]),
    ];
}
