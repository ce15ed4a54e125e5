using System.Collections.Immutable;
using System.Diagnostics;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// How candidates become a network: the lowest identity key proposes a draft of the genesis, every
/// founder signs it, and N signatures are the genesis. Two complete geneses with a common founder
/// never exist, because a candidate is bound by one draft until <em>all</em> its founders have
/// promised not to complete it. Single-threaded; no clock, no IO.
/// </summary>
public sealed class FoundingMachine
{
    private readonly FoundingPlan _plan;
    private readonly SignedMember _self;
    private readonly SignMessage _sign;
    private readonly VerifySignature _verify;
    private readonly FoundingCandidates _candidates;
    private readonly FoundingPromises _promises;
    private readonly FoundingOutput _output;
    private Timestamp _wall;
    private Digest? _foreign;
    private Digest? _joining;

    /// <summary>A candidate as its last durable record left it.</summary>
    /// <param name="plan">What it wants to found.</param>
    /// <param name="self">Its own signed record.</param>
    /// <param name="sign">Signs with its identity key.</param>
    /// <param name="verify">Checks signatures.</param>
    /// <param name="record">The newest persisted record, or
    /// <see cref="FoundingRecord.Empty"/>.</param>
    /// <param name="wall">The wall clock now.</param>
    public FoundingMachine(
        FoundingPlan plan,
        SignedMember self,
        SignMessage sign,
        VerifySignature verify,
        FoundingRecord record,
        Timestamp wall)
    {
        _plan = plan;
        _self = self;
        _sign = sign;
        _verify = verify;
        _wall = wall;
        _candidates = new FoundingCandidates(plan, self);
        _output = new FoundingOutput(Self, sign, _candidates);
        _promises = new FoundingPromises(Self, sign, verify, record, _output);
    }

    /// <inheritdoc cref="FoundingPromises.Record"/>
    public FoundingRecord Record => _promises.Record;

    public FoundingStatus Status => _promises switch
    {
        { Held: { } held } => new FoundingStatus.Done(held.Genesis.NetworkId),
        { Bound: { } bound, IsGivingUp: true } =>
            new FoundingStatus.GivingUp(bound.Id, bound.Unabandoned),
        { Bound: { } bound } => new FoundingStatus.Signing(bound.Id, bound.Unsigned),
        _ when _foreign is { } network => new FoundingStatus.MustJoin(network),
        { IsFull: true } => new FoundingStatus.Disturbed(),
        _ => new FoundingStatus.Waiting(
            _candidates.Agreed, _plan.Founders, _candidates.Apart),
    };

    private CompanyId Self => _self.Member.Company;

    /// <summary>
    /// Whether this company belongs elsewhere: others founded the network, or a person told it
    /// which one to join.
    /// </summary>
    private bool HasNetwork => _foreign is not null || _joining is not null;

    /// <summary>Takes one input; the effects are to be done in order.</summary>
    public ImmutableArray<FoundingEffect> Step(FoundingInput input)
    {
        switch (input)
        {
            case FoundingInput.CandidateUp up:
                if (_candidates.TryMeet(up))
                {
                    Answer(up.Candidate.Member.Company);
                }

                break;
            case FoundingInput.CandidateDown down:
                _candidates.Miss(down.Candidate);
                break;
            case FoundingInput.Received received:
                OnMessage(received.From, received.Message);
                break;
            case FoundingInput.Tick tick:
                OnTick(tick.Wall);
                break;
            case FoundingInput.OperatorJoins joins:
                _joining = joins.Network;
                break;
            case FoundingInput.OperatorAbandons:
                _foreign = null;
                _promises.DropBound();
                break;
            default:
                throw new UnreachableException(input.ToString());
        }

        return _output.Take();
    }

    /// <summary>
    /// Tells a waiting candidate where founding stands; silence means that nothing has begun.
    /// </summary>
    private void Answer(CompanyId candidate)
    {
        if (_promises.Held is { } held)
        {
            _output.Send(candidate, held);
        }
        else if (_promises.Bound is { } bound && bound.Draft.FounderOf(candidate) is null)
        {
            _output.Send(candidate, new FoundingBusy(bound.Id));
        }
        else if ((_foreign ?? _joining) is { } network)
        {
            // Whoever counted on this one would propose in vain, again and again.
            _output.Send(candidate, new FoundingBusy(network));
        }
    }

