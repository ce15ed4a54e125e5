using Tomada.Ledger;
using Tomada.Node.Bank;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Finance.Tests.Bank;

/// <summary>The partner fr-abc owes de-bbb 100.00 EUR for November and for December.</summary>
public sealed class InvoiceNumberTests
{
    private const string November = "BBB-0123ABCD-202611-P-FR-ABC-EUR";
    private const string December = "BBB-0123ABCD-202612-P-FR-ABC-EUR";

    [Theory]
    [InlineData(100, "Invoice " + November, "Paid None", null)]
    [InlineData(100, December + "-R1", "None Paid", null)]
    [InlineData(200, November + ", " + December, "Paid Paid", null)]
    [InlineData(60, November, "Underpaid None", null)]
    [InlineData(150, November + " " + December, "Paid Underpaid", null)]
    [InlineData(100, "BBB-0123ABCD-202610-P-FR-ABC-EUR", "None None", "UnknownReference")]
    [InlineData(100, "CCC-0123ABCD-202611-P-FR-ABC-EUR", "None None", "DamagedReference")]
    public void A_transfer_pays_the_invoices_whose_numbers_it_quotes(
        int euros, string text, string results, string? problem)
    {
        using TestBank bank = new();
        bank.Import(new Booking(euros, text));
        BankSession known = bank.Session;
        BankLedger ledger = known.Ledger with
        {
            Outside = new[] { Owed(202611), Owed(202612) }.ToDictionary(each => each.Id),
        };

        BankMatches found = new BankSession(known.Journal, ledger, known.Accounts).Match();

        Assert.Equal(
            results,
            string.Join(' ', found.Payments.Where(x => x.Own.IsOutside).Select(x => x.Result)));
        Assert.Equal(problem, found.Unmatched.SingleOrDefault()?.Problem.ToString());
    }

    private static OwnPayment Owed(int month)
    {
        (CompanyId cpo, CompanyId emsp) = (CompanyId.Parse("de-bbb"), CompanyId.Parse("fr-abc"));
        Digest network = Digest.Parse("0123abcd".PadRight(64, '0'));
        return new(
            PaymentReference.OfOutside(network, month, cpo, emsp, Currency.Eur),
            new(1_000, emsp, cpo, new(10_000, Currency.Eur), PaymentState.Instructed, null),
            IsIncoming: true, new DateOnly(2026, 12, 1))
        {
            IsOutside = true,
        };
    }
}
