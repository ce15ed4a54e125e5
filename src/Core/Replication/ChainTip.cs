using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>The newest block, and who decides the one after it. Immutable.</summary>
/// <param name="State">The state after it.</param>
/// <param name="Proof">The block with its proof; null before block 1.</param>
/// <param name="Members">Who decides the next height.</param>
/// <param name="Term">Whose term it is.</param>
/// <param name="Deciders">Who decided it; null before block 1.</param>
internal sealed record ChainTip(
    LedgerState State, ConsensusMessage.Decided? Proof, MemberSet Members, LeaderTerm Term,
    Func<Governance>? Deciders)
{
    /// <summary>Before block 1.</summary>
    public static ChainTip AtGenesis(Genesis genesis)
    {
        LedgerState state = LedgerState.FromGenesis(genesis);
        MemberSet members = MemberSets.Of(state);
        return new ChainTip(
            state, null, members, LeaderTerm.AtGenesis(members, state.Time), null);
    }

    public static ChainTip Of(StartPoint standing) => new(
        standing.State, standing.Tip, MemberSets.Of(standing.State), standing.Term,
        () => standing.Deciders);

    /// <summary>All that a snapshot must hold to go on from here; null before block 1.</summary>
    public StartPoint? ToStartPoint() =>
        Deciders is { } deciders ? new StartPoint(State, Proof!, deciders(), Term) : null;

    /// <summary>The tip after one block more.</summary>
    public ChainTip After(AppliedBlock applied, ConsensusMessage.Decided proof)
    {
        ImmutableSortedDictionary<CompanyId, MemberRecord> deciding = State.Members;
        MemberSet members = applied.After.GovernanceRoot == State.GovernanceRoot
            ? Members
            : MemberSets.Of(applied.After);
        return new ChainTip(
            applied.After,
            proof,
            members,
            Term.After(applied.Seal.Proposer, applied.Seal.Time, members),
            () => Governance.Of(deciding));
    }
}
