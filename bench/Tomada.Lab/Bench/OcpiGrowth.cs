using System.Diagnostics;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.OcpiSimulator;

namespace Tomada.Lab.Bench;

/// <summary>
/// Sends CDRs from one backend to the other, and compares the memory of the two restarted nodes
/// after a tenth of them and after all.
/// </summary>
internal sealed class OcpiGrowth(OcpiBenchNetwork network, OcpiBenchOptions options)
{
    private const double ExtraMbMax = 30;
    private const int Clients = 8;

    private static readonly TimeSpan s_session = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_rateLimitPause = TimeSpan.FromMilliseconds(100);

    private SimulatedCpo Cpo => network.First.Cpo;

    private int Evses => OcpiBenchNetwork.EvsesOf(network.First);

    public async Task<List<Criterion>> RunAsync(CancellationToken stop)
    {
        IReadOnlyList<DemoCompany> companies = network.System.Companies;
        await OcpiBenchNetwork.PublishAsync(network.System, companies[0], network.First, stop);
        await BackendConnection.AddAsync(companies[1], network.Second, stop);
        await network.ReceivedAsync(companies[1], network.Second, network.First, stop);

        // Each EVSE has one driver, whose first session is the model for the later ones.
        int waves = Math.Max(10, options.Cdrs / Evses);
        DateTimeOffset start = TimeProvider.System.GetUtcNow() - (2 * s_session * (waves + 1));
        network.First.Quirks |= Quirks.CdrWithoutSession;
        JsonObject[] models = new JsonObject[Evses];
        await ForEachEvseAsync(async evse => models[evse] = await ChargeAsync(evse, start), stop);

        (double Cpo, double Emsp) few = await SendAsync(models, 0, waves / 10, stop);
        (double Cpo, double Emsp) many = await SendAsync(models, waves / 10, waves, stop);
        return [Compare("cpo", few.Cpo, many.Cpo), Compare("emsp", few.Emsp, many.Emsp)];

        Criterion Compare(string role, double before, double after) => new(
            $"ocpi-growth-{role}", Math.Round(after - before, 1), ExtraMbMax, "MB",
            after - before <= ExtraMbMax,
            $"{before:F0} MB with {waves / 10 * Evses} CDRs, {after:F0} MB with {waves * Evses}");
    }

    private static JsonObject Repeat(JsonObject model, int wave)
    {
        JsonObject cdr = model.DeepClone().AsObject();
        cdr["id"] = $"{wave}-{model.Text("id")![..24]}";
        Shift(cdr, "start_date_time");
        Shift(cdr, "end_date_time");
        Shift(cdr.Items("charging_periods").Single(), "start_date_time");
        return cdr;

        void Shift(JsonObject of, string field) =>
            of[field] = OcpiJson.FormatTime(of.Time(field)!.Value + (2 * s_session * wave));
    }

    private async Task<JsonObject> ChargeAsync(int evse, DateTimeOffset start)
    {
        (int location, int number) = Math.DivRem(evse, OcpiBenchNetwork.EvsesPerLocation);
        SimulatedSession session = await Cpo.StartOfflineAsync(
            network.Second.Emsp.CardUid(evse + 1), $"LOC{location + 1}",
            $"LOC{location + 1}-{number + 1}", start);
        await session.ChargeAsync(1, s_session);
        return await session.StopAsync(sendCdr: false);
    }

    /// <summary>Sends waves of CDRs, and returns the memory of both nodes after a restart.
    /// </summary>
    private async Task<(double Cpo, double Emsp)> SendAsync(
        JsonObject[] models, int from, int until, CancellationToken stop)
    {
        for (int wave = from; wave < until; wave++)
        {
            await ForEachEvseAsync(evse => PostAsync(Repeat(models[evse], wave), stop), stop);
            await network.System.WaitAsync(
                "the CDRs to reach the other backend",
                () => Task.FromResult(network.Second.Emsp.Cdrs.Count >= wave * Evses), stop);
            BenchRun.Say($"sent {(wave + 1) * Evses} CDRs");
        }

        await network.System.WaitAsync(
            "the last CDRs to reach the other backend",
            () => Task.FromResult(network.Second.Emsp.Cdrs.Count == until * Evses), stop);
        await network.System.DrainAsync(stop);
        return (await RestartAsync(0, stop), await RestartAsync(1, stop));
    }

    private async Task PostAsync(JsonObject cdr, CancellationToken stop)
    {
        OcpiReply reply;
        while ((reply = await Cpo.SendCdrAsync(cdr)).HttpStatus == 429)
        {
            await Task.Delay(s_rateLimitPause, stop);
        }

        if (!reply.IsSuccess)
        {
            throw UserException.Failed($"The node did not accept a CDR: {reply}.");
        }
    }

    private async Task<double> RestartAsync(int node, CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        await network.System.RestartAsync(node, () => { }, stop);
        double seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        await Task.Delay(options.Window, stop);
        int process = network.System.ProcessId(node);
        double mb = ProcessUse.ResidentMb(process);
        BenchRun.Say(
            $"{network.System.Companies[node].Id}: restarted in {BenchReport.Number(seconds)} s, "
            + $"{BenchReport.Number(ProcessUse.CpuSeconds(process))} s of CPU, {mb:F0} MB");
        return mb;
    }

    private Task ForEachEvseAsync(Func<int, Task> work, CancellationToken stop) =>
        Parallel.ForAsync(
            0, Evses,
            new ParallelOptions { MaxDegreeOfParallelism = Clients, CancellationToken = stop },
            async (evse, _) => await work(evse));
}
