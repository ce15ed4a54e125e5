using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>The phrases of one language. A method returns null for an unknown kind.</summary>
internal interface IPhrases
{
    /// <summary>Describes an applied transaction and its effects.</summary>
    string Applied(string company, Deed deed, string effects);

    /// <summary>Describes a rejected transaction.</summary>
    string Refused(string company, Deed deed, string reason, string? detail);

    /// <summary>Describes an action of the rules.</summary>
    string ByRules(string effects);

    /// <summary>Describes a block header.</summary>
    string SealOf(Seal seal);

    /// <summary>Describes the content of a transaction.</summary>
    Deed? DeedOf(Body body);

    /// <summary>Describes an effect.</summary>
    string? EffectOf(Effect effect);

    /// <summary>Describes the class of a rejection.</summary>
    string? WhyOf(OutcomeCode code);
}

/// <summary>Any entry of the log as one sentence.</summary>
public static class Explainer
{
    /// <summary>Describes an entry. Times are in this machine's time zone.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="transaction">The transaction in it, decoded; null for a rule's and a
    /// seal.</param>
    /// <param name="language">The language.</param>
    /// <param name="about">The trip that the reader is following. Its id is left out, and so are
    /// other trips that were accepted in the same entry.</param>
    public static string Explain(
        Entry entry, SignedTransaction? transaction, Language language, TripId? about = null)
    {
        IPhrases words = WordsOf(language, about);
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

                string company = transaction.Content.Company.Value;
                Deed deed = words.DeedOf(body) ?? new Deed(body.Kind, body.Kind, string.Empty);
                return each.Outcome.IsApplied
                    ? words.Applied(company, deed, effects)
                    : words.Refused(
                        company,
                        deed,
                        words.WhyOf(each.Outcome.Code) ?? each.Outcome.Code.ToString(),
                        DetailOf(each.Outcome, language));
            case RuleEntry each:
                return words.ByRules(Join(words, each.Effects));
            case Seal seal:
                return words.SealOf(seal);
            default:
                return entry.GetType().Name;
        }
    }

    internal static IPhrases WordsOf(Language language, TripId? about = null) => language switch
    {
        Language.English => new EnglishPhrases(about),
        Language.Portuguese => new PortuguesePhrases(about),
        _ => throw new System.Diagnostics.UnreachableException(language.ToString()),
    };

    private static string? DetailOf(Outcome outcome, Language language) =>
        language == Language.Portuguese && ReasonSentences.Of(outcome) is { } reason
            ? ReasonSentences.Portuguese(reason)
            : outcome.Detail;

    private static string JoinByTrip(IPhrases words, IEnumerable<Effect> effects, TripId? about) =>
        about is null
            ? string.Join("; ", effects.Select(
                each => $"({AcceptLegs.TripOf(each)}) {Join(words, [each])}"))
            : Join(words, effects.Where(each => AcceptLegs.TripOf(each) == about));

    private static string Join(IPhrases words, IEnumerable<Effect> effects) =>
        string.Join("; ", effects.Select(
            each => words.EffectOf(each) ?? each.GetType().Name));
}
