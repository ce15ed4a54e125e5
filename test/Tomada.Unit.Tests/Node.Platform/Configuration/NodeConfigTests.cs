using System.Collections.Immutable;
using System.Text;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Node.Platform.Tests.Configuration;

public sealed class NodeConfigTests
{
    private static NodeConfig Example => SampleConfig.Example;

    [Theory]
    [InlineData("peer.example.org:8443", "peer.example.org", 8443)]
    [InlineData("192.0.2.7:1", "192.0.2.7", 1)]
    [InlineData("[2001:db8::7]:65535", "2001:db8::7", 65535)]
    public void A_host_and_port_is_read_and_written_alike(string text, string host, int port)
    {
        HostPort read = HostPort.Parse(text);
        Assert.Equal(new HostPort(host, port), read);
        Assert.Equal(text, read.ToString());
    }

    [Theory]
    [InlineData("127.0.0.1", true)]
    [InlineData("10.0.0.0/24", true)]
    [InlineData("::1", true)]
    [InlineData("2001:db8::/64", true)]
    [InlineData("0.0.0.0/0", false)]
    [InlineData("::/0", false)]
    [InlineData("10.0.0.7/24", false)]
    [InlineData("127.1", false)]
    [InlineData("proxy.example", false)]
    public void A_trusted_proxy_is_an_address_or_range_but_not_everyone(string text, bool isValid)
    {
        if (!isValid)
        {
            Assert.Throws<FormatException>(() => AddressCodec.ParseRange(text));
            return;
        }

        byte[] json = AddressCodec.Range.EncodeJson(AddressCodec.ParseRange(text));
        Assert.Equal($"\"{text}\"", Encoding.UTF8.GetString(json));
    }

    [Theory]
    [InlineData("0.0.0.0:8085", "127.0.0.1:8085")]
    [InlineData("[::]:8085", "[::1]:8085")]
    [InlineData("192.0.2.7:8085", "192.0.2.7:8085")]
    public void Commands_reach_a_node_that_listens_on_every_address(string bound, string dialed)
    {
        using TempDirectory folder = new();
        new Api.NodeEndpoints(bound, bound, bound, bound).Save(folder.Path);
        Assert.Equal(
            new Api.NodeEndpoints(bound, dialed, dialed, dialed),
            Api.NodeEndpoints.TryLoad(folder.Path));
    }

    [Fact]
    public void A_node_without_multicast_has_seeds_and_is_saved_with_them()
    {
        NodeConfig seeded = Example with
        {
            Multicast = null,
            Seeds = [HostPort.Parse("b.example.org:1"), HostPort.Parse("192.0.2.7:2")],
        };
        byte[] json = NodeConfig.Codec.EncodeJson(seeded);
        Assert.True(NodeConfig.TryParse(json, out NodeConfig? read, out string? why), why);
        Assert.Null(read.Multicast);
        Assert.Equal(seeded.Seeds.Value.AsEnumerable(), read.Seeds!.Value);
    }

    [Fact]
    public void Devices_find_the_broker_by_its_own_names_and_by_the_one_for_other_companies()
    {
        Assert.Equal(["alfa.example.org"], Example.DeviceNames);
        NodeConfig named = Example with
        {
            Mqtt = Example.Mqtt with { Names = ["mqtt.example.org", "192.0.2.7"] },
        };
        byte[] json = NodeConfig.Codec.EncodeJson(named);
        Assert.True(NodeConfig.TryParse(json, out NodeConfig? read, out string? why), why);
        Assert.Equal(["mqtt.example.org", "192.0.2.7", "alfa.example.org"], read.DeviceNames);
    }

    [Fact]
    public void A_broker_elsewhere_is_named_with_who_the_node_is_there()
    {
        using TempDirectory directory = new();
        NodeConfig distant = Example with
        {
            Mqtt = new MqttConfig(MqttMode.External, null, External: new ExternalMqttConfig(
                HostPort.Parse("mqtt.example.org:8883"), "node", "node.password", "ca.pem",
                Workers: 4)),
        };
        byte[] json = NodeConfig.Codec.EncodeJson(distant);
        Assert.True(NodeConfig.TryParse(json, out NodeConfig? read, out string? why), why);
        Assert.Equal(distant, read);
        Assert.Throws<DataDirectoryException>(() => read.Mqtt.External!.Read(directory.Path));
        File.WriteAllText(Path.Combine(directory.Path, "node.password"), "secret\n");
        File.WriteAllText(Path.Combine(directory.Path, "ca.pem"), "authority");
        ExternalBrokerOptions options = read.Mqtt.External!.Read(directory.Path);
        Assert.Equal(
            ("secret", "authority", 4),
            (options.Password, options.AuthorityPem, options.Workers));

        // Who does not know the password cannot name the group, and so cannot join it.
        File.WriteAllText(Path.Combine(directory.Path, "node.password"), "another");
        Assert.NotEqual(options.Group, read.Mqtt.External!.Read(directory.Path).Group);
        Assert.DoesNotContain("secret", options.Group, StringComparison.Ordinal);
    }

    [Fact]
    public void A_saved_configuration_is_read_back_and_is_for_its_owner_alone()
    {
        using TempDirectory directory = new();
        Example.Save(directory.Path);

        Assert.True(NodeConfig.TryLoad(directory.Path, out NodeConfig? read, out string? why), why);
        Assert.Equal(Example, read);
        Assert.Equal(
            AtomicFile.OwnerOnly,
            File.GetUnixFileMode(System.IO.Path.Combine(directory.Path, NodeConfig.FileName)));
    }

