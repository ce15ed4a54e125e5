using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp remove</c>.</summary>
internal static class RemoveCharger
{
    private const string Help =
        """
        Stop a charging station from connecting.

        Its EVSEs stay on the ledger.

        Example: tomada ocpp remove --data aratu ALP-0012
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = OcppCommand.ChargerArgument();
        Command command = new("remove", Help) { data, charger };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            string removed =
                (await control.RemoveChargerAsync(parsed.GetRequiredValue(charger), stop)).Charger;
            Console.WriteLine($"Removed {removed}. It can no longer connect.");
            return ExitCodes.Passed;
        });
        return command;
    }
}
