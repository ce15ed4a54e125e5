using System.CommandLine;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp key</c>.</summary>
internal static class ChargerKey
{
    private const string Help =
        """
        Print a charging station's public key, creating it if needed.

        The gateway signs the station's sessions with this key. Use it to publish the EVSEs.

        Example: tomada ocpp key --data aratu ALP-0012
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = OcppCommand.ChargerArgument();
        Command command = new("key", Help) { data, charger };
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
