using Tomada.Faults.Injection;
using Tomada.Faults.Runs;

namespace Tomada.Network.Tests;

public sealed class ScheduleTests
{
    [Fact]
    public void The_seed_decides_the_schedule()
    {
        Assert.Equal(Faults(7), Faults(7));
        Assert.NotEqual(Faults(7), Faults(8));

        static Fault[] Faults(int seed) =>
            [.. new Schedule(seed, 7, 2).Rounds().Take(50).SelectMany(each => each.Faults)];
    }

    [Theory]
    [InlineData(4, 1)]
    [InlineData(7, 2)]
    [InlineData(10, 3)]
    public void Every_kind_occurs_and_some_rounds_exceed_what_is_tolerated(int companies, int down)
    {
        Round[] rounds = [.. new Schedule(1, companies, 2).Rounds().Take(100)];

        Assert.Equal(down, Schedule.Tolerated(companies));
        Assert.Equal(
            Enum.GetValues<FaultKind>(),
            rounds.Take(20).SelectMany(x => x.Faults).Select(x => x.Kind).Distinct().Order());
        Assert.Contains(rounds, round => round.Faults.Count(x => x.StopsVoting) == down + 1);
        Assert.Contains(rounds, round => round.Faults.Length == companies);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(4)]
    public void Every_round_can_be_healed(int standbys) => Assert.All(
        new Schedule(3, 4, standbys).Rounds().Take(2_000),
        round =>
        {
            Assert.NotEmpty(round.Faults);
            Assert.Distinct(round.Faults.Select(each => each.Company));
            Assert.InRange(round.Faults.Count(each => each is Restore or Takeover), 0, 1);
            Assert.All(
                round.Faults.Where(each => each is Handover or Takeover or { HitsStandby: true }),
                each => Assert.True(each.Company < standbys));
            Assert.All(round.Faults.OfType<Slips>(), slips =>
            {
                Assert.Single(round.Faults);
                Assert.InRange(
                    slips.All.Count(x => x is StaleStandby), 0, slips.Company < standbys ? 1 : 0);
            });
        });

    [Fact]
    public void Every_slip_can_follow_every_other_one()
    {
        (Type, Type)[] pairs =
        [
            .. from round in new Schedule(1, 4, 2).SlipRounds().Take(1_000)
               from slip in ((Slips)round.Faults.Single()).All
               where slip.Then is not null
               select (slip.GetType(), slip.Then!.GetType()),
        ];
        int kinds = typeof(Slip).Assembly.GetTypes().Count(each => each.BaseType == typeof(Slip));

        Assert.Equal(kinds * (kinds - 1), pairs.Distinct().Count());
    }
}
