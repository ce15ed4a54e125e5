using System.IO.Compression;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Settlement.Tests.Invoices;

/// <summary>Invoices equal the ledger, keep their numbers, and never change once issued.</summary>
public sealed class InvoiceIssueTests : IDisposable
{
    private readonly InvoicedCompany _company = new("de-aaa");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _company.Dispose();

    [Fact]
    public async Task Each_pair_gets_one_invoice_and_untaxed_charges_get_their_own()
    {
        _company.Sell("nl-ccc", 1_000, 19);
        _company.Sell("de-bbb", 2_000, 19, 500, 7);
        _company.Sell("de-bbb", 3_000, 19);
        _company.Fine("de-bbb", 700);
        _company.Sell("de-aaa", 900, 19);
        _company.Sell("nl-ddd", 0, null);
        _company.Sell("de-aaa", 4_000, 19, seller: "de-bbb");
        InvoiceListAnswer list = await _company.ListAsync();
        Assert.Equal(
            [
                ("AAA-DDDDDDDD-1-01", "de-bbb", false, 5_500, 985, 6_485),
                ("AAA-DDDDDDDD-1-02", "de-bbb", true, 700, 0, 700),
                ("AAA-DDDDDDDD-1-03", "nl-ccc", false, 1_000L, 190L, 1_190L),
            ],
            list.Items.Select(each => (
                each.Number, each.Buyer, each.Untaxed, each.Amounts.Net.Amount,
                each.Amounts.Tax.Amount, each.Amounts.Total.Amount)));
        ExpectedInvoiceAnswer expected = Assert.Single(list.Expected);
        Assert.Equal(("de-bbb", 4_760), (expected.Seller, expected.Amounts.Total.Amount));
        Assert.All(list.Items[..2], each => Assert.Empty(each.Warnings));
        Assert.Contains("reverse charge", Assert.Single(list.Items[2].Warnings));
        Assert.Empty(Directory.GetFileSystemEntries(_company.Data));
        Assert.Equal(
            list.Items.Select(each => (each.Number, (string?)"2027-01-04", each.Amounts)),
            (await _company.IssueAsync()).Select(x => (x.Number, x.IssuedOn, x.Amounts)));
    }

    [Fact]
    public async Task Missing_details_block_only_their_invoice_and_issued_files_stay_the_same()
    {
        _company.Sell("de-bbb", 2_000, 19);
        _company.Sell("nl-ccc", 1_000, 19);
        _company.Change("de-bbb", each => each with { TaxId = null, Town = " \u200B" });
        InvoiceAnswer[] first = await _company.IssueAsync();
        Assert.Equal([null, "2027-01-04"], first.Select(each => each.IssuedOn));
        Assert.Equal(["The company details of de-bbb lack: tax ID, town."], first[0].Problems);
        Dictionary<string, byte[]> before = await FilesAsync();
        Assert.Contains("AAA-DDDDDDDD-1-01-draft.pdf", before.Keys);
        Assert.DoesNotContain(before.Keys, each => each.Contains("draft.xml"));

        _company.Change("de-bbb", each => each with { TaxId = "DE111111111", Town = "Bonn" });
        _company.Change("de-aaa", each => each with { LegalName = "Renamed GmbH" });
        _company.Now = Timestamp.Parse("2027-01-05T23:30:00.000Z");
        InvoiceAnswer[] second = await _company.IssueAsync();
        Assert.Equal(["2027-01-06", "2027-01-04"], second.Select(each => each.IssuedOn));
        Assert.Equal(first.Select(each => each.Number), second.Select(each => each.Number));
        Dictionary<string, byte[]> after = await FilesAsync();
        Assert.Equal(6, after.Count);
        foreach (string type in (string[])["pdf", "xml", "csv"])
        {
            Assert.Equal(before[$"{first[1].Number}.{type}"], after[$"{first[1].Number}.{type}"]);
        }

        string zip = Assert.Single(Directory.GetFiles(Path.Combine(_company.Data, "invoices")));
        byte[] stored = await File.ReadAllBytesAsync(zip, Stop);
        await _company.IssueAsync();
        Assert.Equal(stored, await File.ReadAllBytesAsync(zip, Stop));
        Assert.Equal(BackupClass.Essential, BackupClasses.Of("invoices/1.zip"));
    }

    [Fact]
    public async Task Issued_invoices_outlive_the_history_of_their_period()
    {
        _company.Sell("de-bbb", 2_000, 19);
        _company.Sell("nl-ccc", 1_000, 19);
        InvoiceAnswer issued = (await _company.IssueAsync(buyer: "nl-ccc"))[1];
        _company.IsPruned = true;
        InvoiceAnswer[] items = await _company.IssueAsync();
        Assert.Equal(["This node no longer has period 1."], items[0].Problems);
        Assert.Equal([null, issued.IssuedOn], items.Select(each => each.IssuedOn));
        Assert.Contains(issued.Files.Ubl!, (await FilesAsync()).Keys);
    }

