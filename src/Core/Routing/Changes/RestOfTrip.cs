using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>A stop that the driver holds, and what they intend to do there.</summary>
/// <param name="Evse">The reserved EVSE.</param>
/// <param name="Window">The reservation window.</param>
/// <param name="LimitWh">The energy at which charging stops.</param>
/// <param name="TargetSocPermille">The planned state of charge on departure.</param>
/// <param name="ViasBefore">The number of via places that the car passes before this stop.</param>
/// <param name="ExtraWh">Energy above the target, charged as far as the window allows.</param>
/// <param name="StayUntil">The earliest departure.</param>
/// <param name="Instead">Another EVSE at which to make this stop, as soon as it is free.</param>
public sealed record ReservedStop(
    EvseId Evse,
    TimeWindow Window,
    int LimitWh,
    int TargetSocPermille,
    int ViasBefore = 0,
    int ExtraWh = 0,
    Timestamp? StayUntil = null,
    EvseId? Instead = null)
{
    /// <summary>When the driver expects to be there. Default: as the drives take.</summary>
    public Timestamp? Arrival { get; init; }

    /// <summary>Whether the car charges there without a reservation.</summary>
    public bool IsUnreserved { get; init; }

    /// <summary>How its reservation may change. Default: it is only checked.</summary>
    public ChangeTerms? Terms { get; init; }
}

/// <summary>Asks whether a car can still drive a trip.</summary>
/// <param name="Trip">The journey as it was planned. Its departure can be in the past.</param>
/// <param name="Stops">The remaining stops, in driving order.</param>
/// <param name="Now">No charge starts before this time, unless it has started already.</param>
public sealed record RestQuery(TripQuery Trip, ImmutableArray<ReservedStop> Stops, Timestamp Now)
{
    /// <summary>
    /// Whether charging has started at the first stop. The check then begins there, and the trip's
    /// start charge is the charge on arrival.
    /// </summary>
    public bool IsStarted { get; init; }

    /// <summary>When that charging ended, with the first stop's target in the battery.</summary>
    public Timestamp? EndedAt { get; init; }

    /// <summary>Whether a late stop without terms may move within its site.</summary>
    public bool MayMove { get; init; }
}

/// <summary>The result of a <see cref="RestQuery"/>.</summary>
/// <param name="Stops">The stops that the car can make, in the order of the query.</param>
/// <param name="Arrival">The arrival at the destination; null if the car gets no further.</param>
/// <param name="ArrivalSocPermille">The state of charge then.</param>
/// <param name="Problem">The first problem; null if the trip can be driven.</param>
public sealed record RestOfTrip(
    ImmutableArray<RestStop> Stops,
    Timestamp? Arrival,
    int? ArrivalSocPermille,
    RestProblem? Problem);

/// <summary>A stop as the car would make it. It has a price if it must be reserved anew.</summary>
public sealed record RestStop(
    EvseId Evse,
    PlannerConnector Connector,
    TimeWindow Window,
    int ArrivalSocPermille,
    Timestamp Departure,
    int DepartureSocPermille,
    int EnergyWh,
    Money? Price)
{
    /// <summary>When the car gets there.</summary>
    public Timestamp Arrival { get; init; }

    /// <summary>What happens to its reservation.</summary>
    public StopChange Change { get; init; }

    /// <summary>The energy limit of that reservation after the change.</summary>
    public int LimitWh { get; init; }
}

/// <summary>Why a trip cannot be driven as planned.</summary>
public enum RestProblemKind
{
    /// <summary>The car arrives, but with less than the driver's minimum.</summary>
    LowBattery = 1,

    /// <summary>The battery runs out on the way.</summary>
    OutOfRange = 2,

    /// <summary>The planned charge would not end within the window.</summary>
    Late = 3,

    /// <summary>The EVSE is not free in time, or the car cannot use it.</summary>
    Unavailable = 4,
}

/// <summary>A problem on the way to a stop, or at it.</summary>
/// <param name="Kind">The problem.</param>
/// <param name="Stop">The index of the stop. The destination follows the last stop.</param>
/// <param name="SocPermille">For a low battery: the state of charge.</param>
public sealed record RestProblem(RestProblemKind Kind, int Stop, int? SocPermille = null);
