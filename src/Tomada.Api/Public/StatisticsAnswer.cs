using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>What happened on the network's last days.</summary>
/// <param name="Days">The oldest first; a day on which nothing happened is missing.</param>
/// <param name="Uptime">Each company that has offered an EVSE, by id.</param>
/// <param name="CountedFrom">The block from which on this node has counted; absent when it has
/// counted all.</param>
/// <param name="TreeSize">Entries of the log.</param>
public sealed record StatisticsAnswer(
    DayAnswer[] Days, UptimeAnswer[] Uptime, long? CountedFrom, long TreeSize);

/// <summary>A day of 24 hours in UTC, by the ledger clock.</summary>
/// <param name="Day">Its beginning.</param>
/// <param name="TripsConfirmed">Trips that became binding on all legs.</param>
/// <param name="TripsExpired">Trips whose owners did not answer in time.</param>
/// <param name="TripsServed">Trips that got from the waiting list what they waited for.</param>
/// <param name="LegsUnused">Reservations to which nobody came.</param>
/// <param name="Paid">What periods that closed on it left to pay after netting.</param>
/// <param name="Netting">What netting saved in these periods, in each currency.</param>
/// <param name="Companies">By id; who did nothing is missing.</param>
public sealed record DayAnswer(
    Timestamp Day,
    long TripsConfirmed,
    long TripsExpired,
    long TripsServed,
    long LegsUnused,
    Money[] Paid,
    NettingAnswer[] Netting,
    CompanyDayAnswer[] Companies);

/// <summary>What companies owed one another before and after netting.</summary>
/// <param name="Owed">Before: all debts together.</param>
/// <param name="Debts">How many.</param>
/// <param name="Paid">After: what was left to pay.</param>
/// <param name="Payments">By how many payments.</param>
public sealed record NettingAnswer(Money Owed, long Debts, Money Paid, long Payments);

/// <summary>What a company's stations and drivers did on a day.</summary>
/// <param name="Company">Who.</param>
/// <param name="Sessions">Charges that ended at its stations.</param>
/// <param name="EnergyWh">Delivered there.</param>
/// <param name="ChargingMs">For how long, in milliseconds.</param>
/// <param name="RoamingSessions">Of the sessions, those of other companies' drivers.</param>
/// <param name="RoamingEnergyWh">Delivered to them.</param>
/// <param name="Revenue">What all of them cost.</param>
/// <param name="RoamingRevenue">What other companies owe of it.</param>
/// <param name="TripsAsked">Trips that it asked for, for its drivers.</param>
/// <param name="TripsRefused">Of them, those that the rules refused, by cause.</param>
/// <param name="TripsWaited">Of them, those that went on the waiting list.</param>
/// <param name="LegsRefused">Reservations that it refused at its own stations, by cause.</param>
/// <param name="LegsBroken">Reservations that it could not keep.</param>
public sealed record CompanyDayAnswer(
    CompanyId Company,
    long Sessions,
    long EnergyWh,
    long ChargingMs,
    long RoamingSessions,
    long RoamingEnergyWh,
    Money[] Revenue,
    Money[] RoamingRevenue,
    long TripsAsked,
    CauseAnswer[] TripsRefused,
    long TripsWaited,
    CauseAnswer[] LegsRefused,
    long LegsBroken);

/// <summary>How often something happened for one cause.</summary>
/// <param name="Cause">As the ledger names it.</param>
/// <param name="Count">How often.</param>
public sealed record CauseAnswer(string Cause, long Count);

/// <summary>
/// How much of the last 365 days a company's EVSEs were up (23 CFR 680.116): the time in which its
/// owner said that one is out of order or switched off counts as an outage, and none is excused.
/// </summary>
/// <param name="Company">Who.</param>
/// <param name="Evses">EVSEs that were offered in that time.</param>
/// <param name="OfferedMs">Time since each was first offered, all together, in
/// milliseconds.</param>
/// <param name="OutageMs">Of it, the outages.</param>
/// <param name="BelowTarget">EVSEs that were up for less than 97 % of their time.</param>
public sealed record UptimeAnswer(
    CompanyId Company, int Evses, long OfferedMs, long OutageMs, int BelowTarget);
