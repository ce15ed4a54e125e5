using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;
using Plug = Tomada.Ledger.Tests.Charging.Plug;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>No member can fill a period so that the debts of others find no room.</summary>
public class PositionRoomTests
{
    [Theory]
    [InlineData(2, 3)]
    [InlineData(3, 0)]
    public void Free_and_own_sessions_are_settled_without_a_position(int edition, int positions)
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = edition });
        Plug own = world.Accepted(C, C, 0);
        Plug free = world.Accepted(A, B, 1, energyWh: 0);
        Assert.Equal(positions, OpenPeriod.Of(world.State).Positions.Length);

        world.Apply(A, new ClosePeriod(1));

        Assert.Equal(positions, world.State.Periods[1].Positions.Length);
        Assert.Equal((1, 1), (own.Cdr.SettledIn, free.Cdr.SettledIn));
    }

    [Fact]
    public void A_period_that_is_open_at_the_raise_follows_edition_3()
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = 2 });
        world.Accepted(C, C, 0);
        world.RaiseToEdition3();
        world.Accepted(A, B, 1);
        Snapshots.AssertComesBack(world);

        world.Apply(A, new ClosePeriod(1));

        Assert.Equal([A, B], world.State.Periods[1].Positions.Select(each => each.Company));
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(3, 1)]
    public void Own_sessions_in_many_currencies_leave_room_for_a_debt(int edition, int? dueIn)
    {
        Working state = StateOf(edition);
        PeriodRoom room = new(state.Edition, int.MaxValue, []);
        for (int i = 0; i < LedgerLimits.PeriodPositionsMax; i++)
        {
            Claim own = new(C, C, One(i));
            Assert.Equal(1, DueCdrs.Add(state, own));
            Assert.Single(room.Take([own], claim => claim));
        }

        Claim debt = new(A, B, One(0));
        Assert.Equal(dueIn, DueCdrs.Add(state, debt));
        Assert.Equal(dueIn is null, room.Take([debt], claim => claim).IsEmpty);
    }

    [Fact]
    public void A_company_reserves_positions_in_a_few_currencies_only()
    {
        Working state = StateOf(3);
        for (int i = 0; i < ClearingLimits.DueCurrenciesMax; i++)
        {
            Assert.Equal(1, DueCdrs.Add(state, new Claim(A, B, One(i))));
        }

        Assert.Null(DueCdrs.Add(state, new Claim(A, C, One(99))));
        Assert.Null(DueCdrs.Add(state, new Claim(C, B, One(99))));
        Assert.Equal(1, DueCdrs.Add(state, new Claim(A, C, One(0))));
    }

    [Fact]
    public void A_period_is_named_while_it_has_room_for_the_positions()
    {
        Working state = StateOf(3);
        for (int i = 0; i < LedgerLimits.PeriodPositionsMax; i += 2)
        {
            Claim claim = new(Company(i % 100), Company((i + 1) % 100), One(i / 100));
            Assert.Equal(1, DueCdrs.Add(state, claim));
        }

        Assert.Null(DueCdrs.Add(state, new Claim(Company(0), A, One(0))));
        Assert.Equal(1, DueCdrs.Add(state, new Claim(Company(0), Company(7), One(0))));
    }

    [Theory]
    [InlineData(3, 2_000)]
    [InlineData(4, 2_800)]
    public void The_cut_off_nets_a_bounded_number_of_sums_and_free_sessions_get_half(
        int edition, int most)
    {
        Working state = StateOf(edition);
        Claim[] pairs =
        [
            .. from debtor in Enumerable.Range(0, 80)
               from creditor in Enumerable.Range(0, debtor)
               select new Claim(Company(debtor), Company(creditor), One(0)),
        ];

        int free = pairs.Count(pair =>
            DueCdrs.Add(state, pair with { Amount = Money.Zero(Currency.Brl) }) is not null);
        int moving = pairs.Count(pair => DueCdrs.Add(state, pair) is not null);

        Assert.Equal((most / 2, most), (free, free + moving));
    }

    private static Working StateOf(int edition) =>
        new(Empty(Rules.Default with { Edition = edition }).State, Start);

    private static CompanyId Company(int number) => CompanyId.Parse($"br-{number:000}");

    private static Money One(int currency) => new(
        1, Currency.Parse($"{(char)('A' + (currency / 26))}{(char)('A' + (currency % 26))}X"));
}
