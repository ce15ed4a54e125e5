using System.Buffers;
using System.Buffers.Binary;
using System.Net.Security;
using Google.Protobuf;
using Tomada.Node.Peers.Wire;

namespace Tomada.Node.Peers.Transport;

/// <summary>
/// Sends the peer protocol's messages length-prefixed, directly over TLS. This avoids HTTP/2, which
/// hands each message between threads on both sides. One reader and one writer at a time.
/// </summary>
internal sealed class BareFrames(Stream secured)
{
    /// <summary>A Hello and a Proof, which unauthenticated clients may send.</summary>
    private const int HandshakeMessages = 2;

    private readonly byte[] _prefix = new byte[sizeof(uint)];
    private long _read;
    private long _progress;

    /// <summary>The ALPN protocol name.</summary>
    public static SslApplicationProtocol Protocol { get; } = new("tomada-peers/1");

    public Frame Current { get; private set; } = new();

    /// <summary>The bytes of messages that have arrived, including an incomplete one.</summary>
    public long Progress => Volatile.Read(ref _progress);

    /// <exception cref="IOException">The message is too large, cut off or malformed.</exception>
    public async Task<bool> MoveNext(CancellationToken cancellationToken)
    {
        if (await secured.ReadAtLeastAsync(
                _prefix, _prefix.Length, throwOnEndOfStream: false, cancellationToken)
            .ConfigureAwait(false) < _prefix.Length)
        {
            return false;
        }

        int length = AllowedLength();
        byte[] bytes = ArrayPool<byte>.Shared.Rent(length);
        for (int at = 0; at < length;)
        {
            int count = await secured
                .ReadAtLeastAsync(bytes.AsMemory(at, length - at), 1, true, cancellationToken)
                .ConfigureAwait(false);
            at += count;
            Volatile.Write(ref _progress, _progress + count);
        }

        Current = Frame.Parser.ParseFrom(bytes.AsSpan(0, length));
        ArrayPool<byte>.Shared.Return(bytes);
        return true;
    }

    public async Task WriteAsync(Frame message, CancellationToken cancellationToken)
    {
        int length = message.CalculateSize();
        byte[] bytes = ArrayPool<byte>.Shared.Rent(sizeof(uint) + length);
        BinaryPrimitives.WriteInt32BigEndian(bytes, length);
        message.WriteTo(bytes.AsSpan(sizeof(uint), length));
        await secured.WriteAsync(bytes.AsMemory(0, sizeof(uint) + length), cancellationToken)
            .ConfigureAwait(false);
        ArrayPool<byte>.Shared.Return(bytes);
    }

    private int AllowedLength()
    {
        bool isHandshake = ++_read <= HandshakeMessages;
        int most = PeerLimits.EnvelopeBytesMax
            + (isHandshake ? PeerLimits.HandshakeBytesMax : PeerLimits.FrameBytesMax);
        uint length = BinaryPrimitives.ReadUInt32BigEndian(_prefix);
        if (length > most)
        {
            PeerMetrics.FrameRefused(isHandshake ? "first" : "length");
            throw new IOException($"The peer sent a message of {length} bytes. The limit is "
                + $"{most}.");
        }

        return (int)length;
    }
}
