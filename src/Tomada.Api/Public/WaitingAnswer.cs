using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>A trip on the waiting list. Nothing of it is held.</summary>
/// <param name="Place">From 1, among all that wait, or among those for the EVSE that was asked for.
/// What becomes free goes to the lowest place that it makes whole.</param>
/// <param name="Trip">The digits of its ProposeTrip.</param>
/// <param name="Home">The company whose driver travels.</param>
/// <param name="Class">Emergencies are served first, flexible trips last.</param>
/// <param name="Since">Block time at which it joined; within a class the earlier goes first.
/// </param>
/// <param name="Until">From this block time on it is expired.</param>
/// <param name="SnoozedUntil">Until then it takes no offer, and keeps its place.</param>
/// <param name="Legs">Its first choice, in driving order.</param>
/// <param name="OtherChoices">How many others would do; its ProposeTrip has them.</param>
public sealed record WaitingAnswer(
    int Place,
    TripId Trip,
    CompanyId Home,
    PriorityClass Class,
    Timestamp Since,
    Timestamp Until,
    Timestamp? SnoozedUntil,
    IEnumerable<WantedLegAnswer> Legs,
    int OtherChoices);

/// <summary>A stop that a trip waits for.</summary>
/// <param name="Evse">company/name.</param>
/// <param name="Location">The EVSE's site.</param>
/// <param name="Window">When the car wants it.</param>
/// <param name="EnergyWh">As asked for.</param>
public sealed record WantedLegAnswer(
    EvseId Evse, string? Location, TimeWindow Window, long EnergyWh);
