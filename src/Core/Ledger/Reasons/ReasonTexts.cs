namespace Tomada.Ledger;

/// <summary>What people read about a reason, in both languages.</summary>
/// <param name="Code">The reason.</param>
/// <param name="Portuguese">The translation of its English sentence, with the same names.</param>
/// <param name="Message">What failed, the value, and what to do.</param>
/// <param name="PortugueseMessage">The same in Portuguese.</param>
internal sealed record ReasonTexts(
    ReasonCode Code, string Portuguese, string Message, string PortugueseMessage)
{
    /// <summary>Also declares the sentence for exports, which never changes.</summary>
    public ReasonTexts(
        ReasonCode code, OutcomeCode outcome, string english, string portuguese, string message,
        string portugueseMessage)
        : this(code, portuguese, message, portugueseMessage) => Form = new(outcome, english);

    /// <summary>Null if another table of <see cref="ReasonSentences.FormOf"/> has it.</summary>
    public ReasonForm? Form { get; }
}
