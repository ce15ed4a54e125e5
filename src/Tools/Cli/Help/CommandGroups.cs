using System.CommandLine;

namespace Tomada.Cli.Help;

/// <summary>A heading in a list of commands.</summary>
internal sealed record CommandGroup(string Title, IReadOnlyList<Command> Commands);

/// <summary>Groups long lists of commands by the role of the person who uses them.</summary>
internal static class CommandGroups
{
    /// <summary>The heading of the commands that no group names.</summary>
    public const string Rest = "Commands";

    private static readonly Dictionary<string, (string Title, string Names)[]> s_groups = new()
    {
        ["tomada"] =
        [
            ("Get started", "demo start status doctor help"),
            ("Operate a node",
                "init node network keys backup recover restore standby promote staff "
                + "token rebuild broker completion"),
            ("Run a charging business", "company ocpi ocpp device card meter session import price"),
            ("Simulate and inspect (sim and bench need the source)",
                "play car cars plan station fleet trip audit sim bench"),
        ],
        ["tomada ocpp"] =
        [
            ("Connect stations", "key add list remove trace simulate"),
            ("Operate a station", "start stop unlock reset set-availability free-charging"),
            ("Maintain a station", "get-config set-config update-firmware get-diagnostics send"),
            ("Share power", "set-power-limit power-limits remove-power-limit"),
        ],
        ["tomada company"] =
        [
            ("Staff and devices", "open add-device"),
            ("Locations, tariffs and EVSEs",
                "sample put-location put-tariff put-ocpi-tariff put-evse publish list show "
                + "set-availability free-evse withdraw-evse retire"),
            ("Settlement",
                "money journal cdrs statement reconcile invoices close-period set-credit-limit"),
            ("Payments",
                "payments bank report-payment confirm-payment deny-payment vote-payment "
                + "withdraw-payment-report vote-write-off"),
            ("Disputes",
                "accept-cdr dispute-cdr withdraw-dispute credit-cdr uphold-cdr vote-dispute "
                + "seal-evidence open-evidence"),
            ("Network rules", "set-rules"),
        ],
    };

    /// <summary>Lists the visible subcommands of a command, each under one heading.</summary>
    public static IEnumerable<CommandGroup> Of(Command command)
    {
        List<Command> rest = [.. command.Subcommands.Where(each => !each.Hidden)];
        foreach ((string title, string names) in
            s_groups.GetValueOrDefault(HelpText.PathOf(command), []))
        {
            Command[] found =
                [.. names.Split(' ').SelectMany(name => rest.Where(each => each.Name == name))];
            rest.RemoveAll(found.Contains);
            if (found.Length > 0)
            {
                yield return new CommandGroup(title, found);
            }
        }

        if (rest.Count > 0)
        {
            yield return new CommandGroup(Rest, rest);
        }
    }
}
