using System.Net;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Following;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Following;

/// <summary>A follower leaves a bad source, and keeps nothing that it cannot verify.</summary>
public sealed class BadSourceTests(Members members) : IClassFixture<Members>
{
    [Theory]
    [InlineData("fails", "is unreachable (Connection reset)")]
    [InlineData("returns an error", "returned HTTP 502")]
    [InlineData("sends garbage", "not in Tomada's format")]
    [InlineData("sends too much", "sent more than")]
    [InlineData("changes an entry", "without a valid certificate")]
    [InlineData("drops a vote", "without a valid certificate")]
    [InlineData("forges a signature", "that a quorum did not sign")]
    [InlineData("repeats a signer", "that a quorum did not sign")]
    [InlineData("drops a signer", "that a quorum did not sign")]
    [InlineData("claims blocks", "reports a newer block but does not send")]
    [InlineData("has pruned", "has pruned block")]
    [InlineData("changes its network", "serves another network")]
    [InlineData("has another tip", "has a different block")]
    public Task It_switches_when_the_source(string fault, string message) =>
        SwitchAsync(link => Break(link, fault), message);

    [Fact]
    public Task It_switches_when_the_source_goes_silent_or_withholds_blocks()
    {
        // Both cases add blocks. A later state could be one that the follower has not reached.
        LedgerState frozen = members.A.Ledger.State;
        return Task.WhenAll(
            SwitchAsync(link => link.Instead = HangAsync, "did not respond in time"),
            SwitchAsync(link => Withhold(link, frozen), "is more current"));
    }

    [Fact]
    public async Task It_is_not_ready_and_stores_nothing_while_its_only_source_forges()
    {
        using FaultyLink link = new();
        Break(link, "drops a vote");
        await using TestFollower follower = await TestFollower.StartAsync(
            link.Before(new(members.NewDirectory(), [members.A.Url])));
        await follower.LogsAsync("sent block 1 without a valid certificate");
        using HttpClient http = new() { BaseAddress = follower.Url };
        Uri ready = new("/readyz", UriKind.Relative);

        using HttpResponseMessage before = await http.GetAsync(ready, Members.Stop);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, before.StatusCode);
        Assert.Equal(0, follower.Store.Chain.TipHeight);
        Assert.Contains(
            follower.Feature.Loop.CheckHealth(), each => each.Code == HealthCodes.SourceUnusable);

