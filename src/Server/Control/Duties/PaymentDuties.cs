using System.Globalization;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Node.Control.Duties;

/// <summary>Decides what an open payment needs from its debtor, its creditor or a judge.</summary>
internal sealed class PaymentDuties(LedgerState state, OpenPayment open)
{
    private const string PayPage = "finance/pay";
    private const string ListPage = "finance/payments";

    private Payment Payment => open.Payment;

    private PaymentId Id => new(open.Period, Payment.Number);

    private string Name => $"payment {Payment.Number} of period {open.Period}";

    private bool IsReported => Payment.State is PaymentState.Reported or PaymentState.Contested;

    private PaymentContest? Contest => state.Of(Tables.PaymentContests).GetValueOrDefault(Id);

    private Timestamp? VoteEnd => Deadlines.Find(state, DeadlineKind.PaymentContest, $"{Id}");

    private Timestamp? WindowEnd => Deadlines.Find(
        state, DeadlineKind.PeriodPayments, open.Period.ToString(CultureInfo.InvariantCulture));

    public static IEnumerable<HealthFinding> List(
        LedgerState state, CompanyId self, OpenPayment open, Timestamp now)
    {
        PaymentDuties duties = new(state, open);
        HealthFinding?[] found =
        [
            duties.DescribeDue(self, now), duties.DescribeOverdue(self, now),
            duties.DescribeReport(self), duties.DescribeVote(self),
        ];
        return found.OfType<HealthFinding>();
    }

    private static string By(Timestamp? deadline) =>
        deadline is { } until ? $" by {Display.Time(until)}" : "";

    /// <summary>A cover's time starts when it is instructed, which only the ledger's timer shows.
    /// </summary>
    private Timestamp FindDue() =>
        Payment.State is PaymentState.Instructed or PaymentState.Reported
            ? WindowEnd ?? open.Due
            : open.Due;

    private bool IsLate(Timestamp now) => Payment.State == PaymentState.Overdue || FindDue() < now;

    private HealthFinding? DescribeDue(CompanyId self, Timestamp now)
    {
        if (Payment.From != self || IsReported || IsLate(now))
        {
            return null;
        }

        Timestamp due = FindDue();
        string action = due.Since(now) <= HealthLimits.PaymentReminder ? "paySoon" : "pay";
        string cause = Payment.Kind == PaymentKind.Cover
            ? " It covers a payment that another company did not make."
            : "";
        string risk = WindowEnd is null
            ? ""
            : " Otherwise your drivers cannot charge at other companies.";
        return new(
            HealthCodes.PaymentDue, $"{Id}",
            $"You owe {Payment.To} {Payment.Amount} ({Name}).{cause} Pay it unless you have "
            + "sent it to your bank already. Mark it as paid or import the bank statement"
            + $"{By(due)}.{risk}")
        {
            Duty = new(action, PayPage, Payment.To, Payment.Amount, due),
        };
    }

    private HealthFinding? DescribeOverdue(CompanyId self, Timestamp now)
    {
        bool isOwn = Payment.From == self;
        if ((!isOwn && Payment.To != self) || !IsLate(now))
        {
            return null;
        }

        (string action, string page, string advice) = (isOwn, IsReported) switch
        {
            (true, false) => ("payLate", PayPage, "Pay it, or mark it as paid if you have."),
            (true, true) => ("askToConfirm", ListPage, $"Ask {Payment.To} to confirm it."),
            (false, false) => ("remind", ListPage, $"Contact {Payment.From}."),
            (false, true) => ("confirm", ListPage, "Confirm it if the money has arrived."),
        };
        Timestamp due = FindDue();
        return new(
            HealthCodes.PaymentOverdue,
            $"{open.Period}/{Payment.Number}",
            $"Payment {Payment.Number} of period {open.Period}, {Payment.Amount} from "
            + $"{Payment.From} to {Payment.To}, "
            + (due < now ? $"was due on {Display.Time(due)}" : "is overdue") + $". {advice}")
        {
            Duty = new(
                action, page, isOwn ? Payment.To : Payment.From, Payment.Amount,
                due < now ? due : null),
        };
    }

    private HealthFinding? DescribeReport(CompanyId self)
    {
        bool isNew =
            (IsReported && Contest?.Denial is null) || Contest?.ReportedAgainAt is not null;
        if (Payment.To != self || !isNew)
        {
            return null;
        }

        Timestamp? deadline = Payment.State == PaymentState.Reported ? WindowEnd : VoteEnd;
        return new(
            HealthCodes.PaymentUnconfirmed, $"{Id}",
            $"{Payment.From} reported {Name}, {Payment.Amount}. Check your bank account, and "
            + $"confirm or deny it{By(deadline)}.")
        {
            Duty = new("confirm", ListPage, Payment.From, Payment.Amount, deadline),
        };
    }

    private HealthFinding? DescribeVote(CompanyId self)
    {
        if (Payment.From == self || Payment.To == self || !state.Members.ContainsKey(self))
        {
            return null;
        }

        bool isJudged =
            Payment.State == PaymentState.Contested || Contest?.ReportedAgainAt is not null;
        if (!isJudged || Contest?.Votes.Any(each => each.Company == self) == true)
        {
            return null;
        }

        return new(
            HealthCodes.VoteWaiting, $"{Id}",
            $"{Payment.From} reported {Name}, but {Payment.To} has not confirmed it. Vote on "
            + $"whether it was paid{By(VoteEnd)}.")
        {
            Duty = new("judgePayment", ListPage, Payment.From, Payment.Amount, VoteEnd),
        };
    }
}
