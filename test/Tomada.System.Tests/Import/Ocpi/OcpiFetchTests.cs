using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using Microsoft.Extensions.Time.Testing;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Import.Tests.Ocm;
using Tomada.Primitives;
using static Tomada.Import.Tests.Ocpi.FeedResponse;

namespace Tomada.Import.Tests.Ocpi;

/// <summary>The feed client against scripted servers on loopback.</summary>
public sealed class OcpiFetchTests
{
    private readonly InstantClock _clock = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private OcpiClientOptions Options =>
        new() { Token = new AuthenticationHeaderValue("Token", "abc"), Clock = _clock };

    [Theory]
    [InlineData(404, "{}", "HTTP 404. Check the URL.", ExitCodes.Unreachable)]
    [InlineData(401, "{}", "HTTP 401. Check the token", ExitCodes.Unreachable)]
    [InlineData(200, "<html>", "is not JSON", ExitCodes.Failed)]
    [InlineData(
        200,
        """{"data":[],"status_code":2001,"status_message":"Invalid token"}""",
        "OCPI status 2001: Invalid token",
        ExitCodes.Failed)]
    public async Task A_failure_on_a_later_page_fails_the_whole_feed(
        int status, string body, string message, int exitCode)
    {
        await using FeedServer server =
            await FeedServer.StartAsync(Page("a", "X-Total-Count: 2"), new(status, body));
        Assert.Equal(exitCode, (await AssertFailsAsync(server, message)).ExitCode);
    }

    [Fact]
    public async Task Link_headers_are_followed_to_the_last_page()
    {
        const string Link = "Link: </first>; rel=\"first\", ";
        await using FeedServer server = await FeedServer.StartAsync(
            Page("a", Link + "</ocpi?page=2>; rel=\"next\""),
            Page("b", "Link: </ocpi?page=3>; title=\"more\"; rel=next"),
            Page("c", Link + "</ocpi>; rel=\"prev\""));
        Assert.Equal("abc", Ids(await FetchAsync(server)));
        Assert.Equal(["/ocpi", "/ocpi?page=2", "/ocpi?page=3"], Targets(server));
    }

    [Fact]
    public async Task Without_Link_the_offset_advances_and_other_parameters_stay()
    {
        await using FeedServer server = await FeedServer.StartAsync(
            Page("bcd", "X-Total-Count: 7"), Page("def", "X-Total-Count: 7"), Page("fg"));
        const string Filter = "date_from=2026-01-01T00:00:00%2B01:00&limit=3";
        Assert.Equal("bcdefg", Ids(await FetchAsync(server, $"/ocpi?offset=1&{Filter}")));
        Assert.Equal(
            [$"/ocpi?{Filter}&offset=3", $"/ocpi?{Filter}&offset=5"], Targets(server)[1..]);
    }

    [Fact]
    public async Task Without_a_total_a_full_page_is_followed_by_another_request()
    {
        await using FeedServer server =
            await FeedServer.StartAsync(Page("abc", "X-Limit: 3"), Page("cd", "X-Limit: 3"));
        Assert.Equal("abcd", Ids(await FetchAsync(server)));
        Assert.Equal(["/ocpi", "/ocpi?offset=2"], Targets(server));
    }

    [Fact]
    public async Task A_record_removed_during_the_download_does_not_hide_another()
    {
        // After the first page, 'a' is removed from abcd, which moves 'c' to offset 1.
        await using FeedServer server = await FeedServer.StartAsync(
            Page("ab", "X-Total-Count: 4", "Link: </ocpi?offset=2>; rel=next"),
            Page("cd", "X-Total-Count: 3"),
            Page("bc", "X-Total-Count: 3"),
            Page("cd", "X-Total-Count: 3"));
        Assert.Equal("abcd", Ids(await FetchAsync(server)));
        Assert.Equal(["/ocpi?offset=1", "/ocpi?offset=0", "/ocpi?offset=1"], Targets(server)[1..]);
    }

    [Fact]
    public async Task A_broken_link_is_replaced_by_an_offset()
    {
        await using FeedServer server = await FeedServer.StartAsync(
            Page("a", "X-Total-Count: 2", "Link: </inner>; rel=next"), new(404, ""), Page("b"));
        Assert.Equal("ab", Ids(await FetchAsync(server)));
        Assert.Equal(["/ocpi", "/inner", "/ocpi?offset=1"], Targets(server));
    }

