namespace Tomada.Ledger;

/// <summary>
/// The part of <see cref="ReasonMessages"/> about trips and charging sessions.
/// </summary>
internal static class TripMessages
{
    private static readonly ReasonTexts[] s_trips =
    [
        new(ReasonCode.DecisionTooLong,
            "decideWithinMs: {asked} é mais do que {most}",
            "The trip gives the operators {asked} ms to respond, and the limit is {most} ms. "
            + "Lower decideWithinMs.",
            "A viagem dá às operadoras {asked} ms para responder, e o limite é {most} ms. Reduza "
            + "decideWithinMs."),
        new(ReasonCode.ReplacedUnknown,
            "replaces: não está no livro-razão",
            "The trip or leg to replace is not on the ledger. Check its ID, or reserve a new "
            + "trip.",
            "A viagem ou parada a substituir não está no livro-razão. Confira o ID ou reserve uma "
            + "nova viagem."),
        new(ReasonCode.ReplacedOfOther,
            "replaces: a sua empresa é {home}",
            "Only {home}, which reserved the trip, can replace it.",
            "Só {home}, que reservou a viagem, pode substituí-la."),
        new(ReasonCode.ReplacedNotConfirmed,
            "replaces: a viagem está {state}",
            "Only a confirmed trip can be replaced, and this one is {state}. Reserve a new trip "
            + "instead.",
            "Só uma viagem confirmada pode ser substituída, e a situação desta é '{state}'. "
            + "Reserve uma nova viagem."),
        new(ReasonCode.WindowOffGrid,
            "trecho {leg}: a janela {window} não está na grade de {minutes} min",
            "Leg {leg}: the window {window} must start and end on a multiple of {minutes} "
            + "minutes. Round both times.",
            "Parada {leg}: o horário {window} deve começar e terminar em múltiplos de {minutes} "
            + "minutos. Arredonde o início e o fim."),
        new(ReasonCode.WindowBegan,
            "trecho {leg}: a janela {window} não começa depois de {now}",
            "Leg {leg}: the window {window} must start after {now}. Plan the trip again.",
            "Parada {leg}: o horário {window} deve começar depois de {now}. Planeje a viagem "
            + "novamente."),
        new(ReasonCode.WindowTooFar,
            "trecho {leg}: a janela {window} termina daqui a mais de {days} dias",
            "Leg {leg}: the window {window} ends more than {days} days from now. Reserve closer "
            + "to the date.",
            "Parada {leg}: o horário {window} termina daqui a mais de {days} dias. Reserve mais "
            + "perto da data."),
        new(ReasonCode.LegsOverlap,
            "trecho {leg}: a janela {window} começa antes de o trecho {before} terminar",
            "Leg {leg}: the window {window} starts before leg {before} ends. Put the legs in "
            + "order, without overlap.",
            "Parada {leg}: o horário {window} começa antes do fim da parada {before}. Coloque as "
            + "paradas em ordem, sem sobreposição."),
        new(ReasonCode.EvseUnknown,
            "trecho {leg}: o EVSE {evse} não está no livro-razão",
            "Leg {leg}: the EVSE {evse} is not on the ledger. Check the ID, or choose another "
            + "EVSE.",
            "Parada {leg}: o ponto de recarga {evse} não está no livro-razão. Confira o ID ou "
            + "escolha outro ponto."),
        new(ReasonCode.OwnerLeft,
            "trecho {leg}: {owner} já não é membro",
            "Leg {leg}: the operator {owner} is no longer a member of the network. Choose "
            + "another operator's EVSE.",
            "Parada {leg}: a operadora {owner} não é mais membro da rede. Escolha um ponto de "
            + "outra operadora."),
        new(ReasonCode.EvseNotOffered,
            "trecho {leg}: o EVSE {evse} não está oferecido (estava até {until})",
            "Leg {leg}: the EVSE {evse} is not available for reservation. Its last published "
            + "status is valid until {until}. Choose another EVSE.",
            "Parada {leg}: o ponto de recarga {evse} não está disponível para reserva. O último "
            + "status publicado vale até {until}. Escolha outro ponto."),
        new(ReasonCode.TariffChanged,
            "trecho {leg}: a tarifa de {evse} é agora {tariff}",
            "Leg {leg}: the tariff of {evse} has changed to {tariff}. Plan the trip again to "
            + "get the current price.",
            "Parada {leg}: a tarifa de {evse} mudou para {tariff}. Planeje a viagem novamente para "
            + "obter o preço atual."),
        new(ReasonCode.PriceCapWrong,
            "trecho {leg}: o limite de preço {cap} não é zero ou mais em {currency}",
            "Leg {leg}: the price cap {cap} is in the wrong currency or is negative. Set a cap "
            + "in {currency}, the currency of the EVSE's tariff.",
            "Parada {leg}: o custo máximo de {cap} é negativo ou está na moeda errada. Defina-o em "
            + "{currency}, a moeda da tarifa do ponto."),
        new(ReasonCode.WindowTaken,
            "trecho {leg}: {evse} está ocupado em {window}",
            "Leg {leg}: the EVSE {evse} is already reserved for all or part of {window}. Choose "
            + "another time or EVSE.",
            "Parada {leg}: o ponto de recarga {evse} já está reservado em parte ou em todo o "
            + "horário {window}. Escolha outro horário ou ponto."),
        new(ReasonCode.CreditExceeded,
            "{company} deve {owed}; mais {asked} passam do seu limite de {limit}",
            "{company} owes {owed}, including reservations. Another {asked} would exceed the "
            + "network's credit limit of {limit}. The company must settle its debts first.",
            "{company} deve {owed}, incluindo reservas. Mais {asked} ultrapassariam o limite de "
            + "crédito da rede, de {limit}. A empresa precisa quitar suas dívidas antes."),
        new(ReasonCode.LegUnknown,
            "leg: não está no livro-razão",
            "The leg is not on the ledger. Check the trip ID and the leg number.",
            "A parada não está no livro-razão. Confira o ID da viagem e o número da parada."),
        new(ReasonCode.LegOfOther,
            "trecho {leg}: o seu dono é {owner}",
            "Leg {leg}: only {owner}, which operates the EVSE, can take this step.",
            "Parada {leg}: só {owner}, que opera o ponto de recarga, pode executar esta etapa."),
        new(ReasonCode.LegDecided,
            "trecho {leg}: a viagem está {trip}, o trecho {state}",
            "Leg {leg} is not waiting for a response: the trip is {trip} and the leg is "
            + "{state}. No action is needed.",
            "A parada {leg} não aguarda resposta: a situação da viagem é '{trip}', e a da parada é "
            + "'{state}'. Nenhuma ação é necessária."),
        new(ReasonCode.AnsweredTooLate,
            "trecho {leg}: a viagem expirou em {at}",
            "Leg {leg}: the response came after the trip expired at {at}. The driver must "
            + "reserve again.",
            "Parada {leg}: a resposta chegou depois que a viagem expirou, em {at}. O motorista "
            + "precisa reservar novamente."),
        new(ReasonCode.TripUnknown,
            "trip: não está no livro-razão, ou não tem esse trecho",
            "The trip or leg is not on the ledger. Check the trip ID and the leg number.",
            "A viagem ou parada não está no livro-razão. Confira o ID da viagem e o número da "
            + "parada."),
        new(ReasonCode.TripOfOther,
            "trip: a sua empresa é {home}",
            "Only {home}, which reserved the trip, can change or cancel it.",
            "Só {home}, que reservou a viagem, pode alterá-la ou cancelá-la."),
        new(ReasonCode.CanceledAsWhole,
            "leg: a viagem ainda não está confirmada; cancela-se inteira",
            "A single leg cannot be canceled before the trip is confirmed. Cancel the whole "
            + "trip instead.",
            "Não é possível cancelar uma só parada antes da confirmação da viagem. Cancele a "
            + "viagem inteira."),
        new(ReasonCode.CanceledTooLate,
            "trip: expirou em {at}",
            "The trip expired at {at}, so there is nothing to cancel.",
            "A viagem expirou em {at}, e não há nada a cancelar."),
        new(ReasonCode.LegNotCancelable,
            "o trecho {leg} está {state}; cancela-se enquanto está confirmado e a "
            + "sua hora não chegou",
            "Leg {leg} is {state} and cannot be canceled or replaced now. That is possible only "
            + "for a confirmed leg before its lead time starts.",
            "A parada {leg} não pode ser cancelada nem substituída agora (situação: {state}). Isso "
            + "só é possível para uma parada confirmada, antes que o ponto seja bloqueado para "
            + "ela."),
        new(ReasonCode.TripNotCancelable,
            "a viagem está {state}; um trecho cancela-se enquanto está confirmado "
            + "e a sua hora não chegou",
            "The trip is {state} and has no leg that can be canceled now. That is possible only "
            + "for a confirmed leg before its lead time starts.",
            "A viagem não tem parada que possa ser cancelada agora (situação: {state}). Isso só é "
            + "possível para uma parada confirmada, antes que o ponto seja bloqueado para ela."),
        new(ReasonCode.BrokenElsewhere,
            "evse: o trecho {leg} está reservado em {evse}",
            "Leg {leg} is reserved at {evse}. Report the failure for that EVSE.",
            "A parada {leg} está reservada em {evse}. Informe a falha para esse ponto de recarga."),
        new(ReasonCode.BrokenAfterGrace,
            "trecho {leg}: a tolerância da janela acabou",
            "Leg {leg}: the grace period after its window has ended, so a failure can no longer "
            + "be reported.",
            "Parada {leg}: a tolerância após o horário reservado terminou, e não é mais possível "
            + "informar uma falha."),
        new(ReasonCode.BrokenWhileHeld,
            "trecho {leg}: não está confirmado; o dono recusa-o com AnswerLeg",
            "Leg {leg} is not confirmed yet, so a failure cannot be reported. Reject the leg "
            + "with AnswerLeg instead.",
            "A parada {leg} ainda não foi confirmada, e não é possível informar uma falha. Recuse "
            + "a parada com AnswerLeg."),
        new(ReasonCode.BrokenWhileAccepted,
            "trecho {leg}: não está confirmado; a viagem ainda espera por outros donos",
            "Leg {leg} is not confirmed yet, because other operators have not responded. Report "
            + "the failure after the trip is confirmed.",
            "A parada {leg} ainda não foi confirmada, pois outras operadoras não responderam. "
            + "Informe a falha após a confirmação da viagem."),
        new(ReasonCode.BrokenWhileCharging,
            "trecho {leg}: a sessão corre, e termina com EndSession e a razão FAULT",
            "Leg {leg} has a running session. To report the failure, end the session with the "
            + "reason FAULT.",
            "A parada {leg} tem uma sessão em andamento. Para informar a falha, encerre a sessão "
            + "com o motivo FAULT."),
        new(ReasonCode.BrokenAfterEnd,
            "trecho {leg}: terminou, {state}",
            "Leg {leg} has already ended ({state}), so a failure can no longer be reported.",
            "A parada {leg} já terminou ({state}), e não é mais possível informar uma falha."),
        new(ReasonCode.BrokenBeforeTrip,
            "at: {at} é anterior ao pedido da viagem, {proposed}",
            "The failure is dated {at}, before the trip was proposed at {proposed}. Check the "
            + "charging station's clock.",
            "A falha é de {at}, antes de a viagem ser solicitada, em {proposed}. Confira o relógio "
            + "da estação de recarga."),
        new(ReasonCode.SignedUnreachable,
            "stationSignature: uma estação que assina responde",
            "The report marks the charging station as unreachable, but the station signed it. "
            + "Remove the signature or use another reason.",
            "O aviso diz que a estação de recarga está inacessível, mas foi assinado por ela. "
            + "Remova a assinatura ou use outro motivo."),
        new(ReasonCode.ConnectorUnknown,
            "trecho {leg}: {evse} não tem o conector {connector}",
            "Leg {leg}: the EVSE {evse} has no connector {connector}. Choose one of its "
            + "published connectors.",
            "Parada {leg}: o ponto de recarga {evse} não tem o conector {connector}. Escolha um "
            + "dos conectores publicados."),
        new(ReasonCode.SiteClosed,
            "trecho {leg}: {site} está fechado em {at}",
            "Leg {leg}: the location {site} is closed at {at}. Choose another time or location.",
            "Parada {leg}: o local {site} está fechado em {at}. Escolha outro horário ou local."),
        new(ReasonCode.ChoicesDiffer,
            "wait: uma opção tem {legs} trechos, a viagem {most}",
            "Each alternative must have as many legs as the trip ({most}), but one has {legs}. "
            + "Correct or remove it.",
            "Cada alternativa deve ter tantas paradas quanto a viagem ({most}), mas uma tem "
            + "{legs}. Corrija-a ou remova-a."),
        new(ReasonCode.WaitingExceeded,
            "wait: {company} tem {count} viagens à espera de {evse}",
            "{company} already has {count} trips on the waiting list for {evse}, which is the "
            + "limit. Cancel one, or choose another EVSE.",
            "{company} já tem {count} viagens na lista de espera de {evse}, que é o limite. "
            + "Cancele uma ou escolha outro ponto."),
        new(ReasonCode.CannotSnooze,
            "trip: está {state}; só uma viagem em espera pode ser adiada, e só antes de {until}",
            "The trip is {state} and cannot be snoozed. Only a waiting trip can be snoozed, to "
            + "a time before {until}.",
            "A viagem não pode ser adiada (situação: {state}). Só uma viagem em espera pode, e "
            + "para antes de {until}."),
        new(ReasonCode.NotUsedByRules,
            "reason: só as regras dizem que ninguém veio",
            "This no-show cannot be reported. The ledger records it automatically after the "
            + "reservation has expired.",
            "Este não comparecimento não pode ser informado. O livro-razão o registra "
            + "automaticamente quando a reserva expira."),
        new(ReasonCode.EmergenciesExceeded,
            "priority: {company} já usou todas as suas emergências de hoje",
            "{company} has used all of today's emergency reservations. Reserve with normal "
            + "priority.",
            "{company} já usou todas as reservas de emergência de hoje. Reserve com prioridade "
            + "normal."),
        new(ReasonCode.LegNotExtendable,
            "trecho {leg}: está {state}; só se estende o que está confirmado ou carregando",
            "Leg {leg} cannot be extended ({state}). Only a confirmed or charging leg can be. "
            + "Make a new reservation instead.",
            "A parada {leg} não pode ser estendida ({state}). Só uma parada confirmada ou em "
            + "recarga pode. Faça uma nova reserva."),
        new(ReasonCode.ExtendedTooLate,
            "trecho {leg}: a sua janela terminou em {until}",
            "Leg {leg} cannot be extended, because its window ended at {until}. Make a new "
            + "reservation instead.",
            "A parada {leg} não pode ser estendida, pois seu horário terminou em {until}. Faça uma "
            + "nova reserva."),
        new(ReasonCode.NothingMore,
            "trecho {leg}: já tem tanto; tempo, energia e preço máximo só crescem",
            "Leg {leg}: an extension must raise the end time, the energy or the price cap, and "
            + "must lower none of them.",
            "Parada {leg}: uma extensão deve aumentar o horário final, a energia ou o custo "
            + "máximo, sem reduzir nenhum deles."),
        new(ReasonCode.LegNamedTwice,
            "legs: {leg} aparece duas vezes",
            "The leg {leg} is listed twice. List each leg once.",
            "A parada {leg} aparece duas vezes. Liste cada parada uma só vez."),
        new(ReasonCode.ReplacementAcceptedAlone,
            "legs: a viagem de {leg} substitui outra; aceite-o com AnswerLeg",
            "The leg {leg} belongs to a trip that replaces another, so it cannot be accepted in "
            + "a batch. Accept it with AnswerLeg.",
            "A parada {leg} é de uma viagem que substitui outra e não pode ser aceita em lote. "
            + "Aceite-a com AnswerLeg."),
    ];

