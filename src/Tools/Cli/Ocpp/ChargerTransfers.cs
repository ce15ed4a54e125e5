using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp update-firmware</c> and <c>get-diagnostics</c>.</summary>
internal static class ChargerTransfers
{
    private const string FirmwareHelp =
        """
        Make a charging station download and install firmware.

        The command prints each status until the update ends. It fails while a car is charging,
        unless you add --force or schedule the update with --at. 'tomada ocpp list' also shows the
        progress.

        Example: tomada ocpp update-firmware --data aratu ALP-0012 https://fw.example/2.1.bin
        """;

    private const string DiagnosticsHelp =
        """
        Make a charging station upload its diagnostics log.

        The station uploads the file to your own FTP or HTTP server. The command prints each status
        until the upload ends. 'tomada ocpp list' also shows the progress.

        Example: tomada ocpp get-diagnostics --data aratu ALP-0012 ftp://logs.example/alp
        """;

    public static Command[] Create() => [Firmware(), Diagnostics()];

    private static Command Firmware()
    {
        Argument<string> url = new("url") { Description = "The URL of the firmware file." };
        Option<DateTimeOffset?> at = Time("--at", "Download then, and do not wait", "now");
        Option<bool> force = ChargerCommand.Force();
        Option<bool> noWait = NoWait();
        return ChargerCommand.Create(
            "update-firmware", FirmwareHelp, [url, at, force, noWait], async call =>
            {
                ChargerFirmwareRequest request = new(
                    call.Charger, call.Parsed.GetRequiredValue(url), call.Parsed.GetValue(at),
                    call.Parsed.GetValue(force));
                int code = ChargerCommand.Print(
                    await call.Control.UpdateFirmwareAsync(request, call.Stop));
                bool waits = request.At is null && !call.Parsed.GetValue(noWait);
                return code == ExitCodes.Passed && waits
                    ? await FollowAsync(call, seen => seen.FirmwareUpdate)
                    : code;
            });
    }

    private static Command Diagnostics()
    {
        Argument<string> url = new("url") { Description = "The URL of the upload directory." };
        Option<DateTimeOffset?> from = Time("--from", "Omit earlier log entries", "none");
        Option<DateTimeOffset?> until = Time("--until", "Omit later log entries", "none");
        Option<bool> noWait = NoWait();
        return ChargerCommand.Create(
            "get-diagnostics", DiagnosticsHelp, [url, from, until, noWait], async call =>
            {
                ChargerDiagnosticsRequest request = new(
                    call.Charger, call.Parsed.GetRequiredValue(url), call.Parsed.GetValue(from),
                    call.Parsed.GetValue(until));
                int code = ChargerCommand.Print(
                    await call.Control.GetDiagnosticsAsync(request, call.Stop));
                return code == ExitCodes.Passed && !call.Parsed.GetValue(noWait)
                    ? await FollowAsync(call, seen => seen.Diagnostics)
                    : code;
            });
    }

    /// <summary>Prints each new status until the transfer has ended.</summary>
    private static async Task<int> FollowAsync(StationCall call, Func<ChargerSeen, Transfer?> read)
    {
        string folder = GatewayFile.FolderOf(call.DataDirectory, call.Charger);
        string printed = "Requested";
        long since = TimeProvider.System.GetTimestamp();
        using PeriodicTimer poll = new(ManagementLimits.OrderPoll);
        while (TimeProvider.System.GetElapsedTime(since) < ManagementLimits.TransferFollowMax)
        {
            if (ChargerSeen.Read(folder) is { } seen && read(seen) is { } transfer
                && transfer.Status != printed)
            {
                printed = transfer.Status;
                Console.WriteLine($"{call.Charger}: {printed} {transfer.FileName}".TrimEnd());
                if (transfer.HasSucceeded() || transfer.HasFailed())
                {
                    return transfer.HasSucceeded() ? ExitCodes.Passed : ExitCodes.Failed;
                }
            }

            await poll.WaitForNextTickAsync(call.Stop);
        }

        throw UserException.Failed(
            $"{call.Charger} reported no result in "
            + $"{ManagementLimits.TransferFollowMax.TotalMinutes} minutes. It may still finish. "
            + "Check with 'tomada ocpp list'.");
    }

    private static Option<DateTimeOffset?> Time(string name, string effect, string usual) =>
        new(name)
        {
            HelpName = "time",
            Description = $"{effect}. Write 2026-12-27T03:00 for local time. Default: {usual}.",
        };

    private static Option<bool> NoWait() =>
        new("--no-wait") { Description = "Exit when the station has accepted the request." };
}
