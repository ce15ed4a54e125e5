using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Keeps the eMSPs' standing vouchers, and finds the one for an authorization.</summary>
internal sealed class StandingCovers(
    HandlerLedger ledger, CpoStore store, SessionBook book, SessionPricing pricing,
    VoucherChecks checks)
{
    /// <summary>Verifies and stores a standing voucher.</summary>
    public async Task<OrderResult> ReceiveAsync(CompanyId home, SignedStanding signed)
    {
        LedgerState state = ledger.State();
        if (WhyInvalid(state, home, signed) is { } why)
        {
            checks.LogInvalid(home, why);
            return OrderResult.Rejected(ReplyCode.Invalid, why);
        }

        if (store.CountStanding(home) >= CpoLimits.StandingPerEmspMax)
        {
            return OrderResult.Rejected(ReplyCode.Busy, $"{home} has too many standing vouchers");
        }

        // It counts from its arrival, so that a backdated one changes no earlier session's terms.
        Timestamp now = ledger.Now();
        StandingVoucher voucher = signed.Voucher;
        await store.SaveAsync(
            signed, voucher.IssuedAt > now ? voucher.IssuedAt : now,
            Vouchers.ReportBy(state.Rules, voucher.Until));
        return new OrderResult(ReplyCode.Ok, null, null, null);
    }

    /// <summary>Returns the cover for a session that starts at a time, if there is one.</summary>
    public StandingCover? Find(Grant grant, LocationId location, Timestamp start)
    {
        Currency currency = pricing.TariffOf(grant.Offers[0]).Currency;
        if (store.FindStanding(grant.Home, currency, start) is not { } signed)
        {
            return null;
        }

        long limit = grant.Offers.DistinctBy(each => each.Tariff)
            .Max(each => pricing.OfflineLimit(each, grant.TimeZone, start).Amount);
        Money cap = signed.Voucher.SessionCap;
        return new(signed, location, cap with { Amount = Math.Min(cap.Amount, limit) });
    }

    /// <summary>Returns why no standing voucher can pay for one more session, or null.</summary>
    public string? WhyNotStart(LedgerState state, Grant grant)
    {
        if (grant.Standing is { } cover)
        {
            long claims = book.StandingClaimsOf(grant.Home, cover.Limit.Currency);
            return StandingPolicy.WhyNotStart(state, grant, pricing, claims, ledger.Now());
        }

        bool isNew = grant.IsLate != true;
        return isNew && grant.Home != ledger.Self
            ? $"{grant.Home} is unreachable, and has sent no standing voucher in "
                + $"{pricing.TariffOf(grant.Offers[0]).Currency}"
            : null;
    }

    /// <summary>Lets a session pass its cap while its eMSP is unreachable, if it needs to.
    /// </summary>
    /// <returns>The stored cover, or null if the cap remains the limit.</returns>
    public async Task<StandingCover?> ExtendAsync(CpoSession session)
    {
        if (session is not { Stop: null, Grant: { Standing: { } held } grant, Voucher: { } own })
        {
            return null;
        }

        if (pricing.CostAhead(session, intervals: 1).Amount <= own.Cap.Amount)
        {
            return null;
        }

        LedgerState state = ledger.State();
        if (checks.WhyNoCredit(state, grant, session.Cost?.Amount ?? 0) is not null)
        {
            return null;
        }

        // Within the update, no other session can claim the same budget.
        StandingCover? cover = null;
        await book.UpdateAsync(session.Id, now =>
        {
            long claims = book.StandingClaimsOf(grant.Home, held.Limit.Currency);
            cover = StandingPolicy.Extend(
                state, now!, pricing, claims - StandingPolicy.ClaimOf(now!));
            return cover is null || cover == now!.Grant!.Standing
                ? null
                : now with { Grant = now.Grant with { Standing = cover } };
        });
        return cover;
    }

    private string? WhyInvalid(LedgerState state, CompanyId home, SignedStanding signed)
    {
        StandingVoucher voucher = signed.Voucher;
        if (voucher.Home != home || voucher.Owner != ledger.Self)
        {
            return "the standing voucher is for other companies";
        }

        if (voucher.IssuedAt > ledger.Now().Plus(ChargingLimits.ClockAheadMax * state.Clock.Factor))
        {
            return $"the standing voucher's time {voucher.IssuedAt} is in the future";
        }

        return state.Members.TryGetValue(home, out MemberRecord? member) && Ed25519.Verify(
            member.IdentityKey, voucher.SignedMessage(state.Network), signed.Signature)
                ? StandingPolicy.WhyUnusable(state.Rules, voucher)
                : "the standing voucher's signature is wrong";
    }
}
