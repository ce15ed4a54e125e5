using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Tomada.Lab.Bench;

/// <summary>
/// One ZooKeeper session that sets the data of one node of its tree again and again, with next to
/// no cost of its own, as <see cref="HttpSubmitter"/> does for HTTP. The records are those of the
/// server's zookeeper.jute: big-endian numbers, and a length before text and bytes.
/// </summary>
internal sealed class ZooKeeperSubmitter : ISubmitter
{
    /// <summary>How long a session lives without a word.</summary>
    public const int SessionTimeoutMs = 600_000;

    private const int CreateRequest = 1;
    private const int SetDataRequest = 5;
    private const int NodeExists = -110;
    private const int AllPermissions = 31;
    private const int AnyVersion = -1;
    private const int ReplyHeaderBytes = 16;

    private readonly Socket _socket;
    private readonly byte[] _request;
    private readonly int _dataAt;
    private readonly byte[] _answer = new byte[1024];
    private int _exchange;

    private ZooKeeperSubmitter(Socket socket, string path)
    {
        _socket = socket;
        byte[] data = new byte[BenchBody.BodyBytes];
        data.AsSpan().Fill((byte)'x');
        _request = Frame(
            [.. Int(0), .. Int(SetDataRequest), .. Text(path), .. Bytes(data), .. Int(AnyVersion)]);
        _dataAt = _request.Length - sizeof(int) - data.Length;
    }

    /// <summary>Opens a session and makes what it will write to.</summary>
    public static async Task<ZooKeeperSubmitter> ConnectAsync(
        IPEndPoint member, string path, CancellationToken stop)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(member, stop);
        ZooKeeperSubmitter submitter = new(socket, path);
        // Protocol version, last change seen, timeout, no session yet, its password.
        byte[] hello =
        [
            .. Int(0), .. new byte[sizeof(long)], .. Int(SessionTimeoutMs),
            .. new byte[sizeof(long)], .. Bytes(new byte[16]),
        ];
        await submitter.ExchangeAsync(Frame(hello), stop);
        int made = await submitter.AskAsync(
            Frame(
                [
                    .. Int(0), .. Int(CreateRequest), .. Text(path), .. Bytes([]),
                    .. Int(1), .. Int(AllPermissions), .. Text("world"), .. Text("anyone"),
                    .. Int(0),
                ]),
            stop);
        return made is 0 or NodeExists
            ? submitter
            : throw new IOException($"the server returned error {made}");
    }

    public async Task<string?> SubmitAsync(CancellationToken stop)
    {
        BenchBody.WriteNumber(_request.AsSpan(_dataAt, BenchBody.NumberDigits), _exchange);
        int error = await AskAsync(_request, stop);
        return error == 0 ? null : $"the server returned error {error}";
    }

    public void Dispose() => _socket.Dispose();

    /// <summary>One request and its answer's error; 0 when there is none.</summary>
    private async Task<int> AskAsync(byte[] request, CancellationToken stop)
    {
        BinaryPrimitives.WriteInt32BigEndian(request.AsSpan(sizeof(int)), ++_exchange);
        int length = await ExchangeAsync(request, stop);
        return length < ReplyHeaderBytes
            ? throw new IOException("the response is too short")
            : BinaryPrimitives.ReadInt32BigEndian(_answer.AsSpan(ReplyHeaderBytes - sizeof(int)));
    }

    /// <summary>Sends a frame and reads one into the buffer; how long it is.</summary>
    private async Task<int> ExchangeAsync(byte[] request, CancellationToken stop)
    {
        await _socket.SendAsync(request, stop);
        await FillAsync(sizeof(int), stop);
        int length = BinaryPrimitives.ReadInt32BigEndian(_answer);
        if (length < 0 || length > _answer.Length)
        {
            throw new IOException($"a response of {length} bytes is too long");
        }

        await FillAsync(length, stop);
        return length;
    }

    private async Task FillAsync(int count, CancellationToken stop)
    {
        for (int read = 0; read < count;)
        {
            int more = await _socket.ReceiveAsync(_answer.AsMemory(read, count - read), stop);
            read += more > 0 ? more : throw new IOException("the server closed the connection");
        }
    }

    private static byte[] Frame(byte[] record) => [.. Int(record.Length), .. record];

    private static byte[] Text(string text) => Bytes(Encoding.UTF8.GetBytes(text));

    private static byte[] Bytes(byte[] bytes) => [.. Int(bytes.Length), .. bytes];

    private static byte[] Int(int value)
    {
        byte[] bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        return bytes;
    }
}
