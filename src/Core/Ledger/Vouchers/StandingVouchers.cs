using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// An eMSP's promise to pay for sessions that a CPO starts while it cannot reach the eMSP. The eMSP
/// signs it in advance, so it cannot change the terms after the energy has flowed.
/// </summary>
/// <param name="Home">The eMSP, which signs and pays.</param>
/// <param name="Owner">The CPO.</param>
/// <param name="SessionCap">The most that the eMSP pays for one session, taxes included.</param>
/// <param name="Total">The most for all sessions under this eMSP's standing vouchers that are in
/// the state, which is about the last report time. It has the currency of the cap.</param>
/// <param name="IssuedAt">The ledger time of signing. Sessions can start from then on.</param>
/// <param name="Until">Sessions must start before this time.</param>
/// <param name="ReportBy">The last block time at which a session can be reported.</param>
public sealed record StandingVoucher(
    CompanyId Home,
    CompanyId Owner,
    Money SessionCap,
    Money Total,
    Timestamp IssuedAt,
    Timestamp Until,
    Timestamp ReportBy)
{
    public static Codec<StandingVoucher> Codec { get; } = RecordCodec<StandingVoucher>.Versioned(1)
        .Field(1, "home", x => x.Home, CompanyId.Codec)
        .Field(2, "owner", x => x.Owner, CompanyId.Codec)
        .Field(3, "sessionCap", x => x.SessionCap, Money.Codec)
        .Field(4, "total", x => x.Total, Money.Codec)
        .Field(5, "issuedAt", x => x.IssuedAt, Timestamp.Codec)
        .Field(6, "until", x => x.Until, Timestamp.Codec)
        .Field(7, "reportBy", x => x.ReportBy, Timestamp.Codec);

    /// <summary>What the eMSP's identity key signs.</summary>
    public byte[] SignedMessage(Digest network) =>
        Signing.Message("tomada/v1/standing-voucher", network.ToArray(), Codec.Encode(this));
}

/// <summary>Sessions under a standing voucher. The CPO writes their vouchers itself.</summary>
public static class StandingVouchers
{
    /// <summary>Returns the voucher for one session, which is reported like any other.</summary>
    /// <param name="standing">The eMSP's standing voucher.</param>
    /// <param name="signature">The eMSP's signature of it.</param>
    /// <param name="id">The id under which the CPO would have asked for a voucher.</param>
    /// <param name="location">The location of the session, with its time zone.</param>
    /// <param name="tariff">The hash of the tariff at the start of the session.</param>
    public static SignedVoucher For(
        StandingVoucher standing, byte[] signature, Digest id,
        (LocationId Id, string TimeZone) location, Digest tariff) => new(
        new Voucher(
            id, standing.Home, location.Id, location.TimeZone, [tariff],
            new TimeWindow(standing.IssuedAt, standing.Until), standing.SessionCap,
            standing.IssuedAt, standing.ReportBy, standing),
        signature);

    /// <summary>Returns how much of the total is left, without unreported sessions.</summary>
    public static Money Left(LedgerState state, StandingVoucher standing) =>
        Left(new Working(state, state.Time), standing);

    /// <summary>Returns how much of the total the first report of a session uses.</summary>
    public static long UseOf(StandingVoucher standing, Money cost) =>
        Math.Max(cost.Amount, MinimumOf(standing));

    /// <summary>Rejects a voucher that promises more than its standing voucher does.</summary>
    internal static Outcome? RefuseTerms(Voucher voucher)
    {
        if (voucher.Standing is not { } standing)
        {
            return null;
        }

        bool isCovered = (voucher.Home, voucher.Owner) == (standing.Home, standing.Owner)
            && (voucher.IssuedAt, voucher.ReportBy) == (standing.IssuedAt, standing.ReportBy)
            && (voucher.Start.From, voucher.Start.Until) == (standing.IssuedAt, standing.Until)
            && voucher.Cap == standing.SessionCap
            && standing.Total.Currency == standing.SessionCap.Currency;
        return isCovered
            ? null
            : Outcome.Refused(ReasonCode.VoucherDiffers, "standing", standing.Home);
    }

