using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo;

namespace Tomada.Cli.Ocpi;

/// <summary>Defines <c>tomada ocpi list</c> and <c>tomada ocpi trace</c>.</summary>
internal static class ConnectionOutput
{
    private const string ListHelp =
        """
        List the OCPI connections with their state and settings.

        A connection is waiting until its handshake succeeds. It is then online, or offline after
        90 seconds without a response.

        Example: tomada ocpi list --data aratu
        """;

    private const string TraceHelp =
        """
        Show the latest requests between the node and a backend.

        'in' marks a request from the backend, and 'out' one from the node. The HTTP status and the
        OCPI status follow. Tokens, card IDs and unknown text fields are hidden.

        Example: tomada ocpi trace main --data aratu --follow --bodies
        """;

    private static readonly TimeSpan s_pollEvery = TimeSpan.FromMilliseconds(250);

    public static Option<bool> Json() =>
        new("--json") { Description = "Print JSON instead of text." };

    public static Command List()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> json = Json();
        Command command = new("list", ListHelp) { data, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            OcpiAnswer all = await control.OcpiAsync(stop);
            if (parsed.GetValue(json))
            {
                Console.WriteLine(JsonSerializer.Serialize(all, ControlJson.Default.OcpiAnswer));
                return ExitCodes.Passed;
            }

            WriteListener(all);
            if (all.Connections is [])
            {
                Console.WriteLine("There is no OCPI connection. Add one with 'tomada ocpi add'.");
            }

            foreach (OcpiConnectionAnswer connection in all.Connections)
            {
                Console.WriteLine();
                Write(connection);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Trace()
    {
        ConnectionOptions options = new(new Command("trace", TraceHelp));
        Option<bool> follow = options.Add<bool>("--follow", "Keep printing until Ctrl+C.");
        Option<bool> bodies = options.Add<bool>(
            "--bodies",
            "Print bodies. The node keeps those of failed requests, and all for 15 minutes after "
            + "you use this option.");
        Option<bool> json = options.Add<bool>("--json", "Print one JSON object for each request.");
        return options.Run(async (parsed, control, name, stop) =>
        {
            long after = 0;
            using PeriodicTimer poll = new(s_pollEvery);
            do
            {
                foreach (OcpiTraceAnswer entry in
                    await control.OcpiTraceAsync(name, after, parsed.GetValue(bodies), stop))
                {
                    after = entry.Number;
                    Write(entry, parsed.GetValue(bodies), parsed.GetValue(json));
                }
            }
            while (parsed.GetValue(follow) && await poll.WaitForNextTickAsync(stop));
        });
    }

    public static void WriteListener(OcpiAnswer all)
    {
        if (all.Listen is not null)
        {
            TextLayout.WriteLine(
                all.ListenFailure ?? $"Listening on {all.Listen}. Versions URL: {all.VersionsUrl}");
        }
    }

    public static void Write(OcpiConnectionAnswer connection)
    {
        Console.WriteLine($"{connection.Name}: {connection.State.ToLowerInvariant()}");
        string mode = connection.Hub ? "as a hub" : "as one party";
        mode += connection.PaymentProvider ? ", with only your EVSEs (payment provider)" : "";
        mode += connection.Partner is null ? "" : ", with only your EVSEs (roaming partner)";
        (string Label, string? Text)[] rows =
        [
            ("failure", connection.Failure),
            ("backend", connection.Version is null
                ? null
                : $"{connection.BusinessName}, OCPI {connection.Version}, {connection.Url}"
                    .TrimStart(',', ' ')),
            ("parties", string.Join(", ", connection.Parties)),
            ("roles", string.Join(", ", connection.Roles)),
            ("modules",
                string.Join(", ", connection.Modules.Select(x => x.Split(' ')[0]).Distinct())),
            ("network", $"{connection.NetworkParty}, {mode}"),
            ("origins", string.Join(", ", connection.Origins)),
            ("settings", string.Join(", ", connection.Settings.Select(x => $"{x.Name}={x.Value}"))),
            ("unsent", Display.Count(connection.Unsent, "change")),
            ("ignored", connection.IgnoredCdrs == 0
                ? null
                : $"{Display.Count(connection.IgnoredCdrs, "CDR")} without a network session"),
            ("problems", connection.Problems == 0
                ? "none"
                : $"{connection.Problems}; see 'tomada ocpi problems'"),
        ];
        foreach ((string label, string? text) in rows.Where(each => each.Text is { Length: > 0 }))
        {
            TextLayout.WriteLine(text!, $"  {label,-10}");
        }
    }

    private static void Write(OcpiTraceAnswer entry, bool withBodies, bool asJson)
    {
        if (asJson)
        {
            Console.WriteLine(JsonSerializer.Serialize(entry, ControlJson.Default.OcpiTraceAnswer));
            return;
        }

        string status = entry.HttpStatus == 0
            ? "no response"
            : $"{entry.HttpStatus} {(entry.OcpiStatus == 0 ? "-" : $"{entry.OcpiStatus}")}";
        TextLayout.WriteLine(
            $"{entry.Method} {entry.Path}: {status}, {entry.DurationMs} ms",
            $"{Display.Second(entry.At)} {(entry.Incoming ? "in " : "out")} ");
        if (entry.Message is { } message)
        {
            TextLayout.WriteLine(message, "    ");
        }

        if (withBodies && entry.Request is { } request)
        {
            Console.WriteLine($"    request  {request}");
        }

        if (withBodies && entry.Response is { } response)
        {
            Console.WriteLine($"    response {response}");
        }
    }
}
