using System.Net;
using System.Net.Sockets;

namespace Tomada.Faults.Lan;

/// <summary>A fixed address that forwards each connection to the current target.</summary>
public sealed class TcpRelay : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Func<IPEndPoint> _target;

    public TcpRelay(Func<IPEndPoint> target)
    {
        _target = target;
        _listener.Start();
        Address = (IPEndPoint)_listener.LocalEndpoint;
        _ = AcceptAsync();
    }

    public IPEndPoint Address { get; }

    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                _ = ForwardAsync(await _listener.AcceptTcpClientAsync());
            }
        }
        catch (Exception closed) when (closed is SocketException or InvalidOperationException)
        {
            // The relay was disposed.
        }
    }

    private async Task ForwardAsync(TcpClient accepted)
    {
        using TcpClient client = accepted;
        using TcpClient server = new() { NoDelay = true };
        try
        {
            client.NoDelay = true;
            await server.ConnectAsync(_target());
            await await Task.WhenAny(
                client.GetStream().CopyToAsync(server.GetStream()),
                server.GetStream().CopyToAsync(client.GetStream()));
        }
        catch (Exception closed) when (
            closed is SocketException or IOException or InvalidOperationException)
        {
            // The client sees a closed connection and retries.
        }
    }
}
