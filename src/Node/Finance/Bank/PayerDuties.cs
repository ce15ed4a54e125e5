using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Statements;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Bank;

/// <summary>
/// Reports the adjustments to pay, and the payments that wait for their payee. A health check must
/// not read the disk, so a worker looks up in the journal which ones are released or ordered.
/// </summary>
internal sealed class PayerDuties(
    BankService bank, AdjustmentAccounts adjustments, LedgerClient ledger)
{
    private const string Page = "finance/pay";

    private readonly Wakeup _wakeup = new();
    private volatile Owed[] _owed = [];
    private volatile Dictionary<Owed, PaymentHold?> _holds = [];

    public Worker CreateWorker() => new("held payments", ReadJournalAsync)
    {
        Wakeup = _wakeup,
        Retry = new Backoff(AgreementLimits.RetryMin, AgreementLimits.RetryMax),
    };

    public IEnumerable<HealthFinding> Check()
    {
        Timestamp now = ledger.Now();
        Owed[] owed = ListOwed(ledger.State, now);
        if (!owed.SequenceEqual(_owed))
        {
            _owed = owed;
            _wakeup.Set();
        }

        // Each waits for the worker, because releasing an ordered payment would pay it twice.
        Dictionary<Owed, PaymentHold?> holds = _holds;
        return
        [
            .. owed.Where(holds.ContainsKey)
                .Select(each => Describe(each, holds.GetValueOrDefault(each), now))
                .OfType<HealthFinding>(),
        ];
    }

    internal async Task<Due> ReadJournalAsync(CancellationToken stop)
    {
        Task saved = bank.Saved;
        Owed[] owed = _owed;
        _holds = owed.Length == 0 ? [] : await bank.RunAsync(
            session =>
            {
                var found = session.Match().Payments.ToLookup(
                    x => x.Own.Reference,
                    x => x.Hold == PaymentHold.Restored ? x.Own.PayeeHold ?? x.Hold : x.Hold);
                return Task.FromResult(owed.Distinct().ToDictionary(
                    each => each, each => found[each.Reference].FirstOrDefault(each.Hold)));
            },
            saves: false,
            stop);
        return Due.When(saved);
    }

    private static HealthFinding? Describe(Owed owed, PaymentHold? hold, Timestamp now)
    {
        string due = Display.Time(owed.Deadline);
        string release = $"'tomada company bank release {owed.Reference}'";
        return (owed.Reference.IsRebate, hold) switch
        {
            (false, PaymentHold.PayeeLate) => Create(
                HealthCodes.PaymentOverdue, $"{owed.Reference}/held", "releasePayment",
                $"is left out of payment files, because {owed.Payee} is late with a payment to "
                + $"you. Yours is still due on {due}, and your drivers can be rejected after that. "
                + $"To pay it, run {release}."),
            (false, _) => null,

            // The partner still has time to pay for the charges.
            (_, PaymentHold.NotReceived) when now <= owed.Deadline => null,
            (_, PaymentHold.PayeeLate or PaymentHold.NotReceived) => Create(
                HealthCodes.RebateOpen, $"{owed.Reference}", "reviewAdjustment",
                $"is left out of payment files, because money from {owed.Payee} is missing. Agree "
                + $"on a set-off and record the lower amount, or run {release}."),
            _ => Create(
                HealthCodes.RebateOpen, $"{owed.Reference}", "payAdjustment",
                $"{(now > owed.Deadline ? "was" : "is")} due on {due}. Pay it unless you have sent "
                + "it to your bank already, and mark it as paid."),
        };

        HealthFinding Create(string code, string subject, string action, string text) =>
            new(code, subject, $"{owed.Name}, {owed.Amount}, {text}")
            {
                Duty = new(action, Page, owed.Payee, owed.Amount, owed.Deadline),
            };
    }

    private Owed[] ListOwed(LedgerState state, Timestamp now)
    {
        List<OwnAdjustment> all = adjustments.List();
        PayeeHolds holds = new(ledger.Self, state, now, all, state.Periods.GetValueOrDefault);
        return
        [
            .. from each in MoneyForecast.Open(state)
               let payment = each.Payment
               where payment.From == ledger.Self
               where payment.State is PaymentState.Instructed or PaymentState.Overdue
               let reference = PaymentReference.Of($"{state.Network}", each.Period, payment.Number)
               let hold = holds.Find(reference, payment.To, payment.Amount.Currency)
               where hold is not null
               select new Owed(
                   reference, $"Payment {reference}", payment.To, payment.Amount, each.Due, hold),
            .. from each in all
               let debt = each.Debt
               where debt.Payer == ledger.Self && debt.State == AdjustmentState.Due
               select new Owed(
                   each.Reference, each.Name, debt.Payee, debt.Owed, debt.Due,
                   holds.Find(each.Reference, debt.Payee, debt.Total.Currency)),
        ];
    }

    /// <summary>A payment, with the hold that follows from the ledger's state alone.</summary>
    private sealed record Owed(
        PaymentReference Reference, string Name, CompanyId Payee, Money Amount, Timestamp Deadline,
        PaymentHold? Hold);
}
