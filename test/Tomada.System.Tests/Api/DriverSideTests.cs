using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using MQTTnet;
using Tomada.DeviceApi;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.PublicApi;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Api.Tests;

/// <summary>What the public listener has for the driver's page.</summary>
[Collection(nameof(SharedCompany))]
public sealed class DriverSideTests(OneCompany company)
{
    private static readonly IPEndPoint s_free = new(IPAddress.Loopback, 0);

    private readonly ErrorLog _log = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_unexpected_exception_is_logged_once(bool hasStarted)
    {
        await using PublicApiHost host = await StartAsync(routes => routes.MapGet(
            "/drive/api/failing",
            async context =>
            {
                await (hasStarted ? context.Response.WriteAsync("half") : Task.CompletedTask);
                throw new InvalidOperationException("planted");
            }));
        using HttpClient http = new();
        Uri url = new($"http://{host.Endpoint}/drive/api/failing");
        if (hasStarted)
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(url, Stop));
        }
        else
        {
            using HttpResponseMessage response = await http.GetAsync(url, Stop);
            Assert.Equal(
                (HttpStatusCode.InternalServerError, "application/problem+json"),
                (response.StatusCode, response.Content.Headers.ContentType?.MediaType));
        }

        Assert.Matches("failed at /drive/api/failing .*planted", Assert.Single(_log.Errors));
    }

    [Theory]
    [InlineData("name=reci", "Recife")]
    [InlineData("name=SAO", "São Miguel dos Campos", "São Sebastião do Passé")]
    [InlineData("name=sebasti%C3%A3o", "São Sebastião do Passé")]
    [InlineData("name=xyz")]
    [InlineData("id=recife,nowhere,salvador", "Recife", "Salvador")]
    public async Task Places_are_found_by_any_word_of_their_name_or_by_id(
        string query, params string[] names)
    {
        await using PublicApiHost host = await StartAsync(_ => { });
        using HttpClient client = new();
        using JsonDocument found = JsonDocument.Parse(await client.GetStringAsync(
            new Uri($"http://{host.Endpoint}/v1/places?{query}"), Stop));
        Assert.Equal(names, found.RootElement.GetProperty("items").EnumerateArray()
            .Select(each => each.GetProperty("name").GetString()!));
    }

    [Theory]
    [InlineData("")]
    [InlineData("?name=a&id=b")]
    [InlineData("?name=")]
    [InlineData("?id=UPPER")]
    public async Task A_question_for_no_place_is_refused(string query)
    {
        await using PublicApiHost host = await StartAsync(_ => { });
        using HttpClient client = new();
        using HttpResponseMessage answer = await client.GetAsync(
            new Uri($"http://{host.Endpoint}/v1/places{query}"), Stop);
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    [Fact]
    public async Task A_car_signs_in_on_the_public_listener_with_its_secret_alone()
    {
        string folder = Directory.CreateTempSubdirectory("tomada-test-").FullName;
        using (NodeStore store = NodeStore.Open(folder, DeviceStore.Extension))
        {
            DeviceStore devices = new(store);
            using DeviceRegistry registry =
                new(OneCompany.Company, devices, folder, TimeProvider.System);
            await using DeviceLog log = new(devices);
            NodeBody node = new(true, 1, new Timestamp(0), 1, [1], Digest.Zero);
            await using EmbeddedBroker broker = await EmbeddedBroker.StartAsync(
                new BrokerListeners(s_free), registry, log, () => node, TimeProvider.System, Stop);
            await using PublicApiHost host = await StartAsync(broker.ServeOn);
            string secret = registry.Enroll(DeviceKind.Car, "ana");

            Assert.Equal(
                MqttClientConnectResultCode.BadUserNameOrPassword, await SignInAsync(host, "no"));
            Assert.Equal(MqttClientConnectResultCode.Success, await SignInAsync(host, secret));
        }

        Directory.Delete(folder, recursive: true);
    }

    private static async Task<MqttClientConnectResultCode> SignInAsync(
        PublicApiHost host, string secret)
    {
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        MqttClientConnectResult answer = await client.ConnectAsync(
            new MqttClientOptionsBuilder()
                .WithProtocolVersion(MQTTnet.Formatter.MqttProtocolVersion.V500)
                .WithWebSocketServer(web => web.WithUri($"ws://{host.Endpoint}/mqtt"))
                .WithClientId("car/ana")
                .WithCredentials("car/ana", secret)
                .Build(),
            Stop);
        return answer.ResultCode;
    }

    private Task<PublicApiHost> StartAsync(Action<IEndpointRouteBuilder> mapBroker) =>
        PublicApiHost.StartAsync(
            s_free, company.Desk, company.Store, company.Log, company.Metrics, company.Wall,
            _log, drivers: new DriverSide(new(RegionData.BuildRoads()), mapBroker), stop: Stop);
}
