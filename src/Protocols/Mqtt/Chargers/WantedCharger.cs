using System.Collections.Immutable;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Node.Chargers;

/// <summary>An OCPP charging station that an import adds or changes.</summary>
/// <param name="Id">Its OCPP identity.</param>
/// <param name="Station">Its MQTT device ID.</param>
/// <param name="IsNew">Whether the gateway does not have it yet.</param>
/// <param name="Evses">All of its EVSEs.</param>
/// <param name="Password">Its new password; null keeps the present one.</param>
internal sealed record WantedCharger(
    string Id, string Station, bool IsNew, ImmutableArray<ChargerEvse> Evses, string? Password)
{
    /// <summary>Returns the identity of the station that serves each EVSE.</summary>
    public static ILookup<EvseId, string> StationsByEvse(IEnumerable<ChargerConfig> chargers) =>
        chargers.SelectMany(each => each.Evses, (each, evse) => (Evse: evse.Id, each.Id))
            .ToLookup(each => each.Evse, each => each.Id);
}
