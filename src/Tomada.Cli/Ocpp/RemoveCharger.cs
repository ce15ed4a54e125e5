using System.CommandLine;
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
            string removed = await ChargerAdmission.RemoveAsync(
                parsed.GetRequiredValue(data).FullName, parsed.GetRequiredValue(charger), stop);
            Console.WriteLine($"{removed} may not connect any more.");
            return ExitCodes.Passed;
        });
        return command;
    }
}
