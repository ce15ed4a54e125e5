using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Checks a voucher. The CPO runs the same checks before it lets a car charge.</summary>
internal static class VoucherRules
{
    /// <summary>Checks that the voucher covers a session, and has not expired.</summary>
    public static Outcome? RefuseUse(
        Working state, Voucher voucher, EvseId evse, Digest tariff, Timestamp start)
    {
        if (voucher.Cap.Amount is < 0 or > VoucherLimits.CapMax)
        {
            Money most = voucher.Cap with { Amount = VoucherLimits.CapMax };
            return Outcome.Refused(ReasonCode.VoucherCapOutOfRange, voucher.Cap, most);
        }

        // An EVSE that is not in the state was withdrawn after the session.
        bool isElsewhere = state.Evses.TryGet(evse, out Evse? known)
            && known.Published.Location != voucher.Location;
        if (evse.Company != voucher.Owner || isElsewhere)
        {
            return Outcome.Refused(ReasonCode.VoucherDiffers, "evse", evse);
        }

        if (!voucher.Tariffs.Contains(tariff))
        {
            return Outcome.Refused(ReasonCode.VoucherDiffers, "tariff", tariff.ToString());
        }

        if (!voucher.Start.Contains(start))
        {
            return Outcome.Refused(ReasonCode.StartOutsideVoucher, start, voucher.Start);
        }

        return StandingVouchers.RefuseTerms(voucher) ?? RefuseLate(state, voucher);
    }

    public static Outcome? RefuseLate(Working state, Voucher voucher) =>
        Vouchers.DeadlineOf(state, voucher) is var deadline && state.Time > deadline
            ? Outcome.Refused(ReasonCode.VoucherExpired, deadline)
            : null;

    /// <summary>A report can bring a tariff that was never published, so it is checked again.
    /// </summary>
    public static Outcome? RefuseTariff(Working state, Voucher voucher, TariffContent tariff)
    {
        if (tariff.Currency != voucher.Cap.Currency)
        {
            return Outcome.Refused(ReasonCode.VoucherDiffers, "currency", tariff.Currency);
        }

        if (!TariffCurrencies.All.Contains(tariff.Currency))
        {
            return Outcome.Refused(ReasonCode.CurrencyUnknown, tariff.Currency);
        }

        if (tariff.Ocpi is not { } ocpi)
        {
            return null;
        }

        if (!state.Edition.TimeZones.Contains(ocpi.TimeZones))
        {
            return Outcome.Refused(ReasonCode.ZonesOfOtherVersion, state.Edition.TimeZones[^1]);
        }

        return ocpi.Elements.Any(each => each.Restrictions?.NeedsCurrent == true)
            ? Outcome.Refused(ReasonCode.NeedsCurrent)
            : null;
    }

    /// <summary>
    /// Accepts every key that the eMSP had from shortly before the voucher was issued. So it cannot
    /// escape a voucher by replacing its key or by leaving, even while the CPO's node is behind.
    /// </summary>
    public static Outcome? RefuseSignature(
        Working state, SignedVoucher signed, VerifySignature verify)
    {
        Voucher voucher = signed.Voucher;
        state.Work.Add(state.MemberHistory.Rows.Count / 2);
        byte[] message = voucher.SignedMessage(state.Network);
        long sinceMs = voucher.IssuedAt.UnixMs - VoucherLimits.KeyGraceMs;
        return IdentityKeyHistory.Since(state, voucher.Home, sinceMs)
            .Any(key => verify(key, message, signed.Signature))
            ? null
            : Outcome.Refused(ReasonCode.VoucherNotSigned, voucher.Home, voucher.IssuedAt);
    }
}
