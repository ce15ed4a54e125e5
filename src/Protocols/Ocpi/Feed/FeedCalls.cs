using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// The calls with which a node fetches statuses and location details from a CPO's node. They carry
/// names without the company, so a CPO can describe only its own objects.
/// </summary>
internal static class FeedCalls
{
    /// <summary>Returns the changes after a position, as soon as there are any.</summary>
    public static PeerCall<FeedPosition, FeedChanges> Changes { get; } =
        new(40, FeedPosition.Codec, FeedChanges.Codec);

    /// <summary>Returns the details of locations.</summary>
    public static PeerCall<DetailRequest, DetailReply> Details { get; } =
        new(41, DetailRequest.Codec, DetailReply.Codec);

    public static Codec<string> NameCodec() => Codecs.Text(1, IdRules.NameMax).Convert(
        name => IdRules.IsName(name) ? name : throw new FormatException("is not a name"),
        name => name,
        IdRules.NameAllowed);
}

/// <summary>How far a node has read a CPO's changes.</summary>
/// <param name="Epoch">Identifies one run of the CPO's node. With any other value, the CPO starts
/// from the beginning.</param>
/// <param name="Status">The number of the last status change.</param>
/// <param name="Detail">The number of the last change of details.</param>
internal sealed record FeedPosition(long Epoch, long Status, long Detail)
{
    public static Codec<FeedPosition> Codec { get; } = RecordCodec<FeedPosition>.Versioned(1)
        .Field(1, "epoch", x => x.Epoch, Codecs.Long(0, long.MaxValue))
        .Field(2, "status", x => x.Status, Codecs.Long(0, long.MaxValue))
        .Field(3, "detail", x => x.Detail, Codecs.Long(0, long.MaxValue));
}

/// <summary>The new status of an EVSE.</summary>
internal sealed record StatusChange(string Evse, EvseStatus Status);

/// <summary>The new hash of a location's details, or <see cref="SiteDetails.Removed"/>.</summary>
internal sealed record DetailChange(string Location, long Hash);

/// <summary>A page of a CPO's changes.</summary>
/// <param name="Next">The position for the next call.</param>
/// <param name="Statuses">The changed statuses.</param>
/// <param name="Details">The changed details.</param>
/// <param name="HasMore">Whether more changes are waiting.</param>
internal sealed record FeedChanges(
    FeedPosition Next, ImmutableArray<StatusChange> Statuses, ImmutableArray<DetailChange> Details,
    bool HasMore)
{
    public static Codec<FeedChanges> Codec { get; } = RecordCodec<FeedChanges>.Versioned(1)
        .Field(1, "next", x => x.Next, FeedPosition.Codec)
        .Field(
            2, "statuses", x => x.Statuses,
            Codecs.List(StatusCodec(), 0, FeedLimits.ChangesPerCallMax))
        .Field(
            3, "details", x => x.Details,
            Codecs.List(DetailCodec(), 0, FeedLimits.ChangesPerCallMax))
        .Field(4, "hasMore", x => x.HasMore, Codecs.Bool);

    private static Codec<StatusChange> StatusCodec() => RecordCodec<StatusChange>.Part()
        .Field(1, "evse", x => x.Evse, FeedCalls.NameCodec())
        .Field(2, "status", x => x.Status, Codecs.Enum<EvseStatus>());

    private static Codec<DetailChange> DetailCodec() => RecordCodec<DetailChange>.Part()
        .Field(1, "location", x => x.Location, FeedCalls.NameCodec())
        .Field(2, "hash", x => x.Hash, Codecs.Long(long.MinValue, long.MaxValue));
}

/// <summary>Asks for the details of locations, by their names.</summary>
internal sealed record DetailRequest(ImmutableArray<string> Locations)
{
    public static Codec<DetailRequest> Codec { get; } = RecordCodec<DetailRequest>.Versioned(1)
        .Field(
            1, "locations", x => x.Locations,
            Codecs.List(FeedCalls.NameCodec(), 1, FeedLimits.DetailsPerCallMax));
}

/// <summary>The details in JSON, in the order of the request, for as many as fit.</summary>
internal sealed record DetailReply(ImmutableArray<byte[]> Details)
{
    public static Codec<DetailReply> Codec { get; } = RecordCodec<DetailReply>.Versioned(1)
        .Field(
            1, "details", x => x.Details,
            Codecs.List(
                Codecs.Bytes(0, FeedLimits.DetailBytesMax), 1, FeedLimits.DetailsPerCallMax));
}
