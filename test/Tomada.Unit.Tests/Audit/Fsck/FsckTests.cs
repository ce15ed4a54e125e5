using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;

namespace Tomada.Audit.Tests.Fsck;

public class FsckTests
{
    [Fact]
    public void The_log_of_a_real_run_passes()
    {
        using TestMirror mirror = TestMirror.Of(Chains.Trip);
        AuditReport report = mirror.Fsck();
        Assert.Empty(report.Findings);
        Assert.Equal(0, report.ExitCode);
        Assert.Equal(
            Chains.Trip.Blocks.Length, report.Counts.Single(each => each.Id == "blocks").Measured);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7, Explicit = true)]
    [InlineData(9, Explicit = true)]
    [InlineData(10, Explicit = true)]
    [InlineData(15, Explicit = true)]
    public void The_log_of_whatever_happens_passes_and_replays(ulong seed)
    {
        using TestMirror mirror = TestMirror.Of(ClusterChain.Run(seed));
        Assert.Empty(mirror.Fsck().Findings);
        Assert.Empty(mirror.Replay().Findings);
    }

    [Fact]
    public void A_newcomer_may_be_proposed_approved_and_ready_within_one_block()
    {
        Forger forger = Forger.Founded(3);
        MemberChange admit = new MemberChange.Admit(ClusterCompanies.Member(3));
        SignedTransaction[] wishes =
        [
            .. forger.Members.Members.Skip(1).Select(
                each => forger.Sign(each.Company, new ProposeMember(admit))),
        ];
        // By their ids the wishes must stand before it in the block.
        SignedTransaction ready = Enumerable.Range(1, LedgerLimits.LaneWindow)
            .Select(number => Ready(forger.State, admit, number))
            .First(each => wishes.All(wish => wish.Id.CompareTo(each.Id) < 0));

        Block block = forger.Sound(1_000, [ready, .. wishes]);
        Assert.Equal(4, block.Entries.Length);
        using TestMirror mirror = forger.Mirror(forger.Decide(block));
        Assert.Empty(mirror.Fsck().Findings);
        Assert.Empty(mirror.Replay().Findings);
    }

    private static SignedTransaction Ready(LedgerState state, MemberChange admit, int number)
    {
        CompanyId newcomer = admit.Joining!.Member.Company;
        Transaction content = new(
            state.Network, newcomer, 0, number, state.Time.Plus(TimeSpan.FromMinutes(1)),
            new Ready(admit.Id, 0, state.Network, state.Time));
        return SignedTransaction.Sign(content, ClusterCompanies.IdentityOf(newcomer));
    }
}
