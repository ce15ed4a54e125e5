using System.CommandLine;
using System.Net;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary><c>tomada ocpp simulate</c>: chargers without hardware, to try a gateway.</summary>
internal static class SimulateChargers
{
    public static Command Create()
    {
        Option<FileInfo> config = new("--config")
        {
            Description = "The gateway's file: its chargers without a password are simulated.",
            Required = true,
        };
        Option<Uri?> gateway = new("--gateway")
        {
            Description = "Where it listens, ws://ADDRESS:PORT/; default: as its file says.",
            CustomParser = result => OptionValue.Parse(result, Parse),
        };
        Option<DirectoryInfo> cables = new("--cables")
        {
            Description = "A folder that simulated cars of this machine share; default: cables.",
            DefaultValueFactory = _ => new DirectoryInfo("cables"),
        };
        Command command = new(
            "simulate", "Runs chargers that speak OCPP 1.6 until Ctrl-C; 'tomada car' plugs in.")
        {
            config, gateway, cables,
        };
        command.SetAction((parsed, stop) =>
        {
            GatewayConfig read = GatewayFile.Load(parsed.GetRequiredValue(config).FullName);
            return RunAsync(
                read, parsed.GetValue(gateway) ?? AddressOf(read),
                parsed.GetRequiredValue(cables).FullName, stop);
        });
        return command;
    }

    private static async Task<int> RunAsync(
        GatewayConfig config, Uri gateway, string cables, CancellationToken stop)
    {
        SimulatedCharger[] chargers =
        [
            .. config.Chargers.Where(each => each.PasswordHash is null).Select(each =>
                new SimulatedCharger(new SimulatedChargerOptions
                {
                    Gateway = gateway,
                    Charger = each,
                    CableFolder = cables,
                    Tell = said => Console.WriteLine($"{each.Id}: {said}"),
                })),
        ];
        if (chargers.Length == 0)
        {
            throw UserException.Configuration(
                "every charger there has a password. Let one in that has none: 'tomada ocpp add "
                + "CHARGER … --no-password'");
        }

        Console.WriteLine($"Cars plug in at {cables}; Ctrl-C ends it.");
        try
        {
            await Task.WhenAll(chargers.Select(each => each.RunAsync(stop)));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Being stopped is how chargers end.
        }
        finally
        {
            Array.ForEach(chargers, each => each.Dispose());
        }

        return ExitCodes.Passed;
    }

    /// <summary>Who listens everywhere is found on this machine.</summary>
    private static Uri AddressOf(GatewayConfig config)
    {
        IPEndPoint listen = IPEndPoint.Parse(config.Listen);
        IPAddress address =
            listen.Address.Equals(IPAddress.Any) ? IPAddress.Loopback : listen.Address;
        return new Uri(
            $"{(config.Tls is null ? "ws" : "wss")}://{new IPEndPoint(address, listen.Port)}/");
    }

    private static Uri Parse(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? parsed) && parsed.Scheme is "ws" or "wss"
            ? parsed!
            : throw new FormatException($"'{text}' is not a ws or wss address.");
}
