using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>Brazilian Portuguese.</summary>
internal sealed class PortuguesePhrases : IPhrases
{
    public string Applied(string company, Deed deed, string effects) =>
        $"{company} {deed.Did} {deed.Rest}{(effects.Length == 0 ? "" : $": {effects}")}.";

    public string Refused(string company, Deed deed, string reason, string? detail) =>
        $"{company} tentou {deed.Do} {deed.Rest}, o que foi recusado porque {reason}"
            + $"{(detail is null ? "" : $" ({detail})")}.";

    public string ByRules(string effects) =>
        $"Só pelas regras, porque um prazo passou: {effects}.";

    public string SealOf(Seal seal) => string.Create(
        CultureInfo.InvariantCulture,
        $"{seal.Proposer} fez o bloco {seal.Height}, de {seal.Count} entradas, às {seal.Time}.");

    private static Deed? TripDeedOf(Body body) => body switch
    {
        ProposeTrip each => new("pediu", "pedir", TripOf(each)),
        AnswerLeg { Accepted: true } each => new("aceitou", "aceitar", $"o trecho {each.Leg}"),
        AnswerLeg each => new(
            "recusou", "recusar", $"o trecho {each.Leg}, porque {ReasonOf(each.Refused!.Value)}"),
        AcceptLegs each => new(
            "aceitou", "aceitar",
            (each.Legs.Length == 1 ? "o trecho " : "os trechos ") + string.Join(", ", each.Legs)),
        CancelTrip each => new(
            "cancelou", "cancelar", each.Leg is { } leg
                ? $"o trecho {leg} da viagem {each.Trip}"
                : $"a viagem {each.Trip}"),
        SnoozeTrip each => new(
            "adiou", "adiar", $"a viagem em espera {each.Trip} até {each.Until}"),
        ExtendLeg each => new("estendeu", "estender", $"o trecho {each.Leg} até {each.Until}"),
        BreakLeg { Break: { Reason: BreakReason.NotUsed } each } => new(
            "liberou", "liberar", $"{each.Evse}, porque ninguém veio para o trecho {each.Leg}"),
        BreakLeg { Break: var each } => new(
            "quebrou", "quebrar",
            $"o trecho {each.Leg} em {each.Evse}, porque {ReasonOf(each.Reason)}"),
        _ => null,
    };

    private static string? WithdrawnBy(Body body) => body switch
    {
        WithdrawEvse each => $"o EVSE {each.Evse}",
        WithdrawTariff each => $"a tarifa {each.Id}",
        WithdrawLocation each => $"o local {each.Location}",
        _ => null,
    };

    public Deed? DeedOf(Body body) => body switch
    {
        ProposeMember each => new("propôs", "propor", ChangeOf(each.Change)),
        VoteMember { Approves: true } each => new(
            "votou", "votar", $"pela mudança {each.Proposal.ToShortString()} dos membros"),
        VoteMember each => new(
            "retirou", "retirar",
            $"seu voto pela mudança {each.Proposal.ToShortString()} dos membros"),
        RotateKey each => new("trocou", "trocar", $"sua {KeyOf(each.Key)}"),
        Leave => new("pediu", "pedir", "para deixar de ser membro"),
        PublishPage each => new("disse", "dizer", $"que suas páginas estão {PlaceOf(each)}"),
        Ready each => new(
            "disse", "dizer",
            $"que está pronta para a mudança {each.Proposal.ToShortString()} dos membros"),
        SetRules each => new(
            "votou", "votar", $"pela versão {each.Rules.Version} das regras da rede"),
        ReportEquivocation each => new(
            "apresentou", "apresentar",
            $"provas de que {each.Evidence.Guilty} se contradisse na altura "
                + $"{each.Evidence.Height}"),
        ReportTwoHeads each => new(
            "apresentou", "apresentar",
            $"provas de que {each.Evidence.Guilty} coassinou dois registros que se contradizem"),
        PutLocation each => new(
            "publicou", "publicar", $"o local {each.Location}, {each.Name}, em {each.City}"),
        PutEvse each => new(
            "publicou", "publicar",
            $"o EVSE {each.Evse} com {each.Connectors.Length} conectores"),
        PutTariff each => new("publicou", "publicar", $"a tarifa {each.Id}"),
        PutOcpiTariff each => new("publicou", "publicar", $"a tarifa {each.Id}"),
        SetEvseAvailability each => new(
            "declarou", "declarar",
            $"o EVSE {each.Evse} {StateOf(each.Availability)} até {each.ValidUntil}"),
        _ when WithdrawnBy(body) is { } what => new("retirou", "retirar", what),
        _ when TripDeedOf(body) is { } deed => deed,
        StartSession each => new(
            "iniciou", "iniciar",
            $"a sessão {each.Start.Session} em {each.Start.Evse} com o segredo do carro"),
        ReportMeter each => new(
            "informou", "informar",
            $"o medidor da sessão {each.Reading.Session}: {each.Reading.MeterWh} Wh às "
                + $"{each.Reading.At}"),
        EndSession each => new(
            "encerrou", "encerrar", $"a sessão {each.End.Session} com {each.End.MeterWh} Wh"),
        _ => ClearingDeedOf(body),
    };

