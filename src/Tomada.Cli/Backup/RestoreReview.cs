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
        Show what the latest restore has suspended or lost.

        Lists the devices, cards and staff that wait for your confirmation. It also lists your trips
        and sessions that are on the ledger but not in the restored data. The node must be running.

        Example: tomada restore status --data aratu
        """;

    private const string ConfirmHelp =
        """
        Let the devices and cards of a restored backup work again.

        First repeat every revocation and card block that you made after the backup. For staff
        accounts and API tokens, use 'tomada staff confirm'. The node must be running.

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
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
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
        Command command =
            new("confirm", ConfirmHelp) { data, devices, stations, cars, cards, all };
        command.SetAction(async (parsed, stop) =>
        {
            bool isAll = parsed.GetValue(all);
            ConfirmRestoreRequest request = new(
                parsed.GetValue(devices) ?? [], isAll || parsed.GetValue(stations),
                isAll || parsed.GetValue(cars), isAll || parsed.GetValue(cards));
            if (request is { Devices: [], Stations: false, Cars: false, Cards: false })
            {
                throw new UserException(
                    ExitCodes.Usage, "Name devices, or give --stations, --cars, --cards or --all.");
            }

            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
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
        if (status is not { RestoredAt: { } at, DataAt: { } dataAt })
        {
            Console.WriteLine("This node was never restored from a backup.");
            return;
        }

        Console.WriteLine(dataAt == at
            ? $"Started at {RestoreOutput.Time(at)} with local data of an unknown age."
            : $"Restored at {RestoreOutput.Time(at)}, with the local data of "
                + $"{RestoreOutput.Time(dataAt)}.");
        if (status.LostFiles is { Length: > 0 } files)
        {
            List("Missing, damaged or replaced:", files);
        }

        List(Suspended(status, "Suspended until you run 'tomada restore confirm'"), status.Devices);
        WriteStaff(status);
        List($"Trips whose car is no longer known: {status.LostTrips.Length}.", status.LostTrips);
        List($"Billed sessions whose driver is no longer known: {status.LostSessions.Length}.",
            status.LostSessions);
        if (!status.IsCaughtUp)
        {
            Console.WriteLine("The node is still catching up, so these lists may grow.");
        }
    }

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
