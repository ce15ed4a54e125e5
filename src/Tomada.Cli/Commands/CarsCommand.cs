using System.CommandLine;
using System.Globalization;
using Spectre.Console;
using Tomada.Cli.Import;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Routing;
using Table = Spectre.Console.Table;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada cars</c>: the car models that the planner knows.</summary>
internal static class CarsCommand
{
    private const int SpeedKmh = 110;

    /// <summary>A plug that no car here fills.</summary>
    private const int StrongW = 400_000;

    public static Command Create()
    {
        Argument<string?> car = new("car")
        {
            Description = "Shows this one: its id, or a JSON file with a model.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Option<FileInfo?> file = new("--out")
        {
            Description = "Writes that model as JSON: to change it, for 'tomada plan --car FILE', "
                + "or as 'vehicle' of a car's configuration.",
        };
        Command command = new(
            "cars", "Lists the car models that the planner knows, or shows one with its source.")
        {
            car, file,
        };
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(car) is not { } named)
            {
                Require(parsed.GetValue(file) is null, "--out: say which car");
                AnsiConsole.Write(List());
                return ExitCodes.Passed;
            }

            VehicleModel model = CarLibrary.Find("car", named);
            Show(model);
            if (parsed.GetValue(file) is { } target)
            {
                ImportCommand.Write(target, VehicleModel.Codec.EncodeJson(model));
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static void Require(bool isSo, string otherwise)
    {
        if (!isSo)
        {
            throw new UserException(ExitCodes.Usage, otherwise);
        }
    }

    private static Table List()
    {
        Table table = CarTables.New("id", "kWh", "km", "DC kW", "10-80 %", "AC kW");
        foreach (VehicleModel car in CarLibrary.All)
        {
            table.AddRow(
                car.Id,
                Kilo(car.BatteryWh),
                $"{RangeKm(car)}",
                Kilo(car.DcCurve.Max(each => each.PowerW)),
                $"{Minutes(car, 100, 800)} min",
                Kilo(car.AcPowerMaxW));
        }

        return table.Caption(
            $"km at a steady {SpeedKmh} km/h; 'cars ID' shows one",
            new Style(Color.Grey));
    }

    private static void Show(VehicleModel car)
    {
        AnsiConsole.WriteLine($"{car.Name} ({car.Id})");
        AnsiConsole.WriteLine($"battery      {Kilo(car.BatteryWh)} kWh usable, {RangeKm(car)} km "
            + $"at a steady {SpeedKmh} km/h");
        AnsiConsole.WriteLine("consumption  " + string.Join(", ", ((int[])[60, 90, 110, 130])
            .Select(kmh => string.Create(
                CultureInfo.InvariantCulture, $"{car.EnergyWh(1_000, kmh):0} Wh/km at {kmh}"))));
        AnsiConsole.WriteLine("plugs        " + string.Join(
            ", ", car.Connectors.Select(ConnectorStandards.OcpiName))
            + $"; {Kilo(car.AcPowerMaxW)} kW AC");
        AnsiConsole.WriteLine("DC           " + string.Join(", ", car.DcCurve.Select(each =>
            $"{CarText.Percent(each.SocPermille)} {Kilo(each.PowerW)} kW"))
            + $"; 10 to 80 % in {Minutes(car, 100, 800)} min");
        AnsiConsole.WriteLine($"source       {car.Source ?? "not said"}");
    }

    private static string Kilo(int value) =>
        (value / 1_000m).ToString("0.#", CultureInfo.InvariantCulture);

    private static int RangeKm(VehicleModel car) =>
        (int)(car.BatteryWh / car.EnergyWh(1_000, SpeedKmh));

    private static int Minutes(VehicleModel car, int fromPermille, int toPermille) =>
        (int)Math.Round(car.ChargingTime(
            car.WhAt(fromPermille), car.WhAt(toPermille), PowerType.Dc, StrongW).TotalMinutes);
}
