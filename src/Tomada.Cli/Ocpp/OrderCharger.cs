using System.CommandLine;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp reset</c> and <c>tomada ocpp unlock</c>.</summary>
internal static class OrderCharger
{
    private const string ResetHelp =
        """
        Restart a charging station.

        The command fails while a car is charging, unless you add --force.

        Example: tomada ocpp reset --data aratu ALP-0012
        """;

    private const string UnlockHelp =
        """
        Unlock a connector whose cable is stuck.

        The command fails while a car is charging at that connector, unless you add --force.

        Example: tomada ocpp unlock --data aratu ALP-0012 --plug 2
        """;

    public static Command CreateReset() =>
        Create("reset", ResetHelp, PersonOrderKind.Reset, null);

    public static Command CreateUnlock() => Create(
        "unlock", UnlockHelp, PersonOrderKind.Unlock,
        new Option<int>("--plug")
        {
            Description = "The station's number for the connector.",
            DefaultValueFactory = _ => 1,
        });

    private static Command Create(
        string name, string help, PersonOrderKind kind, Option<int>? plug)
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = OcppCommand.ChargerArgument();
        Option<bool> force = new("--force") { Description = "Do it even if a car is charging." };
        Command command = new(name, help) { data, charger, force };
        if (plug is not null)
        {
            command.Add(plug);
        }

        command.SetAction(async (parsed, stop) =>
        {
            string id = parsed.GetRequiredValue(charger);
            PersonOrder order = new(
                Guid.NewGuid(), kind, plug is null ? 0 : parsed.GetValue(plug),
                parsed.GetValue(force));
            PersonAnswer answer = await PersonOrders.GiveAsync(
                GatewayFile.FolderOf(parsed.GetRequiredValue(data).FullName, id), order, stop)
                ?? throw UserException.Unreachable(
                    "no gateway responded. Start the node, or 'tomada ocpp --config'.");
            Console.WriteLine($"{id}: {answer.Why}");
            return answer.IsDone ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }
}
