using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>
/// The planning options that <c>tomada plan</c> and the car shell share.
/// </summary>
public sealed class PlanOptions
{
    private readonly Option<string[]> _via =
        Several("--via", "place", "Places to pass through, in order: names, IDs or LAT,LON.");

    private readonly Option<Timestamp?> _departure = new("--departure")
    {
        HelpName = "time",
        Description = "Departure time in UTC, such as 2026-11-23T14:00:00.000Z. Default: now.",
        CustomParser = result => OptionValue.Parse<Timestamp?>(result, x => Timestamp.Parse(x)),
    };

    private readonly Option<int?> _reserve =
        Percent("--reserve", "Lowest battery level on the way, in percent. A car that cannot keep "
            + "it is first led to the nearest charger. Default: 10.");

    private readonly Option<int?> _arrival =
        Percent("--arrival", "Lowest battery level on arrival, in percent. Default: --reserve.");

    private readonly Option<int?> _most =
        Percent("--charge-max", "Highest battery level to charge to, in percent. Default: 100.");

    private readonly Option<PlanObjective?> _objective = new("--objective")
    {
        Description = "What to optimize: fastest (default), cheapest, fewestStops or greenest.",
    };

    private readonly Option<string[]> _prefer =
        Several("--prefer", "company", "Operators to prefer, such as br-aaa.");

    private readonly Option<string[]> _avoid =
        Several("--avoid", "company", "Operators to avoid, such as br-ccc.");

    private readonly Option<string[]> _connectors = Several(
        "--connectors", "type", "Use only these connector types, such as IEC_62196_T2_COMBO.");

    private readonly Option<decimal?> _priceMax =
        Decimal("--price-max", "Highest total price, such as 150.00. Default: no limit.");

    private readonly Option<decimal?> _pricePerKwhMax = Decimal(
        "--price-per-kwh-max",
        "Highest price per kWh at any stop, all fees included. Default: none.");

    private readonly Option<Currency?> _currency = new("--currency")
    {
        Description = "Currency of the price limits, such as EUR. Default: that of the tariffs or "
            + "of the last plans.",
        CustomParser = result => OptionValue.Parse<Currency?>(result, x => Currency.Parse(x)),
    };

    private readonly Option<int?> _wait =
        new("--wait-max") { Description = "Longest wait for a stop, in minutes. Default: 120." };

    private readonly Option<int?> _payload =
        new("--payload") { Description = "Load in addition to the driver, in kg. Default: 150." };

    private readonly Option<int?> _temperature = new("--temperature")
    {
        Description = "Outside temperature in °C. Default: a cautious guess for place and month.",
    };

    private readonly Option<int?> _speed = new("--speed-max")
    {
        Description = "Your top speed in km/h, where the limit allows it. Default: 130.",
    };

    private readonly Option<int?> _battery = new("--battery")
    {
        HelpName = "kWh",
        Description = "Usable battery size in kWh, such as 51.5. Default: that of the car model.",
        CustomParser = result => OptionValue.Parse<int?>(result, text => BatteryWh(text)),
    };

    private readonly Option<int?> _plans =
        new("--plans") { Description = "Number of plans to return, 1 to 5. Default: 3." };

    public void AddTo(Command command)
    {
        Option[] all =
        [
            _via, _departure, _reserve, _arrival, _most, _objective, _prefer, _avoid, _connectors,
            _priceMax, _pricePerKwhMax, _currency, _wait, _payload, _temperature, _speed, _battery,
            _plans,
        ];
        foreach (Option each in all)
        {
            command.Options.Add(each);
        }
    }

    /// <summary>Returns the departure time; null means now.</summary>
    public Timestamp? Departure(ParseResult parsed) => parsed.GetValue(_departure);