    [Fact]
    public async Task A_total_that_keeps_falling_fails()
    {
        await using FeedServer server = await FeedServer.StartAsync(
            [.. Enumerable.Range(0, 99).Select(i => Page("ab", $"X-Total-Count: {200 - i}"))]);
        await AssertFailsAsync(server, $"more than {PagingLimits.StallsMax} pages in a row");
    }

    [Theory]
    [InlineData("")]
    [InlineData("ab")]
    public async Task A_feed_that_stops_early_or_ignores_the_offset_needs_consent(string second)
    {
        FeedResponse[] pages = [Page("ab", "X-Total-Count: 6"), Page(second, "X-Total-Count: 6")];
        await using FeedServer strict = await FeedServer.StartAsync(pages);
        await AssertFailsAsync(strict, "announced 6 records in X-Total-Count but stopped after 2");

        await using FeedServer lenient = await FeedServer.StartAsync(pages);
        OcpiFeed feed = await FetchAsync(lenient, options: Options with { AllowsPartial = true });
        Assert.Equal("ab", Ids(feed));
        Assert.Equal("127.0.0.1: stopped after 2 of 6 records", feed.Warnings[^1].Detail);
    }

    [Fact]
    public async Task Pages_in_a_circle_fail()
    {
        await using FeedServer server =
            await FeedServer.StartAsync(Page("", "Link: </ocpi>; rel=\"next\""));
        await AssertFailsAsync(server, "do not end");
    }

    [Fact]
    public async Task Every_request_has_its_own_id_and_a_retry_keeps_the_correlation_id()
    {
        await using FeedServer server = await FeedServer.StartAsync(
            new(429, ""), Page("a", "X-Total-Count: 2"), Page("b"));
        await FetchAsync(server);
        Guid[] Header(string name) =>
            [.. server.Requests.Select(each => Guid.Parse(each.Headers[name]))];
        Assert.Equal(3, Header("X-Request-ID").Distinct().Count());
        Guid[] correlations = Header("X-Correlation-ID");
        Assert.Equal(correlations[0], correlations[1]);
        Assert.NotEqual(correlations[1], correlations[2]);
        Assert.DoesNotContain("OCPI-to-party-id", server.Requests[0].Headers);
    }

    [Fact]
    public async Task Routing_headers_name_both_parties()
    {
        await using FeedServer server = await FeedServer.StartAsync(Page("a"));
        await FetchAsync(server, options: Options with
        {
            From = CompanyId.Parse("br-aaa"),
            To = CompanyId.Parse("nl-hub"),
        });
        string[] names = ["from-country-code", "from-party-id", "to-country-code", "to-party-id"];
        Assert.Equal(
            ["BR", "AAA", "NL", "HUB"],
            names.Select(name => server.Requests[0].Headers[$"OCPI-{name}"]));
    }

    [Fact]
    public async Task Retry_After_is_honored_as_seconds_and_as_a_date()
    {
        await using FeedServer server = await FeedServer.StartAsync(
            new(429, "", "Retry-After: 7"),
            new(503, "", "Date: Mon, 05 Jan 2026 09:00:00 GMT",
                "Retry-After: Mon, 05 Jan 2026 09:01:30 GMT"),
            Page("a"));
        Assert.Equal("a", Ids(await FetchAsync(server)));
        Assert.Equal([7, 90], _clock.DelaysS);
    }

    [Fact]
    public async Task Retries_back_off_and_end()
    {
        await using FeedServer server = await FeedServer.StartAsync(new FeedResponse(503, ""));
        await AssertFailsAsync(server, "HTTP 503 after 5 retries");
        Assert.Equal([1, 2, 4, 8, 16], _clock.DelaysS);
    }

    [Fact]
    public async Task A_long_Retry_After_fails_without_waiting()
    {
        await using FeedServer server =
            await FeedServer.StartAsync(new FeedResponse(429, "", "Retry-After: 3600"));
        await AssertFailsAsync(server, "Retry-After of 3600 s");
        Assert.Empty(_clock.DelaysS);
    }

