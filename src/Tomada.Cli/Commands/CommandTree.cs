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
    public static RootCommand Create() => HelpText.AddTo(VersionLines.AddTo(new(
        """
        Tomada is an EV roaming network in which competing charging companies share one ledger.

        Example: tomada demo

        Exit codes: 0 success, 1 check failed or transaction rejected, 2 wrong usage, 3 bad file or
        configuration, 4 node unreachable, 5 disk full or failing, 70 bug, 130 interrupted.
        """)
    {
        DemoCommand.Create(),
        PlayCommand.Create(),
        StartCommand.Create(),
        InitCommand.Create(),
        NodeCommand.Create(),
        NetworkCommand.Create(),
        KeysCommand.Create(),
        DoctorCommand.Create(),
        Backup.BackupCommand.Create(),
        new Recovery.RecoverDataCommand(),
        Backup.RestoreCommand.Create(),
        Backup.StandbyCommand.Create(),
        Backup.StandbyCommand.Promote(),
        CompanyCommand.Create(),
        DeviceCommand.Create(),
        CardCommand.Create(),
        Staff.StaffCommand.Create(),
        Staff.TokenCommand.Create(),
        Sessions.SessionCommands.Create(),
        BrokerCommand.Create(),
        RebuildCommand.Create(),
        StationCommand.Create(),
        OcppCommand.Create(),
        Ocpi.OcpiCommand.Create(),
        MeterCommand.Create(),
        CarCommand.Create(),
        CarsCommand.Create(),
        FleetCommand.Create(),
        TripCommand.Create(),
        LabCommand.Sim(),
        AuditCommand.Create(),
        LabCommand.Bench(),
        PriceCommand.Create(),
        PlanCommand.Create(),
        ImportCommand.Create(),
        Completion.Create(),
    }));
}