    private static string PlaceOf(PublishPage said) =>
        said.Page is { } page ? $"em {page}" : "em lugar nenhum";

    private static Deed? ClearingDeedOf(Body body) => body switch
    {
        AcknowledgeCdr each => new("acusou", "acusar", $"o recebimento do CDR de {each.Session}"),
        AcceptCdr each => new("aceitou", "aceitar", $"o CDR de {each.Session}"),
        ClosePeriod each => new("fechou", "fechar", $"o período de acerto {each.Period}"),
        ReportPayment each => new(
            "informou", "informar",
            $"que fez o pagamento {each.Number} do período {each.Period}"),
        ConfirmPayment each => new(
            "confirmou", "confirmar",
            $"que o pagamento {each.Number} do período {each.Period} chegou"),
        SetCreditLimit { Limit: { } most } each => new(
            "deixou", "deixar",
            $"{each.Debtor} dever-lhe até {new Money(most, each.Currency)}"),
        SetCreditLimit each => new(
            "retirou", "retirar",
            $"seu próprio limite do que {each.Debtor} pode dever-lhe em {each.Currency}"),
        DisputeCdr each => new(
            "contestou", "contestar",
            $"a cobrança de {each.Session}, porque {ReasonOf(each.Reason)}, e admite "
                + $"{each.Admitted}"),
        WithdrawDispute each => new(
            "retirou", "retirar", $"sua contestação da cobrança de {each.Session}"),
        CreditCdr each => new("estornou", "estornar", $"a cobrança de {each.Session}"),
        UpholdCdr each => new("manteve", "manter", $"a cobrança de {each.Session}"),
        VoteDispute { Upholds: true } each => new(
            "votou", "votar", $"por manter a cobrança de {each.Session}"),
        VoteDispute each => new("votou", "votar", $"por estornar a cobrança de {each.Session}"),
        DenyPayment each => new(
            "negou", "negar", $"que o pagamento {each.Number} do período {each.Period} chegou"),
        VotePayment { IsPaid: true } each => new(
            "votou", "votar", $"que o pagamento {each.Number} do período {each.Period} foi feito"),
        VotePayment each => new(
            "votou", "votar",
            $"que o pagamento {each.Number} do período {each.Period} não foi feito"),
        VoteWriteOff { Approves: true } each => new(
            "votou", "votar", $"pela baixa do pagamento {each.Number} do período {each.Period}"),
        VoteWriteOff each => new(
            "retirou", "retirar",
            $"o voto pela baixa do pagamento {each.Number} do período {each.Period}"),
        _ => null,
    };

