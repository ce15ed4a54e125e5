using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;

namespace Tomada.Replication.Tests;

public sealed class LaterEditionTests
{
    private readonly SmallNetwork _network = new(Companies.Three);

    private Replicator A => _network[Companies.A];

    /// <summary>A quorum votes for rules that this program does not know.</summary>
    private void Raise()
    {
        Rules later = A.State.Rules with { Version = 2, Edition = Edition.Newest.Number + 1 };
        foreach (CompanyId company in (CompanyId[])[Companies.A, Companies.B])
        {
            _network.Submit(company, SignedTransaction.Sign(
                new Transaction(
                    A.State.Network, company, 0, 1,
                    new Timestamp(ClusterCompanies.Epoch.UnixMs + 60_000), new SetRules(later)),
                ClusterCompanies.IdentityOf(company)));
            _network.Pass(500);
        }

        Assert.All(_network.Running, each => Assert.True(_network[each].StandsStill));
    }

    private SignedTransaction Site(long number) =>
        Companies.Transaction(_network.Genesis, Companies.A, number, now: _network.Now);

    [Fact]
    public void Above_the_editions_that_it_knows_a_node_says_nothing_and_decides_nothing()
    {
        Raise();
        long height = A.State.Height;
        int sent = 0;
        _network.Arrives = (_, _, _) => ++sent > 0;

        SignedTransaction late = Site(2);
        _network.Submit(Companies.A, late);
        _network.Pass(10_000);

        Assert.Equal((height, 0), (A.State.Height, sent));
        EndedTransaction ended = Assert.Single(_network.EndedAt(Companies.A));
        Assert.Equal((late.Id, TransactionEnd.Busy), (ended.Id, ended.End));
        Assert.Contains("update it", ended.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void It_still_gives_its_blocks_to_who_lacks_them()
    {
        Raise();
        ReplicatorOutput output = A.Step(new ReplicatorInput.Received(
            Companies.C, PeerMessage.Codec.Encode(new PeerMessage.BlockRequest(1))));
        Assert.Equal(new BlockService(Companies.C, 1), Assert.Single(output.Serve));
    }
}
