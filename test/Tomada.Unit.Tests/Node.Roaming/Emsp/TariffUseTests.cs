using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests.Emsp;

public sealed class TariffUseTests
{
    private static readonly CompanyId s_cpo = LedgerWorld.B;

    [Fact]
    public void Following_the_blocks_gives_the_counts_of_the_whole_state()
    {
        Random random = new(1);
        LedgerWorld world = LedgerWorld.WithStations();
        TariffId[] tariffs = [LedgerWorld.TariffOf(s_cpo), new(s_cpo, "night"), new(s_cpo, "gone")];
        world.Submit(s_cpo, new PutTariff(tariffs[1], LedgerWorld.Price));
        TariffUse followed = new();
        followed.Follow(world.State, null);
        int changes = 0;
        for (int block = 0; block < 60; block++)
        {
            Body[] bodies = [.. Enumerable.Range(0, random.Next(4)).Select(_ => Draw())];
            KeyValuePair<TariffId, int>[] before = [.. followed.Counts];
            world.Append([.. bodies.Select(each => world.Transaction(s_cpo, each))]);

            bool hasChanged = followed.Follow(world.State, bodies);

            Assert.Equal(
                world.State.Evses.Values.Where(each => !each.IsWithdrawn)
                    .SelectMany(each => TariffHistory.TariffsOf(each.Published))
                    .CountBy(id => id).OrderBy(each => each.Key),
                followed.Counts);
            Assert.True(hasChanged || before.SequenceEqual(followed.Counts));
            changes += hasChanged ? 1 : 0;
        }

        Assert.InRange(changes, 10, 45);

        Body Draw()
        {
            EvseId evse = LedgerWorld.Evse(s_cpo, random.Next(1, 6));
            return random.Next(3) == 0
                ? new WithdrawEvse(evse)
                : LedgerWorld.Plug(evse) with { Tariff = tariffs[random.Next(tariffs.Length)] };
        }
    }
}
