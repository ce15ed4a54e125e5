using System.Net;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain.Tests.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Following;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.PublicApi;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Following;

/// <summary>A follower serves what a member serves, and rejects a wrong start.</summary>
public sealed class FollowerTests(Members members) : IClassFixture<Members>
{
    private const string Journey =
        """
        {"from": "salvador", "to": "feira-de-santana", "startSocPermille": 900,
         "departure": "DEPARTURE",
         "vehicle": {"id": "car", "name": "Car", "batteryWh": 44900, "acPowerMaxW": 7000,
           "consumption": {"rollingWhPerKm": 46, "airWhPerKmAt100": 96, "auxiliaryW": 1000},
           "dcCurve": [{"socPermille": 0, "powerW": 48000}, {"socPermille": 1000, "powerW": 9000}],
           "connectors": ["IEC_62196_T2_COMBO"]}}
        """;

    // A body waits for the server's consent, because sending a rejected one can fail halfway.
    private static readonly HttpClient s_http =
        new(new SocketsHttpHandler { Expect100ContinueTimeout = Timeout.InfiniteTimeSpan })
        {
            DefaultRequestHeaders = { ExpectContinue = true },
        };

    private static CancellationToken Stop => Members.Stop;

    [Fact]
    public async Task A_follower_and_its_follower_respond_like_the_member()
    {
        await using TestFollower first = await StartAsync(members.A.Url);
        await using TestFollower second = await StartAsync(first.Url);
        (EvseId evse, long height) = await PublishEvseAsync();
        await second.ReachAsync(height);
        JsonNode newest = JsonNode.Parse(await ReadAsync(members.A.Url, "/v1/transactions"))!;
        string transaction = (string)newest["items"]![0]!["id"]!;

        foreach (string path in (string[])
        [
            "/v1/network/genesis", "/v1/network/policy", "/checkpoint", "/v1/companies",
            "/v1/tariffs", "/v1/blocks", "/v1/blocks/1", $"/v1/blocks/{height}/certificate",
            "/v1/transactions", $"/v1/transactions/{transaction}",
            $"/v1/transactions/{transaction}/receipt", "/v1/trips", "/v1/cdrs", "/v1/settlements",
            "/v1/evidence", "/v1/governance/proposals", "/v1/proofs/consistency?from=1",
            "/tile/0/000.p/3", "/tile/entries/000.p/3", $"/v1/state?table=evse&key={evse}",
            "/v1/export/transactions.csv", "/v1/places?name=salv", "/openapi/v1.json",
        ])
        {
            await Eventually.UntilAsync(
                async () => await ReadAsync(members.A.Url, path) is var expected
                    && await ReadAsync(first.Url, path) == expected
                    && await ReadAsync(second.Url, path) == expected,
                path);
        }

        string journey = Journey.Replace(
            "DEPARTURE", $"{members.A.Ledger.Now().Plus(TimeSpan.FromHours(1))}",
            StringComparison.Ordinal);
        (HttpStatusCode status, string plans) = await PlanAsync(members.A.Url, journey);
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Equal((status, plans), await PlanAsync(second.Url, journey));

        // The CPO's signed forecast arrives through both followers.
        await Eventually.UntilAsync(
            () => second.Feature.Chain.Outlooks.View.Book.EndsMs < long.MaxValue);
        JsonNode network = JsonNode.Parse(await ReadAsync(second.Url, "/v1/network"))!;
        Assert.Equal("zz-000", (string?)network["self"]);
        Assert.Equal(1, (int)network["follower"]!["sources"]!);
    }

