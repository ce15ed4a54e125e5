using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.DriverApp.Reports;

/// <summary>The kind of fault that a driver reports. The numbers are sent to other nodes.</summary>
internal enum FaultProblem
{
    NoStart = 1,
    Interrupted = 2,
    Damaged = 3,
    Blocked = 4,
    Other = 5,
}

/// <summary>A fault report as the eMSP sends it to the CPO. It does not name the driver.</summary>
internal sealed record FaultCall(
    string Id, EvseId Evse, FaultProblem Problem, string? Comment, Timestamp At)
{
    public static Codec<FaultCall> Codec { get; } = RecordCodec<FaultCall>.Versioned(1)
        .Field(1, "id", x => x.Id, Codecs.Text(1, 36))
        .Field(2, "evse", x => x.Evse, EvseId.Codec)
        .Field(3, "problem", x => x.Problem, Codecs.Enum<FaultProblem>())
        .Optional(4, "comment", x => x.Comment, Codecs.Text(1, 3 * DriverAppLimits.CommentMax))
        .Field(5, "at", x => x.At, Timestamp.Codec);

    public static PeerCall<FaultCall, FaultResult> Call { get; } =
        new(60, Codec, FaultResult.Codec);
}

/// <summary>The CPO's response to a fault report.</summary>
/// <param name="IsStored">False if the eMSP should try again later.</param>
internal sealed record FaultResult(bool IsStored)
{
    public static Codec<FaultResult> Codec { get; } = RecordCodec<FaultResult>.Versioned(1)
        .Field(1, "isStored", x => x.IsStored, Codecs.Bool);
}
