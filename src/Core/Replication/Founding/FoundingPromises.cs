using System.Diagnostics.CodeAnalysis;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// What a candidate has promised and must never break: the draft that binds it, the drafts that it
/// will not complete, and the genesis that it holds. Each change is persisted before anything that
/// follows from it.
/// </summary>
internal sealed class FoundingPromises
{
    private readonly CompanyId _self;
    private readonly SignMessage _sign;
    private readonly FoundingOutput _output;
    private int _givenUp;
    private int _pauseTicks;

    /// <param name="self">The candidate.</param>
    /// <param name="sign">Signs with its identity key.</param>
    /// <param name="verify">Checks signatures.</param>
    /// <param name="record">The newest persisted record.</param>
    /// <param name="output">Takes the effects.</param>
    public FoundingPromises(
        CompanyId self, SignMessage sign, VerifySignature verify, FoundingRecord record,
        FoundingOutput output)
    {
        (_self, _sign, _output) = (self, sign, output);

        // A malformed draft can never be complete, so nothing is broken by forgetting it; it binds
        // whoever signed it when its proposer did not look.
        Record = record.Bound?.IsWellFormed(verify) == false
            ? record with { Bound = null } : record;
        if (Record.Bound is { } draft)
        {
            Bound = new BoundDraft(draft);
            Bound.Sign(self, sign(draft.SignedMessage()));
        }
    }

    /// <summary>The newest record; durable once the effects of the last step are done.</summary>
    public FoundingRecord Record { get; private set; }

    /// <summary>The draft that this candidate signed and has not given up.</summary>
    public BoundDraft? Bound { get; private set; }

    /// <summary>The complete genesis.</summary>
    public GenesisHeld? Held => Record.Held;

    /// <summary>Whether it waits for the others to give up the draft that binds it.</summary>
    [MemberNotNullWhen(true, nameof(Bound))]
    public bool IsGivingUp => Bound is { } bound && IsAbandoned(bound.Id);

    /// <summary>Whether it may sign no further draft.</summary>
    public bool IsFull => Record.Abandoned.Length >= FoundingLimits.AbandonedMax;

    /// <summary>
    /// Whether a draft was given up so lately that it would be too early for the next.
    /// </summary>
    public bool IsPausing => _pauseTicks > 0;

    public void OnTick() => _pauseTicks = Math.Max(0, _pauseTicks - 1);

    public bool IsAbandoned(Digest draft) => Record.Abandoned.Contains(draft);

    /// <summary>Signs a draft, is bound by it and shows that to its founders.</summary>
    /// <param name="draft">The draft.</param>
    /// <param name="signer">Who showed it.</param>
    /// <param name="signature">That founder's, which was checked.</param>
    public BoundDraft Bind(GenesisDraft draft, CompanyId signer, byte[] signature)
    {
        Bound = new BoundDraft(draft);
        Bound.Sign(signer, signature);
        Bound.Sign(_self, _sign(draft.SignedMessage()));
        Persist(Record with { Bound = draft });
        _output.Show(Bound);
        return Bound;
    }

    /// <summary>Promises not to complete a draft, unless the promise was given before.</summary>
    public void Abandon(Digest draft)
    {
        BoundDraft? bound = Bound?.Id == draft ? Bound : null;

        // Room is kept for the draft this company is bound by, so that it never gets stuck in it.
        if (IsAbandoned(draft)
            || Record.Abandoned.Length >= FoundingLimits.AbandonedMax - (bound is null ? 1 : 0))
        {
            return;
        }

        Persist(Record with { Abandoned = Record.Abandoned.Add(draft) });
        if (bound is not null)
        {
            bound.Abandon(_self);
            _output.AskToAbandon(bound);
            UnbindIfAbandoned();
        }
    }

    /// <summary>Promises it, and says so to who wants to hear it.</summary>
    public void Refuse(CompanyId from, Digest draft)
    {
        Abandon(draft);
        if (IsAbandoned(draft))
        {
            _output.SayAbandoned(from, draft, asks: false);
        }
    }

    /// <summary>Is bound no more once all founders have given the draft up.</summary>
    public void UnbindIfAbandoned()
    {
        if (IsGivingUp && Bound.Unabandoned.All(company => company == _self))
        {
            Unbind();
            _pauseTicks = 1 << Math.Min(_givenUp++, FoundingLimits.PauseDoublingsMax);
        }
    }

    /// <summary>
    /// Is bound no more though others may be: for who knows that it will never be complete.
    /// </summary>
    public void DropBound()
    {
        if (Bound is { } bound)
        {
            Abandon(bound.Id);
            Unbind();
        }
    }

    /// <summary>Holds the complete genesis, for ever.</summary>
    public void Hold(GenesisHeld held)
    {
        Persist(Record with { Bound = null, Held = held });
        Bound = null;
    }

    private void Unbind()
    {
        if (Bound is not null)
        {
            Persist(Record with { Bound = null });
            Bound = null;
        }
    }

    private void Persist(FoundingRecord record)
    {
        Record = record;
        _output.Add(new FoundingEffect.Persist(record));
    }
}