    /// <summary>
    /// Rejects a CDR above what is left of the total. It is not cut, so that the CPO can still ask
    /// the eMSP for a voucher.
    /// </summary>
    internal static Outcome? RefuseTotal(Working state, Voucher voucher, Cdr cdr)
    {
        if (voucher.Standing is not { } standing)
        {
            return null;
        }

        Money left = Left(state, standing);
        Money needed = left with { Amount = Increase(state, standing, cdr) };
        return needed.Amount > left.Amount
            ? Outcome.Refused(ReasonCode.StandingVoucherUsedUp, needed, left)
            : null;
    }

    /// <summary>Counts a CDR that is about to be stored.</summary>
    internal static void Add(Working state, Voucher voucher, Cdr cdr)
    {
        if (voucher.Standing is { } standing)
        {
            Sums.Add(state.Of(Tables.StandingUse), DebtOf(cdr), Increase(state, standing, cdr));
        }
    }

    /// <summary>Stops counting a session that is about to leave the state.</summary>
    internal static void Remove(Working state, TripId id)
    {
        foreach ((DebtId debt, long amount) in Counted(AttemptsOf(state, id)))
        {
            Sums.Add(state.Of(Tables.StandingUse), debt, -amount);
        }
    }

    internal static IEnumerable<KeyValuePair<DebtId, long>> Derive(StateRows rows) => Sums.Of(
        Counted(
            from row in rows.Of(Tables.Reports)
            let standing = row.Value.Report.Voucher.Voucher.Standing
            where standing is not null
            select (standing, rows.Of(Tables.Cdrs)[row.Key])));

    /// <summary>
    /// A session counts with its highest report. If a revocation freed the total, a CPO could
    /// collect it again and again before it pays any refund. It counts at least the minimum for
    /// each report, because each stays in the state and can bring a tariff.
    /// </summary>
    private static IEnumerable<(DebtId Debt, long Amount)> Counted(
        IEnumerable<(StandingVoucher Standing, Cdr Cdr)> reports) =>
        from report in reports
        group report by (report.Cdr.Session.Leg, Debt: DebtOf(report.Cdr)) into attempts
        let highest = attempts.Max(each => each.Cdr.DriverTotal.Amount)
        let least = attempts.Sum(each => MinimumOf(each.Standing))
        select (attempts.Key.Debt, Math.Max(highest, least));

    private static long Increase(Working state, StandingVoucher standing, Cdr cdr)
    {
        (StandingVoucher, Cdr)[] before = [.. AttemptsOf(state, cdr.Session.Leg.Trip)];
        return Counted([.. before, (standing, cdr)]).Sum(each => each.Amount)
            - Counted(before).Sum(each => each.Amount);
    }

    private static IEnumerable<(StandingVoucher, Cdr)> AttemptsOf(Working state, TripId id) =>
        from session in Vouchers.Attempts(state.Of(Tables.Reports).Contains, id)
        let standing = state.Of(Tables.Reports).Get(session).Report.Voucher.Voucher.Standing
        where standing is not null
        select (standing, state.Cdrs.Get(session));

    private static Money Left(Working state, StandingVoucher standing)
    {
        DebtId debt = Debts.IdOf(new Claim(standing.Home, standing.Owner, standing.Total));
        state.Of(Tables.StandingUse).TryGet(debt, out long used);
        return standing.Total with { Amount = Math.Max(0, standing.Total.Amount - used) };
    }

    // Rounding up keeps the number of reports within the limit.
    private static long MinimumOf(StandingVoucher standing) =>
        1 + (Math.Max(0, standing.Total.Amount - 1) / VoucherLimits.StandingReportsMax);

    private static DebtId DebtOf(Cdr cdr) => Debts.IdOf(PeriodRules.ClaimOf(cdr));
}
