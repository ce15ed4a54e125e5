using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// An owner accepts many held legs, each as <see cref="AnswerLeg"/> would: a busy owner's answers
/// would else be most of the log. Each effect of it names one trip, the one of its leg.
/// </summary>
/// <param name="Legs">The sender's, each once; none of a trip that replaces another.</param>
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
/// A leg of <see cref="AcceptLegs"/> waited for no answer any more: it had one, its trip had ended,
/// or its deadline had passed. The others do not suffer for it.
/// </summary>
public sealed record LegPassedOver(LegId Leg) : Effect
{
    public static new Codec<LegPassedOver> Codec { get; } = RecordCodec<LegPassedOver>.Part()
        .Field(1, "leg", x => x.Leg, LegId.Codec);
}
