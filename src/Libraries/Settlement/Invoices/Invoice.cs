using System.Collections.Immutable;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Invoices;

/// <summary>What an invoice line sells.</summary>
internal enum InvoiceItem
{
    Energy = 1,
    TimeAndFees = 2,
    NoShow = 3,
    Penalty = 4,
    Rebate = 5,
}

/// <summary>How a charge is taxed.</summary>
/// <param name="Code">The category of EN 16931: S (standard), Z (zero rate), AE (reverse charge) or
/// O (not subject to VAT).</param>
/// <param name="Rate">The legal rate, which is 0 outside category S.</param>
internal readonly record struct TaxCategory(string Code, TaxRate Rate = default)
{
    public static TaxCategory ReverseCharge { get; } = new("AE");

    public static TaxCategory Untaxed { get; } = new("O");

    /// <summary>The rate of the net amount, which is the only form that EN 16931 has.</summary>
    public decimal Percent => Rate.PercentOfNet;

    public static TaxCategory Of(TaxPart part, bool isReverseCharged) => part.LegalRate() switch
    {
        _ when isReverseCharged => ReverseCharge,
        null => Untaxed,
        { Percent: 0 } => new("Z"),
        { } rate => new("S", rate),
    };
}

/// <summary>Identifies an invoice within a period.</summary>
/// <param name="Seller">The company that issues it.</param>
/// <param name="Buyer">The company that receives it.</param>
/// <param name="Currency">Its currency.</param>
/// <param name="IsUntaxed">Whether it holds the charges of category O, which EN 16931 does not
/// allow next to other categories (BR-O-11).</param>
/// <param name="IsRebate">Whether it holds an adjustment, which is not netted.</param>
/// <param name="Credit">The payment reference, if that is the credit of one charge.</param>
/// <param name="IsOutside">Whether its charges came through a roaming partner.</param>
internal readonly record struct InvoiceKey(
    CompanyId Seller, CompanyId Buyer, Currency Currency, bool IsUntaxed, bool IsRebate = false,
    string? Credit = null, bool IsOutside = false)
{
    /// <summary>Whether it holds the rebate of a roaming agreement.</summary>
    public bool IsDiscount => IsRebate && Credit is null;

    public bool Matches(InvoiceAnswer invoice) =>
        invoice.Buyer == Buyer.Value && invoice.Amounts.Total.Currency == Currency
        && invoice.Untaxed == IsUntaxed && invoice.Rebate == IsRebate
        && invoice.Adjustment == Credit && invoice.Outside == IsOutside;
}

/// <summary>The sum of similar charges. The amounts of a credit are negative.</summary>
/// <param name="Item">What was sold.</param>
/// <param name="Category">How it is taxed.</param>
/// <param name="Corrects">The period whose charges it credits; null for a sale.</param>
/// <param name="Count">The number of charges.</param>
/// <param name="EnergyWh">Their energy.</param>
/// <param name="Net">Their amount without tax.</param>
internal sealed record InvoiceLine(
    InvoiceItem Item, TaxCategory Category, int? Corrects, int Count, long EnergyWh, Money Net)
{
    public bool IsInKwh => EnergyWh != 0;

    /// <summary>The quantity carries the sign, because a price cannot be negative (BR-27).
    /// </summary>
    public decimal Quantity =>
        (IsInKwh ? Math.Abs(EnergyWh) / 1_000m : Count)
        * (Net.Amount < 0 || (Net.Amount == 0 && Corrects is not null) ? -1 : 1);

    /// <summary>The average price, with enough decimals to give back the net amount.</summary>
    public decimal Price => Math.Round(Math.Abs(Display.Units(Net) / Quantity), 10);
}

/// <summary>The tax of one category, rounded once (BR-CO-17).</summary>
internal sealed record InvoiceTax(TaxCategory Category, Money Net)
{
    public Money Tax => Net with
    {
        Amount = (long)Math.Round(
            Net.Amount * Category.Percent / 100, MidpointRounding.AwayFromZero),
    };

    /// <summary>The amount to which the legal rate applies.</summary>
    public Money Base => Category.Rate.IsOfTotal ? Net + Tax : Net;
}

/// <summary>Everything that is printed on an invoice or credit note.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Period">The settlement period that nets it.</param>
/// <param name="Seller">The company that issues it.</param>
/// <param name="Buyer">The company that receives it.</param>
/// <param name="Charges">Its charges.</param>
/// <param name="Corrected">The numbers of the issued invoices that it corrects, by period.</param>
/// <param name="Language">Its language.</param>
/// <param name="IssuedOn">The issue date; null for a draft.</param>
internal sealed record Invoice(
    string Number,
    int Period,
    InvoiceParty Seller,
    InvoiceParty Buyer,
    InvoiceCharges Charges,
    ImmutableSortedDictionary<int, InvoiceAnswer> Corrected,
    Language Language,
    DateOnly? IssuedOn = null)
{
    /// <summary>The issued document that this one cancels in full, with the same amounts.</summary>
    public InvoiceAnswer? Cancels { get; init; }

    /// <summary>The canceled document whose place this one takes.</summary>
    public InvoiceAnswer? Replaces { get; init; }

    /// <summary>The last whole day on which the ledger surely accepts a dispute.</summary>
    public DateOnly? DisputeBy { get; init; }

    /// <summary>The last whole day for the period's payments, if the rules set one.</summary>
    public DateOnly? PayBy { get; init; }

    /// <summary>The seller's account, for an invoice that is paid by transfer.</summary>
    public PaymentAccount? PayTo { get; init; }

    /// <summary>Whether a roaming partner must pay this document by transfer.</summary>
    public bool AsksForTransfer => Charges.Key.IsOutside && !IsCreditNote && Cancels is null;

    /// <summary>Whether a restore may have lost sales that only this node had.</summary>
    public bool MayDifferFromCdrs { get; init; }

    /// <summary>EN 16931 allows amounts with at most two decimals.</summary>
    public bool FitsUbl => Currency.Exponent <= 2;

    public Currency Currency => Charges.Key.Currency;

    public bool IsCreditNote => (Sign < 0) != (Cancels is not null);

    /// <summary>A credit note shows the amounts that it returns as positive.</summary>
    public int Sign => Charges.Total.Amount < 0 ? -1 : 1;

    public bool HasEndpoints => Seller.IsOnPeppol && Buyer.IsOnPeppol;

    public bool IsPeppol => HasEndpoints && PeppolRules.FindUnmet(this, Language) is null;

    public InvoiceFilesAnswer Files
    {
        get
        {
            string name = IssuedOn is null ? $"{Number}-draft" : Number;
            return new(
                $"{name}.pdf",
                IssuedOn is not null && FitsUbl ? $"{name}.xml" : null,
                $"{name}.csv",
                Seller.IsBrazilian && Cancels is null ? $"{name}-nota-fiscal.csv" : null,
                IssuedOn is null && FitsUbl ? $"{name}.ubl" : null);
        }
    }

    public bool IsWithin(string country) => Seller.Country == country && Buyer.Country == country;

    /// <summary>Returns an amount as the document shows it.</summary>
    public decimal Shown(Money money) => Display.Units(money with { Amount = Sign * money.Amount });

    /// <summary>Returns the name of a line, with the invoice that it corrects.</summary>
    public string NameOf(InvoiceLine line) => line.Corrects is { } period
        ? Language.Credit(
            Language.ItemName(line.Item), period, Corrected.GetValueOrDefault(period)?.Number)
        : Language.ItemName(line.Item);
}
