using System.Text;
using Tomada.Primitives;
using Tomada.Settlement.Banks.Reading;
using static Tomada.Testing.BankSamples;

namespace Tomada.Settlement.Tests.Banks;

/// <summary>The entries of camt files become transfers with the right amounts.</summary>
public class CamtTests
{
    private const string Fee = """<Chrgs><Rcrd><Amt Ccy="EUR">5</Amt></Rcrd></Chrgs>""";
    private const string OldFee = """<Chrgs><Amt Ccy="EUR">5</Amt></Chrgs>""";
    private const string Sent = """<AmtDtls><TxAmt><Amt Ccy="EUR">100</Amt></TxAmt></AmtDtls>""";

    private const string Ordered =
        """<AmtDtls><InstdAmt><Amt Ccy="EUR">100</Amt></InstdAmt></AmtDtls>""";

    private const string IncludedFee =
        """<Chrgs><Rcrd><Amt Ccy="EUR">5</Amt><ChrgInclInd>true</ChrgInclInd></Rcrd></Chrgs>""";

    [Theory]
    [InlineData("BkToCstmrAcctRpt", "Rpt", "camt.052")]
    [InlineData("BkToCstmrStmt", "Stmt", "camt.053")]
    [InlineData("BkToCstmrDbtCdtNtfctn", "Ntfctn", "camt.054")]
    public void Each_message_gives_the_fields_of_its_transfer(
        string message, string part, string format)
    {
        string detail = Details(
            "<Refs><AcctSvcrRef>NONREF</AcctSvcrRef><EndToEndId>E1</EndToEndId></Refs>"
            + "<RltdPties><Dbtr><Pty><Nm>A &amp; B</Nm></Pty></Dbtr>"
            + "<DbtrAcct><Id><Othr><Id>47 11</Id></Othr></Id></DbtrAcct></RltdPties>"
            + "<RmtInf><Ustrd>one</Ustrd><Ustrd>two</Ustrd>"
            + "<Strd><CdtrRefInf><Ref>RF18</Ref></CdtrRefInf></Strd></RmtInf>");
        string content = $"<AcctSvcrRef>B1</AcctSvcrRef>{detail}<AddtlNtryInf>more</AddtlNtryInf>";
        BankFile file = Assert.Single(BankFile.Read(
            "a", Encoding.UTF8.GetBytes(Camt(Entry("012.50000", "CRDT", content), message, part))));
        BankEntry entry = Assert.Single(file.Entries);
        Assert.Equal(format, file.Format);
        Assert.Equal(["one\ntwo", "RF18", "more"], entry.Texts);
        Assert.Equal(
            new BankEntry
            {
                Account = Iban,
                Day = new DateOnly(2026, 12, 28),
                Amount = new Money(1_250, Currency.Eur),
                Booked = new Money(1_250, Currency.Eur),
                EntryId = "B1",
                EndToEndId = "E1",
                Texts = entry.Texts,
                CounterpartyName = "A & B",
                CounterpartyAccount = "4711",
            },
            entry);
    }

    [Theory]
    [InlineData("105", "DBIT", Sent + Fee, -10_000, false)]
    [InlineData("105", "DBIT", Ordered + OldFee, -10_000, false)]
    [InlineData("105", "DBIT", IncludedFee, -10_000, false)]
    [InlineData("100", "DBIT", Sent + Fee, -10_000, false)]
    [InlineData("95", "CRDT", Sent + Fee, 10_000, false)]
    [InlineData("95", "CRDT", Ordered, 9_500, false)]
    [InlineData("50", "CRDT", Sent, 5_000, true)]
    [InlineData("300", "CRDT", Sent, 10_000, true)]
    [InlineData("100", "CRDT", "<CdtDbtInd>DBIT</CdtDbtInd>", 10_000, true)]
    public void The_transferred_amount_excludes_stated_fees_and_other_differences_are_doubted(
        string booked, string direction, string detail, long amount, bool isDoubted)
    {
        BankEntry entry = Assert.Single(Read(Entry(booked, direction, Details(detail))));
        Assert.Equal(amount, entry.Amount.Amount);
        Assert.Equal($"{(direction == "DBIT" ? "-" : "")}{booked}.00 EUR", $"{entry.Booked}");
        Assert.Equal(isDoubted, entry.Doubt is not null);
    }

