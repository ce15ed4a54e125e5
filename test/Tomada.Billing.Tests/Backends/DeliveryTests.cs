using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Web;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;
using static Tomada.Testing.Nodes.ScriptedBackend;

namespace Tomada.Billing.Tests.Backends;

/// <summary>The outbox, the pulls and the checks on outgoing requests, in virtual time.</summary>
public sealed class DeliveryTests : IAsyncDisposable
{
    private readonly VirtualTime _time;
    private readonly ScriptedBackend _backend;
    private readonly ConcurrentQueue<string> _pulled = [];
    private readonly BridgeRig _rig;
    private bool _pulls;

    public DeliveryTests()
    {
        _time = VirtualTime.ForTest(new(2027, 1, 10, 12, 0, 0, TimeSpan.Zero));
        _backend = new() { Traffic = _time.Traffic };
        _rig = new(_time.Clock, _backend) { Prepare = Prepare };
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _time.RunAsync(_rig.DisposeAsync().AsTask());
        _backend.Dispose();
    }

    [Fact]
    public async Task Marks_survive_an_outage_and_a_restart_and_are_sent_once()
    {
        _backend.IsDown = true;
        await _rig.StartAsync(BridgeRig.Registered);
        await MarkAsync("a", "b", "a");
        await _rig.StartAsync();
        await _time.PassAsync(3_600);
        Assert.Equal(2, _rig.Context.Outbox.Count(BridgeRig.Name));

        _backend.IsDown = false;
        await AdvanceUntilAsync(() => _rig.Context.Outbox.Count(BridgeRig.Name) == 0);
        Assert.Equal([$"{Origin}/cdrs/a", $"{Origin}/cdrs/b"], _backend.Urls.Order());
    }

    [Fact]
    public async Task One_failure_of_a_url_without_a_token_does_not_change_the_encoding()
    {
        await _rig.StartAsync(BridgeRig.Registered);
        _backend.Respond = _ => Task.FromResult(Reply(http: _backend.Urls.Count == 1 ? 500 : 200));
        (OcpiResponse response, bool isPlain) =
            await _rig.Partner.Client.ProbeAsync(BridgeRig.Registered, $"{Origin}/open", Stop);
        Assert.Equal((true, false), (response.IsSuccess, isPlain));
    }

