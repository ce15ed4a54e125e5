using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Tests.Storage;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Recovery;

/// <summary>A node without blocks starts from a peer that has pruned the first ones.</summary>
public sealed class PrunedJoinTests
{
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
        loop.PrunedWaitMs = 0;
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

        // Statements need the time at which the history's gap ended.
        long gapEnd = newcomer.Store.History.Holes(HistoryPart.Retired, long.MaxValue - 1)[0].To;
        while (await OldBlocksTests.PruneAsync(newcomer) <= gapEnd)
        {
            await CatchUpAsync(founder, newcomer);
        }

        await CatchUpAsync(founder, newcomer);
        Assert.NotNull(newcomer.Store.Chain.ReadBlock(gapEnd));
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
        Rejects("changes no member", x => x with
        {
            Changes = x.Changes.Add(x.First with { Next = null }),
        });
        Rejects("too large", x => x with
        {
            Changes = [.. Enumerable.Repeat(x.First with { Seal = new byte[4_000] }, 1_000)],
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
        Rejects("its term", x => x, sender: LoneNode.Third);
        Rejects("its term", x => x, term: x => x with { Leader = LoneNode.Peer });
        Rejects(
            "its term", x => x, term: x => x with { Since = x.Since.Plus(TimeSpan.FromDays(1)) });

        void Rejects(
            string cause, Func<PrunedChainProof, PrunedChainProof?> forge,
            TrustAnchor? anchor = null, Func<LeaderTerm, LeaderTerm>? term = null,
            CompanyId? sender = null)
        {
            SnapshotFetch fetch = Fetch(node, forge, anchor, term, sender);
            Assert.Null(fetch.Taken);
            Assert.Null(fetch.Start);
            Assert.Contains(
                cause, Assert.Single(fetch.TakeRefused()).Why, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("connects late", 1, false)]
    [InlineData("connects late", ReplicationLimits.SnapshotGapMin, false)]
    [InlineData("misses one timeout", 1, false)]
    [InlineData("has no snapshot", 1, false)]
    [InlineData("reports all blocks and recovers", 1, false)]
    [InlineData("reports all blocks and stays silent", 1, true)]
    [InlineData("has no snapshot", 1, true, true)]
    [InlineData("connects late", 1, false, true)]
    [InlineData("has only block 1", ReplicationLimits.SnapshotGapMin, true)]
    public async Task Blocks_are_skipped_only_if_no_peer_serves_them(
        string peer, long gapMin, bool skips, bool hasReplayFailed = false)
    {
        using TempDirectory directory = new();
        await using LoneNode node = new(directory.Path);
        node.Start(snapshotEntriesMin: 10);
        await node.GrowAsync(3);
        ConsensusMessage.Decided[] old = [node.Block(1), node.Block(2), node.Block(3)];
        Assert.Equal(4, await OldBlocksTests.KeepLessAsync(node, firstNeeded: 4));
        ChainReader pruned = new(node.Store, node.Published);
        SealReader whole = new(
            height => height > 1 && peer == "has only block 1" ? null
                : height is >= 1 and <= 3 ? old[height - 1] : node.Block(height),
            _ => null);
        const long waitMs = ReplicationLimits.PrunedJoinWaitMs;
        SnapshotFetch fetch = Begin(
            node, gapMin, null, waitMs,
            each => each == LoneNode.Third && peer.StartsWith("reports", StringComparison.Ordinal),
            hasReplayFailed);
        long nowMs = 0;

        Run(fetch.Reach([LoneNode.Self], nowMs));
        Assert.Equal((false, waitMs), (fetch.IsOver, fetch.WakeAtMs));
        nowMs = waitMs / 2;
        Run(fetch.Reach([LoneNode.Self, LoneNode.Third], nowMs));
        while (!fetch.IsOver)
        {
            Assert.InRange(nowMs, 0, 2 * ReplicationLimits.FullPeerWaitMs);
            Run(fetch.Tick(nowMs = Math.Max(nowMs, fetch.WakeAtMs)));
        }

        Assert.Equal(skips, fetch.Start is not null);
        Assert.Equal(skips || (gapMin == 1 && peer != "has no snapshot"), fetch.Taken is not null);

        void Run(SnapshotQuestion? next)
        {
            while (next is (var to, var request)
                && (to == LoneNode.Third ? Respond(request) : pruned.Respond(request)) is { } sent)
            {
                next = fetch.Hear(to, sent, nowMs);
            }
        }

        SyncMessage? Respond(SyncMessage request) => (peer, request) switch
        {
            (_, SyncMessage.PrunedChainAsked) => null,
            ("misses one timeout", _) when nowMs < waitMs => null,
            ("reports all blocks and recovers", _) when nowMs < 4 * waitMs => null,
            ("reports all blocks and stays silent", _) => null,
            ("has no snapshot", SyncMessage.SnapshotAsked) =>
                new SyncMessage.SnapshotOffered(null, null),
            (_, SyncMessage.SealsAsked asked) => whole.Read(asked),
            _ => pruned.Respond(request),
        };
    }

    [Fact]
    public void A_justification_that_nothing_verified_is_not_kept()
    {
        AppliedBlock block = LedgerWorld.WithStations().Blocks[0];
        BlockProof padded = new(
            new Certificate(VoteType.Accept, 1, 0, Digest.Zero, []),
            new Justification(1, 1, [], null));
        SealLink link = new([1], padded, null);

        KeptFrom kept = KeptFrom.Of(new(new([link], link, [], [], [], []), block.Seal, default));

        Assert.Null(Assert.Single(kept.Changes!.Value).Proof!.Justification);
    }

    [Fact]
    public void Only_a_chain_that_was_searched_without_finding_a_gap_has_all_blocks()
    {
        using TempDirectory directory = new();
        Node.Storage.AppendedBlock first = new(1, 0, [1], [1], []);
        Node.Storage.AppendedBlock second = first with { Height = 2, FirstIndex = 500 };

        Expect(false, store => store.Chain.FindGaps());
        Expect(false, store => store.Chain.Adopt(first, []));
        Expect(true, store => store.Chain.FindGaps());
        Expect(false, store => store.Chain.Adopt(first with { Height = 3, FirstIndex = 999 }, []));
        Expect(false, store => store.Chain.FindGaps());
        Expect(false, store => store.Chain.WriteMissing([second]));
        Expect(true, store => store.Chain.FindGaps());
        Expect(false, store =>
        {
            store.Chain.Suspect(2);
            store.Chain.SetDamagedAside();
        });

        void Expect(bool hasAll, Action<NodeStore> change)
        {
            using (NodeStore store = NodeStore.Open(directory.Path))
            {
                change(store);
                Assert.Equal(hasAll, store.Chain.HasAllBlocks());
            }

            using NodeStore again = NodeStore.Open(directory.Path);
            Assert.Equal(hasAll, again.Chain.HasAllBlocks());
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

    private static SnapshotFetch Begin(
        LoneNode peer, long gapMin, TrustAnchor? anchor, long prunedFromMs = 1,
        Func<CompanyId, bool>? keepsAllBlocks = null, bool hasReplayFailed = false)
    {
        LedgerState genesis = LedgerState.FromGenesis(peer.Genesis);
        return new(
            genesis, LeaderTerm.AtGenesis(MemberSets.Of(genesis), genesis.Time), Ed25519.Verify,
            anchor, gapMin, patienceMs: 1_000)
        {
            PrunedFromMs = prunedFromMs,
            KeepsAllBlocks = keepsAllBlocks ?? (_ => false),
            HasReplayFailed = hasReplayFailed,
        };
    }

    private static SnapshotFetch Fetch(
        LoneNode peer, Func<PrunedChainProof, PrunedChainProof?> forge, TrustAnchor? anchor = null,
        Func<LeaderTerm, LeaderTerm>? term = null, CompanyId? sender = null)
    {
        CompanyId from = sender ?? LoneNode.Self;
        ChainReader reader = new(peer.Store, peer.Published);
        SnapshotFetch fetch = Begin(peer, 1, anchor);
        for (SnapshotQuestion? next = fetch.Reach([from], 1); next is not null;)
        {
            SyncMessage response = reader.Respond(next.Message) switch
            {
                SyncMessage.PrunedChain chain => new SyncMessage.PrunedChain(forge(chain.Proof!)),
                SyncMessage.SnapshotOffered { Head: { } head } offer when term is not null =>
                    offer with { Head = head with { Term = term(head.Term) } },
                var other => other!,
            };
            next = fetch.Hear(from, response, 1);
        }

        return fetch;
    }
}
