using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>A standing voucher with its eMSP's signature.</summary>
public sealed record SignedStanding(StandingVoucher Voucher, byte[] Signature)
{
    public static Codec<SignedStanding> Codec { get; } = RecordCodec<SignedStanding>.Versioned(1)
        .Field(1, "voucher", x => x.Voucher, StandingVoucher.Codec)
        .Field(2, "signature", x => x.Signature, Signing.SignatureCodec);
}

/// <summary>The standing voucher that covers one authorization.</summary>
/// <param name="Signed">The voucher that was valid when the card was accepted.</param>
/// <param name="Location">The location of the session.</param>
/// <param name="Limit">The cost at which the session is stopped without another voucher. It is 0
/// for a session that has so far relied only on its own voucher.</param>
public sealed record StandingCover(SignedStanding Signed, LocationId Location, Money Limit)
{
    public static Codec<StandingCover> Codec { get; } = RecordCodec<StandingCover>.Part()
        .Field(1, "signed", x => x.Signed, SignedStanding.Codec)
        .Field(2, "location", x => x.Location, LocationId.Codec)
        .Field(3, "limit", x => x.Limit, Money.Codec);

    /// <summary>Returns a cover that pays for nothing until the eMSP becomes unreachable.</summary>
    public StandingCover KeepForOutage() => this with { Limit = Money.Zero(Limit.Currency) };
}

/// <summary>Decides when a CPO relies on an eMSP's standing voucher.</summary>
public static class StandingPolicy
{
    /// <summary>For an eMSP: returns the standing voucher to sign for a CPO now.</summary>
    public static StandingVoucher Create(
        Rules rules, CompanyId home, CompanyId owner, (Money SessionCap, Money Total) limits,
        Timestamp now)
    {
        Timestamp until = now.Plus(ChargingLimits.StandingWindow);
        return new StandingVoucher(
            home, owner, limits.SessionCap, limits.Total, now, until,
            Vouchers.ReportBy(rules, until));
    }

    /// <summary>Returns why a CPO could not bill sessions under a standing voucher, or null.
    /// </summary>
    public static string? WhyUnusable(Rules rules, StandingVoucher voucher)
    {
        if (voucher.SessionCap.Currency != voucher.Total.Currency || voucher.Total.Amount < 0
            || voucher.SessionCap.Amount is < 0 or > VoucherLimits.CapMax)
        {
            return $"the standing voucher's cap {voucher.SessionCap} or its total is invalid";
        }

        long windowMs = voucher.Until.UnixMs - voucher.IssuedAt.UnixMs;
        return windowMs is <= 0 or > VoucherLimits.ExtraReportMs
            || voucher.ReportBy.UnixMs < voucher.Until.UnixMs + (rules.ReportTimeMs / 2)
                ? "the standing voucher's times leave no room to report a session"
                : null;
    }

    /// <summary>Returns why an offline session may not start under its cover, or null.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="grant">An authorization with a cover.</param>
    /// <param name="costs">Prices it.</param>
    /// <param name="unreported">The sum of <see cref="ClaimOf"/> for the eMSP and the currency.
    /// </param>
    /// <param name="now">The ledger time.</param>
    public static string? WhyNotStart(
        LedgerState state, Grant grant, SessionCosts costs, long unreported, Timestamp now)
    {
        (SignedStanding signed, _, Money limit) = grant.Standing!;
        long left = StandingVouchers.Left(state, signed.Voucher).Amount - unreported;
        return left < StandingVouchers.UseOf(signed.Voucher, limit)
            ? $"{grant.Home} is unreachable, and its offline budget of {signed.Voucher.Total} is "
                + "used up"
            : AdHocPolicy.WhyCapTooLow(grant, signed.Voucher.SessionCap, costs, now);
    }