    [Theory]
    [InlineData("\"company\":\"br-abc\"", "\"company\":\"BR-ABC\"", "company", "two lower-case")]
    [InlineData("\"founders\":3", "\"founders\":0", "network.founders", "1 to 100")]
    [InlineData(
        "\"founders\":3", "\"founders\":3,\"colour\":1", "network",
        "unknown field 'colour'")]
    [InlineData("\"founders\":3", "\"founders\":3,\"founders\":4", "JSON", "founders")]
    [InlineData("\"founders\":3,", "", "network.founders: is missing", "1 to 100")]
    [InlineData("\"code\":\"dend\\u00EA-e-coco\",", "", "network", "codeHash")]
    [InlineData(
        "\"code\":\"dend\\u00EA-e-coco\"", "\"code\":\"short\"", "network.code",
        "8 to 200")]
    [InlineData(
        "\"code\":\"dend\\u00EA-e-coco\"",
        "\"codeHash\":\"fead1afaf9563a00b1fc079327e3d8a4b51ba4576614795fcebedb7465a62ee0\"",
        "network.codeHash", "--hide-code")]
    [InlineData("239.255.84.68", "10.0.0.1", "multicast.group", "224.0.0.0")]
    [InlineData("\"port\":8468", "\"port\":0", "multicast.port", "1 to 65535")]
    [InlineData("[::1]:8080", "127.0.0.1", "http.listen", "IP:port")]
    [InlineData("[::1]:8080", "::1", "http.listen", "IP:port")]
    [InlineData("[::1]:8080", "[0::1]:8080", "http.listen", "shortest form")]
    [InlineData("[::1]:8080", "127.0.0.1:08080", "http.listen", "shortest form")]
    [InlineData("[::1]:8080", "127.1:8080", "http.listen", "shortest form")]
    [InlineData("239.255.84.68", "239.255.84.068", "multicast.group", "224.0.0.0")]
    [InlineData("alfa.example.org:8443", "alfa.example.org:08443", "advertise", "host:port")]
    [InlineData("alfa.example.org:8443", "alfa.example.org", "advertise", "host:port")]
    [InlineData("alfa.example.org:8443", "alfa.example.org:0", "advertise", "host:port")]
    [InlineData("alfa.example.org:8443", "::1:8443", "advertise", "host:port")]
    [InlineData("alfa.example.org:8443", "a b:8443", "advertise", "host:port")]
    [InlineData("\"400d\"", "\"6d\"", "keepBlocksFor", "7d to 36500d")]
    [InlineData("\"400d\"", "\"400\"", "keepBlocksFor", "as 400d")]
    [InlineData("\"400d\"", "\"0400d\"", "keepBlocksFor", "as 400d")]
    [InlineData("\"400d\"", "\"d\"", "keepBlocksFor", "")]
    [InlineData("\"embedded\"", "\"distant\"", "mqtt.mode", "embedded")]
    [InlineData("\"embedded\"", "\"external\"", "mqtt", "external")]
    [InlineData(
        "\"mode\":\"embedded\",", "\"mode\":\"embedded\",\"external\":{},", "mqtt.external",
        "address")]
    [InlineData(
        "\"mode\":\"embedded\",", "\"mode\":\"embedded\",\"names\":[\"a b\"],", "mqtt.names",
        "DNS names")]
    [InlineData("{\"company\"", "{,\"company\"", "JSON", "")]
    public void A_wrong_field_is_refused_by_name_with_what_is_allowed(
        string good, string bad, string field, string allowed)
    {
        string json = Encoding.UTF8.GetString(NodeConfig.Codec.EncodeJson(Example));
        Assert.Contains(good, json, StringComparison.Ordinal);

        bool read = NodeConfig.TryParse(
            Encoding.UTF8.GetBytes(
                json.Replace(good, bad, StringComparison.Ordinal)), out _, out string? why);

        Assert.False(read);
        Assert.Contains(field, why, StringComparison.Ordinal);
        Assert.Contains(allowed, why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_file_is_named_and_so_is_the_command_that_writes_it()
    {
        using TempDirectory directory = new();
        Assert.False(NodeConfig.TryLoad(directory.Path, out _, out string? why));
        Assert.Contains("tomada.json", why, StringComparison.Ordinal);
        Assert.Contains("tomada init", why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_of_founders_names_as_many_as_there_are()
    {
        PublicKey[] keys =
            [.. Enumerable.Range(1, 3).Select(i => new PublicKey(Digest.Of([(byte)i])))];
        Assert.True(Read([.. keys], out string? why), why);
        Assert.False(Read([keys[0], keys[1], keys[1]], out why));
        Assert.Contains("founderKeys", why, StringComparison.Ordinal);

        static bool Read(ImmutableArray<PublicKey> founders, out string? why) =>
            NodeConfig.TryParse(
                NodeConfig.Codec.EncodeJson(
                    Example with { Network = Example.Network with { FounderKeys = founders } }),
                out _,
                out why);
    }

    [Fact]
    public void A_code_and_its_hash_name_the_same_network()
    {
        NetworkConfig byCode = Example.Network;
        NetworkConfig byHash = byCode with
        {
            Code = null,
            CodeHash = new InvitationHash(byCode.InvitationKey),
        };
        Assert.Equal(byCode.InvitationKey, byHash.InvitationKey);
        Assert.NotEqual(byCode.InvitationKey, (byCode with { Code = "other-code" }).InvitationKey);
        Assert.NotEqual(byCode.InvitationKey, (byCode with { Name = "other" }).InvitationKey);
    }
}
