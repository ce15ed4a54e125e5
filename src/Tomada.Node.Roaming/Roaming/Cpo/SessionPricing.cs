using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Stores the tariffs that sessions pinned, and prices the sessions with them.</summary>
internal sealed class SessionPricing(CpoStore store) : SessionCosts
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

    /// <summary>Stores a tariff. Returns false if it has already left the ledger's state.</summary>
    public bool TryPin(LedgerState state, Digest hash)
    {
        if (!_tariffs.ContainsKey(hash) && TariffContent.Find(state, hash) is { } tariff)
        {
            store.Save(hash, tariff);
            _tariffs[hash] = tariff;
        }

        return _tariffs.ContainsKey(hash);
    }

    public override TariffContent TariffOf(Offer offer) =>
        _tariffs.GetValueOrDefault(offer.Tariff) ?? store.FindTariff(offer.Tariff)!;
}
