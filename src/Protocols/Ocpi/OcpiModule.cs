using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi;

/// <summary>
/// One part of the bridge. Its constructor adds its routes, senders and pulls. It is constructed
/// when the node starts with a connection, or when the first connection is added to a running
/// node. All its background work runs through <see cref="OcpiWork"/>. A disposable one is disposed.
/// </summary>
internal abstract class OcpiModule
{
    /// <summary>Runs the module's own background work until it is canceled.</summary>
    public virtual Task RunAsync(CancellationToken ct) => Task.CompletedTask;

    /// <summary>
    /// Runs the background work for one registered backend. It is canceled and started again after
    /// each handshake and each change of the connection's settings.
    /// </summary>
    public virtual Task RunAsync(OcpiPartner partner, CancellationToken ct) => Task.CompletedTask;

    /// <summary>Returns a sentence about what a removal would lose; null if nothing.</summary>
    public virtual string? WhyNotRemove(OcpiPartner partner) => null;

    /// <summary>
    /// Withdraws and deletes what belongs to a connection. The backend's requests and the work for
    /// it have ended. It is called again after a failure or a restart, until it returns.
    /// </summary>
    public virtual Task RemoveAsync(OcpiPartner partner, CancellationToken ct) =>
        Task.CompletedTask;
}
