using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Charging.Tests;

public sealed class LostStopTests
{
    private const string Why = $"{EnergyDoubt.StopWithoutStart} 1100 Wh";

    private readonly CpoSession _lost = Held(minute: 0, 60);

    [Fact]
    public void The_lost_session_gets_the_final_meter_value_once()
    {
        CpoSession stop = Held(minute: 30, 0, Why);
        Assert.Same(stop, LostStop.Find(_lost, [Held(minute: 40, 0, Why), stop, _lost]));

        CpoSession once = _lost.Apply(LostStop.Note(_lost, stop));
        CpoSession twice = once.Apply(LostStop.Note(once, stop));

        Assert.Equal((CpoState.Held, 60), (twice.State, twice.Last.EnergyWh));
        Assert.Equal([null, Why], twice.Causes.Select(each => each.Detail));
    }

    [Fact]
    public void A_stop_that_may_belong_to_another_session_stays_apart()
    {
        Assert.Null(LostStop.Find(_lost, [Held(minute: 10, 500), Held(minute: 30, 0, Why)]));
        Assert.Null(LostStop.Find(_lost, [Held(minute: -5, 0, Why)]));
        Assert.Null(LostStop.Find(_lost, [Held(minute: 30, 0, $"at an unknown connector, {Why}")]));
    }

    private static CpoSession Held(int minute, long energyWh, string? doubt = null)
    {
        Timestamp at = new(1_800_000_000_000 + (minute * 60_000));
        ReportRequest report = new(
            new MessageId(Guid.CreateVersion7()), EvseId.Parse("br-aaa/praia-1"), at,
            [new(at, energyWh)], Reason: SessionEndReason.Unknown,
            Doubt: doubt is null ? null : new(doubt));
        return SessionLifecycle.Open(Digest.Zero, report, at)
            .Apply(new CpoEvent.ListedByEmsp(CompanyId.Parse("br-bbb")));
    }
}
