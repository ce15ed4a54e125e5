using System.Net;
using System.Net.WebSockets;
using System.Text;
using Tomada.Node.PublicApi;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>A node behind the real Caddy and nginx, with the shipped configurations.</summary>
public sealed class ProxyTests
{
    private static readonly Uri s_events = new("/v1/events", UriKind.Relative);

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Visitors_have_their_own_limits_and_use_streams_and_websockets()
    {
        string[] servers = ["nginx", "caddy"];
        CheckLevel.RequireTool(
            "nginx or caddy", servers.All(each => File.Exists(ReverseProxy.ProgramOf(each))));
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork network = new();
        Company company = network.A;
        await company.InitAsync(
            stop, [.. network.InitOptions(founders: 1), "--public-url", "https://localhost"]);
        StaffHost.Configure(company);
        company.RunInProcess();
        await company.StartAsync(stop);
        string secret = await company.EnrolAsync("car", "ana", stop);
        string ocpi = $"{Ports.ReserveAddress()}";
        await company.RunAsync(stop, "ocpi", "listen", "--address", ocpi);

        foreach ((int number, string server) in servers.Index())
        {
            await using ReverseProxy proxy =
                await ReverseProxy.StartAsync(server, company, network.NewFolder(), stop);
            using HttpClient greedy = proxy.Visitor($"127.0.{number + 1}.1");
            using HttpClient other = proxy.Visitor($"127.0.{number + 1}.2");
            await CheckOcpiAsync(other, stop);
            using ClientWebSocket peer = new();
            await peer.ConnectAsync(new Uri("wss://aratu.example/peer"), other, stop);
            await CheckStreamsAsync(greedy, other, stop);
            Assert.Equal(0, await LogInAsync(other, "car/ana", secret, stop));
            await StaffHost.CheckAsync(company, proxy, $"127.0.{number + 1}.3", stop);
        }
    }

    /// <summary>The OCPI listener needs a token, and the public feed does not.</summary>
    private static async Task CheckOcpiAsync(HttpClient visitor, CancellationToken stop)
    {
        foreach (string path in (string[])["versions", "2.3.0/sender/tariffs", "2.3.0/tariffs"])
        {
            using HttpResponseMessage response =
                await visitor.GetAsync(new Uri($"/ocpi/{path}", UriKind.Relative), stop);
            Assert.Equal(
                path != "2.3.0/tariffs", response.StatusCode == HttpStatusCode.Unauthorized);
        }
    }

    private static async Task CheckStreamsAsync(
        HttpClient greedy, HttpClient other, CancellationToken stop)
    {
        List<HttpResponseMessage> open = [];
        try
        {
            while (open.Count < PublicApiLimits.StreamsPerAddressMax)
            {
                open.Add(await OpenStreamAsync(greedy, stop));
                Assert.Equal(HttpStatusCode.OK, open[^1].StatusCode);
            }

            // A visitor cannot get another's share by writing the header itself.
            greedy.DefaultRequestHeaders.Add("X-Forwarded-For", "127.0.7.7");
            using HttpResponseMessage refused = await OpenStreamAsync(greedy, stop);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);

            using HttpResponseMessage stream = await OpenStreamAsync(other, stop);
            Assert.Equal(HttpStatusCode.OK, stream.StatusCode);
            using StreamReader reader = new(await stream.Content.ReadAsStreamAsync(stop));
            Assert.StartsWith("event:", await reader.ReadLineAsync(stop), StringComparison.Ordinal);
        }
        finally
        {
            open.ForEach(each => each.Dispose());
        }
    }

    /// <summary>Opens an event stream, and retries while the request rate is exceeded.</summary>
    private static Task<HttpResponseMessage> OpenStreamAsync(
        HttpClient visitor, CancellationToken stop) => Eventually.UntilAsync(
        () => visitor.GetAsync(s_events, HttpCompletionOption.ResponseHeadersRead, stop),
        seen => seen.StatusCode != HttpStatusCode.TooManyRequests,
        "an event stream");

    /// <summary>Sends an MQTT 5 CONNECT over a WebSocket, and returns the reason code.</summary>
    private static async Task<int> LogInAsync(
        HttpClient visitor, string device, string secret, CancellationToken stop)
    {
        using ClientWebSocket socket = new();
        socket.Options.AddSubProtocol("mqtt");
        await socket.ConnectAsync(new Uri("wss://aratu.example/mqtt"), visitor, stop);
        byte[] body = [.. Text("MQTT"), 5, 0xC2, 0, 60, 0, .. Text(device), .. Text(device),
            .. Text(secret)];
        byte[] length = body.Length < 128
            ? [(byte)body.Length]
            : [(byte)(0x80 | body.Length), (byte)(body.Length >> 7)];
        await socket.SendAsync(
            (byte[])[0x10, .. length, .. body], WebSocketMessageType.Binary, true, stop);
        byte[] reply = new byte[256];
        await socket.ReceiveAsync(reply, stop);
        Assert.Equal(0x20, reply[0]);
        return reply[3];

        static byte[] Text(string text) => [0, (byte)text.Length, .. Encoding.UTF8.GetBytes(text)];
    }
}
