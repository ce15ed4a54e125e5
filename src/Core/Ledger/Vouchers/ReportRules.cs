using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// ReportCharge and RevokeCharge: CDRs of sessions that a voucher pays for. The energy has already
/// flowed, so a report is never rejected for credit, a withdrawn EVSE or an overlap.
/// </summary>
internal static class ReportRules
{
    public static Outcome Apply(Working state, TransactionContext context, ReportCharge body)
    {
        TariffContent? tariff = null;
        Money? owed = Replacements.FindOwed(state, body.Session, body.Replaces);
        if ((Replacements.RevokePrevious(state, context, body.Session, body.Replaces)
            ?? Refuse(state, context, body, out tariff)) is { } refusal)
        {
            return refusal;
        }

        // The invariants price it a second time.
        state.Work.Add(2 * ReportPricing.StepsOf(body, tariff!));
        (Cdr cdr, CdrPrice? price) = ReportPricing.Compute(body, tariff!, state.Time);
        cdr = ReverseCharging.Apply(
            cdr, price, ReverseCharging.Applies(state.Rules, cdr.Home, cdr.Owner));
        Claim claim = PeriodRules.ClaimOf(cdr);
        if ((StandingVouchers.RefuseTotal(state, body.Voucher.Voucher, cdr)
            ?? Replacements.RefuseIncrease(state, cdr, owed)
            ?? DebtBounds.Refuse(state, [(Debts.IdOf(claim), cdr.Total.Amount)])) is { } tooMuch)
        {
            return tooMuch;
        }

        KeepTariff(state, body.Tariff, tariff!);
        StandingVouchers.Add(state, body.Voucher.Voucher, cdr);
        state.Of(Tables.Reports).Put(cdr.Session, new ReportedSession(
            body with { Content = null }, KeepUntil(state, body.Voucher.Voucher)));
        CdrRules.Issue(state, cdr, price);
        CreditRules.TellIfNear(state, Debts.IdOf(claim), cdr.Total.Amount);
        Corrections.ContinueDispute(state, context, cdr);
        Replacements.AcceptIfCovered(state, cdr.Session);
        return Outcome.Applied;
    }

    public static Outcome Apply(Working state, TransactionContext context, RevokeCharge body) =>
        Revoke(state, context, body.Session, isReplaced: false);

    public static Outcome Revoke(
        Working state, TransactionContext context, SessionId id, bool isReplaced)
    {
        if (!state.Of(Tables.Reports).TryGet(id, out ReportedSession? reported))
        {
            return BackendSessionRules.Revoke(state, context, id, isReplaced);
        }

        Voucher voucher = reported.Report.Voucher.Voucher;
        if (voucher.Owner != context.Sender)
        {
            return Outcome.Refused(ReasonCode.SessionOfOther, voucher.Owner);
        }

        if (reported.RevokedAt is { } at)
        {
            return Outcome.Refused(ReasonCode.RevokedBefore, at);
        }

        if (VoucherRules.RefuseLate(state, voucher) is { } late)
        {
            return late;
        }

        state.Of(Tables.Reports).Put(id, reported with
        {
            RevokedAt = state.Time,
            Dispute = Corrections.UnansweredDispute(state, id),
        });
        return Corrections.Credit(state, id, isReplaced);
    }

    /// <summary>Returns why the report is rejected. Otherwise returns null and its tariff.
    /// </summary>
    public static Outcome? Refuse(
        Working state, TransactionContext context, ReportCharge body, out TariffContent? tariff)
    {
        Voucher voucher = body.Voucher.Voucher;
        state.Tariffs.TryGet(body.Tariff, out Tariff? simple);
        state.OcpiTariffs.TryGet(body.Tariff, out OcpiTariff? ocpi);
        tariff = TariffContent.Of(simple, ocpi) ?? body.Content;
        if (voucher.Owner != context.Sender)
        {
            return StationRules.NotOwn("location", voucher.Location);
        }

        // Such a CDR moves no money, and one member alone could fill the state with them.
        if (voucher.Home == voucher.Owner)
        {
            return Outcome.Refused(ReasonCode.OwnVoucher, voucher.Home);
        }

        if (tariff is null || body.Content?.Matches(body.Tariff) == false)
        {
            return Outcome.Refused(ReasonCode.TariffContentMissing, body.Tariff.ToString());
        }

        return RefuseAttempt(state, body.Session)
            ?? Corrections.RefuseUnpaidRefund(state, body.Session, body.Replaces)
            ?? RefuseMost(body.Most, voucher.Cap)
            ?? VoucherRules.RefuseUse(state, voucher, body.Evse, body.Tariff, body.Periods[0].From)
            ?? VoucherRules.RefuseTariff(state, voucher, tariff)
            ?? RefusePeriods(body.Periods, body.End)
            ?? SessionRules.RefuseFuture(state, body.End)
            ?? VoucherRules.RefuseSignature(state, body.Voucher, context.Verify);
    }

