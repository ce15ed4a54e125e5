using System.CommandLine;
using Tomada.Cli.Audit;
using Tomada.Cli.Cards;
using Tomada.Cli.Doctor;
using Tomada.Cli.Help;
using Tomada.Cli.Import;
using Tomada.Cli.Ocpp;

namespace Tomada.Cli.Commands;

/// <summary>Every command of the program. The command reference is generated from it.</summary>
internal static class CommandTree
{
    private const string Help =
        """
        Tomada is an EV roaming network in which competing charging companies share one ledger.

        Example: tomada demo

        Exit codes: 0 success, 1 check failed or transaction rejected, 2 wrong usage, 3 bad file or
        configuration, 4 node unreachable, 5 disk full or failing, 70 bug, 130 interrupted.
        """;

    /// <summary>Builds the program with all of its commands.</summary>
    public static RootCommand Create() => Root([.. Definitions().Select(each => each.Create())]);

    /// <summary>
    /// Builds only the command that the words name, because defining all of them takes longer than
    /// most take to run. Words that name none get the whole program, for its help and errors.
    /// </summary>
    public static RootCommand CreateFor(string[] words) => words switch
    {
        ["--version" or VersionLines.Alias] => Root(),
        [HelpCommand.Word, var name, ..] when name != HelpCommand.Word && Find(name) is { } one =>
            Root(new HelpCommand(), one),
        [not HelpCommand.Word and var name, ..] when Find(name) is { } one => Root(one),
        _ => Create(),
    };

    /// <summary>Lists the shell's candidates for the last word, which may be incomplete.</summary>
    public static IEnumerable<string> Complete(string[] words) => words switch
    {
        [HelpCommand.Word, var next, ..] when !next.StartsWith('-') => Complete(words[1..]),
        [_, _, ..] => Completion.Candidates(CreateFor(words), words),
        _ => Completion.Candidates(Create(), words),
    };

    private static Command? Find(string name)
    {
        foreach (Definition each in Definitions())
        {
            if (each.Name == name)
            {
                return each.Create();
            }
        }

        return null;
    }

    private static RootCommand Root(params Command[] commands)
    {
        RootCommand program = new(Help);
        Array.ForEach(commands, program.Subcommands.Add);
        return HelpText.AddTo(VersionLines.AddTo(program));
    }

    private static Definition[] Definitions() =>
    [
        new("demo", DemoCommand.Create),
        new("play", PlayCommand.Create),
        new("start", StartCommand.Create),
        new("status", StatusCommand.Create),
        new("init", InitCommand.Create),
        new("node", NodeCommand.Create),
        new("network", NetworkCommand.Create),
        new("keys", KeysCommand.Create),
        new("doctor", DoctorCommand.Create),
        new("backup", Backup.BackupCommand.Create),
        new("recover", () => new Recovery.RecoverDataCommand()),
        new("restore", Backup.RestoreCommand.Create),
        new("standby", Backup.StandbyCommand.Create),
        new("promote", Backup.StandbyCommand.Promote),
        new("company", CompanyCommand.Create),
        new("device", DeviceCommand.Create),
        new("card", CardCommand.Create),
        new("staff", Staff.StaffCommand.Create),
        new("token", Staff.TokenCommand.Create),
        new("session", Sessions.SessionCommands.Create),
        new("broker", BrokerCommand.Create),
        new("rebuild", RebuildCommand.Create),
        new("station", StationCommand.Create),
        new("ocpp", OcppCommand.Create),
        new("ocpi", Ocpi.OcpiCommand.Create),
        new("meter", MeterCommand.Create),
        new("car", CarCommand.Create),
        new("cars", CarsCommand.Create),
        new("fleet", FleetCommand.Create),
        new("trip", TripCommand.Create),
        new("sim", LabCommand.Sim),
        new("audit", AuditCommand.Create),
        new("bench", LabCommand.Bench),
        new("price", PriceCommand.Create),
        new("plan", PlanCommand.Create),
        new("import", ImportCommand.Create),
        new("completion", Completion.Create),
        new(HelpCommand.Word, () => new HelpCommand()),
    ];

    private sealed record Definition(string Name, Func<Command> Create);
}
