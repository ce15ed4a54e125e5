using System.Diagnostics;
using Tomada.Api.Control;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.OcpiSimulator;

namespace Tomada.Lab.Bench;

/// <summary>Running nodes, and the simulated backends of the first two companies.</summary>
internal sealed record OcpiBenchNetwork(
    TomadaSystem System, SimulatedBackend First, SimulatedBackend Second)
{
    public const int EvsesPerLocation = 10;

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

    /// <summary>Neighboring numbers are at different locations.</summary>
    public static (string Location, string Uid) IdsOf(SimulatedBackend backend, int evse)
    {
        (int number, int location) = Math.DivRem(evse, backend.Cpo.Locations.Count);
        return ($"LOC{location + 1}", $"LOC{location + 1}-{number + 1}");
    }

    /// <summary>Connects a CPO backend, and returns the time until its EVSEs are offered.</summary>
    public static async Task<TimeSpan> PublishAsync(
        TomadaSystem system, DemoCompany company, SimulatedBackend backend, CancellationToken stop)
    {
        int evses = EvsesOf(backend);
        BenchRun.Say($"{company.Id}: publishing {evses} EVSEs");
        long started = Stopwatch.GetTimestamp();
        await BackendConnection.AddAsync(company, backend, stop);

        // The node offers each batch of EVSEs after it has published that batch.
        await system.WaitAsync(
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
        System.WaitAsync(
            "the locations to reach the other backend",
            async () => emsp.Emsp.Locations.Count == cpo.Cpo.Locations.Count
                && (await company.Control.OcpiAsync(stop)).Connections[0].Unsent == 0,
            stop);
}
