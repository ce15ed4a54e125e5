using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// What nodes need to know about vouchers before a session reaches the ledger. Each check returns
/// the rejection, or null. <see cref="ReasonMessages"/> turns a rejection into a message.
/// </summary>
public static class Vouchers
{
    /// <summary>Returns the deadline to put into a new voucher.</summary>
    public static Timestamp ReportBy(Rules rules, Timestamp issuedAt) =>
        new(issuedAt.UnixMs + rules.ReportTimeMs);

    /// <summary>
    /// Returns the last block time at which the voucher can be reported or its CDR revoked. The
    /// rules bound what the eMSP signed, so that an old key and an old voucher both expire.
    /// </summary>
    public static Timestamp DeadlineOf(LedgerState state, Voucher voucher) =>
        DeadlineOf(new Working(state, state.Time), voucher);

    internal static Timestamp DeadlineOf(Working state, Voucher voucher) => Outages.Extend(
        state, FirstTimeOf(voucher), DeadlineOf(voucher, ReportTimes.LongestMs(state)));

    internal static Timestamp DeadlineOf(Voucher voucher, long reportMs) => new(Math.Min(
        voucher.ReportBy.UnixMs,
        FirstTimeOf(voucher).UnixMs + VoucherLimits.ExtraReportMs + reportMs));

    private static Timestamp FirstTimeOf(Voucher voucher) =>
        voucher.Start.From < voucher.IssuedAt ? voucher.Start.From : voucher.IssuedAt;

    /// <summary>
    /// Returns the voucher with a higher cap. It keeps the id and the start, so the ledger accepts
    /// only one of the two.
    /// </summary>
    public static Voucher Raise(Voucher voucher, Money cap, Timestamp now) =>
        voucher with { Cap = cap, IssuedAt = now };

    /// <summary>Returns the tariff hash of an EVSE's connector, or null if it has none.</summary>
    public static Digest? TariffOf(LedgerState state, EvseId evse, int? connector = null)
    {
        if (state.Evses.GetValueOrDefault(evse)?.Published is not { } published)
        {
            return null;
        }

        TariffId id = published.Connectors.FirstOrDefault(each => each.Number == connector)?.Tariff
            ?? published.Tariff;
        return state.TariffHashes.TryGetValue(id, out Digest hash) ? hash : null;
    }

    /// <summary>
    /// Checks, for the CPO, that the ledger will accept the voucher for a session. The caller
    /// compares the voucher's id and eMSP with its request.
    /// </summary>
    /// <param name="state">The newest state.</param>
    /// <param name="signed">The voucher.</param>
    /// <param name="evse">The EVSE of the session.</param>
    /// <param name="tariff">The tariff of the session.</param>
    /// <param name="start">The start of the session. Null if it has not started.</param>
    /// <param name="now">The ledger clock.</param>
    /// <param name="verify">Checks a signature.</param>
    public static Outcome? Check(
        LedgerState state,
        SignedVoucher signed,
        EvseId evse,
        TariffContent tariff,
        Timestamp? start,
        Timestamp now,
        VerifySignature verify)
    {
        Voucher voucher = signed.Voucher;

        // The eMSP could otherwise make the voucher void by replacing its key before that time.
        if (voucher.IssuedAt.UnixMs > now.UnixMs + (VoucherLimits.KeyGraceMs / 2))
        {
            return Outcome.Refused(ReasonCode.TimeAhead, voucher.IssuedAt, now);
        }

        if (state.Locations.GetValueOrDefault(voucher.Location) is { } location
            && location.TimeZone != voucher.TimeZone)
        {
            return Outcome.Refused(ReasonCode.VoucherDiffers, "timeZone", location.TimeZone);
        }

        Working working = new(state, now);
        return VoucherRules.RefuseUse(working, voucher, evse, tariff.Hash(), start ?? now)
            ?? VoucherRules.RefuseTariff(working, voucher, tariff)
            ?? VoucherRules.RefuseSignature(working, signed, verify);
    }

    /// <summary>Checks a report as the next block would, without changing the state.</summary>
    public static Outcome? Check(
        LedgerState state, ReportCharge report, Timestamp now, VerifySignature verify)
    {
        TransactionContext context = new(default, report.Evse.Company, verify);
        Working working = new(state, now);
        Outcome outcome = RestoreRules.RefuseArchived(working, report)
            ?? ReportRules.Apply(working, context, report);
        return outcome.IsApplied ? null : outcome;
    }

    /// <summary>
    /// Checks that the eMSP is a member, has no overdue payment, and may owe the CPO this much
    /// more. The ledger does not know vouchers that were not reported, so the caller adds them.
    /// </summary>
    public static Outcome? CheckCredit(
        LedgerState state, CompanyId home, CompanyId owner, Money asked)
    {
        if (home == owner)
        {
            return null;
        }

        return state.Members.ContainsKey(home)
            ? CreditRules.Refuse(new Working(state, state.Time), new Claim(home, owner, asked))
            : Outcome.Refused(ReasonCode.NotMember, home);
    }

    /// <summary>
    /// Builds the first report of a session. It includes the tariff only if the state lacks it, so
    /// build it again after the rejection <see cref="ReasonCode.TariffContentMissing"/>.
    /// </summary>
    public static ReportCharge Report(
        LedgerState state,
        SignedVoucher voucher,
        EvseId evse,
        TariffContent tariff,
        ReportedPeriods session,
        ChargeWitness witness,
        Digest? signedData = null)
    {
        Digest hash = tariff.Hash();
        TariffContent? content = TariffContent.Find(state, hash) is null ? tariff : null;
        return new ReportCharge(
            voucher, 1, evse, hash, session.Periods, session.End, witness, signedData, content);
    }

    /// <summary>Returns the CDR of a voucher's newest report, or null if the state has none.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="leg">From <see cref="Voucher.Leg"/>.</param>
    public static Cdr? CdrOf(LedgerState state, LegId leg) =>
        Attempts(state.Of(Tables.Reports).ContainsKey, leg.Trip)
            .Select(id => state.Standing(state.Cdrs[id]))
            .LastOrDefault();

    /// <summary>Lists the reported sessions of a voucher, oldest first.</summary>
    internal static IEnumerable<SessionId> Attempts(Func<SessionId, bool> isReported, TripId id) =>
        Enumerable.Range(1, SessionId.AttemptMax)
            .Select(attempt => new SessionId(new LegId(id, 1), attempt))
            .TakeWhile(isReported);
}
