using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Stations;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

public sealed class LegBookTests
{
    [Fact]
    public void After_a_start_stations_get_the_time_to_come_back_before_a_hold_is_refused()
    {
        FakeTimeProvider wall = new();
        LegBook legs = new(wall);
        Assert.Equal(HandlerLimits.HoldAnswer + HandlerLimits.StationsReturn, PatienceOf(1));
        wall.Advance(HandlerLimits.StationsReturn / 2);
        Assert.Equal(HandlerLimits.HoldAnswer + (HandlerLimits.StationsReturn / 2), PatienceOf(2));
        wall.Advance(HandlerLimits.StationsReturn);
        Assert.Equal(HandlerLimits.HoldAnswer, PatienceOf(3));

        TimeSpan PatienceOf(int leg) => TimeSpan.FromMilliseconds(legs.GetOrAdd(
            new LegId(new TripId(Digest.Of([1])), leg),
            EvseId.Parse("br-aaa/plug-1"),
            wall.GetUtcNow().ToUnixTimeMilliseconds()).PatienceMs);
    }
}
