namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>Compares two objects. Each method returns the rule that joins them, or null.</summary>
internal static class MatchRules
{
    private const int RoundingPercentMax = 1;

    private static readonly int[] s_roundingStepsWh = [1, 10, 100];

    /// <summary>A charging station that repeats its start can get a second session object.
    /// </summary>
    public static MatchRule? OfSessions(ChargeObject one, ChargeObject other)
    {
        if (one.Start != other.Start)
        {
            return null;
        }

        if (IsSameDriverAndEvse(one, other))
        {
            return MatchRule.Start;
        }

        return HasSameSessionId(one, other) == true && one.Token == other.Token
            ? MatchRule.SessionId
            : null;
    }

    public static MatchRule? OfCdrs(ChargeObject one, ChargeObject other)
    {
        if (IsRepetition(one, other))
        {
            return MatchRule.Repetition;
        }

        bool? hasSameId = HasSameSessionId(one, other);
        if (hasSameId == true && IsSameUseOfId(one, other))
        {
            return MatchRule.SessionId;
        }

        if (!IsSameDriverAndEvse(one, other))
        {
            return null;
        }

        if (one.Start == other.Start)
        {
            return MatchRule.Start;
        }

        if (hasSameId == false || !MostlyOverlap(one, other))
        {
            return null;
        }

        if (HasSameReference(one, other) == true)
        {
            return MatchRule.Reference;
        }

        // With another start and energy, it may be another session whose clock was wrong.
        return one.EnergyWh == other.EnergyWh || IsNear(one.Start - other.Start)
            ? MatchRule.Overlap
            : null;
    }

    public static MatchRule? OfSessionAndCdr(ChargeObject session, ChargeObject cdr)
    {
        // Without a session ID, a CDR often has the ID of its session.
        bool isNamed = HasSameSessionId(session, cdr)
            ?? (AreEqual(session.Fields.Id, cdr.Fields.Id) == true && session.Token == cdr.Token);
        if (isNamed && IsSameUseOfId(session, cdr))
        {
            return MatchRule.SessionId;
        }

        if (!IsSameDriverAndEvse(session, cdr))
        {
            return null;
        }

        bool hasReference = HasSameReference(session, cdr) == true;
        if (session.Start == cdr.Start)
        {
            return hasReference ? MatchRule.Reference : MatchRule.Start;
        }

        if (!isNamed && cdr.Fields.Session is not null)
        {
            return null;
        }

        if (session.HasEnd ? MostlyOverlap(session, cdr) : StartsWith(session, cdr, hasReference))
        {
            return hasReference ? MatchRule.Reference : MatchRule.Overlap;
        }

        return OfOtherTimes(session, cdr);
    }

    /// <summary>
    /// Returns whether only their times join a session and a CDR, although their values differ. By
    /// a wrong clock, the card's next CDR looks like this if the session's own one is lost.
    /// </summary>
    public static bool IsDoubtful(ChargeObject session, ChargeObject cdr)
    {
        if (OfSessionAndCdr(session, cdr) is not (MatchRule.Overlap or MatchRule.LaterStart))
        {
            return false;
        }

        bool startsAlike = IsNear(session.Start - cdr.Start);
        bool agrees = session.HasEnd
            ? HasSameEnergy(session, cdr) || (startsAlike && IsNear(session.End - cdr.End))
            : startsAlike && session.EnergyWh <= cdr.EnergyWh;
        return !agrees && session is { EnergyWh: > 0, IsInvalid: false };
    }

    /// <summary>
    /// Returns whether two objects with one session ID are one session. Some backends count their
    /// IDs for each charging station, or use them again.
    /// </summary>
    public static bool IsSameUseOfId(ChargeObject one, ChargeObject other)
    {
        if (one.Evse != other.Evse)
        {
            return one.Token == other.Token && IsSameUseAtTwoEvses(one, other);
        }

        if (one.Start == other.Start)
        {
            return true;
        }

        bool overlaps = one.Start < other.End && other.Start < one.End;
        if (one.Token != other.Token)
        {
            // By a wrong clock, the next driver's session can overlap this one.
            return overlaps
                && (HasSameEnergy(one, other) || one.HasUnknownToken || other.HasUnknownToken);
        }

        // A session that has just begun has no length, so it cannot overlap its corrected start.
        ChargeObject earlier = one.Start < other.Start ? one : other;
        bool isAdjusted = !earlier.Fields.IsEnded && IsNear(one.Start - other.Start);
        return overlaps
            || (HasSameReference(one, other) ?? (isAdjusted || HasSameEnergy(one, other)));
    }

    /// <summary>A reused ID with a lost CDR looks like a session whose values were all corrected.
    /// </summary>
    public static bool MayBeSameUseOfId(ChargeObject session, ChargeObject cdr)
    {
        if (HasSameSessionId(session, cdr) != true || session.Token != cdr.Token)
        {
            return false;
        }

        if (HasSameReference(session, cdr) == false)
        {
            return false;
        }

        return session.Evse == cdr.Evse
            ? (cdr.Start - session.Start).Duration() <= BackendChargingLimits.StartDistanceMax
            : MostlyOverlap(session, cdr);
    }

