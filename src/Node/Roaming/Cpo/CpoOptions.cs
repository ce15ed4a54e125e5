using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>What the CPO's service needs from the rest of the node.</summary>
internal sealed record CpoOptions
{
    public required CpoStore Store { get; init; }

    public required ICards Cards { get; init; }

    public required CheckSignedValues CheckSigned { get; init; }

    public required KeepSignedValues KeepSigned { get; init; }

    public required FindEarlierTariff FindEarlier { get; init; }

    public required FindRemovedEvse FindRemoved { get; init; }

    public required ListTariffsSince ListSince { get; init; }

    /// <summary>Returns whether a restore may have lost a session's invoice to an outside eMSP.
    /// It is null unless a restore has lost data.</summary>
    public required Predicate<CpoSession>? MayBeInvoiced { get; init; }

    /// <summary>Returns what is left of a fee after the credits in the history, including those
    /// outside the ledger. It returns null if the history lacks the fee.</summary>
    public required Func<LegId, Money?> FindBalance { get; init; }

    /// <summary>Returns what the payer of a session off the ledger owes, or null.</summary>
    public required Func<CpoSession, OwedAnswer?> FindOwed { get; init; }

    /// <summary>Lists the latest sessions of the own driver who reserved a trip.</summary>
    public required Func<TripId, IEnumerable<ProgressBody>> SessionsOf { get; init; }

    /// <summary>Unlocks a connector at the OCPP gateway. It returns null for other EVSEs.</summary>
    public required Func<UnlockCall, CancellationToken, Task<OrderResult?>> Unlock { get; init; }

    public int UnusedPerEmspMax { get; init; } = CpoLimits.UnusedPerEmspMax;
}