    [Fact]
    public async Task A_redirect_on_the_same_origin_keeps_the_token()
    {
        await using FeedServer server = await FeedServer.StartAsync(
            new(301, "", "Location: /v2/ocpi"), Page("a", "X-Total-Count: 2"), Page("b"));
        Assert.Equal("ab", Ids(await FetchAsync(server)));
        Assert.Equal(["/ocpi", "/v2/ocpi", "/v2/ocpi?offset=1"], Targets(server));
        Assert.All(
            server.Requests, each => Assert.Equal("Token abc", each.Headers["Authorization"]));
    }

    [Theory]
    [InlineData(302, "Location: URL")]
    [InlineData(200, "Link: <URL>; rel=next")]
    public async Task Another_origin_never_receives_the_token(int status, string header)
    {
        await using FeedServer other = await FeedServer.StartAsync(
            new(307, "", "Location: /again"), new(401, ""));
        await using FeedServer server = await FeedServer.StartAsync(new FeedResponse(
            status, "[]", header.Replace("URL", other.Url, StringComparison.Ordinal)));
        await AssertFailsAsync(server, $"The token is sent only to {server.Url}.");
        Assert.Equal(2, other.Requests.Length);
        Assert.All(other.Requests, each => Assert.DoesNotContain("Authorization", each.Headers));
    }

    [Theory]
    [InlineData("/ocpi", "redirected more than 10 times")]
    [InlineData("mailto:feeds@cpo.example", "not an HTTP URL")]
    public async Task A_redirect_that_leads_nowhere_fails(string location, string message)
    {
        await using FeedServer server =
            await FeedServer.StartAsync(new FeedResponse(302, "", $"Location: {location}"));
        await AssertFailsAsync(server, message);
    }

    [Theory]
    [InlineData("abc123\n", "Token YWJjMTIz")]
    [InlineData("Token abc123", "Token abc123")]
    public void A_token_is_encoded_unless_it_has_a_scheme(string text, string header)
    {
        string file = Path.GetTempFileName();
        File.WriteAllText(file, text);
        AuthenticationHeaderValue? token = OcpiToken.Read(new FileInfo(file));
        File.Delete(file);
        Assert.Equal(header, $"{token}");
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 0)]
    public async Task An_OpenChargeMap_response_at_its_limit_gets_a_warning(int limit, int warnings)
    {
        await using FeedServer server =
            await FeedServer.StartAsync(new FeedResponse(200, $"[{OcmTests.Sound}]"));
        using StationFolder folder = new();
        StationImport import = new(FeedFormat.OpenChargeMap, null, Options);
        await import.RunAsync([$"{server.Url}/poi?maxresults={limit}"], folder.Path, Stop);
        Assert.Equal(warnings, import.Report.Warnings.Count);
    }

    [Fact]
    public async Task An_unreachable_server_is_named()
    {
        // A bound socket that does not listen refuses connections and keeps the port ours.
        using Socket held = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        held.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        string address = $"http://{held.LocalEndPoint}/locations";
        UserException failed =
            await Assert.ThrowsAsync<UserException>(() => OcpiFeed.ReadAsync(address, Stop));
        Assert.Contains(address, failed.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_file_is_named() => Assert.Contains(
        "nowhere.json",
        (await Assert.ThrowsAsync<UserException>(
            () => OcpiFeed.ReadAsync("nowhere.json", Stop))).Message,
        StringComparison.Ordinal);

    private Task<OcpiFeed> FetchAsync(
        FeedServer server, string target = "/ocpi", OcpiClientOptions? options = null) =>
        OcpiFeed.ReadAsync(server.Url + target, Stop, options ?? Options);

    private async Task<UserException> AssertFailsAsync(FeedServer server, string message)
    {
        UserException failed = await Assert.ThrowsAsync<UserException>(() => FetchAsync(server));
        Assert.Contains(message, failed.Message, StringComparison.Ordinal);
        return failed;
    }

    private static string Ids(OcpiFeed feed) =>
        string.Concat(feed.Records.Select(each => each!["id"]));

    private static string[] Targets(FeedServer server) =>
        [.. server.Requests.Select(each => each.Target)];

    /// <summary>Records each delay and ends it immediately.</summary>
    private sealed class InstantClock : FakeTimeProvider
    {
        public List<double> DelaysS { get; } = [];

        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            DelaysS.Add(dueTime.TotalSeconds);
            ITimer timer = base.CreateTimer(callback, state, dueTime, period);
            Advance(dueTime);
            return timer;
        }
    }
}
