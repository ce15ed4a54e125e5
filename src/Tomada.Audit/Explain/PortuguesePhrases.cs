using System.Globalization;
using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Common.Display;

namespace Tomada.Audit;

/// <summary>Brazilian Portuguese.</summary>
/// <param name="about">The trip that the reader is following; its id is left out.</param>
internal sealed class PortuguesePhrases(TripId? about) : IPhrases
{
    public string Applied(string company, Deed deed, string effects) =>
        $"{company} {deed.Did} {deed.Rest}{(effects.Length == 0 ? "" : $": {effects}")}.";

    public string Refused(string company, Deed deed, string reason, string? detail) =>
        $"{company} tentou {deed.Do} {deed.Rest}, mas a transação foi recusada porque "
            + $"{reason}{(detail is null ? "" : $" ({detail})")}.";

    public string ByRules(string effects) =>
        $"Um prazo venceu: {effects}.";

    public string SealOf(Seal seal) => string.Create(
        CultureInfo.InvariantCulture,
        $"{seal.Proposer} propôs o bloco {seal.Height}, com {Count(seal.Count, "entrada")}, em "
            + $"{Time(seal.Time)}.");

    private Deed? TripDeedOf(Body body) => body switch
    {
        ProposeTrip each => new("pediu", "pedir", ProposalOf(each)),
        AnswerLeg { Accepted: true } each => new(
            "aceitou", "aceitar", $"o trecho {IdOf(each.Leg)}"),
        AnswerLeg each => new(
            "recusou", "recusar",
            $"o trecho {IdOf(each.Leg)}, porque {ReasonOf(each.Refused!.Value)}"),
        AcceptLegs each => new(
            "aceitou", "aceitar",
            (each.Legs.Length == 1 ? "o trecho " : "os trechos ")
                + string.Join(", ", each.Legs.Select(IdOf))),
        CancelTrip each => new(
            "cancelou", "cancelar", each.Leg is { } leg
                ? $"o trecho {IdOf(new LegId(each.Trip, leg))}"
                : TripOf(each.Trip)),
        SnoozeTrip each => new(
            "adiou", "adiar", $"{TripOf(each.Trip)} até {Time(each.Until)}"),
        ExtendLeg each => new(
            "estendeu", "estender", $"o trecho {IdOf(each.Leg)} até {Time(each.Until)}"),
        MoveLeg each => new(
            "transferiu", "transferir", $"o trecho {IdOf(each.Leg)} para {each.Evse}"),
        RestoreRecord each => new(
            "restaurou", "restaurar", $"o registro arquivado {each.Id.Digest.ToShortString()}"),
        BreakLeg { Break: { Reason: BreakReason.NotUsed } each } => new(
            "liberou", "liberar",
            $"{each.Evse}, porque o motorista não compareceu ao trecho {IdOf(each.Leg)}"),
        BreakLeg { Break: var each } => new(
            "não pôde honrar", "desfazer",
            $"o trecho {IdOf(each.Leg)} em {each.Evse}, porque {ReasonOf(each.Reason)}"),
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
        RotateKey { Key: KeyChange.IdentityKey or KeyChange.RecoveryKey } each =>
            new("anunciou", "anunciar", $"uma nova {KeyOf(each.Key)}"),
        RotateKey each => new("trocou", "trocar", $"sua {KeyOf(each.Key)}"),
        Leave => new("pediu", "pedir", "para deixar de ser membro"),
        PublishPage each => new("anunciou", "anunciar", $"que seu endereço web {PlaceOf(each)}"),
        Ready each => new(
            "anunciou", "anunciar",
            $"que está pronta para a mudança {each.Proposal.ToShortString()} dos membros"),
        SetRules each => new(
            "votou", "votar", $"pela versão {each.Rules.Version} das regras da rede"),
        ReportEquivocation each => new(
            "apresentou", "apresentar",
            $"provas de que {each.Evidence.Guilty} assinou votos conflitantes na altura "
                + $"{each.Evidence.Height}"),
        ReportTwoHeads each => new(
            "apresentou", "apresentar",
            $"provas de que {each.Evidence.Guilty} assinou dois checkpoints conflitantes"),
        PutLocation each => new(
            "publicou", "publicar", $"o local {each.Location}, {each.Name}, em {each.City}"),
        PutEvse each => new(
            "publicou", "publicar",
            $"o EVSE {each.Evse} com {Count(each.Connectors.Length, "conector", "conectores")}"
                + (each.IsAtBackend ? ", operado pelo sistema próprio" : null)),
        PutTariff each => new("publicou", "publicar", $"a tarifa {each.Id}"),
        PutOcpiTariff each => new("publicou", "publicar", $"a tarifa {each.Id}"),
        SetEvseAvailability { Availability: Availability.Available, Reservable: false } each =>
            new("pausou", "pausar", $"novas reservas do EVSE {each.Evse}"),
        SetEvseAvailability each => new(
            "declarou", "declarar",
            $"o EVSE {each.Evse} {StateOf(each.Availability)} até {Time(each.ValidUntil)}"),
        _ when WithdrawnBy(body) is { } what => new("retirou", "retirar", what),
        _ when TripDeedOf(body) is { } deed => deed,
        StartSession each => new(
            "iniciou", "iniciar",
            $"a sessão {SubjectOf(each.Start.Session)}"),
        ReportMeter each => new(
            "informou", "informar",
            $"a leitura de {each.Reading.MeterWh} Wh em {Time(each.Reading.At)} na sessão "
                + $"{SubjectOf(each.Reading.Session)}"),
        EndSession each => new(
            "encerrou", "encerrar",
            $"a sessão {SubjectOf(each.End.Session)} com a leitura de {each.End.MeterWh} Wh"),
        _ => ClearingDeedOf(body),
    };