    private static Outcome? RefuseAttempt(Working state, SessionId id)
    {
        WorkingTable<SessionId, ReportedSession> reports = state.Of(Tables.Reports);
        int last = Vouchers.Attempts(reports.Contains, id.Leg.Trip).Count();

        // A session that left the state in this block must not come back in it under the same id.
        bool isUsed = last == 0
            ? state.Parent.Of(Tables.Reports).ContainsKey(id)
            : reports.Get(id with { Attempt = last }).RevokedAt is null;
        if (isUsed || last == SessionId.AttemptMax)
        {
            return Outcome.Refused(ReasonCode.VoucherUsed, Math.Max(last, 1));
        }

        return id.Attempt == last + 1
            ? null
            : Outcome.Refused(ReasonCode.AttemptWrong, id.Attempt, last + 1);
    }

    public static Outcome? RefuseMost(Money? most, Money cap) =>
        most is { } asked && (asked.Currency != cap.Currency || asked.Amount < 0)
            ? Outcome.Refused(ReasonCode.MostOutOfRange, asked, cap.Currency)
            : null;

    public static Outcome? RefusePeriods(ImmutableArray<ReportedPeriod> periods, Timestamp end)
    {
        for (int i = 0; i < periods.Length; i++)
        {
            Timestamp until = i + 1 < periods.Length ? periods[i + 1].From : end;
            if (until <= periods[i].From)
            {
                return Outcome.Refused(ReasonCode.NotLater, until, periods[i].From);
            }

            if (periods[i] is { Activity: Activity.Reserved }
                or { Activity: Activity.Parking, EnergyWh: > 0 })
            {
                return Outcome.Refused(ReasonCode.PeriodActivityWrong, i + 1);
            }
        }

        long energyWh = periods.Sum(each => each.EnergyWh);
        if (energyWh > LedgerLimits.EnergyWhMax)
        {
            return Outcome.Refused(ReasonCode.TooMuchEnergy, energyWh, LedgerLimits.EnergyWhMax);
        }

        Timestamp latest = new(periods[0].From.UnixMs + VoucherLimits.SessionMsMax);
        return end > latest ? Outcome.Refused(ReasonCode.SessionTooLong, end, latest) : null;
    }

    /// <summary>
    /// Covers the deadline of every voucher with this start, and this voucher's own deadline under
    /// any later rules.
    /// </summary>
    private static Timestamp KeepUntil(Working state, Voucher voucher)
    {
        // The eMSP can also sign a voucher for a session that began under its standing voucher.
        (long fromMs, long untilMs) = (voucher.Start.From.UnixMs, voucher.Start.Until.UnixMs);
        long startMs = voucher.Standing is null
            ? fromMs
            : Math.Min(untilMs, fromMs + VoucherLimits.ExtraReportMs);
        long byRulesMs = startMs + VoucherLimits.ExtraReportMs + ReportTimes.LongestMs(state);
        Timestamp own = Vouchers.DeadlineOf(voucher, Rules.ReportMostMs);
        return new Timestamp(Math.Max(byRulesMs, own.UnixMs));
    }

    // The CDR pins its tariff, so that it can be priced again for as long as it is in the state.
    private static void KeepTariff(Working state, Digest hash, TariffContent tariff)
    {
        if (RetiringIndex.HasContent(state, hash))
        {
            return;
        }

        if (tariff.Ocpi is { } ocpi)
        {
            state.OcpiTariffs.Put(hash, ocpi);
        }
        else
        {
            state.Tariffs.Put(hash, tariff.Simple!);
        }
    }
}
