using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Finds a connector's tariff at a time, or returns null if today's applies.</summary>
internal delegate TariffContent? FindEarlierTariff(LedgerState state, Offer offer, Timestamp at);

/// <summary>Lists the tariffs that a connector has had since a time.</summary>
internal delegate List<TariffContent> ListTariffsSince(
    LedgerState state, Offer offer, Timestamp at);

/// <summary>Finds an EVSE that has left the ledger's state since a time.</summary>
internal delegate RemovedEvse? FindRemovedEvse(LedgerState state, EvseId evse, Timestamp at);

/// <summary>Stores the tariffs that sessions pinned, and prices the sessions with them.</summary>
internal sealed class SessionPricing(
    CpoStore store, FindEarlierTariff findEarlier, FindRemovedEvse findRemoved,
    ListTariffsSince listSince)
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
    public ImmutableArray<Offer> Pin(LedgerState state, EvseId evse, Timestamp startedAt)
    {
        if (!state.Evses.ContainsKey(evse)
            && findRemoved(state, evse, startedAt) is { } old)
        {
            return Offer.Of(
                old.Terms.Published, id => old.Tariffs[id] is { } then ? Keep(then) : null);
        }

        return
        [
            .. Pin(state, evse).Select(offer =>
                findEarlier(state, offer, startedAt) is { } earlier
                    ? offer with { Tariff = Keep(earlier) }
                    : offer),
        ];
    }

    /// <summary>Lists an offer with each tariff that its connector has had since a time.</summary>
    public IEnumerable<Offer> PinSince(LedgerState state, Offer offer, Timestamp at) =>
        listSince(state, offer, at)
            .Select(tariff => offer with { Tariff = Keep(tariff) });

    /// <summary>Finds the offers that a session's connector had at other starts.</summary>
    public FindOfferAt OffersOf(LedgerState state, CpoSession session) => start =>
        Pin(state, session.Report.Evse, start)
            .FirstOrDefault(each => each.Connector == session.Offer!.Connector);

    /// <summary>Applies <see cref="TotalPolicy"/> to a backend's session.</summary>
    public CpoSession Limit(LedgerState state, CpoSession session) => session.Backend is null
        ? session
        : TotalPolicy.Apply(session, this, OffersOf(state, session));

    /// <summary>Finds an EVSE in the state, or else as it was when a session started.</summary>
    public EvseTerms? FindEvse(LedgerState state, EvseId evse, Timestamp? startedAt) =>
        EvseTerms.Find(state, evse)
        ?? (startedAt is { } start ? findRemoved(state, evse, start)?.Terms : null);

    /// <summary>Stores a tariff. Returns false if it has already left the ledger's state.</summary>
    public bool TryPin(LedgerState state, Digest hash)
    {
        if (!_tariffs.ContainsKey(hash) && TariffContent.Find(state, hash) is { } tariff)
        {
            Keep(tariff);
        }

        return _tariffs.ContainsKey(hash);
    }

    public override TariffContent TariffOf(Offer offer) =>
        _tariffs.GetValueOrDefault(offer.Tariff) ?? store.FindTariff(offer.Tariff)!;

    private Digest Keep(TariffContent tariff)
    {
        Digest hash = tariff.Hash();
        if (!_tariffs.ContainsKey(hash))
        {
            store.Save(hash, tariff);
            _tariffs[hash] = tariff;
        }

        return hash;
    }
}
