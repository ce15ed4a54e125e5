using Tomada.Node.Configuration;
using Tomada.Node.Handlers.Plans;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi;

/// <summary>What the driver's page needs beside the ledger.</summary>
/// <param name="Roads">Between whose places journeys are planned.</param>
/// <param name="MapBroker">Adds the company's MQTT broker to the listener, over WebSockets, so that
/// one address is enough for a driver. Its routes stay public when the audit is restricted.
/// </param>
/// <param name="Map">Returns the map's background, with an absolute path. Default: none.</param>
public sealed record DriverSide(
    CurrentRoads Roads, Action<IEndpointRouteBuilder> MapBroker, Func<MapConfig>? Map = null)
{
    /// <summary>Returns whether a credential is that of a leg's driver.</summary>
    public Func<string, LegId, bool>? IsDriverOf { get; init; }

    /// <summary>
    /// The same on a standby, whose own credentials may be old. It throws
    /// <see cref="HttpRequestException"/> if the active node does not respond.
    /// </summary>
    public Func<string, LegId, CancellationToken, Task<bool>>? AskActiveAsync { get; init; }
}
