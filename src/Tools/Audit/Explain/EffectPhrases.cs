using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Common.Display;

namespace Tomada.Audit;

/// <summary>Describes what a transaction or a deadline changed.</summary>
internal sealed class EffectPhrases(Language t, Wording name)
{
    /// <summary>Returns null for an unknown kind.</summary>
    public string? Describe(Effect effect) =>
        OfNetwork(effect) ?? OfTrips(effect) ?? OfCharges(effect) ?? OfPayments(effect);

    private string? OfNetwork(Effect effect) => effect switch
    {
        RulesChanged each => t[
            $"version {each.Rules.Version} of the rules is now in force",
            $"a versão {each.Rules.Version} das regras vale daqui em diante"],
        MemberProposed => t["the change is open for votes", "a mudança está aberta a votos"],
        MemberApproved => t["a quorum approved the change", "um quórum aprovou a mudança"],
        MembersChanged { Concluded.Change: MemberChange.Recover each } => Recovery(each.Plan),
        MembersChanged each => t[
            $"the change to {name.Change(each.Concluded.Change)} took effect",
            $"os membros mudaram: {name.Change(each.Concluded.Change)}"],
        DeadlineRan => t["a scheduled task ran", "uma tarefa agendada das regras foi executada"],
        WorkParked each => t[
            $"a scheduled task failed and is suspended: {each.Work}",
            $"uma tarefa agendada falhou e foi suspensa: {each.Work}"],
        WorkReleased each => t[
            $"a suspended task is scheduled again: {each.Work}",
            $"uma tarefa suspensa volta a ser executada: {each.Work}"],
        MemberChangeWaits => t[
            "the change is waiting until enough members are ready",
            "a mudança aguarda membros suficientes ficarem prontos"],
        MemberProposalEnded each => t[$"the proposal ended as {each.End}", each.End switch
        {
            ProposalEnd.Expired => "a proposta expirou",
            ProposalEnd.Withdrawn => "a proposta foi retirada",
            _ => "a proposta ficou sem efeito",
        }],
        EquivocationProven each => t[
            $"{each.Guilt.Guilty} is proven faulty",
            $"está provado que {each.Guilt.Guilty} assinou mensagens conflitantes"],
        Heartbeat =>
            t["the network is idle and can decide", "a rede está ociosa e consegue decidir"],
        OutageRecorded each => t[
            $"the network was down from {Time(each.Gap.From)}, which extends its deadlines",
            $"a rede ficou parada desde {Time(each.Gap.From)}, o que prorroga seus prazos"],
        DeadlineExtended each => t[
            $"after an outage, a deadline moved to {Time(each.Until)}",
            $"após uma parada, um prazo passou para {Time(each.Until)}"],
        _ => null,
    };

    private string? OfTrips(Effect effect) => effect switch
    {
        TripWaits each => t[
            $"a window is taken, so the trip waits until {Time(each.Until)}",
            $"o horário está ocupado, e a viagem espera até {Time(each.Until)}"],
        TripServed each => name.Trip(each.Trip)
            + t[" got the windows that it was waiting for", " conseguiu os horários que aguardava"],
        TripHeld each => t["every leg is held until ", "todos os trechos ficam pré-reservados até "]
            + Time(each.DecideBy),
        TripConfirmed => t["the trip is confirmed", "a viagem está confirmada"],
        TripRefused each => t[
            $"the trip is rejected at leg {each.Leg.Number}, and every leg is released",
            $"a viagem foi recusada no trecho {each.Leg.Number} e todos os trechos estão livres"],
        TripExpired => t[
            "the trip expired and every leg is released",
            "a viagem expirou e todos os trechos estão livres"],
        LegEnded each => Leg(each.Leg) + t["was ", "terminou "] + End(each.End),
        LegPassedOver each =>
            Leg(each.Leg) + t["no longer needed a response", "não precisava mais de resposta"],
        LegGivenUp each => Leg(each.Leg) + t[
            "is canceled late, and its CPO may free the EVSE",
            "foi cancelado fora do prazo, e a operadora pode liberá-lo"],
        LegMoved each => Leg(each.Leg) + t["is no longer at ", "não fica mais em "] + each.From,
        LegExtended each =>
            Leg(each.Leg) + t["now ends at ", "agora vai até "] + Time(each.Window.Until),
        LegBroken { Broken: { Penalty.Amount: 0 } each } => t[
            $"{each.Owner} owes nothing for leg {each.Leg.Number}",
            $"{each.Owner} não deve nada pelo trecho {each.Leg.Number}"],
        LegBroken { Broken: var each } =>
            $"{each.Claim.Debtor} {t["owes", "deve a"]} {each.Claim.Creditor} {each.Penalty} "
            + $"{t["for leg", "pelo trecho"]} {each.Leg.Number}",
        TripEnded { End: TripState.Completed } =>
            t["the trip is completed", "a viagem foi concluída"],
        TripEnded { End: TripState.Canceled } =>
            t["the trip is canceled", "a viagem foi cancelada"],
        TripEnded => t["the trip is partly completed", "a viagem foi concluída em parte"],
        AttemptFailed => t[
            "the attempt failed, and the reservation remains",
            "a tentativa falhou, e a reserva continua válida"],
        SessionStarted each => t["charging began at ", "a recarga começou em "] + each.Evse,
        _ => null,
    };

