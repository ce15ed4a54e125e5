using System.Net;
using Tomada.Api;
using Tomada.Node.Configuration;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>
/// The gateway in the process of a node whose <c>tomada.json</c> says where it listens: enough for
/// a few chargers.
/// </summary>
internal static class GatewayInNode
{
    private static readonly TimeSpan s_look = TimeSpan.FromMilliseconds(500);

    /// <summary>Serves chargers beside the node until cancelled; never ends it.</summary>
    public static async Task RunAsync(string dataDirectory, CancellationToken stop)
    {
        if (!NodeConfig.TryLoad(dataDirectory, out NodeConfig? config, out _)
            || config.Ocpp is not { } ocpp)
        {
            return;
        }

        string file = GatewayFile.PathOf(dataDirectory);
        string? told = null;
        using PeriodicTimer look = new(s_look);
        while (await look.WaitForNextTickAsync(stop))
        {
            // The first charger makes the file, and a network that forms opens the broker.
            if (NodeEndpoints.TryLoad(dataDirectory)?.Mqtt is { } broker && File.Exists(file))
            {
                string why = await ServeAsync(file, ocpp.Listen, broker, stop);
                if (why != told)
                {
                    told = why;
                    await Console.Error.WriteLineAsync($"tomada: ocpp: {why}");
                }
            }
        }
    }

    /// <summary>Why it could not, when it ends before it was stopped.</summary>
    private static async Task<string> ServeAsync(
        string file, IPEndPoint listen, string broker, CancellationToken stop)
    {
        try
        {
            await new Gateway(
                new GatewayOptions { ConfigFile = file, Listen = listen, Broker = broker },
                new GatewayLog()).RunAsync(stop);
            return "it ended";
        }
        catch (GatewayConfigException wrong)
        {
            return wrong.Message;
        }
    }

    /// <summary>What an operator must know, beside the node's own log.</summary>
    private sealed class GatewayLog : IProgress<ChargerEvent>
    {
        /// <summary>Some end their connection before they have said who they are.</summary>
        private static string Name(string charger) =>
            charger.Length > 0 ? $"'{charger}'" : "somebody";

        public void Report(ChargerEvent value)
        {
            string? line = value switch
            {
                ChargerEvent.Listening each => $"chargers connect to {each.Address}",
                ChargerEvent.Connected each => $"{each.Charger} connected, {each.Version}",
                ChargerEvent.Gone each => $"{each.Charger} has gone",
                ChargerEvent.TurnedAway each =>
                    $"{Name(each.Charger)} of {each.From} was turned away: {each.Why}",
                ChargerEvent.Odd each => $"{each.Charger}: {each.Why}",
                ChargerEvent.Failed each => $"{each.Charger} failed: {each.Why}",
                _ => null,
            };
            if (line is not null)
            {
                Console.WriteLine($"ocpp: {line}");
            }
        }
    }
}
