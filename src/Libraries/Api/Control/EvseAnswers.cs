using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The company's locations and EVSEs.</summary>
/// <param name="Locations">The locations, in the order of their IDs.</param>
/// <param name="Evses">The EVSEs that are not withdrawn, in the order of their IDs.</param>
/// <param name="Page">The address of the company's public page, for printed QR codes.</param>
/// <param name="Next">The value of `after` for the next page. Absent on the last page.</param>
/// <param name="LocationCount">With `limit`: the number of all of the company's locations.</param>
/// <param name="EvseCount">With `limit`: the number of all of its EVSEs.</param>
public sealed record EvseListAnswer(
    LocationSummaryAnswer[] Locations,
    EvseSummaryAnswer[] Evses,
    string? Page,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Next = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    int? LocationCount = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? EvseCount = null);

/// <summary>A location of this company.</summary>
/// <param name="Id">Its ID, as COMPANY/LOCATION.</param>
/// <param name="Name">Its name.</param>
/// <param name="Address">Its street address.</param>
/// <param name="City">Its city.</param>
/// <param name="LatitudeE6">Its latitude, in millionths of a degree.</param>
/// <param name="LongitudeE6">Its longitude, in millionths of a degree.</param>
/// <param name="Backend">The OCPI connection that it comes from; null if there is none.</param>
public sealed record LocationSummaryAnswer(
    string Id, string Name, string Address, string City, long LatitudeE6, long LongitudeE6,
    string? Backend);

/// <summary>An EVSE of this company, with its live status.</summary>
/// <param name="Id">Its ID, as COMPANY/EVSE.</param>
/// <param name="Location">The ID of its location.</param>
/// <param name="Label">The number that is printed on it.</param>
/// <param name="Connectors">The OCPI standards of its connectors.</param>
/// <param name="MaxPowerW">The power of its fastest connector, in W.</param>
/// <param name="Status">AVAILABLE, RESERVED, CHARGING, BLOCKED, FAULTED, OFFLINE, SWITCHED_OFF (at
/// the charging station) or OUT_OF_SERVICE (on the ledger).</param>
/// <param name="Since">When this status began, if the node has recorded it.</param>
/// <param name="Offer">OPEN if it takes reservations, PAUSED if the company has stopped them,
/// EXPIRED if the offer was not renewed, or CLOSED while it is out of service.</param>
/// <param name="OfferUntil">When the offer expires.</param>
/// <param name="Reservations">The number of reservations whose session has not started.</param>
/// <param name="UptimePermille">Its uptime in the last 30 days, in thousandths. Null if it was not
/// offered in that time.</param>
/// <param name="HasStation">False if it was imported and has no charging station yet.</param>
/// <param name="Keeps">How firmly it holds a reservation: LOCKED, PROMISED or NONE.</param>
/// <param name="UptimeSince">Set after a restore: the uptime may lack earlier outages.</param>
public sealed record EvseSummaryAnswer(
    string Id, string Location, string? Label, string[] Connectors, int MaxPowerW, string Status,
    Timestamp? Since, string Offer, Timestamp OfferUntil, int Reservations, int? UptimePermille,
    bool HasStation, string Keeps, Timestamp? UptimeSince = null);

/// <summary>One EVSE with its charging station and history.</summary>
/// <param name="Evse">Its live status.</param>
/// <param name="Location">Its location.</param>
/// <param name="Published">The PutEvse transaction that describes it.</param>
/// <param name="Station">The MQTT device that has served it since the node started.</param>
/// <param name="Charger">Its OCPP charging station, if it has one.</param>
/// <param name="History">Its status changes, newest first.</param>
public sealed record EvseDetailAnswer(
    EvseSummaryAnswer Evse, LocationSummaryAnswer Location, Body Published, string? Station,
    ChargerAnswer? Charger, EvseStatusChangeAnswer[] History);

/// <summary>A change of an EVSE's status.</summary>
/// <param name="At">When the node saw it, on the ledger clock.</param>
/// <param name="Status">The new status.</param>
/// <param name="Error">The station's description of the fault, such as its error code.</param>
public sealed record EvseStatusChangeAnswer(
    Timestamp At, string Status,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Error = null);

/// <summary>A message between the node and the charging station of an EVSE.</summary>
/// <param name="At">Its time, on the ledger clock.</param>
/// <param name="Protocol">OCPP or MQTT.</param>
/// <param name="IsFromStation">Whether the charging station sent it.</param>
/// <param name="Text">The OCPP message with card IDs masked, or the reported status.</param>
public sealed record EvseLogEntryAnswer(
    Timestamp At, string Protocol, bool IsFromStation, string Text);

