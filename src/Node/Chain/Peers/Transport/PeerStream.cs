using System.Net;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Google.Protobuf;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Wire;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Transport;

/// <summary>Both directions of one stream, whichever side opened it.</summary>
/// <param name="reader">What the other side sends.</param>
/// <param name="writer">What this side sends.</param>
/// <param name="presentedKey">Hash of the key of the certificate that it showed.</param>
/// <param name="remote">Its address, as this side sees it.</param>
/// <param name="admission">Of a connection that was accepted; null for one that was
/// dialled.</param>
internal sealed class PeerStream(
    BareFrames reader, BareFrames writer,
    Digest presentedKey, IPAddress remote, Admission? admission)
{
    private ReadOnlyMemory<byte> _several;

    /// <summary>Hash of the key of the certificate that the other side showed.</summary>
    public Digest PresentedKey => presentedKey;

    /// <summary>The other side's address, as this side sees it.</summary>
    public IPAddress Remote => remote;

    /// <summary>Whether this side opened the connection.</summary>
    public bool IsDialer => admission is null;

    /// <summary>The company in the certificate of a node that chose HTTP/2, as only release 1.0.0
    /// does.</summary>
    public CompanyId? FirstReleaseCompany { get; private init; }

    /// <summary>Who the other side says it is; null before it says.</summary>
    public CompanyId? Claimed { get; set; }

    /// <summary>What the other side says of its program, with its hello.</summary>
    public NodeProgram? Program { get; private set; }

    /// <summary>What this side's hello reports.</summary>
    public NodeProgram OwnProgram { get; set; } = NodeProgram.Own;

    /// <summary>The number of the other side's process, from its Hello.</summary>
    public long Run { get; private set; }

    /// <summary>The other side's instance claim; empty if it is a restored copy.</summary>
    public ReadOnlyMemory<byte> Claim { get; private set; }

    /// <summary>The newest claim of this company that the other side has; may be empty.</summary>
    public ReadOnlyMemory<byte> OwnClaim { get; private set; }

    /// <summary>Increases when a part of a large frame arrives.</summary>
    public long Progress => reader.Progress;

    /// <summary>Creates the stream of a connection whose TLS has succeeded.</summary>
    public static PeerStream Over(SslStream secured, IPAddress remote, Admission? admission)
    {
        BareFrames frames = new(secured);
        X509Certificate2 shown = (X509Certificate2)secured.RemoteCertificate!;
        return new(frames, frames, NodeKeys.KeyHash(shown), remote, admission)
        {
            FirstReleaseCompany =
                secured.NegotiatedApplicationProtocol == SslApplicationProtocol.Http2
                && CompanyId.TryParse(
                    shown.GetNameInfo(X509NameType.SimpleName, false), out CompanyId company)
                    ? company
                    : null,
        };
    }

    /// <summary>Lifts the limits for unauthenticated clients.</summary>
    public void Proven() => admission?.Prove();

    /// <inheritdoc cref="Admission.NoteMember"/>
    public void NoteMember(CompanyId member) => admission?.NoteMember?.Invoke(member);

    /// <summary>Cuts the connection, whatever still waits in it.</summary>
    public void Cut() => admission?.Cut();

    /// <summary>The next frame; null at the end of the stream, or when it is malformed.</summary>
    public async ValueTask<ReadOnlyMemory<byte>?> ReadAsync(CancellationToken stop)
    {
        if (_several.IsEmpty)
        {
            if (!await reader.MoveNext(stop).ConfigureAwait(false))
            {
                return null;
            }

            Frame read = reader.Current;
            if (read.Several.IsEmpty)
            {
                return read.Content.Memory;
            }

            _several = read.Several.Memory;
            if (_several.Length > PeerLimits.BatchBytesMax || !read.Content.IsEmpty)
            {
                PeerMetrics.FrameRefused("batch");
                return null;
            }
        }

        if (!SendQueue.TrySplit(ref _several, out ReadOnlyMemory<byte> frame))
        {
            PeerMetrics.FrameRefused("batch");
            return null;
        }

        return frame;
    }

    /// <summary>Writes one frame, or several that <see cref="SendQueue"/> put together.</summary>
    public Task WriteAsync(ReadOnlyMemory<byte> bytes, bool several, CancellationToken stop)
    {
        ByteString content = UnsafeByteOperations.UnsafeWrap(bytes);
        return writer.WriteAsync(
            several ? new Frame { Several = content } : new Frame { Content = content }, stop);
    }

    /// <summary>Writes a message of the handshake; a hello says what program this is.</summary>
    public Task WriteAsync(HandshakeMessage message, CancellationToken stop) =>
        WriteAsync(message, [], stop);

    /// <summary>Writes a message of the handshake with an instance claim.</summary>
    public Task WriteAsync(
        HandshakeMessage message, byte[] claim, CancellationToken stop) => writer.WriteAsync(
        new Frame
        {
            Content = UnsafeByteOperations.UnsafeWrap(HandshakeMessage.Codec.Encode(message)),
            Program = message is Hello ? OwnProgram.ToWire() : null,
            Claim = UnsafeByteOperations.UnsafeWrap(claim),
        },
        stop);

    /// <summary>The next frame as a handshake message; null for anything else.</summary>
    public async ValueTask<HandshakeMessage?> ReadHandshakeAsync(CancellationToken stop)
    {
        if (await ReadAsync(stop).ConfigureAwait(false)
                is not { Length: <= PeerLimits.HandshakeBytesMax } bytes
            || !HandshakeMessage.Codec.TryDecode(bytes, out HandshakeMessage? message, out _))
        {
            return null;
        }

        ReadOnlyMemory<byte> claim = reader.Current.Claim.Memory;
        if (message is Hello hello)
        {
            Program = NodeProgram.Of(reader.Current);
            (Run, Claim) = (Fence.RunOf(hello.Nonce.ToArray()), claim);
        }
        else
        {
            OwnClaim = claim;
        }

        return message;
    }
}
