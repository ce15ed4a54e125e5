using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.WebUtilities;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Emsp.EmspNode;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>A backend's tokens as the company's cards, and their authorization.</summary>
public sealed class TokenTests
{
    private const string Url = "tokens/BR/AAA/" + Card;

    [Fact]
    public async Task A_pushed_token_is_a_card_that_follows_the_newest_change()
    {
        await using EmspNode node = await StartAsync();
        JsonObject token = Token("04:a1:b2:c3");
        token["visual_number"] = "0001";
        Assert.Equal(201, (await node.PutAsync(token)).HttpStatus);
        Assert.Equal(200, (await node.PutAsync(token)).HttpStatus);
        const string Spelled = "tokens/BR/AAA/04:A1:B2:C3";
        Assert.True(
            JsonNode.DeepEquals(token, (await node.SendAsync(HttpMethod.Get, Spelled)).Data));
        Assert.Equal(CardState.Valid, node.Listed()!.State);

        await node.SendAsync(HttpMethod.Patch, Spelled, Patch(false, "2026-11-23T11:30:00.5Z"));
        await node.SendAsync(HttpMethod.Patch, Spelled, Patch(true, "2026-11-23T11:30:00.2Z"));
        await node.PutAsync(token);
        Assert.Equal(CardState.Blocked, node.Listed()!.State);

        // A time in the far future does not make the token immune to a block.
        await node.SendAsync(HttpMethod.Patch, Spelled, Patch(true, "2099-01-01T00:00:00Z"));
        Assert.Equal(CardState.Valid, node.Listed()!.State);
        await node.SendAsync(HttpMethod.Patch, Spelled, Patch(false, "2026-11-23T12:00:00Z"));
        Assert.Equal(CardState.Blocked, node.Listed()!.State);
        Assert.Equal(2004, (await node.SendAsync(HttpMethod.Patch, Url, Patch(false))).StatusCode);

        await node.PutAsync(Token("APP1", type: "APP_USER"));
        Assert.Null(node.Listed("APP1"));
        Assert.Equal(1, node.Cards.Own.Count);
        await node.Module.RemoveAsync(node.Partner, Stop);
        Assert.Equal((0, CardState.Removed), (node.Cards.Own.Count, node.Listed()!.State));
        Assert.Equal(2004, (await node.SendAsync(HttpMethod.Get, Spelled)).StatusCode);
    }

    [Fact]
    public async Task Invalid_surplus_and_clashing_tokens_are_named_without_their_IDs()
    {
        await using EmspNode node = await StartAsync(cardsMax: 2);
        OcpiFieldException invalid = await Assert.ThrowsAsync<OcpiFieldException>(
            () => node.PutAsync(Token(whitelist: "OFTEN")));
        Assert.Equal("whitelist", invalid.Field);
        Assert.Equal(2001, (await node.SendAsync(HttpMethod.Put, Url, Token("OTHER1"))).StatusCode);

        node.Cards.Add(new(Card, Driver: "ana"));
        node.Cards.Add(new("IMPORTED"));
        await Task.WhenAll(node.PutAsync(Token()), node.PutAsync(Token("IMPORTED", "NEVER")));
        Assert.Equal(2000, (await node.PutAsync(Token("THIRD"))).StatusCode);
        Assert.Equal(["card 1", "limit"], node.Context.Problems.List().Select(each => each.Key));
        Assert.DoesNotContain(Card, node.Context.Problems.List()[0].Text, StringComparison.Ordinal);
        Assert.Equal(
            "ana", node.Service.Find((await node.TapAsync()).Voucher!.Voucher.Leg)!.Driver);

        // The backend took over the imported card, but a block by staff outlasts its updates.
        Assert.Equal(Whitelist.Never, node.Listed("IMPORTED")!.Whitelist);
        node.Cards.Own.Block(CardFilter.OfId("IMPORTED"));
        await node.PutAsync(Token("IMPORTED", updated: "2026-11-23T11:59:00Z"));
        Assert.Equal(CardState.Blocked, node.Listed("IMPORTED")!.State);
    }

