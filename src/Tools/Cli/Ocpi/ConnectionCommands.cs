using System.CommandLine;
using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo;

namespace Tomada.Cli.Ocpi;

/// <summary>Defines the commands that add, change and remove OCPI connections.</summary>
internal static class ConnectionCommands
{
    private const string AddHelp =
        """
        Connect one of your backends, or a roaming partner, by OCPI.

        With --url and --token-file, the node starts the credentials handshake. Without --url, the
        command prints the node's versions URL and a token A, with which the backend starts it.

        Examples:
          tomada ocpi add main --data aratu --party BR-AAA
          tomada ocpi add main --data aratu --party BR-AAA --url URL --token-file token-a.txt
          tomada ocpi add hub --data aratu --partner hub --party FR-007
        """;

    private const string SetHelp =
        """
        Change the settings of an OCPI connection.

        The change applies at once. The command prints the connection with all its settings.

        Example: tomada ocpi set main --data aratu --origin https://api.cpo.example
        """;

    private const string RenewHelp =
        """
        Renew the tokens of an OCPI connection.

        Both sides get a new token and read each other's endpoints again. If the backend has lost
        the registration, use --token-file or --new-token. The connection keeps its data.

        Example: tomada ocpi renew main --data aratu
        """;

    private const string RemoveHelp =
        """
        Remove an OCPI connection, its EVSEs and its cards.

        The node unregisters at the backend and withdraws what the backend published. The command
        fails while CDRs or sessions would be lost. If you interrupt it, the node continues.

        Example: tomada ocpi remove main --data aratu
        """;

    private const string ListenHelp =
        """
        Set the address at which backends reach the node.

        The listener serves plain HTTP. For a backend on another machine, put a reverse proxy with
        TLS in front of it, and set --public-url. The node keeps the address across restarts. If
        tomada.json has ocpi.listen, only that setting changes the address.

        Example: tomada ocpi listen --data aratu --public-url https://aratu.example/ocpi
        """;

    private const string PartyHelp =
        "A party that the backend may act for, such as BR-AAA. Repeat it for several.";

    private const string OriginHelp =
        "An origin that the node may call besides those of the handshake, such as "
        + "https://api.cpo.example. Repeat it for several.";

    private static readonly TimeSpan s_pollEvery = TimeSpan.FromMilliseconds(250);

    public static Command Add()
    {
        ConnectionOptions options = new(new Command("add", AddHelp));
        Option<string[]> parties = options.Add<string[]>("--party", PartyHelp);
        parties.Required = true;
        Option<string> url = options.Add<string>(
            "--url", "The backend's versions URL. Default: the backend starts the handshake.");
        Option<FileInfo> tokenFile = options.Add<FileInfo>(
            "--token-file",
            "With --url, a file with the backend's token A. Without it, the file to write the "
            + "node's token A to. Default: print it.");
        Option<string> role = options.Add<string>(
            "--role", "The backend's only role: cpo or emsp. Default: all that it registers.");
        Option<string> version = options.Add<string>(
            "--ocpi", "The only OCPI version to offer. Default: the newest that both support.");
        Option<string> networkParty = options.Add<string>(
            "--network-party",
            "The party under which the backend sees the network. Default: your country code and "
            + "TOM, such as BR-TOM; with --partner, your company ID.");
        Option<bool> hub = options.Add<bool>("--hub", "Show each member as its own party.");
        Option<bool> provider = options.Add<bool>(
            "--payment-provider", "Let it take guests' payments, only at your own EVSEs.");
        Option<string> partner = options.Add<string>(
            "--partner",
            "Sell to a roaming partner outside the network: emsp or hub. It sees your own party "
            + "and EVSEs, and gets invoices. Default: one of your own backends.");
        Option<string[]> origins =
            options.Add<string[]>("--origin", $"{OriginHelp} Default: none.");
        options.AddSettings(showsDefaults: true);
        return options.Run(async (parsed, control, name, stop) =>
        {
            FileInfo? file = parsed.GetValue(tokenFile);
            if (parsed.GetValue(url) is null && file is { Exists: true })
            {
                // It may hold the backend's token, and --url was forgotten.
                throw UserException.Usage(
                    $"{file} exists. Add --url to use its token, or name a new file for the "
                    + "node's token.");
            }

            if (parsed.GetValue(url) is null && file is not null)
            {
                RequireWritable(file);
            }

            string? token = parsed.GetValue(url) is null ? null : ConnectionOptions.ReadToken(file);
            OcpiHandshakeAnswer added = await control.AddOcpiAsync(
                new AddOcpiRequest(
                    name, parsed.GetRequiredValue(parties), parsed.GetValue(networkParty),
                    parsed.GetValue(hub), parsed.GetValue(role), parsed.GetValue(version),
                    parsed.GetValue(origins), options.ReadSettings(parsed), parsed.GetValue(url),
                    token, parsed.GetValue(provider) ? true : null, parsed.GetValue(partner)),
                stop);
            Report(added, file);
        });
    }

