using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using MQTTnet.Protocol;
using MQTTnet.Server;
using Tomada.Devices;
using Tomada.Node.Configuration;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests;

/// <summary>A node's connection to a broker that does not do as it should.</summary>
public sealed class BrokerWorkerTests
{
    private static readonly TimeSpan s_watchdog = Eventually.Timeout;

    [Fact]
    public async Task Without_an_authority_a_self_signed_broker_gets_no_password()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new("CN=127.0.0.1", key, HashAlgorithmName.SHA256);
        SubjectAlternativeNameBuilder names = new();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        using X509Certificate2 certificate =
            request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        using TcpListener broker = new(IPAddress.Loopback, 0);
        broker.Start();
        await using BrokerWorker worker =
            Worker((IPEndPoint)broker.LocalEndpoint, TimeProvider.System, usesTls: true);
        worker.Start();

        using TcpClient node = await broker.AcceptTcpClientAsync(stop);
        byte[] first = new byte[1];
        await node.Client.ReceiveAsync(first, SocketFlags.Peek, stop);
        const byte TlsHandshake = 22;
        Assert.Equal(TlsHandshake, first[0]);
        await using SslStream tls = new(node.GetStream());
        int received = 0;
        try
        {
            await tls.AuthenticateAsServerAsync(new() { ServerCertificate = certificate }, stop);
            received = await tls.ReadAsync(first, stop);
        }
        catch (Exception ended) when (ended is IOException or AuthenticationException)
        {
            // The node may end the connection during the handshake or after it.
        }

        Assert.Equal(0, received);
    }

    [Fact]
    public async Task A_refused_subscription_is_tried_again_until_the_broker_allows_it()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        MqttServerOptions options = OnLoopback();
        using MqttServer broker = new MqttServerFactory().CreateMqttServer(options);
        int asked = 0;
        broker.InterceptingSubscriptionAsync += args =>
        {
            asked++;
            args.Response.ReasonCode = asked <= 2
                ? MqttSubscribeReasonCode.NotAuthorized
                : MqttSubscribeReasonCode.GrantedQoS1;
            return Task.CompletedTask;
        };
        await broker.StartAsync();
        IPEndPoint address = new(IPAddress.Loopback, options.DefaultEndpointOptions.Port);
        await using (BrokerWorker worker = Worker(address, TimeProvider.System))
        {
            worker.Start();
            await worker.Connected.WaitAsync(s_watchdog, stop);
            Assert.Equal(3, asked);
        }

        await broker.StopAsync();
    }

    [Fact]
    public async Task More_announcements_than_the_queue_holds_all_arrive_and_delay_no_reply()
    {
        const int Devices = BrokerLimits.InboxMax + 1;
        MqttServerOptions options = OnLoopback();
        using MqttServer broker = new MqttServerFactory().CreateMqttServer(options);
        ConcurrentQueue<string> topics = [];
        broker.InterceptingPublishAsync += args =>
        {
            topics.Enqueue(args.ApplicationMessage.Topic);
            return Task.CompletedTask;
        };
        await broker.StartAsync();
        IPEndPoint address = new(IPAddress.Loopback, options.DefaultEndpointOptions.Port);
        await using (BrokerWorker worker = Worker(address, TimeProvider.System))
        {
            worker.PublishAll(
                Enumerable.Range(0, Devices).Select(i => new Outgoing($"node/{i}", [1], false)));
            Assert.True(worker.TryPublish(new Outgoing("reply", [1], false)));
            worker.Start();
            await Eventually.UntilAsync(() => topics.Contains($"node/{Devices - 1}"));
        }

        Assert.Equal(Devices + 1, topics.Distinct().Count());
        Assert.Equal(BrokerLimits.BacklogQueuedMax, topics.Distinct().ToList().IndexOf("reply"));
        await broker.StopAsync();
    }

    [Fact]
    public async Task A_broker_that_takes_a_connection_and_says_nothing_is_given_up()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using TcpListener silent = new(IPAddress.Loopback, 0);
        silent.Start();
        FakeTimeProvider wall = new();
        await using BrokerWorker worker = Worker((IPEndPoint)silent.LocalEndpoint, wall);
        worker.Start();
        using TcpClient first = await silent.AcceptTcpClientAsync(stop);

        // Its end is the worker's doing: this side never closes it.
        wall.Advance(BrokerLimits.CommunicationTimeout);
        await EndOfAsync(first).WaitAsync(s_watchdog, stop);
    }

    [Fact]
    public async Task A_device_gives_such_a_broker_up_too()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using TcpListener silent = new(IPAddress.Loopback, 0);
        silent.Start();
        string folder = Directory.CreateTempSubdirectory("tomada-").FullName;
        FakeTimeProvider wall = new();
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        await using DeviceLink link = new(new LinkOptions
        {
            Address = BrokerWorld.Car,
            Secret = "secret",
            Broker = (IPEndPoint)silent.LocalEndpoint,
            Folder = folder,
            Wall = wall,
        });
        Task running = link.RunAsync(over.Token);
        using TcpClient first = await silent.AcceptTcpClientAsync(stop);
        wall.Advance(ClientLimits.MqttTimeout);
        await EndOfAsync(first).WaitAsync(s_watchdog, stop);
        await over.CancelAsync();
        await running.WaitAsync(s_watchdog, stop);
        Directory.Delete(folder, recursive: true);
    }

    private static MqttServerOptions OnLoopback() => new MqttServerOptionsBuilder()
        .WithDefaultEndpoint()
        .WithDefaultEndpointBoundIPAddress(IPAddress.Loopback)
        .WithDefaultEndpointBoundIPV6Address(IPAddress.None)
        .WithDefaultEndpointPort(0)
        .Build();

    /// <summary>The other side ends it in either way.</summary>
    private static async Task EndOfAsync(TcpClient connection)
    {
        try
        {
            await connection.GetStream().CopyToAsync(
                Stream.Null, TestContext.Current.CancellationToken);
        }
        catch (IOException)
        {
            // It was reset.
        }
    }

    private static BrokerWorker Worker(
        IPEndPoint address, TimeProvider wall, bool usesTls = false) => new(
        new ExternalBrokerOptions
        {
            Address = HostPort.Parse(address.ToString()),
            UsesTls = usesTls,
            User = "node",
            Password = "secret",
            Group = "test",
        },
        "worker", "tomada/#",
        new Intake(null!, null!, Channel.CreateUnbounded<Received>(), new()), // No message arrives.
        wall, NullLogger.Instance);
}
