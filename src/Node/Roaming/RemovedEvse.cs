using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming;

/// <summary>An EVSE that is no longer on the ledger, as it was when a session started.</summary>
/// <param name="Terms">The EVSE.</param>
/// <param name="Tariffs">Its tariffs of that time; null for one that the node never saw.</param>
internal sealed record RemovedEvse(EvseTerms Terms, Dictionary<TariffId, TariffContent?> Tariffs);
