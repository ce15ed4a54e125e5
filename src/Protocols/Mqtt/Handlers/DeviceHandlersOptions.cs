using System.Net;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Handlers;

/// <summary>What the device side of a node is made of.</summary>
internal sealed record DeviceHandlersOptions
{
    public required HandlerLedger Ledger { get; init; }

    /// <summary>Opened with <see cref="DeviceStore.Extension"/>.</summary>
    public required NodeStore Store { get; init; }

    public required string DataDirectory { get; init; }

    /// <summary>
    /// Where the broker listens; port 0 for a free one. Without <see cref="External"/>: loopback.
    /// </summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>A broker that is run elsewhere; default: one in this process.</summary>
    public ExternalBrokerOptions? External { get; init; }

    /// <summary>
    /// Where the broker listens for TLS; port 0 for a free one. Default: nowhere.
    /// </summary>
    public IPEndPoint? ListenTls { get; init; }

    /// <summary>
    /// Where the broker listens for WebSockets, at /mqtt; port 0 for a free one. Default: nowhere.
    /// </summary>
    public IPEndPoint? ListenWebSocket { get; init; }

    /// <summary>
    /// For the TLS certificate: how devices find the broker, beside this machine's own name and
    /// addresses.
    /// </summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>
    /// The roads that trips are planned on; without them plan requests are UNAVAILABLE.
    /// </summary>
    public CurrentRoads? Roads { get; init; }

    /// <summary>
    /// Finds the receipt of a trip, and waits a while for it; null when there is none. Without it
    /// receipts are UNAVAILABLE.
    /// </summary>
    public Func<TripId, CancellationToken, Task<string?>>? Receipts { get; init; }

    /// <summary>
    /// What other companies say of their EVSEs; without it the ledger's word is what plans use.
    /// </summary>
    public LiveAvailability? Owners { get; init; }

    public required EmspService Emsp { get; init; }

    public required TripService Trips { get; init; }

    public required CpoService Cpo { get; init; }

    public required SignedValueService SignedValues { get; init; }

    /// <summary>Replaces the broker, as a simulation without sockets does.</summary>
    internal Func<DeviceLog, Func<NodeBody>, DeviceBroker>? CreateBroker { get; init; }

    /// <summary>Receives each block before the handlers do. Default: nothing.</summary>
    internal Action<Ledger.AppliedBlock>? OnBlock { get; init; }

    public required TimeProvider Wall { get; init; }

    /// <summary>What an operator should know of.</summary>
    public required ILogger Logger { get; init; }
}
