using Tomada.OcpiSimulator;

namespace Tomada.Node.Ocpi.Tests.Simulator;

/// <summary>Shows that each switch has its effect, so that the bridge's tests can fail.</summary>
public sealed class SimulatorQuirkTests
{
    private static readonly Lazy<Task<string>> s_withoutQuirks =
        new(() => ObserveAsync(Quirks.None));

    [Theory]
    [InlineData(Quirks.MixedUpTokens, "push 401")]
    [InlineData(Quirks.PlainToken, "push 401")]
    [InlineData(Quirks.NoRoutingHeaders, "routing headers are missing")]
    [InlineData(Quirks.WrongRoutingHeaders, "the route from BR-MSP to BR-CPO")]
    [InlineData(Quirks.TrailingSlash, "page 404")]
    [InlineData(Quirks.NullsRequired, "\"meter_id\":null")]
    [InlineData(Quirks.ObjectAsList, "one Array")]
    [InlineData(Quirks.AlwaysHttp200, "missing 200")]
    [InlineData(Quirks.TimesWithOffsets, "09:00:00.0000000-03:00")]
    [InlineData(Quirks.NoLink, "link none")]
    [InlineData(Quirks.BrokenLink, "/internal/locations")]
    [InlineData(Quirks.VanishingEvses, "evses 1")]
    [InlineData(Quirks.ChangingLastUpdated, "updated 2030-01-07T12:01")]
    [InlineData(Quirks.AuthorizeNamesFirstEvse, "[\"LOC2-1\"]")]
    [InlineData(Quirks.HttpStatusIsVerdict, "blocked ALLOWED")]
    [InlineData(Quirks.AsksOnlyFirstPartner, "blocked UNKNOWN")]
    [InlineData(Quirks.AsksOnlyKnownCards, "blocked UNKNOWN")]
    [InlineData(Quirks.PatchAddsPeriods, "patch 1")]
    [InlineData(Quirks.PatchReplacesPeriods, "patch 2")]
    [InlineData(Quirks.CdrWithoutSession, "sessions 0")]
    [InlineData(Quirks.AlwaysWhitelist, "WHITELIST")]
    [InlineData(Quirks.EnergyInWh, "\"volume\":10000")]
    [InlineData(Quirks.ZeroTotal, "total 0")]
    [InlineData(Quirks.ParkingPricedAsCharging, "total 22")]
    [InlineData(Quirks.ParkingPricedAsCharging, "but its tariff gives 21 for its periods")]
    [InlineData(Quirks.ZeroTotal | Quirks.NoCdrWhenFree, "cdrs 0")]
    [InlineData(Quirks.OcmfAsText, "\"signed_data\":\"OCMF|a|b\"")]
    [InlineData(Quirks.OcmfSplit, "\"plain_data\":\"a\",\"signed_data\":\"b\"")]
    [InlineData(Quirks.OcmfInPlainData, "\"plain_data\":\"OCMF|a|b\"")]
    [InlineData(Quirks.NoPush, "push 0")]
    public async Task A_quirk_changes_what_the_partner_sees(Quirks quirk, string sign)
    {
        Assert.DoesNotContain(sign, await s_withoutQuirks.Value, StringComparison.Ordinal);
        Assert.Contains(sign, await ObserveAsync(quirk), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Quirks.SessionAfterTimeout, "TIMEOUT", "ACTIVE")]
    [InlineData(Quirks.PendingForever, "ACCEPTED", "PENDING")]
    [InlineData(Quirks.NoSessionAfterAccepted, "ACCEPTED", null)]
    public async Task A_start_can_contradict_its_result(Quirks quirk, string result, string? status)
    {
        await using BackendPair pair = await BackendPair.StartAsync(cpo: quirk);
        SimulatedCommand start = await pair.Emsp.Emsp.StartSessionAsync(pair.Card, "LOC1");
        Assert.Equal(result, await start.ResultAsync());
        await pair.Emsp.WaitAsync(
            () => pair.Emsp.Emsp.Sessions.Count == pair.Cpo.Cpo.Sessions.Count);
        Assert.Equal(status, pair.Emsp.Emsp.Sessions.All().SingleOrDefault().Text("status"));
    }

    [Fact]
    public async Task A_backend_can_reject_what_the_specification_allows()
    {
        await using BackendPair pair = await BackendPair.StartAsync(
            cpo: Quirks.NoReservations | Quirks.RepeatedEvseUids,
            emsp: Quirks.RejectsCoordinates | Quirks.UnknownVersions
                | Quirks.ModulesUnderBothRoles);
        SimulatedCpo cpo = pair.Cpo.Cpo;
        Assert.False((await cpo.PutLocationAsync(cpo.CreateLocation(1))).IsSuccess);
        Assert.True((await cpo.PutLocationAsync(cpo.CreateLocation(2))).IsSuccess);
        Assert.Equal(
            404, (await pair.Cpo.SendAsync(HttpMethod.Get, "locations", "")).HttpStatus);
        SimulatedCommand reserve =
            await pair.Emsp.Emsp.ReserveNowAsync(pair.Card, "LOC2", "1", DateTimeOffset.UnixEpoch);
        Assert.Equal("NOT_SUPPORTED", reserve.Response);

        pair.Emsp.Quirks = Quirks.NullsRequired;
        Assert.False((await cpo.PutLocationAsync(cpo.CreateLocation(2))).IsSuccess);
        pair.Cpo.Quirks = Quirks.NullsRequired;
        Assert.True((await cpo.PutLocationAsync(cpo.CreateLocation(2))).IsSuccess);
    }