    public static bool IsRepetition(ChargeObject one, ChargeObject other) =>
        (one.Evse, one.Token, one.Start, one.End, one.EnergyWh, one.Fields.Total)
        == (other.Evse, other.Token, other.Start, other.End, other.EnergyWh, other.Fields.Total);

    public static bool IsSameDriverAndEvse(ChargeObject one, ChargeObject other) =>
        one.Evse == other.Evse && (HasSameReference(one, other) ?? one.Token == other.Token);

    /// <summary>Returns null if one of them has no session ID.</summary>
    public static bool? HasSameSessionId(ChargeObject one, ChargeObject other) =>
        AreEqual(one.Fields.Session, other.Fields.Session);

    /// <summary>One EVSE charges one car at a time, so two sessions cannot mostly overlap.
    /// </summary>
    public static bool MostlyOverlap(ChargeObject one, ChargeObject other) =>
        2 * OverlapOf(one, other) > new[] { one.End - one.Start, other.End - other.Start }.Min();

    /// <summary>Returns the longer overlap, by the reported or by the corrected times.</summary>
    public static TimeSpan OverlapOf(ChargeObject one, ChargeObject other) =>
        ListOffsets(one, other).Max(offset =>
            new[] { offset + (one.End - one.Start), other.End - other.Start }.Min()
            - new[] { offset, TimeSpan.Zero }.Max());

    /// <summary>One card can start two cars in a row, so their final energy must agree too.
    /// </summary>
    private static bool IsSameUseAtTwoEvses(ChargeObject one, ChargeObject other)
    {
        bool fitsEnergy = !one.HasEnd || !other.HasEnd || HasSameEnergy(one, other);
        return one.Start == other.Start
            || (HasSameReference(one, other) ?? (fitsEnergy && IsNear(one.Start - other.Start)));
    }

    private static MatchRule? OfOtherTimes(ChargeObject session, ChargeObject cdr)
    {
        TimeSpan delay = ListOffsets(cdr, session).MinBy(each => each.Duration());
        bool isSoon = delay.Duration() <= BackendChargingLimits.CdrStartDistanceMax;
        if (!session.Fields.IsEnded)
        {
            return isSoon && delay > TimeSpan.Zero && session.EnergyWh <= cdr.EnergyWh
                ? MatchRule.LaterStart
                : null;
        }

        // The backend may have corrected the charging station's clock in only one of them.
        bool isMoved = delay.Duration() <= BackendChargingLimits.StartDistanceMax
            && HasSameLength(session, cdr);
        return session.HasEnd && HasSameEnergy(session, cdr) && (isSoon || isMoved)
            ? MatchRule.Energy
            : null;
    }

    /// <summary>A session may have ended long before its last update, so only its start counts.
    /// </summary>
    private static bool StartsWith(ChargeObject session, ChargeObject cdr, bool hasReference) =>
        ListOffsets(session, cdr).Any(offset => offset >= -BackendChargingLimits.ClockSlack
            && offset <= (cdr.End - cdr.Start) / (hasReference ? 1 : 2));

    private static TimeSpan[] ListOffsets(ChargeObject one, ChargeObject other) =>
        [one.Start - other.Start, one.Start - other.Start + one.Shift - other.Shift];

    private static bool IsNear(TimeSpan distance) =>
        distance.Duration() <= BackendChargingLimits.ClockSlack;

    private static bool HasSameEnergy(ChargeObject one, ChargeObject other) =>
        one.EnergyWh > 0
        && (one.EnergyWh == other.EnergyWh || IsRounded(one, other) || IsRounded(other, one));

    /// <summary>A session object and its CDR may state the energy with different precision.
    /// </summary>
    private static bool IsRounded(ChargeObject rounded, ChargeObject exact)
    {
        if (rounded.Fields.IsCdr && exact.Fields.IsCdr)
        {
            return false;
        }

        int stepWh = s_roundingStepsWh.Last(each => rounded.EnergyWh % each == 0);
        long differenceWh = Math.Abs(rounded.EnergyWh - exact.EnergyWh);
        return differenceWh < stepWh
            && differenceWh <= exact.EnergyWh / 100m * RoundingPercentMax
            && HasSameLength(rounded, exact);
    }

    private static bool HasSameLength(ChargeObject one, ChargeObject other) =>
        IsNear(one.End - one.Start - (other.End - other.Start));

    private static bool? HasSameReference(ChargeObject one, ChargeObject other) =>
        AreEqual(one.Fields.Token.Reference, other.Fields.Token.Reference);

    private static bool? AreEqual(string? one, string? other) =>
        one is null || other is null ? null : one.Equals(other, StringComparison.OrdinalIgnoreCase);
}
