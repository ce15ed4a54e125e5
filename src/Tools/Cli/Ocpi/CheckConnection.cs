using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo;

namespace Tomada.Cli.Ocpi;

/// <summary>Defines <c>tomada ocpi check</c>.</summary>
internal static class CheckConnection
{
    private const string Help =
        """
        Check whether a backend is ready for roaming.

        It tests the connection, lists missing modules and what cannot be published, and prices the
        backend's past CDRs by the ledger's rules. It bills nothing. It exits with code 1 if a check
        fails.

        Example: tomada ocpi check --data aratu main
        """;

    public static Command Create()
    {
        Argument<string> name = new("name") { Description = "The connection's name." };
        Option<DirectoryInfo> data = Options.Data();
        Option<int> days = new("--days")
        {
            Description = "How many days of past CDRs to price, from 0 to 366.",
            DefaultValueFactory = _ => new CheckOcpiRequest().Days,
        };
        Option<bool> json = ConnectionOutput.Json();
        Command command = new("check", Help) { name, data, days, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            if (!parsed.GetValue(json))
            {
                Console.WriteLine("Checking the backend. A large one can take some minutes.");
            }

            OcpiCheckAnswer answer = await control.CheckOcpiAsync(
                parsed.GetRequiredValue(name), parsed.GetValue(days), stop);
            if (parsed.GetValue(json))
            {
                Console.WriteLine(
                    JsonSerializer.Serialize(answer, ControlJson.Default.OcpiCheckAnswer));
            }
            else
            {
                Write(answer);
            }

            return answer.IsReady ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }

    private static void Write(OcpiCheckAnswer answer)
    {
        foreach (OcpiFindingAnswer each in answer.Findings)
        {
            TextLayout.WriteLine($"{each.Subject}: {each.Text}", $"{each.Result,-9}");
        }

        Console.WriteLine(answer.IsReady
            ? "The backend is ready."
            : "The backend is not ready. Correct what failed, and check again.");
    }
}
