using System.Collections.Frozen;
using Tomada.Ledger;

namespace Tomada.Node.Chain;

/// <summary>
/// The Portuguese form of the <see cref="ReasonMessages"/> that staff can cause in the staff app.
/// </summary>
internal static class PortugueseRejections
{
    private static readonly (ReasonCode, string)[] s_network =
    [
        (ReasonCode.NotMember, "{company} não é membro da rede. Confira a lista de membros."),
        (ReasonCode.MemberAlready, "{company} já é membro da rede."),
        (ReasonCode.MembersOutOfRange,
            "A rede ficaria com {count} membros. Ela precisa ter de 1 a {most}."),
        (ReasonCode.NoProposal, "Esta proposta já foi decidida ou expirou. Recarregue a página."),
        (ReasonCode.ProposalsExceeded,
            "Há propostas demais em aberto: {own} de {company} e {open} no total. Aguarde até que "
            + "uma delas seja decidida ou expire."),
        (ReasonCode.RulesVersion,
            "O voto é para a versão {asked} das regras, mas a versão em vigor é a {version}. "
            + "Confira as regras atuais e vote novamente."),
        (ReasonCode.EditionSkipped,
            "A rede não pode passar da edição {edition} para a {asked}. Avance uma edição por "
            + "vez."),
    ];

    private static readonly (ReasonCode, string)[] s_stations =
    [
        (ReasonCode.NotOwn,
            "{id} pertence a outra empresa. Use um ID que comece com o ID da sua empresa."),
        (ReasonCode.NotPublished, "{id} não está publicado. Confira o ID ou publique-o primeiro."),
        (ReasonCode.ZoneOfBookedSite,
            "O fuso horário do local não pode deixar de ser {zone} enquanto houver reservas. "
            + "Suspenda as novas reservas e altere-o depois que a última terminar."),
        (ReasonCode.OfferOutOfRange,
            "A disponibilidade não pode terminar em {until}. Escolha uma data até 30 dias depois "
            + "de {now}."),
        (ReasonCode.ConnectorsUnordered,
            "O conector {number} está repetido ou fora de ordem. Informe cada conector uma vez, em "
            + "ordem crescente."),
        (ReasonCode.EvseCannotMove,
            "O ponto de recarga {evse} pertence ao local {location} e não pode ser transferido. "
            + "Cadastre-o com outro ID no novo local."),
        (ReasonCode.EvseWithdrawn,
            "O ponto de recarga {evse} foi removido. Cadastre-o novamente primeiro."),
        (ReasonCode.TariffInUse,
            "A tarifa {tariff} ainda está em uso (pontos de recarga: {count}). Atribua outra "
            + "tarifa a esses pontos. Um ponto removido conta por mais alguns dias."),
        (ReasonCode.SiteInUse,
            "O local {site} ainda está em uso (pontos de recarga: {count}). Remova os pontos de "
            + "recarga. O local é removido junto com o último."),
        (ReasonCode.TimeZoneUnknown,
            "'{zone}' não é um fuso horário conhecido. Use um nome como America/Sao_Paulo."),
        (ReasonCode.CurrencyUnknown,
            "'{currency}' não é uma moeda ativa da ISO 4217. Use um código como BRL ou EUR."),
    ];