        link.Blocks = batch => batch;
        await follower.ReachAsync(members.A.Ledger.State.Height);
        await Eventually.UntilAsync(() => follower.Feature.Loop.IsCurrent);
        Assert.Contains("READY", await http.GetStringAsync(ready, Members.Stop));
    }

    [Fact]
    public async Task It_inherits_the_lag_of_its_source()
    {
        using FaultyLink link = new() { Blocks = batch => batch with { LagMs = 60_000 } };
        await using TestFollower follower = await TestFollower.StartAsync(
            link.Before(new(members.NewDirectory(), [members.A.Url])));
        await Eventually.UntilAsync(() => follower.Feature.Loop.LagMs is not null);

        Assert.InRange(follower.Feature.Loop.LagMs!.Value, 60_000, int.MaxValue);
        Assert.Equal([HealthCodes.FollowerBehind], follower.Feature.ListOutages());
        Assert.Contains(
            follower.Feature.Loop.CheckHealth(), each => each.Code == HealthCodes.FollowerBehind);
    }

    [Fact]
    public async Task A_slow_response_counts_as_lag()
    {
        const int SlowMs = 400;
        int responses = 0;
        using FaultyLink link = new();
        // The third response is the first with blocks, and the only one that reports no lag.
        link.Blocks = batch => responses == 3 ? batch : batch with { LagMs = null };
        link.Hold = () =>
        {
            long dueMs = TimeProvider.System.MonotonicMs() + (++responses == 3 ? SlowMs : 0);
            return Eventually.UntilAsync(() => TimeProvider.System.MonotonicMs() >= dueMs);
        };
        await using TestFollower follower = await TestFollower.StartAsync(
            link.Before(new(members.NewDirectory(), [members.A.Url])));
        await Eventually.UntilAsync(() => follower.Feature.Loop.LagMs is not null);

        Assert.InRange(follower.Feature.Loop.LagMs!.Value, SlowMs, int.MaxValue);
    }

    [Fact]
    public async Task It_does_not_switch_to_a_source_that_only_claims_blocks()
    {
        using FaultyLink link = new();
        Break(link, "claims blocks");
        FollowerOptions options = link.Before(new(members.NewDirectory(), [members.B.Url]));
        await using TestFollower follower = await TestFollower.StartAsync(
            options with { Sources = [members.A.Url, members.B.Url] });

        await follower.LogsAsync("reports newer blocks but sends no valid certificate");
        Assert.False(follower.Logged("is more current"));
    }

    [Fact]
    public async Task It_drops_promises_that_a_source_attaches_to_a_first_ballot()
    {
        Justification forged =
            new(1, 1, [new(members.B.Company, 0, Digest.Of([1]), new byte[64])], null);
        using FaultyLink link = new()
        {
            Blocks = batch => batch with
            {
                Blocks = [.. batch.Blocks.Select(
                    each => each with { Justification = each.Justification ?? forged })],
            },
        };
        long height = await members.GrowAsync();
        await using TestFollower follower = await TestFollower.StartAsync(
            link.Before(new(members.NewDirectory(), [members.A.Url])));
        await follower.ReachAsync(height);

        ConsensusMessage.Decided[] firstBallots =
        [
            .. new ChainReader(follower.Store, follower.Feature.Chain.Log).ReadBlocks(1)
                .Where(each => each.Certificate.Ballot == 0),
        ];
        Assert.NotEmpty(firstBallots);
        Assert.All(firstBallots, each => Assert.Null(each.Justification));
    }

    private async Task SwitchAsync(Action<FaultyLink> fault, string message)
    {
        // A follower that starts slowly would otherwise prefer the second source before the fault.
        using FaultyLink link = new();
        using FaultyLink next = new() { Instead = _ => throw new HttpRequestException("Not yet") };
        await using TestFollower follower = await TestFollower.StartAsync(
            link.Before(new(members.NewDirectory(), [members.A.Url, members.B.Url]), next));
        await follower.ReachAsync(members.A.Ledger.State.Height);

        fault(link);
        next.Instead = null;
        long height = await members.GrowAsync();

        await follower.LogsAsync(message);
        await Eventually.UntilAsync(() => follower.Sources.Current == follower.Sources.All[1]);
        await follower.ReachAsync(height);
        await Eventually.UntilAsync(() => follower.State.Tip == members.A.Ledger.State.Tip);
    }

    /// <summary>Makes the source look like that of an idle network.</summary>
    private static void Withhold(FaultyLink link, LedgerState frozen)
    {
        link.Blocks = batch =>
            batch with { Height = frozen.Height, Tip = frozen.Tip, Blocks = [], Checkpoint = null };
    }

    private static async Task<HttpResponseMessage> HangAsync(CancellationToken stop) =>
        await new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(stop);

    private static void Break(FaultyLink link, string fault)
    {
        link.Instead = fault switch
        {
            "fails" => _ => throw new HttpRequestException("Connection \u001b\nreset"),
            "returns an error" => _ => Respond(HttpStatusCode.BadGateway, 10),
            "sends garbage" => _ => Respond(HttpStatusCode.OK, 10),
            "sends too much" => _ => Respond(HttpStatusCode.OK, FollowLimits.ResponseBytesMax + 1),
            _ => null,
        };
        link.Blocks = batch => fault switch
        {
            "changes an entry" => batch with { Blocks = [.. batch.Blocks.Select(ChangeEntry)] },
            "drops a vote" => batch with { Blocks = [.. batch.Blocks.Select(DropVote)] },
            "forges a signature" => Sign(batch, (a, b) => [a, b with { Head = a.Head }]),
            "repeats a signer" => Sign(batch, (a, _) => [a, a]),
            "drops a signer" => Sign(batch, (a, _) => [a]),
            "claims blocks" => batch with { Height = 1_000_000, Blocks = [] },
            "has pruned" => batch with { KeptFrom = batch.Height + 1, Blocks = [] },
            "changes its network" => batch with { Network = Digest.Of([1]) },
            "has another tip" => batch with { Tip = Digest.Of([1]) },
            _ => batch,
        };
    }

    private static Task<HttpResponseMessage> Respond(HttpStatusCode status, int bytes) =>
        Task.FromResult(
            new HttpResponseMessage(status) { Content = new ByteArrayContent(new byte[bytes]) });

    private static ConsensusMessage.Decided ChangeEntry(ConsensusMessage.Decided block)
    {
        byte[] bytes = [.. block.Value];
        bytes[bytes.AsSpan().IndexOf("Posto"u8) is >= 0 and var at ? at : bytes.Length / 2] ^= 1;
        return BlockProof.Of(block).With(bytes);
    }

    private static ConsensusMessage.Decided DropVote(ConsensusMessage.Decided block) => new(
        block.Value, block.Certificate with { Seals = block.Certificate.Seals[..1] },
        block.Justification);

    private static BlockBatch Sign(
        BlockBatch batch, Func<HeadCosignature, HeadCosignature, HeadCosignature[]> change) =>
        batch.Checkpoint is { Signatures: [var a, var b] } checkpoint
            ? batch with { Checkpoint = checkpoint with { Signatures = [.. change(a, b)] } }
            : batch;
}
