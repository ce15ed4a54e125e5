using System.Globalization;

namespace Tomada.Ocpp.Tests;

/// <summary>How a location's power is shared.</summary>
public class PowerAllocatorTests
{
    private const long AmpereW = 690;
    private const long AcMinW = 6 * AmpereW;

    [Fact]
    public void Cars_share_equally_and_a_small_station_leaves_its_rest_to_the_others() =>
        Assert.Equal(
            [11_000, 30_000, 60_000, 0],
            PowerAllocator.Share(
                Limit(101_000),
                [User(11_000, 1), User(50_000, 1), User(100_000, 2), User(50_000, 0)]));

    [Fact]
    public void Idle_stations_get_what_the_cars_cannot_use() => Assert.Equal(
        [50_000, 15_000, 15_000],
        PowerAllocator.Share(Limit(80_000), [User(50_000, 1), User(50_000, 0), User(50_000, 0)]));

    [Fact]
    public void A_station_that_cannot_be_controlled_keeps_what_it_has() => Assert.Equal(
        [50_000, 10_000],
        PowerAllocator.Share(
            Limit(60_000), [User(50_000, 0) with { IsControllable = false }, User(50_000, 1)]));

    [Fact]
    public void A_new_car_waits_if_both_would_get_less_than_six_amperes()
    {
        PowerUser ac = User(22_000, 1) with { MinW = AcMinW, StepW = AmpereW };
        Assert.Equal(
            [0, 10 * AmpereW],
            PowerAllocator.Share(
                Limit(7_000), [ac with { HeldW = 0 }, ac with { HeldW = 6_900 }]));
    }

    [Theory]
    [InlineData("Declining 0, Declining 14", false)]
    [InlineData("Declining 0, Declining 15, Waiting 899", true)]
    [InlineData("Declining 0, Declining 15, Waiting 900", false)]
    [InlineData("Declining 0, Declining 2000", true)]
    [InlineData("Declining 0, Waiting 5, Waiting 20", false)]
    [InlineData("Declining 0, Declining 15, Charging 16", false)]
    public void A_car_that_declines_power_yields_and_gets_another_turn(string shown, bool yields)
    {
        (PowerDemand demand, TimeSpan now) = (default, default);
        foreach (string[] each in shown.Split(", ").Select(x => x.Split(' ')))
        {
            now = TimeSpan.FromSeconds(int.Parse(each[1], CultureInfo.InvariantCulture));
            demand = demand.After(Enum.Parse<CarDemand>(each[0]), now);
        }

        Assert.Equal(yields, demand.Yields(now));
    }

    [Fact]
    public void The_limit_holds_whatever_fails_and_the_shares_settle()
    {
        for (int seed = 0; seed < 300; seed++)
        {
            Random random = new(seed);
            PowerLimit limit = Limit(random.Next(200_000));
            PowerUser[] users = [.. Enumerable.Range(0, random.Next(1, 8)).Select(_ =>
                random.Next(2) == 0
                    ? User(random.Next(1, 150_000), 0)
                    : User(22_000, 0) with { MinW = AcMinW, StepW = AmpereW })];
            for (int round = 0; round < 30; round++)
            {
                int at = random.Next(users.Length);
                users[at] = users[at] with
                {
                    Cars = random.Next(3),
                    IsControllable = random.Next(4) > 0,
                };
                Step(limit, users, () => random.Next(5) > 0);
            }

            users = [.. users.Select(each => each with { IsControllable = true })];
            Step(limit, users, () => true);
            Step(limit, users, () => true);
            Assert.Empty(PowerAllocator.NextChanges(limit, users));
            Assert.InRange(users.Sum(each => each.HeldW), 0, limit.LimitW);
        }
    }

    [Theory]
    [InlineData(null, null, null, "8 8 0")]
    [InlineData(1, 2, 3, "16 16 16")]
    [InlineData(1, 1, 3, "8 8 16")]
    [InlineData(1, 2, null, "8 8 8")]
    public void Single_phase_stations_share_a_phase_unless_theirs_is_known(
        int? first, int? second, int? third, string amperes) => Assert.Equal(
        amperes,
        string.Join(' ', PowerAllocator
            .Share(Limit(11_040), [OnPhase(first), OnPhase(second), OnPhase(third)])
            .Select(each => each / 230)));

    [Fact]
    public void No_phase_is_ever_raised_above_its_limit()
    {
        for (int seed = 0; seed < 150; seed++)
        {
            Random random = new(seed);
            PowerLimit limit =
                Limit(random.Next(90_000), random.Next(2) == 0 ? random.Next(100) : null);
            decimal mostW = limit.PhaseA * 230m ?? Math.Max(limit.LimitW / 3m, 6 * 230m);

            // The real phase of each station; 0 for a three-phase one. Only some are known.
            int[] wired = [.. Enumerable.Range(0, random.Next(1, 7)).Select(_ => random.Next(4))];
            PowerUser[] users = [.. wired.Select(phase => phase == 0
                ? User(22_080, 1) with { MinW = AcMinW, StepW = AmpereW }
                : OnPhase(random.Next(2) == 0 ? phase : null))];
            bool Holds(int phase) => users.Zip(wired).Sum(each => each.Second == 0
                ? each.First.HeldW / 3m
                : each.Second == phase ? each.First.HeldW : 0) <= mostW;
            void Check(int raised) => Assert.All(
                wired[raised] == 0 ? [1, 2, 3] : (int[])[wired[raised]],
                phase => Assert.True(Holds(phase)));
            for (int round = 0; round < 20; round++)
            {
                int at = random.Next(users.Length);
                users[at] = users[at] with
                {
                    Cars = random.Next(2),
                    IsControllable = random.Next(4) > 0,
                };
                Step(limit, users, () => random.Next(5) > 0, Check);
            }

            users = [.. users.Select(each => each with { IsControllable = true })];
            Step(limit, users, () => true, Check);
            Assert.True(Holds(1) && Holds(2) && Holds(3));
            Step(limit, users, () => true, Check);
            Step(limit, users, () => true, Check);
            Assert.Empty(PowerAllocator.NextChanges(limit, users));
        }
    }

    /// <summary>Applies the next changes. Without a response, either limit may apply.</summary>
    private static void Step(
        PowerLimit limit, PowerUser[] users, Func<bool> isAcknowledged, Action<int>? raised = null)
    {
        foreach ((int at, long shareW) in PowerAllocator.NextChanges(limit, users))
        {
            PowerUser before = users[at];
            Assert.True(before.IsControllable);
            Assert.InRange(shareW, 0, before.MaxW);
            Assert.Equal(0, shareW % before.StepW);
            users[at] = isAcknowledged()
                ? before with { HeldW = shareW, IsConfirmed = true }
                : before with
                {
                    HeldW = Math.Max(before.HeldW, shareW),
                    IsConfirmed = false,
                    IsControllable = false,
                };
            Assert.True(shareW <= before.HeldW || users.Sum(each => each.HeldW) <= limit.LimitW);
            if (shareW > before.HeldW)
            {
                raised?.Invoke(at);
            }
        }
    }

    private static PowerLimit Limit(int limitW, int? phaseA = null) =>
        new(default, limitW, 230, phaseA);

    private static PowerUser OnPhase(int? phase) =>
        User(7_360, 1) with { MinW = 1_380, StepW = 230, Load = new(1, 7_360, phase) };

    private static PowerUser User(long maxW, int cars) => new(
        maxW, maxW, cars, MinW: 0, StepW: 10, HeldW: maxW, IsConfirmed: false,
        IsControllable: true);
}
