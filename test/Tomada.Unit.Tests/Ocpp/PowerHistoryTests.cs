using CsCheck;
using Tomada.DeviceApi;

namespace Tomada.Ocpp.Tests;

/// <summary>Which time is charging, parking or unbilled, at an EVSE of 60 kW.</summary>
public class PowerHistoryTests
{
    private static readonly DateTimeOffset s_zero = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("SuspendedEV", TimeUse.Parking)]
    [InlineData("SuspendedEVSE", TimeUse.Unbilled)]
    [InlineData("Faulted", TimeUse.Unbilled)]
    [InlineData("Available", TimeUse.Unbilled)]
    public void A_pause_between_two_readings_gets_none_of_their_energy(string status, TimeUse time)
    {
        PowerHistory history = PowerHistory.Empty
            .With(At(1), OfferSource.Connector, PowerHistory.Of(Enum.Parse<ConnectorState>(status)))
            .With(At(7), OfferSource.Connector, PowerOffer.Offered);
        Assert.Equal(
            [new(At(1), 100), new(At(7), 100, time), new LateReading(At(10), 400)],
            Split(history, 400));
    }

    [Fact]
    public void Exactly_the_minutes_with_a_parking_status_are_parking() => Gen
        .Select(Gen.Enum<ConnectorState>().Array[10], Gen.Int[0, 5_000]).Sample((states, wh) =>
        {
            states[0] = ConnectorState.Charging;
            PowerHistory history = Enumerable.Range(0, 10).Aggregate(
                PowerHistory.Empty,
                (all, i) => all.With(At(i), OfferSource.Connector, PowerHistory.Of(states[i])));
            LateReading from = new(At(0), 0);
            LateReading[] readings =
                [from, .. history.Split(from, new(At(10), wh), default, 60_000, hasState: true)];

            Assert.Equal(wh, readings[^1].FlowedWh);
            Assert.All(states, (state, minute) =>
            {
                int i = Array.FindIndex(readings, each => each.At > At(minute));
                Assert.Equal(
                    state is ConnectorState.SuspendedEV or ConnectorState.Finishing,
                    readings[i].Time != TimeUse.Unbilled
                        && readings[i].FlowedWh == readings[i - 1].FlowedWh);
            });
        });

    [Fact]
    public void Without_any_state_the_meter_shows_parking() =>
        Assert.Equal([new LateReading(At(10), 0)], Split(PowerHistory.Empty, 0));

    [Fact]
    public void A_power_limit_of_zero_outranks_the_status()
    {
        PowerHistory history = PowerHistory.Empty
            .With(At(0), OfferSource.Connector, PowerOffer.Declined)
            .With(At(4), OfferSource.PowerLimit, PowerOffer.Withheld);
        Assert.Equal(
            [new(At(4), 0, TimeUse.Parking), new LateReading(At(10), 0, TimeUse.Unbilled)],
            Split(history, 0));
    }

    [Fact]
    public void The_moment_before_power_is_withheld_is_not_parking() => Assert.All(
        Split(PowerHistory.Empty.With(At(1), OfferSource.Connector, PowerOffer.Withheld), 0),
        each => Assert.Equal(TimeUse.Unbilled, each.Time));

    [Fact]
    public void Without_news_only_the_time_that_the_energy_needs_is_billed()
    {
        Assert.Equal(
            [new(At(5), 2_500), new LateReading(At(10), 5_000, TimeUse.Unbilled)],
            Split(PowerHistory.Empty, 5_000, PowerOffer.Unsure));
        Assert.Equal(TimeUse.Unbilled, Split(PowerHistory.Empty, 0, PowerOffer.Unsure)[0].Time);
    }

    [Fact]
    public void Joining_stored_readings_keeps_unbilled_time()
    {
        OcppTransaction late = new(1, null, 1, "", "", null, "", s_zero, s_zero) { IsLate = true };
        for (int minute = 1; minute <= OcppLimits.ReadingsKept + 20; minute++)
        {
            late = late.With(new(At(minute), minute, minute % 2 == 0 ? TimeUse.Unbilled : null));
        }

        Assert.Equal(OcppLimits.ReadingsKept, late.Readings.Length);
        Assert.All(late.Readings.Zip(late.Readings.Skip(1)), pair => Assert.True(
            pair.Second.Time == TimeUse.Unbilled || pair.Second.At == pair.First.At.AddMinutes(1)));
    }

    private static DateTimeOffset At(int minute) => s_zero.AddMinutes(minute);

    private static LateReading[] Split(
        PowerHistory history, long wh, PowerOffer least = PowerOffer.Offered) =>
        [.. history.Split(new(At(0), 0), new(At(10), wh), least, 60_000, hasState: false)];
}
