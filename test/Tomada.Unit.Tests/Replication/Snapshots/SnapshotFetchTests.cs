using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Simulation.Consensus;

namespace Tomada.Replication.Tests.Snapshots;

public class SnapshotFetchTests
{
    private const long PatienceMs = 60_000;
    private readonly SmallNetwork _network = new(Companies.One);
    private readonly SealReader _seals;
    private readonly SnapshotFetch _fetch;

    public SnapshotFetchTests()
    {
        for (int number = 1; number <= 20; number++)
        {
            _network.Submit(
                Companies.A, Companies.Transaction(_network.Genesis, Companies.A, number));
        }

        ImmutableArray<ConsensusMessage.Decided> chain =
            [.. _network.BlocksOf(Companies.A).Select(each => each.Proof)];
        _seals = new SealReader(
            height => height > 0 && height <= chain.Length ? chain[(int)height - 1] : null,
            _ => null);
        LedgerState begin = LedgerState.FromGenesis(_network.Genesis);
        _fetch = new SnapshotFetch(
            begin, LeaderTerm.AtGenesis(MemberSets.Of(begin), begin.Time), StandInSignatures.Verify,
            anchor: null, gapMin: 1, PatienceMs);
    }

    [Fact]
    public void Whoever_sends_rows_one_by_one_is_given_up_in_the_end()
    {
        StatePart[] rows =
        [
            .. StatePart.Of(_network[Companies.A].State).SelectMany(part => part.Sections)
                .SelectMany(section => section.Rows.Select(
                    row => new StatePart([section with { Rows = [row] }]))),
        ];
        long nowMs = 0;
        SnapshotQuestion? asked = Begin(Head() with { Parts = rows.Length });
        while (asked is { Message: SyncMessage.PartAsked part })
        {
            nowMs += PatienceMs - 1;
            asked = _fetch.Tick(nowMs) ?? _fetch.Hear(
                Companies.B,
                new SyncMessage.Part(
                    part.Height, part.Number, StatePart.Codec.Encode(rows[part.Number])),
                nowMs);
        }

        Assert.True(_fetch.IsOver);
        Assert.Null(_fetch.Taken);
        Assert.InRange(nowMs, 0, ReplicationLimits.SnapshotPeerMs + PatienceMs);
        Assert.Equal("the download timed out", Assert.Single(_fetch.TakeRefused()).Why);
    }

    [Fact]
    public void A_block_that_does_not_exist_is_not_waited_for_while_the_chain_grows()
    {
        SnapshotQuestion? asked = Begin(Head() with { Height = 1_000_000 });

        Assert.Null(asked);
        Assert.True(_fetch.IsOver);
        Assert.Equal("its block headers end at 20", Assert.Single(_fetch.TakeRefused()).Why);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void A_node_that_never_gets_block_1_looks_for_a_snapshot(long height, bool looks)
    {
        SnapshotSearch search = new(ReplicationLimits.RunningSnapshotGapMin, fromMs: 0);
        OutputBuilder output = new();
        search.OnTick(1, height, networkHeight: 20, output);
        search.OnTick(ReplicationLimits.FirstBlockWaitMs, height, 20, output);
        Assert.Empty(output.Send);
        Assert.False(search.LacksFirstBlock);

        search.OnTick(ReplicationLimits.FirstBlockWaitMs + 1, height, 20, output);
        Assert.Equal(looks, search.LacksFirstBlock);
        search.Hear(Companies.B, new SyncMessage.SnapshotOffered(Head(), null), height, 20, output);
        Assert.Equal((looks, looks), (output.Send.Count == 1, output.FarAhead is not null));
    }

    private SnapshotHead Head()
    {
        StartPoint standing = _network[Companies.A].StartPoint!;
        return new SnapshotHead(
            standing.State.Height, standing.State.Tip, 1, StatePart.RowsOf(standing.State),
            standing.Term, standing.Deciders);
    }

    /// <summary>B offers a snapshot and sends the seals that there are.</summary>
    private SnapshotQuestion? Begin(SnapshotHead head)
    {
        Assert.NotNull(_fetch.Reach([Companies.B], 0));
        SnapshotQuestion offered = _fetch.Hear(
            Companies.B,
            new SyncMessage.SnapshotOffered(head, _network[Companies.A].StartPoint!.Tip),
            0)!;
        return _fetch.Hear(
            Companies.B, _seals.Read(Assert.IsType<SyncMessage.SealsAsked>(offered.Message)), 0);
    }
}
