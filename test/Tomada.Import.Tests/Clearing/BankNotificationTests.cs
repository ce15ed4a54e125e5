using System.Text;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Import.Tests.Clearing;

/// <summary>What banks booked (camt.054), and what it means for payments on the ledger.</summary>
public class BankNotificationTests
{
    private static readonly PaymentReference s_reference = new("0123abcd", 3, 1);
    private static readonly Money s_owed = new(10_000, Currency.Brl);
    private static readonly CompanyId s_payee = CompanyId.Parse("br-bbb");

    [Fact]
    public void The_published_schema_finds_no_fault_in_what_the_demos_bank_tells()
    {
        byte[] told = new DemoBank(TimeProvider.System).Tell(
            "4711", [new BankTransfer($"{s_reference}", s_owed)], isCredit: true);
        Assert.Empty(PublishedSchemas.FaultsIn(told, "camt.054.001.04"));
        BankNotifications bank = new();
        bank.Add(told);
        Assert.Equal(
            new BankEntry(s_reference, s_owed, true, "BANK-2"), Assert.Single(bank.Entries));
    }

    [Theory]
    [InlineData("02", "<Sts>BOOK</Sts>")]
    [InlineData("08", "<Sts><Cd>BOOK</Cd></Sts>")]
    public void Old_and_new_versions_are_read(string version, string status)
    {
        BankEntry entry = Assert.Single(Read(version, Entry(status, "CRDT", "100.00", "a1")));
        Assert.Equal(new BankEntry(s_reference, s_owed, true, "a1"), entry);
    }

    [Fact]
    public void What_is_pending_does_not_count_and_what_comes_back_lessens()
    {
        const string booked = "<Sts>BOOK</Sts>";
        List<BankEntry> entries = Read(
            "04",
            Entry("<Sts>PDNG</Sts>", "CRDT", "100.00", "a1"),
            Entry(booked, "CRDT", "100.00", "a2"),
            Entry($"<RvslInd>true</RvslInd>{booked}", "DBIT", "30.00", "a3"));
        Assert.Equal([10_000, -3_000], entries.Select(each => each.Amount.Amount));
        Assert.All(entries, each => Assert.True(each.IsCredit));
        Assert.Equal([BankWord.TooLittle], WordsOf(PaymentState.Reported, [.. entries]));
    }

    [Fact]
    public void What_comes_back_under_the_same_id_or_is_only_called_a_return_lessens_too()
    {
        const string booked = "<Sts>BOOK</Sts>";
        string paid = Entry(booked, "CRDT", "100.00", "NONREF");
        Assert.Equal([BankWord.TooLittle], WordsOf(PaymentState.Reported, [.. Read(
            "04", paid, Entry($"<RvslInd>true</RvslInd>{booked}", "DBIT", "100.00", "NONREF"))]));
        Assert.Equal([BankWord.TooLittle], WordsOf(PaymentState.Reported, [.. Read(
            "04", paid, Entry(booked, "DBIT", "100.00", "a1").Replace(
                "</Refs>", "</Refs><RtrInf/>", StringComparison.Ordinal))]));
    }

    [Fact]
    public void Money_for_a_written_off_payment_needs_a_person_and_confirms_nothing()
    {
        List<BankEntry> booked = Read("04", Entry("<Sts>BOOK</Sts>", "CRDT", "100.00", "a1"));

        BankFinding found = Assert.Single(
            PaymentMatching.Of(s_payee, booked, _ => PaymentIn(PaymentState.WrittenOff)));

        Assert.Equal((BankWord.WrittenOff, true), (found.Word, found.NeedsCare));
        Assert.Null(BankFindings.BodyOf(found));
    }

    [Fact]
    public void A_reference_among_words_is_found()
    {
        string entry = Entry("<Sts>BOOK</Sts>", "CRDT", "100.00", "a1").Replace(
            $"<EndToEndId>{s_reference}</EndToEndId></Refs>",
            "<EndToEndId>NOTPROVIDED</EndToEndId></Refs>"
            + "<RmtInf><Ustrd>recargas tomada-0123ABCD-3-1 obrigado</Ustrd></RmtInf>",
            StringComparison.Ordinal);
        Assert.Equal(s_reference, Assert.Single(Read("04", entry)).Reference);
    }

    [Fact]
    public void A_notification_or_booking_that_comes_again_counts_once()
    {
        BankNotifications bank = new();
        byte[] first = File("04", "m1", Entry("<Sts>BOOK</Sts>", "CRDT", "50.00", "a1"));
        bank.Add(first);
        bank.Add(first);
        bank.Add(File("04", "m2", Entry("<Sts>BOOK</Sts>", "CRDT", "50.00", "a1")));
        Assert.Single(bank.Entries);
        bank.Add(File("04", "m3", Entry("<Sts>BOOK</Sts>", "CRDT", "50.00", "a2")));
        Assert.Equal([BankWord.ToConfirm], WordsOf(PaymentState.Reported, [.. bank.Entries]));
    }

