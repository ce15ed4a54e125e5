using System.Globalization;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>A backend's total compared with the ledger's price for the same periods.</summary>
/// <param name="Ledger">The ledger's price.</param>
/// <param name="Backend">The backend's total, in whole units of its currency.</param>
/// <param name="BackendCurrency">That currency.</param>
/// <param name="IsBeforeTaxes">True if the backend gave no total with taxes.</param>
internal sealed record CdrComparison(
    Money Ledger, decimal Backend, string BackendCurrency, bool IsBeforeTaxes)
{
    /// <summary>Some backends always send zero, which is not a price.</summary>
    public bool IsPriced => Backend != 0;

    public bool Differs => IsPriced
        && (BackendCurrency != Ledger.Currency.Code
            || Math.Abs((Backend * MinorPerUnit) - Ledger.Amount)
                > ChargingLimits.TotalDifferenceMax);

    public bool IsLedgerLower => Differs
        && BackendCurrency == Ledger.Currency.Code && Backend * MinorPerUnit > Ledger.Amount;

    /// <summary>The distance between the two amounts, if they have one currency.</summary>
    public Money Difference => Ledger with
    {
        Amount = (long)Math.Min(
            Math.Round(Math.Abs((Backend * MinorPerUnit) - Ledger.Amount)), Money.AmountMax),
    };

    private decimal MinorPerUnit => (decimal)Math.Pow(10, Ledger.Currency.Exponent);

    public static CdrComparison Of(
        BackendTotal total, TariffContent tariff, string timeZone, ReportedPeriods session)
    {
        bool isBeforeTaxes = total.AfterTaxes is null && tariff.Ocpi is not null;
        Money price = isBeforeTaxes
            ? TotalPolicy.Price(tariff.Ocpi!, timeZone, session).BeforeTaxes
            : ReportPricing.Price(tariff, timeZone, session);
        TimeSpan billed = session.End.Since(session.Window.From)
            - TimeSpan.FromMilliseconds(session.UnbilledMs);
        bool isFree = EndPolicy.IsFailedAttempt(
            session.EnergyWh,
            session.EnergyWh == 0 ? billed : session.End.Since(session.Window.From));
        return new CdrComparison(
            isFree ? Money.Zero(price.Currency) : price, total.Amount, total.Currency,
            isBeforeTaxes);
    }

    /// <summary>Returns both amounts as one sentence.</summary>
    public string Describe()
    {
        string format = "0." + new string('0', Ledger.Currency.Exponent) + "##";
        return $"The backend's total is {Text(Backend)} {BackendCurrency}, and the ledger's price "
            + $"is {Text(Ledger.Amount / MinorPerUnit)} {Ledger.Currency}"
            + (IsBeforeTaxes ? ", both before taxes." : ".");

        string Text(decimal amount) => amount.ToString(format, CultureInfo.InvariantCulture);
    }
}
