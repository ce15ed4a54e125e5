namespace Tomada.Ledger;

/// <summary>Rejections of edition 3 about locations, tariffs and trips.</summary>
internal static class SafeguardReasons
{
    public static ReasonTexts[] All { get; } =
    [
        new(ReasonCode.TimeZoneUnknown, OutcomeCode.OutOfRules,
            "timeZone: {zone} is not an IANA time zone; use a name such as America/Sao_Paulo",
            "timeZone: {zone} não é um fuso horário da IANA; use um nome como America/Sao_Paulo",
            "'{zone}' is not a known time zone. Use an IANA name such as America/Sao_Paulo, or "
            + "an offset with hours and minutes such as UTC-03:00.",
            "'{zone}' não é um fuso horário conhecido. Use um nome como America/Sao_Paulo."),
        new(ReasonCode.CurrencyUnknown, OutcomeCode.OutOfRules,
            "currency: {currency} is not an ISO 4217 currency; use a code such as BRL or EUR",
            "currency: {currency} não é uma moeda da ISO 4217; use um código como BRL ou EUR",
            "'{currency}' is not an active ISO 4217 currency. Use a code such as BRL or EUR.",
            "'{currency}' não é uma moeda ativa da ISO 4217. Use um código como BRL ou EUR."),
        new(ReasonCode.QuotaExceeded, OutcomeCode.LimitExceeded,
            "{company} has reached its limit of {limit} {kind}",
            "{company} atingiu o limite de {limit} ({kind})",
            "{company} has reached its limit of {limit} {kind}. Remove what you no longer need, "
            + "or try again later.",
            "{company} atingiu seu limite de {limit} ({kind}). Remova o que não for mais "
            + "necessário ou tente mais tarde."),
        new(ReasonCode.PriceCapTooLow, OutcomeCode.OutOfRules,
            "leg {leg}: the price cap {cap} is too low; the reserved energy and time can cost "
            + "{price}",
            "trecho {leg}: o teto de preço {cap} é baixo demais; a energia e o tempo reservados "
            + "podem custar {price}",
            "Leg {leg}: the price cap {cap} is too low, because the reserved energy and time "
            + "can cost {price}. Raise the cap or reserve less.",
            "Parada {leg}: o custo máximo de {cap} é baixo demais, pois a energia e o tempo "
            + "reservados podem custar {price}. Aumente-o ou reserve menos."),
        new(ReasonCode.WindowTooLong, OutcomeCode.OutOfRules,
            "leg {leg}: {window} is longer than {hours} hours",
            "trecho {leg}: {window} dura mais de {hours} horas",
            "Leg {leg}: the window {window} is longer than {hours} hours. Choose a shorter "
            + "window.",
            "Parada {leg}: o horário {window} dura mais de {hours} horas. Escolha um horário mais "
            + "curto."),
        new(ReasonCode.NoShowTooEarly, OutcomeCode.WrongState,
            "leg {leg}: the driver can still arrive until {until}",
            "trecho {leg}: o motorista ainda pode chegar até {until}",
            "Leg {leg}: the driver can still arrive until {until}. Try again after that time.",
            "Parada {leg}: o motorista ainda pode chegar até {until}. Tente novamente depois desse "
            + "horário."),
        new(ReasonCode.TripTooComplex, OutcomeCode.LimitExceeded,
            "the trip takes too much work to check; send fewer legs or choices",
            "a viagem exige verificações demais; envie menos trechos ou alternativas",
            "The trip takes too much work to check. Send fewer legs or alternatives.",
            "A viagem exige trabalho demais para ser verificada. Envie menos paradas ou "
            + "alternativas."),
    ];
}
