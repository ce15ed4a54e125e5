using Tomada.Charging;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>What the eMSP's service needs from the rest of the node.</summary>
internal sealed record EmspOptions
{
    public required ICards Cards { get; init; }

    /// <summary>Returns whether a restore has suspended the company's cards.</summary>
    public required Func<bool> AreCardsHeld { get; init; }

    /// <summary>Finds a reservation of one of the company's cars.</summary>
    public required Func<LegId, DriverLeg?> FindLeg { get; init; }

    /// <summary>Finds the CPO's record of an authorization at the company's own EVSEs.</summary>
    public required Func<Digest, CpoSession?> FindOwn { get; init; }

    /// <inheritdoc cref="RetailPlans.Agreed"/>
    public required AgreedRules Agreed { get; init; }

    public int UnbilledPerCpoMax { get; init; } = EmspLimits.UnbilledPerCpoMax;
}
