using System.CommandLine;
using Spectre.Console;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Hosting;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada device</c>: manages the credentials of cars and stations.</summary>
internal static class DeviceCommand
{
    private const string EnrolHelp =
        """
        Create a credential for a car or charging station.

        Prints the device's new secret. The secret cannot be shown again, and it replaces any
        credential that the device had.

        Examples:
          tomada device enrol --data aratu car/ana
          tomada device enrol --data aratu station/posto-1 --token
        """;

    private const string RevokeHelp =
        """
        Disconnect a device and revoke all its credentials.

        Revoking a car also blocks its driver's cards.

        Example: tomada device revoke --data aratu station/posto-1
        """;

    private const string EraseHelp =
        """
        Erase the node's personal data about a revoked car.

        Overwrites the driver's name and cards, the car's messages, and the records that link it to
        its trips. Revoke the car first, and wait until its trips have ended. The trips stay on the
        ledger under pseudonyms.

        Example: tomada device erase --data aratu car/ana
        """;

    private const string ListHelp =
        """
        List the enrolled devices and their credential types.

        Example: tomada device list --data aratu
        """;

    private const string AuthorityHelp =
        """
        Print the CA certificate that devices use to verify the broker.

        The certificate is in PEM format.

        Example: tomada device authority --data aratu > authority.pem
        """;

    private const string ResetKeysHelp =
        """
        Replace lost device keys, and remove every device's credential.

        A node does not start if keys/devices or keys/device-authority.pem is missing while devices
        are enrolled. Run this command on the stopped node only if no backup has the missing file.
        A car with earlier trips then needs 'tomada device enrol --same-driver'.

        Example: tomada device reset-keys --data aratu
        """;

    public static Command Create() => new("device", "Enroll and revoke cars and charging stations.")
    {
        Enrol(),
        Change("revoke", RevokeHelp, "Revoked",
            (control, kind, id, stop) => control.RevokeAsync(kind, id, stop)),
        Change("erase", EraseHelp, "Erased",
            (control, kind, id, stop) => control.EraseAsync(kind, id, stop)),
        List(),
        Authority(),
        ResetKeys(),
    };

    public static Option<bool> SameDriver() => new("--same-driver")
    {
        Description = "Confirm that a revoked car goes to the person who made its earlier trips.",
    };

    private static Command ResetKeys()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("reset-keys", ResetKeysHelp) { data };
        command.SetAction(parsed =>
        {
            IReadOnlyCollection<string> devices =
                DeviceKeyReset.Run(parsed.GetRequiredValue(data).FullName);
            Console.WriteLine(
                "Created the missing keys. Start the node, then enroll "
                + $"{Display.Count(devices.Count, "device")} again:");
            foreach (string device in devices)
            {
                Console.WriteLine($"  {device}");
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Enrol()
    {
        Option<bool> token = new("--token")
        {
            Description = "Print a one-time token instead of a secret. Within a day, the device "
                + "exchanges it for its own credential.",
        };
        (Option<DirectoryInfo> data, Argument<string> device) = Common();
        Option<bool> sameDriver = SameDriver();
        Command command = new("enrol", EnrolHelp) { data, device, token, sameDriver };
        command.Aliases.Add("enroll");
        command.SetAction(async (parsed, stop) =>
        {
            (string kind, string id) = Device(parsed.GetRequiredValue(device));
            using ControlClient control = parsed.OpenControl(data);
            EnrollDeviceRequest request = new(kind, id, parsed.GetValue(sameDriver));
            EnrolAnswer answer = parsed.GetValue(token)
                ? await control.TokenAsync(request, stop)
                : await control.EnrolAsync(request, stop);
            Console.WriteLine(answer.Secret);
            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Builds a command that changes one device and confirms it.</summary>
    private static Command Change(
        string name, string help, string done,
        Func<ControlClient, string, string, CancellationToken, Task> change)
    {
        (Option<DirectoryInfo> data, Argument<string> device) = Common();
        Command command = new(name, help) { data, device };
        command.SetAction(async (parsed, stop) =>
        {
            (string kind, string id) = Device(parsed.GetRequiredValue(device));
            using ControlClient control = parsed.OpenControl(data);
            await change(control, kind, id, stop);
            Console.WriteLine($"{done} {kind}/{id}.");
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command List()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("list", ListHelp) { data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            Table table = new Table().AddColumns("device", "credential", "expires")
                .Border(TableBorder.None);
            foreach (DeviceAnswer each in await control.DevicesAsync(stop))
            {
                string expires =
                    each.Until is { } until ? Display.Time(Timestamp.Parse(until)) : "";
                table.AddRow($"{each.Kind}/{each.Id}", each.Credential, expires);
            }

            AnsiConsole.Write(table);
            return ExitCodes.Passed;
        });
        return command;
    }

    private static Command Authority()
    {
        Option<DirectoryInfo> data = Options.Data();
        Command command = new("authority", AuthorityHelp) { data };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            Console.WriteLine(await control.AuthorityAsync(stop));
            return ExitCodes.Passed;
        });
        return command;
    }

    private static (Option<DirectoryInfo> Data, Argument<string> Device) Common() =>
        (Options.Data(), new Argument<string>("device")
        {
            Description = "car/ID or station/ID. The ID has 1 to 40 characters of a-z, 0-9 and "
                + "'-'.",
        });

    private static (string Kind, string Id) Device(string given)
    {
        string[] parts = given.Split('/');
        return parts.Length == 2 && DeviceAddress.TryParseKind(parts[0], out _)
            && IdRules.IsName(parts[1])
            ? (parts[0], parts[1])
            : throw UserException.Usage(
                $"'{given}' is not a device. Use car/ID or station/ID, where ID "
                    + $"has {IdRules.NameAllowed}.");
    }
}
