using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Cards;

/// <summary>The calls with which an eMSP keeps a CPO's copy of its card list current.</summary>
internal static class CardListCalls
{
    /// <summary>A change number or a count.</summary>
    internal static Codec<long> Number { get; } = Codecs.Long(0, long.MaxValue);

    internal static Codec<byte[]> Alias { get; } = Codecs.Bytes(CardAliases.Size, CardAliases.Size);

    public static PeerCall<ListPage, ListReceipt> Send { get; } =
        new(1, ListPage.Codec, ListReceipt.Codec);

    /// <summary>Asks the CPO to erase the caller's list.</summary>
    public static PeerCall<ListWithdrawal, ListReceipt> Withdraw { get; } =
        new(2, ListWithdrawal.Codec, ListReceipt.Codec);

    /// <summary>Reads the CPO's copy of the caller's list.</summary>
    public static PeerCall<CopyRequest, CopyPage> Read { get; } =
        new(3, CopyRequest.Codec, CopyPage.Codec);
}

internal enum CardState
{
    Valid = 1,
    Blocked = 2,
    Removed = 3,
}

/// <summary>The current state of one card, as a CPO gets it.</summary>
internal sealed record ListEntry(
    string Id, byte[] Alias, CardState State, CardType Type, Whitelist Whitelist,
    Timestamp? ExpiresAt)
{
    private static readonly Codec<string> s_id = Codecs.Text(1, DeviceLimits.CardMax).Convert(
        id => CardId.Normalize(id) == id ? id : throw new FormatException("It is not normalized."),
        id => id);

    public static Codec<ListEntry> Codec { get; } = RecordCodec<ListEntry>.Part()
        .Field(1, "id", x => x.Id, s_id)
        .Field(2, "alias", x => x.Alias, CardListCalls.Alias)
        .Field(3, "state", x => x.State, Codecs.Enum<CardState>())
        .Field(4, "type", x => x.Type, Codecs.Enum<CardType>())
        .Field(5, "whitelist", x => x.Whitelist, Codecs.Enum<Whitelist>())
        .OptionalValue(6, "expiresAt", x => x.ExpiresAt, Timestamp.Codec);
}

/// <summary>The next part of a list. Without cards, it only confirms the CPO's position.</summary>
/// <param name="Stream">A random number. A new one with <paramref name="After"/> 0 starts the list
/// again.</param>
/// <param name="After">The change number that the CPO must have reached.</param>
/// <param name="Through">The change number that it reaches with this page.</param>
/// <param name="IsLast">Whether the list has no later change.</param>
/// <param name="Cards">The cards whose latest change is in that range, in order.</param>
/// <param name="Blocks">Blocks that the CPO has not acknowledged. They apply at any position, so
/// that a block does not wait for a long transfer.</param>
internal sealed record ListPage(
    long Stream, long After, long Through, bool IsLast, ImmutableArray<ListEntry> Cards,
    ImmutableArray<ListEntry> Blocks)
{
    private static readonly Codec<ImmutableArray<ListEntry>> s_entries =
        Codecs.List(ListEntry.Codec, 0, CardLimits.PageCardsMax);

    public static Codec<ListPage> Codec { get; } = RecordCodec<ListPage>.Versioned(1)
        .Field(1, "stream", x => x.Stream, Codecs.Long(1, long.MaxValue))
        .Field(2, "after", x => x.After, CardListCalls.Number)
        .Field(3, "through", x => x.Through, CardListCalls.Number)
        .Field(4, "isLast", x => x.IsLast, Codecs.Bool)
        .Field(5, "cards", x => x.Cards, s_entries)
        .Field(6, "blocks", x => x.Blocks, s_entries);
}

/// <summary>Asks for the cards whose IDs follow <paramref name="After"/>.</summary>
/// <param name="After">The last ID of the previous page; absent for the first page.</param>
internal sealed record CopyRequest(string? After)
{
    public static Codec<CopyRequest> Codec { get; } = RecordCodec<CopyRequest>.Versioned(1)
        .Optional(1, "after", x => x.After, Codecs.Text(1, DeviceLimits.CardMax));
}

/// <summary>A part of the CPO's copy. A page that is not full is the last one.</summary>
/// <param name="Stream">The stream of the copy; 0 if there is no copy.</param>
/// <param name="Position">The change number that the copy has reached.</param>
/// <param name="Cards">The cards, in the order of their IDs.</param>
internal sealed record CopyPage(long Stream, long Position, ImmutableArray<ListEntry> Cards)
{
    public static Codec<CopyPage> Codec { get; } = RecordCodec<CopyPage>.Versioned(1)
        .Field(1, "stream", x => x.Stream, CardListCalls.Number)
        .Field(2, "position", x => x.Position, CardListCalls.Number)
        .Field(3, "cards", x => x.Cards, Codecs.List(ListEntry.Codec, 0, CardLimits.PageCardsMax));
}

/// <summary>Ends the sharing of a list.</summary>
/// <param name="EndedAt">The wall time at which the eMSP ended it.</param>
internal sealed record ListWithdrawal(Timestamp EndedAt)
{
    public static Codec<ListWithdrawal> Codec { get; } = RecordCodec<ListWithdrawal>.Versioned(1)
        .Field(1, "endedAt", x => x.EndedAt, Timestamp.Codec);
}

/// <summary>A card whose ID another company claims too. That company is not named.</summary>
/// <param name="Alias">The card.</param>
/// <param name="Stands">Whether the CPO treats the card as the receiver's.</param>
internal sealed record ListConflict(byte[] Alias, bool Stands)
{
    public static Codec<ListConflict> Codec { get; } = RecordCodec<ListConflict>.Part()
        .Field(1, "alias", x => x.Alias, CardListCalls.Alias)
        .Field(2, "stands", x => x.Stands, Codecs.Bool);
}

/// <summary>Why a CPO did not apply a page.</summary>
internal enum ListRejection
{
    TooManyCards = 1,
    TooManyRestarts = 2,
}

/// <summary>The state of the CPO's copy on disk. It acknowledges the page's blocks.</summary>
/// <param name="Stream">The stream of the copy; 0 if there is no copy.</param>
/// <param name="Position">The change number that the copy has reached.</param>
/// <param name="Cards">The number of cards in the copy.</param>
/// <param name="ConflictCount">How many of them another company claims too.</param>
/// <param name="Conflicts">The first of those cards.</param>
/// <param name="Rejection">Present if the page's cards exceeded a limit.</param>
internal sealed record ListReceipt(
    long Stream, long Position, long Cards, long ConflictCount,
    ImmutableArray<ListConflict> Conflicts, ListRejection? Rejection)
{
    public static ListReceipt None { get; } = new(0, 0, 0, 0, [], null);

    public static Codec<ListReceipt> Codec { get; } = RecordCodec<ListReceipt>.Versioned(1)
        .Field(1, "stream", x => x.Stream, CardListCalls.Number)
        .Field(2, "position", x => x.Position, CardListCalls.Number)
        .Field(3, "cards", x => x.Cards, CardListCalls.Number)
        .Field(4, "conflictCount", x => x.ConflictCount, CardListCalls.Number)
        .Field(
            5, "conflicts", x => x.Conflicts,
            Codecs.List(ListConflict.Codec, 0, CardLimits.ConflictsNamedMax))
        .OptionalValue(6, "rejection", x => x.Rejection, Codecs.Enum<ListRejection>());
}
