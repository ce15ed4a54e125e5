using System.Collections.Immutable;
using System.Globalization;
using Spectre.Console;
using Spectre.Console.Rendering;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>The tables of the car shell. Times at a stop are in its time zone.</summary>
public static class CarTables
{
    /// <summary>
    /// Compares plans within 80 columns, and highlights the fastest and the cheapest.
    /// </summary>
    public static IRenderable Plans(ImmutableArray<PlanBody> plans)
    {
        Table table = New(
            "plan", "leaves", "takes", "stops", "energy", "price", "left", "operators");

        // The road map has no time zones, so each end of a trip takes that of its nearest stop.
        StopClock clock = new(plans[0].Stops.FirstOrDefault()?.TimeZone);
        long fastest = plans.Min(each => each.Arrival.UnixMs);
        long cheapest = plans.Min(each => each.Price.Amount);
        for (int i = 0; i < plans.Length; i++)
        {
            PlanBody plan = plans[i];
            table.AddRow(
                $"{i + 1}",
                clock.Clock(plan.Departure),
                Mark(CarText.Span(plan.Departure, plan.Arrival), plan.Arrival.UnixMs == fastest),
                $"{plan.Stops.Length}",
                CarText.Energy(plan.Stops.Sum(stop => stop.EnergyWh)),
                Mark(Markup.Escape(plan.Price.ToString()), plan.Price.Amount == cheapest),
                CarText.Percent(plan.ArrivalSocPermille),
                string.Join(' ', plan.Stops.Select(stop => stop.Evse.Company).Distinct()));
        }

        Timestamp at = plans[0].Departure;
        return WithNotes(
            table, clock.DiffersAt(at) ? [$"Departures are in {clock.NameAt(at)}."] : []);
    }

    /// <summary>Lists the stops of a plan, with notes below them.</summary>
    public static IRenderable Stops(PlanBody plan) => WithNotes(
        StopTable(plan),
        [
            .. StopClock.Legend(plan.Stops.Select(
                (stop, i) => (i + 1, new StopClock(stop.TimeZone), stop.Arrival))),
            "Arrives at the destination on "
                + $"{new StopClock(plan.Stops.LastOrDefault()?.TimeZone).Named(plan.Arrival)}.",
            .. CarText.Notes(plan),
        ]);

    private static Rows WithNotes(Table table, IEnumerable<string> notes) =>
        new([table, .. notes.Select(each => new Text(each))]);

    private static Table StopTable(PlanBody plan)
    {
        Table table = New(
            "stop", "EVSE", "arrives with", "leaves with", "kWh", "price", "reserved");
        for (int i = 0; i < plan.Stops.Length; i++)
        {
            StopBody stop = plan.Stops[i];
            StopClock clock = new(stop.TimeZone);
            table.AddRow(
                $"{i + 1}",
                Markup.Escape(stop.Evse.ToString()),
                $"{clock.Clock(stop.Arrival)} {CarText.Percent(stop.ArrivalSocPermille)}",
                $"{clock.Clock(stop.Departure)} {CarText.Percent(stop.DepartureSocPermille)}",
                string.Create(CultureInfo.InvariantCulture, $"{stop.EnergyWh / 1000m:F1}"),
                Markup.Escape(stop.Price.ToString()),
                $"{clock.Clock(stop.Window.From)}-{clock.Clock(stop.Window.Until)}");
        }

        return table;
    }

    public static IRenderable Legs(ImmutableArray<ReservedLegBody> legs)
    {
        Table table = New("stop", "EVSE", "reserved", "energy", "price cap");
        foreach (ReservedLegBody leg in legs)
        {
            table.AddRow(
                $"{leg.Leg.Number}",
                Markup.Escape(leg.Evse.ToString()),
                new StopClock(leg.TimeZone).Window(leg.Window),
                CarText.Energy(leg.EnergyWh),
                Markup.Escape(leg.PriceCap.ToString()));
        }

        return WithNotes(table, StopClock.Legend(
            legs.Select(leg => (leg.Leg.Number, new StopClock(leg.TimeZone), leg.Window.From))));
    }

    /// <summary>Lists the changes that are still possible at each stop.</summary>
    public static Table Costs(CostsReply costs, ImmutableArray<ReservedLegBody> legs)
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
                    ClockOf(leg).Time(more.Until), Markup.Escape($"up to {more.AtMost} more"));
            }
        }

        return table;

        StopClock ClockOf(LegCostsBody leg) =>
            new(legs.FirstOrDefault(each => each.Leg == leg.Leg)?.TimeZone);

        void Add(LegCostsBody leg, string what, Timestamp? until, Money? cost)
        {
            if (cost is { } money)
            {
                table.AddRow(
                    $"{leg.Leg.Number}", what, until is { } at ? ClockOf(leg).Time(at) : "",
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
                ? $"'charge' at {charge.Evse}, from "
                    + new StopClock(charge.TimeZone).Time(charge.Window.From)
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