    [Fact]
    public async Task Pruned_charges_that_cancel_out_give_no_number_twice()
    {
        StatementItemAnswer[] pruned =
        [
            _company.Sell("de-bbb", 2_000, 19),
            _company.Sell("de-aaa", 2_000, 19, seller: "de-bbb"),
        ];
        _company.Sell("nl-ccc", 1_000, 19);
        await _company.IssueAsync(buyer: "de-bbb");
        Array.ForEach(pruned, _company.Prune);

        InvoiceAnswer[] items = await _company.IssueAsync();

        Assert.Equal(
            [("AAA-DDDDDDDD-1-01", "2027-01-04"), ("AAA-DDDDDDDD-1-02", null)],
            items.Select(each => (each.Number, each.IssuedOn)));
        Assert.StartsWith("This node no longer has all charges", Assert.Single(items[1].Problems));
    }

    [Fact]
    public async Task A_location_name_starts_no_formula_after_a_semicolon()
    {
        using InvoicedCompany company = new("br-aaa", "BRL") { LocationName = "Posto;=1+1;" };
        company.Sell("br-bbb", 2_000, 17);
        InvoiceAnswer draft = Assert.Single((await company.ListAsync()).Items);
        Assert.Contains(",\"Posto;'=1+1;\",", await company.TextAsync(draft.Files.NotaFiscal));
    }

    [Theory]
    [InlineData(PeriodState.Open, 0, "Period 1 is not closed yet.")]
    [InlineData(PeriodState.CutOff, 0, "Period 1 is not closed yet.")]
    [InlineData(PeriodState.Closed, 1, "23.81 EUR")]
    public async Task An_unfinished_or_incomplete_period_gets_no_invoice(
        PeriodState state, long unexplained, string error)
    {
        _company.Sell("de-bbb", 2_000, 19);
        (_company.State, _company.Unexplained) = (state, unexplained);
        UserException failure =
            await Assert.ThrowsAsync<UserException>(() => _company.IssueAsync());
        Assert.Contains(error, failure.Message);
        Assert.Empty(Directory.GetFileSystemEntries(_company.Data));
    }

    [Fact]
    public async Task After_a_restore_only_new_documents_wait_for_a_confirmation()
    {
        _company.Sell("de-bbb", 2_000, 19);
        _company.Sell("nl-ccc", 1_000, 19);
        string first = (await _company.IssueAsync(buyer: "de-bbb"))[0].Number;
        _company.IsRestored = true;

        await _company.IssueAsync(buyer: "de-bbb");
        UserException held = await Assert.ThrowsAsync<UserException>(() => _company.IssueAsync());
        await Assert.ThrowsAsync<UserException>(
            () => _company.Invoices().ReplaceAsync(first, _company.Now, Stop));

        Assert.Contains("already have issued AAA-DDDDDDDD-1-02.", held.Message);
        Assert.Equal(
            ["2027-01-04", null], (await _company.ListAsync()).Items.Select(each => each.IssuedOn));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_number_is_not_issued_again_after_its_file_was_lost(bool isDeleted)
    {
        _company.Sell("de-bbb", 2_000, 19);
        _company.Sell("nl-ccc", 1_000, 19);
        string zip = Path.Combine(_company.Data, "invoices", "1.zip");
        await _company.IssueAsync(buyer: "de-bbb");
        byte[] older = await File.ReadAllBytesAsync(zip, Stop);
        await _company.IssueAsync();

        File.Delete(zip);
        if (!isDeleted)
        {
            await File.WriteAllBytesAsync(zip, older, Stop);
        }

        UserException held = await Assert.ThrowsAsync<UserException>(() => _company.IssueAsync());
        Assert.Contains("AAA-DDDDDDDD-1-02.", held.Message);
    }

    [Fact]
    public async Task A_damaged_archive_is_reported_and_not_replaced()
    {
        _company.Sell("de-bbb", 2_000, 19);
        await _company.IssueAsync();
        string zip = Path.Combine(_company.Data, "invoices", "1.zip");
        await File.WriteAllTextAsync(zip, "damaged", Stop);
        UserException failure =
            await Assert.ThrowsAsync<UserException>(() => _company.IssueAsync());
        Assert.Contains("1.zip are damaged. Restore", failure.Message);
        Assert.Equal("damaged", await File.ReadAllTextAsync(zip, Stop));
        File.Delete(zip);
    }

    [Fact]
    public async Task A_draft_lists_what_to_check()
    {
        StatementItemAnswer sale = _company.Sell("de-bbb", 2_000, null);
        _company.Credit(sale, 500, period: 2);
        Assert.Collection(
            Assert.Single((await _company.ListAsync(2)).Items).Warnings,
            each => Assert.StartsWith("It credits charges of period 1, whose invoice is not", each),
            each => Assert.StartsWith("Your tariff names no tax rate", each));

        _company.Sell("de-bbb", 2_000, 19, period: 3, statedTax: 500);
        _company.Change("de-aaa", each => each with { Phone = null });
        InvoiceAnswer draft = Assert.Single((await _company.ListAsync(3)).Items);
        Assert.Equal(["The company details of de-aaa lack: phone."], draft.Problems);
        Assert.StartsWith(
            "The tax on the ledger differs by 1.20 EUR", Assert.Single(draft.Warnings));
    }

    private async Task<Dictionary<string, byte[]>> FilesAsync()
    {
        using MemoryStream file = new();
        await _company.Invoices().WriteZipAsync(file, Stop);
        await using ZipArchive zip = new(file);
        return zip.Entries.ToDictionary(each => each.FullName, each =>
        {
            using BinaryReader entry = new(each.Open());
            return entry.ReadBytes((int)each.Length);
        });
    }
}
