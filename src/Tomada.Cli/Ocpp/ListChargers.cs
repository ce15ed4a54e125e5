using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Chargers;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp list</c>.</summary>
internal static class ListChargers
{
    private const string Help =
        """
        List the charging stations that are allowed to connect.

        Shows each station's protocol, last message and model, and the requests that it rejected
        or did not answer. Times are local. It does not show the status of the EVSEs.

        Example: tomada ocpp list --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("list", Help) { data };
        command.SetAction(parsed =>
        {
            ChargerAnswer[] all = ChargerList.Read(parsed.GetRequiredValue(data).FullName);
            string[][] rows =
            [
                ["station", "protocol", "last message", "model and firmware", "EVSEs"],
                .. all.Select(RowOf),
            ];
            int[] widths =
                [.. rows[0].Select((_, column) => rows.Max(row => row[column].Length))];
            Write(rows[0], widths);
            foreach ((ChargerAnswer charger, string[] row) in all.Zip(rows.Skip(1)))
            {
                Write(row, widths);
                if (charger.Cannot.Length > 0)
                {
                    Console.WriteLine($"  unsupported: {string.Join(", ", charger.Cannot)}");
                }
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static string[] RowOf(ChargerAnswer each) =>
    [
        each.Charger,
        each.Version,
        each.HeardAt is { } at ? Display.Time(at) : "never",
        $"{each.Model} {each.Firmware}".Trim(),
        string.Join(' ', each.Evses),
    ];

    private static void Write(string[] row, int[] widths) => Console.WriteLine(
        string.Join("  ", row.Zip(widths, (text, width) => text.PadRight(width))).TrimEnd());
}