    [Fact]
    public async Task A_forged_or_expired_forecast_is_ignored()
    {
        await using TestFollower follower = await StartAsync(members.A.Url);
        await follower.ReachAsync(members.A.Ledger.State.Height);
        Timestamp now = members.A.Ledger.WallNow();
        OutlookContent content = new(now, 90_000, now, 300_000, [
            new(new EvseId(members.A.Company, "e"), EvseCondition.Working, [])]);

        Assert.True(Take(content, members.A.Keys));
        Assert.False(Take(content, members.B.Keys));
        Assert.False(Take(content with { At = new(now.UnixMs - 90_000) }, members.A.Keys));

        bool Take(OutlookContent said, NodeKeys keys) => follower.Feature.Chain.Outlooks
            .TakeRelayed(SignedOutlook.Sign(follower.State.Network, said, keys.SignIdentity));
    }

    [Theory]
    [InlineData("{", 400)]
    [InlineData("{}", 400)]
    [InlineData("far", 422)]
    [InlineData("large", 413)]
    public async Task A_bad_plan_request_is_rejected(string body, int status)
    {
        body = body switch
        {
            "far" => Journey.Replace("\"DEPARTURE\"", "null", StringComparison.Ordinal)
                .Replace("feira-de-santana", "recife", StringComparison.Ordinal),
            "large" => new string(' ', PublicApiLimits.PlanBytesMax + 1),
            _ => body,
        };
        Assert.Equal(status, (int)(await PlanAsync(members.A.Url, body)).Status);
    }

    [Theory]
    [InlineData("/v1/plans", PublicApiLimits.PlanBytesMax + 1)]
    [InlineData("/v1/locations", PublicApiLimits.PlanBytesMax)]
    public async Task A_client_does_not_reuse_a_connection_whose_body_was_rejected(
        string path, int bytes)
    {
        using StringContent body = new(new string(' ', bytes));
        using HttpResponseMessage response =
            await s_http.PostAsync(new Uri(members.A.Url, path), body, Stop);
        Assert.False(response.IsSuccessStatusCode);
        Assert.True(response.Headers.ConnectionClose);
    }

    [Fact]
    public async Task One_address_cannot_fill_the_queue_of_plans_or_hold_a_pool_thread()
    {
        using TempDirectory directory = new();
        await using LoneNode member = new(directory.Path);
        member.Start(long.MaxValue);
        using ManualResetEventSlim finish = new();
        bool usesPool = false;
        await using PublicApiHost api = await member.ServeAsync(new()
        {
            Plan = (_, _, _) =>
            {
                usesPool |= Thread.CurrentThread.IsThreadPoolThread;
                finish.Wait(TimeSpan.FromSeconds(60), CancellationToken.None);
                return Reply.Refused(new(Guid.CreateVersion7()), ReplyCode.NotFound, "no road");
            },
        });
        string journey = Journey.Replace("\"DEPARTURE\"", "null", StringComparison.Ordinal);

        Task<(HttpStatusCode Status, string Body)>[] plans =
        [
            .. Enumerable.Range(0, PublicApiLimits.PlansWaitingPerAddressMax + 1)
                .Select(_ => PlanAsync(new($"http://{api.Endpoint}"), journey)),
        ];
        HttpStatusCode first = (await await Task.WhenAny(plans)).Status;
        finish.Set();

        Assert.Equal(HttpStatusCode.ServiceUnavailable, first);
        Assert.Single(await Task.WhenAll(plans), each => each.Status == first);
        Assert.False(usesPool);
    }

