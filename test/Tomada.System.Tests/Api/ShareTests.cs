using System.Net;
using System.Net.Sockets;
using Tomada.Node.PublicApi;

namespace Tomada.Api.Tests;

/// <summary>One address cannot close the public side for the others.</summary>
[Collection(nameof(SharedCompany))]
public sealed class ShareTests(OneCompany company)
{
    private static readonly IPAddress s_other = IPAddress.Parse("127.0.0.2");

    [Fact]
    public async Task An_address_with_too_many_connections_leaves_others_theirs()
    {
        await using PublicApiHost host = await company.StartHostAsync(AddressRate.Default);
        List<Socket> silent = [];
        try
        {
            // One more than its share: the node closes one of them.
            for (int i = 0; i <= PublicApiLimits.ConnectionsPerAddressMax; i++)
            {
                Socket socket = new(SocketType.Stream, ProtocolType.Tcp);
                silent.Add(socket);
            }

            Task closed = await Task.WhenAny(silent.Select(each => IsClosedAsync(each, host)))
                .WaitAsync(TimeSpan.FromSeconds(60), TestContext.Current.CancellationToken);
            await closed;
            using ApiClient client = new(host.Endpoint, s_other);
            await client.ReadAsync("/healthz");
        }
        finally
        {
            silent.ForEach(each => each.Dispose());
        }
    }

    [Fact]
    public async Task An_address_with_too_many_event_streams_leaves_others_theirs()
    {
        await using PublicApiHost host = await company.StartHostAsync(AddressRate.Default);
        using ApiClient greedy = new(host.Endpoint);
        List<HttpResponseMessage> streams = [];
        try
        {
            for (int i = 0; i <= PublicApiLimits.StreamsPerAddressMax; i++)
            {
                streams.Add(await OpenAsync(greedy));
            }

            Assert.All(streams[..^1], each => Assert.Equal(HttpStatusCode.OK, each.StatusCode));
            Assert.Equal(HttpStatusCode.ServiceUnavailable, streams[^1].StatusCode);
            using ApiClient client = new(host.Endpoint, s_other);
            using HttpResponseMessage other = await OpenAsync(client);
            Assert.Equal(HttpStatusCode.OK, other.StatusCode);
        }
        finally
        {
            streams.ForEach(each => each.Dispose());
        }
    }

    private static async Task<HttpResponseMessage> OpenAsync(ApiClient client)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, "/v1/events");
        return await client.SendAsync(request, wholeBody: false);
    }

    /// <summary>
    /// The node may close the connection so early that connecting already fails on it.
    /// </summary>
    private static async Task IsClosedAsync(Socket socket, PublicApiHost host)
    {
        try
        {
            await socket.ConnectAsync(host.Endpoint, TestContext.Current.CancellationToken);
            Assert.Equal(
                0, await socket.ReceiveAsync(new byte[1], TestContext.Current.CancellationToken));
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.ConnectionReset)
        {
            // Closed without a goodbye.
        }
    }
}