    public static Command Set()
    {
        ConnectionOptions options = new(new Command("set", SetHelp));
        Option<string[]> parties = options.Add<string[]>(
            "--party", $"{PartyHelp} It replaces the list. Default: unchanged.");
        Option<string[]> origins = options.Add<string[]>(
            "--origin", $"{OriginHelp} It replaces the list; none empties it. Default: unchanged.");
        Option<string> version = options.Add<string>(
            "--ocpi", "The only OCPI version of the next handshake, or any. Default: unchanged.");
        options.AddSettings(showsDefaults: false);
        return options.Run(async (parsed, control, name, stop) => ConnectionOutput.Write(
            await control.SetOcpiAsync(
                name,
                new SetOcpiRequest(
                    parsed.GetValue(parties) is [_, ..] some ? some : null,
                    parsed.GetValue(origins) switch
                    {
                        ["none"] => [],
                        [] => null,
                        var named => named,
                    },
                    options.ReadSettings(parsed), parsed.GetValue(version)),
                stop)));
    }

    public static Command Renew()
    {
        ConnectionOptions options = new(new Command("renew", RenewHelp));
        Option<FileInfo> tokenFile = options.Add<FileInfo>(
            "--token-file", "A file with a new token A of the backend. Default: none.");
        Option<string> url = options.Add<string>(
            "--url", "With --token-file, the backend's versions URL. Default: the stored one.");
        Option<bool> newToken = options.Add<bool>(
            "--new-token", "Revoke all tokens now, and print a token A for the backend.");
        return options.Run(async (parsed, control, name, stop) => Report(
            await control.RenewOcpiAsync(
                name,
                new RenewOcpiRequest(
                    parsed.GetValue(url), ConnectionOptions.ReadToken(parsed.GetValue(tokenFile)),
                    parsed.GetValue(newToken)),
                stop),
            null));
    }

    public static Command Remove()
    {
        ConnectionOptions options = new(new Command("remove", RemoveHelp));
        Option<bool> force =
            options.Add<bool>("--force", "Remove it although CDRs or sessions would be lost.");
        return options.Run(async (parsed, control, name, stop) =>
        {
            OcpiAnswer all = await control.RemoveOcpiAsync(name, parsed.GetValue(force), stop);
            using PeriodicTimer poll = new(s_pollEvery);
            for (int polls = 0; all.Connections.Any(each => each.Name == name); polls++)
            {
                if (polls == 8)
                {
                    Console.Error.WriteLine(
                        "Withdrawing the backend's EVSEs and cards. This needs a quorum…");
                }

                await poll.WaitForNextTickAsync(stop);
                all = await control.OcpiAsync(stop);
            }

            Console.WriteLine($"Removed the connection {name}.");
        });
    }

    public static Command Listen()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<string> address = new("--address")
        {
            Description = "The IP address and port. Default: unchanged, and at first the lowest "
                + "free port of 127.0.0.1 from 8480.",
        };
        Option<string> url = new("--public-url")
        {
            Description = "The listener's URL as backends see it, or none. Default: unchanged.",
        };
        Command command = new("listen", ListenHelp) { data, address, url };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            OcpiAnswer before = await control.OcpiAsync(stop);
            string? publicUrl = parsed.GetValue(url) is "none" ? "" : parsed.GetValue(url);
            OcpiAnswer after =
                await control.ListenOcpiAsync(new(parsed.GetValue(address), publicUrl), stop);
            ConnectionOutput.WriteListener(after);
            foreach (OcpiConnectionAnswer each in
                before.VersionsUrl == after.VersionsUrl ? [] : after.Connections)
            {
                Console.WriteLine($"Send the new URL with: tomada ocpi renew {each.Name}");
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>A connection must not be added if its token would be lost.</summary>
    private static void RequireWritable(FileInfo tokenFile)
    {
        try
        {
            PrivateFiles.Create(tokenFile.FullName).Dispose();
            File.Delete(tokenFile.FullName);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot write token A to {tokenFile}: {failure.Message} The connection was not "
                + "added. Name another file.");
        }
    }

    private static void Report(OcpiHandshakeAnswer result, FileInfo? tokenFile)
    {
        OcpiConnectionAnswer connection = result.Connection;
        if (connection.Warning is { } warning)
        {
            Console.Error.WriteLine($"Warning: {warning}");
        }

        if (result.Token is not { } token)
        {
            string registered = $"Registered {connection.Name} with OCPI {connection.Version}.";
            if (connection.Roles is [])
            {
                throw UserException.Failed(
                    $"{registered} {connection.Failure} Correct the parties in the backend, or "
                    + "remove the connection and add it with the right --party.");
            }

            TextLayout.WriteLine(
                connection.Partner == "HUB"
                    ? $"{registered} Enable its eMSPs in the staff app, on the connection's page."
                    : $"{registered} Its roles are {string.Join(", ", connection.Roles)}.");
            return;
        }

        Console.WriteLine(
            $"The connection {connection.Name} is waiting. Enter these in the backend:");
        Console.WriteLine($"  Versions URL  {result.VersionsUrl}");
        Console.WriteLine($"  Party         {connection.NetworkParty}");
        try
        {
            if (tokenFile is not null)
            {
                AtomicFile.Replace(tokenFile.FullName, Encoding.UTF8.GetBytes(token + "\n"));
            }
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw UserException.Configuration(
                $"Cannot write token A to {tokenFile}: {failure.Message} Print a new one with "
                + $"'tomada ocpi renew {connection.Name}'.");
        }

        Console.WriteLine($"  Token A       {(tokenFile is null ? token : $"in {tokenFile}")}");
    }
}
