using System.Net;
using System.Net.Sockets;

namespace Tomada.Faults.Lan;

/// <summary>A fixed address that forwards each connection to the current target.</summary>
public sealed class TcpRelay : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Func<IPEndPoint> _target;
    private TaskCompletionSource _reset = new();

    public TcpRelay(Func<IPEndPoint> target)
    {
        _target = target;
        _listener.Start();
        Address = (IPEndPoint)_listener.LocalEndpoint;
        _ = AcceptAsync();
    }

    public IPEndPoint Address { get; }

    /// <summary>Closes the open connections, so that clients connect to the new target.</summary>
    public void Reset() =>
        Interlocked.Exchange(ref _reset, new TaskCompletionSource()).TrySetResult();

    public void Dispose()
    {
        _listener.Dispose();
        Reset();
    }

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
            Task reset = _reset.Task;
            client.NoDelay = true;
            await server.ConnectAsync(_target());
            await await Task.WhenAny(
                reset,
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
