using System.Collections.Frozen;

namespace Tomada.Ledger;

/// <summary>Every reason in Portuguese, with the names of its English sentence.</summary>
internal static class PortugueseReasons
{
    private static readonly (ReasonCode, string)[] s_membership =
    [
        (ReasonCode.NotVotedOn, "{field}: {kind} não vai a votos"),
        (ReasonCode.KeyWaits, "key: outra chave desta empresa espera pela sua vez"),
        (ReasonCode.LeavesAlready, "ela já espera por quem fica"),
        (ReasonCode.NoQuorumYet, "proposal: nenhum quórum a apoia"),
        (ReasonCode.NoMemberAfter, "proposal: {company} não é membro depois dela"),
        (ReasonCode.TipNotBefore, "tip: não é anterior a este bloco"),
        (ReasonCode.TipOfOther, "tip: o bloco {height} é {tip}"),
        (ReasonCode.TipTooOld, "tip: tem {ageMs} ms; {mostMs} ms são permitidos"),
        (ReasonCode.NotMember, "company: {company} não é membro"),
        (ReasonCode.MembersOutOfRange, "{count} membros não estão entre 1 e {most}"),
        (ReasonCode.MemberAlready, "member: {company} já é membro"),
        (ReasonCode.MemberWithOtherKey,
            "member: {company} foi membro com outra chave de identidade"),
        (ReasonCode.MemberKeyTaken, "member: {company} tem a mesma chave de identidade ou TLS"),
        (ReasonCode.VotingKeyUsed, "member: a sua chave de voto já foi usada"),
        (ReasonCode.KeyTaken, "key: ela é ou foi de alguém neste livro-razão"),
        (ReasonCode.NoProposal, "proposal: nenhuma com este id está aberta"),
        (ReasonCode.MemberNotSigned,
            "member: não está assinado pela sua própria chave de identidade"),
        (ReasonCode.ProposalsExceeded,
            "{own} propostas de {company} e {open} ao todo estão abertas"),
        (ReasonCode.KeyNotProven, "key: a chave nova não assinou por si"),
        (ReasonCode.RulesVersion, "version: {asked} não segue {version}"),
        (ReasonCode.ClockOnlySimulated, "clockFactor: só 1 numa rede que não é simulada"),
        (ReasonCode.EditionSkipped, "edition: {asked} não segue {edition}"),
        (ReasonCode.NewKeysNotSigned, "keys: as novas chaves de {company} não assinaram o pedido"),
        (ReasonCode.VoteOnOwnKeys, "{company} não pode votar nas suas próprias chaves novas"),
        (ReasonCode.NoRecoveryKey, "{company} não tem chave de recuperação"),
        (ReasonCode.NotByRecoveryKey,
            "recoverySignature: não é da chave de recuperação de {company}"),
    ];

    private static readonly (ReasonCode, string)[] s_evidence =
    [
        (ReasonCode.VotesInHarmony, "evidence: os votos não se contradizem"),
        (ReasonCode.GuiltKnown, "evidence: {guilt} já está no livro-razão"),
        (ReasonCode.GuiltsExceeded,
            "evidence: já há provas bastantes contra {company} no livro-razão"),
        (ReasonCode.NoVotingKeyThen, "evidence: {company} não tinha chave de voto nessa altura"),
        (ReasonCode.NeverItsKey, "identityKey: {company} nunca teve esta chave"),
        (ReasonCode.VotesOfOtherNetwork, "evidence: os votos são de outra rede"),
        (ReasonCode.HeadsOfOtherNetwork, "evidence: as cabeças são de outra rede"),
        (ReasonCode.HeadsInHarmony, "evidence: as cabeças não se contradizem"),
        (ReasonCode.FirstNotSigned, "evidence: a primeira não está assinada por esta chave"),
        (ReasonCode.SecondNotSigned, "evidence: a segunda não está assinada por esta chave"),
    ];

