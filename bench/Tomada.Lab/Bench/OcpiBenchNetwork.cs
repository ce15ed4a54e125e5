using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.OcpiSimulator;

namespace Tomada.Lab.Bench;

/// <summary>Running nodes, and the simulated backends of the first two companies.</summary>
internal sealed record OcpiBenchNetwork(
    TomadaSystem System, SimulatedBackend First, SimulatedBackend Second)
{
    public const int EvsesPerLocation = 10;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(250);

    /// <summary>A step that takes longer has hung.</summary>
    private static readonly TimeSpan s_stepMax = TimeSpan.FromMinutes(20);

    /// <summary>Starts a backend. The number of EVSEs is rounded down to whole locations.</summary>
    public static Task<SimulatedBackend> StartBackendAsync(
        DemoCompany company, BackendRoles roles, int evses, int cards) =>
        SimulatedBackend.StartAsync(BackendConnection.OptionsOf(company, roles) with
        {
            Locations = evses / EvsesPerLocation,
            EvsesPerLocation = EvsesPerLocation,
            Cards = cards,
        });

    public static int EvsesOf(SimulatedBackend backend) =>
        backend.Cpo.Locations.Count * EvsesPerLocation;

    /// <summary>Connects a CPO backend, and returns the time until its EVSEs are offered.</summary>
    public async Task<TimeSpan> PublishAsync(
        DemoCompany company, SimulatedBackend backend, CancellationToken stop)
    {
        int evses = EvsesOf(backend);
        BenchRun.Say($"{company.Id}: publishing {evses} EVSEs");
        long started = Stopwatch.GetTimestamp();
        await BackendConnection.AddAsync(company, backend, stop);

        // The node offers each batch of EVSEs after it has published that batch.
        await UntilAsync(
            "the EVSEs to be published",
            async () => (await company.Public.CompanyAsync(company.Id, stop)).Evses == evses
                && (await company.Public.Transactions(company: company.Id, max: 1)
                    .FirstAsync(stop)).Kind == nameof(SetEvseAvailability)
                && (await company.Control.StatusAsync(stop)).Pending == 0,
            stop);
        TimeSpan elapsed = Stopwatch.GetElapsedTime(started);
        BenchRun.Say($"{company.Id}: published in {BenchReport.Number(elapsed.TotalSeconds)} s");
        return elapsed;
    }

    /// <summary>Waits until an eMSP backend has all locations of a CPO backend.</summary>
    public Task ReceivedAsync(
        DemoCompany company, SimulatedBackend emsp, SimulatedBackend cpo, CancellationToken stop) =>
        UntilAsync(
            "the locations to reach the other backend",
            async () => emsp.Emsp.Locations.Count == cpo.Cpo.Locations.Count
                && (await company.Control.OcpiAsync(stop)).Connections[0].Unsent == 0,
            stop);

    /// <summary>Polls until a condition holds.</summary>
    /// <exception cref="UserException">A node has exited, or the step hangs.</exception>
    public async Task UntilAsync(string what, Func<Task<bool>> isSo, CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        using PeriodicTimer timer = new(s_poll);
        while (!await isSo())
        {
            foreach (DemoCompany company in System.Companies)
            {
                company.RequireRunning();
            }

            if (Stopwatch.GetElapsedTime(started) > s_stepMax)
            {
                throw UserException.Failed(
                    $"Waited {s_stepMax.TotalMinutes:0} minutes for {what}. Check the logs.");
            }

            await timer.WaitForNextTickAsync(stop);
        }
    }
}
