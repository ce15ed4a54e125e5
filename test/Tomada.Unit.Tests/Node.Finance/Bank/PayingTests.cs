using System.Text;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Bank;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;
using static Tomada.Node.Finance.Tests.Bank.TestBank;

namespace Tomada.Node.Finance.Tests.Bank;

/// <summary>A payer never orders a payment twice, and can always pay one that came back.</summary>
public sealed class PayingTests : IDisposable
{
    private static readonly Booking s_debit = new(-100, One, "a");
    private static readonly Booking s_return = new(100, One, "b", Day: 12) { Code = "RRTN" };

    private readonly TestBank _bank = new(isPayer: true);

    public void Dispose() => _bank.Dispose();

    [Fact]
    public void A_payment_goes_into_one_file()
    {
        Assert.Null(_bank.Pay(isDryRun: true).File);
        PaymentFileAnswer first = _bank.Pay().File!;
        _bank.Session.Journal.Save();
        _bank.Reopen();

        NewPaymentFileAnswer second = _bank.Pay(period: null);
        Assert.Equal([Two, "TOMADA-0123abcd-3-1"], second.File!.References);
        Assert.Equal([new Money(20_000, Currency.Eur)], second.File.Totals);
        BankPaymentAnswer left = Assert.Single(second.LeftOut).Payment;
        Assert.Equal(("IN_FILE", first.Id), (left.Hold, left.File));
        Assert.Null(_bank.Pay(period: null).File);
        Assert.NotNull(_bank.Session.Journal.ContentOf(first.Id));
    }

    [Fact]
    public void A_file_orders_a_direct_payment_but_no_set_off()
    {
        _bank.Set(1, PaymentState.SetOff, isReported: false);
        _bank.Set(2, PaymentKind.Direct);

        Assert.Equal([Two, "TOMADA-0123abcd-3-1"], _bank.Pay(period: null).File!.References);
    }

    [Theory]
    [InlineData(PaymentHold.PayeeLate)]
    [InlineData(PaymentHold.NotReceived)]
    public void A_payment_that_waits_for_its_payee_is_ordered_once_after_a_release(PaymentHold hold)
    {
        _bank.PayeeHold = hold;
        Assert.Null(_bank.Pay().File);

        _bank.Decide("RELEASE", One);
        Assert.Equal([One], _bank.Pay().File!.References);
        Assert.Null(_bank.Pay().File);
        _bank.PayeeHold = null;
        Assert.Equal("IN_FILE", _bank[One].Hold);
    }

    [Fact]
    public void A_file_is_outdated_once_a_set_off_has_lowered_its_payment()
    {
        Assert.False(_bank.Pay().File!.IsOutdated);

        _bank.Lower(1, 6_000);

        Assert.True(PaymentFiles.List(_bank.Session)[0].IsOutdated);
    }

    [Fact]
    public void Each_return_allows_one_new_file_with_a_new_id()
    {
        string first = _bank.Pay().File!.Id;
        _bank.Import(s_debit);
        Assert.Equal(("REPORT", "PAID"), (_bank[One].Step, _bank[One].Hold));
        _bank.Import(s_return);
        Assert.Equal(("RETURNED", "NONE"), (_bank[One].Result, _bank[One].Step));

        Assert.NotEqual(first, _bank.Pay().File!.Id);
        Assert.Equal([false, true], PaymentFiles.List(_bank.Session).Select(x => x.IsOutdated));
        _bank.Import(Booking.Camt("053", [s_debit, s_return]));
        Assert.Null(_bank.Pay().File);
        Assert.False(_bank[One].NeedsReview);
    }

    [Fact]
    public void The_return_of_a_transfer_by_hand_does_not_count_for_a_later_file()
    {
        _bank.Import(s_debit, s_return);
        Assert.NotNull(_bank.Pay().File);
        Assert.Null(_bank.Pay().File);
    }

    [Theory]
    [InlineData(PaymentState.Instructed, false)]
    [InlineData(PaymentState.Overdue, true)]
    public void A_returned_payment_is_paid_again_once_its_report_is_withdrawn_or_refuted(
        PaymentState state, bool keepsHash)
    {
        _bank.Import(s_debit, s_return);
        _bank.Set(1, PaymentState.Reported);
        Assert.Equal(("REPORTED", true), (_bank[One].Hold, _bank[One].NeedsReview));
        _bank.Set(1, state, keepsHash);
        Assert.NotNull(_bank.Pay().File);
    }

