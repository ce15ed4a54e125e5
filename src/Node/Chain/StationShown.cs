using Tomada.Api.Public;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>Where a status comes from.</summary>
public enum StatusSource
{
    /// <summary>No station has ever said what this EVSE shows.</summary>
    Nobody = EvseStatusSource.Nobody,

    /// <summary>The station said so, and lives.</summary>
    Station = EvseStatusSource.Station,

    /// <summary>The station said goodbye, or its will was published.</summary>
    Offline = EvseStatusSource.Offline,

    /// <summary>Nothing was heard of the station for three heartbeats.</summary>
    Silence = EvseStatusSource.Silence,

    /// <summary>What the station said was good until a time that has passed.</summary>
    Expired = EvseStatusSource.Expired,
}

/// <summary>What an EVSE says about itself, as far as it can be believed now.</summary>
/// <param name="Status">UNKNOWN unless the source is its station.</param>
/// <param name="Reservation">Whose turn it is.</param>
/// <param name="Since">Ledger time of the change; of what is not known: now.</param>
/// <param name="ValidUntil">Wall time; who shows it later shows UNKNOWN instead.</param>
/// <param name="Source">Where it comes from.</param>
/// <param name="Signature">Of its station, that the reservation's leg cannot be kept.</param>
public sealed record EvseShown(
    EvseStatus Status, LegId? Reservation, Timestamp Since, Timestamp ValidUntil,
    StatusSource Source, byte[]? Signature = null)
{
    /// <summary>The station's description of a fault. It is only for the company's staff.</summary>
    internal string? Error { get; init; }

    /// <inheritdoc cref="EvseStateBody.MayStart"/>
    internal bool MayStart { get; init; }

    /// <summary>The status that decides whether a driver may start.</summary>
    internal EvseStatus StatusForStart =>
        MayStart && Status == EvseStatus.OUTOFORDER ? EvseStatus.Available : Status;

    /// <summary>Whether nobody could charge there.</summary>
    internal bool IsOut => Status is EvseStatus.OUTOFORDER or EvseStatus.Inoperative;
}

/// <summary>A station as its company sees it.</summary>
/// <param name="Id">Its name.</param>
/// <param name="IsOnline">Whether it is connected and has not been silent for too long.</param>
/// <param name="Evses">What each of its EVSEs shows.</param>
public sealed record StationShown(
    string Id, bool IsOnline, IReadOnlyList<StationEvseShown> Evses);

/// <summary>An EVSE of a station.</summary>
/// <param name="Evse">Its id.</param>
/// <param name="Shown">What it shows.</param>
/// <param name="Acknowledged">Legs whose window the station has acknowledged.</param>
public sealed record StationEvseShown(
    EvseId Evse, EvseShown Shown, IReadOnlyList<LegId> Acknowledged);