    [Fact]
    public void A_converted_transfer_keeps_the_amount_that_was_ordered()
    {
        string detail = $"<AmtDtls><InstdAmt>{Amount("600", "BRL")}</InstdAmt></AmtDtls>";
        BankEntry entry = Assert.Single(Read(Entry("97.10", "DBIT", Details(detail))));
        Assert.Equal("-97.10 EUR, -600.00 BRL", $"{entry.Amount}, {entry.Instructed}");
    }

    [Theory]
    [InlineData("<RvslInd>true</RvslInd>", null)]
    [InlineData("<BkTxCd><Domn><Fmly><SubFmlyCd>RRTN</SubFmlyCd></Fmly></Domn></BkTxCd>", null)]
    [InlineData("<BkTxCd><Prtry><Cd>NRTI+159+00931</Cd></Prtry></BkTxCd>", null)]
    [InlineData(
        "<NtryDtls><TxDtls><RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf></TxDtls></NtryDtls>",
        "AC04 (account closed)")]
    public void A_return_is_recognized_by_each_of_its_marks(string mark, string? reason)
    {
        BankEntry entry = Assert.Single(Read(Entry("100", "CRDT", mark)));
        Assert.Equal((true, reason), (entry.IsReversal, entry.ReturnReason));
    }

    [Theory]
    [InlineData("130", "", new long[] { 3_000, 10_000 }, false)]
    [InlineData("125", Fee, new long[] { 3_000, 10_000, -500 }, false)]
    [InlineData("125", "", new long[] { 3_000, 10_000 }, true)]
    public void A_collective_booking_is_split_and_its_parts_must_add_up(
        string total, string fee, long[] booked, bool isDoubted)
    {
        BankEntry[] entries = Read(Entry(total, "CRDT", fee + Details(Amount("30"), Ordered)));
        Assert.Equal(booked, entries.Select(each => each.Booked.Amount));
        Assert.All(entries, each => Assert.Equal(isDoubted, each.Doubt is not null));
    }

    [Fact]
    public void A_collective_booking_without_amounts_stays_whole_for_a_person()
    {
        BankEntry entry = Assert.Single(Read(Entry("130", "CRDT", Details(
            "<Refs><EndToEndId>E1</EndToEndId></Refs>", "<RmtInf><Ustrd>E2</Ustrd></RmtInf>"))));
        Assert.Equal(["E1", "E2"], entry.Texts);
        Assert.Equal((13_000, 2), (entry.Amount.Amount, entry.BatchCount));
        Assert.NotNull(entry.Doubt);
    }

    [Fact]
    public void A_collective_debit_names_the_file_that_ordered_it()
    {
        BankEntry entry = Assert.Single(Read(Entry(
            "200",
            "DBIT",
            "<NtryDtls><Btch><MsgId>M</MsgId><PmtInfId>G</PmtInfId><NbOfTxs>2</NbOfTxs></Btch>"
            + "</NtryDtls>")));
        Assert.Equal(
            ("M", "G", 2), (entry.MessageId, entry.PaymentInformationId, entry.BatchCount));
    }

    [Fact]
    public void Pending_entries_and_fees_are_marked_also_in_a_copy()
    {
        string entries = "<CpyDplctInd>DUPL</CpyDplctInd>"
            + Entry("1", "CRDT").Replace("<Cd>BOOK</Cd>", "PDNG", StringComparison.Ordinal)
            + Entry("1", "DBIT", "<BkTxCd><Domn><Fmly><SubFmlyCd>CHRG</SubFmlyCd></Fmly></Domn>"
                + "</BkTxCd><NtryDtls/>");
        Assert.Equal(
            [(true, false), (false, true)],
            Read(entries).Select(each => (each.IsPending, each.IsFee)));
    }

    [Fact]
    public void A_reference_is_found_in_a_field_that_is_not_meant_for_it()
    {
        BankEntry entry = Assert.Single(Read(Entry(
            "1", "CRDT", Details("<Refs><InstrId>TOMADA-0123abcd-3-1</InstrId></Refs>"))));
        Assert.Equal("TOMADA-0123abcd-3-1", Assert.Single(entry.FindReferences("0123abcd")).Text);
    }

    private static BankEntry[] Read(string entries)
    {
        BankFile file = Assert.Single(BankFile.Read("a", Encoding.UTF8.GetBytes(Camt(entries))));
        Assert.Null(file.Rejection);
        return [.. file.Entries];
    }
}
