using System.Net;
using Tomada.Node.Tests.Control;

namespace Tomada.Node.Tests.Cards;

public sealed class CardRoleTests
{
    // The node has no ledger, so a request that passes the role check gets 503.
    [Theory]
    [InlineData("look", "{}", HttpStatusCode.ServiceUnavailable)]
    [InlineData("look", """{"showIds":true}""", HttpStatusCode.Forbidden)]
    [InlineData("money", """{"cards":{"id":"04A22B7A"}}""", HttpStatusCode.Forbidden)]
    [InlineData("operate", """{"showIds":true}""", HttpStatusCode.ServiceUnavailable)]
    public async Task Only_operators_see_or_test_full_IDs(
        string role, string body, HttpStatusCode expected)
    {
        await using StaffNode node = await StaffNode.StartAsync();
        await node.SignInAsync(role);
        Assert.Equal(expected, await node.StatusAsync(
            HttpMethod.Post, "/control/v1/cards/search", JsonNode.Parse(body)!.AsObject()));
    }
}