    [Fact]
    public void A_withdrawn_report_is_repeated_only_for_a_new_transfer()
    {
        _bank.Import(s_debit);
        _bank.Set(1, PaymentState.Reported);
        _bank.Session.NoteReports([]);
        _bank.Set(1, PaymentState.Instructed, isReported: false);
        Assert.Equal(("NOT_ON_LEDGER", "NONE"), (_bank[One].Result, _bank[One].Step));

        _bank.Import(s_return, s_debit with { Id = "c", Day = 14 });
        Assert.Equal(
            new ReportPayment(1, 1, Digest.Of("TOMADA-0123abcd-1-1"u8)),
            _bank.Session.Match().Payments[0].ToBody());
    }

    [Fact]
    public void A_release_allows_one_file_and_ends_when_the_bank_pays()
    {
        _bank.Pay();
        _bank.Decide("RELEASE", One);
        Assert.NotNull(_bank.Pay().File);
        Assert.Null(_bank.Pay().File);

        _bank.Decide("RELEASE", One);
        _bank.Import(s_debit);
        Assert.Null(_bank.Pay().File);
    }

    [Fact]
    public void A_release_ends_when_a_debit_without_a_reference_appears()
    {
        _bank.Pay();
        _bank.Decide("RELEASE", One);
        _bank.Import(s_debit with { Text = "Transfer" });
        Assert.Null(_bank.Pay().File);
    }

    [Theory]
    [InlineData("PAYEE", 3_000)]
    [InlineData("BANK", 10_000)]
    public void After_a_partial_return_a_release_asks_who_kept_the_rest(string keptBy, int due)
    {
        _bank.Import(s_debit, s_return with { Amount = 30 });
        Assert.Null(_bank.Pay().File);
        Assert.Throws<ControlProblemException>(() => _bank.Decide("RELEASE", One));
        BankDecisions.Apply(_bank.Session, new("RELEASE", One, KeptBy: keptBy));
        Assert.Equal([new Money(due, Currency.Eur)], _bank.Pay().File!.Totals);
    }

    [Fact]
    public void A_release_also_dismisses_what_another_download_repeats()
    {
        Booking[] both = [s_debit, new(95, $"DEVOLUCAO {One}")];
        _bank.Import(Booking.Ofx(both));
        _bank.Import(Booking.Ofx([new(-1, "Other"), new(-2, "Other"), .. both]));

        BankDecisions.Apply(_bank.Session, new("RELEASE", One, KeptBy: "BANK"));

        Assert.Equal([new Money(10_000, Currency.Eur)], _bank.Pay().File!.Totals);
    }

    [Fact]
    public void A_return_that_lost_a_fee_is_paid_in_full_after_its_entries_are_dismissed()
    {
        _bank.Import(s_debit, s_return with { Amount = 95 });
        foreach (string entry in _bank[One].Entries.Select(each => each.Id))
        {
            _bank.Decide("DISMISS", entry);
        }

        Assert.Equal([new Money(10_000, Currency.Eur)], _bank.Pay().File!.Totals);
    }

    [Theory]
    [InlineData("AC04", 10_000)]
    [InlineData("MD06", 8_500)]
    public void A_banks_return_undoes_the_whole_transfer_even_after_a_fee(string reason, int due)
    {
        string detail = $"<RtrInf><Rsn><Cd>{reason}</Cd></Rsn></RtrInf>";
        _bank.Import(s_debit, s_return with { Amount = 85, Detail = detail });
        Assert.Equal(("RETURNED", 10_000 - due), (_bank[One].Result, _bank[One].Booked.Amount));

        _bank.Import(s_debit with { Amount = -85, Id = "c", Day = 20 });
        Assert.Equal(due == 8_500 ? "REPORT" : "NONE", _bank[One].Step);
    }

    [Theory]
    [InlineData("<BANKTRANLIST>", "<BANKTRANLIST><DTEND>20261209", "PENDING")]
    [InlineData("<BANKTRANLIST>", "<BANKTRANLIST><DTEND>20261210", "PAID")]
    [InlineData("<OFX>", "<OFX><DTSERVER>20261209", "PENDING")]
    [InlineData("<ACCTID>", "<BANKID>341<BRANCHID>0123<ACCTID>", "UNCLEAR")]
    [InlineData("<ACCTID>", "<BANKID>001<BRANCHID>9999<ACCTID>", "UNCLEAR")]
    [InlineData("<ACCTID>", "<BANKID>0001<BRANCHID>123-4<ACCTID>", "PAID")]
    [InlineData("-100.00", "-100.004", "UNCLEAR")]
    public void Only_a_booked_ofx_entry_on_the_own_account_proves_a_payment(
        string written, string changed, string result)
    {
        PaymentAccount own = _bank.Accounts.Accounts[0];
        _bank.Accounts = new([own with { BankCode = "001", Branch = "0123" }]);
        string ofx = Encoding.UTF8.GetString(Booking.Ofx([s_debit])).Replace(written, changed);

        _bank.Import(Encoding.UTF8.GetBytes(ofx));

        Assert.Equal(result, _bank[One].Result);
    }

