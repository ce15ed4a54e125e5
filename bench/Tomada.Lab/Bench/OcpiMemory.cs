using System.Globalization;
using Tomada.Api.Control;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>
/// Compares the memory of a node whose backend is CPO and eMSP with that of a node without OCPI.
/// Both hold the same ledger, so the difference is the cost of OCPI.
/// </summary>
internal sealed class OcpiMemory(OcpiBenchNetwork network, OcpiBenchOptions options)
{
    private const double ExtraMbMax = 150;

    private DemoCompany On => network.System.Companies[0];

    private DemoCompany Off => network.System.Companies[2];

    public async Task<List<Criterion>> RunAsync(CancellationToken stop)
    {
        List<Criterion> criteria = [.. Read("empty", On)];
        await OcpiBenchNetwork.PublishAsync(network.System, On, network.First, stop);
        await OcpiBenchNetwork.PublishAsync(
            network.System, network.System.Companies[1], network.Second, stop);
        await network.ReceivedAsync(On, network.First, network.Second, stop);
        await Task.Delay(options.Window, stop);

        double extraMb = ProcessUse.ResidentMb(On.NodeProcessId)
            - ProcessUse.ResidentMb(Off.NodeProcessId);
        criteria.AddRange([.. Read("on", On), .. Read("off", Off)]);
        int traces = Directory.GetFiles(Off.DataDirectory, "ocpi*").Length
            + ((await Off.Control.OcpiAsync(stop)).VersionsUrl is null ? 0 : 1);
        return
        [
            .. criteria,
            new(
                "ocpi-memory-extra", Math.Round(extraMb, 1), ExtraMbMax, "MB",
                extraMb <= ExtraMbMax, "resident memory beyond that of the node without OCPI"),
            Criterion.Exactly(
                "ocpi-off-resources", traces, 0, "files and listeners", "of the node without OCPI"),
        ];
    }

    private static Criterion[] Read(string name, DemoCompany company)
    {
        int process = company.NodeProcessId;
        (string What, double Mb)[] figures =
        [
            ("resident", ProcessUse.ResidentMb(process)),
            ("private", ProcessUse.OwnMb(process)),
            ("peak", ProcessUse.PeakMb(process)),
        ];
        BenchRun.Say($"memory, {name}: " + string.Join(", ", figures.Select(
            each => string.Create(CultureInfo.InvariantCulture, $"{each.What} {each.Mb:F0} MB"))));
        return
        [
            .. figures.Select(each => Criterion.Measurement(
                $"ocpi-memory-{name}-{each.What}", Math.Round(each.Mb, 1), "MB", company.Name)),
        ];
    }
}
