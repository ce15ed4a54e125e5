using System.Collections.Frozen;

namespace Tomada.Ledger;

/// <summary>Rejections of edition 3 about locations, tariffs and trips.</summary>
internal static class SafeguardReasons
{
    public static FrozenDictionary<ReasonCode, ReasonForm> Forms { get; } =
        new Dictionary<ReasonCode, ReasonForm>
        {
            [ReasonCode.TimeZoneUnknown] = new(
                OutcomeCode.OutOfRules,
                "timeZone: {zone} is not an IANA time zone; use a name such as America/Sao_Paulo"),
            [ReasonCode.CurrencyUnknown] = new(
                OutcomeCode.OutOfRules,
                "currency: {currency} is not an ISO 4217 currency; use a code such as BRL or EUR"),
            [ReasonCode.QuotaExceeded] = new(
                OutcomeCode.LimitExceeded, "{company} has reached its limit of {limit} {kind}"),
            [ReasonCode.PriceCapTooLow] = new(
                OutcomeCode.OutOfRules,
                "leg {leg}: the price cap {cap} is too low; the reserved energy and time can cost "
                    + "{price}"),
            [ReasonCode.WindowTooLong] = new(
                OutcomeCode.OutOfRules, "leg {leg}: {window} is longer than {hours} hours"),
            [ReasonCode.NoShowTooEarly] = new(
                OutcomeCode.WrongState, "leg {leg}: the driver can still arrive until {until}"),
            [ReasonCode.TripTooComplex] = new(
                OutcomeCode.LimitExceeded,
                "the trip takes too much work to check; send fewer legs or choices"),
        }.ToFrozenDictionary();
}