    /// <summary>Builds the plan request.</summary>
    /// <param name="parsed">The command.</param>
    /// <param name="from">The id of the starting place.</param>
    /// <param name="to">The id of the destination.</param>
    /// <param name="startSocPermille">Charge at the start.</param>
    /// <param name="car">The car.</param>
    /// <param name="usual">The default currency of the price limits.</param>
    /// <param name="place">Resolves a value of --via to a place id.</param>
    public PlanRequest Read(
        ParseResult parsed,
        string from,
        string to,
        int startSocPermille,
        VehicleModel car,
        Currency usual,
        Func<string, string> place) => new(
            from,
            to,
            startSocPermille,
            CarClient.DescribeVehicle(car),
            parsed.GetValue(_departure),
            parsed.GetValue(_reserve),
            parsed.GetValue(_most),
            parsed.GetValue(_objective),
            Words(parsed, _avoid),
            parsed.GetValue(_via) is { Length: > 0 } vias
                ? [.. vias.SelectMany(Places).Select(each => new ViaBody(place(each)))]
                : null,
            parsed.GetValue(_arrival),
            Connectors: Words(parsed, _connectors),
            PreferCompanies: Words(parsed, _prefer),
            PriceMax: Price(parsed, _priceMax, usual),
            PricePerKwhMax: Price(parsed, _pricePerKwhMax, usual),
            PayloadKg: parsed.GetValue(_payload),
            TemperatureC: parsed.GetValue(_temperature),
            PlansMax: parsed.GetValue(_plans),
            WaitMaxMs: parsed.GetValue(_wait) * 60_000L,
            SpeedMaxKmh: parsed.GetValue(_speed),
            BatteryWh: parsed.GetValue(_battery));

    /// <summary>Creates an option for a battery level, such as 80 or 80%.</summary>
    public static Option<int?> Percent(string name, string what) => new(name)
    {
        Description = what,
        CustomParser = result => OptionValue.Parse<int?>(result, text => CarText.Permille(text)),
    };

    /// <summary>Creates an option for an amount of money, such as 2.19.</summary>
    public static Option<decimal?> Decimal(string name, string what) => new(name)
    {
        HelpName = "amount",
        Description = what,
        CustomParser = result => OptionValue.Parse<decimal?>(
            result,
            text => decimal.TryParse(
                text,
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out decimal value) && value <= 1_000_000
                ? value
                : throw new FormatException(
                    $"'{text}' is not an amount. Use 0 to 1000000, such as 2.19.")),
    };

    private static Option<string[]> Several(string name, string value, string what) => new(name)
    {
        HelpName = value,
        Description = what,
        AllowMultipleArgumentsPerToken = true,
    };

    /// <summary>Splits values at spaces and commas; null if there are none.</summary>
    private static ImmutableArray<string>? Words(ParseResult parsed, Option<string[]> option) =>
        parsed.GetValue(option) is { Length: > 0 } words
            ? [.. words.SelectMany(each => each.Split(','))]
            : null;

    /// <summary>Splits a list of places at its commas, except those inside LAT,LON.</summary>
    private static IEnumerable<string> Places(string list)
    {
        string[] parts = list.Split(',');
        for (int i = 0; i < parts.Length; i++)
        {
            bool isPosition = i + 1 < parts.Length && IsNumber(parts[i]) && IsNumber(parts[i + 1]);
            yield return isPosition ? $"{parts[i]},{parts[++i]}" : parts[i];
        }

        static bool IsNumber(string text) =>
            decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
    }

    private static int BatteryWh(string text) =>
        decimal.TryParse(
            text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal kwh)
        && kwh is >= 1 and <= RoutingLimits.BatteryMaxWh / 1_000
            ? (int)(kwh * 1_000)
            : throw new FormatException(
                $"'{text}' is not a battery size. Use 1 to {RoutingLimits.BatteryMaxWh / 1_000} "
                + "kWh, such as 51.5.");

    private Money? Price(ParseResult parsed, Option<decimal?> option, Currency usual)
    {
        Currency currency = parsed.GetValue(_currency) ?? usual;
        return parsed.GetValue(option) is { } most
            ? new Money(Minor(most, currency), currency)
            : null;
    }

    /// <summary>Converts an amount to minor units.</summary>
    public static long Minor(decimal amount, Currency currency) =>
        (long)decimal.Round(amount * currency.Exponent switch { 0 => 1, 2 => 100, _ => 1_000 });
}
