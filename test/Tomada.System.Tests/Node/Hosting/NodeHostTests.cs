using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Hosting;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Xunit.Sdk;

namespace Tomada.Node.Tests.Hosting;

public sealed class NodeHostTests : IAsyncDisposable
{
    private readonly TestNetwork _network = new(founders: 1);

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact]
    public async Task A_node_that_is_told_to_stop_stops_and_lets_go_of_its_directory()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        await node.StopAsync();

        using NodeStore free = NodeStore.Open(node.Data);
        Assert.Null(NodeEndpoints.TryLoad(node.Data));
    }

    [Fact]
    public async Task A_node_that_is_stopped_before_it_starts_ends_without_an_error()
    {
        InProcessNode node = _network.Add();
        await NodeHost.RunAsync(node.Data, new CancellationToken(canceled: true));
        using NodeStore free = NodeStore.Open(node.Data);
        Assert.Null(NodeEndpoints.TryLoad(node.Data));
    }

    [Fact]
    public async Task A_failed_disk_is_reported_although_one_of_its_effects_was_seen_first()
    {
        InProcessNode node = _network.Add();

        StoreFailedException failed = await Assert.ThrowsAsync<StoreFailedException>(
            () => NodeHost.RunAsync(node.Data, false, TimeProvider.System, FailTwice, Stop));

        Assert.Contains("votes cannot be written", failed.Message, StringComparison.Ordinal);

        static void FailTwice(IServiceProvider services)
        {
            services.GetRequiredService<Supervisor>()
                .Watch(Task.FromException(new InvalidOperationException("an effect")));
            Database database = services.GetRequiredService<NodeStore>().Database;
            Assert.Throws<StoreFailedException>(
                () => database.WriteBeside("votes", () => throw new IOException("No space")));
        }
    }

    [Fact]
    public void A_failed_write_has_the_exit_code_of_a_disk_however_it_is_wrapped()
    {
        StoreFailedException write = new("cards.db cannot be written.");
        InvalidOperationException wrapped = new("Later.", new AggregateException(write));

        UserException? error = StartFailure.AsTemporary(wrapped, ".");

        Assert.Equal((ExitCodes.Disk, write.Message), (error?.ExitCode, error?.Message));
    }

    [Fact]
    public async Task A_locked_directory_is_reported_and_keeps_its_endpoints()
    {
        InProcessNode node = _network.Add();
        using NodeStore owner = NodeStore.Open(node.Data);
        NodeEndpoints endpoints = new("127.0.0.1:1", "127.0.0.1:2", null, null);
        endpoints.Save(node.Data);
        await Assert.ThrowsAsync<DataDirectoryException>(
            () => NodeHost.RunAsync(node.Data, Stop));
        Assert.Equal(endpoints, NodeEndpoints.TryLoad(node.Data));
    }

    [Theory]
    [InlineData("""["RF18"]""", HttpStatusCode.BadRequest)]
    [InlineData("\"RF18\"", HttpStatusCode.BadRequest)]
    [InlineData("[]", HttpStatusCode.OK)]
    [InlineData("null", HttpStatusCode.OK)]
    public async Task A_selection_outside_an_object_is_not_taken_for_all_payments(
        string body, HttpStatusCode status)
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        string token =
            await File.ReadAllTextAsync(Path.Combine(node.Data, ControlToken.FileName), Stop);
        using HttpClient control = new();
        control.DefaultRequestHeaders.Authorization = new("Bearer", token.Trim());
        Uri url = new($"http://{node.Addresses!.Control}/control/v1/bank/submissions");
        using StringContent content = new(body);
        using HttpResponseMessage response = await control.PostAsync(url, content, Stop);
        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public async Task An_operator_lets_devices_in_and_puts_them_out()
    {
        InProcessNode node = _network.Add();
        await node.StartAsync(Stop);
        using HttpClient control = new()
        {
            BaseAddress = new Uri($"http://{NodeEndpoints.TryLoad(node.Data)!.Control}"),
        };
        control.DefaultRequestHeaders.Authorization = new(
            "Bearer", ControlToken.LoadOrCreate(node.Data));
        Assert.Equal(HttpStatusCode.OK, await PostAsync(control, "", "car", "one"));
        Assert.Equal(HttpStatusCode.OK, await PostAsync(control, "/tokens", "station", "two"));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(control, "", "boat", "one"));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(control, "", "car", "One"));
        string listed = await control.GetStringAsync("/control/v1/devices", Stop);
        Assert.Contains(
            """{"kind":"car","id":"one","credential":"SECRET","until":null}""", listed,
            StringComparison.Ordinal);
        Assert.Contains(
            """{"kind":"station","id":"two","credential":"TOKEN","until":"2""", listed,
            StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await PostAsync(control, "/revoked", "car", "one"));
        Assert.Equal(HttpStatusCode.NotFound, await PostAsync(control, "/revoked", "car", "one"));
        Assert.DoesNotContain(
            "SECRET", await control.GetStringAsync("/control/v1/devices", Stop),
            StringComparison.Ordinal);
        await node.StopAsync();
    }

    [Theory]
    [InlineData("peer")]
    [InlineData("control")]
    [InlineData("mqtt")]
    [InlineData("http")]
    public async Task An_address_that_is_in_use_is_refused_by_the_name_of_its_setting(string which)
    {
        using Socket taken = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        taken.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        taken.Listen();
        IPEndPoint used = (IPEndPoint)taken.LocalEndPoint!;
        InProcessNode node = _network.Add(config => which switch
        {
            "peer" => config with { Peer = new(used) },
            "control" => config with { Control = new(used) },
            "mqtt" => config with { Mqtt = new(MqttMode.Embedded, used) },
            _ => config with { Http = new(used) },
        });
        DataDirectoryException refused = await Assert.ThrowsAsync<DataDirectoryException>(
            () => NodeHost.RunAsync(node.Data, Stop)
                .WaitAsync(TimeSpan.FromMinutes(2), Stop));
        Assert.StartsWith(which, refused.Message, StringComparison.Ordinal);
        Assert.Contains("in use", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wait_for_a_network_fails_with_the_error_of_a_node_that_exits()
    {
        await using TestNetwork network = new(founders: 2);
        network.Add();
        ProcessNode broken = network.Own(new ProcessNode(network.CreateData()));
        File.Delete(Path.Combine(broken.Data, NodeConfig.FileName));

        FailException failure =
            await Assert.ThrowsAsync<FailException>(() => network.StartAsync(Stop));
        Assert.Contains("Exit code 3", failure.Message, StringComparison.Ordinal);
        Assert.Contains(NodeConfig.FileName, failure.Message, StringComparison.Ordinal);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private static async Task<HttpStatusCode> PostAsync(
        HttpClient control, string path, string kind, string id)
    {
        using StringContent json = new(
            $$"""{"kind":"{{kind}}","id":"{{id}}"}""", System.Text.Encoding.UTF8,
            "application/json");
        using HttpResponseMessage response = await control.PostAsync(
            new Uri($"/control/v1/devices{path}", UriKind.Relative), json, Stop);
        return response.StatusCode;
    }
}
