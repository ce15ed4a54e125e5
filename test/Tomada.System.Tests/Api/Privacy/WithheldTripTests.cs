using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api.Control;
using Tomada.Audit;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Hosting;

namespace Tomada.Api.Tests.Privacy;

/// <summary>What a real network shows to a reader without a token.</summary>
public sealed class WithheldTripTests : IAsyncLifetime
{
    /// <summary>The routes that show a trip's places or windows to a reader with a token.</summary>
    private static readonly string[] s_revealing =
    [
        "/tile/{**path}", "/v1/archive/{**id}", "/v1/blocks/{height}", "/v1/cdrs",
        "/v1/cdrs/{**id}", "/v1/export/transactions.csv", "/v1/export/transactions.jsonl",
        "/v1/export/transactions.parquet", "/v1/follow/archive/{batch}/{from}", "/v1/follow/blocks",
        "/v1/follow/snapshot/{height}/{part}", "/v1/log/{index}/receipt", "/v1/sessions/{**id}",
        "/v1/state", "/v1/state/{path}", "/v1/transactions", "/v1/transactions/{id}",
        "/v1/transactions/{id}/receipt", "/v1/trips", "/v1/trips/{id}", "/v1/waiting",
        "/v1/locations", "/v1/statuses",
    ];

    private readonly TempDirectory _folder = new();

