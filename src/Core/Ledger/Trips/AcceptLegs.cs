using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A CPO accepts several held legs at once, each as with <see cref="AnswerLeg"/>. This keeps a busy
/// CPO's responses from filling the log. Each effect refers to the trip of one leg.
/// </summary>
/// <param name="Legs">Legs at the sender's EVSEs, without duplicates. None may belong to a trip
/// that replaces another.</param>
public sealed record AcceptLegs(ImmutableArray<LegId> Legs) : Body
{
    public static new Codec<AcceptLegs> Codec { get; } = RecordCodec<AcceptLegs>.Versioned(1)
        .Field(1, "legs", x => x.Legs, Codecs.List(LegId.Codec, 1, LedgerLimits.AcceptedLegsMax));

    /// <summary>The trip that an effect of such a transaction is about.</summary>
    public static TripId? TripOf(Effect effect) => effect switch
    {
        TripConfirmed each => each.Trip,
        LegPassedOver each => each.Leg.Trip,
        _ => null,
    };

    /// <summary>The legs that were accepted, by the effects of the applied transaction.</summary>
    public IEnumerable<LegId> Accepted(ImmutableArray<Effect> effects) =>
        Legs.Except(effects.OfType<LegPassedOver>().Select(each => each.Leg));
}

/// <summary>
/// A leg in <see cref="AcceptLegs"/> was skipped because it already had a response, its trip had
/// ended, or its deadline had passed. The other legs are not affected.
/// </summary>
public sealed record LegPassedOver(LegId Leg) : Effect
{
    public static new Codec<LegPassedOver> Codec { get; } = RecordCodec<LegPassedOver>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec);
}
