using System.IO.Pipelines;
using System.Net;
using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Transport;

namespace Tomada.Node.Chain.Tests.Peers;

public class PeerLinkTests
{
    /// <summary>
    /// Both sides may end a stream at once. Whoever ends it second must not fail: a new link that
    /// did stayed registered without a stream, and the pair never met again.
    /// </summary>
    [Fact]
    public void A_link_whose_stream_is_over_can_still_be_ended()
    {
        CancellationTokenSource ending = new();
        PeerLink link = new(null!, null!, ending, TimeProvider.System);
        ending.Dispose();

        link.End();
    }

    [Fact(Timeout = 60_000)]
    public async Task A_frame_that_arrives_slowly_keeps_the_link_alive_until_its_bytes_stop()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        (Pipe incoming, Pipe outgoing) = (new Pipe(), new Pipe());
        PeerStream stream = new(
            new BareFrames(incoming.Reader.AsStream()), new BareFrames(outgoing.Writer.AsStream()),
            default, IPAddress.Loopback, null);
        BareFrames heartbeats = new(outgoing.Reader.AsStream());
        FakeTimeProvider wall = new();
        using CancellationTokenSource ending = new();
        Task running = new PeerLink(null!, stream, ending, wall)
            .RunAsync((_, _) => new(true), () => Vitals.Starting);

        await incoming.Writer.WriteAsync(new byte[] { 0, 0, 4, 0 }, stop);
        for (int second = 1; second <= 60; second++)
        {
            await incoming.Writer.WriteAsync(new byte[1], stop);
            await Eventually.UntilAsync(() => stream.Progress == second);
            Assert.True(await TickAsync(), $"The link ended after {second} s.");
        }

        while (await TickAsync())
        {
            // Without bytes, it ends.
        }

        await ending.CancelAsync();

        async Task<bool> TickAsync()
        {
            wall.Advance(PeerLimits.AlivePeriod);
            return await Task.WhenAny(running, heartbeats.MoveNext(stop)) != running;
        }
    }
}