    [Fact]
    public async Task Another_connection_cannot_unblock_or_take_a_card()
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token());
        await node.PutAsync(Token(isValid: false));
        BackendToken other = TokenJson.Read("other", new(Token()), node.Wall.GetUtcNow());
        Assert.NotNull(node.Cards.Backend.Put([other]).Single().TakenBy);
        Assert.Equal(CardState.Blocked, node.Listed()!.State);

        await node.Module.RemoveAsync(node.Partner, Stop);
        Assert.Null(node.Cards.Backend.Put([other]).Single().TakenBy);
        Assert.Equal(CardState.Valid, node.Listed()!.State);
    }

    [Fact]
    public async Task An_offline_session_is_paid_for_after_the_last_connection_is_removed()
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token());
        Timestamp start = node.Ledger.Now();
        node.Wall.Advance(TimeSpan.FromHours(1));
        await node.Module.RemoveAsync(node.Partner, Stop);
        node.Service.Backends.Ask = null;
        Assert.NotNull((await node.TapAsync(start)).Voucher);
    }

    [Fact]
    public async Task A_late_session_goes_to_the_contract_of_its_start()
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token());
        Timestamp before = node.Ledger.Now();
        node.Wall.Advance(TimeSpan.FromHours(1));
        JsonObject passedOn = Token(updated: OcpiJson.Time(node.Wall.GetUtcNow()));
        passedOn["contract_id"] = "BR-AAA-C2";
        await node.PutAsync(passedOn);
        Timestamp after = node.Ledger.Now();
        node.Wall.Advance(TimeSpan.FromHours(1));

        Assert.Equal("BR-AAA-C1", ContractOf(await node.TapAsync(before)));
        Assert.Equal("BR-AAA-C2", ContractOf(await node.TapAsync(after)));

        string ContractOf(AuthorizeResult result) =>
            node.Service.Find(result.Voucher!.Voucher.Leg)!.Backend!.ContractId;
    }

    [Fact]
    public async Task A_token_that_is_pushed_during_a_pull_is_not_missing()
    {
        await using EmspNode node = await StartAsync();
        node.Respond = async (_, _) =>
        {
            await node.PutAsync(Token());
            return (200, 1000, new JsonArray());
        };

        Assert.Null(await node.Context.Pulls.PullAsync(node.Partner, "tokens", true, Stop));
        Assert.Equal((1, 0), (node.Cards.Own.Count, node.Context.Problems.List().Count));

        await PullAsync(node, 0, Numbered);
        Assert.Equal(TokenPulls.MissingProblem, Assert.Single(node.Context.Problems.List()).Kind);
    }

    [Fact]
    public async Task Tokens_that_vanish_are_removed_after_two_pulls_or_by_staff()
    {
        await using EmspNode node = await StartAsync();
        await PullAsync(node, 40, at => at == 7 ? Token("BAD", "OFTEN") : Numbered(at));
        Assert.Equal(39, node.Cards.Own.Count);
        Assert.Equal("whitelist", Assert.Single(node.Context.Problems.List()).Key);

        await PullAsync(node, 38, Numbered);
        Assert.Equal(40, node.Cards.Own.Count);
        await PullAsync(node, 38, Numbered);
        Assert.Equal(38, node.Cards.Own.Count);

        await PullAsync(node, 20, Numbered);
        await PullAsync(node, 20, Numbered);
        Assert.Equal(38, node.Cards.Own.Count);
        OcpiProblem missing = node.Context.Problems.List(kind: TokenPulls.MissingProblem).Single();
        Assert.Null(await node.Context.Problems.ResolveAsync(missing, "remove", Stop));
        Assert.Equal(20, node.Cards.Own.Count);

        await PullAsync(node, 40, Numbered);
        Assert.Equal(40, node.Cards.Own.Count);
        Assert.Equal(CardState.Valid, node.Listed((string)Numbered(39)["uid"]!)!.State);
    }

    [Fact]
    public async Task A_long_list_takes_at_most_240_bytes_a_token()
    {
        int count = CheckLevel.IsLong ? 1_000_000 : 2_500;
        await using EmspNode node = await StartAsync();
        await PullAsync(node, count, Numbered);
        Assert.Equal(count, node.Cards.Own.Count);
        TestContext.Current.TestOutputHelper!.WriteLine($"{node.SizeOfCards()} bytes");
        Assert.InRange(node.SizeOfCards(), 0, 4_000_000 + (count * 240L));
    }

    [Theory]
    [InlineData("ALWAYS", "BLOCKED", 200, 1000, "WHITELIST")]
    [InlineData("ALLOWED", "ALLOWED", 200, 1000, "AUTH_REQUEST")]
    [InlineData("ALLOWED", "NO_CREDIT", 200, 1000, null)]
    [InlineData("ALLOWED", "BLOCKED", 403, 2000, null)]
    [InlineData("ALLOWED", null, 404, 2004, null)]
    [InlineData("ALLOWED", null, 404, 0, "WHITELIST")]
    [InlineData("NEVER", null, 404, 0, null)]
    [InlineData("ALLOWED_OFFLINE", null, 500, 3000, "WHITELIST")]
    [InlineData("NEVER", null, 503, 3000, null)]
    public async Task The_whitelist_and_the_backend_decide_a_tap(
        string whitelist, string? allowed, int http, int status, string? method)
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token(whitelist: whitelist));
        node.Answer(
            new JsonObject { ["allowed"] = allowed, ["authorization_reference"] = "R" }, http,
            status);
        AuthorizeResult result = await node.TapAsync();
        BackendUse? use = result.Voucher is { } given
            ? node.Service.Find(given.Voucher.Leg)!.Backend
            : null;
        Assert.Equal(
            (method, method == "AUTH_REQUEST" ? "R" : null), (use?.Method, use?.Reference));

        // After HTTP 404 without an OCPI status, the node tries the other form of the URL.
        Assert.Equal(whitelist == "ALWAYS" ? 0 : status == 0 ? 2 : 1, node.Requests.Count);
    }

    [Fact]
    public async Task The_backend_is_asked_about_one_EVSE_and_repeated_errors_are_listed()
    {
        await using EmspNode node = await StartAsync();
        EvseId named = new(Operator, "dc-2");
        node.Ledger.Offer(named, new(Digest.Of([8])), node.Ledger.Now().Plus(TimeSpan.FromDays(1)));
        await node.PutAsync(Token(whitelist: "NEVER"));
        node.Answer(null, 500, 2001);
        for (int at = 0; at < EmspModuleLimits.AuthorizeFailuresMax; at++)
        {
            Assert.Empty(node.Context.Problems.List());
            await node.TapAsync(before: named);
        }

        JsonNode asked = node.Requests.First().Body!["evse_uids"]!;
        Assert.Equal("BRBBB-dc-2", (string?)asked.AsArray().Single());
        Assert.Contains("2001", node.Context.Problems.List()[0].Text, StringComparison.Ordinal);

        node.Restart();
        node.Answer(new JsonObject { ["allowed"] = "ALLOWED" });
        Assert.NotNull((await node.TapAsync(before: named)).Voucher);
        Assert.Empty(node.Context.Problems.List());
    }

    [Fact]
    public async Task A_slow_backend_delays_no_other_card_and_is_not_awaited()
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token(whitelist: "NEVER"));
        TaskCompletionSource asked = new();
        node.Respond = (_, ct) =>
        {
            asked.SetResult();
            return new TaskCompletionSource<(int, int, JsonNode?)>().Task.WaitAsync(ct);
        };
        Task<AuthorizeResult> slow = node.TapAsync();
        await asked.Task;
        Assert.Equal($"/tokens/{Card}/authorize?type=RFID", node.Requests.Single().Path);
        Assert.Equal(Uid, (string?)node.Requests.Single().Body!["evse_uids"]![0]);

        await node.PutAsync(Token());
        Assert.NotNull((await node.TapAsync()).Voucher);
        Assert.False(slow.IsCompleted);
        node.Wall.Advance(EmspModuleLimits.AuthorizeTimeout);
        Assert.True((await slow).IsTemporary);
    }

    [Fact]
    public async Task A_session_that_has_started_is_paid_for_and_stopped_if_the_backend_objects()
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token(whitelist: "ALLOWED"));
        node.Answer(new JsonObject { ["allowed"] = "NO_CREDIT" });
        Timestamp start = node.Ledger.Now();
        AuthorizeResult running = await node.TapAsync(start);
        Assert.Equal(
            "the card's account has no credit",
            (await node.ProgressAsync(running.Voucher!, 9)).Stop);

        node.Wall.Advance(TimeSpan.FromDays(29));
        Assert.NotNull((await node.TapAsync(start)).Voucher);
        Assert.Single(node.Requests);
    }

    [Fact]
    public async Task A_repeated_tap_gets_the_late_decision_of_the_backend()
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token(whitelist: "NEVER"));
        TaskCompletionSource<(int, int, JsonNode?)> response = new();
        node.Respond = (_, ct) => response.Task.WaitAsync(ct);
        Task<BackendVerdict> first = node.Service.Backends.Ask!(1, [Evse], null, Stop);
        node.Wall.Advance(TimeSpan.FromSeconds(8));
        Assert.True((await first).IsTemporary);

        response.SetResult((200, 1000, new JsonObject { ["allowed"] = "ALLOWED" }));
        Assert.NotNull((await node.TapAsync()).Voucher);
        Assert.Single(node.Requests);
    }

    [Theory]
    [InlineData("FR*DEF", "734012", "FR-DEF")]
    [InlineData("nl*ghi", "DE-OLD-C87654321-0", "NL-GHI")]
    [InlineData("Shell", "DE-OLD-C87654321-0", "DE-OLD")]
    [InlineData("Go-EVs", "734012", "NL-HUB")]
    public async Task A_hubs_token_without_a_party_belongs_to_its_issuer_or_its_contract(
        string issuer, string contract, string party)
    {
        await using EmspNode node = await StartAsync();
        OcpiPartner hub = await node.ConnectHubAsync(OcpiVersion.V211);
        JsonObject token = Token();
        Array.ForEach(["country_code", "party_id", "contract_id"], name => token.Remove(name));
        (token["issuer"], token["auth_id"]) = (issuer, contract);
        node.Answer(new JsonArray(token));
        Assert.Null(await node.Context.Pulls.PullAsync(hub, "tokens", true, Stop));
        Assert.Equal(party, node.Cards.Backend.Find(1)!.Party);
    }

    private static JsonObject Patch(bool isValid, string? updated = null) =>
        new() { ["valid"] = isValid, ["last_updated"] = updated };

    /// <summary>Real IDs have 7 bytes and no order.</summary>
    private static JsonObject Numbered(int number)
    {
        JsonObject token = Token($"04{(UInt128)number * 0x9E3779B97F4B % 0x1000000000000:X12}");
        token["contract_id"] = $"BR-AAA-C{number:D8}";
        return token;
    }

    private static async Task PullAsync(EmspNode node, int count, Func<int, JsonObject> token)
    {
        node.Respond = (path, _) =>
        {
            node.Requests.Clear();
            int offset = int.Parse(
                QueryHelpers.ParseQuery(path.Split('?')[1])["offset"]!,
                CultureInfo.InvariantCulture);
            JsonArray page =
                new([.. Enumerable.Range(offset, Math.Min(1_000, count - offset)).Select(token)]);
            return Task.FromResult<(int, int, JsonNode?)>((200, 1000, page));
        };
        Assert.Null(await node.Context.Pulls.PullAsync(node.Partner, "tokens", true, Stop));
    }
}
