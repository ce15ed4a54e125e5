using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Makes the legs of a trip from what the state offers.</summary>
internal static class LegRequests
{
    public static EvseId[] Offered(Turn turn) =>
    [
        .. turn.State.Evses.Values.Where(each => turn.State.IsOffered(each, turn.Now))
            .Select(each => each.Published.Evse),
    ];

    /// <summary>Makes legs in driving order, mostly so soon that trips compete for them.</summary>
    public static ImmutableArray<LegRequest> Route(Turn turn, int count)
    {
        Dice dice = turn.Dice;
        Rules rules = turn.State.Rules;
        long gridMs = rules.GridMs;
        long ahead = dice.Mostly(dice.Int(1, 12), 0, (rules.HorizonMs / gridMs) - 1);
        long from = ((turn.Now.UnixMs / gridMs) + turn.Or(ahead, -1)) * gridMs;
        EvseId[] offered = Offered(turn);
        EvseId unknown = LedgerWorld.Evse(turn.Company, 9);
        return [.. Dice.List(count, () =>
        {
            long day = Turn.DayMs / gridMs;
            long slots = dice.Mostly(dice.Int(1, 8), day, day + 1, 20 * day);
            TimeWindow window = new(
                new Timestamp(from + turn.Or(0, 1)), new Timestamp(from + (slots * gridMs)));
            from += (slots + turn.Or(dice.Int(0, 3), -1)) * gridMs;
            EvseId evse = offered.Length == 0 ? unknown : dice.Of<EvseId>(offered);
            return At(turn, turn.Or(evse, unknown), window);
        })];
    }

    public static LegRequest At(Turn turn, EvseId evse, TimeWindow window, long? energyWh = null)
    {
        Dice dice = turn.Dice;
        long wh = energyWh ?? dice.Mostly(dice.Long(1_000, 60_000), 1, LedgerLimits.EnergyWhMax);
        Digest secret = LegRequest.HashSecret(turn.Driver.ToArray());
        if (turn.State.Evses.GetValueOrDefault(evse)?.Published is not { } published)
        {
            return new LegRequest(evse, window, wh, dice.Digest(), new(-5, Currency.Brl), secret);
        }

        Connector? connector = dice.OneIn(3) && turn.State.Edition.HasPlugPrices
            ? dice.Of(published.Connectors.AsSpan())
            : null;
        Digest tariff = turn.State.TariffHashes[connector?.Tariff ?? published.Tariff];
        LegRequest request = new(
            evse,
            window,
            wh,
            turn.Or(tariff, dice.Digest()),
            Money.Zero(Currency.Brl),
            secret,
            turn.Or(connector?.Number, LedgerLimits.ConnectorsMax));
        return request with { PriceCap = Cap(turn, request) };
    }

    /// <summary>Returns the cap of an honest client, or one that a selfish eMSP tries.</summary>
    public static Money Cap(Turn turn, LegRequest leg)
    {
        LedgerState state = turn.State;
        if (TariffBook.CurrencyOf(state, leg.Tariff) is null || !state.Evses.ContainsKey(leg.Evse))
        {
            return leg.PriceCap;
        }

        Money most = TariffBook.Most(state, leg.Tariff, leg.Window, leg.EnergyWh);

        // The lowest cap that the rules accept is the one that could cut a CDR.
        long least = LegPrice.Of(new Working(state, turn.Now), leg).Amount;
        long amount = turn.Dice.Mostly(
            turn.Dice.Of(most.Amount, least, least),
            0, least / 2, least - 1, most.Amount * 3, most.Amount + 500_000);
        return new Money(
            Math.Min(turn.Or(amount, -1, Money.AmountMax), Money.AmountMax),
            turn.Or(most.Currency, Currency.Eur));
    }
}
