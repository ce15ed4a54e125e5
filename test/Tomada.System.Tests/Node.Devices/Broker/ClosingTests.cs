using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using MQTTnet.AspNetCore;
using MQTTnet.Protocol;
using MQTTnet.Server;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests.Broker;

/// <summary>What the broker wrote before it closed a connection still reaches the client.</summary>
public sealed class ClosingTests
{
    private const byte Disconnect = 0xe0;
    private static readonly byte[] s_connect =
        [0x10, 14, 0, 4, .. "MQTT"u8, 5, 2, 0, 0, 0, 0, 1, (byte)'a'];

    private static readonly byte[] s_ping = [0xc0, 0];
    private static readonly byte[] s_pingResponse = [0xd0, 0];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_reason_arrives_although_the_socket_sends_after_the_library_has_ended()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        await using WebApplication host = BrokerHost.Build(
            new(new IPEndPoint(IPAddress.Loopback, 0)), world.Registry, TimeProvider.System);
        await host.StartAsync(Stop);

        Pipe up = new();
        Pipe down = new();
        await using DefaultConnectionContext connection =
            new() { Transport = new Transport(up.Reader, down.Writer) };
        ConnectionBuilder builder = new(host.Services);
        builder.UseMqttGuard(TimeProvider.System);
        builder.Run(host.Services.GetRequiredService<MqttConnectionHandler>().OnConnectedAsync);
        await up.Writer.WriteAsync((byte[])[.. s_connect, .. s_ping], Stop);
        Task served = builder.Build()(connection);
        while (!(await ReadAsync(down.Reader)).AsSpan().EndsWith(s_pingResponse))
        {
            // The CONNACK comes first.
        }

        await host.Services.GetRequiredService<MqttServer>().DisconnectClientAsync(
            "a", new MqttServerClientDisconnectOptions
            {
                ReasonCode = MqttDisconnectReasonCode.NotAuthorized,
            });
        await served.WaitAsync(Stop);

        byte[] last = await ReadAsync(down.Reader);
        Assert.Equal(
            (Disconnect, MqttDisconnectReasonCode.NotAuthorized),
            (last[0], (MqttDisconnectReasonCode)last[2]));
    }

    private static async Task<byte[]> ReadAsync(PipeReader reader)
    {
        ReadResult result = await reader.ReadAsync(Stop);
        byte[] bytes = result.Buffer.ToArray();
        reader.AdvanceTo(result.Buffer.End);
        return bytes;
    }

    private sealed record Transport(PipeReader Input, PipeWriter Output) : IDuplexPipe;
}
