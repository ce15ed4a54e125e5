using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Ocpp;

/// <summary><c>tomada ocpp remove</c>: a charger may connect no more.</summary>
internal static class RemoveCharger
{
    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = new("charger") { Description = "What it calls itself." };
        Command command = new(
            "remove", "Puts a charger out. What it has on the ledger stays.") { data, charger };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            string removed =
                (await control.RemoveChargerAsync(parsed.GetRequiredValue(charger), stop)).Charger;
            Console.WriteLine($"{removed} may not connect any more.");
            return ExitCodes.Passed;
        });
        return command;
    }
}
