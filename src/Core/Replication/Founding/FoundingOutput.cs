using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>Collects the effects of one step, and words what the others are told.</summary>
internal sealed class FoundingOutput(
    CompanyId self, SignMessage sign, FoundingCandidates candidates)
{
    private readonly List<FoundingEffect> _effects = [];

    public void Add(FoundingEffect effect) => _effects.Add(effect);

    /// <summary>Tells a candidate something, if it is there.</summary>
    public void Send(CompanyId to, FoundingMessage message)
    {
        if (to != self && candidates.IsPresent(to))
        {
            // Who cannot read the genesis learns at least that there is one.
            _effects.Add(new FoundingEffect.Send(
                to,
                message is GenesisHeld { Genesis: var genesis }
                    && Edition.Of(genesis.Draft.Rules).Number > candidates.EditionOf(to).Number
                        ? new FoundingBusy(genesis.NetworkId)
                        : message));
        }
    }

    /// <summary>Shows all founders that this one has signed their draft.</summary>
    public void Show(BoundDraft bound)
    {
        DraftSigned signed = new(bound.Draft, self, bound.SignatureOf(self));
        foreach (SignedMember founder in bound.Draft.Founders)
        {
            Send(founder.Member.Company, signed);
        }
    }

    /// <summary>Asks the founders for a promise that they have not given yet.</summary>
    public void AskToAbandon(BoundDraft bound)
    {
        foreach (CompanyId company in bound.Unabandoned)
        {
            SayAbandoned(company, bound.Id, asks: true);
        }
    }

    /// <summary>Promises somebody not to complete a draft.</summary>
    public void SayAbandoned(CompanyId to, Digest draft, bool asks) => Send(
        to, new DraftAbandoned(draft, self, sign(DraftAbandoned.SignedMessage(draft)), asks));

    /// <summary>What was collected; a new collection begins.</summary>
    public ImmutableArray<FoundingEffect> Take()
    {
        ImmutableArray<FoundingEffect> effects = [.. _effects];
        _effects.Clear();
        return effects;
    }
}