    public string? EffectOf(Effect effect) => effect switch
    {
        RulesChanged each => $"a versão {each.Rules.Version} das regras vale daqui em diante",
        MemberProposed => "a mudança está aberta a votos",
        MemberApproved => "um quórum apoia a mudança",
        MembersChanged each => $"os membros mudaram: {ChangeOf(each.Concluded.Change)}",
        DeadlineRan => "uma tarefa agendada das regras foi executada",
        WorkParked each => $"uma tarefa agendada falhou e foi suspensa: {each.Work}",
        WorkReleased each => $"uma tarefa suspensa volta a ser executada: {each.Work}",
        MemberChangeWaits => "a mudança espera até que bastantes estejam prontos",
        MemberProposalEnded each => each.End switch
        {
            ProposalEnd.Expired => "a proposta expirou",
            ProposalEnd.Withdrawn => "a proposta foi retirada",
            _ => "a proposta ficou sem efeito",
        },
        EquivocationProven each => $"a culpa de {each.Guilt.Guilty} está provada",
        TripWaits each => $"o seu tempo está ocupado, e a viagem espera até {each.Until}",
        TripServed each => $"a viagem {each.Trip} tem o tempo que esperava",
        TripHeld each => $"todos os trechos estão retidos até {each.DecideBy}",
        TripConfirmed => "a viagem está confirmada em todos os trechos",
        TripRefused each =>
            $"a viagem foi recusada no trecho {each.Leg.Number} e todos os trechos estão livres",
        TripExpired => "a viagem expirou e todos os trechos estão livres",
        LegEnded each =>
            $"o trecho {each.Leg.Number} terminou {EndOf(each.End)}",
        LegPassedOver each => $"o trecho {each.Leg.Number} já não esperava resposta",
        LegGivenUp each =>
            $"ninguém vem ao trecho {each.Leg.Number}; o seu dono pode liberá-lo",
        LegExtended each => $"o trecho {each.Leg.Number} tem o tempo até {each.Window.Until}",
        LegBroken { Broken: { Penalty.Amount: 0 } each } =>
            $"{each.Owner} não deve nada pelo trecho {each.Leg.Number}",
        LegBroken { Broken: var each } =>
            $"{each.Claim.Debtor} deve a {each.Claim.Creditor} {each.Penalty} "
                + $"pelo trecho {each.Leg.Number}",
        TripEnded { End: TripState.Completed } => "a viagem terminou completa",
        TripEnded { End: TripState.Canceled } => "a viagem terminou cancelada",
        TripEnded => "a viagem terminou em parte",
        SessionStarted each => $"a sessão corre em {each.Evse}",
        CdrIssued each =>
            $"pelas regras, {each.Cdr.EnergyWh} Wh custam {each.Cdr.Total}, que {each.Cdr.Home} "
                + $"deve a {each.Cdr.Owner}",
        CdrPriced each =>
            $"as {each.Price.Lines.Length} linhas da tarifa somam {each.Price.BeforeTaxes} antes "
                + $"dos impostos e {each.Price.AfterTaxes} com eles",
        CdrAccepted each => $"o CDR de {each.Session} está aceito",
        Posted each => $"{each.Postings.Length} lançamentos movem o dinheiro",
        PeriodClosed each =>
            $"{each.Period.Positions.Length} posições se compensam em "
                + $"{each.Period.Payments.Length} pagamentos",
        PaymentConfirmed each => $"o pagamento {each.Number} do período {each.Period} está feito",
        PeriodFinal each => $"o período {each.Period} está encerrado",
        _ => ClearingEffectOf(effect),
    };

    private static string? ClearingEffectOf(Effect effect) => effect switch
    {
        CreditNearLimit each =>
            $"{each.Debtor} deve {new Money(each.Owed, each.Limit.Currency)} a {each.Creditor}, "
                + $"perto do limite de {each.Limit}",
        DisputeWaits { State: DisputeState.AwaitsOwner } each =>
            $"a credora pode responder até {each.Until}, e o seu silêncio estorna",
        DisputeWaits each =>
            $"os membros que não são parte podem votar até {each.Until}, e sem eles a "
                + "cobrança fica como está",
        DisputeEnded { End: DisputeState.Credited } each =>
            $"a cobrança de {each.Session} foi estornada, e deve-se {each.Owed} em vez dela",
        DisputeEnded each =>
            $"a contestação da cobrança de {each.Session} terminou, e deve-se {each.Owed}",
        PeriodCutOff each => $"o período {each.Period} terminou, e os próximos blocos o compensam",
        PaymentDenied each =>
            $"os membros que não são parte podem votar até {each.Until}, e sem eles o pagamento "
                + $"{each.Number} do período {each.Period} conta como não feito",
        PaymentWrittenOff each =>
            $"o pagamento {each.Number} do período {each.Period} foi baixado como perda",
        LossesReturned each =>
            $"o que não foi pago do período {each.Period} é perda daqueles a quem os devedores o "
                + $"deviam, e {CountOf(each)} pagamentos o substituem",
        PaymentLate { State: PaymentState.Overdue } each =>
            $"o pagamento {each.Number} do período {each.Period} está em atraso",
        PaymentLate each =>
            $"o pagamento {each.Number} do período {each.Period} foi informado, e ninguém o "
                + "confirmou",
        _ => null,
    };

