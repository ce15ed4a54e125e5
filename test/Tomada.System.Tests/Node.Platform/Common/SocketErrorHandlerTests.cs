using System.Net;
using System.Net.Sockets;
using Tomada.Common;

namespace Tomada.Node.Platform.Tests.Common;

public sealed class SocketErrorHandlerTests
{
    [Fact]
    public async Task A_server_that_dies_just_after_accepting_is_a_failed_request()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        using SocketErrorHandler handler = new(new SocketsHttpHandler
        {
            ConnectCallback = (_, stop) => ConnectAndResetAsync(server, stop),
        });
        using HttpClient http = new(handler, disposeHandler: false);

        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(
            new Uri($"http://{server.LocalEndpoint}/"), TestContext.Current.CancellationToken));
    }

    private static async ValueTask<Stream> ConnectAndResetAsync(
        TcpListener server, CancellationToken stop)
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(server.LocalEndpoint, stop);
        NetworkStream stream = new(socket, ownsSocket: true);
        using (Socket accepted = await server.AcceptSocketAsync(stop))
        {
            accepted.LingerState = new LingerOption(enable: true, seconds: 0);
        }

        socket.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectRead);
        return stream;
    }
}