    private static readonly (ReasonCode, string)[] s_stations =
    [
        (ReasonCode.NotOwn, "{field}: {id} não é de quem envia"),
        (ReasonCode.NotPublished, "{field}: {id} não está no livro-razão"),
        (ReasonCode.ZoneOfBookedSite,
            "timeZone: continua {zone} enquanto um EVSE de lá tem reservas"),
        (ReasonCode.ZonesOfOtherVersion, "timeZones: é permitida a versão {version}"),
        (ReasonCode.NeedsCurrent, "restrictions: as leituras de uma estação não dizem a corrente"),
        (ReasonCode.OfferOutOfRange, "validUntil: {until} não está nos 30 dias depois de {now}"),
        (ReasonCode.ConnectorsUnordered, "connectors: o número {number} não é crescente"),
        (ReasonCode.EvseCannotMove, "location: {evse} fica em {location} e não pode mudar"),
        (ReasonCode.HoursReversed,
            "hours: o minuto {from} a {until} de {day} termina antes de começar; "
                + "pela meia-noite são dois dias"),
        (ReasonCode.EvseWithdrawn, "evse: {evse} foi retirado"),
        (ReasonCode.TariffInUse, "tariff: {tariff} é o preço em {count} EVSEs"),
        (ReasonCode.SiteInUse, "location: {site} tem {count} EVSEs; sai com o último deles"),
    ];

    private static readonly (ReasonCode, string)[] s_proposals =
    [
        (ReasonCode.DecisionTooLong, "decideWithinMs: {asked} é mais do que {most}"),
        (ReasonCode.ReplacedUnknown, "replaces: não está no livro-razão"),
        (ReasonCode.ReplacedOfOther, "replaces: a sua empresa é {home}"),
        (ReasonCode.ReplacedNotConfirmed, "replaces: a viagem está {state}"),
        (ReasonCode.WindowOffGrid,
            "trecho {leg}: a janela {window} não está na grade de {minutes} min"),
        (ReasonCode.WindowBegan, "trecho {leg}: a janela {window} não começa depois de {now}"),
        (ReasonCode.WindowTooFar,
            "trecho {leg}: a janela {window} termina daqui a mais de {days} dias"),
        (ReasonCode.LegsOverlap,
            "trecho {leg}: a janela {window} começa antes de o trecho {before} terminar"),
        (ReasonCode.EvseUnknown, "trecho {leg}: o EVSE {evse} não está no livro-razão"),
        (ReasonCode.OwnerLeft, "trecho {leg}: {owner} já não é membro"),
        (ReasonCode.EvseNotOffered,
            "trecho {leg}: o EVSE {evse} não está oferecido (estava até {until})"),
        (ReasonCode.TariffChanged, "trecho {leg}: a tarifa de {evse} é agora {tariff}"),
        (ReasonCode.PriceCapWrong,
            "trecho {leg}: o limite de preço {cap} não é zero ou mais em {currency}"),
        (ReasonCode.WindowTaken, "trecho {leg}: {evse} está ocupado em {window}"),
        (ReasonCode.CreditExceeded,
            "{company} deve {owed}; mais {asked} passam do seu limite de {limit}"),
        (ReasonCode.ConnectorUnknown, "trecho {leg}: {evse} não tem o conector {connector}"),
        (ReasonCode.SiteClosed, "trecho {leg}: {site} está fechado em {at}"),
        (ReasonCode.ChoicesDiffer, "wait: uma opção tem {legs} trechos, a viagem {most}"),
        (ReasonCode.WaitingExceeded, "wait: {company} tem {count} viagens à espera de {evse}"),
        (ReasonCode.NotUsedByRules, "reason: só as regras dizem que ninguém veio"),
        (ReasonCode.EmergenciesExceeded,
            "priority: {company} já usou todas as suas emergências de hoje"),
        (ReasonCode.CannotSnooze,
            "trip: está {state}; só uma viagem em espera pode ser adiada, e só antes de {until}"),
        (ReasonCode.LegNamedTwice, "legs: {leg} aparece duas vezes"),
        (ReasonCode.ReplacementAcceptedAlone,
            "legs: a viagem de {leg} substitui outra; aceite-o com AnswerLeg"),
        (ReasonCode.LegNotExtendable,
            "trecho {leg}: está {state}; só se estende o que está confirmado ou carregando"),
        (ReasonCode.ExtendedTooLate, "trecho {leg}: a sua janela terminou em {until}"),
        (ReasonCode.NothingMore,
            "trecho {leg}: já tem tanto; tempo, energia e preço máximo só crescem"),
    ];

