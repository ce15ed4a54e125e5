using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Tomada.Devices;
using Tomada.Ocpp;

namespace Tomada.Demo.Scenario;

/// <summary>Runs a company's charging stations as OCPP clients behind a gateway.</summary>
internal static class DemoChargers
{
    /// <summary>Starts the gateway and the stations, and returns the gateway.</summary>
    public static async Task<ChildProcess> StartAsync(
        DemoCompany company, ImmutableArray<StationConfig> stations, string cables,
        CancellationToken stop)
    {
        string file = Path.Combine(company.Folder, GatewayConfig.FileName);
        GatewayConfig config = new(
            company.Id, "127.0.0.1:0", company.Endpoints.Mqtt!, null, null,
            [.. stations.Select(each => new ChargerConfig(
                each.Id, each.Id, each.Secret,
                [.. each.Evses.Select((evse, at) =>
                    new ChargerEvse(evse.Id, evse.PowerMaxW, [at + 1]))]))]);
        await File.WriteAllTextAsync(
            file, Encoding.UTF8.GetString(GatewayConfig.Codec.EncodeJson(config)), stop);
        ChildProcess gateway = company.StartDevices("ocpp", file);
        string address = await ListeningAsync(gateway, stop);
        company.Adopt(ChildProcess.Start(
            Path.Combine(company.Folder, "chargers.log"),
            "ocpp", "simulate", "--config", file, "--gateway", address, "--cables", cables));
        return gateway;
    }

    /// <summary>Checks that one of them served a stop of the trip.</summary>
    public static void Prove(DemoWorld world)
    {
        int served = world.Stations.Events.Count(each =>
            each.GetProperty("event").GetString() == "SessionEnded"
            && each.GetProperty("station").GetString() is { } station
            && world.Data.SitesOf(world.B.Id).Any(site => site.Id.Name == station));
        world.Prove(Criterion.Exactly(
            "ocpp-sessions", served, 1, "sessions",
            $"The session at {world.B.Name} ran on a station that supports only OCPP 1.6."));
    }

    private static async Task<string> ListeningAsync(ChildProcess gateway, CancellationToken stop)
    {
        await foreach (string line in gateway.Lines.ReadAllAsync(stop))
        {
            using JsonDocument said = JsonDocument.Parse(line);
            if (said.RootElement.GetProperty("event").GetString() == "Listening")
            {
                return said.RootElement.GetProperty("address").GetString()!;
            }
        }

        throw DemoWorld.Failure("The OCPP gateway exited before it was listening.");
    }
}
