using System.CommandLine;
using System.Globalization;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Import;
using Tomada.Ledger;
using Tomada.Routing;
using Table = Spectre.Console.Table;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada cars</c>: the car models that the planner knows.</summary>
internal static class CarsCommand
{
    private const string Help =
        """
        List the planner's car models, or show one.

        To plan with your own car, write a model to a file with --out, edit it, and pass it to
        'tomada plan --car'. It also fits the 'vehicle' field of a car client's configuration.

        Examples:
          tomada cars
          tomada cars byd-dolphin --out car.json
        """;

    private const int SpeedKmh = 110;

    /// <summary>More power than any listed car accepts.</summary>
    private const int StrongW = 400_000;

    public static Command Create()
    {
        Argument<string?> car = new("car")
        {
            Description = "The model to show: its ID, or a JSON file. Default: list all models.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        Option<FileInfo?> file = new("--out")
        {
            Description = "Also write the model to this file as JSON.",
        };
        Command command = new("cars", Help) { car, file };
        command.SetAction(parsed =>
        {
            if (parsed.GetValue(car) is not { } named)
            {
                if (parsed.GetValue(file) is not null)
                {
                    throw UserException.Usage(
                        "--out needs a car, as in 'tomada cars byd-dolphin --out car.json'.");
                }

                AnsiConsole.Write(List());
                return ExitCodes.Passed;
            }

            VehicleModel model = CarLibrary.Find("car", named);
            Show(model);
            if (parsed.GetValue(file) is { } target)
            {
                OutputFile.Write(target.FullName, VehicleModel.Codec.EncodeJson(model));
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static Table List()
    {
        Table table = CarTables.New("id", "kWh", "range km", "DC kW", "10-80 %", "AC kW");
        foreach (VehicleModel car in VehicleModels.All)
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
            $"Range at a steady {SpeedKmh} km/h. Details: tomada cars ID",
            new Style(Color.Grey));
    }

    private static void Show(VehicleModel car)
    {
        IEnumerable<string> consumption = ((int[])[60, 90, 110, 130]).Select(kmh => string.Create(
            CultureInfo.InvariantCulture, $"{car.EnergyWh(1_000, kmh):0} Wh/km at {kmh} km/h"));
        IEnumerable<string> curve = car.DcCurve.Select(each => string.Create(
            CultureInfo.InvariantCulture, $"{Kilo(each.PowerW)} kW at {each.SocPermille / 10m}%"));
        Console.WriteLine($"{car.Name} ({car.Id})");
        ShowField("battery", $"{Kilo(car.BatteryWh)} kWh usable");
        ShowField("range", $"{RangeKm(car)} km at a steady {SpeedKmh} km/h");
        ShowField("consumption", string.Join(", ", consumption));
        ShowField(
            "connectors", string.Join(", ", car.Connectors.Select(ConnectorStandards.OcpiName)));
        ShowField("AC charging", $"{Kilo(car.AcPowerMaxW)} kW");
        ShowField("DC charging", $"10 to 80 % in {Minutes(car, 100, 800)} min");
        ShowField("DC curve", string.Join(", ", curve));
        ShowField("source", car.Source ?? "unknown");
    }

    private static void ShowField(string label, string value)
    {
        const int LabelWidth = 13;
        IEnumerable<string> lines = TextLayout.Wrap(value, TextLayout.Columns - LabelWidth);
        Console.WriteLine($"{label,-LabelWidth}{string.Join($"\n{"",LabelWidth}", lines)}");
    }

    private static string Kilo(int value) =>
        (value / 1_000m).ToString("0.#", CultureInfo.InvariantCulture);

    private static int RangeKm(VehicleModel car) =>
        (int)(car.BatteryWh / car.EnergyWh(1_000, SpeedKmh));

    private static int Minutes(VehicleModel car, int fromPermille, int toPermille) =>
        (int)Math.Round(car.ChargingTime(
            car.WhAt(fromPermille), car.WhAt(toPermille), PowerType.Dc, StrongW).TotalMinutes);
}
