using System.CommandLine;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Roaming.SignedValues;

namespace Tomada.Cli.Commands;

/// <summary>Defines <c>tomada meter</c>.</summary>
internal static class MeterCommand
{
    private const string Help =
        """
        Check and export signed meter values (OCMF).

        A meter signs the start and end of each session. The CPO's node and the eMSP's node both
        keep and verify these values. The ledger has only their salted hash.

        Example: tomada meter show 3fa9c2d1e07b/1/1 --data aratu
        """;

    private const string ShowHelp =
        """
        Show whether a session's signed meter values prove its energy.

        Exits with code 1 if the values are invalid, missing or of another energy.

        Example: tomada meter show 3fa9c2d1e07b/1/1 --data aratu
        """;

    private const string ExportHelp =
        """
        Print a session's signed meter values for transparency software.

        The output is the XML format of the S.A.F.E. transparency software. It can contain the ID
        of the driver's card, so give it only to that driver.

        Example: tomada meter export 3fa9c2d1e07b/1/1 --data aratu > session.xml
        """;

    private const string KeyHelp =
        """
        Print the hash of a meter's public key.

        An EVSE publishes this hash as its meter key. With --data, the node also stores the key,
        which it needs if the charging station does not send the key with its signed values.

        Example: tomada meter key meter.pem --data aratu
        """;

    public static Command Create() => new("meter", Help) { Show(), Export(), Key() };

    private static Command Show()
    {
        Argument<string> session = Session();
        Option<DirectoryInfo> data = Options.Data();
        Option<bool> json = new("--json") { Description = "Print JSON instead of text." };
        Command command = new("show", ShowHelp) { session, data, json };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            string id = await CdrOfAsync(control, parsed.GetRequiredValue(session), stop);
            SignedValuesAnswer found = await control.SignedValuesAsync(id, stop);
            Console.WriteLine(parsed.GetValue(json)
                ? JsonSerializer.Serialize(found, ControlJson.Default.SignedValuesAnswer)
                : Describe(found));
            return found.Status is "VERIFIED" or "UNVERIFIED" ? ExitCodes.Passed : ExitCodes.Failed;
        });
        return command;
    }

    /// <summary>The values of a billed ad hoc session are stored under its CDR's ID.</summary>
    private static async Task<string> CdrOfAsync(
        ControlClient control, string id, CancellationToken stop)
    {
        try
        {
            return (await control.CpoSessionAsync(id, stop)).Cdr ?? id;
        }
        catch (UserException)
        {
            // It is not the ID of an ad hoc session. The next request reports any other problem.
            return id;
        }
    }

    private static string Describe(SignedValuesAnswer found) =>
        $"""
        {found.Status}: {found.Why}
        Session    {found.Session}
        EVSE       {found.Evse}
        eMSP       {found.Emsp}
        Energy     {found.EnergyWh} Wh
        Values     {(found.Formats.Length > 0 ? string.Join(", ", found.Formats) : "none")}
        Meter key  {found.MeterKey?.ToString() ?? "none"}
        Hash       {found.Hash?.ToString() ?? "none"}
        """;

    private static Command Export()
    {
        Argument<string> session = Session();
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("export", ExportHelp) { session, data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            string id = await CdrOfAsync(control, parsed.GetRequiredValue(session), stop);
            Console.Write(await control.ExportSignedValuesAsync(id, stop));
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Key()
    {
        Argument<MeterKey> key = new("key")
        {
            Description = "The public key as PEM, hexadecimal or Base64, or a file that has it.",
            CustomParser = result => Demo.Cars.OptionValue.Parse(result, MeterKey.Load),
        };
        Option<DirectoryInfo?> data = new("--data")
        {
            Description = "Also store the key in the node of this data directory. Default: none.",
        };
        Command command = new("key", KeyHelp) { key, data };
        command.SetAction(async (parsed, stop) =>
        {
            MeterKey value = parsed.GetRequiredValue(key);
            if (parsed.GetValue(data) is { } directory)
            {
                using ControlClient control = ControlClient.Open(directory.FullName);
                await control.AddMeterKeyAsync(value.ToString(), stop);
            }

            Console.WriteLine(value.Hash);
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Argument<string> Session() => new("session")
    {
        Description = "The ID that 'company cdrs' shows, or at least its first 8 characters.",
    };
}