    [Theory]
    [InlineData(Quirks.None, "NOT_ALLOWED")]
    [InlineData(Quirks.RequiresAuthorizationId, "ALLOWED")]
    public async Task A_backend_can_require_an_authorization_id(Quirks emsp, string allowed)
    {
        await using BackendPair pair =
            await BackendPair.StartAsync("2.1.1", Quirks.RequiresAuthorizationId, emsp);
        Assert.Equal(allowed, (await pair.Cpo.Cpo.TapAsync(pair.Card)).Allowed);
    }

    [Fact]
    public async Task Authorizations_can_be_slow_and_fail_to_be_routed()
    {
        await using BackendPair pair =
            await BackendPair.StartAsync(emsp: Quirks.SlowAuthorization | Quirks.RoutingErrors);
        foreach ((int seconds, int status) in ((int, int)[])[(2, 4001), (5, 1000), (8, 4002)])
        {
            DateTimeOffset due = pair.Time.GetUtcNow().AddSeconds(seconds);
            Task<OcpiReply> reply =
                pair.Cpo.SendAsync(HttpMethod.Post, "tokens", $"{pair.Card}/authorize");
            await Eventually.UntilAsync(() =>
            {
                pair.Time.Advance(TimeSpan.FromSeconds(reply.IsCompleted ? 0 : 1));
                return reply.IsCompleted;
            });
            Assert.Equal((status, true), ((await reply).StatusCode, pair.Time.GetUtcNow() >= due));
        }
    }

    /// <summary>Runs one story, and describes everything that the eMSP saw.</summary>
    private static async Task<string> ObserveAsync(Quirks quirk)
    {
        await using BackendPair pair = await BackendPair.StartAsync();
        (SimulatedCpo cpo, SimulatedEmsp emsp) = (pair.Cpo.Cpo, pair.Emsp.Emsp);
        await pair.Emsp.Emsp.PutCardAsync(pair.Card, "NEVER");
        pair.Emsp.Quirks = Quirks.NoPush;
        await emsp.BlockCardAsync(emsp.CardUid(2));
        await pair.Cpo.PullAsync("tokens", "offset=2");
        await cpo.PutTariffAsync(JsonNode.Parse(
            """
            {"id": "STANDARD", "currency": "BRL", "elements": [{"price_components": [
              {"type": "ENERGY", "price": 2, "step_size": 1},
              {"type": "TIME", "price": 1, "step_size": 1}]}]}
            """)!.AsObject());
        pair.Cpo.Quirks = quirk;
        pair.Time.Advance(TimeSpan.FromMinutes(1));

        OcpiReply page = await pair.Emsp.SendAsync(HttpMethod.Get, "locations", "");
        OcpiReply one = await pair.Emsp.SendAsync(HttpMethod.Get, "locations", "LOC1");
        OcpiReply missing = await pair.Emsp.SendAsync(HttpMethod.Get, "locations", "LOC9");
        OcpiReply push = await cpo.PutLocationAsync(cpo.CreateLocation(1));
        await cpo.RemoveEvseAsync("LOC1", "LOC1-1");
        if ((await cpo.TapAsync(pair.Card, "LOC2", "LOC2-2")).Session is { } session)
        {
            session.SignedValues = ["OCMF|a|b"];
            await session.ChargeAsync(10, TimeSpan.FromHours(1));
            await session.ParkAsync(TimeSpan.FromHours(1));
            await session.StopAsync();
        }

        JsonObject? patch = pair.Emsp.Requests
            .LastOrDefault(each => each is { Method: "PATCH", Module: "sessions" })?.Body;
        return string.Join(
            '\n',
            [
                $"page {page.HttpStatus} link {page.Headers.GetValueOrDefault("Link", "none")}",
                $"updated {page.Data?[0].Text("last_updated")} {page.Data?.ToJsonString()}",
                $"one {one.Data?.GetValueKind()} missing {missing.HttpStatus}",
                $"push {push.HttpStatus} evses {cpo.Locations.Find("LOC1").Items("evses").Count()}",
                $"patch {patch.Items("charging_periods").Count()}",
                $"sessions {emsp.Sessions.Count} cdrs {emsp.Cdrs.Count}",
                $"total {emsp.Cdrs.All().SingleOrDefault()?.TotalCost()}",
                .. pair.Emsp.Requests.Select(each => each.Body?.ToJsonString()),
                .. pair.Emsp.Violations,
                $"blocked {(await cpo.TapAsync(emsp.CardUid(2), "LOC3")).Allowed}",
            ]);
    }
}
