using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp add</c>.</summary>
internal static class AddCharger
{
    private const string Help =
        """
        Allow a charging station to connect, and print its password.

        Enter the printed address, name and password in the station's settings. The password is
        shown only once. The EVSEs must already be on the ledger; the command sets their key to the
        one that the gateway uses for this station.

        To change a station, run the command again with all its EVSEs. It keeps the settings that
        you omit, and its password. With the same EVSEs and no option, it gets a new password.

        When a station first connects, the gateway clears its default charging profiles, cached
        cards and local list. A maximum for the whole station stays.

        Example: tomada ocpp add --data aratu ALP-0012 --evse br-aaa/posto-1-1
        """;

    private static readonly Option<string?> s_reader = new("--card-reader")
    {
        HelpName = "changes",
        Description = $"How its reader changes card IDs: {CardReaders.Allowed}. Default: "
            + "unchanged, and standard for a new station.",
    };

    private static readonly Option<int?> s_phase = new("--phase")
    {
        HelpName = "n",
        Description = $"The grid phase of a single-phase station: {PhaseLoad.GridPhasesAllowed}, "
            + "or 0 if it is unknown. Default: unchanged, and unknown for a new station.",
    };

    private static readonly Option<FileInfo?> s_password = new("--password-file")
    {
        Description = "A file with the password that the station already has. Default: "
            + "unchanged, and a random one for a new station.",
    };

    private static readonly Option<bool?> s_localList = new("--local-list")
    {
        Description = "Store your company's cards in the station, so that they work while it is "
            + "offline. Add false to remove them. Default: unchanged, and off for a new station.",
    };

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = OcppCommand.ChargerArgument();
        Option<string[]> evses = new("--evse")
        {
            Description = "An EVSE of the station, as COMPANY/EVSE. Repeat it in the order of the "
                + "station's connector numbers. Write COMPANY/EVSE=1,2 for an EVSE with several "
                + "connectors.",
            Required = true,
        };
        Option<bool> open = new("--no-password")
        {
            Description = "Require no password. Use it only on a private network.",
        };
        Option<bool> kiloWattHours = new("--meter-kwh")
        {
            Description = "Multiply readings by 1,000, for a meter that labels kWh as Wh.",
        };
        Option<bool> wattHours = new("--no-meter-kwh")
        {
            Description = "Switch --meter-kwh off again. Without either option, it is unchanged.",
        };
        Option<bool?> free = new("--free-charging")
        {
            Description = "Let unknown cards charge for free. 'tomada ocpp free-charging' "
                + "switches it off. Default: unchanged, and off for a new station.",
        };
        Option<bool> keep = new("--keep-password")
        {
            Description = "Keep the password even if nothing else changes.",
        };
        Option<bool> renew = new("--new-password") { Description = "Replace the password." };
        Command command = new("add", Help)
        {
            data, charger, evses, open, kiloWattHours, wattHours, free, s_reader, s_phase, keep,
            renew, s_password, s_localList,
        };
        command.SetAction(async (parsed, stop) =>
        {
            AddChargerRequest request = new(
                parsed.GetRequiredValue(charger), parsed.GetRequiredValue(evses),
                parsed.GetValue(open), parsed.GetValue(kiloWattHours), parsed.GetValue(keep),
                parsed.GetValue(wattHours), parsed.GetValue(free), parsed.GetValue(s_reader),
                parsed.GetValue(s_phase),
                SimulateChargers.ReadPassword(parsed.GetValue(s_password)),
                parsed.GetValue(s_localList), parsed.GetValue(renew));
            // Report usage errors even when the node is not running.
            GatewayFile.DeviceIdOf(request.Charger);
            EvseMapping.Parse(request.Evses);
            using ControlClient control = parsed.OpenControl(data);
            ChargerAccessAnswer access = await control.AddChargerAsync(request, stop);
            Console.WriteLine($"Address   {access.Address}");
            Console.WriteLine($"Name      {access.Name}");
            Console.WriteLine($"Password  {access.Password ?? DescribePassword(request)}");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static string DescribePassword(AddChargerRequest request) => request switch
    {
        { Password: not null } => "as in the file",
        { NoPassword: true } => "none",
        _ => "unchanged",
    };
}
