namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>A session that should exist.</summary>
/// <param name="Group">Its objects.</param>
/// <param name="Identity">The known charge that it continues. Null if it needs a new one.</param>
/// <param name="Replaced">Other identities of the same session, which must be withdrawn.</param>
/// <param name="IsInConflict">Whether it is held, because another may bill its energy.</param>
internal sealed record MatchedCharge(
    ChargeGroup Group, KnownCharge? Identity, IReadOnlyList<KnownCharge> Replaced,
    bool IsInConflict = false)
{
    /// <summary>Whether its values were already passed on without a conflict.</summary>
    public bool IsAccepted =>
        Identity is { Charge.IsInConflict: false } && Identity.Reflects(Group);

    /// <summary>Whether it was closed or decided with its CDR, which has no credit.</summary>
    public bool IsSettled =>
        Identity is { IsFixed: true, Cdr.Credits.Count: 0 } && Identity.Reflects(Group);
}

/// <summary>
/// Derives the sessions that should exist from a backend's objects. It is pure. The order of
/// arrival decides only which of two conflicting CDRs is billed.
/// </summary>
internal static class ChargeMatcher
{
    /// <summary>A group's reason to keep an identity, the strongest first.</summary>
    private enum Claim
    {
        FixedCdr,
        LinkedOrigin,
        LinkedSession,
        Origin,
        LinkedCdr,
        LostSession,
    }

    public static List<MatchedCharge> Match(
        IReadOnlyList<ChargeObject> objects, IReadOnlyList<KnownCharge> known)
    {
        List<ChargeGroup> groups = ChargeGrouping.Group(objects, known);
        ILookup<ChargeGroup?, KnownCharge> owned = known.ToLookup(each => FindOwner(each, groups));
        List<MatchedCharge> ranked =
        [
            .. groups.Select(group => Identify(group, [.. owned[group]])).OrderBy(each =>
                (!each.IsAccepted, !each.Group.Cdrs.Any(), each.Group.Source.Number)),
        ];
        return
        [
            .. ranked.Select((each, at) =>
                each with { IsInConflict = IsInConflict(each, ranked, at) }),
        ];
    }

    private static ChargeGroup? FindOwner(KnownCharge known, List<ChargeGroup> groups) => (
        from candidate in groups
        where !IsSeparatedFrom(candidate, known)
        from member in candidate.Members
        let claim = FindClaim(known, member)
        where claim is not null
        orderby claim, (member.Start - known.Charge.StartedAt).Duration()
        select candidate).FirstOrDefault();

    /// <summary>A CDR that staff have separated must not take the identity of another.</summary>
    private static bool IsSeparatedFrom(ChargeGroup group, KnownCharge known) =>
        known.Cdr is { } cdr && !group.Has(cdr) && group.Cdrs.Any(each => each.IsSeparated);

    /// <summary>An identity follows the object that its voucher and its clock belong to.</summary>
    private static Claim? FindClaim(KnownCharge known, ChargeObject member)
    {
        if (known.IsFixed && known.Cdr == member)
        {
            return Claim.FixedCdr;
        }

        // Its former identity stays with the CDR that it has billed.
        if (member is { IsSeparated: true, Fields.IsCdr: false } && !known.IsLinkedTo(member))
        {
            return null;
        }

        if (known.WasMadeFor(member))
        {
            return known.IsLinkedTo(member) ? Claim.LinkedOrigin : Claim.Origin;
        }

        if (known.IsLinkedTo(member))
        {
            return member.Fields.IsCdr ? Claim.LinkedCdr : Claim.LinkedSession;
        }

        // Earlier releases overwrote a session object when its ID was used again.
        Charge charge = known.Charge;
        bool isItsCdr = !known.IsVoid && member.Fields.IsCdr
            && (member.Evse, member.Token) == (charge.Evse, charge.Token)
            && member.Start < charge.LastAt && charge.StartedAt < member.End;
        return isItsCdr ? Claim.LostSession : null;
    }

    private static MatchedCharge Identify(ChargeGroup group, KnownCharge[] owned)
    {
        KnownCharge? kept = owned.Where(each => each.Covers(group))
            .OrderByDescending(each => each.Reflects(group)
                && (each.IsFixed || each is { HasPayer: true, Charge.IsInConflict: false }))
            .ThenByDescending(each => (each.IsFixed, each.HasPayer, each.Reflects(group)))
            .ThenByDescending(each => (each.IsListed, each.WasMadeFor(group.Source), !each.IsVoid))
            .ThenBy(each => each.Charge.Key)
            .FirstOrDefault();
        return new MatchedCharge(group, kept, Array.FindAll(owned, IsReplaced));

        bool IsReplaced(KnownCharge known)
        {
            if (known == kept)
            {
                return false;
            }

            return !known.IsFixed || known.IsVoid || kept is null
                || (known.Cdr is { } cdr && !group.Stands(cdr));
        }
    }

    private static bool IsInConflict(MatchedCharge charge, List<MatchedCharge> ranked, int rank)
    {
        if (charge.Group.IsVoid || charge.IsAccepted)
        {
            return false;
        }

        return ranked.Take(rank).Any(each => ChargeGrouping.Conflict(charge.Group, each.Group))
            || ranked.Exists(each => MayUndoDecision(charge.Group, each));
    }

    /// <summary>Returns whether a CDR may be the missing one of a decided session.</summary>
    private static bool MayUndoDecision(ChargeGroup group, MatchedCharge other) =>
        other is { Identity: { IsDecided: true } known, Group.Source.Fields.IsCdr: false }
        && group is { Session: null, Cdr: { } cdr }
        && known.RejectsGuess(other.Group.Source, cdr);
}
