using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>Reads a plan off the label that ended a search.</summary>
internal static class PlanReader
{
    public static TripPlan Read(Journey journey, Label end)
    {
        List<Label> way = [];
        for (Label? at = end; at is not null; at = at.Parent)
        {
            way.Add(at);
        }

        way.Reverse();
        List<RoutePath> legs = [];
        List<PlanStop> stops = [];
        List<PlanVia> vias = [];
        RoutePath? drive = null;
        int drivenWh = 0;
        foreach (Label label in way.Skip(1))
        {
            if (label.Charge is { } charge)
            {
                legs.Add(drive ?? Nowhere(charge.Option.Site.Place));
                stops.Add(StopOf(journey.Car, label, charge));
                drive = null;
                continue;
            }

            drivenWh += label.Parent!.EnergyWh - label.EnergyWh;
            drive = Join(drive, journey.PathOf(label.Parent.State, label.State));
            if (journey.IsOrigin(label.State) && label.State != journey.EndState)
            {
                vias.Add(ViaOf(journey, label));
            }
        }

        legs.Add(drive ?? Nowhere(journey.Query.To));
        Currency currency = stops.TrueForAll(stop => stop.Price.Currency != journey.Query.Currency)
            && stops is [var first, ..] ? first.Price.Currency : journey.Query.Currency;
        long total =
            stops.Where(stop => stop.Price.Currency == currency).Sum(stop => stop.Price.Amount);
        return new TripPlan(
            [.. legs],
            [.. WithSlack(journey, stops, legs)],
            [.. vias],
            journey.Query.Departure,
            new Timestamp(end.TimeMs),
            way[0].EnergyWh,
            end.EnergyWh,
            journey.Car.SocPermille(end.EnergyWh),
            drivenWh,
            new Money(total, currency),
            journey.Query.TemperatureC!.Value,
            journey.Query.PayloadKg!.Value);
    }

    /// <summary>
    /// Lengthens each window for the delay that grows along a trip. The legs of a trip must not
    /// overlap, so the next leg gives up its slack before the charging if that is in the way. An
    /// early car can start before its window, but a late one is stopped at the window's end.
    /// </summary>
    private static PlanStop[] WithSlack(
        Journey journey, List<PlanStop> planned, List<RoutePath> legs)
    {
        PlanStop[] stops = [.. planned];
        TimeSpan driven = TimeSpan.Zero;
        for (int i = 0; i < stops.Length; i++)
        {
            PlanStop stop = stops[i];
            driven += legs[i].Duration;
            Timestamp until = stop.ChargeUntil.Plus(SlotFinder.SlackAfter(driven));
            IEnumerable<TimeWindow> busy = journey.View.Busy(stop.Evse).Concat(
                from later in stops.Skip(i + 1)
                select later.Window with
                {
                    From = stop.IsReservable ? later.ChargeFrom : later.Window.From,
                });
            stops[i] = stop with { Window = SlotFinder.Lengthen(stop.Window, until, busy) };
            Timestamp end = stops[i].Window.Until;
            if (stops.ElementAtOrDefault(i + 1) is { } next && next.Window.From < end)
            {
                stops[i + 1] = next with { Window = next.Window with { From = end } };
            }
        }

        return stops;
    }

    private static PlanVia ViaOf(Journey journey, Label label)
    {
        int segment = journey.Of(label.State).Segment;
        return new PlanVia(
            journey.Query.Vias[segment - 1].Place,
            new Timestamp(label.TimeMs - journey.StayMs(segment)),
            new Timestamp(label.TimeMs),
            journey.Car.SocPermille(label.EnergyWh));
    }

    private static RoutePath Nowhere(PlaceId place) => new(place, place, []);

    /// <summary>A drive past a place without a stop is one drive.</summary>
    private static RoutePath Join(RoutePath? first, RoutePath second) => first is null
        ? second
        : first with { To = second.To, Edges = [.. first.Edges, .. second.Edges] };

    private static PlanStop StopOf(VehicleModel car, Label label, Charge charge)
    {
        Label arrived = label.Parent!;
        return new PlanStop(
            charge.Evse,
            charge.Option.Site.Id,
            charge.Option.Site.Place,
            charge.Option.Tariff,
            charge.Option.Connector,
            charge.Slot.Window,
            new Timestamp(arrived.TimeMs - arrived.ParkedMs),
            arrived.EnergyWh,
            car.SocPermille(arrived.EnergyWh),
            charge.Slot.ChargeFrom,
            charge.Slot.ChargeUntil,
            new Timestamp(label.TimeMs),
            label.EnergyWh,
            car.SocPermille(label.EnergyWh),
            label.EnergyWh - arrived.EnergyWh,
            charge.Price,
            charge.Option.Outlook)
        {
            IsReservable = charge.Option.IsReservable,
        };
    }
}
