using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>Any entry of the log as one sentence.</summary>
public static class Explainer
{
    /// <summary>Describes an entry. Times are in this machine's time zone.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="transaction">The transaction in it, decoded; null for a rule's and a
    /// seal.</param>
    /// <param name="t">The language.</param>
    /// <param name="about">The trip that the reader is following. Its id is left out, and so are
    /// other trips that were accepted in the same entry.</param>
    public static string Explain(
        Entry entry, SignedTransaction? transaction, Language t, TripId? about = null)
    {
        Wording name = new(t, about);
        EffectPhrases words = new(t, name);
        switch (entry)
        {
            case TransactionEntry each when transaction is not null:
                Body body = transaction.Content.Body;
                string effects = body is AcceptLegs
                    ? JoinByTrip(words, each.Effects, about)
                    : Join(words, each.Effects);
                if (body is AcceptLegs many && about is not null)
                {
                    body = new AcceptLegs([.. many.Legs.Where(leg => leg.Trip == about)]);
                }

                DeedPhrases deeds = new(t, name, each.Outcome.IsApplied);
                string deed = $"{transaction.Content.Company} {deeds.Describe(body) ?? body.Kind}";
                return each.Outcome.IsApplied
                    ? $"{deed}{(effects.Length == 0 ? "" : $": {effects}")}."
                    : $"{deed}, {Rejection(each.Outcome, t, name)}.";
            case RuleEntry each:
                return $"{t["A deadline passed", "Um prazo venceu"]}: {Join(words, each.Effects)}.";
            case Seal seal:
                return t[
                    $"{seal.Proposer} proposed block {seal.Height} with "
                        + $"{Display.Count(seal.Count, "entry", "entries")} at ",
                    $"{seal.Proposer} propôs o bloco {seal.Height}, com "
                        + $"{Display.Count(seal.Count, "entrada")}, em "]
                    + $"{Display.Time(seal.Time)}.";
            default:
                return entry.GetType().Name;
        }
    }

    private static string Rejection(Outcome outcome, Language t, Wording name)
    {
        string? detail = t == Language.Portuguese && ReasonSentences.Of(outcome) is { } reason
            ? ReasonSentences.Portuguese(reason)
            : outcome.Detail;
        return t["but this was rejected because ", "mas a transação foi recusada porque "]
            + (name.Why(outcome.Code) ?? outcome.Code.ToString())
            + (detail is null ? "" : $" ({detail})");
    }

    private static string JoinByTrip(
        EffectPhrases words, IEnumerable<Effect> effects, TripId? about) => about is null
            ? string.Join("; ", effects.Select(
                each => $"({AcceptLegs.TripOf(each)}) {Join(words, [each])}"))
            : Join(words, effects.Where(each => AcceptLegs.TripOf(each) == about));

    private static string Join(EffectPhrases words, IEnumerable<Effect> effects) =>
        string.Join("; ", effects.Select(
            each => words.Describe(each) ?? each.GetType().Name));
}
