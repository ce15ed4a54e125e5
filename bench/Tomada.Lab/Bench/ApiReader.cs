using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Tomada.Lab.Bench;

/// <summary>
/// A stranger's connection to the public API that nobody waits for: whoever looks takes what has
/// come. So no thread is woken for an answer.
/// </summary>
internal sealed class ApiReader : IDisposable
{
    private const int AnswerBytesMax = 256 * 1_024;

    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private byte[] _answer = new byte[4_096];
    private int _length;

    /// <summary>When its request was due, in ticks of the monotonic clock.</summary>
    public long Due { get; private set; }

    /// <summary>When its stream last had something, likewise.</summary>
    public long Heard { get; private set; }

    /// <summary>Null when the answer is 200; else the answer.</summary>
    public string? Refusal => _answer.AsSpan(0, _length).StartsWith("HTTP/1.1 200"u8)
        ? null
        : Encoding.UTF8.GetString(_answer, 0, _length);

    /// <param name="endPoint">The node's public API.</param>
    /// <param name="from">An address of this machine.</param>
    /// <param name="stream">Asks for a stream, whose beginning is waited for; or null.</param>
    public void Open(IPEndPoint endPoint, IPAddress from, byte[]? stream = null)
    {
        _socket.ReceiveTimeout = (int)TimeSpan.FromSeconds(30).TotalMilliseconds;
        _socket.Bind(new IPEndPoint(from, 0));
        _socket.Connect(endPoint);
        if (stream is not null)
        {
            _socket.Send(stream);
            _length = _socket.Receive(_answer);
        }

        _socket.Blocking = false;
    }

    public void Ask(byte[] request, long due)
    {
        (Due, _length) = (due, 0);
        _socket.Send(request);
    }

    /// <summary>Takes what has come of the answer; whether it is all there.</summary>
    /// <exception cref="IOException">The node closed the connection, or says too much.</exception>
    public bool TryFinish()
    {
        while (Take(_answer.AsSpan(_length)) is > 0 and var read)
        {
            _length += read;
            if (HttpConnection.IsWhole(_answer.AsSpan(0, _length)))
            {
                return true;
            }

            if (_length == AnswerBytesMax)
            {
                throw new IOException("the response is too long");
            }

            if (_length == _answer.Length)
            {
                Array.Resize(ref _answer, 2 * _length);
            }
        }

        return false;
    }

    /// <summary>Takes all that has come of its stream, which is of no use to anybody.</summary>
    /// <exception cref="IOException">The node closed the connection.</exception>
    public void Drain(Span<byte> into, long now)
    {
        int read;
        do
        {
            read = Take(into);
            Heard = read > 0 ? now : Heard;
        }
        while (read == into.Length);
    }

    public void Dispose() => _socket.Dispose();

    private int Take(Span<byte> into)
    {
        int read = _socket.Receive(into, SocketFlags.None, out SocketError error);
        return error == SocketError.WouldBlock ? 0
            : read > 0 ? read
            : throw new IOException($"the node closed a connection ({error})");
    }
}
