using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// What a driver or a guest pays for an ad hoc session at one of the company's own EVSEs. It has no
/// CDR on the ledger, so the session list, the driver's app and a payment provider all use this.
/// </summary>
internal sealed record OwnSale(ReportedPeriods Periods, TariffContent Tariff, RetailPrice Price)
{
    /// <summary>What is owed at each tax rate.</summary>
    public ImmutableArray<TaxPart> Parts => Price.Parts;

    /// <summary>Prices a session from the CPO's record, which shows parking and the decisions of
    /// staff. Without that record, it estimates the price from the last progress.</summary>
    /// <param name="session">The session. It must have started if there is no record.</param>
    /// <param name="local">The CPO's record of it, if the node has one.</param>
    /// <param name="tariffs">The tariffs of its voucher.</param>
    public static OwnSale Of(DriverSession session, CpoSession? local, TariffContent[] tariffs)
    {
        Voucher voucher = session.Voucher!.Voucher;
        ProgressCall? last = session.Progress;
        ReportedPeriods periods = local is null
            ? ReportedPeriods.Of(last!.StartedAt, [new(last.At, last.EnergyWh)])
            : SessionCosts.PeriodsOf(local);

        // The CPO's record gets a higher cap only after this side has signed it.
        Money list = local?.Cost ?? last!.Cost;
        list = list with { Amount = Math.Clamp(list.Amount, 0, voucher.Cap.Amount) };
        TariffContent tariff =
            Array.Find(tariffs, each => local?.Offer is { } offer && each.Matches(offer.Tariff))
            ?? tariffs.MinBy(each => Math.Abs(TotalOf(each).Amount - list.Amount))!;

        bool isWaived = local is null ? session.IsWaived : local.State == CpoState.WrittenOff;
        PriceRule? rule = session.Plan?.RuleAt(local?.Report.Evse ?? last!.Evse, list.Currency);
        RetailTariff retail = new(rule, tariff);
        Money? maximum = ((Money?[])[session.Plan?.Maximum, local?.Corrected?.PayerMaximum])
            .MinBy(each => each?.Amount);
        RetailPrice price = PriceUnder(maximum);

        // After another correction, the same total can round to a higher net amount.
        while (price.Owed.Net.Amount > local?.Corrected?.PayerNetMaximum?.Amount)
        {
            price = PriceUnder(price.Total with { Amount = price.Total.Amount - 1 });
        }

        return new(periods, tariff, price);

        RetailPrice PriceUnder(Money? most) => RetailPrice.Of(
            rule, retail.Split(voucher.TimeZone, periods, list), most,
            isWaived ? Money.Zero(list.Currency) : null,
            local?.Most is { } asked ? (retail.Split(voucher.TimeZone, periods), asked) : null);

        Money TotalOf(TariffContent each) => ReportPricing.Price(each, voucher.TimeZone, periods);
    }
}
