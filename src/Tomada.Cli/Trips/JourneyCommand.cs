using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Spectre.Console;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Primitives;

namespace Tomada.Cli.Trips;

/// <summary>
/// <c>tomada trip journey</c>: where a car of the company was, and what that cost.
/// </summary>
internal static class JourneyCommand
{
    private const int LastMax = 100;
    private const int FileColumns = 200;

    public static Command Create()
    {
        Argument<string> car = new("car") { Description = "A car of this company, by its id." };
        Option<DirectoryInfo> data = Options.Data();
        Option<int> last = new("--last")
        {
            Description = $"How many of its trips, the newest first; 1 to {LastMax}.",
            DefaultValueFactory = _ => 1,
        };
        last.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int>() is < 1 or > LastMax)
            {
                result.AddError($"--last is 1 to {LastMax}.");
            }
        });
        Command command = new("journey", """
            Tells what a car of the company reserved, stop by stop: when, what flowed, what it cost.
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
                    $"{named} has reserved no trip here; 'tomada device list' shows the company's "
                    + "cars");
            }

            using PublicClient node = new(NodeEndpoints.TryLoad(folder)?.Http
                ?? throw UserException.Unreachable("the node has no public API yet"));
            foreach (string trip in trips.Take(parsed.GetRequiredValue(last)))
            {
                Show(await node.GetAsync($"/v1/trips/{trip}", stop)
                    ?? throw UserException.Failed($"trip {trip} is in no block of this node"));
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static void Show(JsonElement trip)
    {
        if (Console.IsOutputRedirected)
        {
            AnsiConsole.Profile.Width = FileColumns;
        }

        Table table = CarTables.New("stop", "EVSE", "from", "until", "state", "energy", "cost");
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
                Time(window, "from"),
                Time(window, "until"),
                Text(leg, "state"),
                isPriced ? CarText.Energy(cdr.GetProperty("energyWh").GetInt64()) : "",
                cost?.ToString() ?? $"at most {MoneyOf(leg.GetProperty("priceCap"))}");
        }

        AnsiConsole.WriteLine(
            $"trip {Text(trip, "id")}: {Text(trip, "state")}, asked for "
            + CarText.Time(Timestamp.Parse(Text(trip, "proposedAt"))));
        AnsiConsole.Write(table);
        AnsiConsole.WriteLine("paid: " + (costs.Count == 0 ? "nothing yet" : string.Join(
            ", ",
            costs.GroupBy(each => each.Currency)
                .Select(each => new Money(each.Sum(one => one.Amount), each.Key)))));
    }

    private static Money MoneyOf(JsonElement json) => new(
        json.GetProperty("amount").GetInt64(), Currency.Parse(Text(json, "currency")));

    private static string Time(JsonElement window, string name) =>
        CarText.Time(Timestamp.Parse(Text(window, name)));

    private static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString()!;
}