    /// <summary>
    /// Returns the cover of a session whose eMSP cannot be asked for a higher cap, or null. Beyond
    /// its cap, the session gets the offline limit, as a new session of its card would.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="session">A running session.</param>
    /// <param name="costs">Prices it.</param>
    /// <param name="others">The sum of <see cref="ClaimOf"/> for the eMSP's other sessions.</param>
    public static StandingCover? Extend(
        LedgerState state, CpoSession session, SessionCosts costs, long others)
    {
        if (session is not { Grant.Standing: { } cover, Voucher: { Standing: null } own })
        {
            return null;
        }

        StandingVoucher standing = cover.Signed.Voucher;
        if (session.Report.StartedAt >= standing.Until || own.Cap.Currency != cover.Limit.Currency)
        {
            return null;
        }

        long left = StandingVouchers.Left(state, standing).Amount - others;
        long wanted = own.Cap.Amount + costs.OfflineLimit(session).Amount;
        Money limit = new(
            Math.Min(Math.Min(wanted, standing.SessionCap.Amount), left), own.Cap.Currency);
        return limit.Amount > own.Cap.Amount && StandingVouchers.UseOf(standing, limit) <= left
            ? cover with { Limit = limit }
            : null;
    }

    /// <summary>Returns how much of the standing total a session may still take.</summary>
    public static long ClaimOf(CpoSession session)
    {
        if (session is not { State: CpoState.Charging or CpoState.Reporting, Cdr: null }
            || session is not { Grant.Cover: { } cover, Cost: { } cost })
        {
            return 0;
        }

        bool isExtended = session is { Grant.IsLate: not true, Report.Reason: null };
        if (session.Voucher is { Standing: null } && session.CappedCost == cost && !isExtended)
        {
            return 0;
        }

        long use = StandingVouchers.UseOf(cover.Signed.Voucher, cost);
        return session.Report.Reason is null ? Math.Max(use, cover.Limit.Amount) : use;
    }

    /// <summary>
    /// Returns an ended session under its standing voucher, or null to keep what it has. The eMSP
    /// gets time to sign itself, and longer if the standing voucher does not cover the cost.
    /// </summary>
    public static CpoSession? AdoptIfDue(
        LedgerState state, CpoSession session, SessionCosts costs, Timestamp now)
    {
        bool isLast = session.IsEndSent
            || now.UnixMs >= session.Start.UnixMs + (state.Rules.ReportTimeMs / 2);
        if (session.State != CpoState.Reporting
            || !(isLast || now.Since(session.Total.At) >= ChargingLimits.StandingWait))
        {
            return null;
        }

        return Adopt(state, session, costs) is { } next && (isLast || next.CappedCost == next.Cost)
            ? next
            : null;
    }

    /// <summary>
    /// Returns whether an eMSP's voucher should replace the one that a session has. Without a CDR,
    /// one that covers the cost replaces a standing voucher, whose total may be used up.
    /// </summary>
    public static bool IsBetter(LedgerState state, CpoSession session, Voucher offered)
    {
        Voucher held = session.Voucher!;
        if (held.Standing is null || session.CappedCost != session.Cost)
        {
            return offered.Cap.Amount > held.Cap.Amount;
        }

        return offered.Standing is null && offered.Cap.Amount >= session.Cost?.Amount
            && BillingPolicy.FindCdr(state, session).Cdr is null;
    }

    /// <summary>Returns the session under its standing voucher, or null if that gains nothing.
    /// </summary>
    public static CpoSession? Adopt(LedgerState state, CpoSession session, SessionCosts costs)
    {
        if (session is not { Grant: { Cover: { } cover } grant, Cdr: null }
            || session.Voucher?.Standing is not null
            || session.Report.StartedAt >= cover.Signed.Voucher.Until)
        {
            return null;
        }

        Offer offer = grant.StartOffer ?? session.Offer!;
        SignedVoucher voucher = StandingVouchers.For(
            cover.Signed.Voucher, cover.Signed.Signature, grant.Id,
            (cover.Location, grant.TimeZone), offer.Tariff);
        CpoSession next = costs.Priced(session with
        {
            Offer = offer,
            Grant = grant with
            {
                Voucher = voucher,
                Offers = grant.StartOffer is null ? grant.Offers : [offer],
                StartOffer = null,
            },
        });
        Money billed = next.CappedCost!.Value;
        bool gains = session.Voucher is null || grant.StartOffer is not null
            || billed.Amount > session.CappedCost?.Amount;
        StandingVoucher standing = cover.Signed.Voucher;
        return gains && next.Cost!.Value.Currency == cover.Limit.Currency
            && StandingVouchers.UseOf(standing, billed)
                <= StandingVouchers.Left(state, standing).Amount
                ? next
                : null;
    }
}
