using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>The source of an EVSE's status, or the reason why it is UNKNOWN.</summary>
public enum EvseStatusSource
{
    /// <summary>Unknown: no status was ever reported, or the CPO has left.</summary>
    Nobody = 1,

    /// <summary>The charging station reported the status.</summary>
    Station,

    /// <summary>Unknown: the charging station disconnected.</summary>
    Offline,

    /// <summary>Unknown: the charging station or the CPO has stopped reporting.</summary>
    Silence,

    /// <summary>Unknown: the station's last status has expired.</summary>
    Expired,

    /// <summary>The CPO reported it, on the ledger or in a recent forecast.</summary>
    Owner,

    /// <summary>A reservation's lead time or window has begun.</summary>
    Booking,

    /// <summary>A session is active.</summary>
    Session,
}

/// <summary>A location, with the public fields of an OCPI Location.</summary>
/// <param name="Id">The location id, in the form company/name.</param>
/// <param name="Company">The CPO.</param>
/// <param name="Name">The name shown to drivers.</param>
/// <param name="Address">Street and number.</param>
/// <param name="City">The city.</param>
/// <param name="Coordinates">The position.</param>
/// <param name="TimeZone">The IANA time zone.</param>
/// <param name="Evses">The EVSEs at the location.</param>
public sealed record LocationAnswer(
    LocationId Id,
    CompanyId Company,
    string Name,
    string Address,
    string City,
    CoordinatesAnswer Coordinates,
    string TimeZone,
    IEnumerable<EvseAnswer> Evses);

/// <summary>OCPI GeoLocation.</summary>
/// <param name="Latitude">Decimal degrees as text.</param>
/// <param name="Longitude">Decimal degrees as text.</param>
public sealed record CoordinatesAnswer(string Latitude, string Longitude);

/// <summary>An OCPI EVSE, which charges one car at a time.</summary>
/// <param name="Id">The EVSE id, in the form company/name.</param>
/// <param name="Status">The current OCPI status, or UNKNOWN.</param>
/// <param name="StatusSource">The source of the status, or the reason why it is UNKNOWN.</param>
/// <param name="StatusValidUntil">The ledger time at which the status expires. Display UNKNOWN
/// after it. Absent if only a new log entry can change the status.</param>
/// <param name="StationKey">The public key with which the charging station signs sessions.
/// All zeros if the CPO's backend operates the EVSE.</param>
/// <param name="Connectors">The connectors.</param>
/// <param name="Label">The number or name printed on the EVSE (OCPI physical_reference).</param>
/// <param name="MeterKey">The SHA-256 hash of the meter's public key.</param>
/// <param name="Keeps">How firmly the EVSE holds a reservation.</param>
/// <param name="Hidden">True if it was withdrawn and has no reservation, or if it was imported and
/// has no charging station yet. The apps do not show it. Otherwise absent.</param>
public sealed record EvseAnswer(
    EvseId Id,
    string Status,
    EvseStatusSource StatusSource,
    Timestamp? StatusValidUntil,
    PublicKey StationKey,
    IEnumerable<ConnectorAnswer> Connectors,
    string? Label = null,
    Digest? MeterKey = null,
    ReservationGuarantee Keeps = ReservationGuarantee.Locked,
    bool? Hidden = null);

/// <summary>The current status of an EVSE.</summary>
/// <param name="Id">The EVSE id, in the form company/name.</param>
/// <param name="Status">The current OCPI status, or UNKNOWN.</param>
/// <param name="StatusValidUntil">The ledger time at which the status expires. Display UNKNOWN
/// after it.</param>
/// <param name="Closed">True outside the location's opening hours. Otherwise absent.</param>
public sealed record EvseStatusAnswer(
    EvseId Id, string Status, Timestamp? StatusValidUntil, bool? Closed);

/// <summary>OCPI Connector.</summary>
/// <param name="Id">The connector number.</param>
/// <param name="Standard">OCPI ConnectorType.</param>
/// <param name="PowerType">OCPI PowerType.</param>
/// <param name="MaxPowerW">The maximum power, in W.</param>
/// <param name="Tariff">The tariff id, in the form company/name.</param>
public sealed record ConnectorAnswer(
    string Id, string Standard, string PowerType, int MaxPowerW, TariffId Tariff);

/// <summary>
/// A current OCPI Tariff. A simple tariff has `elements`. A tariff with restrictions, price limits
/// or taxes has `ocpi` instead.
/// </summary>
/// <param name="Id">The tariff id, in the form company/name.</param>
/// <param name="Company">The CPO.</param>
/// <param name="Hash">The hash by which a leg pins this version of the tariff.</param>
/// <param name="Currency">The ISO 4217 currency code.</param>
/// <param name="Elements">Prices that apply at all times.</param>
/// <param name="Ocpi">The complete tariff, as stored on the ledger.</param>
public sealed record TariffAnswer(
    TariffId Id,
    CompanyId Company,
    Digest Hash,
    Currency Currency,
    IEnumerable<TariffElementAnswer>? Elements,
    LedgerRecord<OcpiTariff>? Ocpi);

/// <summary>Prices that apply together.</summary>
/// <param name="PriceComponents">At most one component of each type.</param>
public sealed record TariffElementAnswer(IEnumerable<PriceComponentAnswer> PriceComponents);

/// <summary>OCPI PriceComponent.</summary>
/// <param name="Type">The dimension that is priced.</param>
/// <param name="Price">The price per kWh, hour or session, in major units of the currency.</param>
/// <param name="PriceMicros">The same price in millionths of the currency.</param>
/// <param name="StepSize">The billing increment, in Wh or seconds.</param>
public sealed record PriceComponentAnswer(
    TariffDimension Type, decimal Price, long PriceMicros, int StepSize);