    private string? OfCharges(Effect effect) => effect switch
    {
        CdrIssued { Cdr: { ReverseChargedTax: not null } cdr } => t[
            $"{cdr.EnergyWh} Wh cost {cdr.Total} before tax, which {cdr.Home} owes {cdr.Owner} "
                + "under reverse charge",
            $"pelas regras, {cdr.EnergyWh} Wh custam {cdr.Total} sem impostos, que {cdr.Home} "
                + $"deve a {cdr.Owner} com cobrança reversa do imposto"],
        CdrIssued { Cdr: var cdr } => t[
            $"{cdr.EnergyWh} Wh cost {cdr.Total}, which {cdr.Home} owes {cdr.Owner}",
            $"pelas regras, {cdr.EnergyWh} Wh custam {cdr.Total}, que {cdr.Home} deve a "
                + $"{cdr.Owner}"],
        CdrPriced { Price: var price } => t[
            $"the price has {Count(price.Lines.Length, "line item")} and is {price.BeforeTaxes} "
                + $"before taxes and {price.AfterTaxes} after taxes",
            $"o preço tem {Count(price.Lines.Length, "item", "itens")} e é de {price.BeforeTaxes} "
                + $"sem impostos e {price.AfterTaxes} com impostos"],
        CdrAccepted each => name.Cdr(each.Session) + t[" is accepted", " está aceito"],
        Posted each => t[
            $"the accounts got {Count(each.Postings.Length, "posting")}",
            $"as contas receberam {Count(each.Postings.Length, "lançamento")}"],
        ChargeRevoked =>
            t["nothing is owed for the revoked CDR", "nada é devido pelo CDR revogado"],
        CreditNearLimit each when new Money(each.Owed, each.Limit.Currency) is var owed => t[
            $"{each.Debtor} owes {each.Creditor} {owed}, near the limit of {each.Limit}",
            $"{each.Debtor} deve {owed} a {each.Creditor}, perto do limite de {each.Limit}"],
        DisputeWaits { State: DisputeState.AwaitsOwner } each => t[
            $"the charge is credited unless the creditor responds by {Time(each.Until)}",
            $"a cobrança será estornada se a credora não responder até {Time(each.Until)}"],
        DisputeWaits each => t[
            "the charge is upheld unless the other members vote to credit it by ",
            "a cobrança será mantida se os demais membros não votarem pelo estorno até "]
            + Time(each.Until),
        DisputeEnded { End: DisputeState.Credited } each => name.Charge(each.Session) + t[
            $" is credited, and {each.Owed} is owed instead",
            $" foi estornada, e o valor devido passa a ser {each.Owed}"],
        DisputeEnded each => t["the dispute ", "a contestação "]
            + name.Of(name.Charge(each.Session))
            + t[$" ended, and {each.Owed} is owed", $" terminou, e o valor devido é {each.Owed}"],
        _ => null,
    };

    private string? OfPayments(Effect effect) => effect switch
    {
        PeriodCutOff each => t[
            $"period {each.Period} is cut off, and the next blocks net it",
            $"o período {each.Period} terminou, e os próximos blocos o compensam"],
        PeriodClosed { Period: var each } => t[
            $"period {each.Number} closed, and {Count(each.Positions.Length, "position")} netted "
                + $"to {Count(each.Payments.Length, "payment")}",
            $"o período {each.Number} fechou com "
                + $"{Count(each.Positions.Length, "posição", "posições")} e "
                + $"{Count(each.Payments.Length, "pagamento")}"],
        PeriodFinal each =>
            t[$"period {each.Period} is final", $"o período {each.Period} está encerrado"],
        PaymentConfirmed each =>
            name.Payment(each.Number, each.Period) + t[" is complete", " foi concluído"],
        PaymentSetOff each => each.Payments[^1].Amount + t[
            $" of period {each.Period} is set off against a debt in the other direction",
            $" do período {each.Period} foi compensado com uma dívida no sentido oposto"],
        PaymentDenied each => name.Payment(each.Number, each.Period) + t[
            " counts as unpaid unless the other members vote that it was made by ",
            " conta como não feito se os demais membros não o confirmarem até "] + Time(each.Until),
        PaymentWrittenOff each => name.Payment(each.Number, each.Period)
            + t[" is written off, unpaid", " foi baixado como perda"],
        LossesReturned each => t[
            $"the unpaid amounts of period {each.Period} become losses of the original creditors, "
                + $"settled by {Count(each.Payments.Count(x => x.IsOpen), "payment")}",
            $"os valores não pagos do período {each.Period} viram perda dos credores originais, "
                + $"acertada com {Count(each.Payments.Count(x => x.IsOpen), "pagamento")}"],
        PaymentLate { State: PaymentState.Overdue } each =>
            name.Payment(each.Number, each.Period) + t[" is overdue", " está em atraso"],
        PaymentLate each => name.Payment(each.Number, each.Period)
            + t[" was reported but not confirmed", " foi informado, e ninguém o confirmou"],
        _ => null,
    };

    private string Recovery(RecoveryPlan plan)
    {
        string who = string.Join(", ", plan.Participants.Select(each => each.Company));
        string what = plan.Kind == RecoveryKind.Resume
            ? t[$"{who} resumed voting", $"a rede voltou a votar com {who}"]
            : t[$"{who} continued after a break", $"após uma ruptura, a rede segue com {who}"];
        return plan.Removed.IsEmpty
            ? what
            : $"{what}, {t["without", "sem"]} {string.Join(", ", plan.Removed)}";
    }

    private string Leg(LegId leg) => $"{t["leg", "o trecho"]} {leg.Number} ";

    private string End(LegState end) => end switch
    {
        LegState.Fulfilled => t["fulfilled", "cumprido"],
        LegState.Broken => t["not honored", "sem ser honrado"],
        LegState.Canceled => t["canceled", "cancelado"],
        LegState.Replaced => t["replaced", "substituído"],
        _ => t["not used", "sem uso"],
    };
}
