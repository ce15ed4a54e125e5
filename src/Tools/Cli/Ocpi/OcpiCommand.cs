using System.CommandLine;

namespace Tomada.Cli.Ocpi;

/// <summary>Defines <c>tomada ocpi</c>.</summary>
internal static class OcpiCommand
{
    public static Command Create() => new("ocpi", "Connect your existing backend by OCPI.")
    {
        ConnectionCommands.Add(),
        ConnectionOutput.List(),
        CheckConnection.Create(),
        ConnectionCommands.Set(),
        PartnerTaxCommand.Create(),
        ConnectionOutput.Trace(),
        ProblemCommands.Problems(),
        ProblemCommands.Resolve(),
        ConnectionCommands.Renew(),
        ConnectionCommands.Listen(),
        ConnectionCommands.Remove(),
        SimulateBackend.Create(),
    };
}
