using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Following;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Following;

/// <summary>A follower keeps up while the keys, the members and the rules change.</summary>
public sealed class GovernanceTests : IAsyncLifetime
{
    private readonly Members _members = new();

    private static CancellationToken Stop => Members.Stop;

    private Members.Member A => _members.A;

    private Members.Member B => _members.B;

    public ValueTask InitializeAsync() => _members.InitializeAsync();

    public ValueTask DisposeAsync() => _members.DisposeAsync();

    [Fact]
    public async Task It_follows_new_keys_and_a_member_that_leaves()
    {
        await using TestFollower live = await TestFollower.StartAsync(Options());
        await VoteAsync(A.Ledger.State.Rules with { KeyDelayMs = 1_000 });
        MemberRecord before = A.Ledger.State.Members[B.Company];
        LedgerClient old = B.Ledger;
        using (ControlClient control = ControlClient.Open(B.Data))
        {
            await control.ChangeAsync("rotate-key", new JsonObject { ["key"] = "voting" }, Stop);
            await live.ReachAsync(await _members.GrowAsync());
            await control.ChangeAsync("rotate-key", new JsonObject { ["key"] = "identity" }, Stop);
        }

        // The node restarts its features to load the new identity key.
        await Eventually.UntilAsync(() => B.Ledger != old);
        await live.ReachAsync(await _members.GrowAsync());
        Assert.NotEqual(before.VotingKey, live.State.Members[B.Company].VotingKey);
        Assert.NotEqual(before.IdentityKey, live.State.Members[B.Company].IdentityKey);

        await B.ApplyAsync(new Leave());
        await Eventually.UntilAsync(() => A.Ledger.State.Members.Count == 1);
        long height = await _members.GrowAsync();
        await using TestFollower late = await TestFollower.StartAsync(Options());
        await Task.WhenAll(live.ReachAsync(height), late.ReachAsync(height));
        Assert.Equal([A.Company], late.State.Members.Keys);
        Assert.False(live.Logged("sent"));
    }

    [Fact]
    public async Task It_needs_a_token_in_a_restricted_network_and_consent_for_a_break()
    {
        await VoteAsync(A.Ledger.State.Rules with { RestrictedAudit = true });
        UserException denied =
            await Assert.ThrowsAsync<UserException>(() => TestFollower.StartAsync(Options()));
        Assert.Contains("--token-file", denied.Message, StringComparison.Ordinal);

        string token = new ReaderToken(
            A.Ledger.State.Network, A.Keys.IdentityKey,
            A.Ledger.WallNow().Plus(TimeSpan.FromHours(1))).Sign(A.Keys.SignIdentity);
        FollowerOptions options = Options() with { Token = () => token };
        Digest recovery = await RecoverWithoutBAsync();
        long height = await _members.GrowAsync();
        await using (TestFollower waiting = await TestFollower.StartAsync(options))
        {
            await waiting.LogsAsync($"--accept-break {recovery}");
            Assert.Equal(2, waiting.State.Members.Count);
        }

        await using TestFollower follower =
            await TestFollower.StartAsync(options with { AcceptedBreaks = [recovery] });
        await follower.ReachAsync(height);
        Assert.Equal([A.Company], follower.State.Members.Keys);
    }

    private FollowerOptions Options() => new(_members.NewDirectory(), [A.Url]);

    private async Task VoteAsync(Rules rules)
    {
        SetRules vote = new(rules with { Version = rules.Version + 1 });
        await A.ApplyAsync(vote);
        await B.ApplyAsync(vote);
        await Eventually.UntilAsync(() => A.Ledger.State.Rules.Version > rules.Version);
    }

    private async Task<Digest> RecoverWithoutBAsync()
    {
        await B.StopAsync();
        using ControlClient control = ControlClient.Open(A.Data);
        RecoveryClient client = new(control);
        await client.StartAsync(new([B.Company.Value], AcceptLoss: true, Force: true), Stop);
        RecoveryPlanAnswer? plan = null;
        await Eventually.UntilAsync(
            async () => (plan = (await client.GetAsync(Stop)).Plan) is not null);
        await client.SignAsync(plan!.Digest, Stop);
        await Eventually.UntilAsync(() => A.Ledger.State.Members.Count == 1);
        return plan.Digest;
    }
}
