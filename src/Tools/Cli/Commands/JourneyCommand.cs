using System.CommandLine;
using System.Globalization;
using Spectre.Console;
using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Cars;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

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

            using PublicClient node = PublicClient.Open(folder);
            foreach (string trip in trips.Take(parsed.GetRequiredValue(last)))
            {
                Show(await node.FindTripAsync(new TripId(Digest.Parse(trip)), stop)
                    ?? throw UserException.Failed(
                        $"Trip {trip} is not in this node's blocks. It may have been pruned."));
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static void Show(TripAnswer trip)
    {
        IAnsiConsole console = TextLayout.OpenConsole();
        Table table = CarTables.New("stop", "EVSE", "reserved", "state", "energy", "cost");
        foreach (LegAnswer leg in trip.Legs)
        {
            table.AddRow(
                leg.Number.ToString(CultureInfo.InvariantCulture),
                leg.Evse.ToString(),
                Display.Window(leg.Window),
                EnumNames.UpperSnake(leg.State.ToString()),
                leg.Cdr is null ? "" : CarText.Energy(leg.Cdr.EnergyWh),
                leg.Cdr?.Total.ToString() ?? $"≤ {leg.PriceCap}");
        }

        List<Money> costs = [.. trip.Legs.Select(leg => leg.Cdr?.Total).OfType<Money>()];
        console.WriteLine($"Trip {trip.Id}: {EnumNames.UpperSnake(trip.State.ToString())}");
        console.WriteLine($"Requested on {Display.Time(trip.ProposedAt)}");
        console.Write(table);
        console.WriteLine("Billed: " + (costs.Count == 0 ? "nothing yet" : string.Join(
            ", ",
            costs.GroupBy(each => each.Currency)
                .Select(each => new Money(each.Sum(one => one.Amount), each.Key)))));
    }
}
