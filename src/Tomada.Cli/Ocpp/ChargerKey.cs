using System.CommandLine;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>
/// <c>tomada ocpp key</c>: what an EVSE on the ledger names, before its charger is let in.
/// </summary>
internal static class ChargerKey
{
    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = new("charger") { Description = "What it calls itself." };
        Command command = new(
            "key", "Prints the public key that the gateway signs with for a charger, new or not.")
        {
            data, charger,
        };
        command.SetAction(parsed =>
        {
            string file = GatewayFile.PathOf(parsed.GetRequiredValue(data).FullName);
            using StationKey key = StationKey.LoadOrCreate(Gateway.FolderOf(
                Path.GetDirectoryName(file)!,
                GatewayFile.DeviceIdOf(parsed.GetRequiredValue(charger))));
            Console.WriteLine(key.Public);
            return ExitCodes.Passed;
        });
        return command;
    }
}
