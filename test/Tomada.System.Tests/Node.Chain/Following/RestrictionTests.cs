using System.Net;
using Microsoft.Data.Sqlite;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Following;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Following;

/// <summary>A restricted audit also holds for requests and states from before the vote.</summary>
public sealed class RestrictionTests : IAsyncLifetime
{
    private readonly Members _members = new();
    private readonly HttpClient _http = new();

    private static CancellationToken Stop => Members.Stop;

    private Members.Member A => _members.A;

    public ValueTask InitializeAsync() => _members.InitializeAsync();

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _members.DisposeAsync();
    }

    [Fact]
    public async Task A_request_that_waits_during_the_vote_is_rejected()
    {
        long voted = await A.ApplyAsync(Vote());
        Task<HttpStatusCode> waiting = WaitForBlockAsync(voted + 1);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(A.Url, "/v1/blocks/1"));
        await _members.B.ApplyAsync(Vote());

        Assert.Equal(HttpStatusCode.Unauthorized, await waiting);
    }

    [Fact]
    public async Task A_damaged_block_before_the_vote_does_not_open_the_later_blocks()
    {
        await A.ApplyAsync(Vote());
        await _members.B.ApplyAsync(Vote());
        long height = await _members.GrowAsync();
        string token = new ReaderToken(
            A.Ledger.State.Network, A.Keys.IdentityKey,
            A.Ledger.WallNow().Plus(TimeSpan.FromHours(1))).Sign(A.Keys.SignIdentity);
        FollowerOptions options = new(_members.NewDirectory(), [A.Url]) { Token = () => token };
        await using (TestFollower first = await TestFollower.StartAsync(options))
        {
            await first.ReachAsync(height);
        }

        // No source or peer is left to repair the block.
        await Task.WhenAll(A.StopAsync(), _members.B.StopAsync());
        Damage(options.DataDirectory);
        Damage(A.Data);
        await using TestFollower follower = await TestFollower.StartAsync(options);
        Members.Member member = new(A.Company, A.Data);
        try
        {
            member.Launch();
            await member.RunningAsync(Members.Stop);
            Assert.Null(follower.State.Rules.RestrictedAudit);
            Assert.Null(member.Ledger.State.Rules.RestrictedAudit);
            string path = $"/v1/blocks/{height}";
            Assert.Equal(HttpStatusCode.Unauthorized, await StatusAsync(follower.Url, path));
            Assert.Equal(HttpStatusCode.Unauthorized, await StatusAsync(member.Url, path));
        }
        finally
        {
            await member.StopAsync();
        }
    }

    [Fact]
    public async Task A_follower_without_a_token_closes_until_it_gets_one_even_after_a_restart()
    {
        string? token = null;
        using FaultyLink link = new();
        FollowerOptions options = new(_members.NewDirectory(), [A.Url]) { Token = () => token };
        FollowerOptions stopped = options with { DataDirectory = _members.NewDirectory() };
        await using (TestFollower before = await TestFollower.StartAsync(stopped))
        {
            await before.ReachAsync(1);
        }

        await using (TestFollower running = await TestFollower.StartAsync(options))
        {
            await running.ReachAsync(1);
            Assert.Equal(HttpStatusCode.OK, await StatusAsync(running.Url, "/v1/blocks/1"));
            await A.ApplyAsync(Vote());
            await _members.B.ApplyAsync(Vote());
            await running.LogsAsync("serves its entries to nobody");
            await AssertClosedAsync(running, null);
        }

        await using (TestFollower missedTheVote = await TestFollower.StartAsync(stopped))
        {
            await AssertClosedAsync(missedTheVote, null);
        }

        link.Instead = _ => throw new HttpRequestException("The source is down.");
        await using TestFollower restarted = await TestFollower.StartAsync(link.Before(options));
        await AssertClosedAsync(restarted, null);

        (token, link.Instead) = (TokenOf(A.Keys.IdentityKey).Sign(A.Keys.SignIdentity), null);
        await restarted.LogsAsync("serves its entries again");
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(restarted.Url, "/v1/blocks/1", token));
        await AssertClosedAsync(restarted, null);
    }

    [Fact]
    public async Task A_follower_with_the_token_of_a_removed_auditor_stops_accepting_it()
    {
        using Ed25519Key key = new(new byte[Digest.Size]);
        string token = TokenOf(key.Public).Sign(key.Sign);
        SetRules admit =
            new(Vote().Rules with { Auditors = Auditors.Of([new("ipe", key.Public)]) });
        await A.ApplyAsync(admit);
        long height = await _members.B.ApplyAsync(admit);
        await Eventually.UntilAsync(() => A.Ledger.State.Height >= height);
        await using TestFollower follower = await TestFollower.StartAsync(
            new(_members.NewDirectory(), [A.Url]) { Token = () => token });
        await follower.ReachAsync(height);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(follower.Url, "/v1/blocks/1", token));

        SetRules remove = new(admit.Rules with { Version = 3, Auditors = null });
        await A.ApplyAsync(remove);
        await _members.B.ApplyAsync(remove);

        await follower.LogsAsync("serves its entries to nobody");
        await AssertClosedAsync(follower, token);
    }

    private ReaderToken TokenOf(PublicKey key) =>
        new(A.Ledger.State.Network, key, A.Ledger.WallNow().Plus(TimeSpan.FromHours(1)));

    private async Task AssertClosedAsync(TestFollower follower, string? token)
    {
        Assert.Equal(
            HttpStatusCode.Unauthorized, await StatusAsync(follower.Url, "/v1/blocks/1", token));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(follower.Url, "/v1/locations"));
    }

    private static void Damage(string directory)
    {
        File.Delete(Path.Combine(directory, "snapshots.db"));
        using SqliteConnection database =
            new($"Data Source={Path.Combine(directory, "node.db")};Pooling=False");
        database.Open();
        using SqliteCommand damage =
            new("UPDATE blocks SET bytes = x'00' WHERE height = 1", database);
        Assert.Equal(1, damage.ExecuteNonQuery());
    }

    private SetRules Vote() =>
        new(A.Ledger.State.Rules with { Version = 2, RestrictedAudit = true });

    private async Task<HttpStatusCode> WaitForBlockAsync(long height)
    {
        Uri address = new(A.Url, $"/v1/follow/blocks?from={height}&checkpoint=1000000&wait=10s");
        while (true)
        {
            using HttpResponseMessage response = await _http.GetAsync(address, Stop);
            byte[] body = await response.Content.ReadAsByteArrayAsync(Stop);
            if (!response.IsSuccessStatusCode || !BlockBatch.Codec.Decode(body).Blocks.IsEmpty)
            {
                return response.StatusCode;
            }
        }
    }

    private async Task<HttpStatusCode> StatusAsync(Uri node, string path, string? token = null)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, new Uri(node, path));
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        using HttpResponseMessage response = await _http.SendAsync(request, Stop);
        return response.StatusCode;
    }
}
