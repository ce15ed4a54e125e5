using System.Net;
using Microsoft.Data.Sqlite;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Following;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Following;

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
        Damage(A.Directory);
        await using TestFollower follower = await TestFollower.StartAsync(options);
        Members.Member member = new(A.Company, A.Directory);
        try
        {
            await Members.UntilAsync(() => member.IsStarted);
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

    private async Task<HttpStatusCode> StatusAsync(Uri node, string path)
    {
        using HttpResponseMessage response = await _http.GetAsync(new Uri(node, path), Stop);
        return response.StatusCode;
    }
}