    private static int CountOf(LossesReturned returned) =>
        returned.Payments.Count(each => each.IsOpen);

    public string? WhyOf(OutcomeCode code) => code switch
    {
        OutcomeCode.Applied => "foi aplicado",
        OutcomeCode.NotAllowed => "a empresa não pode fazê-lo",
        OutcomeCode.NotFound => "o que ele nomeia não existe",
        OutcomeCode.AlreadyExists => "já existe com outro conteúdo",
        OutcomeCode.WrongState => "o que ele nomeia não está num estado que o permita",
        OutcomeCode.OutOfRules => "um valor está fora das regras da rede",
        OutcomeCode.WindowTaken => "a janela está ocupada",
        OutcomeCode.NotAvailable => "o EVSE não está oferecido",
        OutcomeCode.TariffChanged => "a tarifa fixada não é a do EVSE",
        OutcomeCode.LimitExceeded => "um limite não o cobre",
        OutcomeCode.WrongSecret => "o segredo não é o do trecho",
        OutcomeCode.WrongStationSignature => "a estação não o assinou",
        OutcomeCode.NotMonotonic => "um medidor ou relógio andou para trás",
        _ => null,
    };

    private static string ChangeOf(MemberChange change) => change switch
    {
        MemberChange.Admit each => $"admitir {each.Member.Member.Company}",
        MemberChange.Suspend each => $"suspender {each.Company}",
        MemberChange.Remove each => $"excluir {each.Company}",
        MemberChange.Replace each =>
            $"substituir {each.Company} por {each.Successor.Member.Company}",
        MemberChange.Depart each => $"deixar {each.Company} sair",
        MemberChange.Rotate each => $"dar a {each.Company} uma nova {KeyOf(each.Key)}",
        _ => change.Kind,
    };

    private static string KeyOf(KeyChange key) => key switch
    {
        KeyChange.IdentityKey => "chave de identidade",
        KeyChange.VotingKey => "chave de voto",
        _ => "chave TLS",
    };

    private static string StateOf(Availability state) => state switch
    {
        Availability.Available => "disponível",
        Availability.Inoperative => "inoperante",
        _ => "fora de serviço",
    };

    private static string EndOf(LegState end) => end switch
    {
        LegState.Fulfilled => "cumprido",
        LegState.Broken => "quebrado",
        LegState.Canceled => "cancelado",
        LegState.Replaced => "substituído",
        _ => "sem uso",
    };

    private static string TripOf(ProposeTrip each) =>
        $"uma viagem de {each.Legs.Length} paradas: "
            + string.Join(", ", each.Legs.Select(
                leg => $"{leg.Evse} a partir de {leg.Window.From}"))
            + (each.Replaces is { } old ? $" em vez da viagem {old}" : "")
            + (each.Wait is { } wait ? $", ou esperar até {wait.Until}" : "");

    private static string ReasonOf(DisputeReason reason) => reason switch
    {
        DisputeReason.LessEnergy => "o carro recebeu menos",
        DisputeReason.LessTime => "o carro ficou lá menos tempo",
        DisputeReason.CableLocked => "a estação não soltou o carro",
        DisputeReason.OtherDriver => "outra pessoa carregou",
        DisputeReason.OtherSide => "a outra empresa o causou",
        _ => "o motorista pagou na estação",
    };

    private static string ReasonOf(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "outro carro está lá",
        BreakReason.Faulted => "está com defeito",
        BreakReason.Inoperative => "foi desligado",
        BreakReason.NotUsed => "ninguém veio",
        _ => "a estação não responde",
    };

    private static string ReasonOf(RefusalReason reason) => reason switch
    {
        RefusalReason.Occupied => "está ocupado",
        RefusalReason.Faulted => "está com defeito",
        RefusalReason.Inoperative => "está inoperante",
        RefusalReason.StationUnreachable => "a estação não responde",
        _ => "a estação recusou",
    };
}
