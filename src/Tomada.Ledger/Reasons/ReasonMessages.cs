using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Tomada.Ledger;

/// <summary>
/// The messages that people see when the ledger rejects a transaction: what failed, the value, and
/// what to do. Unlike <see cref="ReasonSentences"/>, they are never hashed or exported, so you can
/// improve them at any time.
/// </summary>
public static partial class ReasonMessages
{
    private static readonly FrozenDictionary<ReasonCode, string> s_templates =
        CompanyMessages.All.Concat(TripMessages.All).Concat(VoucherReasons.Messages)
            .Concat(KeyReasons.Messages).Concat(BackendReasons.Messages)
            .ToFrozenDictionary(each => each.Code, each => each.Text);

    /// <summary>Returns the message with a {name} in the place of each value.</summary>
    public static string Template(ReasonCode code) => s_templates[code];

    /// <summary>Returns the outcome that a rejection for this reason has.</summary>
    public static OutcomeCode OutcomeOf(ReasonCode code) => ReasonSentences.FormOf(code).Outcome;

    /// <summary>
    /// Returns the message for a rejection of any edition. An edition 1 text that matches no
    /// reason is returned as it is, and an outcome without any text gives its code.
    /// </summary>
    public static string Of(Outcome outcome) =>
        (WithoutValues(outcome) ?? ReasonSentences.Of(outcome)) is { } reason
            ? Of(reason)
            : outcome.Text ?? outcome.Code.ToString();

    /// <summary>Returns the message with its values. Times are in UTC, in ISO 8601.</summary>
    public static string Of(Reason reason)
    {
        IEnumerable<ReasonValue> values =
            reason.Named.Select(each => Readable(reason.Code, each.Key, each.Value));
        return (reason with { Values = [.. values] }).Fill(Template(reason.Code));
    }

    /// <summary>
    /// Finds an edition 1 text by exact match. <see cref="FirstEditionReader"/> would read "leg: it
    /// is not on the ledger" as "{field}: {id} is not on the ledger".
    /// </summary>
    private static Reason? WithoutValues(Outcome outcome) => FirstEdition.Forms
        .Where(each => each.Value.Text == outcome.Text && !Reason.Names(each.Value.Text).Any())
        .Select(each => new Reason(each.Key, []))
        .FirstOrDefault();

    /// <summary>Turns the name of a state, such as "WrittenOff", into words.</summary>
    private static ReasonValue Readable(ReasonCode code, string name, ReasonValue value)
    {
        bool isState =
            name is "state" or "needed" || (code, name) is (ReasonCode.LegDecided, "trip");
        if (!isState)
        {
            return value;
        }

        return value.ToString() switch
        {
            nameof(PaymentState.Instructed) => "not yet reported",
            nameof(PaymentState.Returned) => "replaced by shares of its loss",
            nameof(DisputeState.AwaitsOwner) => "waiting for the creditor's response",
            nameof(DisputeState.AwaitsVotes) => "waiting for votes",
            nameof(PeriodState.CutOff) => "being netted",
            nameof(LegGivenUp) => "canceled late",
            var other => WordStart().Replace(other!, " $0").ToLowerInvariant(),
        };
    }

    [GeneratedRegex("(?<=[a-z])[A-Z]", RegexOptions.CultureInvariant)]
    private static partial Regex WordStart();
}
