using System.CommandLine;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada car plug</c>: charges with a code from the driver app.</summary>
internal static class CarPlugCommand
{
    private const int DefaultKwh = 10;

    public static Command Create()
    {
        Argument<EvseId> evse = new("evse")
        {
            Description = "The simulated EVSE, such as br-bbb/porto-1.",
            CustomParser = result => OptionValue.Parse(result, EvseId.Parse),
        };
        Argument<string> code = new("code")
        {
            Description = "The code of 20 letters and digits that the driver app shows.",
            CustomParser = result => OptionValue.Parse(result, ReadCode),
        };
        Option<DirectoryInfo> data = new("--data")
        {
            Description = "The data directory of any running node, for the ledger clock.",
            Required = true,
        };
        Option<DirectoryInfo> cables = new("--cables")
        {
            Description = "The directory with the cable sockets of the simulated stations.",
            Required = true,
        };
        Option<int> energy = new("--kwh")
        {
            Description = "Energy to charge, in kWh.",
            DefaultValueFactory = _ => DefaultKwh,
        };
        Command command = new("plug", """
            Charge a simulated car with a code from the driver app.

            Use this after you reserve a simulated charging station in the driver app.
            'tomada play' prints the values for --data and --cables.

            Example: tomada car plug br-bbb/p-1 0123456789ABCDEFGHJK --data aratu --cables cables
            """)
        {
            evse, code, data, cables, energy,
        };
        command.SetAction(async (parsed, stop) =>
        {
            await CodePlug.ChargeAsync(
                parsed.GetRequiredValue(data).FullName,
                parsed.GetRequiredValue(cables).FullName,
                (parsed.GetRequiredValue(evse), parsed.GetRequiredValue(code)),
                parsed.GetValue(energy) * 1_000L,
                new Progress(),
                stop);
            return ExitCodes.Passed;
        });
        return command;
    }

    private static string ReadCode(string text) => PlugCode.TryParse(text, out string? code)
        ? code
        : throw new FormatException(
            $"'{text}' is not a plug code. Copy the 20 letters and digits from the driver app.");

    private sealed class Progress : IProgress<CarEvent>
    {
        public void Report(CarEvent value)
        {
            if (value is CarEvent.Charging charging)
            {
                Console.WriteLine(
                    $"{CarText.Energy(charging.EnergyWh)}, {charging.PowerW / 1_000} kW");
            }
            else if (value is CarEvent.Charged charged)
            {
                Console.WriteLine($"Charged {CarText.Energy(charged.EnergyWh)} and unplugged.");
            }
        }
    }
}
