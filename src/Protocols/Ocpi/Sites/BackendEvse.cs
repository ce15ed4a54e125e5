using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>OCPI's Status of an EVSE. The numbers are stored.</summary>
internal enum BackendStatus
{
    Unknown = 0,
    Available = 1,
    Blocked = 2,
    Charging = 3,
    Inoperative = 4,
    OutOfOrder = 5,
    Planned = 6,
    Removed = 7,
    Reserved = 8,
}

/// <summary>Converts and classifies statuses.</summary>
internal static class BackendStatuses
{
    private static readonly string[] s_names =
        [.. Enum.GetNames<BackendStatus>().Select(each => each.ToUpperInvariant())];

    public static string ToOcpi(this BackendStatus status) => s_names[(int)status];

    /// <exception cref="OcpiFieldException">The status is missing or invalid.</exception>
    public static BackendStatus Read(OcpiFields evse) =>
        (BackendStatus)Array.IndexOf(s_names, evse.Choice("status", s_names));

    /// <summary>Returns whether the EVSE physically exists.</summary>
    public static bool Exists(this BackendStatus status) =>
        status is not (BackendStatus.Planned or BackendStatus.Removed);

    public static EvseStatus ToStation(this BackendStatus status) => status switch
    {
        BackendStatus.Available => EvseStatus.Available,
        BackendStatus.Blocked => EvseStatus.Blocked,
        BackendStatus.Charging => EvseStatus.Charging,
        BackendStatus.Reserved => EvseStatus.Reserved,
        BackendStatus.OutOfOrder => EvseStatus.OUTOFORDER,
        BackendStatus.Unknown => EvseStatus.Unknown,
        _ => EvseStatus.Inoperative,
    };
}

/// <summary>A connector's number on the ledger, and its ID in the backend.</summary>
internal readonly record struct BackendConnector(int Number, string Id);

/// <summary>An EVSE of one of the company's backends.</summary>
/// <param name="Id">Its ledger ID.</param>
/// <param name="Location">The ledger ID of its location.</param>
/// <param name="Connection">The connection's name.</param>
/// <param name="Party">The backend's party that operates it.</param>
/// <param name="LocationId">The location's ID in the backend.</param>
/// <param name="Uid">Its uid in the backend.</param>
/// <param name="Connectors">Its connectors, also those that are not on the ledger.</param>
/// <param name="Capabilities">OCPI's capabilities, in upper case.</param>
internal sealed record BackendEvse(
    EvseId Id, LocationId Location, string Connection, OcpiParty Party, string LocationId,
    string Uid, ImmutableArray<BackendConnector> Connectors, ImmutableArray<string> Capabilities)
{
    public string? ConnectorId(int number) =>
        Connectors.FirstOrDefault(each => each.Number == number).Id;

    public int? ConnectorNumber(string id) => Connectors
        .Where(each => each.Id.Equals(id, StringComparison.OrdinalIgnoreCase))
        .Select(each => (int?)each.Number)
        .FirstOrDefault();

    public bool Can(string capability) => Capabilities.Contains(capability);
}

/// <summary>Identifies a location or a tariff in a backend. IDs ignore case.</summary>
internal readonly record struct BackendKey(string Connection, OcpiParty Party, string Id)
{
    public bool Equals(BackendKey other) => Connection == other.Connection && Party == other.Party
        && string.Equals(Id, other.Id, StringComparison.OrdinalIgnoreCase);

    public override int GetHashCode() =>
        HashCode.Combine(Connection, Party, StringComparer.OrdinalIgnoreCase.GetHashCode(Id));

    /// <summary>Returns the key under which its problems are listed.</summary>
    public override string ToString() => $"{Party}/{Id.ToUpperInvariant()}";
}
