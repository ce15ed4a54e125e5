using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Driver;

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
        return new LegRequest(
            evse,
            window,
            wh,
            turn.Or(tariff, dice.Digest()),
            Cap(turn, tariff, window, wh),
            secret,
            turn.Or(connector?.Number, LedgerLimits.ConnectorsMax));
    }

    /// <summary>Returns the cap of an honest client, or one that a selfish eMSP tries.</summary>
    public static Money Cap(Turn turn, Digest tariff, TimeWindow window, long energyWh)
    {
        if (TariffBook.CurrencyOf(turn.State, tariff) is null)
        {
            return Money.Zero(Currency.Brl);
        }

        Money most = TariffBook.Most(turn.State, tariff, window, energyWh);
        long honest = most.Amount;
        long amount = turn.Dice.OneIn(5)
            ? turn.Dice.Of(0, honest / 2, honest * 9 / 10, honest - 1, honest * 3, honest + 500_000)
            : honest;
        return new Money(
            Math.Min(turn.Or(amount, -1, Money.AmountMax), Money.AmountMax),
            turn.Or(most.Currency, Currency.Eur));
    }
}
