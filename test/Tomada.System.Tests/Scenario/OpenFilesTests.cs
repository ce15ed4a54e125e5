using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>A node survives more devices than its limit of open files allows.</summary>
public sealed class OpenFilesTests
{
    private const int OpenFilesMax = 2_000;

    // Devices get half of the files.
    private const int Devices = 1_200;

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Further_devices_are_rejected_with_a_warning_and_the_node_keeps_deciding()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork network = new();
        Company company = network.A;
        await company.InitAsync(stop, network.InitOptions(founders: 1));

        // The node must raise the lower soft limit by itself.
        company.Launcher = ["prlimit", $"--nofile=1024:{OpenFilesMax}"];
        await company.StartAsync(stop);
        await company.HealthyAsync(stop);

        IPEndPoint mqtt = IPEndPoint.Parse((string)company.Endpoints!["mqtt"]!);
        List<Socket> devices = [];
        try
        {
            // The broker closes silent connections after some seconds, so they keep coming.
            Task<string> warned = company.FailsAsync("open-files", "", stop, "2,000 open files");
            await Eventually.UntilAsync(
                async () =>
                {
                    await ConnectAsync(mqtt, devices, stop);
                    return await company.CountAsync("tomada.mqtt.refused", stop);
                },
                rejected => rejected > 0 && warned.IsCompleted,
                "a rejected connection and the warning");
            await warned;
            await Eventually.UntilAsync(
                async () =>
                {
                    await ConnectAsync(mqtt, devices, stop);
                    return await AcceptsDriverAppAsync(company, stop);
                },
                isAccepted => !isAccepted,
                "a rejected WebSocket");
            await new RecoverySteps(network, stop).DecideAsync(company);
        }
        finally
        {
            devices.ForEach(each => each.Dispose());
        }

        await company.HealthyAsync(stop);
        Assert.True(await AcceptsDriverAppAsync(company, stop));
    }

    private static async Task<bool> AcceptsDriverAppAsync(Company company, CancellationToken stop)
    {
        using ClientWebSocket app = new();
        try
        {
            await app.ConnectAsync(new Uri($"ws://{company.Endpoints!["http"]}/mqtt"), stop);
            return true;
        }
        catch (WebSocketException)
        {
            return false;
        }
    }

    /// <summary>Replaces the connections that the node has closed.</summary>
    private static async Task ConnectAsync(
        IPEndPoint mqtt, List<Socket> devices, CancellationToken stop)
    {
        foreach (Socket closed in devices.FindAll(each => each.Poll(0, SelectMode.SelectRead)))
        {
            closed.Dispose();
            devices.Remove(closed);
        }

        while (devices.Count < Devices)
        {
            devices.Add(new Socket(mqtt.AddressFamily, SocketType.Stream, ProtocolType.Tcp));
            await devices[^1].ConnectAsync(mqtt, stop);
        }
    }
}
