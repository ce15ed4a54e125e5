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
                101_000, [User(11_000, 1), User(50_000, 1), User(100_000, 2), User(50_000, 0)]));

    [Fact]
    public void Idle_stations_get_what_the_cars_cannot_use() => Assert.Equal(
        [50_000, 15_000, 15_000],
        PowerAllocator.Share(80_000, [User(50_000, 1), User(50_000, 0), User(50_000, 0)]));

    [Fact]
    public void A_station_that_cannot_be_controlled_keeps_what_it_has() => Assert.Equal(
        [50_000, 10_000],
        PowerAllocator.Share(
            60_000, [User(50_000, 0) with { IsControllable = false }, User(50_000, 1)]));

    [Fact]
    public void A_new_car_waits_if_both_would_get_less_than_six_amperes()
    {
        PowerUser ac = User(22_000, 1) with { MinW = AcMinW, StepW = AmpereW };
        Assert.Equal(
            [0, 10 * AmpereW],
            PowerAllocator.Share(7_000, [ac with { HeldW = 0 }, ac with { HeldW = 6_900 }]));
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
            long limitW = random.Next(200_000);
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
                Step(limitW, users, () => random.Next(5) > 0);
            }

            users = [.. users.Select(each => each with { IsControllable = true })];
            Step(limitW, users, () => true);
            Step(limitW, users, () => true);
            Assert.Empty(PowerAllocator.NextChanges(limitW, users));
            Assert.InRange(users.Sum(each => each.HeldW), 0, limitW);
        }
    }

    /// <summary>Applies the next changes. Without a response, either limit may apply.</summary>
    private static void Step(long limitW, PowerUser[] users, Func<bool> isAcknowledged)
    {
        foreach ((int at, long shareW) in PowerAllocator.NextChanges(limitW, users))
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
            Assert.True(shareW <= before.HeldW || users.Sum(each => each.HeldW) <= limitW);
        }
    }

    private static PowerUser User(long maxW, int cars) => new(
        maxW, maxW, cars, MinW: 0, StepW: 10, HeldW: maxW, IsConfirmed: false,
        IsControllable: true);
}
