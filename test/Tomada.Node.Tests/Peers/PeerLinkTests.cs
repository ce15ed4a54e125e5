using Tomada.Node.Peers.Links;

namespace Tomada.Node.Tests.Peers;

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
}
