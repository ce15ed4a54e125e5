using System.Collections.Immutable;
using System.Globalization;
using Spectre.Console;
using Spectre.Console.Rendering;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>The tables of the car shell. Times are local.</summary>
public static class CarTables
{
    /// <summary>
    /// Compares plans within 80 columns, and highlights the fastest and the cheapest.
    /// </summary>
    public static Table Plans(ImmutableArray<PlanBody> plans)
    {
        Table table = New(
            "plan", "leaves", "takes", "stops", "energy", "price", "left", "operators");
        long fastest = plans.Min(each => each.Arrival.UnixMs);
        long cheapest = plans.Min(each => each.Price.Amount);
        for (int i = 0; i < plans.Length; i++)
        {
            PlanBody plan = plans[i];
            table.AddRow(
                $"{i + 1}",
                Display.Clock(plan.Departure),
                Mark(CarText.Span(plan.Departure, plan.Arrival), plan.Arrival.UnixMs == fastest),
                $"{plan.Stops.Length}",
                CarText.Energy(plan.Stops.Sum(stop => stop.EnergyWh)),
                Mark(Markup.Escape(plan.Price.ToString()), plan.Price.Amount == cheapest),
                CarText.Percent(plan.ArrivalSocPermille),
                string.Join(' ', plan.Stops.Select(stop => stop.Evse.Company).Distinct()));
        }

        return table;
    }

    /// <summary>Lists the stops of a plan, with notes below them.</summary>
    public static IRenderable Stops(PlanBody plan) => new Rows(
    [
        StopTable(plan),
        new Text($"Arrives at the destination on {Display.Time(plan.Arrival)}, local time."),
        .. CarText.Notes(plan).Select(each => new Text(each)),
    ]);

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
                $"{Display.Clock(stop.Arrival)} {CarText.Percent(stop.ArrivalSocPermille)}",
                $"{Display.Clock(stop.Departure)} {CarText.Percent(stop.DepartureSocPermille)}",
                string.Create(CultureInfo.InvariantCulture, $"{stop.EnergyWh / 1000m:F1}"),
                Markup.Escape(stop.Price.ToString()),
                $"{Display.Clock(stop.Window.From)}-{Display.Clock(stop.Window.Until)}");
        }

        return table;
    }

    public static Table Legs(ImmutableArray<ReservedLegBody> legs)
    {
        Table table = New("stop", "EVSE", "reserved", "energy", "price cap");
        foreach (ReservedLegBody leg in legs)
        {
            table.AddRow(
                $"{leg.Leg.Number}",
                Markup.Escape(leg.Evse.ToString()),
                Display.Window(leg.Window),
                CarText.Energy(leg.EnergyWh),
                Markup.Escape(leg.PriceCap.ToString()));
        }

        return table;
    }

    /// <summary>Lists the changes that are still possible at each stop.</summary>
    public static Table Costs(CostsReply costs)
    {
        Table table = New("stop", "option", "until", "cost");
        foreach (LegCostsBody leg in costs.Legs)
        {
            Add(leg, "cancel", leg.FreeUntil, leg.CancelNow);
            Add(leg, "do not show up", null, leg.NotCome);
            foreach (MoreBody more in leg.More)
            {
                table.AddRow(
                    $"{leg.Leg.Number}", $"extend to {CarText.Energy(more.EnergyWh)}",
                    Display.Time(more.Until), Markup.Escape($"up to {more.AtMost} more"));
            }
        }

        return table;

        void Add(LegCostsBody leg, string what, Timestamp? until, Money? cost)
        {
            if (cost is { } money)
            {
                table.AddRow(
                    $"{leg.Leg.Number}", what, until is { } at ? Display.Time(at) : "",
                    money.Amount == 0 ? "free" : Markup.Escape($"{money}"));
            }
        }
    }

    public static Table Trips(ImmutableArray<ReservationBody> trips)
    {
        Table table = New("trip", "state", "stops");
        table.Columns[0].NoWrap();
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
        Add("connection", car.IsConnected ? config.Broker : $"offline ({config.Broker})");
        Add("network", car.Network?.ToString() ?? "not known yet");
        Add("ledger clock", string.Create(
            CultureInfo.InvariantCulture,
            $"{Display.Time(car.Clock.Now)}, speed ×{car.Clock.Factor}"));
        Add("battery", $"{CarText.Percent(car.SocPermille)}, {CarText.Energy(car.EnergyWh)}");
        Add("place", car.Place ?? "not driven yet");
        Add("trip", car.Trip is { } trip
            ? string.Create(
                CultureInfo.InvariantCulture, $"{trip.Trip}, step {trip.StepsDone} of {trip.Steps}")
            : "none");
        if (car.Trip is { } reserved)
        {
            Add("next", reserved.NextCharge is { } charge
                ? $"'charge' at {charge.Evse}, from {Display.Time(charge.Window.From)}"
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