    [Fact]
    public async Task A_long_plan_holds_up_no_other_and_ends_when_its_client_leaves()
    {
        using TempDirectory directory = new();
        await using LoneNode member = new(directory.Path);
        member.Start(long.MaxValue);
        TaskCompletionSource<CancellationToken> first =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using PublicApiHost api = await member.ServeAsync(new()
        {
            Plan = (_, _, ct) =>
            {
                if (first.TrySetResult(ct))
                {
                    ct.WaitHandle.WaitOne();
                }

                return Reply.Refused(new(Guid.CreateVersion7()), ReplyCode.NotFound, "no road");
            },
        });
        Uri node = new($"http://{api.Endpoint}");
        string journey = Journey.Replace("\"DEPARTURE\"", "null", StringComparison.Ordinal);
        using StringContent body = new(journey);
        using CancellationTokenSource leaves = new();
        Task slow = s_http.PostAsync(new Uri(node, "/v1/plans"), body, leaves.Token);
        CancellationToken search = await first.Task.WaitAsync(Stop);

        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await PlanAsync(node, journey)).Status);
        await leaves.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => slow);
        await Eventually.UntilAsync(() => search.IsCancellationRequested);
    }

    [Fact]
    public async Task It_restarts_without_its_source_and_repairs_a_damaged_block()
    {
        FollowerOptions options = new(members.NewDirectory(), [members.A.Url]);
        await members.GrowAsync();
        long height = await members.GrowAsync();
        await using (TestFollower first = await TestFollower.StartAsync(options))
        {
            await first.ReachAsync(height);
            Assert.Equal(members.A.Ledger.State.Tip, (await first.StopAsync())!.State.Tip);
        }

        using FaultyLink down = new() { Instead = _ => throw new HttpRequestException("Down") };
        await using (TestFollower alone = await TestFollower.StartAsync(down.Before(options)))
        {
            await alone.ReachAsync(height);
            Assert.False(alone.Feature.Loop.IsCurrent);
        }

        using (SqliteConnection database = new(
            $"Data Source={Path.Combine(options.DataDirectory, "node.db")};Pooling=False"))
        {
            await database.OpenAsync(Stop);
            using SqliteCommand damage =
                new("UPDATE blocks SET bytes = x'00' WHERE height = 2", database);
            Assert.Equal(1, await damage.ExecuteNonQueryAsync(Stop));
        }

        height = await members.GrowAsync();
        await using TestFollower again = await TestFollower.StartAsync(options);
        await again.ReachAsync(height);
        Assert.Empty(again.Store.Chain.ReadMissing());
        Assert.Equal(members.A.Ledger.State.Tip, again.State.Tip);
    }

    [Fact]
    public async Task Another_network_stops_it_and_changes_nothing()
    {
        using TempDirectory elsewhere = new();
        await using LoneNode other = new(elsewhere.Path);
        other.Start(long.MaxValue);
        await using PublicApiHost api = await other.ServeAsync();
        Uri foreign = new($"http://{api.Endpoint}");
        FollowerOptions options = new(members.NewDirectory(), [members.A.Url]);

        await RejectAsync(options with { Sources = [members.A.Url, foreign] }, "serves network");
        await RejectAsync(options with { Network = other.Genesis.NetworkId }, "--network is");
        Assert.False(Directory.Exists(options.DataDirectory));

        await using (TestFollower follower = await TestFollower.StartAsync(options))
        {
            await follower.ReachAsync(1);
        }

        string[] before = Contents(options.DataDirectory);
        await RejectAsync(
            options with { Sources = [foreign] }, $"serves network {other.Genesis.NetworkId}");
        await RejectAsync(options with { Network = other.Genesis.NetworkId }, "--network is");
        DataDirectoryException asVoter = await Assert.ThrowsAsync<DataDirectoryException>(
            () => NodeHost.RunAsync(options.DataDirectory, Stop));
        Assert.Contains("belongs to a follower", asVoter.Message, StringComparison.Ordinal);
        Assert.Equal(before, Contents(options.DataDirectory));
    }

    [Fact]
    public Task It_rejects_the_directory_of_a_company() =>
        RejectAsync(new(members.B.Data, [members.A.Url]), "belongs to a company's node");

    [Fact]
    public async Task It_rejects_an_audit_mirror_and_leaves_it_unchanged()
    {
        string mirror = Directory.CreateDirectory(members.NewDirectory()).FullName;
        await File.WriteAllBytesAsync(
            Path.Combine(mirror, "genesis"), Genesis.Codec.Encode(members.A.Ledger.State.Genesis),
            Members.Stop);
        string[] before = Contents(mirror);

        await RejectAsync(new(mirror, [members.A.Url]), "holds an audit mirror");

        Assert.Equal(before, Contents(mirror));
    }

    [Fact]
    public async Task A_busy_port_and_a_wrong_scheme_are_explained_in_terms_of_its_options()
    {
        Uri secure = new($"https://{members.A.Addresses!.Http}");
        UserException scheme = await Assert.ThrowsAsync<UserException>(
            () => TestFollower.StartAsync(new(members.NewDirectory(), [secure])));
        Assert.Contains("use http://", scheme.Message, StringComparison.Ordinal);

        await RejectAsync(
            new(members.NewDirectory(), [members.A.Url])
            {
                Metrics = IPEndPoint.Parse(members.A.Addresses.Http!),
            },
            "choose another address with --metrics");
    }

    [Fact]
    public async Task A_first_start_without_a_working_source_creates_nothing()
    {
        FollowerOptions options = new(members.NewDirectory(), [new(members.A.Url, "/wrong")]);

        UserException error =
            await Assert.ThrowsAsync<UserException>(() => TestFollower.StartAsync(options));

        Assert.Equal(ExitCodes.Unreachable, error.ExitCode);
        Assert.Contains("does not serve followers", error.Message, StringComparison.Ordinal);
        Assert.False(Directory.Exists(options.DataDirectory));
    }

    [Theory]
    [InlineData(false, "Loaded the snapshot")]
    [InlineData(true, "Discarded the snapshot")]
    public async Task It_starts_from_a_snapshot_unless_that_is_forged(bool isForged, string line)
    {
        using TempDirectory directory = new();
        await using LoneNode member = new(directory.Path);
        member.Start(snapshotEntriesMin: 10);
        await member.GrowAsync(20);
        await using PublicApiHost api = await member.ServeAsync();
        using FaultyLink link = new();
        link.Body = (path, body) =>
        {
            int at = body.AsSpan().IndexOf("Posto"u8);
            if (isForged && at >= 0 && path.Contains("snapshot/", StringComparison.Ordinal))
            {
                body[at] = (byte)'R';
            }

            return body;
        };

        await using TestFollower follower = await TestFollower.StartAsync(link.Before(
            new(members.NewDirectory(), [new($"http://{api.Endpoint}")]) { SnapshotGapMin = 5 }));

        Assert.True(follower.Logged(line));
        await follower.ReachAsync(20);
        Assert.Equal(member.Desk.State.Tip, follower.State.Tip);
        Assert.Empty(follower.Store.Chain.ReadMissing());
    }

    [Fact]
    public async Task It_fetches_a_missing_archive_batch_and_rejects_a_forged_one()
    {
        await using OneCompany member =
            new() { Rules = Rules.Default with { ArchiveThreshold = 0 } };
        await member.InitializeAsync();
        await member.PassAsync(TimeSpan.FromHours(2));
        using FaultyLink link = new();
        link.Body = (path, body) => path.Contains("archive/", StringComparison.Ordinal)
            ? [.. body[..^1], (byte)(body[^1] ^ 1)]
            : body;
        await using TestFollower follower = await TestFollower.StartAsync(
            link.Before(new(members.NewDirectory(), [new($"http://{member.Host.Endpoint}")])));
        await follower.ReachAsync(member.Desk.State.Height);
        HistoryView history = new(follower.State, follower.Store.History);

        history.Read(db => db.Execute("DELETE FROM archived"));
        history.Read(
            db => db.Execute("DELETE FROM reach WHERE part = ?1", (int)HistoryPart.Batches));
        await follower.LogsAsync("Rejected archive batch 1");
        Assert.Null(history.Trip(member.Driven));
        link.Body = (_, body) => body;

        await Eventually.UntilAsync(() => !history.Archive.HasGaps(history.State));
        Assert.Single(history.Trip(member.Driven)!.Cdrs);
    }

    [Fact]
    public async Task It_prunes_below_its_own_snapshots_and_restarts_from_them()
    {
        // With several members, the kept blocks would have to span the end of a leader's term.
        using TempDirectory directory = new();
        await using LoneNode member = new(directory.Path);
        member.Start(NodeLimits.SnapshotEntriesMin);
        await using PublicApiHost api = await member.ServeAsync();
        Uri url = new($"http://{api.Endpoint}");
        FollowerOptions options = new(members.NewDirectory(), [url]) { SnapshotEntriesMin = 1 };
        await GrowAsync();
        await using (TestFollower whole = await TestFollower.StartAsync(options))
        {
            while (whole.Store.Snapshots.ReadHeads().Count(each => each.Height > 2)
                < NodeLimits.SnapshotsKept)
            {
                await whole.ReachAsync(await GrowAsync());
            }
        }

        // A start saves the log's tree, so that the next one can prune at its first attempt.
        await using (TestFollower saving = await TestFollower.StartAsync(options))
        {
            await Eventually.UntilAsync(
                () => saving.Feature.Chain.Log.View.Height == saving.State.Height);
        }

        await using (TestFollower pruning =
            await TestFollower.StartAsync(options with { KeepBlocksFor = TimeSpan.Zero }))
        {
            await Eventually.UntilAsync(() => pruning.Store.Chain.ReadBlock(1) is null);
        }

        await using TestFollower pruned = await TestFollower.StartAsync(options);
        await pruned.ReachAsync(await GrowAsync());
        await using TestFollower late = await StartAsync(pruned.Url);
        await late.ReachAsync(await GrowAsync());
        Assert.InRange(late.Store.Chain.KeptHeight, pruned.Store.Chain.KeptHeight, long.MaxValue);
        Assert.True(late.Logged("No reachable node has all blocks"));

        await using TestFollower archive = await TestFollower.StartAsync(
            new(members.NewDirectory(), [pruned.Url, url]));
        await archive.ReachAsync(await GrowAsync());
        Assert.NotNull(archive.Store.Chain.ReadBlock(1));

        async Task<long> GrowAsync()
        {
            await member.GrowAsync(member.Desk.State.Height + 1);
            return member.Desk.State.Height;
        }
    }

    private Task<TestFollower> StartAsync(Uri source) =>
        TestFollower.StartAsync(new(members.NewDirectory(), [source]));

    private async Task<(EvseId Evse, long Height)> PublishEvseAsync()
    {
        CompanyId company = members.A.Company;
        (EvseId evse, TariffId tariff) = (new(company, "dc-1"), new(company, "dc"));
        await members.A.ApplyAsync(new PutTariff(tariff, new Tariff(Currency.Brl, [
            new TariffElement([new PriceComponent(TariffDimension.Energy, 1_950_000, 1)])])));
        return (evse, await members.A.ApplyAsync(new PutEvse(
            evse, new LocationId(company, "posto"), members.B.Keys.IdentityKey,
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 150_000)], tariff)));
    }

    private static async Task RejectAsync(FollowerOptions options, string message)
    {
        DataDirectoryException error = await Assert.ThrowsAsync<DataDirectoryException>(
            () => TestFollower.StartAsync(options));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    private static string[] Contents(string directory) =>
    [
        .. Directory.GetFiles(directory, "*", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
            .Select(path => $"{path} {Digest.Of(File.ReadAllBytes(path))}"),
    ];

    /// <summary>Reads a response byte for byte, once the node's index has caught up.</summary>
    private static async Task<string> ReadAsync(Uri node, string path)
    {
        using HttpResponseMessage response = await Eventually.UntilAsync(
            () => s_http.GetAsync(new Uri(node, path), Stop),
            each => each.StatusCode != HttpStatusCode.ServiceUnavailable,
            $"{path} to be available");
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return System.Text.Encoding.Latin1.GetString(
            await response.Content.ReadAsByteArrayAsync(Stop));
    }

    private static async Task<(HttpStatusCode Status, string Body)> PlanAsync(Uri node, string json)
    {
        using StringContent body = new(json);
        using HttpResponseMessage response =
            await s_http.PostAsync(new Uri(node, "/v1/plans"), body, Stop);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Stop));
    }
}