    [Theory]
    [InlineData("<a/>", "not a camt.054 file")]
    [InlineData("no xml", "line 1")]
    [InlineData("<!DOCTYPE a [<!ENTITY b \"c\">]><a>&b;</a>", "DTD")]
    public void Another_file_is_refused(string text, string why)
    {
        FormatException refused = Assert.Throws<FormatException>(
            () => new BankNotifications().Add(Encoding.UTF8.GetBytes(text)));
        Assert.Contains(why, refused.Message, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("1.234,00", "is not an amount in BRL")]
    [InlineData("0.005", "is not an amount in BRL")]
    public void A_file_with_a_wrong_amount_adds_nothing(string amount, string why)
    {
        BankNotifications bank = new();
        FormatException refused = Assert.Throws<FormatException>(() => bank.Add(File(
            "04", "m1", Entry("<Sts>BOOK</Sts>", "CRDT", "1.00", "a1"),
            Entry("<Sts>BOOK</Sts>", "CRDT", amount, "a2"))));
        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
        Assert.Empty(bank.Entries);
    }

    [Fact]
    public void Each_booking_means_one_thing_and_a_payment_is_confirmed_once()
    {
        BankEntry whole = new(s_reference, s_owed, true, null);
        BankEntry part = whole with { Amount = new Money(6_000, Currency.Brl) };
        BankEntry euros = whole with { Amount = new Money(10_000, Currency.Eur) };
        BankEntry other = whole with { Reference = s_reference with { Number = 9 } };
        Assert.Equal([BankWord.ToConfirm], WordsOf(PaymentState.Reported, whole));
        Assert.Equal([BankWord.NotReported], WordsOf(PaymentState.Instructed, whole));
        Assert.Equal([BankWord.KnownBefore], WordsOf(PaymentState.Confirmed, whole));
        Assert.Equal([BankWord.TooLittle], WordsOf(PaymentState.Reported, part));
        Assert.Equal(
            [BankWord.ToConfirm, BankWord.TooMuch], WordsOf(PaymentState.Reported, part, part));
        Assert.Equal(
            [BankWord.ToConfirm, BankWord.Twice], WordsOf(PaymentState.Reported, whole, whole));
        Assert.Equal([BankWord.OtherCurrency], WordsOf(PaymentState.Reported, euros));
        Assert.Equal([BankWord.UnknownReference], WordsOf(PaymentState.Reported, other));
        Assert.Equal(
            [BankWord.UnknownReference],
            WordsOf(PaymentState.Instructed, whole with { IsCredit = false }));
        Assert.Empty(WordsOf(PaymentState.Reported, whole with { Reference = null }));
    }

    [Fact]
    public void The_payer_reports_what_went()
    {
        BankFinding found = Assert.Single(PaymentMatching.Of(
            PeriodOfThree.Company,
            [new BankEntry(s_reference, s_owed, false, null)],
            _ => PaymentIn(PaymentState.Instructed)));
        Assert.Equal(
            new ReportPayment(3, 1, Digest.Of("TOMADA-0123abcd-3-1"u8)),
            BankFindings.BodyOf(found));
    }

    private static BankWord[] WordsOf(PaymentState state, params BankEntry[] entries) =>
    [
        .. PaymentMatching.Of(
            s_payee, entries, each => each == s_reference ? PaymentIn(state) : null)
            .Select(each => each.Word),
    ];

    private static Payment PaymentIn(PaymentState state) =>
        new(
            1, PeriodOfThree.Company, s_payee, s_owed, state,
            state == PaymentState.Instructed ? null : s_reference.Hash);

    private static List<BankEntry> Read(string version, params string[] entries)
    {
        BankNotifications bank = new();
        bank.Add(File(version, "m1", entries));
        return [.. bank.Entries];
    }

    private static byte[] File(string version, string message, params string[] entries) =>
        Encoding.UTF8.GetBytes(
            $"<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.054.001.{version}\">"
            + $"<BkToCstmrDbtCdtNtfctn><GrpHdr><MsgId>{message}</MsgId></GrpHdr><Ntfctn>"
            + $"{string.Concat(entries)}</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>");

    private static string Entry(string status, string direction, string amount, string id) =>
        $"<Ntry><Amt Ccy=\"BRL\">{amount}</Amt><CdtDbtInd>{direction}</CdtDbtInd>{status}"
        + $"<AcctSvcrRef>{id}</AcctSvcrRef><NtryDtls><TxDtls><Refs>"
        + $"<EndToEndId>{s_reference}</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>";
}
