using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Whether a CPO may accept a card without a reply from its eMSP (after OCPI).</summary>
internal enum Whitelist
{
    /// <summary>The CPO may accept it while the eMSP is unreachable.</summary>
    AllowedOffline = 1,

    /// <summary>The eMSP must authorize every session.</summary>
    Never = 2,
}

/// <summary>A card as a CPO knows it, from its own cards or from an eMSP's list.</summary>
/// <param name="Home">The eMSP. It can be this company.</param>
/// <param name="Alias">The eMSP's name for the card. It differs for each CPO.</param>
/// <param name="IsValid">False if the card is blocked or has expired.</param>
/// <param name="Whitelist">What applies while the eMSP is unreachable.</param>
/// <param name="IsListFresh">Whether the eMSP confirmed its list in the last 24 hours.</param>
/// <param name="OfflineUntil">The wall time until which a fresh list allows it offline, or last
/// did.</param>
/// <param name="IsOutside">Whether it is the token of an eMSP outside the network.</param>
/// <param name="IsPartyOff">Whether staff do not accept that eMSP.</param>
internal sealed record ListedCard(
    CompanyId Home, string Alias, bool IsValid, Whitelist Whitelist, bool IsListFresh,
    DateTimeOffset? OfflineUntil = null, bool IsOutside = false, bool IsPartyOff = false);

/// <summary>One of the company's own cards, as seen by one CPO.</summary>
/// <param name="Number">The card's number in this node. It is safe to log.</param>
/// <param name="Driver">The id of the driver's car device, if the card has a holder.</param>
/// <param name="Whitelist">What applies while this node is unreachable.</param>
/// <param name="InvalidFrom">The wall time from which it is blocked or expired, if there is one.
/// </param>
/// <param name="LiableUntil">The wall time until which this company pays for sessions that the CPO
/// started offline. It is null while the card has no end. For a blocked card, it is when the CPO
/// acknowledged the block, and at most 24 hours after the block.</param>
/// <param name="Token">The number of its token, if it came from an OCPI backend.</param>
/// <param name="OfflineUntil">For a card that was once allowed offline, the wall time until which a
/// CPO may still have relied on that.</param>
internal sealed record OwnCard(
    long Number, string? Driver, Whitelist Whitelist, DateTimeOffset? InvalidFrom,
    DateTimeOffset? LiableUntil, long? Token = null, DateTimeOffset? OfflineUntil = null)
{
    public bool IsOutside => Number >= OutsideCards.FirstNumber;
}

/// <summary>The company's own cards and the lists of other eMSPs. Safe on any thread.</summary>
internal interface ICards
{
    /// <summary>Raised with the card's number after one of the own cards was blocked.</summary>
    event Action<long> Blocked;

    /// <summary>For a CPO: finds a card by the id that a reader reported.</summary>
    ListedCard? Find(string cardId);

    /// <summary>The same for a session that has started, whose eMSP may have changed since.
    /// </summary>
    ListedCard? Find(string cardId, DateTimeOffset? startedAt) => Find(cardId);

    /// <summary>For a CPO: lists the normalized IDs that have a prefix.</summary>
    IEnumerable<string> IdsStartingWith(string prefix) => [];

    /// <summary>For a CPO: finds up to two cards that a reader could have reported. Those of
    /// outside eMSPs count only if no member has one.</summary>
    ListedCard[] Match(string cardId, CardReader reader, DateTimeOffset? startedAt = null) =>
    [
        .. CardId.Candidates(cardId, reader, IdsStartingWith).Select(id => Find(id, startedAt))
            .OfType<ListedCard>().DistinctBy(each => (each.Home, each.Alias))
            .GroupBy(each => each.IsOutside).MinBy(each => each.Key)?.Take(2) ?? [],
    ];

    /// <summary>For a CPO: asks outside eMSPs about the IDs that a card can have, and stores the
    /// token of one that accepts it at the EVSEs.</summary>
    /// <returns>Null if one accepts it or none knows it. Otherwise the reason for its rejection,
    /// <see cref="CardReaders.StillDeciding"/> or <see cref="CardReaders.NoDecision"/>.</returns>
    Task<string?> DiscoverAsync(
        string[] cardIds, IReadOnlyList<EvseId> evses, CancellationToken ct) =>
        Task.FromResult<string?>(null);

    /// <summary>For an eMSP: finds its own card by the alias that a CPO was given.</summary>
    OwnCard? Resolve(CompanyId owner, string alias);

    /// <summary>Finds an own card by its number. Returns null if it was removed.</summary>
    OwnCardAnswer? Describe(long number, bool showsId) => null;

    /// <summary>Finds the own cards whose folded <see cref="NameOf"/> contains a word.</summary>
    IEnumerable<long> FindByName(string word) => [];

    /// <summary>Returns an own card's label, or else its masked ID.</summary>
    string? NameOf(long? number) =>
        number is { } n && Describe(n, showsId: false) is { } card ? card.Label ?? card.Id : null;
}
