using System.Globalization;
using System.Text.Json;
using Tomada.DeviceApi;

namespace Tomada.Ocpp.Tests;

/// <summary>The metering component, with a reading every 10 s at a 150 kW EVSE.</summary>
public sealed class MeteringTests
{
    private static readonly DateTimeOffset s_start = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);
    private static readonly MeterSettings s_settings = new(Connector: 1, PowerMaxW: 150_000);

    [Theory]
    [InlineData("70000 70200 70500 70600", 600)]
    [InlineData("830000 150 300 450 830500", 500)] // The readings between count from zero.
    [InlineData("4100000 150 300 4100500", 500)]
    [InlineData("7000 150 300 7500", 500)]
    [InlineData("830400 830.6 830.8 830900", 500)] // The readings between are in kWh.
    [InlineData("0 0.2 0.4 500", 500)]
    [InlineData("70000 702000 704000 70500", 500)] // The readings between are in 0.1 Wh.
    [InlineData("70000 70200 4294967295 70400 70500", 500)]
    [InlineData("70000 70200 70400 4294967295 70500", 500)]
    [InlineData("70000 390100 390400 390700 70500", 500)] // Another meter.
    [InlineData("9000 9100 0 0 9200", 200)]
    [InlineData("300 400 0 500", 200)]
    [InlineData("0 0 0 0 0 0 2400 2800 3000", 3_000)] // The register was stuck.
    [InlineData("9000 9100 9100 20 10 9150 9160", 160)]
    [InlineData("9000 9100 20 30 9150", 150)]
    [InlineData("9000 9100 0 50 150", 250)] // A reset.
    [InlineData("9000 9100 50 150", 250)]
    [InlineData("9000 9100 9 150 300", 400)] // The first value could be kWh.
    [InlineData("9000 9100 boot 150", 250)]
    [InlineData("9000 9100 boot 0 9200", 200)]
    [InlineData("0 300 600 0 200 400 650 900", 1_500)] // It passes its old value.
    [InlineData("0 100 boot 0 250", 350)]
    [InlineData("0 100 boot 40 250", 350)]
    [InlineData("9000 9300 0 200 400 boot 100 200", 900)]
    [InlineData("9000 9400 9800 boot 9500", 800)] // The stop has a value that was saved earlier.
    [InlineData("9000 9400 9800 boot 9000", 800)]
    [InlineData("9000 9400 9800 boot 8000", 800)]
    [InlineData("9000 9400 9800 boot 9500 9500", 800)]
    [InlineData("0 400 800 1200 boot 400", 1_200)] // It also fits a count from zero.
    [InlineData("0 400 800 1200 boot 400 400", 1_200)]
    [InlineData("0 400 800 1200 boot 400 0", 1_200)]
    [InlineData("0 100 boot 0.2 0.4", 100)]
    [InlineData("9000 9100 9200 0", 200)] // The stop has no value.
    [InlineData("9000 9100 9200 -", 200)]
    [InlineData("- 9100 9200 9300", 200)]
    [InlineData("9000 9200 9180", 200)] // The reading between was rounded.
    public void The_energy_is_what_flowed(string script, long energyWh)
    {
        MeterResult result = Run(script);
        Assert.Equal((energyWh, null), (result.EnergyWh, result.Doubt));
    }

    [Theory]
    [InlineData("70000 70200 4294967295", 200, 4_294_897_295)]
    [InlineData("70000 900000", 0, 830_000)]
    [InlineData("70000 70200 90000 -", 200, 20_000)] // No stop refutes the last reading.
    [InlineData("0 830100 830200 830300", 200, 830_300)] // The base value cannot be true.
    [InlineData("830 830100 830200 830300", 200, 829_470)]
    [InlineData("9000 9100 150", 100, 250)]
    [InlineData("9000 9900 9200", 900, 200)]
    [InlineData("9000 boot 9900 9200", 900, 200)] // The reboot does not explain the fall.
    [InlineData("- 9100 9900 9200", 800, 100)]
    [InlineData("700 150 300 1200", 500, 1_200)] // The stop fits the total and the new count.
    [InlineData("0 100 boot 1 1 3", 100, 103)] // A saved value does not rise.
    [InlineData("9000 9400 boot 300 50 100 800", 1_200, 1_500)]
    [InlineData("0 100 0 50 250", 250, 350)]
    [InlineData("0 100 10 40 80", 100, 180)]
    [InlineData("0 1200 boot 0 1300", 1_300, 2_500)]
    public void Energy_that_the_readings_do_not_establish_is_in_doubt(
        string script, long certainWh, long claimedWh)
    {
        MeterResult result = Run(script);
        Assert.Equal((certainWh, claimedWh), (result.EnergyWh, result.Doubt?.ClaimedWh));
        Assert.InRange(result.Doubt!.Why.Length, 1, DeviceLimits.TextMax);
    }

    [Fact]
    public void A_wrong_base_does_not_become_true_in_a_long_session()
    {
        TransactionMeter meter = Start(1_000);
        for (int minute = 1; minute < 60; minute++)
        {
            meter = Add(meter, minute * 60, 50_000 + (minute * 100)).Meter;
        }

        MeterResult result = Finish(meter, 3_600, 56_000);
        Assert.Equal(5_900, result.EnergyWh);
        Assert.NotNull(result.Doubt);
    }

    [Fact]
    public void Small_steps_do_not_add_up_to_more_than_the_EVSE_delivers()
    {
        TransactionMeter meter = Start(0);
        for (int second = 1; second <= 100; second++)
        {
            meter = Add(meter, second, second * 900).Meter;
        }

        Assert.InRange(meter.CertainWh, 0, 6_100);
        Assert.NotNull(Finish(meter, 101, 90_900).Doubt);
    }

    [Theory]
    [InlineData(170, false)]
    [InlineData(200, true)]
    public void A_missing_stop_is_in_doubt_long_after_the_last_reading(int seconds, bool isInDoubt)
    {
        MeterResult result = Finish(Add(Start(9_000), 10, 9_100).Meter, seconds, null);
        Assert.Equal((100, isInDoubt), (result.EnergyWh, result.Doubt is not null));
    }

    [Fact]
    public void Readings_in_kWh_without_a_unit_show_progress() => Assert.Equal(
        400, Add(Add(Start(830_400), 10, 830.6m).Meter, 20, 830.8m).Meter.CertainWh);

    [Fact]
    public void A_reading_of_another_connector_is_logged_and_ignored()
    {
        MeterStep step = Start(0).Add(new(At(10), new(300)), At(10), connector: 0);
        Assert.Equal((0, null), (step.Meter.CertainWh, step.PowerW));
        Assert.Contains("connector 0", Assert.Single(step.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void An_old_reading_that_arrives_now_keeps_its_place()
    {
        TransactionMeter meter = Add(Add(Start(0), 30, 900).Meter, 40, 1_000).Meter;
        meter = meter.Add(new(At(5), new(50)), At(41)).Meter;
        MeterStep step = meter.Add(new(At(10), new(150)), At(41));
        Assert.Equal((null, 0), (step.PowerW, step.Notes.Length));
        Assert.Equal(1_100, Finish(step.Meter, 50, 1_100).EnergyWh);
    }

    [Fact]
    public void A_reading_of_the_previous_transaction_is_set_aside()
    {
        MeterStep step = Add(Start(0), -30, 800);
        Assert.Equal((0, 1), (step.Meter.CertainWh, step.Notes.Length));
    }

    [Fact]
    public void Only_the_first_wild_readings_are_logged()
    {
        TransactionMeter meter = Start(0);
        int notes = 0;
        for (int i = 1; i < 50; i++)
        {
            MeterStep step = Add(meter, i, uint.MaxValue);
            (meter, notes) = (step.Meter, notes + step.Notes.Length);
        }

        Assert.Equal(MeterLimits.NotesMax, notes);
    }

    [Fact]
    public void The_power_is_limited_or_computed()
    {
        Assert.Equal(36_000, Add(Start(0), 10, 100).PowerW);
        Assert.Equal(
            150_000, Start(0).Add(new(At(10), new(100)) { PowerW = 9_000_000 }, At(10)).PowerW);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(0)]
    public void Begin_and_end_readings_replace_missing_values(int? register)
    {
        TransactionMeter meter = Start(register);
        meter = meter.Add(new(At(-90), null) { Begin = new(830_000) }, At(20)).Meter;
        meter = meter.Add(new(At(20), new(830_400)) { IsEnd = true }, At(20)).Meter;
        MeterResult result = Finish(meter, 20, register is null ? null : uint.MaxValue);
        Assert.Equal((400, null), (result.EnergyWh, result.Doubt));
    }

    [Fact]
    public void A_meter_in_kWh_keeps_its_decimals_and_is_not_scaled_twice()
    {
        TransactionMeter meter =
            TransactionMeter.Start(s_settings with { UnitWh = 1_000 }, s_start, null, new(70.8m));
        meter = meter.Add(new(null, new(70_900, IsKwh: true)), At(10)).Meter;
        Assert.Equal((100, 300), (meter.CertainWh, Finish(meter, 20, 71.1m).EnergyWh));
    }

    [Theory]
    [InlineData(11_000, 60, false)]
    [InlineData(11, 60, true)]
    [InlineData(2_000, 600, false)]
    [InlineData(0, 600, false)]
    public void Far_too_little_energy_suggests_kWh(int energyWh, int minutes, bool isNoted)
    {
        TransactionMeter meter = TransactionMeter.Start(new(1, 22_000), s_start, null, new(0));
        Assert.Equal(isNoted, Finish(meter, minutes * 60, energyWh).Notes
            .Any(each => each.Contains("--meter-kwh", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(300, 9_300, null, 500, false)]
    [InlineData(300, 0, 9_300L, 500, false)]
    [InlineData(612_300, 9_300, null, 200, true)]
    public void A_count_of_an_earlier_version_continues(
        long flowedWh, long registerWh, long? beforeFallWh, long energyWh, bool isInDoubt)
    {
        EnergyCount count = new(flowedWh, registerWh, beforeFallWh is not null, beforeFallWh);
        MeterResult result =
            Finish(TransactionMeter.Resume(s_settings, s_start, At(20), count), 30, 9_500);
        Assert.Equal((energyWh, isInDoubt), (result.EnergyWh, result.Doubt is not null));
    }

    private static DateTimeOffset At(int second) => s_start.AddSeconds(second);

    private static RegisterValue? ValueOf(decimal? wh) => wh is { } value ? new(value) : null;

    private static TransactionMeter Start(decimal? wh) =>
        TransactionMeter.Start(s_settings, s_start, s_start, ValueOf(wh));

    private static MeterStep Add(TransactionMeter meter, int second, decimal wh) =>
        meter.Add(new MeterSample(At(second), new(wh)), At(second));

    private static MeterResult Finish(TransactionMeter meter, int second, decimal? wh) =>
        meter.Finish(At(second), At(second), ValueOf(wh));

    /// <summary>Runs a start, readings and a stop, and stores the meter after each.</summary>
    private static MeterResult Run(string script)
    {
        string[] words = script.Split(' ');
        TransactionMeter meter = Start(Parse(words[0]));
        for (int i = 1; i < words.Length - 1; i++)
        {
            meter = words[i] == "boot"
                ? meter.Rebooted(At(i * 10))
                : Add(meter, i * 10, Parse(words[i])!.Value).Meter;
            meter = JsonSerializer.Deserialize<TransactionMeter>(JsonSerializer.Serialize(meter))!;
        }

        return Finish(meter, (words.Length - 1) * 10, Parse(words[^1]));

        static decimal? Parse(string word) =>
            word == "-" ? null : decimal.Parse(word, CultureInfo.InvariantCulture);
    }
}
