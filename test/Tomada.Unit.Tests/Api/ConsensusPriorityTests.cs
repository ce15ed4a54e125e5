using Microsoft.Extensions.Time.Testing;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Http;

namespace Tomada.Api.Tests;

/// <summary>A crowd of readers lets a decision go first, and never waits long for it.</summary>
public sealed class ConsensusPriorityTests
{
    private const int Few = PublicApiLimits.BesideDecisionMax;

    private readonly FakeTimeProvider _wall = new();
    private readonly ConsensusPriority _way;
    private bool _isDeciding = true;
    private long _height = 1;

    public ConsensusPriorityTests() => _way =
        new ConsensusPriority(() => _isDeciding, () => _height, _wall);

    [Fact]
    public void Nobody_waits_while_nothing_is_decided()
    {
        _isDeciding = false;
        Assert.Empty(Waiting(10 * Few));
    }

    [Fact]
    public void A_few_pass_beside_a_decision_and_the_others_a_moment_later()
    {
        Assert.Empty(Waiting(Few));
        Task[] crowd = Waiting(3);
        Assert.Equal(3, crowd.Length);
        // Blocks that follow each other closely do not put it off.
        _wall.Advance(PublicApiLimits.GiveWay / 2);
        _height++;
        crowd = [.. crowd, .. Waiting(1)];
        _wall.Advance(PublicApiLimits.GiveWay / 2);
        Assert.All(crowd, each => Assert.True(each.IsCompletedSuccessfully));
    }

    [Fact]
    public void A_height_that_is_not_decided_holds_readers_up_once()
    {
        Assert.Single(Waiting(Few + 1));
        _wall.Advance(PublicApiLimits.GiveWay);
        Assert.Empty(Waiting(10 * Few));
        _height++;
        Assert.Single(Waiting(Few + 1));
    }

    private Task[] Waiting(int requests) =>
    [
        .. Enumerable.Range(0, requests).Select(_ => _way.WaitAsync())
            .Where(each => !each.IsCompleted),
    ];
}
