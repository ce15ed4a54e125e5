using System.Buffers.Binary;
using System.Net.Sockets;
using System.Text;
using System.Threading.Channels;

namespace Tomada.Ocpp.Tests;

/// <summary>
/// A WebSocket made of bytes (RFC 6455) that never answers a ping, which no library will do.
/// </summary>
internal sealed class MuteSocket : IAsyncDisposable
{
    private const int TextFrame = 1;
    private const int FirstControlFrame = 8;

    private readonly TcpClient _tcp = new();
    private readonly Channel<(int Kind, string Text)> _frames =
        Channel.CreateUnbounded<(int, string)>();

    private Task _reading = Task.CompletedTask;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static async Task<MuteSocket> ConnectAsync(Uri address)
    {
        MuteSocket socket = new();
        await socket._tcp.ConnectAsync(address.Host, address.Port, Ct);
        await socket._tcp.GetStream().WriteAsync(
            Encoding.ASCII.GetBytes(
                $"GET {address.AbsolutePath} HTTP/1.1\r\nHost: {address.Authority}\r\n"
                + "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Protocol: ocpp1.6\r\n"
                + $"Sec-WebSocket-Key: {Convert.ToBase64String(new byte[16])}\r\n\r\n"),
            Ct);
        socket._reading = socket.ReadAsync();
        return socket;
    }

    /// <summary>Waits until the other side has sent so many signs of life.</summary>
    public async Task PingedAsync(int times)
    {
        while (times > 0)
        {
            times -= (await _frames.Reader.ReadAsync(Ct)).Kind >= FirstControlFrame ? 1 : 0;
        }
    }

    /// <summary>Sends a short text; the answer to it.</summary>
    public async Task<string> CallAsync(string text)
    {
        // Masked, as a client must, with zeros.
        byte[] frame =
            [0x81, (byte)(0x80 | text.Length), 0, 0, 0, 0, .. Encoding.ASCII.GetBytes(text)];
        await _tcp.GetStream().WriteAsync(frame, Ct);
        while (true)
        {
            (int kind, string said) = await _frames.Reader.ReadAsync(Ct);
            if (kind == TextFrame && said.StartsWith("[3,", StringComparison.Ordinal))
            {
                return said;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        _tcp.Dispose();
        await _reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ReadAsync()
    {
        NetworkStream stream = _tcp.GetStream();
        byte[] one = new byte[1];
        string head = string.Empty;
        while (!head.EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            await stream.ReadExactlyAsync(one, Ct);
            head += (char)one[0];
        }

        while (true)
        {
            byte[] begin = new byte[2];
            await stream.ReadExactlyAsync(begin, Ct);
            int length = begin[1] & 0x7f;
            if (length == 126)
            {
                byte[] more = new byte[2];
                await stream.ReadExactlyAsync(more, Ct);
                length = BinaryPrimitives.ReadUInt16BigEndian(more);
            }

            byte[] text = new byte[length];
            await stream.ReadExactlyAsync(text, Ct);
            _frames.Writer.TryWrite((begin[0] & 0x0f, Encoding.UTF8.GetString(text)));
        }
    }
}
