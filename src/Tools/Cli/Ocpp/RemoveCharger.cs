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

    public static Command Create() => ChargerCommand.Create("remove", Help, [], async call =>
    {
        using ControlClient control = ControlClient.Open(call.DataDirectory);
        string removed = (await control.RemoveChargerAsync(call.Charger, call.Stop)).Charger;
        Console.WriteLine($"Removed {removed}. It can no longer connect.");
        return ExitCodes.Passed;
    });
}
