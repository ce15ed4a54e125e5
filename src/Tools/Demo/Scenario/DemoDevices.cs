using System.Text.Json;
using Tomada.Api;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Devices;
using Tomada.Node.Configuration;

namespace Tomada.Demo.Scenario;

/// <summary>Gives the company of any simulated network the demo's stations or its car.</summary>
public static class DemoDevices
{
    /// <summary>The folder in the data directory with the devices' files.</summary>
    public const string Folder = "simulated";

    private const int NetworkBytesMax = 1 << 20;

    private static readonly TimeSpan s_networkTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(500);

    /// <summary>Publishes a third of the demo's stations, and returns their configuration.
    /// </summary>
    public static async Task<FleetConfig> PublishStationsAsync(
        string directory, int part, CancellationToken stop)
    {
        DemoCompany company = await OpenAsync(directory, stop);
        DemoData data = DemoData.Load().PartFor(part, company.Id);
        FleetConfig fleet = new(
            company.Id, company.Endpoints.Mqtt!, CablesOf(directory),
            await DemoStations.PublishAsync(company, data, new Latencies(), stop), AutoPlug: true);
        Console.Error.WriteLine(
            $"Published {fleet.Stations.Length} locations with "
            + $"{fleet.Stations.Sum(each => each.Evses.Length)} EVSEs for {company.Name}.");
        return fleet;
    }

    /// <summary>Enrolls the demo's car at its first use, and returns its configuration.</summary>
    public static async Task<CarConfig> EnrollCarAsync(string directory, CancellationToken stop) =>
        (await DemoCar.ConfigureAsync(
            await OpenAsync(directory, stop), "demo-car", "Demo driver", DemoData.Load(),
            CablesOf(directory), stop)).Config;

    private static string CablesOf(string directory) => Path.Combine(directory, "cables");

    private static async Task<DemoCompany> OpenAsync(string directory, CancellationToken stop)
    {
        NodeConfig config = NodeConfig.Load(directory);

        await WaitForNetworkAsync(directory, stop);
        DemoCompany company = new(config.Company, config.Name, Path.Combine(directory, Folder))
        {
            DataDirectory = directory,
        };
        JsonElement network = JsonElement.Parse(
            await company.Public.DownloadAsync("/v1/network", NetworkBytesMax, stop));
        if (!network.GetProperty("clock").GetProperty("simulated").GetBoolean())
        {
            // Real drivers could reserve the stations, and the car would cause real debts.
            throw UserException.Configuration(
                "The demo's stations and car run only in a network that was created with "
                + "--simulated. Use --config for devices of your own.");
        }

        PrivateFiles.CreateDirectory(company.Folder);
        return company;
    }

    private static async Task WaitForNetworkAsync(string directory, CancellationToken stop)
    {
        string check = $"tomada network status --data {ShellWord.Of(directory)}";
        for (TimeSpan waited = default;
            NodeEndpoints.TryLoad(directory) is not { Mqtt: not null, Http: not null };
            waited += s_poll)
        {
            if (waited >= s_networkTimeout)
            {
                throw UserException.Unreachable($"The node is in no network yet. Run: {check}");
            }

            if (waited == TimeSpan.Zero)
            {
                Console.Error.WriteLine(
                    $"Waiting for the node and its network. To see why, run: {check}");
            }

            await Task.Delay(s_poll, stop);
        }
    }
}
