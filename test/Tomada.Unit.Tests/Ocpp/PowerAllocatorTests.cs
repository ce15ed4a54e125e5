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
    [InlineData(40, "22 6 6 6")]
    [InlineData(32, "20 0 6 6")]
    [InlineData(20, "8 0 6 6")]
    [InlineData(16, "10 0 0 6")]
    [InlineData(10, "10 0 0 0")]
    public void Minimums_go_to_charging_then_arriving_then_full_cars(int limitA, string amperes)
    {
        PowerUser ac = User(22_080, 0) with { MinW = AcMinW, StepW = AmpereW };
        PowerUser[] users =
        [
            ac with { Cars = 1 }, ac, ac with { Standby = PowerStandby.FullCar },
            ac with { Standby = PowerStandby.Preparing },
        ];
        long[] shares = PowerAllocator.Share(Limit(limitA * (int)AmpereW), users);
        Assert.Equal(amperes, string.Join(' ', shares.Select(each => each / AmpereW)));
    }

    [Theory]
    [InlineData(63, 10, 1, "16 6 6 6 6 6 6 6 0 0")]
    [InlineData(63, 10, 2, "16 16 6 6 6 6 6 0 0 0")]
    [InlineData(32, 5, 1, "16 8 8 0 0")]
    public void Empty_stations_get_a_minimum_only_after_each_car_has_sixteen_amperes(
        int limitA, int stations, int cars, string amperes)
    {
        PowerUser ac = User(16 * AmpereW, 0) with { MinW = AcMinW, StepW = AmpereW };
        long[] shares = PowerAllocator.Share(
            Limit(limitA * (int)AmpereW),
            [.. Enumerable.Range(0, stations).Select(at => ac with { Cars = at < cars ? 1 : 0 })]);
        Assert.Equal(amperes, string.Join(' ', shares.Select(each => each / AmpereW)));
    }

    [Theory]
    [InlineData(null, "22 6 6 6")]
    [InlineData(32 * AmpereW, "32 8 0 0")]
    public void A_car_that_is_seen_to_use_more_leaves_at_least_one_empty_station_ready(
        long? needW, string amperes)
    {
        PowerUser ac = User(22_080, 0) with { MinW = AcMinW, StepW = AmpereW };
        long[] shares = PowerAllocator.Share(
            Limit(40 * (int)AmpereW), [ac with { Cars = 1, NeedW = needW }, ac, ac, ac]);
        Assert.Equal(amperes, string.Join(' ', shares.Select(each => each / AmpereW)));
    }

    [Theory]
    [InlineData(1, 8, "8 18")]
    [InlineData(0, 18, "18 8")]
    public void Power_that_a_car_does_not_draw_goes_to_its_neighbor(
        int cars, int needA, string amperes)
    {
        PowerUser ac = User(22_080, 1) with { MinW = AcMinW, StepW = AmpereW };
        PowerUser other = ac with { Cars = cars, Standby = PowerStandby.FullCar };
        long[] shares = PowerAllocator.Share(
            Limit(26 * (int)AmpereW), [ac with { NeedW = (needA * AmpereW) - 1 }, other]);
        Assert.Equal(amperes, string.Join(' ', shares.Select(each => each / AmpereW)));
    }

    /// <summary>Each reading has its second, draw and limit in kW.</summary>
    [Theory]
    [InlineData("0 50 75", 150_000L)]
    [InlineData("0 50 75, 14 50 75", 150_000L)]
    [InlineData("0 50 75, 60 25 75", 56_000L)]
    [InlineData("0 50 75, 60 50 75, 120 49 56, 180 49 56", 56_000L)]
    [InlineData("0 50 75, 60 50 75, 120 25 56, 180 25 56", 28_000L)]
    [InlineData("0 50 75, 60 50 75, 120 53 56", 150_000L)]
    [InlineData("0 50 75, 60 50 75, 120 60 150", 150_000L)]
    [InlineData("0 70 75, 60 70 75", 150_000L)]
    [InlineData("0 0 75, 60 0 75", null)]
    public void A_need_is_lowered_only_while_a_car_stays_well_below_its_limit(
        string readings, long? needW)
    {
        PowerNeed need = new();
        foreach (string each in readings.Split(", "))
        {
            int[] parts = [.. each.Split(' ').Select(int.Parse)];
            need = need.After(
                1, TimeSpan.FromSeconds(parts[0]), parts[1] * 1_000, parts[2] * 1_000, AmpereW);
        }

        Assert.Equal(needW, need.Keep([1]).For(cars: 1, 150_000));
        Assert.Null(need.For(cars: 2, 150_000));
        Assert.Null(need.Keep([2]).For(cars: 1, 150_000));
    }

    [Fact]
    public void Every_connected_car_gets_its_minimum_if_the_minimums_fit()
    {
        for (int seed = 0; seed < 500; seed++)
        {
            Random random = new(seed);
            PowerUser[] users =
            [
                .. from _ in Enumerable.Range(0, random.Next(1, 8))
                   let user = random.Next(2) == 0
                       ? User(22_080, 0) with { MinW = AcMinW, StepW = AmpereW }
                       : OnPhase(random.Next(2) == 0 ? random.Next(1, 4) : null)
                   let cars = random.Next(3)
                   let parked = random.Next(2)
                   select user with
                   {
                       Cars = cars,
                       AllCarsMinW = cars * user.MinW,
                       ConnectedMinW = (cars + parked) * user.MinW,
                       NeedW = random.Next(2) == 0 ? random.NextInt64(user.MaxW) : null,
                       Standby = (PowerStandby)(parked * random.Next(1, 3)),
                       HeldW = random.NextInt64(user.MaxW),
                       IsControllable = random.Next(5) > 0,
                   },
            ];
            long[] least =
                [.. users.Select(each => each.IsControllable ? each.ConnectedMinW : each.HeldW)];
            long LoadOf(long[] all) => PhaseLoad.Highest([.. users.Select(x => x.Load).Zip(all)]);
            PowerLimit limit = Limit(
                (int)least.Sum() + (random.Next(3) * 5_000),
                (int)((LoadOf(least) + AmpereW - 1) / AmpereW) + random.Next(9));

            long[] shares = PowerAllocator.Share(limit, users);

            Assert.True(shares.Zip(least).All(each => each.First >= each.Second), $"seed {seed}");
            Assert.InRange(shares.Sum(), 0, limit.LimitW);
            Assert.InRange(LoadOf(shares), 0, limit.LoadMax);
        }
    }

    /// <summary>Each reading has its second, connector and power. The limit is 5,000 W.</summary>
    [Theory]
    [InlineData("0 1 9000, 14 1 9000", 0)]
    [InlineData("0 1 9000, 15 1 9000, 20 1 8000", 9_000)]
    [InlineData("0 1 5500, 60 1 5500", 0)]
    [InlineData("0 1 9000, 60 1 9000, 120 1 5000", 0)]
    [InlineData("0 1 9000, 60 1 9000, 120 1 0", 9_000)]
    [InlineData("0 1 9000, 60 1 9000, 660 1 0", 0)]
    [InlineData("0 1 5000, 10 2 2500, 30 2 2500", 0)]
    [InlineData("0 1 4000, 10 2 4000, 60 1 4000, 70 2 4000", 8_000)]
    public void Only_lasting_readings_show_that_a_limit_is_ignored(string readings, long peakW)
    {
        MeasuredDraw draw = new();
        foreach (string each in readings.Split(", "))
        {
            int[] parts = [.. each.Split(' ').Select(int.Parse)];
            draw = draw.After(parts[1], new(TimeSpan.FromSeconds(parts[0]), parts[2]), 5_000);
        }

        Assert.Equal(peakW, draw.PeakW ?? 0);
        Assert.Null(draw.Keep([]).PeakW);
    }

    [Theory]
    [InlineData(10_100, 60, 0)]
    [InlineData(10_400, 5, 0)]
    [InlineData(10_400, 60, 400)]
    [InlineData(12_000, 60, 0)]
    public void A_small_excess_counts_once_it_has_lasted(long powerW, int seconds, long excessW) =>
        Assert.Equal(
            excessW,
            new MeasuredDraw().After(1, new(TimeSpan.Zero, powerW), 10_000)
                .After(1, new(TimeSpan.FromSeconds(seconds), powerW), 10_000).Excess.Watts);

    [Theory]
    [InlineData(20_000, 9_600)]
    [InlineData(8_280, 4_140)]
    public void An_excess_lowers_the_shares_but_not_below_the_minimum(int limitW, long shareW)
    {
        PowerUser user = new(22_000, 22_000, 1, 4_140, 10, limitW / 2, true, true);

        Assert.Equal(
            [shareW, shareW],
            PowerAllocator.Share(new(default, limitW, 230), [user with { ExcessW = 400 }, user]));
    }

    [Fact]
    public void An_excess_on_one_phase_leaves_the_other_phases_their_power()
    {
        PowerUser user = new(3_680, 3_680, 1, 1_380, 230, 3_680, true, true);
        PowerUser[] users =
        [
            user with { Load = new(1, GridPhase: 1), ExcessW = 2_000 },
            user with { Load = new(1, GridPhase: 2) },
        ];

        Assert.Equal([1_380, 3_680], PowerAllocator.Share(new(default, 22_000, 230, 16), users));
    }

    [Fact]
    public void The_register_shows_the_power_less_one_step()
    {
        MeterSample first = new(DateTimeOffset.UnixEpoch, new(1_000));
        MeterSample later = new(DateTimeOffset.UnixEpoch.AddMinutes(6), new(2_100));
        Assert.Equal(10_000, MeasuredDraw.PowerBetween(first, later, 1));
        Assert.Null(MeasuredDraw.PowerBetween(first, first, 1));

        MeterSample fine = new(DateTimeOffset.UnixEpoch.AddMinutes(1), new(1_123));
        Assert.InRange(MeasuredDraw.PowerBetween(first, fine, 1) ?? 0, 7_319, 7_320);
        Assert.False(MeasuredDraw.IsTooSoon(first, fine));
        Assert.True(MeasuredDraw.IsTooSoon(first, fine with { Register = new(1_100) }));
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
                    Standby = (PowerStandby)random.Next(3),
                    NeedW = random.Next(2) == 0 ? random.NextInt64(users[at].MaxW) : null,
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
