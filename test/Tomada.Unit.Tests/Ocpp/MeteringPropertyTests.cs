using CsCheck;

namespace Tomada.Ocpp.Tests;

/// <summary>
/// Compares the metering component with a simulated meter whose true energy is known. The faults
/// are those that can be recognized: a wrong value that the EVSE could have reached cannot be.
/// </summary>
public sealed class MeteringPropertyTests
{
    private const int Iterations = 1_000;

    private static readonly DateTimeOffset s_start = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);

    private static readonly Gen<Charge> s_charges =
        from powerW in Gen.OneOf(3_700, 22_000, 150_000, 350_000)
        from seconds in Gen.OneOf(2, 10, 60)
        from baseWh in Gen.OneOf(Gen.Const(0), Gen.Int[0, 20_000], Gen.Int[0, 90_000_000])
        from percents in Gen.Frequency((1, Gen.Const(0)), (6, Gen.Int[0, 100])).Array[2, 50]
        select new Charge(powerW, seconds, baseWh, percents);

    private enum Fault
    {
        None,
        Lost,
        Zero,
        NoValue,
        Huge,
        Kwh,
        FromZero,
    }

    [Fact]
    public void Wrong_readings_in_between_do_not_change_the_energy() => Gen.Select(
        s_charges, Gen.Frequency((2, Gen.Const(Fault.None)), (1, Gen.Enum<Fault>())).Array[50])
        .Where((charge, _) => charge.BaseWh > 10_000_000 || charge.BaseWh < 20_000)
        .Sample((charge, faults) =>
        {
            // A young meter's other scales are within reach of its true register, and a zero
            // before a count from zero is the same as a reset.
            Fault[] used = charge.BaseWh > 10_000_000
                ? [.. faults.Select(each => each == Fault.Zero ? Fault.Lost : each)]
                : [.. faults.Select(each => each >= Fault.Kwh ? Fault.Lost : each)];

            // A value in kWh that a later count from zero can continue is the same as a reset.
            if (charge.BaseWh / 1_000 <= charge.Flowed[^1])
            {
                used = [.. used.Select(each => each == Fault.Kwh ? Fault.Lost : each)];
            }

            MeterResult result = charge.Run(i => Corrupt(charge, i, used[i]), charge.Register(^1));
            Assert.Equal((charge.Flowed[^1], null), (result.EnergyWh, result.Doubt));
        }, iter: Iterations);

    [Fact]
    public void Readings_on_another_scale_do_not_change_the_energy() => Gen.Select(
        s_charges.Where(each => each.BaseWh == 0 || each.BaseWh > 10_000_000), Gen.Enum<Fault>())
        .Sample((charge, fault) =>
        {
            MeterResult result = charge.Run(i => Corrupt(charge, i, fault), charge.Register(^1));
            Assert.Equal((charge.Flowed[^1], null), (result.EnergyWh, result.Doubt));
        }, iter: Iterations);

    [Fact]
    public void Order_and_repetition_do_not_matter() => Gen.Select(
        s_charges, Gen.Int[0, 49], Gen.Int[0, 3].Array[50], Gen.Int[0, 49].Array[50])
        .Sample((charge, reset, delays, repeats) =>
        {
            decimal Register(int i) => charge.BaseWh > 10_000_000 && reset > 0 && i > reset
                ? charge.Flowed[i] - charge.Flowed[reset]
                : charge.Register(i);
            int[] order = [.. Enumerable.Range(1, charge.Flowed.Length - 2)
                .OrderBy(i => i + (delays[i] * 2))
                .SelectMany(i => (int[])[i, 1 + (repeats[i] % i)])];
            decimal stop = Register(charge.Flowed.Length - 1);
            MeterResult expected = charge.Run(i => Register(i), stop);
            MeterResult shuffled = charge.Run(i => Register(i), stop, order);
            Assert.Equal((expected.EnergyWh, expected.Doubt), (shuffled.EnergyWh, shuffled.Doubt));
        }, iter: Iterations);

    [Fact]
    public void A_reset_is_exact_or_in_doubt() => CheckResets(s_charges, Gen.Int[1, 48]);

    [Fact]
    public void A_small_register_that_is_reset_at_the_start_is_exact_or_in_doubt() => CheckResets(
        from baseWh in Gen.Int[0, 6_000]
        from percents in Gen.Int[0, 100].Array[3, 10]
        select new Charge(350_000, 60, baseWh, [0, .. percents]),
        Gen.Const(1));

    /// <summary>At this power and interval, each percent is 1 Wh.</summary>
    [Fact]
    public void A_count_from_zero_that_resembles_the_register_in_kWh_is_exact_or_in_doubt() =>
        CheckResets(
            from baseWh in Gen.OneOf(Gen.Const(0), Gen.Int[0, 90_000])
            from afterWh in Gen.Int[baseWh / 1_000, (baseWh / 1_000) + 1]
            from steps in Gen.Int[0, 2].Array[2, 4]
            select new Charge(36_000, 10, baseWh, [60, afterWh, .. steps]),
            Gen.Const(1));

    [Fact]
    public void A_saved_value_after_a_reboot_leaves_the_last_reading() => Gen.Select(
        s_charges, Gen.Int[0, 49], Gen.Int[0, 2])
        .Where((charge, saved, repeats) => charge.Flowed.Length - 2 - repeats is > 0 and int last
            && saved < last && charge.Flowed[saved] < charge.Flowed[last])
        .Sample((charge, saved, repeats) =>
        {
            // The station may also send the saved value in readings before its stop.
            int last = charge.Flowed.Length - 2 - repeats;
            MeterResult result = charge.Run(
                i => charge.Register(i > last ? saved : i), charge.Register(saved),
                rebootAfter: last);
            Assert.Equal((charge.Flowed[last], null), (result.EnergyWh, result.Doubt));
        }, iter: Iterations);

    [Fact]
    public void A_low_reading_beside_a_reboot_adds_nothing_to_a_saved_value() => Gen.Select(
        Gen.Int[20_000, 500_000], Gen.Int[1, 1_000], Gen.Int[1, 10_000], Gen.Int[2, 3])
        .Sample((baseWh, olderWh, lowerWh, rebootAfter) =>
        {
            Charge charge = new(22_000, 60, baseWh, [100, 100, 0, 0]);
            int savedWh = baseWh - olderWh;
            MeterResult result = charge.Run(
                i => i == 3 ? savedWh - lowerWh : charge.Register(i), savedWh,
                rebootAfter: rebootAfter);
            Assert.Equal((charge.Flowed[2], null), (result.EnergyWh, result.Doubt));
        }, iter: Iterations);

    [Fact]
    public void A_wrong_start_or_stop_is_exact_or_in_doubt() => Gen.Select(
        s_charges.Where(each => each.BaseWh > 10_000_000), Gen.Bool,
        Gen.OneOf(Fault.NoValue, Fault.Huge, Fault.Kwh))
        .Sample((charge, isStart, fault) =>
        {
            int last = charge.Flowed.Length - 1;
            MeterResult result = charge.Run(
                i => charge.Register(i), Corrupt(charge, last, isStart ? Fault.None : fault),
                start: Corrupt(charge, 0, isStart ? fault : Fault.None));
            Assert.True(result.EnergyWh == charge.Flowed[^1] || result.Doubt is not null);
        }, iter: Iterations);

    private static void CheckResets(Gen<Charge> charges, Gen<int> resets) =>
        Gen.Select(charges, resets, Gen.Bool)
        .Where((charge, reset, _) => reset + 3 < charge.Flowed.Length
            && charge.Register(reset) > MeterLimits.RoundingWh
            && charge.Flowed[reset + 2] > charge.Flowed[reset + 1]
            && charge.Flowed[reset + 2] - charge.Flowed[reset] < charge.Register(reset))
        .Sample((charge, reset, reboots) =>
        {
            decimal Register(int i) =>
                i > reset ? charge.Flowed[i] - charge.Flowed[reset] : charge.Register(i);
            MeterResult result = charge.Run(
                i => Register(i), Register(charge.Flowed.Length - 1),
                rebootAfter: reboots ? reset : null);
            Assert.True(result.EnergyWh == charge.Flowed[^1] || result.Doubt is not null);
        }, iter: Iterations);

    private static decimal? Corrupt(Charge charge, int i, Fault fault) => fault switch
    {
        Fault.Lost => null,
        Fault.Zero => 0,
        Fault.NoValue => uint.MaxValue,
        Fault.Huge => charge.Register(i) + 700_000_000,
        Fault.Kwh => charge.Register(i) / 1_000,
        Fault.FromZero => charge.Flowed[i],
        _ => charge.Register(i),
    };

    /// <summary>A charge that draws a share of the EVSE's power in each interval.</summary>
    private sealed record Charge(int PowerW, int Seconds, int BaseWh, int[] Percents)
    {
        public long[] Flowed { get; } = [.. Enumerable.Range(0, Percents.Length + 1)
            .Select(i => Percents[..i].Sum() * (long)PowerW * Seconds / 360_000)];

        public decimal Register(Index i) => BaseWh + Flowed[i];

        /// <summary>Also asserts that no count decreases or exceeds what has flowed.</summary>
        public MeterResult Run(
            Func<int, decimal?> reading, decimal? stop, int[]? order = null,
            int? rebootAfter = null, decimal? start = null)
        {
            TransactionMeter meter =
                TransactionMeter.Start(new(1, PowerW), s_start, s_start, new(start ?? BaseWh));
            int newest = 0;
            foreach (int i in order ?? Enumerable.Range(1, Flowed.Length - 2))
            {
                long before = meter.CertainWh;
                newest = Math.Max(newest, i);
                meter = meter.Add(new(At(i), ValueOf(reading(i))), At(i)).Meter;
                meter = i == rebootAfter ? meter.Rebooted(At(i).AddSeconds(Seconds / 2.0)) : meter;
                Assert.InRange(meter.CertainWh, before, Flowed[newest]);
            }

            DateTimeOffset end = At(Flowed.Length - 1);
            MeterResult result = meter.Finish(end, end, ValueOf(stop));
            Assert.InRange(result.EnergyWh, meter.CertainWh, Flowed[^1]);
            return result;
        }

        public override string ToString() =>
            $"{PowerW} W, every {Seconds} s, from {BaseWh}: {string.Join(' ', Flowed)}";

        private static RegisterValue? ValueOf(decimal? wh) => wh is { } value ? new(value) : null;

        private DateTimeOffset At(int i) => s_start.AddSeconds(i * Seconds);
    }
}
