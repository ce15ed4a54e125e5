using System.Collections.Immutable;
using System.Globalization;
using Tomada.DeviceApi;

namespace Tomada.Demo.Cars;

/// <summary>The facts that <c>expect</c> and <c>wait</c> compare.</summary>
internal sealed class CarFacts(CarShell shell)
{
    public const string Operators = "=, !=, <, <=, >, >=";

    private static readonly string[] s_operators = ["=", "!=", "<", "<=", ">", ">="];

    private static readonly (string Name, string What, Func<CarShell, string> Look)[] s_facts =
    [
        ("online", "yes or no", shell => shell.Car.IsConnected ? "yes" : "no"),
        ("soc", "battery level in percent", shell => Number(shell.Car.SocPermille / 10m)),
        ("place", "where the last drive ended", shell => shell.Car.Place ?? ""),
        ("plans", "number of plans last received", shell => Number(shell.Plans.Length)),
        ("stops", "number of stops in the best plan", shell => Number(
            shell.Plans.IsEmpty ? 0 : shell.Plans[0].Stops.Length)),
        ("owners", "number of operators in the best plan", shell => Number(
            shell.Plans.IsEmpty
                ? 0
                : shell.Plans[0].Stops.Select(stop => stop.Evse.Company).Distinct().Count())),
        ("instead", "whether 'take' has something to reserve: yes or no", shell =>
            shell.Instead is null && shell.Trips.Broken is not { Alternatives.IsEmpty: false }
                ? "no"
                : "yes"),
        ("state", "state of the trip, such as CONFIRMED", StateOf),
        ("fulfilled", "number of stops at which the car charged", shell => Number(
            LegsOf(shell).Count(leg => leg == "FULFILLED"))),
        ("receipts", "number of saved receipts", shell => Number(
            shell.Car.Receipts.Files().Count)),
    ];

    /// <summary>Describes the facts for the help.</summary>
    public static string Summary =>
        string.Join("; ", s_facts.Select(each => $"{each.Name} ({each.What})"));

    /// <summary>Facts that only the company knows.</summary>
    public static bool IsRemote(string name) => name is "state" or "fulfilled";

    /// <summary>Returns null if the comparison holds, and otherwise the actual value.</summary>
    /// <exception cref="FormatException">There is no such fact or operator.</exception>
    public string? WhyNot(string name, string comparison, string value)
    {
        Func<CarShell, string> look =
            Array.Find(s_facts, each => each.Name == name).Look
            ?? throw new FormatException(
                $"Unknown fact '{name}'. Use one of: "
                + $"{string.Join(", ", s_facts.Select(each => each.Name))}.");
        if (!s_operators.Contains(comparison))
        {
            throw new FormatException($"Unknown operator '{comparison}'. Use one of: {Operators}");
        }

        string seen = look(shell);
        return Holds(seen, comparison, value.TrimEnd('%'))
            ? null
            : $"{name} is '{seen}', expected {comparison} {value}";
    }

    private static bool Holds(string seen, string comparison, string value)
    {
        bool isNumber = decimal.TryParse(
            seen, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal left)
            & decimal.TryParse(
                value, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal right);
        int order = isNumber
            ? left.CompareTo(right)
            : string.Compare(seen, value, StringComparison.OrdinalIgnoreCase);
        return comparison switch
        {
            "=" => order == 0,
            "!=" => order != 0,
            "<" => order < 0,
            "<=" => order <= 0,
            ">" => order > 0,
            _ => order >= 0,
        };
    }

    private static string Number(decimal value) => value.ToString(CultureInfo.InvariantCulture);

    private static string StateOf(CarShell shell) =>
        Find(shell) is { } trip ? CarText.State(trip.State) : "";

    private static ImmutableArray<string> LegsOf(CarShell shell) =>
        Find(shell) is { } trip ? trip.Legs : [];

    private static ReservationBody? Find(CarShell shell) =>
        shell.Trip is { } trip ? shell.Trips.Find(trip) : null;
}
