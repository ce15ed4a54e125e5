using System.CommandLine;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>
/// <c>tomada ocpp reset</c> and <c>tomada ocpp unlock</c>: what a person tells a charger to do.
/// </summary>
internal static class OrderCharger
{
    public static Command CreateReset() => Create(
        "reset", "Starts a charger anew; not while a car charges there.", PersonOrderKind.Reset,
        null);

    public static Command CreateUnlock() => Create(
        "unlock", "Lets go of a cable that is stuck; not while its car charges.",
        PersonOrderKind.Unlock,
        new Option<int>("--plug")
        {
            Description = "The charger's number of the plug; 1 when not said.",
            DefaultValueFactory = _ => 1,
        });

    private static Command Create(
        string name, string what, PersonOrderKind kind, Option<int>? plug)
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = new("charger") { Description = "What it calls itself." };
        Option<bool> force = new("--force") { Description = "Also while a car charges." };
        Command command = new(name, what) { data, charger, force };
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
                    "no gateway took the order: does the node run, or 'tomada ocpp'?");
            Console.WriteLine($"{id}: {answer.Why}");
            return answer.IsDone ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }
}