    private static string PlaceOf(PublishPage said) =>
        said.Page is { } page ? $"é {page}" : "deixou de ser público";

    private Deed? ClearingDeedOf(Body body) => body switch
    {
        ReportCharge each => new(
            "informou", "informar",
            $"a sessão avulsa {each.Session} em {each.Evse}, com um voucher de "
                + $"{each.Voucher.Voucher.Home} de até {each.Voucher.Voucher.Cap}"),
        UseLeg each => new(
            "informou", "informar",
            $"que a recarga do trecho {IdOf(each.Leg)} começou em {Time(each.At)}"),
        ReportLeg each => new(
            "informou", "informar",
            $"a sessão do trecho {IdOf(each.Session.Leg)}, encerrada em {Time(each.End)}"),
        RevokeCharge each => new("revogou", "revogar", $"o CDR {SubjectOf(each.Session)}"),
        AcknowledgeCdr each => new(
            "acusou", "acusar", $"o recebimento do CDR {SubjectOf(each.Session)}"),
        AcceptCdr each => new("aceitou", "aceitar", $"o CDR {SubjectOf(each.Session)}"),
        ClosePeriod each => new("fechou", "fechar", $"o período de acerto {each.Period}"),
        ReportPayment each => new(
            "informou", "informar",
            $"que fez o pagamento {each.Number} do período {each.Period}"),
        ConfirmPayment each => new(
            "confirmou", "confirmar",
            $"que o pagamento {each.Number} do período {each.Period} chegou"),
        SetCreditLimit { Limit: { } most } each => new(
            "definiu", "definir",
            $"um limite de crédito de {new Money(most, each.Currency)} para {each.Debtor}"),
        SetCreditLimit each => new(
            "retirou", "retirar",
            $"o limite de crédito em {each.Currency} de {each.Debtor}"),
        DisputeCdr each => new(
            "contestou", "contestar",
            $"a cobrança {SubjectOf(each.Session)}, porque {ReasonOf(each.Reason)}, reconhecendo "
                + $"{each.Admitted}"),
        WithdrawDispute each => new(
            "retirou", "retirar", $"sua contestação da cobrança {SubjectOf(each.Session)}"),
        CreditCdr { Owed: { } owed } each => new(
            "reduziu", "reduzir", $"a cobrança {SubjectOf(each.Session)} para {owed}"),
        CreditCdr each => new("estornou", "estornar", $"a cobrança {SubjectOf(each.Session)}"),
        UpholdCdr each => new("manteve", "manter", $"a cobrança {SubjectOf(each.Session)}"),
        VoteDispute { Upholds: true } each => new(
            "votou", "votar", $"por manter a cobrança {SubjectOf(each.Session)}"),
        VoteDispute each => new(
            "votou", "votar", $"por estornar a cobrança {SubjectOf(each.Session)}"),
        WithdrawPaymentReport each => new(
            "retirou", "retirar",
            $"o aviso de que fez o pagamento {each.Number} do período {each.Period}"),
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
        MemberApproved => "um quórum aprovou a mudança",
        MembersChanged { Concluded.Change: MemberChange.Recover each } => RecoveryOf(each.Plan),
        MembersChanged each => $"os membros mudaram: {ChangeOf(each.Concluded.Change)}",
        DeadlineRan => "uma tarefa agendada das regras foi executada",
        WorkParked each => $"uma tarefa agendada falhou e foi suspensa: {each.Work}",
        WorkReleased each => $"uma tarefa suspensa volta a ser executada: {each.Work}",
        MemberChangeWaits => "a mudança aguarda membros suficientes ficarem prontos",
        MemberProposalEnded each => each.End switch
        {
            ProposalEnd.Expired => "a proposta expirou",
            ProposalEnd.Withdrawn => "a proposta foi retirada",
            _ => "a proposta ficou sem efeito",
        },
        EquivocationProven each =>
            $"está provado que {each.Guilt.Guilty} assinou mensagens conflitantes",
        TripWaits each => $"o horário está ocupado, e a viagem espera até {Time(each.Until)}",
        TripServed each => $"{TripOf(each.Trip)} conseguiu os horários que aguardava",
        TripHeld each => $"todos os trechos ficam pré-reservados até {Time(each.DecideBy)}",
        TripConfirmed => "a viagem está confirmada",
        TripRefused each =>
            $"a viagem foi recusada no trecho {each.Leg.Number} e todos os trechos estão livres",
        TripExpired => "a viagem expirou e todos os trechos estão livres",
        LegEnded each =>
            $"o trecho {each.Leg.Number} terminou {EndOf(each.End)}",
        LegPassedOver each => $"o trecho {each.Leg.Number} não precisava mais de resposta",
        LegGivenUp each =>
            $"o trecho {each.Leg.Number} foi cancelado fora do prazo, e a operadora pode liberá-lo",
        LegMoved each => $"o trecho {each.Leg.Number} não fica mais em {each.From}",
        LegExtended each => $"o trecho {each.Leg.Number} agora vai até {Time(each.Window.Until)}",
        LegBroken { Broken: { Penalty.Amount: 0 } each } =>
            $"{each.Owner} não deve nada pelo trecho {each.Leg.Number}",
        LegBroken { Broken: var each } =>
            $"{each.Claim.Debtor} deve a {each.Claim.Creditor} {each.Penalty} "
                + $"pelo trecho {each.Leg.Number}",
        TripEnded { End: TripState.Completed } => "a viagem foi concluída",
        TripEnded { End: TripState.Canceled } => "a viagem foi cancelada",
        TripEnded => "a viagem foi concluída em parte",
        AttemptFailed => "a tentativa falhou, e a reserva continua válida",
        SessionStarted each => $"a recarga começou em {each.Evse}",
        CdrIssued { Cdr: { ReverseChargedTax: not null } cdr } =>
            $"pelas regras, {cdr.EnergyWh} Wh custam {cdr.Total} sem impostos, que {cdr.Home} "
                + $"deve a {cdr.Owner} com cobrança reversa do imposto",
        CdrIssued each =>
            $"pelas regras, {each.Cdr.EnergyWh} Wh custam {each.Cdr.Total}, que {each.Cdr.Home} "
                + $"deve a {each.Cdr.Owner}",
        CdrPriced each =>
            $"o preço tem {Count(each.Price.Lines.Length, "item", "itens")} e é de "
                + $"{each.Price.BeforeTaxes} sem impostos e {each.Price.AfterTaxes} com impostos",
        CdrAccepted each => $"o CDR {SubjectOf(each.Session)} está aceito",
        Posted each => $"as contas receberam {Count(each.Postings.Length, "lançamento")}",
        PeriodClosed each =>
            $"o período {each.Period.Number} fechou com "
                + $"{Count(each.Period.Positions.Length, "posição", "posições")} e "
                + $"{Count(each.Period.Payments.Length, "pagamento")}",
        _ => ClearingEffectOf(effect),
    };