    [Theory]
    [InlineData(92, "UNCLEAR")]
    [InlineData(5, "PAID")]
    public void A_return_without_a_reference_may_have_lost_a_fee(int amount, string result)
    {
        _bank.Import(Booking.Ofx([s_debit, new(amount, "DEVOLUCAO TED")]));
        Assert.Equal(result, _bank[One].Result);
    }

    [Fact]
    public void An_ofx_entry_whose_date_and_id_change_between_downloads_counts_once()
    {
        _bank.Import(Booking.Ofx([new(-50, One, Day: 12)]));
        _bank.Import(Booking.Ofx([new(-7, "Other", Day: 11), new(-50, One, Day: 14)]));
        Assert.Equal(("UNDERPAID", true), (_bank[One].Result, _bank[One].IsCountUncertain));
    }

    [Fact]
    public void Without_a_listed_account_a_second_one_proves_nothing()
    {
        _bank.Accounts = new([]);
        _bank.Import(s_debit);
        _bank.Import(Booking.Camt("053", [new(-100, Two, "z")], account: PartnerAccount));
        Assert.Equal("UNCLEAR", _bank[Two].Result);
    }

    [Fact]
    public void An_ofx_fee_that_repeats_the_reference_pays_nothing()
    {
        _bank.Import(Booking.Ofx([new(-90, $"Pix {One}"), new(-10, $"Tarifa Pix {One}")]));
        Assert.Equal(("UNDERPAID", 9_000), (_bank[One].Result, _bank[One].Booked.Amount));
    }

    [Fact]
    public void The_file_for_a_remainder_is_current_until_the_bank_pays_it()
    {
        _bank.Import(s_debit with { Amount = -60 });
        _bank.Decide("RELEASE", One);
        PaymentFileAnswer file = _bank.Pay().File!;
        Assert.False(file.IsOutdated);
        Assert.Equal(("IN_FILE", file.Id, false),
            (_bank[One].Hold, _bank[One].File, _bank[One].NeedsReview));
        Assert.Null(_bank.Pay().File);

        _bank.Import(s_debit with { Amount = -40, Id = "c", Day = 20 });
        Assert.Equal(("PAID", "REPORT"), (_bank[One].Hold, _bank[One].Step));
        Assert.True(PaymentFiles.List(_bank.Session)[0].IsOutdated);
    }

    [Fact]
    public void After_a_partial_payment_a_released_file_has_the_remainder()
    {
        _bank.Import(s_debit with { Amount = -60 });
        Assert.Null(_bank.Pay().File);
        _bank.Decide("RELEASE", One);
        Assert.Equal([new Money(4_000, Currency.Eur)], _bank.Pay().File!.Totals);
    }

    [Theory]
    [InlineData(false, false, null)]
    [InlineData(true, false, "REPLACES_ORDERED")]
    [InlineData(false, true, "REPLACES_ORDERED")]
    public void A_share_of_a_loss_waits_for_the_money_of_the_replaced_payment(
        bool isOrdered, bool isPaid, string? hold)
    {
        const string share = "TOMADA-0123abcd-1-2";
        _bank.Pay(isDryRun: !isOrdered);
        _bank.Import(isPaid ? [s_debit] : Array.Empty<Booking>());
        _bank.ShareLoss();
        Assert.Equal(hold, _bank[share].Hold);
        _bank.Import(s_debit, s_return);
        Assert.Null(_bank[share].Hold);
    }

    [Fact]
    public void A_return_that_two_formats_date_differently_allows_only_one_file()
    {
        _bank.Pay();
        _bank.Import(s_debit, s_return);
        Assert.NotNull(_bank.Pay().File);
        _bank.Import(Booking.Ofx([s_return with { Day = 17 }]));
        Assert.Null(_bank.Pay().File);
    }

    [Fact]
    public void A_second_transfer_needs_review_if_the_first_debit_was_never_imported()
    {
        _bank.Pay();
        _bank.Import(s_return);
        Assert.NotNull(_bank.Pay().File);
        _bank.Import(s_debit with { Id = "c", Day = 14 });
        Assert.True(_bank[One].NeedsReview);
        _bank.Import(s_debit);
        Assert.Equal("REPORT", _bank[One].Step);
    }

