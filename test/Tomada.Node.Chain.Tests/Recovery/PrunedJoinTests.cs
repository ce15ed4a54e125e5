using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Tests.Storage;
using Tomada.Node.Keys;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Recovery;

/// <summary>A node without blocks starts from a peer that has pruned the first ones.</summary>
public sealed class PrunedJoinTests
{
    private const long Never = long.MaxValue;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_new_node_joins_restarts_and_lets_the_next_one_join()
    {
        using TempDirectory first = new();
        using TempDirectory second = new();
        await using LoneNode founder = new(first.Path);
        await using LoneNode newcomer = new(second.Path, founder);
        founder.Forge = _ => null;
        long kept = await PruneAsync(founder);
        founder.Forge = message => message;
        founder.Reach(LoneNode.Peer);
        newcomer.Reach(LoneNode.Self);

        // The chain is far shorter than this gap.
        ReplicationLoop loop = newcomer.Open(snapshotEntriesMin: 10);
        await loop.SyncAsync(ReplicationLimits.SnapshotGapMin, Stop);
        Assert.InRange(newcomer.Store.Chain.KeptHeight, kept + 1, newcomer.Desk.State.Height);
        kept = newcomer.Store.Chain.KeptHeight;

        // The peer prunes further before the newcomer has fetched anything.
        Assert.Equal(kept, await OldBlocksTests.PruneAsync(founder, firstNeeded: kept));
        Assert.True(newcomer.Said($"history begins at block {kept}"));
        newcomer.Run(loop);
        await CatchUpAsync(founder, newcomer);

        await newcomer.StopAsync();
        newcomer.Start(snapshotEntriesMin: 10);
        newcomer.Reach(LoneNode.Self);
        await CatchUpAsync(founder, newcomer);
        Assert.Empty(new ChainCheck(newcomer.Desk, newcomer.Store, newcomer.Published)
            .Run(_ => { }, Stop));

        // Its history has no first block, which must not keep it from pruning.
        while (await OldBlocksTests.PruneAsync(newcomer) == kept)
        {
            await CatchUpAsync(founder, newcomer);
        }

        await CatchUpAsync(founder, newcomer);

        // Only a company that joined after the history's first block has all its charges in it.
        HistoryView history = new(newcomer.Desk.State, newcomer.Store.History);
        PeriodCoverage coverage = new(history, newcomer.Store.Chain);
        Assert.False(coverage.Covers(history.Period(1)!, LoneNode.Self));
        Assert.True(coverage.Covers(history.Period(1)!, LoneNode.Peer));
        Assert.NotNull(Fetch(newcomer, proof => proof).Taken);
    }

    [Fact]
    public async Task A_wrong_proof_is_rejected_with_its_cause()
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        await PruneAsync(node);
        SnapshotFetch honest = Fetch(node, proof => proof);
        (long kept, Digest previous) = (honest.Start!.First.Height, honest.Start.First.Previous);
        Assert.Equal((2, 1), (honest.Start.Proof.Changes.Length, honest.Start.Proof.Later.Length));
        Assert.NotNull(honest.Taken);

        Rejects("neither the first blocks nor a proof", _ => null);
        Rejects("is not certified", x => x with { Changes = x.Changes.RemoveAt(0) });
        Rejects("is not certified", x => x with { Changes = x.Changes.RemoveAt(1) });
        Rejects("is not certified", x => x with { First = x.First with { Proof = null } });
        Rejects("does not follow", x => x with { Changes = x.Changes.Add(x.Changes[1]) });
        Rejects("lists different members", x => x with
        {
            Changes = x.Changes.SetItem(0, x.Changes[0] with { Next = x.Changes[1].Next }),
        });
        Rejects("older than the snapshot's members", x => x with { Later = [] });
        Rejects("log hashes", x => x with { Edge = [(byte)(x.Edge[0] ^ 1), .. x.Edge[1..]] });
        Rejects("log hashes", x => x with { Edge = x.Edge[..^1] });
        Rejects("log hashes", x => x with { Edge = [.. x.Edge, 0] });
        Rejects("log hashes", x => x with { Consistency = [] });
        Rejects("not signed by a quorum", x => x with
        {
            Checkpoint = [x.Checkpoint[0] with { Company = LoneNode.Peer }],
        });
        Rejects("not signed by a quorum", x => x with
        {
            Checkpoint = [x.Checkpoint[0] with { Head = x.Checkpoint[0].Head with { Size = 1 } }],
        });
        Rejects("new invitation", x => x, new TrustAnchor(kept - 1, previous));
        Rejects("not the one that the invitation names", x => x, new(kept, Digest.Zero));
        Rejects("its term", x => x, term: x => x with { Leader = LoneNode.Peer });
        Rejects("its term", x => x, term: x => x with
        {
            Since = x.Since.Plus(TimeSpan.FromDays(1)),
        });

