using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Spectre.Console;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary>
/// <c>tomada trip journey</c>: lists the stops of one of the company's cars.
/// </summary>
internal static class JourneyCommand
{
    private const int LastMax = 100;

    public static Command Create()
    {
        Argument<string> car = new("car") { Description = "The id of one of the company's cars." };
        Option<DirectoryInfo> data = Options.Data();
        Option<int> last = Ranges.Between(1, LastMax, new Option<int>("--last")
        {
            Description = $"Number of trips to show, newest first; 1 to {LastMax}.",
            DefaultValueFactory = _ => 1,
        });
        Command command = new("journey", """
            List a car's trips with the time, energy and cost of each stop.

            Example: tomada trip journey car-1 --data aratu --last 5
            """)
        {
            car, data, last,
        };
        command.SetAction(async (parsed, stop) =>
        {
            string folder = parsed.GetRequiredValue(data).FullName;
            string named = parsed.GetRequiredValue(car);
            using ControlClient control = ControlClient.Open(folder);
            string[] trips = await control.TripsOfAsync(named, stop);
            if (trips.Length == 0)
            {
                throw UserException.Failed(
                    $"The car '{named}' has no trips at this company. List the company's cars "
                    + "with 'tomada device list'.");
            }

            using PublicClient node = new(NodeEndpoints.TryLoad(folder)?.Http
                ?? throw UserException.Unreachable(
                    $"The node in {folder} has not joined a network yet. Try again later."));
            foreach (string trip in trips.Take(parsed.GetRequiredValue(last)))
            {
                Show(await node.GetAsync($"/v1/trips/{trip}", stop)
                    ?? throw UserException.Failed(
                        $"Trip {trip} is not in this node's blocks. It may have been pruned."));
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static void Show(JsonElement trip)
    {
        IAnsiConsole console = TextLayout.OpenConsole();
        Table table = CarTables.New("stop", "EVSE", "reserved", "state", "energy", "cost");
        List<Money> costs = [];
        foreach (JsonElement leg in trip.GetProperty("legs").EnumerateArray())
        {
            JsonElement window = leg.GetProperty("window");
            bool isPriced = leg.TryGetProperty("cdr", out JsonElement cdr);
            Money? cost = isPriced ? MoneyOf(cdr.GetProperty("total")) : null;
            costs.AddRange(cost is { } paid ? [paid] : []);
            table.AddRow(
                leg.GetProperty("number").GetInt32().ToString(CultureInfo.InvariantCulture),
                Text(leg, "evse"),
                Display.Window(new TimeWindow(Time(window, "from"), Time(window, "until"))),
                Text(leg, "state"),
                isPriced ? CarText.Energy(cdr.GetProperty("energyWh").GetInt64()) : "",
                cost?.ToString() ?? $"≤ {MoneyOf(leg.GetProperty("priceCap"))}");
        }

        console.WriteLine($"Trip {Text(trip, "id")}: {Text(trip, "state")}");
        console.WriteLine($"Requested on {Display.Time(Time(trip, "proposedAt"))}");
        console.Write(table);
        console.WriteLine("Billed: " + (costs.Count == 0 ? "nothing yet" : string.Join(
            ", ",
            costs.GroupBy(each => each.Currency)
                .Select(each => new Money(each.Sum(one => one.Amount), each.Key)))));
    }

    private static Money MoneyOf(JsonElement json) => new(
        json.GetProperty("amount").GetInt64(), Currency.Parse(Text(json, "currency")));

    private static Timestamp Time(JsonElement element, string name) =>
        Timestamp.Parse(Text(element, name));

    private static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString()!;
}