    private string? ClearingEffectOf(Effect effect) => effect switch
    {
        PaymentConfirmed each =>
            $"o pagamento {each.Number} do período {each.Period} foi concluído",
        PeriodFinal each => $"o período {each.Period} está encerrado",
        Heartbeat => "a rede está ociosa e consegue decidir",
        OutageRecorded each =>
            $"a rede ficou parada desde {Time(each.Gap.From)}, o que prorroga seus prazos",
        DeadlineExtended each => $"após uma parada, um prazo passou para {Time(each.Until)}",
        PaymentSetOff each =>
            $"{each.Payments[^1].Amount} do período {each.Period} foi compensado com uma dívida no "
                + "sentido oposto",
        ChargeRevoked => "nada é devido pelo CDR revogado",
        CreditNearLimit each =>
            $"{each.Debtor} deve {new Money(each.Owed, each.Limit.Currency)} a {each.Creditor}, "
                + $"perto do limite de {each.Limit}",
        DisputeWaits { State: DisputeState.AwaitsOwner } each =>
            $"a cobrança será estornada se a credora não responder até {Time(each.Until)}",
        DisputeWaits each =>
            "a cobrança será mantida se os demais membros não votarem pelo estorno até "
                + $"{Time(each.Until)}",
        DisputeEnded { End: DisputeState.Credited } each =>
            $"a cobrança {SubjectOf(each.Session)} foi estornada, e o valor devido passa a ser "
                + $"{each.Owed}",
        DisputeEnded each =>
            $"a contestação da cobrança {SubjectOf(each.Session)} terminou, e o valor devido é "
                + $"{each.Owed}",
        PeriodCutOff each => $"o período {each.Period} terminou, e os próximos blocos o compensam",
        PaymentDenied each =>
            $"o pagamento {each.Number} do período {each.Period} conta como não feito se os demais "
                + $"membros não o confirmarem até {Time(each.Until)}",
        PaymentWrittenOff each =>
            $"o pagamento {each.Number} do período {each.Period} foi baixado como perda",
        LossesReturned each =>
            $"os valores não pagos do período {each.Period} viram perda dos credores originais, "
                + $"acertada com {Count(CountOf(each), "pagamento")}",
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
        OutcomeCode.NotAllowed => "a empresa não tem permissão",
        OutcomeCode.NotFound => "um registro citado não existe",
        OutcomeCode.AlreadyExists => "já existe com outro conteúdo",
        OutcomeCode.WrongState => "o estado de um registro citado não permite a operação",
        OutcomeCode.OutOfRules => "um valor está fora das regras da rede",
        OutcomeCode.WindowTaken => "a janela está ocupada",
        OutcomeCode.NotAvailable => "o EVSE não está disponível",
        OutcomeCode.TariffChanged => "a tarifa do EVSE mudou",
        OutcomeCode.LimitExceeded => "um limite seria excedido",
        OutcomeCode.WrongSecret => "o segredo não é o do trecho",
        OutcomeCode.WrongStationSignature => "a assinatura da estação é inválida",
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
        MemberChange.Recover each =>
            $"recuperar a rede com {string.Join(", ", each.Plan.Companies())}",
        MemberChange.Depart each => $"deixar {each.Company} sair",
        MemberChange.Rotate each => $"dar a {each.Company} uma nova {KeyOf(each.Key)}",
        MemberChange.ReplaceKeys { IsOwnWill: true } each =>
            $"trocar todas as chaves de {each.Company} com a aprovação da sua chave de recuperação",
        MemberChange.ReplaceKeys each => $"trocar todas as chaves de {each.Company}",
        _ => change.Kind,
    };

