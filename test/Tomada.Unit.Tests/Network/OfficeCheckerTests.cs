using Tomada.Faults.Workloads;
using Tomada.Primitives;

namespace Tomada.Network.Tests;

/// <summary>Each test plants one inconsistency in a consistent journal.</summary>
public sealed class OfficeCheckerTests
{
    private const string Kept = "car/kept";
    private const string Revoked = "car/revoked";

    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_other = CompanyId.Parse("br-bbb");

    private readonly List<LossWindow> _losses = [];
    private readonly List<Operation> _journal =
    [
        At(1, new CredentialChange(s_company, Kept, IsRevocation: false)),
        At(2, new CredentialChange(s_company, Revoked, IsRevocation: false)),
        At(10, new CredentialChange(s_company, Revoked, IsRevocation: true)),
        At(11, new PaymentOrder(s_company, "payment", "file")),
        At(12, new InvoiceIssue(s_company, "invoice", "first")),
        At(20, new CredentialUse(s_company, Revoked, IsListed: true), Response.Declined),
        At(21, new PaymentOrder(s_company, "payment", null), Response.Declined),
        At(22, new InvoiceIssue(s_company, "invoice", null), Response.Declined),
        At(23, new InvoiceIssue(s_company, "invoice", "first")),
        InventoryAt(30, Kept, "file", "invoice"),
    ];

    [Fact]
    public void A_consistent_journal_passes() => Assert.Empty(Check());

    [Fact]
    public void A_revoked_credential_may_work_only_if_the_revocation_reached_no_copy()
    {
        _journal.Add(At(40, new CredentialUse(s_company, Revoked, IsListed: true)));
        Lose(s_company, LossKind.GivenUp);
        Lose(s_company, LossKind.Temporary);
        Lose(s_other, LossKind.Uncopied);
        Finds("A revoked credential works again");

        Lose(s_company, LossKind.Uncopied);
        Assert.Empty(Check());

        _journal.Add(At(35, new CredentialChange(s_company, Revoked, IsRevocation: true)));
        Finds("A revoked credential works again");
    }

    [Fact]
    public void No_loss_excuses_a_second_order()
    {
        _journal.Add(At(40, new PaymentOrder(s_company, "payment", "another file")));
        Lose(s_company, LossKind.Uncopied);
        Finds("A payment was ordered twice");
    }

    [Fact]
    public void No_loss_excuses_a_second_content()
    {
        _journal.Add(At(40, new InvoiceIssue(s_company, "invoice", "second")));
        Lose(s_company, LossKind.Uncopied);
        Finds("An invoice number has two contents");
    }

    [Theory]
    [InlineData("creation of car/kept", "file", "invoice")]
    [InlineData("revocation of car/revoked", Kept, Revoked, "file", "invoice")]
    [InlineData("order of payment", Kept, "invoice")]
    [InlineData("invoice invoice", Kept, "file")]
    public void A_change_that_a_copy_had_must_return_unless_it_was_given_up(
        string lost, params string[] items)
    {
        _journal.Add(InventoryAt(15, items));
        Lose(s_company, LossKind.Temporary);
        Finds("A change was lost");
        Finds(lost);

        Lose(s_company, LossKind.GivenUp);
        Assert.Empty(Check());
    }

    [Fact]
    public void A_revocation_without_a_response_may_have_taken_effect_or_not()
    {
        _journal.Add(At(40, new CredentialChange(s_company, Kept, true), Response.None));
        _journal.Add(At(41, new CredentialUse(s_company, Kept, IsListed: true)));
        _journal.Add(InventoryAt(42, Kept, "file", "invoice"));
        _journal.Add(InventoryAt(43, "file", "invoice"));
        Assert.Empty(Check());
    }

    private static DateTimeOffset Time(int second) => DateTimeOffset.UnixEpoch.AddSeconds(second);

    private static Operation At(
        int second, Operation operation, Response response = Response.Accepted) =>
        operation with { From = Time(second), Until = Time(second), Response = response };

    private static Operation InventoryAt(int second, params string[] items) =>
        At(second, new Inventory(s_company, Time(0), [.. items]));

    private void Lose(CompanyId company, LossKind kind) =>
        _losses.Add(new LossWindow(company, Time(0), Time(14), kind));

    private IEnumerable<string> Check() => OfficeChecker.Check(_journal, _losses);

    private void Finds(string text) =>
        Assert.Contains(text, Assert.Single(Check()), StringComparison.Ordinal);
}
