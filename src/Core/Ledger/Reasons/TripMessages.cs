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
            + "Lower decideWithinMs."),
        new(ReasonCode.ReplacedUnknown,
            "replaces: não está no livro-razão",
            "The trip or leg to replace is not on the ledger. Check its ID, or reserve a new "
            + "trip."),
        new(ReasonCode.ReplacedOfOther,
            "replaces: a sua empresa é {home}",
            "Only {home}, which reserved the trip, can replace it."),
        new(ReasonCode.ReplacedNotConfirmed,
            "replaces: a viagem está {state}",
            "Only a confirmed trip can be replaced, and this one is {state}. Reserve a new trip "
            + "instead."),
        new(ReasonCode.WindowOffGrid,
            "trecho {leg}: a janela {window} não está na grade de {minutes} min",
            "Leg {leg}: the window {window} must start and end on a multiple of {minutes} "
            + "minutes. Round both times."),
        new(ReasonCode.WindowBegan,
            "trecho {leg}: a janela {window} não começa depois de {now}",
            "Leg {leg}: the window {window} must start after {now}. Plan the trip again."),
        new(ReasonCode.WindowTooFar,
            "trecho {leg}: a janela {window} termina daqui a mais de {days} dias",
            "Leg {leg}: the window {window} ends more than {days} days from now. Reserve closer "
            + "to the date."),
        new(ReasonCode.LegsOverlap,
            "trecho {leg}: a janela {window} começa antes de o trecho {before} terminar",
            "Leg {leg}: the window {window} starts before leg {before} ends. Put the legs in "
            + "order, without overlap."),
        new(ReasonCode.EvseUnknown,
            "trecho {leg}: o EVSE {evse} não está no livro-razão",
            "Leg {leg}: the EVSE {evse} is not on the ledger. Check the ID, or choose another "
            + "EVSE."),
        new(ReasonCode.OwnerLeft,
            "trecho {leg}: {owner} já não é membro",
            "Leg {leg}: the operator {owner} is no longer a member of the network. Choose "
            + "another operator's EVSE."),
        new(ReasonCode.EvseNotOffered,
            "trecho {leg}: o EVSE {evse} não está oferecido (estava até {until})",
            "Leg {leg}: the EVSE {evse} is not available for reservation. Its last published "
            + "status is valid until {until}. Choose another EVSE."),
        new(ReasonCode.TariffChanged,
            "trecho {leg}: a tarifa de {evse} é agora {tariff}",
            "Leg {leg}: the tariff of {evse} has changed to {tariff}. Plan the trip again to "
            + "get the current price."),
        new(ReasonCode.PriceCapWrong,
            "trecho {leg}: o limite de preço {cap} não é zero ou mais em {currency}",
            "Leg {leg}: the price cap {cap} is in the wrong currency or is negative. Set a cap "
            + "in {currency}, the currency of the EVSE's tariff."),
        new(ReasonCode.WindowTaken,
            "trecho {leg}: {evse} está ocupado em {window}",
            "Leg {leg}: the EVSE {evse} is already reserved for all or part of {window}. Choose "
            + "another time or EVSE."),
        new(ReasonCode.CreditExceeded,
            "{company} deve {owed}; mais {asked} passam do seu limite de {limit}",
            "{company} owes {owed}, including reservations. Another {asked} would exceed the "
            + "network's credit limit of {limit}. The company must settle its debts first."),
        new(ReasonCode.LegUnknown,
            "leg: não está no livro-razão",
            "The leg is not on the ledger. Check the trip ID and the leg number."),
        new(ReasonCode.LegOfOther,
            "trecho {leg}: o seu dono é {owner}",
            "Leg {leg}: only {owner}, which operates the EVSE, can take this step."),
        new(ReasonCode.LegDecided,
            "trecho {leg}: a viagem está {trip}, o trecho {state}",
            "Leg {leg} is not waiting for a response: the trip is {trip} and the leg is "
            + "{state}. No action is needed."),
        new(ReasonCode.AnsweredTooLate,
            "trecho {leg}: a viagem expirou em {at}",
            "Leg {leg}: the response came after the trip expired at {at}. The driver must "
            + "reserve again."),
        new(ReasonCode.TripUnknown,
            "trip: não está no livro-razão, ou não tem esse trecho",
            "The trip or leg is not on the ledger. Check the trip ID and the leg number."),
        new(ReasonCode.TripOfOther,
            "trip: a sua empresa é {home}",
            "Only {home}, which reserved the trip, can change or cancel it."),
        new(ReasonCode.CanceledAsWhole,
            "leg: a viagem ainda não está confirmada; cancela-se inteira",
            "A single leg cannot be canceled before the trip is confirmed. Cancel the whole "
            + "trip instead."),
        new(ReasonCode.CanceledTooLate,
            "trip: expirou em {at}",
            "The trip expired at {at}, so there is nothing to cancel."),
        new(ReasonCode.LegNotCancelable,
            "o trecho {leg} está {state}; cancela-se enquanto está confirmado e a "
            + "sua hora não chegou",
            "Leg {leg} is {state} and cannot be canceled or replaced now. That is possible only "
            + "for a confirmed leg before its lead time starts."),
        new(ReasonCode.TripNotCancelable,
            "a viagem está {state}; um trecho cancela-se enquanto está confirmado "
            + "e a sua hora não chegou",
            "The trip is {state} and has no leg that can be canceled now. That is possible only "
            + "for a confirmed leg before its lead time starts."),
        new(ReasonCode.BrokenElsewhere,
            "evse: o trecho {leg} está reservado em {evse}",
            "Leg {leg} is reserved at {evse}. Report the failure for that EVSE."),
        new(ReasonCode.BrokenAfterGrace,
            "trecho {leg}: a tolerância da janela acabou",
            "Leg {leg}: the grace period after its window has ended, so a failure can no longer "
            + "be reported."),
        new(ReasonCode.BrokenWhileHeld,
            "trecho {leg}: não está confirmado; o dono recusa-o com AnswerLeg",
            "Leg {leg} is not confirmed yet, so a failure cannot be reported. Reject the leg "
            + "with AnswerLeg instead."),
        new(ReasonCode.BrokenWhileAccepted,
            "trecho {leg}: não está confirmado; a viagem ainda espera por outros donos",
            "Leg {leg} is not confirmed yet, because other operators have not responded. Report "
            + "the failure after the trip is confirmed."),
        new(ReasonCode.BrokenWhileCharging,
            "trecho {leg}: a sessão corre, e termina com EndSession e a razão FAULT",
            "Leg {leg} has a running session. To report the failure, end the session with the "
            + "reason FAULT."),
        new(ReasonCode.BrokenAfterEnd,
            "trecho {leg}: terminou, {state}",
            "Leg {leg} has already ended ({state}), so a failure can no longer be reported."),
        new(ReasonCode.BrokenBeforeTrip,
            "at: {at} é anterior ao pedido da viagem, {proposed}",
            "The failure is dated {at}, before the trip was proposed at {proposed}. Check the "
            + "charging station's clock."),
        new(ReasonCode.SignedUnreachable,
            "stationSignature: uma estação que assina responde",
            "The report marks the charging station as unreachable, but the station signed it. "
            + "Remove the signature or use another reason."),
        new(ReasonCode.ConnectorUnknown,
            "trecho {leg}: {evse} não tem o conector {connector}",
            "Leg {leg}: the EVSE {evse} has no connector {connector}. Choose one of its "
            + "published connectors."),
        new(ReasonCode.SiteClosed,
            "trecho {leg}: {site} está fechado em {at}",
            "Leg {leg}: the location {site} is closed at {at}. Choose another time or location."),
        new(ReasonCode.ChoicesDiffer,
            "wait: uma opção tem {legs} trechos, a viagem {most}",
            "Each alternative must have as many legs as the trip ({most}), but one has {legs}. "
            + "Correct or remove it."),
        new(ReasonCode.WaitingExceeded,
            "wait: {company} tem {count} viagens à espera de {evse}",
            "{company} already has {count} trips on the waiting list for {evse}, which is the "
            + "limit. Cancel one, or choose another EVSE."),
        new(ReasonCode.CannotSnooze,
            "trip: está {state}; só uma viagem em espera pode ser adiada, e só antes de {until}",
            "The trip is {state} and cannot be snoozed. Only a waiting trip can be snoozed, to "
            + "a time before {until}."),
        new(ReasonCode.NotUsedByRules,
            "reason: só as regras dizem que ninguém veio",
            "This no-show cannot be reported. The ledger records it automatically after the "
            + "reservation has expired."),
        new(ReasonCode.EmergenciesExceeded,
            "priority: {company} já usou todas as suas emergências de hoje",
            "{company} has used all of today's emergency reservations. Reserve with normal "
            + "priority."),
        new(ReasonCode.LegNotExtendable,
            "trecho {leg}: está {state}; só se estende o que está confirmado ou carregando",
            "Leg {leg} cannot be extended ({state}). Only a confirmed or charging leg can be. "
            + "Make a new reservation instead."),
        new(ReasonCode.ExtendedTooLate,
            "trecho {leg}: a sua janela terminou em {until}",
            "Leg {leg} cannot be extended, because its window ended at {until}. Make a new "
            + "reservation instead."),
        new(ReasonCode.NothingMore,
            "trecho {leg}: já tem tanto; tempo, energia e preço máximo só crescem",
            "Leg {leg}: an extension must raise the end time, the energy or the price cap, and "
            + "must lower none of them."),
        new(ReasonCode.LegNamedTwice,
            "legs: {leg} aparece duas vezes",
            "The leg {leg} is listed twice. List each leg once."),
        new(ReasonCode.ReplacementAcceptedAlone,
            "legs: a viagem de {leg} substitui outra; aceite-o com AnswerLeg",
            "The leg {leg} belongs to a trip that replaces another, so it cannot be accepted in "
            + "a batch. Accept it with AnswerLeg."),
    ];

    private static readonly ReasonTexts[] s_charging =
    [
        new(ReasonCode.TimeAhead,
            "at: {at} está à frente de {now}",
            "The time {at} is ahead of the ledger's time, {now}. Check the charging station's "
            + "clock."),
        new(ReasonCode.NotByStation,
            "stationSignature: não é da chave da estação de {evse}",
            "The signature does not match the station key published for {evse}. Check the "
            + "stationKey of the EVSE."),
        new(ReasonCode.SessionWithoutLeg,
            "session: o seu trecho não está no livro-razão",
            "The session's reservation is not on the ledger. Check the session ID, or reserve "
            + "first."),
        new(ReasonCode.SessionAtOther,
            "session: o dono do trecho é {owner}",
            "Only {owner}, which operates the reserved EVSE, can start this session."),
        new(ReasonCode.SessionElsewhere,
            "evse: o trecho está reservado em {evse}",
            "The reservation is for {evse}. Start the session at that EVSE."),
        new(ReasonCode.SessionOfLegNotConfirmed,
            "session: o trecho está {state}",
            "A session needs a confirmed leg, and this one is {state}. Make a new reservation."),
        new(ReasonCode.SessionAfterGrace,
            "session: a tolerância da janela acabou",
            "The session reached the ledger after the grace period of its reservation, so it "
            + "cannot be billed. Check the charging station's connection."),
        new(ReasonCode.AttemptWrong,
            "session: a tentativa é {asked}, não {next}",
            "The session is numbered as attempt {asked}, but the next attempt is {next}. Send "
            + "it with that number."),
        new(ReasonCode.SecretWrong,
            "secret: não corresponde ao secretHash do trecho",
            "The secret does not match the reservation. Use the secret that was issued for this "
            + "leg."),
        new(ReasonCode.StartOutsideWindow,
            "at: {at} está fora de {window}",
            "The session starts at {at}, outside the reservation window {window}. Start within "
            + "the window, or check the charging station's clock."),
        new(ReasonCode.PlugInUse,
            "evse: a sessão do trecho {leg} da viagem {trip} ainda não terminou lá",
            "The EVSE still has a running session, for leg {leg} of trip {trip}. End that "
            + "session first."),
        new(ReasonCode.PlugWasInUse,
            "at: a sessão anterior terminou em {at}",
            "The session starts before the EVSE's previous session ended at {at}. Check the "
            + "charging station's clock."),
        new(ReasonCode.SessionOfOther,
            "session: o seu dono é {owner}",
            "Only {owner}, which operates the EVSE, can report on this session."),
        new(ReasonCode.SessionEnded,
            "session: já terminou",
            "The session has already ended and accepts no more readings. No action is needed."),
        new(ReasonCode.SequenceGap,
            "sequence: {asked} não segue {last}",
            "Reading {asked} does not follow reading {last}. Send each reading once, in order."),
        new(ReasonCode.MeterFell,
            "meterWh: {meterWh} é menos do que o último, {last}",
            "The meter value {meterWh} Wh is lower than the previous one, {last} Wh. Check the "
            + "meter."),
        new(ReasonCode.TooMuchEnergy,
            "meterWh: {energyWh} Wh numa sessão passam de {most}",
            "The session has {energyWh} Wh, and the limit is {most} Wh. Check the meter and its "
            + "unit."),
        new(ReasonCode.SessionUnknown,
            "session: não está no livro-razão",
            "The session is not on the ledger. Check its ID, and send its start first."),
        new(ReasonCode.NotLater,
            "at: {at} não vem depois de {last}",
            "The time {at} must be later than the previous reading at {last}. Check the "
            + "charging station's clock."),
    ];

    public static IEnumerable<ReasonTexts> All =>
        [.. s_trips, .. s_charging];
}