/// <summary>A current or future reservation of one of this company's EVSEs.</summary>
/// <param name="Leg">Its ID, as TRIP/NUMBER.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Emsp">The driver's company.</param>
/// <param name="State">HELD, ACCEPTED, CONFIRMED or CHARGING.</param>
/// <param name="From">The start of its window.</param>
/// <param name="Until">The end of its window.</param>
/// <param name="EnergyWh">The reserved energy, in Wh.</param>
/// <param name="DueAt">The start of its lead time. From then on, it is canceled if the EVSE is
/// switched off or faulted.</param>
/// <param name="Penalty">What this company owes if that happens. Null once its session has
/// started.</param>
/// <param name="TimeZone">The location's IANA time zone, in which to show its times.</param>
public sealed record EvseReservationAnswer(
    string Leg, string Evse, string Emsp, string State, Timestamp From, Timestamp Until,
    long EnergyWh, Timestamp DueAt, Money? Penalty, string? TimeZone = null);

/// <summary>The service mode of an EVSE.</summary>
/// <param name="Mode">RESERVABLE, NO_RESERVATIONS or OUT_OF_SERVICE. Only OUT_OF_SERVICE switches
/// the EVSE off and puts its reservations at risk.</param>
/// <param name="Reservations">For OUT_OF_SERVICE, the IDs of the reservations that you accept to
/// lose. The request is rejected if the EVSE has another one.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record EvseModeRequest(string Mode, string[]? Reservations = null);

/// <summary>Deletes one EVSE, or a location with all its EVSEs. Give one of the two.</summary>
/// <param name="Evse">The EVSE, as COMPANY/EVSE.</param>
/// <param name="Location">The location, as COMPANY/LOCATION.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RemoveEvsesRequest(string? Evse = null, string? Location = null);

/// <summary>What was deleted.</summary>
/// <param name="Evses">The EVSEs that were withdrawn from the ledger.</param>
/// <param name="Chargers">The OCPP charging stations that had no other EVSE, and can no longer
/// connect.</param>
public sealed record RemovedEvsesAnswer(string[] Evses, string[] Chargers);

/// <summary>The offers to renew. EVSEs that are out of service are left out.</summary>
/// <param name="Expired">Whether to include offers that have already expired.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RenewOffersRequest(bool Expired = false);

/// <summary>The result of a renewal.</summary>
/// <param name="Renewed">The number of offers that this request renewed.</param>
/// <param name="Remaining">The number that is left for further requests.</param>
public sealed record RenewOffersAnswer(int Renewed, int Remaining);

/// <summary>The figures of the staff app's dashboard.</summary>
/// <param name="Days">The requested days and as many days before them, oldest first.</param>
/// <param name="UptimePermille">The uptime of all EVSEs in the requested days, in thousandths. Null
/// if none was offered.</param>
/// <param name="Locations">The number of locations.</param>
/// <param name="Statuses">The number of EVSEs with each status.</param>
/// <param name="Reservations">The number of reservations whose session has not started.</param>
/// <param name="OffersExpiring">The number of offers that expire soon.</param>
/// <param name="OffersExpired">The number of offers that have expired.</param>
/// <param name="Problems">The most urgent EVSEs that drivers cannot use, except those that
/// `withoutStation` counts.</param>
/// <param name="WithoutStation">The number of imported EVSEs that have no charging station yet, and
/// no reservation.</param>
/// <param name="CountedSince">Set if this node has not counted all blocks, or has lost data: the
/// totals may lack charges from before this time.</param>
/// <param name="UptimeSince">Set after a restore: the uptime may lack earlier outages.</param>
public sealed record OverviewAnswer(
    OverviewDayAnswer[] Days, int? UptimePermille, int Locations, EvseCountAnswer[] Statuses,
    int Reservations, int OffersExpiring, int OffersExpired, EvseProblemAnswer[] Problems,
    int WithoutStation, Timestamp? CountedSince = null, Timestamp? UptimeSince = null);

/// <summary>One day in the time zone of the network's periods, or else in UTC.</summary>
/// <param name="Day">Its date, as the start of that date in UTC.</param>
/// <param name="Sessions">The sessions that started at this company's EVSEs on that day.</param>
/// <param name="EnergyWh">Their energy, in Wh.</param>
/// <param name="Revenue">What their payers owe with tax, plus the no-show fees and penalties that
/// the company is owed, less the credits and rebates of that day.</param>
/// <param name="RoamingRevenue">The part of it that other companies owe.</param>
public sealed record OverviewDayAnswer(
    Timestamp Day, long Sessions, long EnergyWh, Money[] Revenue, Money[] RoamingRevenue);

/// <summary>The number of EVSEs with a status.</summary>
/// <param name="Status">The status.</param>
/// <param name="Count">The number.</param>
public sealed record EvseCountAnswer(string Status, int Count);

/// <summary>An EVSE that drivers cannot use.</summary>
/// <param name="Evse">Its live status.</param>
/// <param name="LocationName">The name of its location.</param>
public sealed record EvseProblemAnswer(EvseSummaryAnswer Evse, string LocationName);