    private static readonly ReasonTexts[] s_charging =
    [
        new(ReasonCode.TimeAhead,
            "at: {at} está à frente de {now}",
            "The time {at} is ahead of the ledger's time, {now}. Check the charging station's "
            + "clock.",
            "O horário {at} está à frente do horário do livro-razão, {now}. Confira o relógio da "
            + "estação de recarga."),
        new(ReasonCode.NotByStation,
            "stationSignature: não é da chave da estação de {evse}",
            "The signature does not match the station key published for {evse}. Check the "
            + "stationKey of the EVSE.",
            "A assinatura não corresponde à chave de estação publicada para {evse}. Confira a "
            + "stationKey do ponto de recarga."),
        new(ReasonCode.SessionWithoutLeg,
            "session: o seu trecho não está no livro-razão",
            "The session's reservation is not on the ledger. Check the session ID, or reserve "
            + "first.",
            "A reserva da sessão não está no livro-razão. Confira o ID da sessão ou reserve "
            + "antes."),
        new(ReasonCode.SessionAtOther,
            "session: o dono do trecho é {owner}",
            "Only {owner}, which operates the reserved EVSE, can start this session.",
            "Só {owner}, que opera o ponto reservado, pode iniciar esta sessão."),
        new(ReasonCode.SessionElsewhere,
            "evse: o trecho está reservado em {evse}",
            "The reservation is for {evse}. Start the session at that EVSE.",
            "A reserva é para {evse}. Inicie a sessão nesse ponto de recarga."),
        new(ReasonCode.SessionOfLegNotConfirmed,
            "session: o trecho está {state}",
            "A session needs a confirmed leg, and this one is {state}. Make a new reservation.",
            "Uma sessão exige uma parada confirmada, e a situação desta é '{state}'. Faça uma nova "
            + "reserva."),
        new(ReasonCode.SessionAfterGrace,
            "session: a tolerância da janela acabou",
            "The session reached the ledger after the grace period of its reservation, so it "
            + "cannot be billed. Check the charging station's connection.",
            "A sessão chegou ao livro-razão após a tolerância da reserva e não pode ser cobrada. "
            + "Confira a conexão da estação de recarga."),
        new(ReasonCode.AttemptWrong,
            "session: a tentativa é {asked}, não {next}",
            "The session is numbered as attempt {asked}, but the next attempt is {next}. Send "
            + "it with that number.",
            "A sessão tem o número de tentativa {asked}, mas o próximo é {next}. Envie-a com esse "
            + "número."),
        new(ReasonCode.SecretWrong,
            "secret: não corresponde ao secretHash do trecho",
            "The secret does not match the reservation. Use the secret that was issued for this "
            + "leg.",
            "O código não corresponde à reserva. Use o código emitido para esta parada."),
        new(ReasonCode.StartOutsideWindow,
            "at: {at} está fora de {window}",
            "The session starts at {at}, outside the reservation window {window}. Start within "
            + "the window, or check the charging station's clock.",
            "A sessão começa em {at}, fora do horário reservado, {window}. Inicie dentro do "
            + "horário ou confira o relógio da estação de recarga."),
        new(ReasonCode.PlugInUse,
            "evse: a sessão do trecho {leg} da viagem {trip} ainda não terminou lá",
            "The EVSE still has a running session, for leg {leg} of trip {trip}. End that "
            + "session first.",
            "O ponto de recarga ainda tem uma sessão em andamento, da parada {leg} da viagem "
            + "{trip}. Encerre essa sessão antes."),
        new(ReasonCode.PlugWasInUse,
            "at: a sessão anterior terminou em {at}",
            "The session starts before the EVSE's previous session ended at {at}. Check the "
            + "charging station's clock.",
            "A sessão começa antes do fim da sessão anterior neste ponto, em {at}. Confira o "
            + "relógio da estação de recarga."),
        new(ReasonCode.SessionOfOther,
            "session: o seu dono é {owner}",
            "Only {owner}, which operates the EVSE, can report on this session.",
            "Só {owner}, que opera o ponto de recarga, pode enviar dados desta sessão."),
        new(ReasonCode.SessionEnded,
            "session: já terminou",
            "The session has already ended and accepts no more readings. No action is needed.",
            "A sessão já terminou e não aceita mais medições. Nenhuma ação é necessária."),
        new(ReasonCode.SequenceGap,
            "sequence: {asked} não segue {last}",
            "Reading {asked} does not follow reading {last}. Send each reading once, in order.",
            "A medição {asked} não é a seguinte à medição {last}. Envie cada medição uma vez, em "
            + "ordem."),
        new(ReasonCode.MeterFell,
            "meterWh: {meterWh} é menos do que o último, {last}",
            "The meter value {meterWh} Wh is lower than the previous one, {last} Wh. Check the "
            + "meter.",
            "A leitura de {meterWh} Wh é menor que a anterior, de {last} Wh. Confira o medidor."),
        new(ReasonCode.TooMuchEnergy,
            "meterWh: {energyWh} Wh numa sessão passam de {most}",
            "The session has {energyWh} Wh, and the limit is {most} Wh. Check the meter and its "
            + "unit.",
            "A sessão tem {energyWh} Wh, e o limite é {most} Wh. Confira o medidor e sua unidade."),
        new(ReasonCode.SessionUnknown,
            "session: não está no livro-razão",
            "The session is not on the ledger. Check its ID, and send its start first.",
            "A sessão não está no livro-razão. Confira o ID e envie primeiro o início dela."),
        new(ReasonCode.NotLater,
            "at: {at} não vem depois de {last}",
            "The time {at} must be later than the previous reading at {last}. Check the "
            + "charging station's clock.",
            "O horário {at} deve ser posterior ao da medição anterior, {last}. Confira o relógio "
            + "da estação de recarga."),
    ];

    public static IEnumerable<ReasonTexts> All =>
        [.. s_trips, .. s_charging];
}
