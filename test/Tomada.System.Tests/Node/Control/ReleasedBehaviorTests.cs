using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Tomada.Api;
using Tomada.Api.Control;

namespace Tomada.Node.Tests.Control;

/// <summary>The control API and its client behave as in earlier releases.</summary>
public sealed class ReleasedBehaviorTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"code":1}""")]
    public async Task A_sign_in_without_a_code_is_unauthorized(string body)
    {
        await using StaffNode node = await StaffNode.StartAsync();
        Assert.Equal(HttpStatusCode.Unauthorized, await node.StatusAsync(
            HttpMethod.Post, "/control/v1/sign-in", JsonNode.Parse(body)!.AsObject()));
    }

    [Fact]
    public async Task A_node_without_a_network_is_unavailable_whatever_the_body_is()
    {
        await using StaffNode node = await StaffNode.StartAsync();
        foreach (string path in (string[])
            [
                "devices", "devices/tokens", "devices/revoked", "devices/erased", "no-shows",
                "prices/estimate", "transactions", "network/join", "network/abandon",
                "network/suspend",
            ])
        {
            HttpStatusCode status = await node.StatusAsync(
                HttpMethod.Post, $"/control/v1/{path}", [],
                request => request.Headers.Authorization = new("Bearer", StaffNode.Token));
            Assert.True(status == HttpStatusCode.ServiceUnavailable, $"{path}: {status}");
        }
    }

    [Fact]
    public async Task The_money_of_an_older_node_is_passed_on_unchanged()
    {
        const string Sent = """{"period":1,"from":"2026-12-26T12:00:00.000Z","positions":[]}""";
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        await using WebApplication older = builder.Build();
        older.Urls.Add("http://127.0.0.1:0");
        older.MapGet("/control/v1/money", () => TypedResults.Text(Sent, "application/json"));
        await older.StartAsync(Stop);
        string data = Directory.CreateTempSubdirectory("tomada-test-").FullName;
        new NodeEndpoints(null, new Uri(older.Urls.First()).Authority, null, null).Save(data);
        using ControlClient client = ControlClient.Open(data);
        Directory.Delete(data, recursive: true);

        (MoneyOverviewAnswer money, JsonElement json) = await client.MoneyWithJsonAsync(Stop);
        Assert.Equal(1, money.Period);
        Assert.Equal(Sent, JsonSerializer.Serialize(json, ControlJson.Default.JsonElement));
    }
}
