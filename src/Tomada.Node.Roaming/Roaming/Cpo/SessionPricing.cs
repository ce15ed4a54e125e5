using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Finds a tariff as it was at a time, or returns null if today's applies.</summary>
internal delegate TariffContent? FindEarlierTariff(LedgerState state, TariffId id, Timestamp at);

/// <summary>Stores the tariffs that sessions pinned, and prices the sessions with them.</summary>
internal sealed class SessionPricing(CpoStore store, FindEarlierTariff? findEarlier = null)
    : SessionCosts
{
    private readonly ConcurrentDictionary<Digest, TariffContent> _tariffs = [];

    /// <summary>Lists an EVSE's connectors, and stores their tariffs, which may later leave the
    /// ledger's state.</summary>
    public ImmutableArray<Offer> Pin(LedgerState state, EvseId evse)
    {
        ImmutableArray<Offer> offers = Offer.At(state, evse);
        foreach (Offer offer in offers)
        {
            TryPin(state, offer.Tariff);
        }

        return offers;
    }

    /// <summary>Does the same with the tariffs that applied at a session's start.</summary>
    public ImmutableArray<Offer> Pin(LedgerState state, EvseId evse, Timestamp startedAt) =>
    [
        .. Pin(state, evse).Select(offer =>
        {
            PutEvse published = state.Evses[evse].Published;
            TariffId id = published.Connectors.First(each => each.Number == offer.Connector).Tariff
                ?? published.Tariff;
            return findEarlier?.Invoke(state, id, startedAt) is { } earlier
                ? offer with { Tariff = Keep(earlier.Hash(), earlier) }
                : offer;
        }),
    ];

    /// <summary>Stores a tariff. Returns false if it has already left the ledger's state.</summary>
    public bool TryPin(LedgerState state, Digest hash)
    {
        if (!_tariffs.ContainsKey(hash) && TariffContent.Find(state, hash) is { } tariff)
        {
            Keep(hash, tariff);
        }

        return _tariffs.ContainsKey(hash);
    }

    public override TariffContent TariffOf(Offer offer) =>
        _tariffs.GetValueOrDefault(offer.Tariff) ?? store.FindTariff(offer.Tariff)!;

    private Digest Keep(Digest hash, TariffContent tariff)
    {
        if (!_tariffs.ContainsKey(hash))
        {
            store.Save(hash, tariff);
            _tariffs[hash] = tariff;
        }

        return hash;
    }
}
