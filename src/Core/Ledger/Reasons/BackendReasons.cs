namespace Tomada.Ledger;

/// <summary>Rejections of UseLeg, ReportLeg and MoveLeg.</summary>
internal static class BackendReasons
{
    public static ReasonTexts[] All { get; } =
    [
        new(ReasonCode.EvseTakesNoReservations, OutcomeCode.OutOfRules,
            "leg {leg}: {evse} takes no reservations",
            "etapa {leg}: {evse} não aceita reservas",
            "Leg {leg}: the EVSE {evse} takes no reservations. Choose another EVSE, or charge "
            + "there with a card or the app.",
            "Parada {leg}: o ponto de recarga {evse} não aceita reservas. Escolha outro ponto ou "
            + "recarregue nele com um cartão ou com o aplicativo."),
        new(ReasonCode.SessionOfStation, OutcomeCode.NotAllowed,
            "session: the charging station of {evse} must sign it",
            "session: a estação de recarga de {evse} precisa assiná-la",
            "The charging station of {evse} signs this session. Submit the station's messages "
            + "with StartSession and EndSession instead.",
            "A estação de recarga de {evse} assina esta sessão. Envie as mensagens dela com "
            + "StartSession e EndSession."),
        new(ReasonCode.UsedTooLate, OutcomeCode.WrongState,
            "leg {leg}: it has ended as unused",
            "etapa {leg}: já terminou como não utilizada",
            "Leg {leg} ended as unused before its session reached the ledger. Bill the "
            + "session with a voucher, and credit the no-show fee if the eMSP disputes it.",
            "A parada {leg} terminou como não usada antes que sua sessão chegasse ao livro-razão. "
            + "Cobre a sessão com uma autorização e estorne a taxa de não comparecimento se a eMSP "
            + "a contestar."),
        new(ReasonCode.LegNotUsed, OutcomeCode.NotFound,
            "session: its leg has no session",
            "session: a etapa dela não tem sessão",
            "The ledger's current state has no session for this leg. Submit UseLeg first, and "
            + "wait until it is decided.",
            "O estado atual do livro-razão não tem sessão para esta parada. Envie UseLeg primeiro "
            + "e aguarde a decisão."),
        new(ReasonCode.LegReportedBefore, OutcomeCode.AlreadyExists,
            "session: it was reported as attempt {attempt}",
            "session: já foi informada como tentativa {attempt}",
            "The session was already reported as attempt {attempt}. To correct the CDR, "
            + "revoke it first. A leg has at most 9 attempts.",
            "A sessão já foi registrada como tentativa {attempt}. Para corrigir o CDR, revogue-o "
            + "antes. Uma parada tem no máximo 9 tentativas."),
        new(ReasonCode.LegReportTooLate, OutcomeCode.WrongState,
            "session: the time to report it ended at {deadline}",
            "session: o prazo para informá-la terminou em {deadline}",
            "The time to report or revoke this session ended at {deadline}. Settle it with "
            + "the eMSP outside the ledger.",
            "O prazo para registrar ou revogar esta sessão terminou em {deadline}. Acerte-a com a "
            + "eMSP fora do livro-razão."),
        new(ReasonCode.LegNotMovable, OutcomeCode.WrongState,
            "leg {leg}: it is {state} and cannot be moved",
            "etapa {leg}: está {state} e não pode ser transferida",
            "Leg {leg} is {state}. Move only confirmed legs whose session has not started.",
            "A situação da parada {leg} é '{state}'. Transfira apenas paradas confirmadas cuja "
            + "sessão não começou."),
        new(ReasonCode.MovedTooLate, OutcomeCode.WrongState,
            "leg {leg}: its window ended at {until}, so it cannot be moved",
            "etapa {leg}: o horário terminou em {until}, e ela não pode ser transferida",
            "Leg {leg} cannot be moved, because its window ended at {until}. Ask the driver "
            + "to make a new reservation.",
            "A parada {leg} não pode ser transferida, pois seu horário terminou em {until}. Peça "
            + "ao motorista que faça uma nova reserva."),
        new(ReasonCode.MovedTooOften, OutcomeCode.OutOfRules,
            "leg {leg}: it was moved {most} times",
            "etapa {leg}: já foi transferida {most} vezes",
            "Leg {leg} was already moved {most} times, which is the limit. Honor it at its "
            + "current EVSE, or break it.",
            "A parada {leg} já foi transferida {most} vezes, que é o limite. Cumpra-a no ponto "
            + "atual ou informe que não será cumprida."),
        new(ReasonCode.EvseNotEquivalent, OutcomeCode.OutOfRules,
            "leg {leg}: {evse} is not equivalent in {field}",
            "etapa {leg}: {evse} não é equivalente em {field}",
            "Leg {leg}: the EVSE {evse} is not equivalent in the field '{field}'. Choose an "
            + "EVSE at the same location that has the same connector types, at least the same "
            + "power, and holds reservations at least as firmly.",
            "Parada {leg}: o ponto de recarga {evse} não é equivalente no campo '{field}'. Escolha "
            + "um ponto no mesmo local, com os mesmos tipos de conector e com potência e garantia "
            + "de reserva iguais ou maiores."),
    ];
}
