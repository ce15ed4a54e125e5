using System.Text;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Api.Tests.Control;

/// <summary>The card routes of a running node, through the typed client.</summary>
public sealed class CardRouteTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Cards_are_imported_paged_and_follow_their_driver()
    {
        await using ControlNode node = await ControlNode.StartAsync();
        using ControlClient client = ControlClient.Open(node.DataDirectory);
        await client.AddCardAsync(new("04A22B7A", Driver: "ana"), Stop);

        // Larger than the limit for JSON bodies.
        string rows = string.Concat(
            Enumerable.Range(0, 3_000).Select(i => $"AA{i:X6},{new string('x', 60)}\n"));
        UserException rejected =
            await Assert.ThrowsAsync<UserException>(() => ImportAsync("id,lost\n" + rows));
        Assert.Contains("Unknown column 'lost'", rejected.Message, StringComparison.Ordinal);
        Assert.Equal(3_000, (await ImportAsync("id,label\n" + rows)).Added);
        CardPageAnswer first = await client.CardsAsync(new(), Stop);
        Assert.Equal((1_000, "****7A"), (first.After, first.Cards[0].Id));
        CardPageAnswer last = await client.CardsAsync(new(After: 2_001, ShowIds: true), Stop);
        Assert.Equal((null, "AA000BB7"), (last.After, last.Cards[^1].Id));

        await client.RevokeAsync("car", "ana", Stop);
        ListCardsRequest ofAna = new(new CardsRequest(Driver: "ana"));
        Assert.Equal("BLOCKED", (await client.CardsAsync(ofAna, Stop)).Cards.Single().Status);
        await client.EraseAsync("car", "ana", Stop);
        Assert.Empty((await client.CardsAsync(ofAna, Stop)).Cards);
        await Assert.ThrowsAsync<UserException>(() => client.EraseAsync("car", "ana", Stop));
        await node.CallAsync("POST /cards/blocked", """{"id":"04A22B7A"}""", 404);
        await node.CallAsync("POST /cards/blocked", "{}", 400);
        await node.CallAsync("POST /cards/sharing", """{"companies":["br-zzz"]}""", 400);

        async Task<ImportCardsAnswer> ImportAsync(string csv)
        {
            using MemoryStream file = new(Encoding.UTF8.GetBytes(csv));
            return await client.ImportCardsAsync(file, new CardImportOptions(), Stop);
        }
    }
}
