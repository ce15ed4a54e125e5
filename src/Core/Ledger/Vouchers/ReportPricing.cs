using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Prices ad hoc sessions. The rules, the nodes and auditors use the same code.</summary>
public static class ReportPricing
{
    /// <summary>Returns the price including taxes, before a voucher's cap is applied.</summary>
    /// <param name="tariff">The tariff.</param>
    /// <param name="timeZone">The location's time zone. An unknown name counts as UTC.</param>
    /// <param name="session">From <see cref="ReportedPeriods.Of"/>.</param>
    public static Money Price(TariffContent tariff, string timeZone, ReportedPeriods session) =>
        PriceInDetail(tariff, timeZone, session).Total;

    /// <summary>Returns the CDR of a valid report, and its breakdown under an OCPI tariff.
    /// </summary>
    public static (Cdr Cdr, CdrPrice? Price) Compute(
        ReportCharge report, TariffContent tariff, Timestamp issuedAt)
    {
        Voucher voucher = report.Voucher.Voucher;
        SessionId id = report.Session;
        ReportedPeriods session = new(report.Periods, report.End);
        (ImmutableArray<CdrLine> lines, SessionPrice? price, Money total) =
            PriceInDetail(tariff, voucher.TimeZone, session);
        long most = Math.Min(voucher.Cap.Amount, (report.Most ?? voucher.Cap).Amount);
        Cdr cdr = new(
            id,
            voucher.Home,
            report.Evse,
            report.Tariff,
            session.Window,
            session.EnergyWh,
            lines,
            total with { Amount = Math.Min(total.Amount, most) },
            CdrState.Issued,
            issuedAt,
            AcknowledgedAt: null,
            SettledIn: null,
            SignedData: report.SignedData,
            Voucher: voucher.Id);
        return (cdr, price is null ? null : CdrPrice.Of(id, price));
    }

    /// <summary>Estimates the steps of work that <see cref="Compute"/> takes.</summary>
    internal static long StepsOf(ReportCharge report, TariffContent tariff)
    {
        if (tariff.Ocpi is not { } ocpi)
        {
            return 5 + (tariff.Simple!.Elements.Sum(each => each.Components.Length) / 16);
        }

        TimeWindow window = new(report.Periods[0].From, report.End);
        return 10 + OcpiPricing.StepsOf(ocpi, window)
            + (report.Periods.Length * (1 + (ocpi.Elements.Length / 8)));
    }

    /// <summary>Returns the price with its lines, or its breakdown under an OCPI tariff.</summary>
    public static (ImmutableArray<CdrLine> Lines, SessionPrice? Price, Money Total) PriceInDetail(
        TariffContent tariff, string timeZone, ReportedPeriods session)
    {
        if (tariff.Ocpi is { } ocpi)
        {
            SessionPrice price = OcpiPricing.Price(ocpi, session.Priced(timeZone));
            return ([], price, price.AfterTaxes);
        }

        (ImmutableArray<CdrLine> lines, Money total) = TariffEngine.Price(
            tariff.Simple!, session.Window, session.EnergyWh, session.UnbilledMs);
        return (lines, null, total);
    }
}
