using System.Diagnostics;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>Measures one program under a <see cref="SessionLoad"/>.</summary>
internal sealed class SessionsBench(SessionsNetwork network, SessionsOptions options)
    : LoadBench(options)
{
    private const double CardMsMax = 300;
    private const double ReservationMsMax = 2_000;
    private const double ReadySecondsMax = 10;

    public static async Task<List<Criterion>> RunAsync(
        SessionsOptions options, FileInfo? program, string folder, CancellationToken stop)
    {
        await using SessionsNetwork network = new(options, program, folder);
        await network.StartAsync(stop);
        SessionsBench bench = new(network, options);
        await bench.MeasureLoadAsync(stop);
        try
        {
            await bench.TimeRestartsAsync(stop);
        }
        catch (UserException failed)
        {
            // The figures of a long run are still printed.
            BenchRun.Say(failed.Message);
            bench.Results.Add(Criterion.Exactly("failed-restarts", 1, 0, "restarts", ""));
        }

        return bench.Results;
    }

    private async Task MeasureLoadAsync(CancellationToken stop)
    {
        SessionLoad load = new(Options, network.CardStations, network);
        TimeSpan? standbyLag = null;
        Window window = await MeasureAsync(
            load, ListNodes, async () => standbyLag = await network.Standby.MeasureLagAsync(stop),
            stop);
        BenchRun.Say("Waiting for the last CDRs");
        Cdr[] measured = [.. (await CheckTotalsAsync(stop)).Where(each =>
            window.Contains(each.AcceptedAt!.Value))];
        Add("failed-sessions", load.Failures.Count, "sessions", 0);
        Add("offline-stations", await network.CardStations.CountOfflineAsync(stop), "stations", 0);
        Add("rate", measured.Length / window.Seconds, "/s");
        AddWaits("card-ocpp", load, window, SessionKind.Ocpp, CardMsMax);
        AddWaits("card-ocpi", load, window, SessionKind.Ocpi, CardMsMax);
        AddWaits("reservation", load, window, SessionKind.Reserved, ReservationMsMax);
        AddLatency(
            "end-to-accepted-cdr",
            measured.Select(each => each.AcceptedAt!.Value.Since(each.Period.Until)), null);
        if (standbyLag is { } lag)
        {
            Add("standby-lag", lag.TotalSeconds, "s");
        }

        Add("load-generator-core", window.OwnCorePercent, "%");
        foreach (NodeUse node in window.Nodes)
        {
            int sessions = measured.Count(each => node.Kinds.Contains(network.KindOf(each)));
            AddCosts(node, window.Seconds, sessions);
        }
    }

    private NodeUse[] ListNodes() =>
    [
        new("ocpp-cpo", [network.OcppCpo.NodeProcessId], [SessionKind.Ocpp]),
        new("standby", [network.Standby.ProcessId], [SessionKind.Ocpp]),
        new("emsp", [network.Emsp.NodeProcessId], Enum.GetValues<SessionKind>()),
        new("ocpi-cpo", [network.OcpiCpo.NodeProcessId], [SessionKind.Ocpi, SessionKind.Reserved]),
    ];

    private async Task<List<Cdr>> CheckTotalsAsync(CancellationToken stop)
    {
        List<Cdr>[] atNodes = await Task.WhenAll(network.System.Companies.Select(
            each => network.WaitForCdrsAsync(each, network.Totals.Count, stop)));
        List<string> wrong = atNodes
            .Select(cdrs => network.Totals.Compare(cdrs.Select(
                each => new SessionTotal(network.KindOf(each), each.EnergyWh, each.Total.Amount))))
            .MaxBy(each => each.Count)!;
        Show(wrong);
        BenchRun.Say($"{network.Totals.Count} sessions, {wrong.Count} wrong totals");
        Add("checked-sessions", network.Totals.Count, "sessions");
        Results.Add(Criterion.Exactly("wrong-totals", wrong.Count, 0, "CDRs", "at any node"));
        return atNodes[0];
    }

    private async Task TimeRestartsAsync(CancellationToken stop)
    {
        BenchRun.Say("Restarting the standby, and then its active node");
        BenchStandby standby = network.Standby;
        await standby.WaitUntilCurrentAsync(standby.DataDirectory, stop);
        await standby.RestartAsync();
        await TimeAsync("own-restart", writtenBeforeMb: 0);

        double writtenMb = ProcessUse.WrittenMb(standby.ProcessId);
        Stopwatch start = Stopwatch.StartNew();
        await network.System.RestartAsync(SessionsNetwork.OcppNode, () => { }, stop);
        Add("ocpp-cpo-start-after-crash", start.Elapsed.TotalSeconds, "s");
        await TimeAsync("active-restart", writtenMb);

        async Task TimeAsync(string after, double writtenBeforeMb)
        {
            Stopwatch waited = Stopwatch.StartNew();
            await standby.WaitUntilCurrentAsync(standby.DataDirectory, stop);
            Add($"standby-ready-after-{after}", waited.Elapsed.TotalSeconds, "s", ReadySecondsMax);
            Add(
                $"standby-written-after-{after}",
                ProcessUse.WrittenMb(standby.ProcessId) - writtenBeforeMb, "MB");
        }
    }
}
