using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>By whose word an EVSE's status is what it is, or why it is unknown.</summary>
public enum EvseStatusSource
{
    /// <summary>Unknown: nobody ever said, or its owner is a member no more.</summary>
    Nobody = 1,

    /// <summary>Its station shows it.</summary>
    Station,

    /// <summary>Unknown: its station said goodbye.</summary>
    Offline,

    /// <summary>Unknown: its station or its owner is silent.</summary>
    Silence,

    /// <summary>Unknown: its station's word was too old.</summary>
    Expired,

    /// <summary>Its owner says it, by the ledger or lately.</summary>
    Owner,

    /// <summary>A booked window has come.</summary>
    Booking,

    /// <summary>A session runs.</summary>
    Session,
}

/// <summary>A site: the public fields of an OCPI Location.</summary>
/// <param name="Id">company/name.</param>
/// <param name="Company">Whose it is.</param>
/// <param name="Name">For drivers.</param>
/// <param name="Address">Street and number.</param>
/// <param name="City">The city.</param>
/// <param name="Coordinates">Where it is.</param>
/// <param name="TimeZone">IANA name.</param>
/// <param name="Evses">What charges there.</param>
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

/// <summary>OCPI EVSE: it charges one car at a time.</summary>
/// <param name="Id">company/name.</param>
/// <param name="Status">OCPI's, true at this moment, or UNKNOWN.</param>
/// <param name="StatusSource">By whose word; of UNKNOWN, why.</param>
/// <param name="StatusValidUntil">Ledger time from which it holds no more by itself; whoever shows
/// it later shows UNKNOWN. Absent while only another entry can end it.</param>
/// <param name="StationKey">Signs what its station says of sessions.</param>
/// <param name="Connectors">Its plugs.</param>
public sealed record EvseAnswer(
    EvseId Id,
    string Status,
    EvseStatusSource StatusSource,
    Timestamp? StatusValidUntil,
    PublicKey StationKey,
    IEnumerable<ConnectorAnswer> Connectors);

/// <summary>OCPI Connector.</summary>
/// <param name="Id">Its number.</param>
/// <param name="Standard">OCPI ConnectorType.</param>
/// <param name="PowerType">OCPI PowerType.</param>
/// <param name="MaxPowerW">In W.</param>
/// <param name="Tariff">company/name of its price list.</param>
public sealed record ConnectorAnswer(
    string Id, string Standard, string PowerType, int MaxPowerW, TariffId Tariff);

/// <summary>
/// OCPI Tariff in force. A simple one has `elements`; one with restrictions, limits or taxes has
/// `ocpi` instead.
/// </summary>
/// <param name="Id">company/name.</param>
/// <param name="Company">Whose it is.</param>
/// <param name="Hash">What a leg pins.</param>
/// <param name="Currency">ISO 4217.</param>
/// <param name="Elements">Prices that hold at any time.</param>
/// <param name="Ocpi">The whole tariff as the ledger has it.</param>
public sealed record TariffAnswer(
    TariffId Id,
    CompanyId Company,
    Digest Hash,
    Currency Currency,
    IEnumerable<TariffElementAnswer>? Elements,
    LedgerRecord<OcpiTariff>? Ocpi);

/// <summary>Prices that apply together.</summary>
/// <param name="PriceComponents">Each of another kind.</param>
public sealed record TariffElementAnswer(IEnumerable<PriceComponentAnswer> PriceComponents);

/// <summary>OCPI PriceComponent.</summary>
/// <param name="Type">What is priced.</param>
/// <param name="Price">In units of the currency, per kWh, hour or session.</param>
/// <param name="PriceMicros">The same in millionths.</param>
/// <param name="StepSize">What is billed at once, in Wh or s.</param>
public sealed record PriceComponentAnswer(
    TariffDimension Type, decimal Price, long PriceMicros, int StepSize);
