using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Settlement.Invoices;

/// <summary>
/// Finds the numbers of this company's issued documents. It reads each period's list once, so use
/// a new instance for each export. Not thread-safe.
/// </summary>
public sealed class IssuedNumbers(InvoiceArchive archive)
{
    private readonly Dictionary<int, ILookup<string, InvoiceAnswer>> _periods = [];

    /// <summary>Returns the number of the document that has a line, or that of its replacement.
    /// Returns null while it is not issued.</summary>
    /// <param name="period">The period that nets the line, or a partners' month such as 202701. For
    /// the credit of an old charge, the period in which it was signed.</param>
    /// <param name="buyer">The company or roaming partner that receives the document.</param>
    /// <param name="currency">The line's currency.</param>
    /// <param name="isUntaxed">Whether it has no tax rate, and is not reverse charged. A charge
    /// that has parts with and without a rate is on two documents.</param>
    /// <param name="isRebate">Whether it is the rebate of a roaming agreement.</param>
    /// <param name="credit">The payment reference, if it is the credit of an old charge.</param>
    /// <exception cref="UserException">The period's zip file is damaged.</exception>
    public string? Find(
        int period, CompanyId buyer, Currency currency, bool isUntaxed, bool isRebate = false,
        string? credit = null)
    {
        if (!_periods.TryGetValue(period, out ILookup<string, InvoiceAnswer>? issued))
        {
            _periods[period] = issued = (archive.ReadIndex(period)?.Items ?? [])
                .Where(PeriodInvoices.Stands).ToLookup(each => each.Buyer);
        }

        InvoiceKey key =
            new(default, buyer, currency, isUntaxed, isRebate || credit is not null, credit);
        return issued[buyer.Value]
            .FirstOrDefault(each => (key with { IsOutside = each.Outside }).Matches(each))?.Number;
    }
}
