using System.Globalization;
using Tomada.Audit;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Audit;

/// <summary>
/// Describes a settlement period: the debts and their causes, each company's net position, and the
/// payments.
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
            words.Opening, period.Number, Display.Time(period.From),
            Display.Time(period.Until!.Value), settlement.ClosedAt, settlement.Claims.Length);
        yield return AuditOutput.DescribeZone(language);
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
        { Payment.State: PaymentState.SetOff } => words.SetOff,
        { WrittenOffAt: { } entry } => Text(words.WrittenOff, entry),
        { ConfirmedAt: { } entry, ReportedAt: null } => Text(words.OnlyConfirmed, entry),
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
    string OnlyConfirmed,
    string Reported,
    string Unpaid,
    string Returned,
    string Loss,
    string Cover,
    string WrittenOff,
    string SetOff)
{
    public static SettlementWords English { get; } = new(
        "Period {0} ran from {1} to {2}. Entry {3} closed it. Claims: {4}.",
        "{0} owes {1} {2}:",
        "Drivers of {0} charged at its own stations for {2}, which needs no payment:",
        "{0} for {1:0.000} kWh at {2} (entry {4})\n    session {3}",
        "{0} as a penalty for a reservation that was not honored (entry {2})\n    leg {1}",
        "{0} as a fee for an unused reservation (entry {2})\n    leg {1}",
        "{0} for a disputed or lowered charge (entry {2})\n    charge {1}",
        "{0} as a refund of a charge from period {3} (entry {2})\n    charge {1}",
        "{0} is owed {1} and owes {2}, so it receives {3}.",
        "{0} is owed {1} and owes {2}, so it pays {3}.",
        "The net amounts sum to zero.",
        "{0} pays {1} {2}:",
        "reported in entry {0}, confirmed in entry {1}.",
        "confirmed in entry {0}, without a report.",
        "reported in entry {0}, not confirmed yet.",
        "not reported yet.",
        "not paid in time; the loss falls on the original creditors of {0}.",
        "its share of an unpaid debt; not reported yet.",
        "compensation for a netted payment that failed; not reported yet.",
        "not paid; written off by a quorum in entry {0}.",
        "no money moves; it was set off against an unpaid debt between the two.");

    public static SettlementWords Portuguese { get; } = new(
        "O período {0} foi de {1} a {2}. A entrada {3} o fechou. Lançamentos: {4}.",
        "{0} deve {2} a {1}:",
        "Motoristas de {0} recarregaram nas estações dela por {2}, sem gerar pagamento:",
        "{0} por {1:0.000} kWh em {2} (entrada {4})\n    sessão {3}",
        "{0} de multa por reserva não honrada (entrada {2})\n    trecho {1}",
        "{0} de taxa por reserva não utilizada (entrada {2})\n    trecho {1}",
        "{0} por uma cobrança contestada ou reduzida (entrada {2})\n    cobrança {1}",
        "{0} de estorno de uma cobrança do período {3} (entrada {2})\n    cobrança {1}",
        "{0} tem {1} a receber e deve {2}: recebe {3}.",
        "{0} tem {1} a receber e deve {2}: paga {3}.",
        "Os saldos líquidos somam zero.",
        "{0} paga {2} a {1}:",
        "informado na entrada {0}, confirmado na entrada {1}.",
        "confirmado na entrada {0}, sem ter sido informado.",
        "informado na entrada {0}, ainda não confirmado.",
        "ainda não informado.",
        "não pago no prazo; a perda fica com os credores originais de {0}.",
        "sua parte de uma dívida não paga; ainda não informado.",
        "cobertura de um pagamento compensado que falhou; ainda não informado.",
        "não pago; baixado como perda por um quórum na entrada {0}.",
        "nenhum dinheiro circula; foi compensado com uma dívida não paga entre as duas.");
}
