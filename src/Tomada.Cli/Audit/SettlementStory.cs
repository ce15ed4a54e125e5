using System.Globalization;
using Tomada.Audit;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Audit;

/// <summary>
/// A settlement as a story whose money adds up: who owed whom and for what, what is left of it for
/// each company, and how that was paid.
/// </summary>
internal static class SettlementStory
{
    public static IEnumerable<string> Tell(SettlementReport settlement, Language language)
    {
        Period period = settlement.Period!;
        SettlementWords words = language == Language.Portuguese
            ? SettlementWords.Portuguese
            : SettlementWords.English;
        yield return Text(
            words.Opening, period.Number, period.From, period.Until, settlement.ClosedAt,
            settlement.Claims.Length);
        foreach (var pair in settlement.Claims
            .GroupBy(each => (each.Claim.Debtor, each.Claim.Creditor, each.Claim.Amount.Currency)))
        {
            yield return "";
            Money sum = pair.Select(each => each.Claim.Amount).Aggregate((one, more) => one + more);
            yield return Text(
                pair.Key.Debtor == pair.Key.Creditor ? words.AtHome : words.Owes,
                pair.Key.Debtor, pair.Key.Creditor, sum);
            foreach (SettledClaim each in pair)
            {
                yield return "  " + Reason(each, words);
            }
        }

        foreach (string line in Left(settlement, words))
        {
            yield return line;
        }

        foreach (SettledPayment each in settlement.Payments)
        {
            yield return Text(words.Pays, each.Payment.From, each.Payment.To, each.Payment.Amount)
                + " " + StateOf(each, words);
        }
    }

    private static string StateOf(SettledPayment settled, SettlementWords words) => settled switch
    {
        { Payment.State: PaymentState.Returned } => Text(words.Returned, settled.Payment.From),
        { WrittenOffAt: { } entry } => Text(words.WrittenOff, entry),
        { ConfirmedAt: { } entry } => Text(words.Confirmed, settled.ReportedAt, entry),
        { ReportedAt: { } entry } => Text(words.Reported, entry),
        { Payment.Kind: PaymentKind.Cover } => words.Cover,
        { Payment.Kind: PaymentKind.Loss } => words.Loss,
        _ => words.Unpaid,
    };

    /// <summary>What each company owes less what it is owed; the differences cancel out.</summary>
    private static IEnumerable<string> Left(SettlementReport settlement, SettlementWords words)
    {
        foreach (var currency in settlement.Period!.Positions.GroupBy(each => each.Net.Currency))
        {
            yield return "";
            foreach (Position each in currency)
            {
                Money owed = SumOf(settlement, currency.Key, claim =>
                    claim.Creditor == each.Company && claim.Debtor != each.Company);
                Money owes = SumOf(settlement, currency.Key, claim =>
                    claim.Debtor == each.Company && claim.Creditor != each.Company);
                yield return Text(
                    each.Net.Amount < 0 ? words.MustPay : words.Gets,
                    each.Company, owed, owes, each.Net.Amount < 0 ? -each.Net : each.Net);
            }
        }

        yield return words.Together;
        yield return "";
    }

    private static Money SumOf(
        SettlementReport settlement, Currency currency, Func<Claim, bool> isIn) => new(
        settlement.Claims.Select(each => each.Claim)
            .Where(each => each.Amount.Currency == currency && isIn(each))
            .Sum(each => each.Amount.Amount),
        currency);

    private static string Reason(SettledClaim settled, SettlementWords words) => settled switch
    {
        { Cdr: { } cdr } => Text(
            words.Charge, cdr.Total, cdr.EnergyWh / 1_000m, cdr.Evse, cdr.Session, settled.Index),
        { Broken: { Reason: BreakReason.NotUsed } missed } =>
            Text(words.NoShow, missed.Penalty, missed.Leg, settled.Index),
        { Credit: { } credit } => Text(
            credit.Corrects is null ? words.Instead : words.Back,
            settled.Claim.Amount, credit.Session, settled.Index, credit.Corrects),
        _ => Text(words.Penalty, settled.Broken!.Penalty, settled.Broken.Leg, settled.Index),
    };

    private static string Text(string form, params object?[] values) =>
        string.Format(CultureInfo.InvariantCulture, form, values);
}

/// <summary>The sentences in one language.</summary>
internal sealed record SettlementWords(
    string Opening,
    string Owes,
    string AtHome,
    string Charge,
    string Penalty,
    string NoShow,
    string Instead,
    string Back,
    string Gets,
    string MustPay,
    string Together,
    string Pays,
    string Confirmed,
    string Reported,
    string Unpaid,
    string Returned,
    string Loss,
    string Cover,
    string WrittenOff)
{
    public static SettlementWords English { get; } = new(
        "Period {0} was open from {1} until {2}. Entry {3} closed it, with {4} claims.",
        "{0} owes {1} {2}:",
        "{0} charged at its own stations for {2}, which moves no money:",
        "{0} for {1:0.0} kWh at {2}: session {3}, entry {4}",
        "{0} because a reserved leg could not be kept: {1}, entry {2}",
        "{0} because nobody came to a reserved leg: {1}, entry {2}",
        "{0} instead of a disputed charge: {1}, entry {2}",
        "{0} back from a disputed charge of period {3}: {1}, entry {2}",
        "{0} is owed {1} and owes {2}: it gets {3}.",
        "{0} is owed {1} and owes {2}: it pays {3}.",
        "What some pay is what the others get.",
        "{0} pays {1} {2}:",
        "reported by entry {0}, confirmed by entry {1}.",
        "reported by entry {0}, not confirmed yet.",
        "not reported yet.",
        "not paid in time; it is the loss of those to whom {0} had owed it.",
        "its share of what was not paid; not reported yet.",
        "makes whole whom netting had paired with a debtor that did not pay; not reported yet.",
        "not paid; written off by a quorum in entry {0}.");

    public static SettlementWords Portuguese { get; } = new(
        "O período {0} ficou aberto de {1} a {2}. A entrada {3} o fechou, com {4} lançamentos.",
        "{0} deve {2} a {1}:",
        "{0} recarregou nas próprias estações por {2}, o que não move dinheiro:",
        "{0} por {1:0.0} kWh em {2}: sessão {3}, entrada {4}",
        "{0} porque uma parada reservada não pôde ser mantida: {1}, entrada {2}",
        "{0} porque ninguém veio a uma parada reservada: {1}, entrada {2}",
        "{0} em vez de uma cobrança contestada: {1}, entrada {2}",
        "{0} de volta de uma cobrança contestada do período {3}: {1}, entrada {2}",
        "{0} tem {1} a receber e deve {2}: recebe {3}.",
        "{0} tem {1} a receber e deve {2}: paga {3}.",
        "O que uns pagam é o que os outros recebem.",
        "{0} paga {2} a {1}:",
        "informado na entrada {0}, confirmado na entrada {1}.",
        "informado na entrada {0}, ainda não confirmado.",
        "ainda não informado.",
        "não pago no prazo; é perda daqueles a quem {0} o devia.",
        "a sua parte do que não foi pago; ainda não informado.",
        "cobre quem a compensação ligou a um devedor que não pagou; ainda não informado.",
        "não pago; baixado como perda por um quórum na entrada {0}.");
}
