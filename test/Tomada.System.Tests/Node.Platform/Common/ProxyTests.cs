using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Tomada.Api;
using Tomada.Common;

namespace Tomada.Node.Platform.Tests.Common;

/// <summary>The machine's proxy gets no request for loopback or for the control API.</summary>
public sealed class ProxyTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-proxy-").FullName;
    private readonly TcpListener _proxy = Listen(IPAddress.Loopback);

    public void Dispose()
    {
        _proxy.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData("http://127.0.0.1:8080/", true)]
    [InlineData("https://127.8.9.10/", true)]
    [InlineData("ws://[::1]:8080/", true)]
    [InlineData("http://[::ffff:127.0.0.1]/", true)]
    [InlineData("http://LOCALHOST/", true)]
    [InlineData("http://aratu.localhost./", true)]
    [InlineData("http://exempt.example/", true)]
    [InlineData("http://localhost.example/", false)]
    [InlineData("http://notlocalhost/", false)]
    [InlineData("https://192.0.2.1/", false)]
    public void Only_loopback_is_added_to_the_exceptions(string url, bool isDirect)
    {
        Uri proxy = new("http://proxy.example:3128");
        NetworkCredential user = new("ana", "secret");
        LoopbackBypass bypass = new(new WebProxy(proxy, false, ["exempt"], user));

        Assert.Equal(isDirect, bypass.IsBypassed(new Uri(url)));
        Assert.Equal(isDirect, bypass.GetProxy(new Uri(url)) != proxy);
        Assert.Same(user, bypass.Credentials);
    }

    [Fact]
    public void The_tests_themselves_use_no_proxy() =>
        Assert.True(HttpClient.DefaultProxy is WebProxy { Address: null } or LoopbackBypass);

    [Fact(Timeout = Waiting.TestMs)]
    public async Task The_control_API_is_reached_directly_at_any_address()
    {
        using TcpListener node = Listen(OwnAddress());
        new NodeEndpoints(null, $"{node.LocalEndpoint}", null, null).Save(_folder);
        await using OutsideProcess command = Start(["network", "status", "--data", _folder]);

        await AssertDirectAsync(node, TestContext.Current.CancellationToken);
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_follower_reaches_its_source_and_its_OTLP_receiver_on_loopback_directly()
    {
        using TcpListener source = Listen(IPAddress.Loopback);
        using TcpListener receiver = Listen(IPAddress.Loopback);
        await using OutsideProcess follower = Start(
            [
                "node", "--data", _folder, "--follow", $"http://{source.LocalEndpoint}",
                "--listen", "127.0.0.1:0",
            ],
            ("OTEL_EXPORTER_OTLP_ENDPOINT", $"http://{receiver.LocalEndpoint}"),
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"));

        await AssertDirectAsync(source, TestContext.Current.CancellationToken);
        await AssertDirectAsync(receiver, TestContext.Current.CancellationToken);
    }

    private static TcpListener Listen(IPAddress address)
    {
        TcpListener listener = new(address, 0);
        listener.Start();
        return listener;
    }

    /// <summary>Returns an address of this machine, and loopback only if it has no other.</summary>
    private static IPAddress OwnAddress() => NetworkInterface.GetAllNetworkInterfaces()
        .Where(each => each.OperationalStatus == OperationalStatus.Up)
        .SelectMany(each => each.GetIPProperties().UnicastAddresses).Select(each => each.Address)
        .FirstOrDefault(
            each => each.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(each),
            IPAddress.Loopback);

    private OutsideProcess Start(string[] arguments, params (string, string)[] more) =>
        OutsideProcess.Start(
            OutsideProcess.Today,
            arguments,
            [
                ("http_proxy", $"http://{_proxy.LocalEndpoint}"),
                ("no_proxy", "localhost,127.0.0.0/8,::1"),
                .. more,
            ]);

    private async Task AssertDirectAsync(TcpListener server, CancellationToken stop)
    {
        await Eventually.UntilAsync(() => server.Pending() || _proxy.Pending());
        stop.ThrowIfCancellationRequested();
        Assert.False(_proxy.Pending(), "The proxy received a request.");
    }
}
