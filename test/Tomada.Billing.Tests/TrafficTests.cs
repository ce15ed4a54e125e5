using Tomada.Billing.Tests.Stories;

namespace Tomada.Billing.Tests;

/// <summary>The seed decides when each message arrives.</summary>
public sealed class TrafficTests
{
    [Theory]
    [InlineData(1, "OCPP", "MQTT")]
    [InlineData(4, "request", "response")]
    public async Task One_seed_gives_one_trace_and_another_seed_another_order(
        int number, params string[] links)
    {
        Story story = OrdinaryStories.Create(number);
        story = story with { Episodes = story.Episodes[..2] };

        var first = await TraceAsync(story, seed: 1);
        var again = await TraceAsync(story, seed: 1);
        var other = await TraceAsync(story, seed: 2);

        Assert.Equal(first, again);
        Assert.NotEqual(first.Select(each => each.Link), other.Select(each => each.Link));
        Assert.Equal(
            links.Concat(["call", "reply", "transaction", "result", "block"]).Order(),
            first.Select(each => each.Link.Split(' ')[0]).Distinct().Order());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_message_overtakes_another_only_if_its_link_allows_it(bool keepsOrder)
    {
        Traffic traffic = new VirtualTime(seed: 1).Traffic;
        int[] sent = [.. Enumerable.Range(0, 20)];
        List<int> arrived = [];

        await Task.WhenAll(sent.Select(async number =>
        {
            await traffic.CarryAsync("link", keepsOrder);
            arrived.Add(number);
        }));
        await traffic.SettleAsync();

        Assert.Equal(keepsOrder, arrived.SequenceEqual(sent));
    }

    private static async Task<List<(DateTimeOffset At, string Link)>> TraceAsync(
        Story story, long seed)
    {
        VirtualTime time = new(seed);
        time.Traffic.Trace = [];
        Assert.Null((await StoryResult.RunAsync(story, time)).Violation);
        return time.Traffic.Trace;
    }
}
