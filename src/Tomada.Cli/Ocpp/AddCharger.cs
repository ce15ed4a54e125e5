using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary><c>tomada ocpp add</c>: what a charger's own web page needs, printed once.</summary>
internal static class AddCharger
{
    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> charger = new("charger")
        {
            Description = $"What the charger calls itself; 1 to {ChargerConfig.IdMax} characters.",
        };
        Option<string[]> evses = new("--evse")
        {
            Description = "What it has on the ledger, in the order of its plugs: COMPANY/EVSE, or "
                + "COMPANY/EVSE=1,2 for plugs of which one can charge at a time. Repeat it.",
            Required = true,
        };
        Option<bool> open = new("--no-password")
        {
            Description =
                "For a charger that can show none, where nobody else reaches the gateway.",
        };
        Option<bool> kiloWattHours = new("--meter-kwh")
        {
            Description = "Its meter says Wh and means kWh.",
        };
        Option<bool> keep = new("--keep-password")
        {
            Description = "Changes the rest of a charger that was added before.",
        };
        Command command = new(
            "add", "Lets a charger in, and prints its address and password once. Again: a new one.")
        {
            data, charger, evses, open, kiloWattHours, keep,
        };
        command.SetAction(async (parsed, stop) =>
        {
            AddChargerRequest request = new(
                parsed.GetRequiredValue(charger), parsed.GetRequiredValue(evses),
                parsed.GetValue(open), parsed.GetValue(kiloWattHours), parsed.GetValue(keep));
            // Report usage errors even when the node is not running.
            GatewayFile.DeviceIdOf(request.Charger);
            EvseMapping.Parse(request.Evses);
            using ControlClient control =
                ControlClient.Open(parsed.GetRequiredValue(data).FullName);
            ChargerAccessAnswer access = await control.AddChargerAsync(request, stop);
            Console.WriteLine($"Address   {access.Address}");
            Console.WriteLine($"Name      {access.Name}");
            Console.WriteLine($"Password  {access.Password
                ?? (parsed.GetValue(keep) ? "as before" : "none")}");
            return ExitCodes.Passed;
        });
        return command;
    }
}
