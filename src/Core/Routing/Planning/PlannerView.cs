using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>The windows of an EVSE that are taken, in any order; empty when it is free.</summary>
public delegate IReadOnlyList<TimeWindow> BusyWindows(EvseId evse);

/// <summary>
/// What a stop would cost: so much energy in Wh, charged evenly over a window. It must not fall
/// when energy or time grows, and is rounded to the minor unit at most once.
/// </summary>
public delegate Money PriceEstimate(EvseId evse, long energyWh, TimeWindow charging);

/// <summary>The same at one plug; null when nobody sells energy there at that time.</summary>
public delegate Money? PlugPriceEstimate(
    EvseId evse, PlannerConnector plug, long energyWh, TimeWindow charging);

/// <summary>What is known of an EVSE's state at this moment.</summary>
public enum Outlook
{
    /// <summary>It works, by its owner's fresh word.</summary>
    Good = 1,

    /// <summary>Nobody has said so lately; it may work.</summary>
    Unknown = 2,

    /// <summary>It is broken or switched off: never planned with.</summary>
    Unusable = 3,
}

/// <summary>What the planner asks the world outside; each answer holds for one plan.</summary>
/// <param name="Busy">The calendar of every EVSE.</param>
/// <param name="Price">The price of a stop.</param>
public sealed record PlannerView(BusyWindows Busy, PriceEstimate Price)
{
    /// <summary>What is known of each EVSE's present state; default: all are good.</summary>
    public Func<EvseId, Outlook> Outlook { get; init; } = _ => Routing.Outlook.Good;

    /// <summary>
    /// Whether an EVSE rejects other drivers during a reservation. By default all of them do.
    /// </summary>
    public Func<EvseId, bool> IsLocked { get; init; } = _ => true;

    /// <summary>Whether an EVSE accepts new reservations. By default all of them do.</summary>
    public Func<EvseId, bool> IsReservable { get; init; } = _ => true;

    /// <summary>The price of a stop where plugs of one EVSE differ; default: they do not.</summary>
    public PlugPriceEstimate? PriceAtPlug { get; init; }

    /// <summary>
    /// A price per kWh in minor units that no session at the EVSE undercuts by more than rounding;
    /// 0, the default, where none is known: the search for the cheapest plan is then slower.
    /// </summary>
    public Func<EvseId, decimal> PriceFloorPerKwh { get; init; } = _ => 0;

    /// <summary>Returns a view in which only some of the unreservable EVSEs can be used.</summary>
    internal PlannerView WithUnreserved(Func<EvseId, bool> isAllowed) => this with
    {
        Outlook = evse => Outlook(evse) is var outlook and not Routing.Outlook.Unusable
            && (IsReservable(evse) || isAllowed(evse)) ? outlook : Routing.Outlook.Unusable,
    };

    /// <summary>The price of a stop; null when it cannot be had.</summary>
    internal Money? PriceOf(StopOption at, EvseId evse, long energyWh, TimeWindow charging) =>
        PriceAtPlug is { } price
            ? price(evse, at.Connector, energyWh, charging)
            : Price(evse, energyWh, charging);
}
