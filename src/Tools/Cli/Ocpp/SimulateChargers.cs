using System.CommandLine;
using System.Net;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp simulate</c>.</summary>
internal static class SimulateChargers
{
    private const string Help =
        """
        Simulate OCPP 1.6 charging stations to test a gateway.

        Simulates every station that was added with --no-password, until you press Ctrl-C. Cars
        of 'tomada car' on this machine can plug in. To simulate one station that has a password,
        give --station and --password-file.

        Example: tomada ocpp simulate --config aratu/ocpp/gateway.json
        """;

    public static Command Create()
    {
        Option<FileInfo> config = new("--config")
        {
            Description = "The gateway.json file that lists the stations.",
            Required = true,
        };
        Option<Uri?> gateway = new("--gateway")
        {
            Description = "The gateway's URL, as ws://ADDRESS:PORT/. Default: from --config.",
            CustomParser = result => OptionValue.Parse(result, Parse),
        };
        Option<DirectoryInfo> cables = new("--cables")
        {
            Description = "The folder through which simulated cars and stations connect.",
            DefaultValueFactory = _ => new DirectoryInfo("cables"),
        };
        Option<string?> station = new("--station")
        {
            Description = "The identity of one station. Default: all without a password.",
            HelpName = "ID",
        };
        Option<FileInfo?> password = new("--password-file")
        {
            Description = "A file with the password of --station, or - for standard input. "
                + "Default: no password.",
        };
        Command command = new("simulate", Help) { config, gateway, cables, station, password };
        command.SetAction((parsed, stop) =>
        {
            GatewayConfig read = GatewayFile.Load(parsed.GetRequiredValue(config).FullName);
            string? secret = ReadPassword(parsed.GetValue(password));
            return RunAsync(
                Choose(read, parsed.GetValue(station), secret is not null), secret,
                parsed.GetValue(gateway) ?? AddressOf(read),
                $"{parsed.GetRequiredValue(cables)}", stop);
        });
        return command;
    }

    internal static string? ReadPassword(FileInfo? file)
    {
        try
        {
            return file is null ? null
                : $"{file}" == "-" ? Console.ReadLine()
                : File.ReadAllText(file.FullName).TrimEnd('\r', '\n');
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot read the password: {failure.Message} Check --password-file.");
        }
    }

    private static IEnumerable<ChargerConfig> Choose(
        GatewayConfig config, string? id, bool hasPassword)
    {
        if (id is null)
        {
            return hasPassword
                ? throw UserException.Configuration(
                    "--password-file applies to one station. Name it with --station.")
                : config.Chargers.Where(each => each.PasswordHash is null);
        }

        ChargerConfig found = config.Chargers.FirstOrDefault(each => each.Id == id)
            ?? throw UserException.Configuration(
                $"There is no station '{id}'. 'tomada ocpp list' shows the identities.");
        return found.PasswordHash is null || hasPassword
            ? [found]
            : throw UserException.Configuration(
                $"Station '{id}' has a password. Save it in a file, and give --password-file.");
    }

    private static async Task<int> RunAsync(
        IEnumerable<ChargerConfig> stations, string? password, Uri gateway, string cables,
        CancellationToken stop)
    {
        SimulatedCharger[] chargers =
        [
            .. stations.Select(each =>
                new SimulatedCharger(new SimulatedChargerOptions
                {
                    Gateway = gateway,
                    Charger = each,
                    Password = password,
                    CableFolder = cables,
                    Tell = message => Console.WriteLine($"{each.Id}: {message}"),
                })),
        ];
        if (chargers.Length == 0)
        {
            throw UserException.Configuration(
                "there is no station without a password to simulate. Give --station and "
                + "--password-file, or add one with 'tomada ocpp add --no-password'.");
        }

        Console.WriteLine($"Cars can plug in through {cables}. Press Ctrl-C to stop.");
        try
        {
            await Task.WhenAll(chargers.Select(each => each.RunAsync(stop)));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Cancellation is the normal way to stop.
        }
        finally
        {
            Array.ForEach(chargers, each => each.Dispose());
        }

        return ExitCodes.Passed;
    }

    /// <summary>
    /// Returns the URL, using loopback for a gateway that listens on all addresses.
    /// </summary>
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
            : throw new FormatException($"'{text}' is not a ws:// or wss:// URL.");
}
