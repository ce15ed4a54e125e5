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
    public static IEnumerable<string> Tell(SettlementReport settlement, Language t)
    {
        Period period = settlement.Period!;
        string from = Display.Time(period.From);
        string until = Display.Time(period.Until!.Value);
        yield return t[
            $"Period {period.Number} ran from {from} to {until}. Entry {settlement.ClosedAt} "
                + $"closed it. Claims: {settlement.Claims.Length}.",
            $"O período {period.Number} foi de {from} a {until}. A entrada {settlement.ClosedAt} "
                + $"o fechou. Lançamentos: {settlement.Claims.Length}."];
        yield return AuditOutput.DescribeZone(t);
        foreach (var pair in settlement.Claims
            .GroupBy(each => (each.Claim.Debtor, each.Claim.Creditor, each.Claim.Amount.Currency)))
        {
            yield return "";
            (CompanyId debtor, CompanyId creditor, _) = pair.Key;
            Money sum = pair.Select(each => each.Claim.Amount).Aggregate((one, more) => one + more);
            yield return debtor != creditor
                ? t[$"{debtor} owes {creditor} {sum}:", $"{debtor} deve {sum} a {creditor}:"]
                : t[$"Drivers of {debtor} charged at its own stations for {sum}, which needs no "
                        + "payment:",
                    $"Motoristas de {debtor} recarregaram nas estações dela por {sum}, sem gerar "
                        + "pagamento:"];
            foreach (SettledClaim each in pair)
            {
                yield return "  " + Reason(each, t);
            }
        }

        foreach (string line in Left(settlement, t))
        {
            yield return line;
        }

        foreach (SettledPayment each in settlement.Payments)
        {
            yield return t[
                $"{each.Payment.From} pays {each.Payment.To} {each.Payment.Amount}: ",
                $"{each.Payment.From} paga {each.Payment.Amount} a {each.Payment.To}: "]
                + StateOf(each, t);
        }
    }

    private static string StateOf(SettledPayment settled, Language t) => settled switch
    {
        { Payment: { State: PaymentState.Returned, From: var debtor } } => t[
            $"not paid in time; the loss falls on the original creditors of {debtor}.",
            $"não pago no prazo; a perda fica com os credores originais de {debtor}."],
        { Payment.State: PaymentState.SetOff } => t[
            "no money moves; it was set off against an unpaid debt between the two.",
            "nenhum dinheiro circula; foi compensado com uma dívida não paga entre as duas."],
        { WrittenOffAt: { } entry } => t[
            $"not paid; written off by a quorum in entry {entry}.",
            $"não pago; baixado como perda por um quórum na entrada {entry}."],
        { ConfirmedAt: { } entry, ReportedAt: null } => t[
            $"confirmed in entry {entry}, without a report.",
            $"confirmado na entrada {entry}, sem ter sido informado."],
        { ConfirmedAt: { } entry } => t[
            $"reported in entry {settled.ReportedAt}, confirmed in entry {entry}.",
            $"informado na entrada {settled.ReportedAt}, confirmado na entrada {entry}."],
        { ReportedAt: { } entry } => t[
            $"reported in entry {entry}, not confirmed yet.",
            $"informado na entrada {entry}, ainda não confirmado."],
        { Payment.Kind: PaymentKind.Cover } => t[
            "compensation for a netted payment that failed; not reported yet.",
            "cobertura de um pagamento compensado que falhou; ainda não informado."],
        { Payment.Kind: PaymentKind.Loss } => t[
            "its share of an unpaid debt; not reported yet.",
            "sua parte de uma dívida não paga; ainda não informado."],
        _ => t["not reported yet.", "ainda não informado."],
    };

    /// <summary>What each company owes less what it is owed; the differences cancel out.</summary>
    private static IEnumerable<string> Left(SettlementReport settlement, Language t)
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
                string net = each.Net.Amount < 0
                    ? $"{t["pays", "paga"]} {-each.Net}"
                    : $"{t["receives", "recebe"]} {each.Net}";
                yield return t[
                    $"{each.Company} is owed {owed} and owes {owes}, so it {net}.",
                    $"{each.Company} tem {owed} a receber e deve {owes}: {net}."];
            }
        }

        yield return t["The net amounts sum to zero.", "Os saldos líquidos somam zero."];
        yield return "";
    }

    private static Money SumOf(
        SettlementReport settlement, Currency currency, Func<Claim, bool> isIn) => new(
        settlement.Claims.Select(each => each.Claim)
            .Where(each => each.Amount.Currency == currency && isIn(each))
            .Sum(each => each.Amount.Amount),
        currency);

    private static string Reason(SettledClaim settled, Language t)
    {
        string entry = $" ({t["entry", "entrada"]} {settled.Index})\n    ";
        return settled switch
        {
            { Cdr: { } cdr } => $"{cdr.Total} {t["for", "por"]} {cdr.EnergyWh / 1_000m:0.000} kWh "
                + $"{t["at", "em"]} {cdr.Evse}{entry}{t["session", "sessão"]} {cdr.Session}",
            { Broken: { Reason: BreakReason.NotUsed } missed } => missed.Penalty + t[
                $" as a fee for an unused reservation{entry}leg {missed.Leg}",
                $" de taxa por reserva não utilizada{entry}trecho {missed.Leg}"],
            { Credit: { Corrects: { } period } credit } => settled.Claim.Amount + t[
                $" as a refund of a charge from period {period}{entry}charge {credit.Session}",
                $" de estorno de uma cobrança do período {period}{entry}cobrança {credit.Session}"],
            { Credit: { } credit } => settled.Claim.Amount + t[
                $" for a disputed or lowered charge{entry}charge {credit.Session}",
                $" por uma cobrança contestada ou reduzida{entry}cobrança {credit.Session}"],
            _ => settled.Broken!.Penalty + t[
                $" as a penalty for a reservation that was not honored{entry}leg ",
                $" de multa por reserva não honrada{entry}trecho "] + settled.Broken.Leg,
        };
    }
}
