namespace Tomada.Ledger;

/// <summary>What people read about a reason: what failed, the value, and what to do.</summary>
internal sealed record ReasonTexts(ReasonCode Code, string English, string Portuguese)
{
    /// <summary>Also declares the sentence for exports, which never changes.</summary>
    public ReasonTexts(
        ReasonCode code, OutcomeCode outcome, string exported, string english, string portuguese)
        : this(code, english, portuguese) => Form = new(outcome, exported);

    /// <summary>Null if another table of <see cref="ReasonSentences.FormOf"/> has it.</summary>
    public ReasonForm? Form { get; }
}
