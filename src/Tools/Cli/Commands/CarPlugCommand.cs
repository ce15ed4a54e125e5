using System.CommandLine;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada car plug</c> and <c>tap</c>: charge with a plug code or a card.</summary>
internal static class CarPlugCommand
{
    private const int DefaultKwh = 10;

    public static Command Create() => Create(
        new Command("plug", """
            Plug a simulated car in, for a charge from the driver app.

            Use this after you tap Start in the driver app, or give the code of a reservation.
            'tomada play' prints the values for --data and --cables.

            Example: tomada car plug br-bbb/p-1 0123456789ABCDEFGHJK --data aratu --cables cables
            """),
        new Argument<string>("code")
        {
            Description = "The reservation's 20-character code. Default: use the app's Start.",
            Arity = ArgumentArity.ZeroOrOne,
            CustomParser = result => OptionValue.Parse(result, ReadCode),
        },
        (evse, code) => new Presented(evse, Code: code));

    public static Command CreateTap() => Create(
        new Command("tap", """
            Present a card at a simulated station, and charge a simulated car.

            The card opens its holder's reservation if one is due. Otherwise the session is ad hoc.
            'tomada play' prints the values for --data and --cables.

            Example: tomada car tap br-bbb/p-1 04A2B3C4D5E680 --data aratu --cables cables
            """),
        new Argument<string>("card")
        {
            Description = "The id that a card reader reports, such as 04A2B3C4D5E680.",
            CustomParser = result => OptionValue.Parse(result, ReadCard),
        },
        (evse, card) => new Presented(evse, Card: card));

    private static Command Create(
        Command command, Argument<string> shown, Func<EvseId, string?, Presented> present)
    {
        Argument<EvseId> evse = new("evse")
        {
            Description = "The simulated EVSE, such as br-bbb/porto-1.",
            CustomParser = result => OptionValue.Parse(result, EvseId.Parse),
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
        Option<decimal> energy = new("--kwh")
        {
            Description = "Energy to charge, in kWh.",
            DefaultValueFactory = _ => DefaultKwh,
            CustomParser = result => OptionValue.Parse(result, CarText.Kwh),
            HelpName = "N",
        };
        command.Add(evse);
        command.Add(shown);
        command.Add(data);
        command.Add(cables);
        command.Add(energy);
        command.SetAction(async (parsed, stop) =>
        {
            await CodePlug.ChargeAsync(
                parsed.GetRequiredValue(data).FullName,
                parsed.GetRequiredValue(cables).FullName,
                present(parsed.GetRequiredValue(evse), parsed.GetValue(shown)),
                (long)(parsed.GetValue(energy) * 1_000),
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

    private static string ReadCard(string text) => text.Length is > 0 and <= DeviceLimits.CardMax
        ? text
        : throw new FormatException(
            $"The card id has {text.Length} characters. Use 1 to {DeviceLimits.CardMax}.");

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
