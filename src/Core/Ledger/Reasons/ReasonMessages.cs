using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// The messages that people see when the ledger rejects a transaction: what failed, the value, and
/// what to do. Unlike <see cref="ReasonSentences"/>, they are never hashed or exported, so you can
/// improve them at any time.
/// </summary>
public static partial class ReasonMessages
{
    /// <summary>The Portuguese for states whose name is their English word.</summary>
    private static readonly FrozenDictionary<string, string> s_states =
        new Dictionary<string, string>
        {
            ["Held"] = "aguardando confirmação",
            ["Waiting"] = "em espera",
            ["Accepted"] = "aceito",
            ["Charging"] = "em recarga",
            ["Refused"] = "recusada",
            ["Expired"] = "expirada",
            ["Released"] = "liberada",
            ["Completed"] = "concluída",
            ["Fulfilled"] = "concluída",
            ["Partial"] = "concluída em parte",
            ["Unused"] = "não usada",
            ["Broken"] = "não cumprida",
            ["Canceled"] = "cancelada",
            ["Replaced"] = "substituída",
            ["Issued"] = "emitido",
            ["Acknowledged"] = "recebido",
            ["Disputed"] = "em contestação",
            ["Settled"] = "liquidado",
        }.ToFrozenDictionary();

    internal static FrozenDictionary<ReasonCode, ReasonTexts> Texts { get; } =
        CompanyMessages.All.Concat(TripMessages.All).Concat(VoucherReasons.All)
            .Concat(KeyReasons.All).Concat(BackendReasons.All).Concat(SafeguardReasons.All)
            .ToFrozenDictionary(each => each.Code);

    /// <summary>Returns the message with a {name} in the place of each value.</summary>
    public static string Template(ReasonCode code) => Texts[code].Message;

    /// <summary>Returns the outcome that a rejection for this reason has.</summary>
    public static OutcomeCode OutcomeOf(ReasonCode code) => ReasonSentences.FormOf(code).Outcome;

    /// <summary>
    /// Returns the message for a rejection of any edition. An edition 1 text that matches no
    /// reason is returned as it is, and an outcome without any text gives its code.
    /// </summary>
    public static string Of(Outcome outcome) => Of(outcome, Language.English);

    /// <inheritdoc cref="Of(Outcome)"/>
    public static string Of(Outcome outcome, Language t) =>
        (WithoutValues(outcome) ?? ReasonSentences.Of(outcome)) is { } reason
            ? Of(reason, t)
            : t["", "A rede recusou a operação. Detalhes em inglês: "]
                + (outcome.Text ?? outcome.Code.ToString());

    private static string Of(Reason reason, Language t)
    {
        ReasonTexts texts = Texts[reason.Code];
        IEnumerable<ReasonValue> values =
            reason.Named.Select(each => Readable(reason.Code, each.Key, each.Value, t));
        return (reason with { Values = [.. values] })
            .Fill(t[texts.Message, texts.PortugueseMessage]);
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
    private static ReasonValue Readable(ReasonCode code, string name, ReasonValue value, Language t)
    {
        bool isState =
            name is "state" or "needed" || (code, name) is (ReasonCode.LegDecided, "trip");
        if (!isState)
        {
            return value is ReasonValue.Amount
                ? t[$"{value}", $"{value}".Replace('.', ',')]
                : value;
        }

        return value.ToString() switch
        {
            nameof(PaymentState.Instructed) => t["not yet reported", "em aberto"],
            nameof(PaymentState.Reported) => t["reported", "informado"],
            nameof(PaymentState.Confirmed) => t["confirmed", "confirmado"],
            nameof(PaymentState.Overdue) => t["overdue", "vencido"],
            nameof(PaymentState.Contested) => t["contested", "contestado"],
            "Denied" => t["denied", "contestado"],
            nameof(PaymentState.Returned) => t["replaced by shares of its loss", "perda dividida"],
            nameof(PaymentState.SetOff) => t["set off", "compensado"],
            nameof(PaymentState.WrittenOff) => t["written off", "baixado"],
            nameof(DisputeState.AwaitsOwner) =>
                t["waiting for the creditor's response", "aguardando resposta"],
            nameof(DisputeState.AwaitsVotes) => t["waiting for votes", "em votação"],
            nameof(DisputeState.Withdrawn) => t["withdrawn", "retirada"],
            nameof(DisputeState.Upheld) => t["upheld", "cobrança mantida"],
            nameof(DisputeState.Credited) => t["credited", "cobrança estornada"],
            nameof(PeriodState.CutOff) => t["being netted", "em compensação"],
            nameof(LegGivenUp) => t["canceled late", "cancelada com atraso"],
            { } other when t == Language.Portuguese => s_states.GetValueOrDefault(other, other),
            var other => WordStart().Replace(other!, " $0").ToLowerInvariant(),
        };
    }

    [GeneratedRegex("(?<=[a-z])[A-Z]", RegexOptions.CultureInvariant)]
    private static partial Regex WordStart();
}