    [Fact]
    public void A_part_of_a_collective_debit_that_comes_back_is_not_reported()
    {
        string id = _bank.Pay(period: null).File!.Id;
        _bank.Import(
            new Booking(-300) { Batch = $"<MsgId>{id}</MsgId><NbOfTxs>3</NbOfTxs>" },
            s_return with { Text = "" });
        Assert.All(_bank.Review.Payments, each => Assert.Equal("NONE", each.Step));
    }

    [Fact]
    public void A_payment_that_may_have_been_paid_stays_out()
    {
        _bank.Import(new Booking(-100, "Transfer"));
        Assert.Equal("NEEDS_REVIEW", _bank[One].Hold);
        _bank.Decide("DISMISS", _bank.Review.Unmatched[0].Id);
        Assert.Null(_bank[One].Hold);

        _bank.RestoredAtMs = 1;
        Assert.Equal("RESTORED", _bank[One].Hold);
        _bank.RestoredAtMs = null;
        _bank.Set(1, PaymentState.Overdue);
        Assert.Equal("FOUND_UNPAID", _bank[One].Hold);
        _bank.Import(s_debit with { Status = "PDNG" });
        Assert.Equal("PAID", _bank[One].Hold);
    }

    [Theory]
    [InlineData(-300, "REPORT")]
    [InlineData(-200, "NONE")]
    public void A_collective_debit_pays_its_file_if_the_sum_agrees(int amount, string step)
    {
        string id = _bank.Pay(period: null).File!.Id;
        _bank.Import(Booking.Camt(
            "053", [new Booking(amount) { Batch = $"<MsgId>{id}</MsgId><NbOfTxs>3</NbOfTxs>" }]));

        // The notification repeats a part of the same debit.
        _bank.Import(s_debit);
        Assert.All(_bank.Review.Payments, each =>
            Assert.Equal((step, step == "NONE"), (each.Step, each.NeedsReview)));
    }

    [Fact]
    public void The_payers_fees_are_not_part_of_the_payment()
    {
        _bank.Import(
            new Booking(-101.5m, One, "a")
            {
                Detail = "<AmtDtls><TxAmt><Amt Ccy=\"EUR\">100.00</Amt></TxAmt></AmtDtls>"
                    + "<Chrgs><Rcrd><Amt Ccy=\"EUR\">1.50</Amt></Rcrd></Chrgs>",
            },
            new Booking(-2, $"Fee for {One}", "b") { Code = "CHRG" });
        Assert.Equal(("PAID", "REPORT"), (_bank[One].Result, _bank[One].Step));
    }

    [Fact]
    public void A_transfer_to_an_unlisted_account_is_not_reported()
    {
        _bank.Import(s_debit with
        {
            Detail = "<RltdPties><CdtrAcct><Id><IBAN>PT23000000000000000000002</IBAN></Id>"
                + "</CdtrAcct></RltdPties>",
        });
        Assert.Equal(("OTHER_PAYEE", "NONE"), (_bank[One].Entries[0].Problem, _bank[One].Step));
    }

    [Fact]
    public void A_payment_without_an_account_is_left_out_and_stays_payable()
    {
        _bank.Accounts = new PaymentAccounts([_bank.Accounts.Accounts[0]]);
        NewPaymentFileAnswer answer = _bank.Pay();
        Assert.Null(answer.File);
        Assert.Contains("de-bbb", Assert.Single(answer.LeftOut).Obstacle, StringComparison.Ordinal);
        Assert.Null(_bank[One].Hold);
    }

    [Fact]
    public void A_pix_code_and_a_file_exclude_each_other()
    {
        using TestBank bank = new(isPayer: true, "BRL");
        bank.Accounts = new PaymentAccounts([.. bank.Accounts.Accounts.Select(each =>
            each with { ChangedAt = bank.Session.Ledger.Now, ChangedBy = "staff:ana" })]);
        PixCodeAnswer code = PaymentFiles.PixCodeOf(bank.Session, One);
        Assert.Contains("staff:ana", code.Warning, StringComparison.Ordinal);
        Assert.Equal(code with { IsRepeated = true }, PaymentFiles.PixCodeOf(bank.Session, One));
        Assert.Equal("IN_PIX_CODE", Assert.Single(bank.Pay().LeftOut).Payment.Hold);

        Assert.NotNull(bank.Pay(period: 2).File);
        Assert.Throws<ControlProblemException>(() => PaymentFiles.PixCodeOf(bank.Session, Two));
    }
}