    private void OnMessage(CompanyId from, FoundingMessage message)
    {
        switch (message)
        {
            case DraftSigned or DraftAbandoned when _promises.Held is { } held:
                _output.Send(from, held);
                break;
            case DraftSigned signed:
                OnSigned(from, signed);
                break;
            case DraftAbandoned abandoned:
                OnAbandoned(from, abandoned);
                break;
            case GenesisHeld held:
                OnHeld(held);
                break;
            case FoundingBusy:
                _candidates.HearBusy(from);
                break;
            case FoundingAsked asked:
                _candidates.Hear(from, asked, _wall);
                Answer(from);
                break;
            default:
                throw new UnreachableException(message.ToString());
        }
    }

    private void OnTick(Timestamp wall)
    {
        // Backwards too: a clock that ran ahead and was set right must not count for ever.
        _wall = wall;
        _promises.OnTick();
        _candidates.OnTick();
        if (_promises.Held is not null)
        {
            return;
        }

        if (_promises.Bound is { } bound)
        {
            if (_promises.IsGivingUp)
            {
                _output.AskToAbandon(bound);
            }
            else if (WhyDeclined(bound.Draft) is null)
            {
                // A sole founder can restart with a draft that lacks no signature.
                _output.Show(bound);
                HoldIfComplete(bound);
            }
            else
            {
                // The configuration or the clock was set right after it was signed.
                _promises.Abandon(bound.Id);
            }

            return;
        }

        ProposeIfLowest();
        if (_promises is { Bound: null, Held: null })
        {
            foreach (CompanyId company in _candidates.Present)
            {
                _output.Send(company, new FoundingAsked(
                    _plan.Founders,
                    _plan.Rules,
                    _plan.Simulated,
                    _wall));
            }
        }
    }

    private void ProposeIfLowest()
    {
        // While somebody is busy founding this network, a second draft would make a second network.
        if (_promises.IsPausing || _candidates.IsAnyBusy || HasNetwork || _promises.IsFull
            || _candidates.FoundersIfLowest() is not { } founders)
        {
            return;
        }

        if (_candidates.CombineRules(founders) is not { } rules)
        {
            return;
        }

        GenesisDraft draft = new(_plan.Name, [.. founders], rules, _wall, _plan.Simulated);

        // A draft given up at this very instant has this very id; the next tick makes another.
        if (!_promises.IsAbandoned(draft.NetworkId) && WhyDeclined(draft) is null
            && draft.IsWellFormed(_verify))
        {
            Bind(draft, Self, _sign(draft.SignedMessage()));
        }
    }

    private void OnSigned(CompanyId from, DraftSigned signed)
    {
        GenesisDraft draft = signed.Draft;
        Digest id = draft.NetworkId;
        if (draft.FounderOf(signed.Signer) is not { } signer
            || !_verify(signer.IdentityKey, draft.SignedMessage(), signed.Signature))
        {
            return;
        }

        if (_promises.Bound is { } bound && bound.Id == id)
        {
            bound.Sign(signed.Signer, signed.Signature);
            HoldIfComplete(bound);
        }
        else if (_promises.IsAbandoned(id))
        {
            _output.SayAbandoned(from, id, asks: false);
        }
        else if (draft.FounderOf(Self) is not null)
        {
            Consider(from, signed, id);
        }
    }