    private static string RecoveryOf(RecoveryPlan plan) =>
        (plan.Kind == RecoveryKind.Resume
            ? "a rede voltou a votar"
            : "após uma ruptura, a rede segue")
        + $" com {string.Join(", ", plan.Participants.Select(each => each.Company))}"
        + (plan.Removed.IsEmpty ? "" : $", sem {string.Join(", ", plan.Removed)}");

    private static string KeyOf(KeyChange key) => key switch
    {
        KeyChange.IdentityKey => "chave de identidade",
        KeyChange.VotingKey => "chave de voto",
        KeyChange.RecoveryKey => "chave de recuperação",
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
        LegState.Broken => "sem ser honrado",
        LegState.Canceled => "cancelado",
        LegState.Replaced => "substituído",
        _ => "sem uso",
    };

    private string TripOf(TripId trip) => trip == about ? "a viagem" : $"a viagem {trip}";

    private string IdOf(LegId leg) => leg.Trip == about ? $"{leg.Number}" : leg.ToString();

    private string SubjectOf(ChargeId charge) =>
        charge.Leg.Trip == about ? $"do trecho {charge.Leg.Number}" : $"de {charge}";

    private string ProposalOf(ProposeTrip each) =>
        $"uma viagem de {Count(each.Legs.Length, "parada")}: "
            + string.Join(", ", each.Legs.Select(
                leg => $"{leg.Evse} a partir de {Time(leg.Window.From)}"))
            + (each.Replaces is { } old ? $", substituindo {TripOf(old)}" : "")
            + (each.Wait is { } wait ? $", ou esperar até {Time(wait.Until)}" : "");

    private static string ReasonOf(DisputeReason reason) => reason switch
    {
        DisputeReason.LessEnergy => "o carro recebeu menos energia",
        DisputeReason.LessTime => "o carro ficou lá menos tempo",
        DisputeReason.CableLocked => "a estação não liberou o cabo",
        DisputeReason.OtherDriver => "outra pessoa carregou",
        DisputeReason.WrongPrice => "o preço está errado",
        DisputeReason.OtherSide => "a outra empresa o causou",
        _ => "o motorista pagou na estação",
    };

    private static string ReasonOf(BreakReason reason) => reason switch
    {
        BreakReason.Occupied => "outro carro está lá",
        BreakReason.Faulted => "está com defeito",
        BreakReason.Inoperative => "foi desligado",
        BreakReason.NotUsed => "o motorista não compareceu",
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
