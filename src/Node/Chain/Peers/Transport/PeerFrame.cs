using Tomada.Node.Peers.Calls;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Peers.Links;

namespace Tomada.Node.Peers.Transport;

/// <summary>A frame between two nodes: its kind in one byte, then the content.</summary>
internal static class PeerFrame
{
    /// <exception cref="ArgumentOutOfRangeException">The content is more than a frame may
    /// have.</exception>
    public static byte[] Of(FrameKind kind, ReadOnlyMemory<byte> content)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(
            content.Length, PeerLimits.FrameBytesMax - 1, nameof(content));
        byte[] frame = new byte[content.Length + 1];
        frame[0] = (byte)kind;
        content.Span.CopyTo(frame.AsSpan(1));
        return frame;
    }

    public static bool HasRightLength(ReadOnlySpan<byte> frame) => frame.Length >= 2
        && (frame.Length >= CallFrame.HeaderBytes || (FrameKind)frame[0] != FrameKind.Call)
        && frame.Length <= BytesMax((FrameKind)frame[0])
        && (frame.Length == Pulse.Size || (FrameKind)frame[0] != FrameKind.Alive);

    private static int BytesMax(FrameKind kind) => kind switch
    {
        FrameKind.Founding => PeerLimits.FoundingBytesMax,
        FrameKind.Announcement => PeerLimits.DatagramBytesMax + 1,
        FrameKind.Alive => Pulse.Size,
        FrameKind.Instance => InstanceClaim.BytesMax,
        FrameKind.Call => CallFrame.HeaderBytes + CallLimits.CallBytesMax,
        _ => PeerLimits.FrameBytesMax,
    };
}
