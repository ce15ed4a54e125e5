using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Chargers;

namespace Tomada.Cli.Ocpp;

/// <summary><c>tomada ocpp list</c>: what each charger last said of itself.</summary>
internal static class ListChargers
{
    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new(
            "list", "Shows the chargers that may connect, and what each cannot do.") { data };
        command.SetAction(parsed =>
        {
            ChargerAnswer[] all = ChargerList.Read(parsed.GetRequiredValue(data).FullName);
            string[][] rows =
            [
                ["charger", "speaks", "last heard", "model and firmware", "EVSEs"],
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
                    Console.WriteLine($"  cannot: {string.Join(", ", charger.Cannot)}");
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
        each.HeardAt is { } at ? $"{at:yyyy-MM-dd HH:mm}Z" : "never",
        $"{each.Model} {each.Firmware}".Trim(),
        string.Join(' ', each.Evses),
    ];

    private static void Write(string[] row, int[] widths) => Console.WriteLine(
        string.Join("  ", row.Zip(widths, (text, width) => text.PadRight(width))).TrimEnd());
}
