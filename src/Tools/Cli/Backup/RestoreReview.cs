using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Backup;

/// <summary>Defines <c>tomada restore status</c> and <c>tomada restore confirm</c>.</summary>
internal static class RestoreReview
{
    private const string StatusHelp =
        """
        Show what came back after a restore, what is held, and what to compare.

        Each item comes with its next step. The node must be running.

        Example: tomada restore status --data aratu
        """;

    private const string ConfirmHelp =
        """
        Let the devices and cards of a restored backup work again.

        First repeat every revocation and card block that you made after the backup. For staff
        accounts and API tokens, use 'tomada staff confirm'. The node must be running.

        Add --compared once you have looked for the sales of the lost time.

        Examples:
          tomada restore confirm --data aratu --stations
          tomada restore confirm --data aratu car/ana car/bruno
        """;

    public static Command Status()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> json = new("--json") { Description = "Print the status as JSON." };
        Command command = new("status", StatusHelp) { data, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            RestoreAnswer status = await control.RestoreAsync(stop);
            if (parsed.GetValue(json))
            {
                Console.WriteLine(
                    JsonSerializer.Serialize(status, ControlJson.Default.RestoreAnswer));
            }
            else
            {
                Write(status);
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    public static Command Confirm()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string[]> devices =
            new("devices") { Description = "Single devices, such as car/ana or station/posto-1." };
        Option<bool> stations = new("--stations") { Description = "All charging stations." };
        Option<bool> cars = new("--cars") { Description = "All cars." };
        Option<bool> cards = new("--cards") { Description = "All of your cards." };
        Option<bool> all = new("--all") { Description = "All charging stations, cars and cards." };
        Option<bool> compared =
            new("--compared") { Description = "End the reminder to compare the lost time." };
        Command command =
            new("confirm", ConfirmHelp) { data, devices, stations, cars, cards, all, compared };
        command.SetAction(async (parsed, stop) =>
        {
            bool isAll = parsed.GetValue(all);
            ConfirmRestoreRequest request = new(
                parsed.GetValue(devices) ?? [], isAll || parsed.GetValue(stations),
                isAll || parsed.GetValue(cars), isAll || parsed.GetValue(cards),
                parsed.GetValue(compared));
            if (request is
                { Devices: [], Stations: false, Cars: false, Cards: false, Compared: false })
            {
                throw UserException.Usage(
                    "Name devices, or give --stations, --cars, --cards, --all or --compared.");
            }

            using ControlClient control = parsed.OpenControl(data);
            RestoreAnswer left = await control.ConfirmRestoreAsync(request, stop);
            Console.WriteLine($"Confirmed. {Suspended(left, "Still suspended")}");
            WriteStaff(left);
            return ExitCodes.Passed;
        });
        return command;
    }

    private static string Suspended(RestoreAnswer status, string heading) => status switch
    {
        { Devices: [], AreCardsSuspended: false } => "No device or card is suspended.",
        { Devices: [] } => $"{heading}: your cards.",
        _ => $"{heading}: {Display.Count(status.Devices.Length, "device")}"
            + (status.AreCardsSuspended ? " and your cards." : "."),
    };

    private static void Write(RestoreAnswer status)
    {
        if (status is { RestoredAt: null, Gaps: null or [] })
        {
            Console.WriteLine("This node was never restored from a backup.");
            return;
        }

        if (status is { RestoredAt: { } at, DataAt: { } dataAt })
        {
            Console.WriteLine(dataAt == at
                ? $"Started at {RestoreOutput.Time(at)} with local data of an unknown age."
                : $"Restored at {RestoreOutput.Time(at)}, with the local data of "
                    + $"{RestoreOutput.Time(dataAt)}.");
        }

        if (status.LostFiles is { Length: > 0 } files)
        {
            List("Missing, damaged or replaced:", files);
        }

        Console.WriteLine("\nCame back from the ledger");
        Row($"Sales to members whose session was lost: {status.RecoveredSales}.",
            status.RecoveredSales > 0, [], "See them with 'tomada session list'.");
        Row($"Trips whose car is no longer known: {status.LostTrips.Length}.",
            status.LostTrips is not [], status.LostTrips,
            "They stay reserved, and their drivers cannot change them.");
        Row($"Billed sessions whose driver is no longer known: {status.LostSessions.Length}.",
            status.LostSessions is not [], status.LostSessions,
            "Check their CDRs with 'tomada company cdrs', and bill the drivers by hand.");
        if (!status.IsCaughtUp)
        {
            Console.WriteLine(
                "The node is still catching up, so these lists and the lost time may grow.");
        }

        Console.WriteLine("\nHeld");
        if (status.IsPaused)
        {
            List("The ledger, which may lack its newest blocks.", ["See 'tomada doctor'."]);
        }

        List(Suspended(status, "Suspended until you run 'tomada restore confirm'"), status.Devices);
        WriteStaff(status);
        Row($"Sessions that may be incomplete or already invoiced: {status.HeldSessions}.",
            status.HeldSessions > 0, [], "Review them with 'tomada session list --review'.");
        Row("Any open payments and invoices of periods that ended before the restore.", true, [],
            "If you have not sent them, use 'tomada company bank release' and 'invoices "
                + "--not-issued'.");
        WriteComparison(status);
    }

    private static void WriteComparison(RestoreAnswer status)
    {
        DataGapAnswer[] open = Array.FindAll(status.Gaps ?? [], each => !each.IsCompared);
        if (open is [])
        {
            Array.ForEach(
                status.Gaps ?? [], x => Console.WriteLine($"\nLost and compared: {Describe(x)}"));
            return;
        }

        Console.WriteLine("\nTo compare");
        Row("Local changes are lost, and totals for this time are incomplete:", true,
            Array.ConvertAll(open, Describe),
            "Look in your stations' and backends' records for missing or incomplete sessions.");
        string[] partners = status.Partners ?? [];
        if (partners is not [])
        {
            Row("Roaming partners:", true, partners,
                "Ask them for their CDRs of that time, and invoice the missing ones by hand.");
        }

        Console.WriteLine("Then run 'tomada restore confirm --compared'.");

        static string Describe(DataGapAnswer gap) => gap switch
        {
            { From: null } => $"before {RestoreOutput.Time(gap.Until)}",
            { IsBrief: true } => $"after {RestoreOutput.Time(gap.From.Value)}, which is about a "
                + "second if the old node stopped then",
            _ => $"{RestoreOutput.Time(gap.From.Value)} to {RestoreOutput.Time(gap.Until)}",
        };
    }

    private static void Row(string heading, bool needsAction, string[] items, string action) =>
        List(heading, needsAction ? [.. items, action] : items);

    private static void WriteStaff(RestoreAnswer status)
    {
        if (status.Staff.Length > 0)
        {
            List("Suspended until you run 'tomada staff confirm':", status.Staff);
        }
    }

    private static void List(string heading, string[] items)
    {
        Console.WriteLine(heading);
        Array.ForEach(items, each => Console.WriteLine($"  {each}"));
    }
}
