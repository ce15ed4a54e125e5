using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Cli.Cards;
using Tomada.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Cli.Staff;

/// <summary>The options and output that the staff and token commands share.</summary>
internal static class StaffOptions
{
    public const string RolesHelp =
        """
        Roles:
          look     Read the company's data. Every other role includes it.
          operate  Change charging stations, tariffs, devices and cards.
          money    Handle periods, payments, disputes and credit limits.
          govern   Vote on members, their keys and the network's rules.
          admin    Manage accounts and API tokens with any role, and read the audit log.
        """;

    public static Argument<string> Name(string description) =>
        new("name") { Description = description };

    public static Option<string[]> Roles(string whenOmitted)
    {
        Option<string[]> role = new("--role")
        {
            Description = $"A role to grant. Repeat the option for several roles. {whenOmitted}",
            Arity = ArgumentArity.OneOrMore,
        };
        return role.AcceptOnlyFromAmong(StaffRoles.All.Names());
    }

    /// <summary>Adds --data to a command, and an action that calls the running node.</summary>
    public static Command Calling(
        this Command command, Func<StaffClient, ParseResult, CancellationToken, Task> run)
    {
        Option<DirectoryInfo> data = Options.Data();
        command.Options.Insert(0, data);
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            await run(new StaffClient(control), parsed, stop);
            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Creates a command that prints a table, or JSON with --json.</summary>
    public static Command Listing<T>(
        this Command command, Func<StaffClient, CancellationToken, Task<T[]>> read,
        JsonTypeInfo<T[]> type, string[] header, Func<T, string[]> row, string whenEmpty)
    {
        Option<bool> json = CardOutput.Json();
        command.Add(json);
        return command.Calling(async (staff, parsed, stop) =>
        {
            T[] all = await read(staff, stop);
            if (parsed.GetValue(json))
            {
                Console.WriteLine(JsonSerializer.Serialize(all, type));
            }
            else if (all.Length == 0)
            {
                Console.WriteLine(whenEmpty);
            }
            else
            {
                CardOutput.WriteTable(header, all.Select(row));
            }
        });
    }

    public static string TimeOrNever(DateTimeOffset? time) =>
        time is { } known ? Display.Time(known) : "never";
}
