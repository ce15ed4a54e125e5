using System.Net;
using System.Net.Sockets;
using Tomada.Node.Standby;

namespace Tomada.Node.Operations.Tests.Standby;

public sealed class PairClientTests
{
    [Fact]
    public async Task A_connection_that_ends_in_the_handshake_is_not_blamed_on_the_keys()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using BackupSite site = new();
        using PairKey key = new(site.Data);
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        using PairClient client = new(key, $"{listener.LocalEndpoint}", Timeout.InfiniteTimeSpan);

        Task<PairStatus> asked = client.StatusAsync(stop);
        using Socket accepted = await listener.AcceptSocketAsync(stop);
        accepted.Shutdown(SocketShutdown.Send);

        HttpRequestException failure = await Assert.ThrowsAsync<HttpRequestException>(() => asked);
        Assert.Equal(HttpRequestError.SecureConnectionError, failure.HttpRequestError);
        Assert.DoesNotContain(
            PairKey.MismatchText, PairClient.Explain(failure), StringComparison.Ordinal);
    }
}