    private readonly OneCompany _company = new()
    {
        IsSimulated = false,
        Rules = Rules.Default with { ArchiveThreshold = 0 },
    };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await _company.InitializeAsync();
        await _company.PassAsync(TimeSpan.FromDays(2));
    }

    public async ValueTask DisposeAsync()
    {
        await _company.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task No_route_reveals_the_places_or_windows_of_an_open_trip(long seed)
    {
        PlantedTrips planted = new(_company, seed);
        PublicWalk walk = new(_company, planted);
        await planted.PublishAsync();
        await RestartAsync();

        // The EVSEs are public. Only further mentions of them come from the trips.
        Dictionary<string, byte[]> before = await walk.ReadAsync(null);
        await planted.PlantAsync();
        await _company.PassAsync(TimeSpan.FromHours(2));
        await _company.ApplyAsync(new ClosePeriod(2));
        await RestartAsync();

        // The reader goes first, and fills the caches.
        Assert.Empty(s_revealing.Except(await FindLeaksAsync(_company.CreateToken())));
        Assert.Empty(await FindLeaksAsync(null));
        string own = ControlToken.LoadOrCreate(_company.Store.DataDirectory);
        Assert.Contains("/v1/cdrs/{**id}", await FindLeaksAsync(own));
        Assert.Empty(await FindLeaksAsync(own[..^1]));

        async Task<HashSet<string>> FindLeaksAsync(string? token) =>
        [
            .. from route in await walk.ReadAsync(token)
               where planted.CountWindows(route.Value) > 0
                   || PlantedTrips.CountPlaces(route.Value)
                       > PlantedTrips.CountPlaces(before[route.Key])
               select route.Key,
        ];
    }

    [Fact]
    public async Task Every_transaction_is_listed_at_once_and_its_trip_a_day_after_it_ends()
    {
        PlantedTrips planted = await PlantAsync();
        string trip = $"/v1/trips/{planted.Driven}";

        List<JsonElement> all = await _company.Client.WalkAsync("/v1/transactions?limit=100");
        JsonElement manifest = await _company.Client.ReadAsync("/v1/export/transactions/manifest");
        Assert.Equal(manifest.GetProperty("rows").GetInt32(), all.Count);
        Assert.Equal(
            """{"amounts":[{"kind":"CDR","amount":{"amount":1950,"currency":"BRL"}}]}""",
            all.First(each => each.GetProperty("kind").GetString() == nameof(ReportLeg))
                .GetProperty("withheld").GetRawText());
        ApiAnswer proposal = await _company.Client.GetAsync($"/v1/transactions/{planted.Driven}");
        Assert.Equal("no-cache", proposal.Header("Cache-Control"));
        Assert.Equal(1, await CountLegsAsync($"/v1/trips/{_company.Driven}"));

        // A rule is public, but its proof has the hashes of the calendars.
        JsonElement rules = await _company.Client.ReadAsync("/v1/state?table=rules&key=0");
        Assert.True(rules.GetProperty("present").GetBoolean());
        Assert.Empty(rules.GetProperty("siblings").EnumerateArray());
        Assert.Equal("", rules.GetProperty("bytes").GetString());

        // One open trip does not hold back another.
        await _company.JumpToAsync(planted.End.Plus(TimeSpan.FromHours(23)));
        Assert.Equal(1, await CountLegsAsync($"/v1/trips/{planted.Finished}"));
        Assert.Equal(0, await CountLegsAsync(trip));

        await _company.JumpToAsync(planted.End.Plus(TimeSpan.FromHours(24.1)));
        Assert.Equal(2, await CountLegsAsync(trip));
        Assert.DoesNotContain(
            await _company.Client.WalkAsync("/v1/transactions?limit=100"),
            each => each.TryGetProperty("withheld", out _));
    }

    [Fact]
    public async Task A_vote_for_a_shorter_horizon_releases_no_open_trip()
    {
        PlantedTrips planted = await PlantAsync();
        Rules rules = _company.Desk.State.Rules;
        await _company.ApplyAsync(
            new SetRules(rules with { Version = rules.Version + 1, HorizonMs = 86_400_000 }));

        await _company.PassAsync(TimeSpan.FromDays(7));

        JsonElement found = await _company.Client.ReadAsync($"/v1/transactions/{planted.Driven}");
        Assert.True(found.TryGetProperty("withheld", out _));
    }

    [Fact]
    public async Task A_mirror_with_a_token_that_is_not_accepted_fails()
    {
        using HttpClient http = new() { BaseAddress = _company.Client.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", _company.CreateToken()[..^4]);
        MirrorUpdate update = new(
            new(_folder.Path), new HttpLog(http, TimeProvider.System).FetchAsync, Ed25519.Verify);

        await Assert.ThrowsAsync<LogUnreachableException>(() => update.RunAsync(null, Stop));
    }

    [Fact]
    public async Task A_mirror_and_a_follower_stop_before_an_open_trip_and_continue_later()
    {
        PlantedTrips planted = await PlantAsync();
        long released = _company.Store.Chain.FindTransaction(new(planted.Driven.Digest))!
            .Value.Height - 1;
        MirrorFolder mirror = new(Path.Combine(_folder.Path, "mirror"));
        string data = Path.Combine(_folder.Path, "follower");
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        Task following = FollowerHost.RunAsync(
            new(data, [_company.Client.Address]) { Listen = new(IPAddress.Loopback, 0) },
            stop.Token);
        try
        {
            await Eventually.UntilAsync(() => NodeEndpoints.TryLoad(data)?.Http is not null);
            using ApiClient follower = new(IPEndPoint.Parse(NodeEndpoints.TryLoad(data)!.Http!));
            await ReachAsync(follower, released, isWhole: false);
            using MemoryStream export =
                new(await _company.Client.BytesAsync("/v1/export/transactions.csv"));
            Assert.Empty(ExportCheck.Run(export, mirror).Findings);

            await _company.JumpToAsync(planted.End.Plus(TimeSpan.FromHours(25)));
            await _company.AddBlockAsync();
            await ReachAsync(follower, _company.Desk.State.Height, isWhole: true);
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAny(following);
        }

        async Task ReachAsync(ApiClient follower, long height, bool isWhole)
        {
            await _company.Log.CosignedAsync(
                _company.Desk.State.Size - 1, Timeout.InfiniteTimeSpan, Stop);
            using HttpClient http = new() { BaseAddress = _company.Client.Address };
            MirrorUpdate update =
                new(mirror, new HttpLog(http, TimeProvider.System).FetchAsync, Ed25519.Verify);
            Assert.Empty((await update.RunAsync(null, Stop)).Findings);
            AuditReport replay = LogReplay.Run(mirror);
            Assert.Empty(replay.Findings);
            Assert.Equal(height, replay.Counts.Single(each => each.Id == "replayed").Measured);
            Assert.Equal(isWhole, replay.Notes.IsEmpty);

            await Eventually.UntilAsync(async () =>
            {
                JsonElement network = await follower.ReadAsync("/v1/network");
                return network.GetProperty("height").GetInt64() == height
                    && network.GetProperty("follower").TryGetProperty("lagMs", out _) == isWhole
                    && network.GetProperty("follower").TryGetProperty("heldBack", out _) != isWhole;
            });
        }
    }

    private async Task<PlantedTrips> PlantAsync()
    {
        PlantedTrips planted = new(_company, 3);
        await planted.PublishAsync();
        await planted.PlantAsync();
        return planted;
    }

    private async Task<int> CountLegsAsync(string trip) =>
        (await _company.Client.ReadAsync(trip)).GetProperty("legs").GetArrayLength();

    [Fact]
    public async Task A_rejected_trip_in_a_pruned_block_does_not_withhold_the_log()
    {
        await _company.PassAsync(TimeSpan.FromDays(10));
        await _company.Client.TextAsync(
            $"/v1/log/{_company.Desk.State.Size - 1}/receipt?wait=10s");
        OldBlocks old = new(
            _company.Desk, _company.Store, _company.Log, TimeSpan.FromDays(7), _company.Wall,
            NullLogger.Instance);
        _company.Store.Chain.Keep(old.Before(_company.Desk.State.Height)!);
        await old.RemoveAsync(Stop);
        await RestartAsync();

        JsonElement readable = await _company.Client.ReadAsync("/v1/log/readable");

        Assert.Equal(_company.Desk.State.Height, readable.GetProperty("height").GetInt64());
    }

    private async Task RestartAsync()
    {
        await _company.CloseAsync(writesSnapshot: true);
        await _company.OpenAsync();
    }
}
