using System.Net;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Devices.Broker;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests.Broker;

/// <summary>Which listener and which client IDs the node uses at an external broker.</summary>
public sealed class ExternalBrokerSetupTests : IDisposable
{
    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");

    private readonly TempDirectory _data = new();

    public void Dispose() => _data.Dispose();

    [Theory]
    [InlineData("127.0.0.1:1884", null, "127.0.0.1:8883", true)]
    [InlineData("localhost:1884", "0.0.0.0:1883", "127.0.0.1:1883", false)]
    [InlineData("192.0.2.7:1884", "0.0.0.0:1883", "192.0.2.7:8883", true)]
    [InlineData("broker.example:1884", null, null, false)]
    [InlineData("127.0.0.1:2000", null, null, false)]
    public void Devices_use_a_generated_listener_that_keeps_their_secrets_off_the_network(
        string node, string? plain, string? expected, bool hasTls)
    {
        MosquittoListeners listeners = new(
            IPEndPoint.Parse("0.0.0.0:1884"), IPEndPoint.Parse("0.0.0.0:8883"),
            IPEndPoint.Parse("0.0.0.0:8884"), plain is null ? null : IPEndPoint.Parse(plain),
            WebSocket: IPEndPoint.Parse("127.0.0.1:9001"));
        MosquittoConf.Write(s_company, _data.Path, listeners, [], TimeProvider.System);
        ExternalMqttConfig external = new(HostPort.Parse(node), "node", "broker/node.password");
        DeviceListener? found = Find(external);
        Assert.Equal(expected, found?.Address.ToString());
        Assert.Equal(hasTls, found?.AuthorityFile is not null);

        IPEndPoint named = IPEndPoint.Parse("127.0.0.1:7");
        Assert.Equal(new DeviceListener(named, null), Find(external with { Devices = named }));
    }

    [Theory]
    [InlineData("broker.example:8883", null, null, true)]
    [InlineData("broker.example:8883", null, false, true)]
    [InlineData("192.0.2.7:1883", null, null, true)]
    [InlineData("[2001:db8::7]:1883", null, null, true)]
    [InlineData("localhost.example:1883", null, null, true)]
    [InlineData("127.0.0.1:8883", "file", null, true)]
    [InlineData("broker.example:8883", "file", true, true)]
    [InlineData("broker.example:1883", null, true, false)]
    [InlineData("localhost:1883", null, null, false)]
    [InlineData("127.0.0.1:1883", null, null, false)]
    [InlineData("[::1]:1883", null, null, false)]
    public void The_node_uses_TLS_unless_the_broker_is_local_or_the_operator_declines(
        string address, string? authority, bool? isDeclined, bool usesTls)
    {
        File.WriteAllText(Path.Combine(_data.Path, "file"), "text");
        ExternalMqttConfig external =
            new(HostPort.Parse(address), "node", "file", authority, AllowUnencrypted: isDeclined);
        Assert.Equal(
            usesTls,
            BrokerWorker.OptionsFor(external.Read(_data.Path), "worker").Build()
                .ChannelOptions.TlsOptions?.UseTls == true);
    }

    [Fact]
    public void The_secrets_of_devices_cross_a_network_unencrypted_only_if_the_operator_allows_it()
    {
        File.WriteAllText(Path.Combine(_data.Path, "file"), "text");
        ExternalMqttConfig external = new(
            HostPort.Parse("192.0.2.7:8885"), "node", "file", "file",
            Devices: IPEndPoint.Parse("192.0.2.7:1883"));
        Assert.Contains(
            "devicesAuthority",
            Assert.Throws<DataDirectoryException>(() => external.Read(_data.Path)).Message,
            StringComparison.Ordinal);
        (external with { DevicesAuthority = "file" }).Read(_data.Path);
        (external with { AllowUnencrypted = true }).Read(_data.Path);
        (external with { Devices = IPEndPoint.Parse("127.0.0.1:1883") }).Read(_data.Path);
    }

    [Fact]
    public void Client_IDs_hide_the_group_unless_sessions_of_version_1_1_still_use_it()
    {
        string fresh = Path.Combine(_data.Path, "fresh");
        string first = WorkerIds.PrefixOf(s_company, "secret", fresh);
        Assert.DoesNotContain("secret", first, StringComparison.Ordinal);
        File.WriteAllText(Path.Combine(fresh, MosquittoFiles.Certificates), "");
        Assert.Equal(first, WorkerIds.PrefixOf(s_company, "secret", fresh));

        File.WriteAllText(Path.Combine(_data.Path, MosquittoFiles.Certificates), "");
        Assert.Equal("tomada-br-aaa-secret", WorkerIds.PrefixOf(s_company, "secret", _data.Path));
        Assert.DoesNotContain(
            "other", WorkerIds.PrefixOf(s_company, "other", _data.Path), StringComparison.Ordinal);
    }

    private DeviceListener? Find(ExternalMqttConfig external) => DeviceListener.Find(
        _data.Path, new MqttConfig(MqttMode.External, null, External: external));
}
