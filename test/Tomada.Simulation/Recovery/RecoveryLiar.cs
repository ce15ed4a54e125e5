using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Recovery;

/// <summary>Changes what one participant's real replicator sends and receives.</summary>
internal sealed class RecoveryLiar(RecoveryNode node, RecoveryLie lie, RecoveryWorld world)
{
    private readonly Dictionary<int, KeyChange.VotingKey> _keys = [];

    public RecoveryNode Node => node;

    /// <summary>The time from which it shows what it has withheld.</summary>
    public long RevealsAtMs { get; init; }

    /// <summary>The member to which it shows its finished certificate at once, if any.</summary>
    public int Favorite { get; init; }

    /// <summary>Returns what the liar's replicator gets in place of a message.</summary>
    public PeerMessage Hear(PeerMessage message) =>
        lie == RecoveryLie.DropsLocks
        && message is PeerMessage.Recovering { Message: RecoveryMessage.Offer offer }
        && offer.Lock is not null
            ? Tell(offer with { Lock = null })
            : message;

    /// <summary>Returns what a peer gets in place of a message; null for nothing.</summary>
    public PeerMessage? Say(RecoveryNode to, PeerMessage message) => (lie, message) switch
    {
        (RecoveryLie.TwoKeys, PeerMessage.Recovering { Message: RecoveryMessage.Offer offer }) =>
            Tell(offer with { Key = KeyFor(to) }),
        (RecoveryLie.FutureTime, PeerMessage.Recovering { Message: RecoveryMessage.Offer offer }) =>
            Tell(offer with { Time = new Timestamp(offer.Time.UnixMs + 3_600_000) }),
        (RecoveryLie.ClaimsBlocks, PeerMessage.Recovering { Message: RecoveryMessage.Position }) =>
            Tell(new RecoveryMessage.Position(1_000)),
        (RecoveryLie.Withholds or RecoveryLie.TwoKeys, PeerMessage.Recovering
        { Message: RecoveryMessage.Approval }) => Withhold(),
        (RecoveryLie.Withholds, PeerMessage.BlockAnswer or PeerMessage.Voting
        { Message: ConsensusMessage.Decided })
            when world.NowMs < RevealsAtMs && to.Number != Favorite => null,
        _ => message,
    };

    /// <summary>Sends a recovery block that makes the liar the only member.</summary>
    public void Act()
    {
        if (lie != RecoveryLie.Forges || node.Replicator?.State is not { } state
            || !state.Members.ContainsKey(node.Company) || state.Members.Count == 1)
        {
            return;
        }

        RecoveryPlan plan = new(
            RecoveryKind.Break,
            [new RecoveryParticipant(node.Company, KeyFor(node))],
            RecoveryPlan.RemovedBy([node.Company], state.Members));
        if (RecoveryBlocks.TryBuild(
            state, plan, new Timestamp(state.Time.UnixMs + 1), StandInSignatures.Verify,
            out AppliedBlock? takeover, out _))
        {
            Forge(takeover, RecoveryKind.Break);
            Forge(takeover, RecoveryKind.Resume);
        }

        byte[]? parent = node.Replicator.Tip is { } tip
            ? Certificate.Codec.Encode(tip.Certificate)
            : null;
        Forge(
            BlockExecution.Build(
                state, [], new Timestamp(state.Time.UnixMs + 1), node.Company, parent,
                StandInSignatures.Verify),
            RecoveryKind.Resume);
    }

    private void Forge(AppliedBlock block, RecoveryKind kind)
    {
        Certificate certificate =
            new(VoteType.Accept, block.Seal.Height, 0, block.Digest, [], kind);
        ImmutableArray<VoteSeal> seals =
        [
            new(node.Company, ClusterCompanies.IdentityOf(node.Company)(
                certificate.RecoveryMessage(world.Genesis.NetworkId))),
        ];
        world.Faults.Met(RecoverySimulation.Told(lie));
        world.Send(node, new OutgoingMessage(null, new PeerMessage.Voting(
            new ConsensusMessage.Decided(
                Block.Codec.Encode(block.Block), certificate with { Seals = seals }, null))));
    }

    private KeyChange.VotingKey KeyFor(RecoveryNode peer)
    {
        if (!_keys.TryGetValue(peer.Number, out KeyChange.VotingKey? key))
        {
            _keys[peer.Number] = key = node.NewKey();
        }

        return key;
    }

    private PeerMessage.Recovering Tell(RecoveryMessage message)
    {
        world.Faults.Met(RecoverySimulation.Told(lie));
        return new PeerMessage.Recovering(message);
    }

    private PeerMessage? Withhold()
    {
        world.Faults.Met(RecoverySimulation.Told(lie));
        return null;
    }
}