    private static readonly (ReasonCode, string)[] s_legs =
    [
        (ReasonCode.LegUnknown, "leg: não está no livro-razão"),
        (ReasonCode.LegOfOther, "trecho {leg}: o seu dono é {owner}"),
        (ReasonCode.LegDecided, "trecho {leg}: a viagem está {trip}, o trecho {state}"),
        (ReasonCode.AnsweredTooLate, "trecho {leg}: a viagem expirou em {at}"),
        (ReasonCode.TripUnknown, "trip: não está no livro-razão, ou não tem esse trecho"),
        (ReasonCode.TripOfOther, "trip: a sua empresa é {home}"),
        (ReasonCode.CanceledAsWhole, "leg: a viagem ainda não está confirmada; cancela-se inteira"),
        (ReasonCode.CanceledTooLate, "trip: expirou em {at}"),
        (ReasonCode.LegNotCancelable,
            "o trecho {leg} está {state}; cancela-se enquanto está confirmado e a "
                + "sua hora não chegou"),
        (ReasonCode.TripNotCancelable,
            "a viagem está {state}; um trecho cancela-se enquanto está confirmado "
                + "e a sua hora não chegou"),
        (ReasonCode.BrokenElsewhere, "evse: o trecho {leg} está reservado em {evse}"),
        (ReasonCode.BrokenAfterGrace, "trecho {leg}: a tolerância da janela acabou"),
        (ReasonCode.BrokenWhileHeld,
            "trecho {leg}: não está confirmado; o dono recusa-o com AnswerLeg"),
        (ReasonCode.BrokenWhileAccepted,
            "trecho {leg}: não está confirmado; a viagem ainda espera por outros donos"),
        (ReasonCode.BrokenWhileCharging,
            "trecho {leg}: a sessão corre, e termina com EndSession e a razão FAULT"),
        (ReasonCode.BrokenAfterEnd, "trecho {leg}: terminou, {state}"),
        (ReasonCode.BrokenBeforeTrip, "at: {at} é anterior ao pedido da viagem, {proposed}"),
        (ReasonCode.SignedUnreachable, "stationSignature: uma estação que assina responde"),
    ];

    private static readonly (ReasonCode, string)[] s_charging =
    [
        (ReasonCode.TimeAhead, "at: {at} está à frente de {now}"),
        (ReasonCode.NotByStation, "stationSignature: não é da chave da estação de {evse}"),
        (ReasonCode.SessionWithoutLeg, "session: o seu trecho não está no livro-razão"),
        (ReasonCode.SessionAtOther, "session: o dono do trecho é {owner}"),
        (ReasonCode.SessionElsewhere, "evse: o trecho está reservado em {evse}"),
        (ReasonCode.SessionOfLegNotConfirmed, "session: o trecho está {state}"),
        (ReasonCode.SessionAfterGrace, "session: a tolerância da janela acabou"),
        (ReasonCode.AttemptWrong, "session: a tentativa é {asked}, não {next}"),
        (ReasonCode.SecretWrong, "secret: não corresponde ao secretHash do trecho"),
        (ReasonCode.StartOutsideWindow, "at: {at} está fora de {window}"),
        (ReasonCode.PlugInUse,
            "evse: a sessão do trecho {leg} da viagem {trip} ainda não terminou lá"),
        (ReasonCode.PlugWasInUse, "at: a sessão anterior terminou em {at}"),
        (ReasonCode.SessionOfOther, "session: o seu dono é {owner}"),
        (ReasonCode.SessionEnded, "session: já terminou"),
        (ReasonCode.SequenceGap, "sequence: {asked} não segue {last}"),
        (ReasonCode.MeterFell, "meterWh: {meterWh} é menos do que o último, {last}"),
        (ReasonCode.TooMuchEnergy, "meterWh: {energyWh} Wh numa sessão passam de {most}"),
        (ReasonCode.SessionUnknown, "session: não está no livro-razão"),
        (ReasonCode.NotLater, "at: {at} não vem depois de {last}"),
    ];

