using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Simulation.Cluster;

/// <summary>Disputes: what the home company, the owner and the others say.</summary>
internal static class DisputeDuties
{
    private static readonly Digest s_shown = Digest.Of("what they show each other"u8);

    public static IEnumerable<Duty> Of(HandlerView view, MoneyPlan money) => view.State.Cdrs.Values
        .Select(view.State.Standing)
        .Select(cdr => view.State.Of(Tables.Disputes).TryGetValue(cdr.Session, out Dispute? known)
            ? Answer(view, money, known)
            : cdr.Home == view.Self && Disputes(money, cdr) && IsInTime(view, cdr)
            ? new Duty($"dispute {cdr.Session}", new DisputeCdr(
                cdr.Session, DisputeReason.LessEnergy, s_shown, Admitted(cdr)))
            : null)
        .OfType<Duty>();

    /// <summary>Whether the home company would rather dispute than accept it.</summary>
    public static bool Disputes(MoneyPlan money, Cdr cdr) =>
        cdr.Total.Amount > 0 && cdr.Home != cdr.Owner && money.Disputing switch
        {
            Disputing.All => cdr.State is CdrState.Issued or CdrState.Acknowledged,
            Disputing.AllNetted => cdr.State == CdrState.Settled,
            _ => false,
        };

    private static bool IsInTime(HandlerView view, Cdr cdr) => cdr.SettledIn is not { } period
        || view.Now.UnixMs
            < view.State.Periods[period].Until!.Value.UnixMs + LedgerLimits.EndedStaysMs;

    /// <summary>Nothing of the odd legs, half of the others.</summary>
    private static Money Admitted(Cdr cdr) =>
        cdr.Total with { Amount = cdr.Session.Leg.Number % 2 == 1 ? 0 : cdr.Total.Amount / 2 };

    private static Duty? Answer(HandlerView view, MoneyPlan money, Dispute dispute)
    {
        ChargeId id = dispute.Session;
        return dispute.State switch
        {
            DisputeState.AwaitsOwner when dispute.Creditor == view.Self => money.Answer switch
            {
                DisputeAnswer.Credit => new Duty($"credit {id}", new CreditCdr(id)),
                DisputeAnswer.Uphold => new Duty($"uphold {id}", new UpholdCdr(id, s_shown)),
                _ => null,
            },
            DisputeState.AwaitsVotes when dispute.Debtor == view.Self =>
                (money.Voting + id.Leg.Number) % 4 == 0
                    ? new Duty($"withdraw {id}", new WithdrawDispute(id))
                    : null,
            DisputeState.AwaitsVotes when dispute.Creditor != view.Self
                && !dispute.Votes.Any(vote => vote.Company == view.Self) => Vote(view, money, id),
            _ => null,
        };
    }

    private static Duty? Vote(HandlerView view, MoneyPlan money, ChargeId id)
    {
        int side = (money.Voting + ClusterCompanies.NumberOf(view.Self)) % 3;
        return side == 2 ? null : new Duty($"vote {id}", new VoteDispute(id, side == 0));
    }
}

/// <summary>Payments of every period, in time or not, with the right reference or not.</summary>
internal static class PaymentDuties
{
    private static readonly Digest s_wrong = Digest.Of("another reference"u8);

    public static IEnumerable<Duty> Of(HandlerView view) =>
        view.State.Periods.Values.Where(period => period.State == PeriodState.Closed)
            .SelectMany(period => period.Payments.SelectMany(
                payment => Of(view, period.Number, payment)));

    /// <summary>Whether nothing will happen to it any more.</summary>
    public static bool IsOver(Payment payment, CompanyId? bankrupt) =>
        !payment.IsOpen
        || (payment.From == bankrupt
            && payment.State is not (PaymentState.Instructed or PaymentState.Reported));

    private static IEnumerable<Duty> Of(HandlerView view, int period, Payment payment)
    {
        string name = $"{period}-{payment.Number}";
        bool contradicts = view.Plan.Money?.Contradicts == true;
        bool isLate = view.Plan.Money?.IsLate == true;
        if (payment.From == view.Self && view.Self != view.Bankrupt
            && (payment.State == PaymentState.Overdue
                || (payment.State == PaymentState.Instructed
                    && (!isLate || payment.Number % 2 == 0))))
        {
            yield return new Duty(
                $"pay {name}",
                new ReportPayment(period, payment.Number, Digest.Of([(byte)payment.Number])));
            if (contradicts)
            {
                yield return new Duty(
                    $"pay {name} again", new ReportPayment(period, payment.Number, s_wrong));
            }
        }
        else if (payment.To == view.Self
            && (payment.State == PaymentState.Contested
                || (payment.State == PaymentState.Reported && !isLate)))
        {
            if (contradicts)
            {
                yield return new Duty(
                    $"confirm {name} with another hash",
                    new ConfirmPayment(period, payment.Number, Digest.Zero));
            }

            yield return new Duty(
                $"confirm {name}",
                new ConfirmPayment(period, payment.Number, payment.ReferenceHash!.Value));
        }
    }
}
