using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Tomada.Lab.Bench;

/// <summary>
/// One HTTP/1.1 connection with next to no cost of its own: what a general client costs would be
/// counted against whoever is measured.
/// </summary>
internal sealed class HttpConnection : IDisposable
{
    private const int ResponseBytes = 16 * 1_024;
    private const int ResponseBytesMax = 4 * 1_024 * 1_024;

    private readonly Socket _socket;
    private readonly IPEndPoint _endPoint;
    private byte[] _response = new byte[ResponseBytes];

    private HttpConnection(Socket socket, IPEndPoint endPoint)
    {
        _socket = socket;
        _endPoint = endPoint;
    }

    /// <param name="endPoint">The server.</param>
    /// <param name="stop">Gives up.</param>
    /// <param name="from">An address of this machine; null for the usual one.</param>
    public static async Task<HttpConnection> ConnectAsync(
        IPEndPoint endPoint, CancellationToken stop, IPAddress? from = null)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        if (from is not null)
        {
            socket.Bind(new IPEndPoint(from, 0));
        }

        await socket.ConnectAsync(endPoint, stop);
        return new HttpConnection(socket, endPoint);
    }

    /// <summary>What stands before a body of JSON that is posted.</summary>
    public byte[] HeadOf(string path, string? bearer, int bodyBytes) => Encoding.ASCII.GetBytes(
        $"POST {path} HTTP/1.1\r\nHost: {_endPoint}\r\n"
        + (bearer is null ? "" : $"Authorization: Bearer {bearer}\r\n")
        + $"Content-Type: application/json\r\nContent-Length: {bodyBytes}\r\n\r\n");

    /// <summary>A read.</summary>
    public byte[] ReadOf(string path) => Encoding.ASCII.GetBytes(
        $"GET {path} HTTP/1.1\r\nHost: {_endPoint}\r\n\r\n");

    /// <summary>Sends a request, header and body.</summary>
    /// <returns>The whole response; it is overwritten by the next.</returns>
    public async Task<ReadOnlyMemory<byte>> SendAsync(
        ReadOnlyMemory<byte> request, CancellationToken stop)
    {
        await _socket.SendAsync(request, stop);
        int length = 0;
        while (true)
        {
            int read = await _socket.ReceiveAsync(_response.AsMemory(length), stop);
            if (read == 0)
            {
                throw new IOException("the server closed the connection");
            }

            length += read;
            if (IsWhole(_response.AsSpan(0, length)))
            {
                return _response.AsMemory(0, length);
            }

            if (length == ResponseBytesMax)
            {
                throw new IOException("the response is too long");
            }

            if (length == _response.Length)
            {
                Array.Resize(ref _response, 2 * length);
            }
        }
    }

    public void Dispose() => _socket.Dispose();

    /// <summary>
    /// Whether the response is all there, by its length or by its last chunk (RFC 9112, 6 and 7).
    /// </summary>
    public static bool IsWhole(ReadOnlySpan<byte> response)
    {
        int end = response.IndexOf("\r\n\r\n"u8);
        if (end < 0)
        {
            return false;
        }

        ReadOnlySpan<byte> body = response[(end + 4)..];
        ReadOnlySpan<byte> name = "\r\nContent-Length: "u8;
        int at = response[..end].IndexOf(name);
        if (at < 0)
        {
            return body.EndsWith("0\r\n\r\n"u8);
        }

        int length = 0;
        for (int i = at + name.Length; response[i] is >= (byte)'0' and <= (byte)'9'; i++)
        {
            length = (length * 10) + (response[i] - '0');
        }

        return body.Length >= length;
    }
}
