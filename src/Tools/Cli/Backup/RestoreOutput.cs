using Tomada.Common;
using Tomada.Node.Hosting;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Cli.Backup;

/// <summary>Prints how current the restored local data is, and what the operator must do.</summary>
internal static class RestoreOutput
{
    private const string OutOfDate =
        """
        Later changes are lost:
          Devices, cards and staff that you revoked or blocked are back. Revoke them again.
          Drivers that you erased are back. Erase them again.
          Devices, cards, charging stations and staff that you added are missing. Add them again.
          Trips and sessions stay on the ledger, but are no longer linked to their drivers.
          tomada.json, accounts.json and control.token are the old ones. Repeat your changes.
          If you turned on backup.shipTo after the backup, shipping is off again.
          The audit log lacks the later entries.
        """;

    public static string Time(DateTimeOffset time) =>
        Display.Second(new Timestamp(time.ToUnixTimeMilliseconds()));

    /// <summary>Prints which events were replayed, and how far the data reaches.</summary>
    public static void WriteExtent(RestoreReport report)
    {
        if (report.Events is { } events)
        {
            Console.WriteLine($"Events:   {Path.GetFileName(events)}"
                + (report.Blocks > 0 ? $", with {Display.Count(report.Blocks, "block")}" : ""));
        }

        if (report.Problem is { } problem)
        {
            Console.Error.WriteLine($"Warning: Some events were not replayed: {problem}.");
        }

        Console.WriteLine();
        Console.WriteLine(
            $"The local data {(report.Problem is null ? "is complete" : "reaches")} up to "
            + $"{Time(report.Record.DataAt)}.");
    }

    public static void Write(RestoreReport report, string directory)
    {
        string data = $"--data {ShellWord.Of(directory)}";
        WriteExtent(report);
        Console.WriteLine(report.Record.IsComplete
            ? "If you are the only member and ran longer, restore again with --replace --review."
            : OutOfDate);
        int stations = report.Holds.Count(each => each.Kind == HoldKind.Station);
        int cars = report.Holds.Count(each => each.Kind == HoldKind.Car);
        (bool IsSuspended, string What, string Command)[] steps =
        [
            (stations > 0, Display.Count(stations, "charging station"),
                "restore confirm --stations"),
            (cars > 0, Display.Count(cars, "car"), "restore confirm --cars"),
            (report.Holds.Contains(new Hold(HoldKind.Cards)), "your cards",
                "restore confirm --cards"),
            (report.Staff.Count > 0, "staff and API tokens", "staff confirm"),
        ];
        if (steps.Any(each => each.IsSuspended))
        {
            Console.WriteLine();
            Console.WriteLine(
                $"Start the node, run 'tomada restore status {data}', and then confirm:");
            foreach ((_, string what, string command) in steps.Where(each => each.IsSuspended))
            {
                Console.WriteLine($"  {what,-24}tomada {command} {data}");
            }

            Console.WriteLine("Until then, these are suspended.");
        }

        Console.WriteLine();
    }
}
