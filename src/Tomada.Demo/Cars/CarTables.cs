using System.Collections.Immutable;
using System.Globalization;
using Spectre.Console;
using Spectre.Console.Rendering;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>What a driver compares and looks up.</summary>
public static class CarTables
{
    /// <summary>
    /// Plans side by side, within the 80 columns of a terminal; the best of a column is marked.
    /// </summary>
    public static Table Plans(ImmutableArray<PlanBody> plans)
    {
        Table table = New(
            "plan", "departs", "takes", "stops", "energy", "price", "left", "owners");
        long fastest = plans.Min(each => each.Arrival.UnixMs);
        long cheapest = plans.Min(each => each.Price.Amount);
        for (int i = 0; i < plans.Length; i++)
        {
            PlanBody plan = plans[i];
            table.AddRow(
                $"{i + 1}",
                CarText.Time(plan.Departure),
                Mark(CarText.Span(plan.Departure, plan.Arrival), plan.Arrival.UnixMs == fastest),
                $"{plan.Stops.Length}",
                CarText.Energy(plan.Stops.Sum(stop => stop.EnergyWh)),
                Mark(Markup.Escape(plan.Price.ToString()), plan.Price.Amount == cheapest),
                CarText.Percent(plan.ArrivalSocPermille),
                string.Join(' ', plan.Stops.Select(stop => stop.Evse.Company).Distinct()));
        }

        return table;
    }

    /// <summary>The stops of a plan, and below them what else a driver should know.</summary>
    public static IRenderable Stops(PlanBody plan) => new Rows(
        [StopTable(plan), .. CarText.Notes(plan).Select(each => new Text(each))]);

    private static Table StopTable(PlanBody plan)
    {
        Table table = New(
            "stop", "EVSE", "arrives with", "leaves with", "kWh", "price", "reserved");
        for (int i = 0; i < plan.Stops.Length; i++)
        {
            StopBody stop = plan.Stops[i];
            table.AddRow(
                $"{i + 1}",
                Markup.Escape(stop.Evse.ToString()),
                $"{CarText.Clock(stop.Arrival)} {CarText.Percent(stop.ArrivalSocPermille)}",
                $"{CarText.Clock(stop.Departure)} {CarText.Percent(stop.DepartureSocPermille)}",
                string.Create(CultureInfo.InvariantCulture, $"{stop.EnergyWh / 1000m:F1}"),
                Markup.Escape(stop.Price.ToString()),
                $"{CarText.Clock(stop.Window.From)}-{CarText.Clock(stop.Window.Until)}");
        }

        table.Caption(
            $"arrives {CarText.Time(plan.Arrival)}; times in UTC", new Style(Color.Grey));
        return table;
    }

    public static Table Legs(ImmutableArray<ReservedLegBody> legs)
    {
        Table table = New("leg", "EVSE", "from", "until", "energy", "at the most");
        foreach (ReservedLegBody leg in legs)
        {
            table.AddRow(
                $"{leg.Leg.Number}",
                Markup.Escape(leg.Evse.ToString()),
                CarText.Time(leg.Window.From),
                CarText.Time(leg.Window.Until),
                CarText.Energy(leg.EnergyWh),
                Markup.Escape(leg.PriceCap.ToString()));
        }

        return table;
    }

    /// <summary>A line for each thing that can still be done with a stop.</summary>
    public static Table Costs(CostsReply costs)
    {
        Table table = New("leg", "you may", "until", "which costs");
        foreach (LegCostsBody leg in costs.Legs)
        {
            Add(leg, "cancel", leg.FreeUntil, leg.CancelNow);
            Add(leg, "not come", null, leg.NotCome);
            foreach (MoreBody more in leg.More)
            {
                table.AddRow(
                    $"{leg.Leg.Number}", $"have {CarText.Energy(more.EnergyWh)} in all",
                    CarText.Time(more.Until), Markup.Escape($"at the most {more.AtMost} more"));
            }
        }

        return table;

        void Add(LegCostsBody leg, string what, Timestamp? until, Money? cost)
        {
            if (cost is { } money)
            {
                table.AddRow(
                    $"{leg.Leg.Number}", what, until is { } at ? CarText.Time(at) : "",
                    money.Amount == 0 ? "nothing" : Markup.Escape($"{money}"));
            }
        }
    }

    public static Table Trips(ImmutableArray<ReservationBody> trips)
    {
        Table table = New("trip", "state", "legs");
        foreach (ReservationBody trip in trips)
        {
            table.AddRow(
                trip.Trip.ToString(),
                CarText.State(trip.State),
                Markup.Escape(string.Join(", ", trip.Legs)));
        }

        return table;
    }

    public static Table Status(CarConfig config, CarClient car)
    {
        Table table = New("", "").HideHeaders();
        Add("car", $"{config.Id} of {config.Company}, {config.Vehicle.Name}");
        Add("connection", car.IsConnected ? $"to {config.Broker}" : $"none to {config.Broker}");
        Add("network", car.Network?.ToString() ?? "not known yet");
        Add("ledger clock", string.Create(
            CultureInfo.InvariantCulture, $"{car.Clock.Now}, {car.Clock.Factor} times as fast"));
        Add("battery", $"{CarText.Percent(car.SocPermille)}, {CarText.Energy(car.EnergyWh)}");
        Add("place", car.Place ?? "not driven yet");
        Add("trip", car.Trip is { } trip
            ? string.Create(
                CultureInfo.InvariantCulture, $"{trip.Trip}, step {trip.StepsDone} of {trip.Steps}")
            : "none");
        if (car.Trip is { } reserved)
        {
            Add("next", reserved.NextCharge is { } charge
                ? $"'charge' at {charge.Evse}, from {CarText.Time(charge.Window.From)}"
                : $"'drive' to {reserved.NextDrive?.To}");
        }

        Add("receipts", $"{car.Receipts.Files().Count} in {car.Receipts.Path}");
        return table;

        void Add(string name, string value) => table.AddRow(name, Markup.Escape(value));
    }

    private static string Mark(string text, bool isBest) => isBest ? $"[green]{text}[/]" : text;

    public static Table New(params string[] columns) =>
        new Table().Border(TableBorder.None).AddColumns(
            [.. columns.Select(each => new TableColumn($"[grey]{each}[/]").Padding(0, 0, 1, 0))]);
}