    /// <summary>Takes up, or refuses, a draft that names this company and is new to it.</summary>
    private void Consider(CompanyId from, DraftSigned signed, Digest id)
    {
        GenesisDraft draft = signed.Draft;
        if ((WhyDeclined(draft)
            ?? (draft.IsWellFormed(_verify) ? null : "it is malformed")) is { } why)
        {
            // Without an answer its proposer would stay bound by it, whatever is set right later.
            _promises.Refuse(from, id);
            if (_promises.IsAbandoned(id))
            {
                _output.Add(new FoundingEffect.Declined(from, why));
            }
        }
        else if (!draft.Founders.All(_candidates.IsMet))
        {
            // It comes again; until then the others are met.
            return;
        }
        else if (HasNetwork)
        {
            _promises.Refuse(from, id);
        }
        else if (_promises.Bound is not { } bound)
        {
            if (!_promises.IsFull)
            {
                Bind(draft, signed.Signer, signed.Signature);
            }
        }
        else if (ProposerOf(draft).IdentityKey < ProposerOf(bound.Draft).IdentityKey)
        {
            // The lower proposer's goes on; it comes again once all founders have given this one
            // up.
            _promises.Abandon(bound.Id);
        }
        else
        {
            _promises.Refuse(from, id);
            _output.Send(from, new FoundingBusy(bound.Id));
        }
    }

    private void OnAbandoned(CompanyId from, DraftAbandoned abandoned)
    {
        Digest id = abandoned.Draft;
        MemberRecord? signer = _promises.Bound is { } bound && bound.Id == id
            ? bound.Draft.FounderOf(abandoned.Signer)
            : _candidates.Find(abandoned.Signer);
        if (signer is null || !_verify(
            signer.IdentityKey, DraftAbandoned.SignedMessage(id), abandoned.Signature))
        {
            return;
        }

        _promises.Abandon(id);
        if (_promises.Bound is { } still && still.Id == id)
        {
            still.Abandon(abandoned.Signer);
        }

        if (abandoned.Asks)
        {
            _promises.Refuse(from, id);
        }

        _promises.UnbindIfAbandoned();
    }

    private void OnHeld(GenesisHeld held)
    {
        if (_promises.Held is not null || held.Genesis.Draft.Name != _plan.Name
            || !held.IsValid(_verify))
        {
            return;
        }

        GenesisDraft draft = held.Genesis.Draft;
        Digest network = held.Genesis.NetworkId;
        if (network != _joining && !draft.Founders.All(founder => _plan.Admits(founder.Member)))
        {
            // Who knows its founders is not impressed by others that call themselves so.
            return;
        }

        if (_promises.Bound is { } bound && network != bound.Id
            && IsExcludedBy(bound.Draft, draft))
        {
            _promises.DropBound();
        }

        bool isFounder = draft.FounderOf(Self) == _self.Member;
        if (!isFounder && network == _joining && _promises.Bound is null)
        {
            // Its founders signed it, and a person said that this is the one.
            Hold(held);
        }
        else if (!isFounder)
        {
            // Bound or not: a network of this name lives, so this company will have to ask to join.
            _foreign = network;
        }
        else if (_promises.Bound is null || network == _promises.Bound.Id)
        {
            // Even after abandoning it: the holder never will, so nobody can have given it up.
            Hold(held);
        }
    }

    private string? WhyDeclined(GenesisDraft draft) =>
        _plan.WhyDeclined(draft, _self.Member, _wall);

    private static MemberRecord ProposerOf(GenesisDraft draft) =>
        draft.Founders.MinBy(founder => founder.Member.IdentityKey)!.Member;

    // A founder of both signed the complete one and is bound by it for ever, so it never signs the
    // other.
    private bool IsExcludedBy(GenesisDraft draft, GenesisDraft complete) => draft.Founders.Any(
        founder => founder.Member != _self.Member
            && complete.FounderOf(founder.Member.Company) == founder.Member);

    private void Bind(GenesisDraft draft, CompanyId signer, byte[] signature) =>
        HoldIfComplete(_promises.Bind(draft, signer, signature));

    private void HoldIfComplete(BoundDraft bound)
    {
        if (!_promises.IsGivingUp && bound.Complete() is { } genesis)
        {
            Invariant.Require(
                genesis.IsValid(_verify), "a genesis has a valid signature of each founder");
            Hold(new GenesisHeld(
                genesis, Self, _sign(GenesisHeld.SignedMessage(genesis.NetworkId))));
        }
    }

    private void Hold(GenesisHeld held)
    {
        _promises.Hold(held);
        _output.Add(new FoundingEffect.Founded(held.Genesis));
        foreach (CompanyId company in _candidates.Present)
        {
            _output.Send(company, held);
        }
    }
}
