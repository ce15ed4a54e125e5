using System.Net;
using Tomada.Node.Control.Http;

namespace Tomada.Node.Tests.Control;

/// <summary>Requests to the control API that fail outside a route's own checks.</summary>
public sealed class RequestFailureTests
{
    [Fact]
    public async Task An_unexpected_exception_is_logged_once_without_private_data()
    {
        await using StaffNode node = await StaffNode.StartAsync();
        JsonNode problem = await node.CallAsync($"GET {StaffNode.Failing}/04A22B7A", status: 500);
        Assert.Contains("node's log", (string?)problem["detail"], StringComparison.Ordinal);
        string line = Assert.Single(node.Log.All);
        Assert.StartsWith(
            $"The control API failed at /control/v1{StaffNode.Failing}/{{card}} with "
            + nameof(KeyNotFoundException),
            line, StringComparison.Ordinal);
        Assert.DoesNotContain("04A22B7A", line, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(StaffNode.Token, RequestBody.BytesMax, false, (HttpStatusCode)413, true)]
    [InlineData(StaffNode.Token, RequestBody.BytesMax, true, (HttpStatusCode)413, true)]
    [InlineData("wrong", RequestBody.BytesMax, false, HttpStatusCode.Unauthorized, true)]
    [InlineData("wrong", RequestBody.BytesMax, true, HttpStatusCode.Unauthorized, true)]
    [InlineData("wrong", 1_000, false, HttpStatusCode.Unauthorized, false)]
    public async Task A_client_does_not_reuse_a_connection_whose_body_is_too_large(
        string token, int padding, bool isChunked, HttpStatusCode status, bool closes)
    {
        await using StaffNode node = await StaffNode.StartAsync();
        using HttpResponseMessage response = await node.SendAsync(
            HttpMethod.Post, "/control/v1/tokens",
            new JsonObject { ["name"] = new string('x', padding) },
            request =>
            {
                request.Headers.Authorization = new("Bearer", token);
                request.Headers.TransferEncodingChunked = isChunked;
            });
        Assert.Equal(
            (status, closes), (response.StatusCode, response.Headers.ConnectionClose == true));
    }
}
