namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>
/// A stored identity, and what has happened to its session. Vouchers, ledger CDRs and decisions of
/// staff cannot be derived from the backend's objects.
/// </summary>
internal sealed class KnownCharge(Charge charge)
{
    public Charge Charge => charge;

    /// <summary>Whether it is in the node's list of sessions.</summary>
    public bool IsListed { get; init; }

    public bool HasPayer { get; init; }

    /// <summary>Whether its session was withdrawn, or is being withdrawn.</summary>
    public bool IsVoid { get; init; }

    /// <summary>Whether staff have billed it or written it off.</summary>
    public bool IsDecided { get; init; }

    /// <summary>Whether it stays billed by a decision of staff, although it is void.</summary>
    public bool IsKeptByStaff { get; init; }

    /// <summary>Whether only a credit or a correction may change it, and no better match.</summary>
    public bool IsFixed { get; init; }

    /// <summary>Whether it is billed without a CDR.</summary>
    public bool IsOverdue { get; init; }

    /// <summary>The CDR whose values its session has.</summary>
    public ChargeObject? Cdr { get; init; }

    /// <summary>Whether that CDR is no longer stored.</summary>
    public bool LacksCdr { get; init; }

    /// <summary>Whether it began offline, and its eMSP has yet to issue a voucher.</summary>
    public bool AwaitsVoucher { get; init; }

    /// <summary>The wall times at which its voucher lets a session start.</summary>
    public (DateTimeOffset From, DateTimeOffset Until)? Starts { get; init; }

    public bool IsLinkedTo(ChargeObject given) => given.Stored?.Charge == charge.Key;

    /// <summary>Returns whether its payer was requested for an object's EVSE, card and start.
    /// </summary>
    public bool WasMadeFor(ChargeObject given) =>
        (given.Evse, given.Token, given.Start) == (charge.Evse, charge.Token, charge.StartedAt);

    /// <summary>Returns whether it already has a group's final values.</summary>
    public bool Reflects(ChargeGroup group) => group.Cdr is { } cdr ? cdr == Cdr : IsOverdue;

    /// <summary>
    /// Returns whether only a later start links a new CDR to the session that staff have decided.
    /// The decision would then stay with that CDR, even if the session's own one arrived.
    /// </summary>
    public bool RejectsGuess(ChargeObject session, ChargeObject cdr) =>
        this is { IsDecided: true, Cdr: null }
        && IsLinkedTo(session) && !IsLinkedTo(cdr)
        && cdr.Fields.Session is null
        && MatchRules.OfSessionAndCdr(session, cdr) == MatchRule.LaterStart;

    /// <summary>Returns whether its session and its payer can bill a group.</summary>
    public bool Covers(ChargeGroup group)
    {
        ChargeObject source = group.Source;
        if (group.IsVoid || WasMadeFor(source))
        {
            return true;
        }

        if (IsFixed && (!group.IsCorrection || Reflects(group)))
        {
            return true;
        }

        // A new identity might find no payer, and the car would be stopped.
        if (HasPayer && !IsVoid && !source.Fields.IsEnded)
        {
            return true;
        }

        if (source.Evse != charge.Evse || (!IsListed && charge.Payer is null))
        {
            return false;
        }

        // Without a credit, it is unclear which card is right, so the session is held instead.
        if (group.IsCorrection && source.Token != charge.Token && !source.HasUnknownToken)
        {
            return false;
        }

        if (!source.Fields.IsCdr || source.Start == charge.StartedAt || charge.LegKey is not null)
        {
            return true;
        }

        if (Starts is not { } starts)
        {
            return !group.IsCorrection && !WouldMisplaceVoucher(group);
        }

        // The time before the authorization is free, unless a correction insists on it.
        TimeSpan shift = charge.ShiftOf(source.Fields);
        return source.Start < starts.Until - shift
            && (group.IsCorrection ? source.Start : source.End) >= starts.From - shift;
    }

    /// <summary>
    /// A pending voucher would be issued for the CDR's start, and be useless to the session if
    /// that CDR is another's. But a new identity would lack a corrected or doubtful clock.
    /// </summary>
    private bool WouldMisplaceVoucher(ChargeGroup group) =>
        AwaitsVoucher && (charge.Shift, charge.Doubt) == (TimeSpan.Zero, TimeSpan.Zero)
        && group.Session is { Fields.Token.Reference: null } session
        && MatchRules.OfSessionAndCdr(session, group.Source) == MatchRule.LaterStart;
}
