using System.Collections.Concurrent;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Emsp;

/// <summary>A company's own cards. Each card's id is also its alias at every CPO.</summary>
internal sealed class FakeCards(CompanyId home) : ICards
{
    private readonly ConcurrentDictionary<string, OwnCard> _cards = [];

    public event Action<long>? Blocked;

    public void Add(string id, string? driver, Whitelist whitelist = Whitelist.AllowedOffline) =>
        _cards[id] = new OwnCard(_cards.Count + 1, driver, whitelist, null, null);

    public void Block(string id, DateTimeOffset at, DateTimeOffset liableUntil)
    {
        _cards[id] = _cards[id] with { InvalidFrom = at, LiableUntil = liableUntil };
        Blocked?.Invoke(_cards[id].Number);
    }

    public void ForbidOffline(string id, DateTimeOffset reliedOnUntil) =>
        _cards[id] = _cards[id] with { Whitelist = Whitelist.Never, OfflineUntil = reliedOnUntil };

    public ListedCard? Find(string cardId) => _cards.TryGetValue(cardId, out OwnCard? card)
        ? new ListedCard(home, cardId, card.InvalidFrom is null, card.Whitelist, true)
        : null;

    public OwnCard? Resolve(CompanyId owner, string alias) => _cards.GetValueOrDefault(alias);
}
