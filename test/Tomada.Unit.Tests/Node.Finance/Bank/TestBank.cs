using System.Text;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Bank;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Finance.Tests.Bank;

/// <summary>
/// A real journal with a made-up ledger. In each of the periods 1 to 3, de-aaa owes de-bbb 100.00
/// EUR.
/// </summary>
internal sealed class TestBank : IDisposable
{
    public const string One = "TOMADA-0123abcd-1-1";
    public const string Two = "TOMADA-0123abcd-2-1";
    public const string PartnerAccount = "DE09000000000000000001";

    private static readonly CompanyId s_payer = CompanyId.Parse("de-aaa");
    private static readonly CompanyId s_payee = CompanyId.Parse("de-bbb");
    private static readonly Timestamp s_closed = Timestamp.Parse("2026-12-01T12:00:00.000Z");

    private readonly Unpacked _folder = new();
    private readonly Dictionary<int, Payment> _payments;
    private readonly CompanyId _self;
    private BankJournal _journal;
    private Payment? _loss;
    private int _files;

    public TestBank(bool isPayer = false, string currency = "EUR")
    {
        _self = isPayer ? s_payer : s_payee;
        _journal = new BankJournal(_folder.Path);
        _payments = Enumerable.Range(1, 3).ToDictionary(each => each, _ => new Payment(
            1, s_payer, s_payee, new Money(10_000, Currency.Parse(currency)),
            PaymentState.Instructed, null));
        Accounts = PaymentAccounts.Parse(Encoding.UTF8.GetBytes($$"""
            {"accounts": [
              {"company": "{{_self}}", "name": "Own GmbH", "iban": "{{Booking.Account}}"},
              {"company": "{{(isPayer ? s_payee : s_payer)}}", "name": "Baobá Recarga",
               "iban": "{{PartnerAccount}}", "pixKey": "pix@example.com", "town": "Bonn"}]}
            """));
    }

    public PaymentAccounts Accounts { get; set; }

    public long? RestoredAtMs { get; set; }

    public PaymentHold? PayeeHold { get; set; }

    public SettledByHand ByHand { get; set; }

    public bool IsOutside { get; set; }

    public long SetOff { get; set; }

    public string Folder => _folder.Path;

    public BankSession Session => new(
        _journal,
        new BankLedger(
            "0123abcd", _self, s_closed, _payments.Keys.Select(each => PeriodOf(each)!),
            PeriodOf)
        {
            Complete = (own, _) => own with
            {
                Loss = new(RestoredAtMs),
                PayeeHold = PayeeHold,
                ByHand = ByHand,
                IsOutside = IsOutside,
                SetOff = SetOff,
            },
        },
        Accounts);

    public BankReviewAnswer Review => Session.Review();

    /// <summary>Returns the result of a payment, open or closed.</summary>
    public BankPaymentAnswer this[string reference] => Session.Describe(
        Session.Match().Payments.Single(each => $"{each.Own.Reference}" == reference));

    public void Set(int period, PaymentState state, bool isReported = true) =>
        _payments[period] = _payments[period] with
        {
            State = state,
            ReferenceHash = isReported ? Digest.Of("any text"u8) : null,
        };

    public void Set(int period, PaymentKind kind) =>
        _payments[period] = _payments[period] with { Kind = kind };

    public void Lower(int period, long amount) => _payments[period] =
        _payments[period] with { Amount = _payments[period].Amount with { Amount = amount } };

    /// <summary>Replaces the payment of period 1 by a share of its loss.</summary>
    public void ShareLoss()
    {
        _loss = _payments[1] with
        {
            Number = 2,
            To = CompanyId.Parse("de-ccc"),
            State = PaymentState.Overdue,
            Kind = PaymentKind.Loss,
        };
        Set(1, PaymentState.Returned, isReported: false);
    }

    public void Prune(int period) => _payments.Remove(period);

    /// <summary>Imports a camt.054 file that differs from all earlier ones.</summary>
    public BankImportFileAnswer Import(params Booking[] bookings) =>
        Import(Booking.Camt("054", bookings, $"file {++_files}"));

    public BankImportFileAnswer Import(byte[] file)
    {
        BankImportFileAnswer answer = Assert.Single(BankImport.Add(
            _journal, new MemoryStream(file), 0, "0123abcd", new DateOnly(2026, 12, 31)));
        Assert.Null(answer.Rejection);
        return answer;
    }

    public void Decide(string action, string subject, params string[] references) =>
        BankDecisions.Apply(Session, new BankDecisionRequest(action, subject, references));

    public NewPaymentFileAnswer Pay(int? period = 1, bool isDryRun = false) =>
        PaymentFiles.Create(Session, new PaymentFileRequest(period, DryRun: isDryRun));

    /// <summary>Opens the journal again. It loses what was not saved.</summary>
    public void Reopen()
    {
        _journal.Dispose();
        _journal = new BankJournal(_folder.Path);
    }

    public void Dispose()
    {
        _journal.Dispose();
        _folder.Dispose();
    }

    private Period? PeriodOf(int number) => _payments.TryGetValue(number, out Payment? payment)
        ? new Period(
            number, PeriodState.Closed, s_closed, s_closed, [],
            number == 1 && _loss is not null ? [payment, _loss] : [payment])
        : null;
}
