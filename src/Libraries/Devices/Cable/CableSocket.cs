using System.Net;
using System.Net.Sockets;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>The socket of a simulated station: cars of this machine find it in a folder.</summary>
/// <param name="folder">Shared by stations and cars.</param>
/// <param name="evse">Whose socket it is.</param>
public sealed class CableSocket(string folder, EvseId evse) : IPlugSource
{
    private TcpListener? _listener;

    public async Task<IPlug> NextAsync(CancellationToken ct)
    {
        if (_listener is null)
        {
            _listener = new TcpListener(IPAddress.Loopback, 0);
            _listener.Start();
            CableFolder.Publish(folder, evse, ((IPEndPoint)_listener.LocalEndpoint).Port);
        }

        return new Cable(await _listener.AcceptTcpClientAsync(ct).ConfigureAwait(false));
    }

    /// <summary>No: closing a cable is pulling the plug.</summary>
    public bool GoesOn(byte[] secret) => false;

    public ValueTask DisposeAsync()
    {
        if (_listener is not null)
        {
            _listener.Dispose();
            CableFolder.Remove(folder, evse);
        }

        return ValueTask.CompletedTask;
    }
}
