using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>A trip on the waiting list. None of its legs is held.</summary>
/// <param name="Place">The position in the list, or in the queue of the requested EVSE, starting at
/// 1. Freed time goes to the first trip that can then reserve all its legs.</param>
/// <param name="Trip">The trip id.</param>
/// <param name="Home">The driver's eMSP.</param>
/// <param name="Class">The priority. Emergencies are served first, and flexible trips last.</param>
/// <param name="Since">The block time at which it joined. Within a class, earlier trips are served
/// first.</param>
/// <param name="Until">The block time at which it expires.</param>
/// <param name="SnoozedUntil">The trip skips offers until this time, but keeps its place.</param>
/// <param name="Legs">The legs of its first choice, in driving order.</param>
/// <param name="OtherChoices">The number of alternatives, which its ProposeTrip transaction
/// lists.</param>
/// <param name="Withheld">Present if the legs are withheld.</param>
public sealed record WaitingAnswer(
    int Place,
    TripId Trip,
    CompanyId Home,
    PriorityClass Class,
    Timestamp Since,
    Timestamp Until,
    Timestamp? SnoozedUntil,
    IEnumerable<WantedLegAnswer> Legs,
    int OtherChoices,
    WithheldAnswer? Withheld = null);

/// <summary>A leg that a trip is waiting for.</summary>
/// <param name="Evse">The EVSE id, in the form company/name.</param>
/// <param name="Location">The EVSE's location.</param>
/// <param name="Window">The requested window.</param>
/// <param name="EnergyWh">The requested energy, in Wh.</param>
public sealed record WantedLegAnswer(
    EvseId Evse, string? Location, TimeWindow Window, long EnergyWh);
