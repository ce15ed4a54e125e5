using System.CommandLine;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines the <c>tomada ocpp</c> commands that operate a charging station.</summary>
internal static class OrderCharger
{
    private const string ResetHelp =
        """
        Restart a charging station.

        The command fails while a car is charging, unless you add --force.

        Example: tomada ocpp reset --data aratu ALP-0012
        """;

    private const string UnlockHelp =
        """
        Unlock a connector whose cable is stuck.

        The command fails while a car is charging at that connector, unless you add --force.

        Example: tomada ocpp unlock --data aratu ALP-0012 --plug 2
        """;

    private const string StartHelp =
        """
        Start a session for a card, or free of charge.

        A card is authorized and billed as if the driver had tapped it. A free session is recorded
        too, but not billed.

        Example: tomada ocpp start --data aratu ALP-0012 --plug 1 --free
        """;

    private const string StopHelp =
        """
        Stop the session at a connector.

        The energy that has been delivered is billed as usual.

        Example: tomada ocpp stop --data aratu ALP-0012 --plug 1
        """;

    private const string AvailabilityHelp =
        """
        Make a station or connector operative or inoperative.

        A charging car finishes first, and the response is then Scheduled. The setting stays until
        you change it. An EVSE that is inoperative on the ledger stays inoperative.

        Example: tomada ocpp set-availability --data aratu ALP-0012 inoperative --plug 2
        """;

    private const string FreeHelp =
        """
        Switch free charging for unknown cards on or off.

        Free sessions are recorded but not billed. The change applies within a second, and the
        station stays connected.

        Example: tomada ocpp free-charging --data aratu ALP-0012 on
        """;

    public static Command[] Create() => [Reset(), Unlock(), Start(), Stop(), Switch(), Free()];

    private static Command Reset()
    {
        Option<bool> force = ChargerCommand.Force();
        return ChargerCommand.Order("reset", ResetHelp, [force], call =>
            call.Control.ResetAsync(new(call.Charger, call.Parsed.GetValue(force)), call.Stop));
    }

    private static Command Unlock()
    {
        Option<bool> force = ChargerCommand.Force();
        Option<int> plug = Plug();
        return ChargerCommand.Order("unlock", UnlockHelp, [force, plug], call =>
            call.Control.UnlockAsync(
                new(call.Charger, call.Parsed.GetValue(plug), call.Parsed.GetValue(force)),
                call.Stop));
    }

    private static Command Start()
    {
        Option<int> plug = Plug();
        Option<string?> card = new("--card")
        {
            HelpName = "id",
            Description = "The ID of the card whose holder pays.",
        };
        Option<bool> free = new("--free") { Description = "Bill nobody for the session." };
        return ChargerCommand.Order("start", StartHelp, [plug, card, free], call =>
            call.Control.StartAsync(
                new(call.Charger, call.Parsed.GetValue(plug), call.Parsed.GetValue(card),
                    call.Parsed.GetValue(free)),
                call.Stop));
    }

    private static Command Stop()
    {
        Option<int> plug = Plug();
        return ChargerCommand.Order("stop", StopHelp, [plug], call =>
            call.Control.StopAsync(new(call.Charger, call.Parsed.GetValue(plug)), call.Stop));
    }

    private static Command Switch()
    {
        Argument<string> state = new Argument<string>("state")
        {
            Description = "The new availability.",
        }.AcceptOnlyFromAmong("operative", "inoperative");
        Option<int?> plug = new("--plug")
        {
            Description = "The station's number for the connector. Default: all connectors.",
        };
        return ChargerCommand.Order("set-availability", AvailabilityHelp, [state, plug], call =>
            call.Control.SetAvailabilityAsync(
                new(call.Charger, call.Parsed.GetValue(state) == "operative",
                    call.Parsed.GetValue(plug)),
                call.Stop));
    }

    private static Command Free()
    {
        Argument<string> state = new Argument<string>("state")
        {
            Description = "Whether unknown cards charge for free.",
        }.AcceptOnlyFromAmong("on", "off");
        return ChargerCommand.Order("free-charging", FreeHelp, [state], call =>
            call.Control.SetFreeChargingAsync(
                new(call.Charger, call.Parsed.GetValue(state) == "on"), call.Stop));
    }

    private static Option<int> Plug() => new("--plug")
    {
        Description = "The station's number for the connector.",
        DefaultValueFactory = _ => 1,
    };
}
