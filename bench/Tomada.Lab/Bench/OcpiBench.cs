using System.CommandLine;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.OcpiSimulator;

namespace Tomada.Lab.Bench;

/// <summary>The options of <c>tomada bench ocpi</c>.</summary>
/// <param name="Evses">The EVSEs of the first company's backend.</param>
/// <param name="Others">The EVSEs of the second company's backend, when memory is measured.</param>
/// <param name="Samples">The measured statuses, starts and CDRs.</param>
/// <param name="Window">The length of the status load, or the pause before memory is read.</param>
/// <param name="Cdrs">The CDRs after which memory is compared, or 0.</param>
internal sealed record OcpiBenchOptions(
    int Evses, int Others, int Samples, TimeSpan Window, int Cdrs);

/// <summary><c>tomada bench ocpi</c>: three node processes, two of which have a backend.</summary>
internal static class OcpiBench
{
    private const int Nodes = 3;
    private const int EvsesMax = 200_000;

    public static Command Create()
    {
        const int Least = OcpiBenchNetwork.EvsesPerLocation;
        Option<int> evses = BenchCommand.Number(
            "--evses", 10_000, Least, EvsesMax, "EVSEs of the measured company");
        Option<int> samples = BenchCommand.Number(
            "--samples", 200, 1, 2_000, "Statuses, starts and CDRs timed between the backends");
        Option<int> seconds = BenchCommand.Number(
            "--seconds", 10, 1, BenchOptions.SecondsMax,
            "Seconds of status changes, or of rest before --memory measures");
        Option<bool> memory = new("--memory") { Description = "Measure memory instead of speed." };
        Option<int> others = BenchCommand.Number(
            "--others", 100_000, Least, EvsesMax, "EVSEs of another company, with --memory");
        Option<int> cdrs = BenchCommand.Number(
            "--cdrs", 0, 0, 1_000_000,
            "Instead compare memory after a restart with this many CDRs and with a tenth");
        Option<FileInfo?> json = BenchCommand.Json();
        Option<bool> keep =
            new("--keep") { Description = "Keep the data and logs, and print their path." };
        Command command = new("ocpi", "Measure roaming between two OCPI backends.")
        {
            evses, samples, seconds, memory, others, cdrs, json, keep,
        };
        command.SetAction((parsed, stop) =>
        {
            OcpiBenchOptions options = new(
                parsed.GetValue(evses), parsed.GetValue(others), parsed.GetValue(samples),
                TimeSpan.FromSeconds(parsed.GetValue(seconds)), parsed.GetValue(cdrs));
            return Task.Run(
                () => BenchRun.InFolderAsync(
                    parsed.GetValue(keep),
                    async folder => Report(
                        await MeasureAsync(options, parsed.GetValue(memory), folder, stop),
                        parsed.GetValue(json)),
                    stop),
                CancellationToken.None);
        });
        return command;
    }

    private static async Task<List<Criterion>> MeasureAsync(
        OcpiBenchOptions options, bool isMemory, string folder, CancellationToken stop)
    {
        await using TomadaSystem system = new(folder, Nodes);
        await using SimulatedBackend first = await OcpiBenchNetwork.StartBackendAsync(
            system.Companies[0], isMemory ? BackendRoles.Both : BackendRoles.Cpo, options.Evses, 0);
        await using SimulatedBackend second = await OcpiBenchNetwork.StartBackendAsync(
            system.Companies[1], isMemory ? BackendRoles.Cpo : BackendRoles.Emsp,
            isMemory ? options.Others : 0, options.Cdrs > 0 ? options.Evses : OcpiSpeed.LanesMax);
        await BenchRun.StartAsync(system, stop);
        OcpiBenchNetwork network = new(system, first, second);
        List<Criterion> criteria = await ((isMemory, options.Cdrs) switch
        {
            (true, _) => new OcpiMemory(network, options).RunAsync(stop),
            (_, > 0) => new OcpiGrowth(network, options).RunAsync(stop),
            _ => new OcpiSpeed(network, options).RunAsync(stop),
        });
        string[] violations = [.. first.Violations, .. second.Violations];
        Array.ForEach([.. violations.Take(5)], BenchRun.Say);
        return
        [
            .. criteria,
            Criterion.Exactly(
                "ocpi-violations", violations.Length, 0, "violations", "found by the backends"),
        ];
    }

    private static int Report(List<Criterion> criteria, FileInfo? json)
    {
        BenchRun.Say(BenchReport.Machine());
        BenchReport.PrintCriteria(AnsiConsole.Console, criteria);
        bool passed = criteria.TrueForAll(each => each.Passed);
        if (json is not null)
        {
            CriteriaFile.Write(json.FullName, criteria, passed, "bench ocpi");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }
}