    private static readonly (ReasonCode, string)[] s_clearing =
    [
        (ReasonCode.NoCdr, "session: não tem CDR no livro-razão"),
        (ReasonCode.CdrOfOther, "session: a sua empresa é {home}"),
        (ReasonCode.CdrInOtherState, "session: o seu CDR está {state}, não {needed}"),
        (ReasonCode.OnlyMembersClose, "só um membro fecha um período"),
        (ReasonCode.PeriodNotOpen, "period: está {state}"),
        (ReasonCode.LastPeriod, "period: nenhum outro pode vir depois dele"),
        (ReasonCode.PeriodTooSoon,
            "period: {period} pode ser fechado a partir de {from}; muitos foram fechados antes"),
        (ReasonCode.OtherReference, "referenceHash: o devedor informou {reference}…"),
        (ReasonCode.PeriodUnknown, "period: {period} não está no livro-razão"),
        (ReasonCode.PaymentUnknown, "number: o período {period} tem {count} pagamentos"),
        (ReasonCode.PaymentOfOther, "number: essa palavra é de {company}"),
        (ReasonCode.PaymentInOtherState, "number: o pagamento está {state}, não {needed}"),
        (ReasonCode.DebtorIsCreditor, "debtor: {company} não pode dever a si mesma"),
        (ReasonCode.LimitCurrenciesExceeded,
            "currency: {company} tem limites em {count} outras, o máximo possível"),
        (ReasonCode.CreditorLimitExceeded,
            "{creditor} deixa {company} dever-lhe {limit}; já deve {owed}, e mais {asked} são "
                + "demais"),
        (ReasonCode.NothingToDispute, "session: ninguém deve nada por ela"),
        (ReasonCode.AdmittedOutOfRange, "admitted: {admitted} não está entre 0 e menos de {total}"),
        (ReasonCode.AdmittedBefore, "admitted: já é {admitted}, e só pode subir"),
        (ReasonCode.DisputedTooLate,
            "session: o período {period} acertou-a; podia ser contestada até {until}"),
        (ReasonCode.NoDispute, "session: não está contestada"),
        (ReasonCode.DisputeHasEnded, "session: a sua contestação terminou, {state}"),
        (ReasonCode.DisputeDecided, "dispute: o prazo para falar dela terminou em {until}"),
        (ReasonCode.DisputeOfOther, "session: essa palavra é de {company}"),
        (ReasonCode.DisputeInOtherState, "session: a sua contestação está {state}, não {needed}"),
        (ReasonCode.PartyToDispute,
            "dispute: {company} não é membro, ou é parte nela"),
        (ReasonCode.PaymentsLate,
            "{company} tem pagamentos em atraso: {count}"),
        (ReasonCode.PeriodStillNetted,
            "period: {period} ainda está sendo compensado; tente de novo em breve"),
        (ReasonCode.WriteOffByDebtor,
            "payment: {company} é a devedora; só os outros membros podem votar pela baixa"),
        (ReasonCode.WriteOffTooEarly,
            "payment: a perda ainda pode ser dividida entre os credores; espere até que o atraso "
                + "dure um prazo de pagamento, o que não ocorre antes de {until}"),
        (ReasonCode.PeriodTooShort,
            "period: as regras fixam a duração dos períodos; {period} não pode ser fechado "
                + "manualmente antes de {from}"),
        (ReasonCode.AmountTooLarge,
            "priceCap: mais {asked} excedem o que o registro comporta para {company}"),
        (ReasonCode.NoPaymentReport,
            "number: o pagamento {number} do período {period} não tem aviso a retirar"),
        (ReasonCode.PeriodEndsWithMonth,
            "period: {period} fecha automaticamente quando o mês termina em {zone}"),
        (ReasonCode.TwoPeriodRules, "rules: periodMs e periodTimeZone não podem ser usados juntos"),
    ];

    private static readonly (ReasonCode, string)[] s_safeguards =
    [
        (ReasonCode.TimeZoneUnknown,
            "timeZone: {zone} não é um fuso horário da IANA; use um nome como America/Sao_Paulo"),
        (ReasonCode.CurrencyUnknown,
            "currency: {currency} não é uma moeda da ISO 4217; use um código como BRL ou EUR"),
        (ReasonCode.QuotaExceeded, "{company} atingiu o limite de {limit} ({kind})"),
        (ReasonCode.PriceCapTooLow,
            "trecho {leg}: o teto de preço {cap} é baixo demais; a energia e o tempo reservados "
                + "podem custar {price}"),
        (ReasonCode.WindowTooLong, "trecho {leg}: {window} dura mais de {hours} horas"),
        (ReasonCode.NoShowTooEarly, "trecho {leg}: o motorista ainda pode chegar até {until}"),
        (ReasonCode.TripTooComplex,
            "a viagem exige verificações demais; envie menos trechos ou alternativas"),
    ];

    public static FrozenDictionary<ReasonCode, string> Texts { get; } =
        new[] { s_membership, s_evidence, s_stations, s_proposals, s_legs, s_charging, s_clearing }
            .Append(s_safeguards)
            .Append(VoucherReasons.Portuguese)
            .Append(BackendReasons.Portuguese)
            .SelectMany(group => group)
            .ToFrozenDictionary(each => each.Item1, each => each.Item2);
}
