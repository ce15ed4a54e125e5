using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>Daily statistics of the network.</summary>
/// <param name="Days">The days, oldest first. Days without activity are omitted.</param>
/// <param name="Uptime">The uptime of each company that has offered an EVSE, ordered by id.</param>
/// <param name="CountedFrom">The first block that this node counted. Absent if it counted all
/// blocks.</param>
/// <param name="TreeSize">The number of log entries.</param>
/// <param name="CountedSince">Present if this node has not counted all blocks: the totals lack
/// charges from before this time.</param>
public sealed record StatisticsAnswer(
    DayAnswer[] Days, UptimeAnswer[] Uptime, long? CountedFrom, long TreeSize,
    Timestamp? CountedSince = null);

/// <summary>A day of 24 hours in UTC, by the ledger clock.</summary>
/// <param name="Day">The start of the day.</param>
/// <param name="TripsConfirmed">Trips that were confirmed.</param>
/// <param name="TripsExpired">Trips that expired because a CPO did not respond in time.</param>
/// <param name="TripsServed">Trips that were served from the waiting list.</param>
/// <param name="LegsUnused">Reservations for which the driver did not show up.</param>
/// <param name="Paid">The amounts left to pay after netting, for periods that closed on this
/// day.</param>
/// <param name="Netting">The effect of netting on those periods, in each currency.</param>
/// <param name="Companies">The totals of each company, ordered by id. Inactive companies are
/// omitted.</param>
public sealed record DayAnswer(
    Timestamp Day,
    long TripsConfirmed,
    long TripsExpired,
    long TripsServed,
    long LegsUnused,
    Money[] Paid,
    NettingAnswer[] Netting,
    CompanyDayAnswer[] Companies);

/// <summary>The amounts that companies owed each other before and after netting.</summary>
/// <param name="Owed">The total of all debts before netting.</param>
/// <param name="Debts">The number of those debts.</param>
/// <param name="Paid">The total left to pay after netting.</param>
/// <param name="Payments">The number of payments after netting.</param>
public sealed record NettingAnswer(Money Owed, long Debts, Money Paid, long Payments);

/// <summary>One company's totals for a day.</summary>
/// <param name="Company">The company id.</param>
/// <param name="Sessions">Sessions that ended at its charging stations.</param>
/// <param name="EnergyWh">The energy of those sessions, in Wh.</param>
/// <param name="ChargingMs">The duration of those sessions, in ms.</param>
/// <param name="RoamingSessions">How many of those sessions were by other companies'
/// drivers.</param>
/// <param name="RoamingEnergyWh">The energy of the roaming sessions, in Wh.</param>
/// <param name="Revenue">The CDRs, no-show fees and penalties that it is owed, by the day on
/// which they were issued. A credit lowers it on the day of the credit.</param>
/// <param name="RoamingRevenue">The part of the revenue that other companies owe.</param>
/// <param name="TripsAsked">Trips that it proposed for its drivers.</param>
/// <param name="TripsRefused">How many of those trips the rules rejected, by cause.</param>
/// <param name="TripsWaited">How many of those trips joined the waiting list.</param>
/// <param name="LegsRefused">Reservations that it rejected as CPO, by cause.</param>
/// <param name="LegsBroken">Reservations that it failed to honor as CPO.</param>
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

/// <summary>A count for one cause.</summary>
/// <param name="Cause">The ledger's name for the cause.</param>
/// <param name="Count">The number of occurrences.</param>
public sealed record CauseAnswer(string Cause, long Count);

/// <summary>
/// The uptime of a company's EVSEs over the last 365 days (23 CFR 680.116). An EVSE is down while
/// the CPO publishes it as out of order or inoperative, and while this node sees it as offline or
/// faulty.
/// </summary>
/// <param name="Company">The CPO.</param>
/// <param name="Evses">The number of EVSEs that were offered in that time.</param>
/// <param name="OfferedMs">The total time that they were offered, in ms.</param>
/// <param name="OutageMs">The total outage time, in ms.</param>
/// <param name="BelowTarget">The number of EVSEs with an uptime of 97 % or less.</param>
public sealed record UptimeAnswer(
    CompanyId Company, int Evses, long OfferedMs, long OutageMs, int BelowTarget);
