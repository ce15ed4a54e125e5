using Tomada.Charging;

namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>Divides objects into physical sessions, whatever the order of their arrival.</summary>
internal static class ChargeGrouping
{
    public static List<ChargeGroup> Group(
        IEnumerable<ChargeObject> objects, IReadOnlyList<KnownCharge> known)
    {
        // Credited CDRs come last, so that they cannot join two that stand.
        ILookup<bool, ChargeObject> byIsCdr = objects
            .OrderBy(each => (each.Left is null, each.Start, each.End, each.Evse))
            .ThenBy(each => each.Fields.Id, StringComparer.OrdinalIgnoreCase)
            .ToLookup(each => each.Fields.IsCdr);
        List<ChargeGroup> charges = Collect(byIsCdr[true], MatchCdr);
        List<ChargeGroup> sessions =
            Collect(byIsCdr[false], (group, each) => MatchRules.OfSessions(group.First, each));
        AttachSessions(charges, sessions, known);
        AttachCredited(charges);
        return [.. charges, .. sessions];
    }

    /// <summary>Returns whether two groups may report the same energy.</summary>
    public static bool Conflict(ChargeGroup one, ChargeGroup other)
    {
        if (one.Cdr is { } cdr && other.Cdr is { } otherCdr)
        {
            bool areTwo = HaveOtherIds(one, other) && !IsGuessed(one) && !IsGuessed(other);
            return MatchRules.OfCdrs(cdr, otherCdr) is not null
                || (!areTwo && Collide(cdr, otherCdr));
        }

        return MayOwnCdrOf(one, other) || MayOwnCdrOf(other, one);
    }

    private static List<ChargeGroup> Collect(
        IEnumerable<ChargeObject> objects, Func<ChargeGroup, ChargeObject, MatchRule?> match)
    {
        List<ChargeGroup> groups = [];
        foreach (ChargeObject each in objects)
        {
            ChargeGroup? nearest = groups.Where(group => match(group, each) is not null)
                .OrderBy(x => match(x, each) is not (MatchRule.SessionId or MatchRule.Repetition))
                .ThenBy(group => DistanceOf(group.First, each))
                .FirstOrDefault();
            if (nearest is null)
            {
                groups.Add(new ChargeGroup(each));
                continue;
            }

            nearest.Add(new ChargeGroup(each), match(nearest, each)!.Value);
        }

        return groups;
    }

    private static MatchRule? MatchCdr(ChargeGroup group, ChargeObject cdr)
    {
        // Two CDRs that have their own sessions keep them, as after staff have separated them.
        if (cdr is { Left: not null, Stored.Charge: { } own }
            && group.Cdrs.Any(each => each.Stored?.Charge is { } key && key != own))
        {
            return null;
        }

        return group.Cdrs.Min(each => MatchRules.OfCdrs(each, cdr) ?? MatchLegacy(each, cdr));
    }

    /// <summary>An upgrade must not divide a session, because both parts could be billed.</summary>
    private static MatchRule? MatchLegacy(ChargeObject one, ChargeObject other) =>
        one.IsLegacy && other.IsLegacy && one.Stored!.Charge == other.Stored!.Charge
            ? MatchRule.Legacy
            : null;

    /// <summary>Joins the best pairs first, and leaves the sessions that have no CDR.</summary>
    private static void AttachSessions(
        List<ChargeGroup> charges, List<ChargeGroup> sessions, IReadOnlyList<KnownCharge> known)
    {
        var pairs =
            from charge in charges
            from cdr in charge.Cdrs
            from twins in sessions
            from session in twins.Sessions
            let rule = MatchRules.OfSessionAndCdr(session, cdr) ?? MatchLegacy(session, cdr)
            where rule is not null && !known.Any(each => each.RejectsGuess(session, cdr))
            where rule <= MatchRule.Start || !twins.Sessions.Any(each => each.IsSeparated)
            orderby rule, cdr.IsSeparated, session.Evse != cdr.Evse,
                session.EnergyWh != cdr.EnergyWh, DistanceOf(session, cdr)
            select (charge, cdr, twins, rule.GetValueOrDefault());
        HashSet<ChargeObject> taken = [];
        foreach (var (charge, cdr, twins, rule) in pairs.ToList())
        {
            // A second CDR brings its own session object along, unless that is only a guess.
            bool isFree = rule <= MatchRule.Start ? !taken.Contains(cdr) : charge.Session is null;
            if (isFree && sessions.Remove(twins))
            {
                charge.Add(twins, rule);
            }

            if (charge.Has(twins.First))
            {
                taken.Add(cdr);
            }
        }
    }

    /// <summary>A CDR without IDs corrects the credited one whose place it takes.</summary>
    private static void AttachCredited(List<ChargeGroup> charges)
    {
        foreach (ChargeGroup credited in charges.FindAll(each => each.First.Left is null))
        {
            ChargeGroup? correction = charges
                .Where(each => !each.IsVoid && !HaveOtherIds(each, credited))
                .Where(each => MatchRules.IsSameDriverAndEvse(each.First, credited.First))
                .Where(each => MatchRules.MostlyOverlap(each.First, credited.First))
                .MinBy(each => DistanceOf(each.First, credited.First));
            if (correction is not null)
            {
                correction.Add(credited, MatchRule.Overlap);
                charges.Remove(credited);
            }
        }
    }

    /// <summary>Returns whether an ended session's missing CDR may be in another group.</summary>
    private static bool MayOwnCdrOf(ChargeGroup one, ChargeGroup other) =>
        one.Source is { Fields.IsCdr: false, HasEnd: true, EnergyWh: > 0 } session
        && other.Cdrs.Any(cdr => MayOwn(session, cdr, other));

    private static bool MayOwn(ChargeObject session, ChargeObject cdr, ChargeGroup charge)
    {
        if (MatchRules.MayBeSameUseOfId(session, cdr))
        {
            return true;
        }

        return Collide(session, cdr)
            && MatchRules.HasSameSessionId(session, cdr) != false
            && charge.Sessions.All(each => each.EnergyWh != cdr.EnergyWh);
    }

    /// <summary>A CDR without its session's ID and final energy may belong to another.</summary>
    private static bool IsGuessed(ChargeGroup charge) =>
        charge is { Cdr: { Fields.Session: null } cdr, Session: { HasEnd: true } session }
        && cdr.EnergyWh != session.EnergyWh;

    private static bool Collide(ChargeObject one, ChargeObject other)
    {
        bool isNamesake = one.Evse == other.Evse && MatchRules.HasSameSessionId(one, other) == true;
        if (!isNamesake && !MatchRules.IsSameDriverAndEvse(one, other))
        {
            return false;
        }

        return MatchRules.MostlyOverlap(one, other)
            || MatchRules.OverlapOf(one, other) > ChargingLimits.ClockSlack;
    }

    private static bool HaveOtherIds(ChargeGroup one, ChargeGroup other) =>
        one.Members.SelectMany(_ => other.Members, MatchRules.HasSameSessionId).Max() == false;

    private static TimeSpan DistanceOf(ChargeObject one, ChargeObject other) =>
        (one.Start - other.Start).Duration();
}
