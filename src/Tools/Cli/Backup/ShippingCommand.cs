using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Backup;

/// <summary><c>tomada backup shipping</c>: shows how far local events are shipped.</summary>
internal static class ShippingCommand
{
    private const string Help =
        """
        Show how far the node has shipped its local events.

        To turn shipping on, set backup.shipTo in tomada.json and restart the node.

        Exit codes: 0 shipping works, 1 it is off, failing or behind.

        Example: tomada backup shipping --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> json = new("--json") { Description = "Print the status as JSON." };
        Command command = new("shipping", Help) { data, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            ShippingAnswer status = await control.ShippingAsync(stop);
            Console.WriteLine(parsed.GetValue(json)
                ? JsonSerializer.Serialize(status, ControlJson.Default.ShippingAnswer)
                : Describe(status));
            return status is { Directory: not null, IsBehind: false, Failure: null }
                ? ExitCodes.Passed
                : ExitCodes.Failed;
        });
        return command;
    }

    private static string Describe(ShippingAnswer status)
    {
        if (status.Directory is null)
        {
            return "Shipping is off. It needs backup.shipTo in tomada.json, and a network.";
        }

        string reach = status.ShippedUntil is { } until
            ? $"Local events are in {status.Directory} up to {RestoreOutput.Time(until)}."
            : $"No events have reached {status.Directory} since the node started.";
        return status switch
        {
            { Failure: { } why } => $"{reach}\nThe last attempt failed: {why}",
            { IsBehind: true } => $"{reach}\nThe directory is slow or hung. Check its mount.",
            _ => reach,
        };
    }
}
