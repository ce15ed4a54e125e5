using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Names the driver, guest or roaming partner that pays for a session off the ledger.
/// </summary>
internal static class OwnPayers
{
    /// <summary>Prices the CPO's record, which need not be stored. Returns null if the company has
    /// no record of its voucher.</summary>
    public static OwedAnswer? FindOwed(EmspService emsp, CpoSession local)
    {
        if (local.Voucher is not { Leg: var leg }
            || emsp.Find(leg) is not { Voucher: { Voucher: var voucher } signed } session)
        {
            return null;
        }

        TariffContent[] tariffs = emsp.Plans.TariffsOf(voucher);
        return new(
            session.Backend?.Payer?.Value ?? session.Driver ?? voucher.Home.Value,
            OwedUnder(voucher.Cap), OwedUnder(local.Cost!.Value), session.Plan?.Name);

        Money OwedUnder(Money cap)
        {
            SignedVoucher capped = signed with { Voucher = voucher with { Cap = cap } };
            CompanyCharge charge = ChargeFinder.AddPartner(CompanyCharge.Of(local), session) with
            {
                Status = ChargeState.Own,
                Retail = OwnSale.Of(session with { Voucher = capped }, local, tariffs).Price,
            };
            return ChargeAmounts.Of(charge, voucher.Home).Sale!.Total;
        }
    }
}
