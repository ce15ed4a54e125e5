using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Standby;

namespace Tomada.Node.Operations.Tests.Standby;

public sealed class ContactWatchTests
{
    private readonly FakeTimeProvider _wall = new();

    [Theory]
    [InlineData(1, 0, true)]
    [InlineData(6, 600, true)]
    [InlineData(15, 0, false)]
    [InlineData(1, 3_600, false)]
    public void A_standby_is_current_if_it_copied_until_a_recent_failure(
        int gapSeconds, int silentSeconds, bool wasCurrent)
    {
        ContactWatch watch = new(_wall);
        watch.RecordCopy(_wall.GetTimestamp());
        _wall.Advance(TimeSpan.FromSeconds(gapSeconds));
        watch.RecordContact(hasResponded: false);
        _wall.Advance(TimeSpan.FromSeconds(silentSeconds));
        watch.RecordContact(hasResponded: false);

        Assert.Equal(wasCurrent, watch.WasCurrent);
    }

    [Fact]
    public void A_standby_that_has_not_copied_since_the_active_node_last_ran_is_not_current()
    {
        ContactWatch watch = new(_wall);
        watch.RecordContact(hasResponded: false);
        Assert.False(watch.WasCurrent);

        watch.RecordCopy(_wall.GetTimestamp());
        _wall.Advance(2 * StandbyLimits.CopyGapMax);
        watch.RecordContact(hasResponded: true);
        watch.RecordContact(hasResponded: false);
        Assert.False(watch.WasCurrent);
    }
}