    private static readonly (ReasonCode, string)[] s_payments =
    [
        (ReasonCode.OnlyMembersClose, "Somente um membro da rede pode fechar um período."),
        (ReasonCode.PeriodNotOpen, "O período já foi fechado. Recarregue a página."),
        (ReasonCode.PeriodUnknown,
            "O período {period} ainda não começou ou foi liquidado há muito tempo."),
        (ReasonCode.PeriodTooSoon,
            "O período {period} não pode ser fechado antes de {from}, porque muitos períodos foram "
            + "fechados recentemente. Tente novamente depois desse horário."),
        (ReasonCode.PeriodTooShort,
            "O período {period} não pode ser fechado antes de {from}, porque as regras da rede "
            + "definem sua duração. Aguarde ou proponha uma duração menor."),
        (ReasonCode.PeriodEndsWithMonth,
            "O período {period} não pode ser fechado manualmente, porque a rede faz o acerto por "
            + "mês civil. Ele fecha automaticamente quando o mês termina em {zone}."),
        (ReasonCode.TwoPeriodRules,
            "As regras definem tanto uma duração de período quanto meses civis. Desative uma das "
            + "duas opções e vote novamente."),
        (ReasonCode.NoPaymentReport,
            "O pagamento {number} do período {period} não tem aviso de pagamento a retirar. "
            + "Recarregue a página."),
        (ReasonCode.PeriodStillNetted,
            "O período {period} ainda está sendo compensado. Tente novamente em instantes."),
        (ReasonCode.PaymentOfOther,
            "Somente {company} pode realizar esta etapa. A devedora informa o pagamento, e a "
            + "credora o confirma ou contesta."),
        (ReasonCode.PaymentInOtherState,
            "A situação do pagamento é '{state}', e esta etapa exige '{needed}'. Recarregue a "
            + "página."),
        (ReasonCode.WriteOffByDebtor,
            "{company} é a devedora, por isso somente os outros membros podem votar pela baixa."),
        (ReasonCode.WriteOffTooEarly,
            "Ainda não é possível dar baixa no pagamento, porque a perda pode ser dividida entre "
            + "as credoras. Verifique novamente depois de {until}."),
        (ReasonCode.DebtorIsCreditor,
            "{company} não pode definir um limite de crédito para si mesma. Escolha outra "
            + "empresa."),
        (ReasonCode.LimitCurrenciesExceeded,
            "Você já definiu limites para {company} em {count} moedas, que é o máximo. Remova um "
            + "deles primeiro."),
    ];

    private static readonly (ReasonCode, string)[] s_disputes =
    [
        (ReasonCode.NoCdr, "A sessão ainda está em andamento ou foi liquidada há muito tempo."),
        (ReasonCode.CdrOfOther,
            "Somente {home}, que deve este CDR, pode aceitá-lo ou contestá-lo."),
        (ReasonCode.NothingToDispute, "Não há valor devido, por isso não há o que contestar."),
        (ReasonCode.AdmittedOutOfRange,
            "Não é possível reconhecer {admitted} de uma cobrança de {total}. Informe zero ou um "
            + "valor menor que o total, na mesma moeda."),
        (ReasonCode.AdmittedBefore,
            "Você já reconheceu {admitted}. Para alterar a contestação, informe um valor maior."),
        (ReasonCode.DisputedTooLate,
            "A cobrança foi liquidada no período {period} e só podia ser contestada até {until}. "
            + "Fale diretamente com a outra empresa."),
        (ReasonCode.NoDispute, "Esta cobrança não está contestada. Recarregue a página."),
        (ReasonCode.DisputeHasEnded,
            "A contestação já foi encerrada ({state}) e não pode ser alterada nem reaberta."),
        (ReasonCode.DisputeDecided,
            "O prazo desta contestação terminou em {until}. Recarregue a página para ver o "
            + "resultado."),
        (ReasonCode.DisputeOfOther,
            "Somente {company} pode realizar esta etapa. A devedora abre ou retira a contestação, "
            + "e a credora a aceita ou mantém a cobrança."),
        (ReasonCode.DisputeInOtherState,
            "A situação da contestação é '{state}', e esta etapa exige '{needed}'. Recarregue a "
            + "página."),
        (ReasonCode.PartyToDispute,
            "{company} não pode votar, porque é uma das partes ou não é membro da rede."),
    ];

    public static FrozenDictionary<ReasonCode, string> Templates { get; } =
        new[] { s_network, s_stations, s_payments, s_disputes }.SelectMany(group => group)
            .ToFrozenDictionary(each => each.Item1, each => each.Item2);

    /// <summary>Translates the state of a payment or a dispute.</summary>
    public static string NameState(string state) => state switch
    {
        nameof(PaymentState.Instructed) => "em aberto",
        nameof(PaymentState.Reported) => "informado",
        nameof(PaymentState.Confirmed) => "confirmado",
        nameof(PaymentState.Overdue) => "vencido",
        nameof(PaymentState.Contested) or "Denied" => "contestado",
        nameof(PaymentState.Returned) => "perda dividida",
        nameof(PaymentState.SetOff) => "compensado",
        nameof(PaymentState.WrittenOff) => "baixado",
        nameof(DisputeState.AwaitsOwner) => "aguardando resposta",
        nameof(DisputeState.AwaitsVotes) => "em votação",
        nameof(DisputeState.Withdrawn) => "retirada",
        nameof(DisputeState.Upheld) => "cobrança mantida",
        nameof(DisputeState.Credited) => "cobrança estornada",
        _ => state,
    };
}