    [Fact]
    public async Task An_object_that_changes_while_it_is_sent_is_sent_again_afterwards()
    {
        TaskCompletionSource<HttpResponseMessage> first = new();
        _backend.Respond = request =>
            request.RequestUri!.Segments[^1] == "a" && !first.Task.IsCompleted
                ? first.Task
                : Task.FromResult(Reply());
        await _rig.StartAsync(BridgeRig.Registered);
        await MarkAsync("a");
        await ExpectAsync(() => _backend.Urls.Count == 1);
        await MarkAsync("a", "b");
        await ExpectAsync(() => _rig.Context.Outbox.Count(BridgeRig.Name) == 1);
        Assert.Equal([$"{Origin}/cdrs/a", $"{Origin}/cdrs/b"], _backend.Urls);

        first.SetResult(Reply());
        await ExpectAsync(() => _rig.Context.Outbox.Count(BridgeRig.Name) == 0);
        Assert.Equal(3, _backend.Urls.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_object_waits_for_one_attempt_of_the_kind_before_it(bool succeeds)
    {
        TaskCompletionSource<OcpiResponse?> session = new();
        await _rig.StartAsync(BridgeRig.Registered);
        OcpiOutbox outbox = _rig.Context.Outbox;
        outbox.Register("session", (_, _) => session.Task);
        await _rig.Context.Database.WriteAsync(
            db => outbox.Mark(db, BridgeRig.Name, "session", "a", OutboxPriority.Live));

        await MarkAsync("a", "b");
        await ExpectAsync(() => outbox.CountMoney(BridgeRig.Name) < 2);
        string[] early = [.. _backend.Urls];
        session.SetResult(succeeds ? null : new OcpiResponse(OcpiOutcome.Rejected));

        Assert.Equal([$"{Origin}/cdrs/b"], early);
        await ExpectAsync(() => outbox.CountMoney(BridgeRig.Name) == 0);
    }

    [Theory]
    [InlineData(200, 2001)]
    [InlineData(503, 3000)]
    public async Task A_failing_object_is_listed_kept_and_holds_up_no_other(int http, int status)
    {
        _backend.Respond = request => Task.FromResult(
            request.RequestUri!.Segments[^1] == "bad" ? Reply(null, status, http) : Reply());
        await _rig.StartAsync(BridgeRig.Registered);
        await MarkAsync("bad", "good");
        await AdvanceUntilAsync(() => _rig.Context.Problems.List().Count > 0, seconds: 20);
        OcpiProblem problem = Assert.Single(_rig.Context.Problems.List());
        Assert.Equal(("cdr bad", true), (problem.Key, problem.IsAboutMoney));
        Assert.Equal(1, _rig.Context.Outbox.CountMoney(BridgeRig.Name));
        Assert.NotEmpty(_rig.Bridge.WhyNotRemove(_rig.Partner));

        _backend.Respond = _ => Task.FromResult(Reply());
        await AdvanceUntilAsync(() => _rig.Context.Outbox.Count(BridgeRig.Name) == 0, seconds: 60);
        Assert.Empty(_rig.Context.Problems.List());
    }

    [Fact]
    public async Task A_backend_is_offline_after_90_seconds_without_a_response()
    {
        await _rig.StartAsync(BridgeRig.Registered);
        await ExpectAsync(() => _rig.Partner.IsReachable);
        _backend.IsDown = true;
        _time.Clock.Advance(TimeSpan.FromSeconds(89));
        Assert.True(_rig.Partner.IsReachable);
        _time.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.False(_rig.Partner.IsReachable);
        _backend.IsDown = false;
        await AdvanceUntilAsync(() => _rig.Partner.IsReachable);
    }

    [Fact]
    public async Task The_first_pull_is_full_and_later_ones_overlap_the_last()
    {
        _pulls = true;
        _backend.Respond = _ => Task.FromResult(Page(2, null, ("A", "SIM"), ("B", "XYZ")));
        await _rig.StartAsync(BridgeRig.Registered);
        await ExpectAsync(() => _pulled.Count == 2);
        await AdvanceUntilAsync(() => _pulled.Count >= 4);
        Assert.Equal(["A", "full", "A", "changes"], _pulled.Take(4));
        Assert.Equal(
            [
                $"{Origin}/locations?offset=0&limit=50",
                $"{Origin}/locations?date_from=2027-01-10T11%3A50%3A00Z&offset=0&limit=50",
            ],
            _backend.Urls.Take(2));

        _time.Clock.Advance(TimeSpan.FromDays(1));
        await AdvanceUntilAsync(() => _pulled.Count(each => each == "full") == 2);
    }

    [Fact]
    public async Task A_list_that_ends_early_or_repeats_is_not_complete()
    {
        await _rig.StartAsync(BridgeRig.Registered);
        _backend.Respond = _ => Task.FromResult(Page(2, null, ("A", "SIM")));
        Assert.Contains("announced 2", await CrawlAsync(), StringComparison.Ordinal);
        _backend.Respond = request => Task.FromResult(
            request.RequestUri!.Query.Contains("offset=0", StringComparison.Ordinal)
                ? Page(2, null, ("A", "SIM"))
                : Page(2, null));
        Assert.Contains("announced 2", await CrawlAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("BCDEF")]
    [InlineData("BCDEFG")]
    public async Task An_object_deleted_during_a_pull_hides_no_other(string later)
    {
        await _rig.StartAsync(BridgeRig.Registered);
        string list = "ABCDEF";
        _backend.Respond = request =>
        {
            int offset = int.Parse(
                HttpUtility.ParseQueryString(request.RequestUri!.Query)["offset"]!,
                CultureInfo.InvariantCulture);
            HttpResponseMessage page = Page(
                list.Length,
                offset + 2 < list.Length ? $"{Origin}/locations?offset={offset + 2}" : null,
                [.. list.Skip(offset).Take(2).Select(id => ($"{id}", "SIM"))]);
            list = later;
            return Task.FromResult(page);
        };
        Assert.Null(await _rig.Partner.CrawlAsync(
            ModuleIds.Locations, ObjectKind.Location, null,
            page => NoteAsync(string.Concat(page.Select(each => each["id"]))), Stop));
        Assert.Equal("A" + later, string.Concat(_pulled));
    }

    [Fact]
    public async Task Links_redirects_and_results_stay_at_the_backends_origins()
    {
        const string Other = "https://other.example/x";
        await _rig.StartAsync(BridgeRig.Registered);
        _backend.Respond = _ => Task.FromResult(_backend.Urls.Count == 1
            ? Page(2, Other, ("A", "SIM"))
            : Page(2, null, ("B", "SIM")));
        Assert.Null(await CrawlAsync());

        _backend.Respond = _ => Task.FromResult(new HttpResponseMessage
        {
            StatusCode = System.Net.HttpStatusCode.TemporaryRedirect,
            Headers = { Location = new Uri(Other) },
        });
        Assert.Contains("--origin https://other.", await CrawlAsync(), StringComparison.Ordinal);
        foreach (string url in (string[])
            [Other, "http://backend.example/x", $"{Origin}:444/x", $"{Origin}@other.example", "x"])
        {
            OcpiResponse result = await _rig.Partner.PostResultAsync(url, [], null, null, Stop);
            Assert.Equal(OcpiOutcome.NotSent, result.Outcome);
        }

        Assert.All(
            _backend.Urls, x => Assert.StartsWith($"{Origin}/loc", x, StringComparison.Ordinal));
        Assert.Null(OcpiOrigins.WhyNotCallable(
            BridgeRig.Registered with { Origins = ["https://other.example"] }, Other));
    }

    [Fact]
    public void A_remote_backend_cannot_name_plain_http_or_loopback()
    {
        OcpiConnection remote = BridgeRig.Registered;
        OcpiConnection plain = remote with { Settings = remote.Settings.Add("allow-http", "true") };
        Assert.Throws<HandshakeException>(
            () => BackendDiscovery.RequireSafe(remote, "http://backend.example", "cdrs"));
        Assert.Throws<HandshakeException>(
            () => BackendDiscovery.RequireSafe(plain, "http://localhost:1/cdrs", "cdrs"));
        BackendDiscovery.RequireSafe(plain, "http://backend.example", "cdrs");
    }

    [Fact]
    public async Task A_backends_error_text_is_kept_without_card_ids_and_tokens()
    {
        await _rig.StartAsync(BridgeRig.Registered);
        _backend.Respond = _ => Task.FromResult(
            Reply(null, 2001, 200, "Card anacard clashes with 04A22B7A for token-out"));
        OcpiResponse response = await _rig.Partner.SendAsync(
            new(HttpMethod.Put, ModuleIds.Tokens, OcpiSide.Receiver, "BR", "TOM", "ANACARD"), Stop);
        Assert.EndsWith("*** clashes with *** for ***.", response.Why, StringComparison.Ordinal);
        Assert.Contains(_rig.Partner.Trace.After(0), each => each.Path == "tokens/BR/TOM/***");
    }

    [Fact]
    public async Task A_write_that_throws_is_rolled_back_alone()
    {
        await _rig.StartAsync();
        OcpiProblems problems = _rig.Context.Problems;
        int synced = 0;
        Database database = _rig.Context.Database;
        Task[] writes = [.. Enumerable.Range(0, 100).Select(at => database.WriteAsync(db =>
        {
            problems.Raise(db, new("main", "test", $"{at}", "Text.") { IsAboutMoney = at == 0 });
            database.AfterSync(() => synced++);
            ArgumentOutOfRangeException.ThrowIfEqual(at, 50);
        }))];
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => Task.WhenAll(writes));
        Assert.Equal((99, 99L), (synced, problems.Count("main")));

        await problems.TrimAsync(perKindMax: 2);
        Assert.Equal(["0", "98", "99"], problems.List().Select(each => each.Key));
    }

    private static HttpResponseMessage Page(
        int total, string? link, params (string Id, string Party)[] items)
    {
        HttpResponseMessage page = Reply(new JsonArray([.. items.Select(each => new JsonObject
        {
            ["id"] = each.Id,
            ["country_code"] = "BR",
            ["party_id"] = each.Party,
        })]));
        page.Headers.Add("X-Total-Count", $"{total}");
        page.Headers.TryAddWithoutValidation("Link", link is null ? "" : $"<{link}>; rel=\"next\"");
        return page;
    }

    private void Prepare(OcpiContext context)
    {
        context.Outbox.Register(
            "cdr",
            async (item, ct) => await item.Partner.SendAsync(
                new(HttpMethod.Post, ModuleIds.Cdrs, OcpiSide.Receiver, item.Key), ct),
            after: ("session", OcpiVersion.V221));
        if (_pulls)
        {
            context.Pulls.Add(new(
                ModuleIds.Locations, ObjectKind.Location,
                (_, page, _) => NoteAsync(string.Join(' ', page.Select(each => each["id"]))))
            {
                CompleteAsync = (run, _) => NoteAsync(run.IsFull ? "full" : "changes"),
            });
        }
    }

    private Task NoteAsync(string step)
    {
        _pulled.Enqueue(step);
        return Task.CompletedTask;
    }

    private Task<string?> CrawlAsync() => _rig.Partner.CrawlAsync(
        ModuleIds.Locations, ObjectKind.Location, null, _ => Task.CompletedTask, Stop);

    private Task MarkAsync(params string[] keys) => _rig.Context.Database.WriteAsync(
        db => Array.ForEach(keys, key =>
            _rig.Context.Outbox.Mark(db, BridgeRig.Name, "cdr", key, OutboxPriority.Money)));

    /// <summary>Checks a condition that must hold without any timer.</summary>
    private async Task ExpectAsync(Func<bool> condition)
    {
        await _time.SettleAsync();
        Assert.True(condition());
    }

    private async Task AdvanceUntilAsync(Func<bool> condition, int seconds = 5)
    {
        await _time.SettleAsync();
        for (DateTimeOffset end = _time.Now.AddDays(1); !condition();)
        {
            Assert.True(_time.Now < end, "The condition did not hold within a day.");
            await _time.PassAsync(seconds);
        }
    }
}
