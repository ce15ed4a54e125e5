using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Checks an eMSP and what it sends, before the CPO relies on it. Each check returns the reason for
/// a rejection, or null.
/// </summary>
internal sealed class VoucherChecks(
    HandlerLedger ledger, TimeProvider wall, ILogger logger, SessionBook book,
    SessionPricing pricing)
{
    private readonly TokenBuckets<CompanyId> _logs =
        new(CpoLimits.InvalidLogsMax / 60.0, CpoLimits.InvalidLogsMax, wall);

    /// <summary>Finds a leg of one of an eMSP's trips.</summary>
    public static Leg? FindLeg(LedgerState state, CompanyId home, LegId id) =>
        state.Trips.GetValueOrDefault(id.Trip)?.Home == home ? state.FindLeg(id) : null;

    /// <summary>Checks that a secret opens one of the eMSP's reservations at these EVSEs.</summary>
    public static string? WhyNot(
        LedgerState state, CompanyId home, LegSecret given, IEnumerable<EvseId> evses)
    {
        if (FindLeg(state, home, given.Leg) is not { } leg)
        {
            return $"{home} has no such reservation";
        }

        if (leg.Request.Evse != given.Evse || !evses.Contains(given.Evse))
        {
            return $"the reservation is for {leg.Request.Evse}";
        }

        if (leg.Request.SecretHash != LegRequest.HashSecret(given.Secret))
        {
            return "the reservation has another secret";
        }

        // A card is presented again to stop its session, and after a failed attempt.
        return leg.State is LegState.Confirmed or LegState.Charging
            ? null
            : $"the reservation is {leg.State}";
    }

    /// <summary>Checks that the network lets an eMSP's drivers charge here.</summary>
    public string? WhyNoRoaming(LedgerState state, CompanyId home)
    {
        if (home == ledger.Self)
        {
            return null;
        }

        return state.Members.ContainsKey(home) ? null : $"{home} is not a member of the network";
    }

    /// <summary>Checks that the eMSP can pay for this session and for those that are running.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="grant">The authorization.</param>
    /// <param name="counted">The cost so far, if the session is one of those that are running.
    /// </param>
    public string? WhyNoCredit(LedgerState state, Grant grant, long counted = 0)
    {
        Money asked = grant.Voucher?.Voucher.Cap
            ?? new Money(1, pricing.TariffOf(grant.Offers[0]).Currency);
        asked = asked with { Amount = Math.Max(0, asked.Amount - counted) };
        return Explain(Vouchers.CheckCredit(
            state, grant.Home, ledger.Self,
            asked + book.UnbilledOf(grant.Home, asked.Currency)));
    }

    /// <summary>Checks that a new session's voucher, if any, lasts until the first reading.
    /// </summary>
    public string? WhyCapTooLow(Grant grant) => grant.Voucher is { } signed
        ? AdHocPolicy.WhyCapTooLow(grant, signed.Voucher.Cap, pricing, signed.Voucher.IssuedAt)
        : null;

    /// <summary>Checks that the ledger will accept a voucher for any session of an authorization.
    /// </summary>
    /// <param name="state">The ledger.</param>
    /// <param name="grant">The authorization.</param>
    /// <param name="signed">The voucher.</param>
    /// <param name="startedAt">The start, if the session has started.</param>
    public string? WhyNot(
        LedgerState state, Grant grant, SignedVoucher signed, Timestamp? startedAt)
    {
        Voucher voucher = signed.Voucher;
        Timestamp now = ledger.Now();
        if (voucher.Id != grant.Id || voucher.Home != grant.Home)
        {
            return "the voucher has another id or eMSP";
        }

        // The eMSP's clock may be slightly ahead.
        bool isAhead = voucher.Start.From > now
            && voucher.Start.From <= now.Plus(ChargingLimits.ClockAheadMax * state.Clock.Factor);
        Timestamp start = startedAt ?? (isAhead ? voucher.Start.From : now);
        long reportMs = state.Rules.ReportTimeMs;
        if (Vouchers.DeadlineOf(state, voucher).UnixMs < start.UnixMs + (reportMs / 2))
        {
            return "the voucher expires before the session could be reported";
        }

        if (voucher.ReportBy.UnixMs > now.UnixMs + reportMs + VoucherLimits.ExtraReportMs)
        {
            return $"the voucher's deadline {voucher.ReportBy} is later than the rules allow";
        }

        // All offers are at one location, so one check for each tariff covers them.
        return grant.Offers.DistinctBy(each => each.Tariff)
            .Select(each => Explain(Vouchers.Check(
                state, signed, each.Evse, pricing.TariffOf(each), start, now, Ed25519.Verify)))
            .FirstOrDefault(why => why is not null);
    }

    /// <summary>Logs an invalid response, unless this eMSP has sent many lately.</summary>
    public void LogInvalid(CompanyId home, string why)
    {
        if (_logs.TryTake(home))
        {
            CpoMetrics.LogInvalid(logger, home, why);
        }
    }

    private static string? Explain(Outcome? outcome) =>
        outcome is null ? null : OrderResult.Brief(ReasonMessages.Of(outcome));
}
