using System.CommandLine;
using Tomada.Cli.Audit;
using Tomada.Cli.Import;
using Tomada.Cli.Ocpp;

namespace Tomada.Cli.Commands;

/// <summary>Every command of the program. The documents are held against it too.</summary>
internal static class CommandTree
{
    public static RootCommand Create() => CommandExamples.AddTo(VersionLines.AddTo(new(
        """
        Tomada lets electric cars roam between charging companies that do not trust one another.

        Start with:  tomada demo          three companies, one trip, on this machine
                     tomada demo --once   the same, and exit when every criterion is measured
                     tomada play          the same companies with a fast clock, and a car to command

        Exit codes: 0 passed, 1 a check failed or a transaction was refused, 2 wrong usage,
        3 configuration or data directory, 4 unreachable, 5 disk full or failing, 130 interrupted.
        'tomada audit' ends with the class of what it found, 10 to 23: see its --help.
        """)
    {
        DemoCommand.Create(),
        PlayCommand.Create(),
        InitCommand.Create(),
        NodeCommand.Create(),
        NetworkCommand.Create(),
        KeysCommand.Create(),
        DoctorCommand.Create(),
        CompanyCommand.Create(),
        DeviceCommand.Create(),
        BrokerCommand.Create(),
        RebuildCommand.Create(),
        StationCommand.Create(),
        OcppCommand.Create(),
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
    }));
}