        void Rejects(
            string cause, Func<PrunedChainProof, PrunedChainProof?> forge,
            TrustAnchor? anchor = null, Func<LeaderTerm, LeaderTerm>? term = null)
        {
            SnapshotFetch fetch = Fetch(node, forge, anchor, term);
            Assert.Null(fetch.Taken);
            Assert.Null(fetch.Start);
            Assert.Contains(
                cause, Assert.Single(fetch.TakeRefused()).Why, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(ReplicationLimits.SnapshotGapMin)]
    public async Task A_peer_with_all_blocks_is_preferred_although_it_connects_later(long gapMin)
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        node.Start(snapshotEntriesMin: 10);
        await node.GrowAsync(3);
        ConsensusMessage.Decided[] old = [node.Block(1), node.Block(2), node.Block(3)];
        Assert.Equal(4, await OldBlocksTests.KeepLessAsync(node, firstNeeded: 4));
        ChainReader pruned = new(node.Store, node.Published);
        SealReader whole = new(
            height => height is >= 1 and <= 3 ? old[height - 1] : node.Block(height), _ => null);
        SnapshotFetch fetch = Begin(node, gapMin, null);

        Run(fetch.Reach([LoneNode.Self], 0));
        Assert.Equal((false, 1), (fetch.IsOver, fetch.WakeAtMs));
        Run(fetch.Reach([LoneNode.Self, LoneNode.Third], 0));

        Assert.True(fetch.IsOver);
        Assert.Null(fetch.Start);
        Assert.Equal(gapMin == 1, fetch.Taken is not null);

        void Run(SnapshotQuestion? next)
        {
            while (next is (var to, var request))
            {
                // A released version would not understand it.
                Assert.IsNotType<SyncMessage.PrunedChainAsked>(request);
                SyncMessage response = to == LoneNode.Third && request is SyncMessage.SealsAsked x
                    ? whole.Read(x)
                    : pruned.Respond(request)!;
                next = fetch.Hear(to, response, 0);
            }
        }
    }

    /// <summary>Changes the members twice in the pruned blocks, and once in the kept ones.
    /// </summary>
    private static async Task<long> PruneAsync(LoneNode node)
    {
        node.Start(snapshotEntriesMin: 10);
        long kept = 1;
        for (byte number = 0; number < 3; number++)
        {
            KeyChange key = new KeyChange.TlsKey(Digest.Of([number]));
            Assert.True((await node.Desk.SubmitAsync(new RotateKey(key), Stop)).IsApplied);
            long changed = node.Desk.State.Height;
            do
            {
                await node.GrowAsync(node.Desk.State.Height + 5);
                await node.CosignedAsync(node.Desk.State.Size);
                kept = number < 2 ? await OldBlocksTests.PruneAsync(node) : kept;
            }
            while ((number < 2 ? kept : node.Store.Snapshots.ReadHeads()[0].Height) <= changed);
        }

        return kept;
    }

    private static async Task CatchUpAsync(LoneNode founder, LoneNode newcomer)
    {
        await founder.GrowAsync(founder.Desk.State.Height + 1);
        long size = founder.Desk.State.Size;
        while (!(newcomer.Published.Newest?.Head.Size >= size))
        {
            // A decision shows the newcomer how far the network is.
            await founder.GrowAsync(founder.Desk.State.Height + 1);
            await founder.CosignedAsync(founder.Desk.State.Size);
        }

        Assert.Equal(founder.Published.View.RootAt(size), newcomer.Published.View.RootAt(size));
    }

    private static SnapshotFetch Begin(LoneNode peer, long gapMin, TrustAnchor? anchor)
    {
        LedgerState genesis = LedgerState.FromGenesis(peer.Genesis);
        return new(
            genesis, LeaderTerm.AtGenesis(MemberSets.Of(genesis), genesis.Time), Ed25519.Verify,
            anchor, gapMin, patienceMs: 1_000)
        {
            PrunedFromMs = 1,
        };
    }

    private static SnapshotFetch Fetch(
        LoneNode peer, Func<PrunedChainProof, PrunedChainProof?> forge, TrustAnchor? anchor = null,
        Func<LeaderTerm, LeaderTerm>? term = null)
    {
        ChainReader reader = new(peer.Store, peer.Published);
        SnapshotFetch fetch = Begin(peer, 1, anchor);
        for (SnapshotQuestion? next = fetch.Reach([LoneNode.Self], 1); next is not null;)
        {
            SyncMessage response = reader.Respond(next.Message) switch
            {
                SyncMessage.PrunedChain chain => new SyncMessage.PrunedChain(forge(chain.Proof!)),
                SyncMessage.SnapshotOffered { Head: { } head } offer when term is not null =>
                    offer with { Head = head with { Term = term(head.Term) } },
                var other => other!,
            };
            next = fetch.Hear(LoneNode.Self, response, 1);
        }

        return fetch;
    }
}
