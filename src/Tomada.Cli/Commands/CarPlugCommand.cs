using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada car plug</c>: the car of a driver whose page has a code.</summary>
internal static class CarPlugCommand
{
    private const int UsualKwh = 10;
    private const int UsualSocPermille = 300;

    public static Command Create()
    {
        Argument<EvseId> evse = new("evse")
        {
            Description = "The simulated charging point, as br-bbb/porto-1.",
            CustomParser = result => OptionValue.Parse(result, EvseId.Parse),
        };
        Argument<string> code = new("code")
        {
            Description = "The 20 letters and digits that the driver's page shows for it.",
            CustomParser = result => OptionValue.Parse(result, ReadCode),
        };
        Option<DirectoryInfo> data = new("--data")
        {
            Description = "A company's data directory: its node says what time it is.",
            Required = true,
        };
        Option<DirectoryInfo> cables = new("--cables")
        {
            Description = "Where this machine's simulated stations have their sockets.",
            Required = true,
        };
        Option<int> energy = new("--kwh")
        {
            Description = "How much the driver wants.",
            DefaultValueFactory = _ => UsualKwh,
        };
        Command command = new("plug", """
            Plugs a simulated car in at a simulated station, for a driver who reserved on his page,
            and charges. 'tomada play' prints the folders.

            Example: tomada car plug br-bbb/p-1 0123456789ABCDEFGHJK --data aratu --cables cables
            """)
        {
            evse, code, data, cables, energy,
        };
        command.SetAction(async (parsed, stop) =>
        {
            TypedPlug plug = new(
                parsed.GetRequiredValue(cables).FullName,
                await ClockAsync(parsed.GetRequiredValue(data).FullName, stop),
                new Progress());
            try
            {
                await plug.ChargeAsync(
                    parsed.GetRequiredValue(evse), parsed.GetRequiredValue(code),
                    CarLibrary.All[0], UsualSocPermille, parsed.GetValue(energy) * 1_000L, stop);
                return ExitCodes.Passed;
            }
            catch (DriveFailedException refused)
            {
                throw UserException.Failed(refused.Message);
            }
        });
        return command;
    }

    private static string ReadCode(string text) => PlugCode.TryParse(text, out string? code)
        ? code
        : throw new FormatException($"'{text}' is no code of 20 letters and digits.");

    private static async Task<LedgerClock> ClockAsync(string directory, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        StatusAnswer status = await control.StatusAsync(stop);
        LedgerClock clock = new(TimeProvider.System);
        clock.Set(Timestamp.Parse(status.LedgerNow), clock.WallNow, status.ClockFactor);
        return clock;
    }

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
                Console.WriteLine($"charged {CarText.Energy(charged.EnergyWh)}; the plug is out");
            }
        }
    }
}
