using System.Diagnostics;
using Tomada.Demo.Scenario;
using Tomada.Lab.Bench.Sessions;

namespace Tomada.Lab.Bench.Operations;

/// <summary>One start of the measured company and its partner. Both are CPO and eMSP.</summary>
internal sealed class MonthNetwork : IAsyncDisposable
{
    /// <summary>A node that uses less of a core has no work left.</summary>
    private const double IdleCores = 0.15;

    private static readonly TimeSpan s_idleWindow = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_idleWaitMax = TimeSpan.FromMinutes(10);

    public MonthNetwork(string folder, MonthSize size, FileInfo? program)
    {
        System = new(folder, nodes: 2)
        {
            Program = program,
            Configure = (node, config) => config with { Ocpp = new(Sides![node].Stations.Listen) },
        };
        Sides = [.. System.Companies.Select((company, node) => new MonthSide(
            company, node == 0 ? size : size.Tenth, new GatewayFleet(System, company),
            new NodeHttp(company), FirstCard: node * size.Drivers))];
    }

    public TomadaSystem System { get; }

    public MonthSide[] Sides { get; }

    public MonthSide Own => Sides[0];

    public MonthSide Partner => Sides[1];

    public MonthSide OtherThan(MonthSide side) => side == Own ? Partner : Own;

    /// <summary>Starts the nodes on existing data, and connects their live stations.</summary>
    public async Task ResumeAsync(CancellationToken stop)
    {
        await System.ResumeAsync(stop);
        foreach (MonthSide side in Sides)
        {
            side.Stations.Use(side.Size.LiveStations, meterWh: 0);
            await side.Stations.ConnectAsync(side.Size.LiveStations, stop);
        }
    }

    /// <summary>Waits until the measured node is idle, or has had enough time for that.</summary>
    public async Task WaitUntilIdleAsync(CancellationToken stop)
    {
        int node = Own.Company.NodeProcessId;
        long started = Stopwatch.GetTimestamp();
        double before;
        do
        {
            before = ProcessUse.CpuSeconds(node);
            await Task.Delay(s_idleWindow, stop);
        }
        while (ProcessUse.CpuSeconds(node) - before > IdleCores * s_idleWindow.TotalSeconds
            && Stopwatch.GetElapsedTime(started) < s_idleWaitMax);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (MonthSide side in Sides)
        {
            await side.Stations.DisposeAsync();
            side.Http.Dispose();
        }

        await System.DisposeAsync();
    }
}

/// <summary>A company of a <see cref="MonthNetwork"/>. Each driver has one card.</summary>
internal sealed record MonthSide(
    DemoCompany Company, MonthSize Size, GatewayFleet Stations, NodeHttp Http, int FirstCard)
{
    public string CardOf(int driver) => CardsBench.IdOf(FirstCard + driver);
}
