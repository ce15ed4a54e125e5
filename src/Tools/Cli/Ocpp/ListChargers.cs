using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Chargers;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp list</c>.</summary>
internal static class ListChargers
{
    private const string Help =
        """
        List the charging stations that are allowed to connect.

        Shows each station's protocol, last message and model, the status of its connectors, and
        the effect of the requests that it rejected or did not respond to. Times are local.

        Example: tomada ocpp list --data aratu
        """;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<FileInfo?> json = ChargerCommand.Json();
        Command command = new("list", Help) { data, json };
        command.SetAction(async (parsed, stop) =>
        {
            string directory = parsed.GetRequiredValue(data).FullName;
            ChargerAnswer[] all = ChargerList.Read(directory);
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
                foreach (string line in DetailsOf(charger))
                {
                    Console.WriteLine($"  {line}");
                }
            }

            if (all.Length > 0 && ChargerList.IsGatewayDown(directory))
            {
                Console.WriteLine("The gateway is not running, so no station can connect.");
                Console.WriteLine(
                    "Start the node or 'tomada ocpp'. If the node runs, see 'tomada doctor'.");
            }

            await ChargerCommand.WriteJsonAsync(parsed.GetValue(json), all, stop);
            return ExitCodes.Passed;
        });
        return command;
    }

    private static IEnumerable<string> DetailsOf(ChargerAnswer charger) => ((string?[])
    [
        charger is { IsConnected: false, HeardAt: not null }
            ? "Offline. The statuses are the last ones that it reported."
            : null,
        .. charger.Connectors.Select(LineOf),
        charger.FreeCharging ? "Free charging is on." : null,
        charger.MeterKwh ? "Readings are multiplied by 1,000 (--meter-kwh)." : null,
        charger.GridPhase is { } phase ? $"Grid phase: {phase}" : null,
        charger.CardReader is { } reader ? $"Card reader: {reader}" : null,
        charger.RejectedCard is { } card
            ? $"Last rejected card: {card.MaskedId} at {Display.Time(card.At)}, {card.Why}"
            : null,
        LineOf("Firmware update", charger.FirmwareUpdate),
        LineOf("Diagnostics", charger.Diagnostics),
        .. charger.Notes,
    ]).OfType<string>();

    private static string LineOf(ChargerConnectorAnswer each)
    {
        string status = (each.Status ?? "no status yet")
            + (each.Error is null ? "" : $" ({each.Error})")
            + (each.IsSwitchedOff ? ", switched off by an operator" : "");
        string number = each.ConnectorId is { } id ? $"{each.Connector}/{id}" : $"{each.Connector}";
        return each.Connector == 0
            ? $"whole station: {status}"
            : $"connector {number} ({each.Evse ?? "no EVSE"}): {status}";
    }

    private static string? LineOf(string name, ChargerTransferAnswer? transfer) => transfer is null
        ? null
        : $"{name}: {transfer.Status} at {Display.Time(transfer.At)} {transfer.FileName}".TrimEnd();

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
