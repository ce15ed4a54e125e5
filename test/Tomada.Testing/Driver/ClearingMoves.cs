using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Moves for CDRs, disputes, settlement periods and payments.</summary>
internal static class ClearingMoves
{
    public static void Acknowledge(Turn turn)
    {
        foreach (Cdr cdr in PickCdr(turn, CdrState.Issued))
        {
            turn.Send(cdr.Home, new AcknowledgeCdr(cdr.Session));
        }
    }

    public static void Approve(Turn turn)
    {
        foreach (Cdr cdr in PickCdr(turn, CdrState.Acknowledged))
        {
            turn.Send(cdr.Home, new AcceptCdr(cdr.Session));
        }
    }

    public static void OpenDispute(Turn turn)
    {
        foreach ((ChargeId id, Claim claim) in PickCharge(turn))
        {
            long total = claim.Amount.Amount;
            long admitted = turn.Or(turn.Dice.Of(0, 1, total / 2, total - 1), total, -1);
            turn.Send(claim.Debtor, new DisputeCdr(
                id,
                turn.Dice.Any<DisputeReason>(),
                turn.Dice.Digest(),
                new Money(admitted, turn.Or(claim.Amount.Currency, Currency.Eur))));
        }
    }

    public static void DropDispute(Turn turn)
    {
        foreach (Dispute dispute in PickDispute(turn, each => each.IsOpen))
        {
            turn.Send(dispute.Debtor, new WithdrawDispute(dispute.Session));
        }
    }

    public static void Credit(Turn turn)
    {
        foreach (Dispute dispute in PickDispute(turn, each => each.IsOpen))
        {
            turn.Send(dispute.Creditor, new CreditCdr(dispute.Session));
        }
    }

    /// <summary>Lowers a charge, whether or not it is disputed, netted or lowered before.
    /// </summary>
    public static void Lower(Turn turn)
    {
        foreach ((ChargeId id, Claim claim) in PickCharge(turn)
            .Where(_ => StationMoves.Allows(turn, edition => edition.CorrectsCharges)))
        {
            Money now = turn.State.Of(Tables.Disputes).GetValueOrDefault(id) is
            { State: DisputeState.Credited } or { IsOpen: true } && !turn.Dice.OneIn(8)
                ? turn.State.Of(Tables.Disputes)[id].Admitted
                : claim.Amount;
            long owed = turn.Or(
                turn.Dice.Mostly(now.Amount * 3 / 4, 0, 1, now.Amount - 1), now.Amount, -1);
            turn.Send(claim.Creditor, new CreditCdr(
                id,
                turn.Dice.OneIn(8) ? null : new Money(owed, turn.Or(now.Currency, Currency.Eur))));
        }
    }

    public static void Uphold(Turn turn)
    {
        foreach (Dispute dispute in PickDispute(turn, x => x.State == DisputeState.AwaitsOwner))
        {
            turn.Send(dispute.Creditor, new UpholdCdr(dispute.Session, turn.Dice.Digest()));
        }
    }

    public static void JudgeDispute(Turn turn)
    {
        foreach (Dispute dispute in PickDispute(turn, x => x.State == DisputeState.AwaitsVotes))
        {
            Judge(
                turn, dispute.Debtor, dispute.Creditor,
                upholds => new VoteDispute(dispute.Session, upholds));
        }
    }

    public static void Close(Turn turn)
    {
        int open = turn.State.OpenPeriodNumber;
        if (turn.State.Rules.PeriodMs is { } length && !turn.Dice.OneIn(4))
        {
            turn.AdvanceTo(turn.State.Periods[open].From.UnixMs + length + turn.Dice.Of(-1, 0, 0));
        }

        if (turn.State.Rules.PeriodTimeZone is { } zone && !turn.Dice.OneIn(4))
        {
            Timestamp end = CalendarMonths.NextStart(turn.State.Edition, zone, turn.State.Time);
            turn.AdvanceTo(end.UnixMs + turn.Dice.Of(-1, 0, 0));
        }

        turn.Send(turn.AnyMember, new ClosePeriod(turn.Or(open, 1, open + 1)));
    }

    public static void Pay(Turn turn) => Report(
        turn, PickPayment(turn, PaymentState.Instructed, PaymentState.Overdue));

    public static void PayAll(Turn turn) => Report(
        turn, Payments(turn, PaymentState.Instructed, PaymentState.Overdue));

    public static void Confirm(Turn turn) => Confirm(
        turn, PickPayment(turn, PaymentState.Reported, PaymentState.Contested));

    public static void ConfirmAll(Turn turn) => Confirm(
        turn, Payments(turn, PaymentState.Reported, PaymentState.Contested, PaymentState.Overdue));

    public static void ConfirmEarly(Turn turn) => Confirm(
        turn, PickPayment(turn, PaymentState.Instructed, PaymentState.Overdue));

    public static void Unreport(Turn turn)
    {
        foreach ((int period, Payment payment) in PickPayment(
            turn, PaymentState.Reported, PaymentState.Contested, PaymentState.Overdue))
        {
            turn.Send(payment.From, new WithdrawPaymentReport(period, payment.Number));
        }
    }

    public static void Deny(Turn turn)
    {
        foreach ((int period, Payment payment) in
            PickPayment(turn, PaymentState.Reported, PaymentState.Contested))
        {
            turn.Send(payment.To, new DenyPayment(period, payment.Number, turn.Dice.Digest()));
        }
    }

    public static void JudgePayment(Turn turn)
    {
        foreach ((int period, Payment payment) in
            PickPayment(turn, PaymentState.Contested, PaymentState.Overdue))
        {
            Judge(
                turn, payment.From, payment.To,
                isPaid => new VotePayment(period, payment.Number, isPaid));
        }
    }

    public static void WriteOff(Turn turn)
    {
        foreach ((int period, Payment payment) in PickPayment(
            turn, PaymentState.Overdue, PaymentState.Contested, PaymentState.Instructed))
        {
            turn.SendByMost(
                turn.State.Members.Keys,
                new VoteWriteOff(period, payment.Number, !turn.Dice.OneIn(8)));
        }
    }

    /// <summary>Writes off what a suspended creditor cannot confirm.</summary>
    public static void WriteOffAll(Turn turn) => turn.Sent.AddRange(
        from period in turn.State.Periods.Values
        from payment in period.Payments
        where payment.IsOpen
            && turn.State.Parties.GetValueOrDefault(payment.To)?.Status == PartyStatus.Suspended
        from voter in turn.State.Members.Keys
        select (voter, (Body)new VoteWriteOff(period.Number, payment.Number, true)));

    public static void LimitCredit(Turn turn)
    {
        CompanyId debtor = turn.Or(turn.AnyMember, History.Companies[^1]);
        long? limit = turn.Dice.Of<long?>(null, 0, 5_000, 20_000, LedgerLimits.CreditorLimitMax);
        turn.Send(turn.Company, new SetCreditLimit(debtor, RandomTariffs.AnyCurrency(turn), limit));
    }

    /// <summary>Lets most uninvolved members vote, most of them the same way.</summary>
    private static void Judge(Turn turn, CompanyId one, CompanyId other, Func<bool, Body> vote)
    {
        bool verdict = turn.Dice.OneIn(2);
        foreach (CompanyId judge in turn.State.Members.Keys.Except([one, other]))
        {
            if (!turn.Dice.OneIn(3))
            {
                turn.Send(judge, vote(turn.Dice.Mostly(verdict, !verdict)));
            }
        }
    }

    private static void Report(Turn turn, IEnumerable<(int, Payment)> payments)
    {
        foreach ((int period, Payment payment) in payments)
        {
            int number = turn.Or(payment.Number, payment.Number + 1);
            turn.Send(payment.From, new ReportPayment(period, number, turn.Dice.Digest()));
        }
    }

    private static void Confirm(Turn turn, IEnumerable<(int, Payment)> payments)
    {
        foreach ((int period, Payment payment) in payments)
        {
            Digest reference = turn.Or(payment.ReferenceHash, null, Digest.Zero) ?? Digest.Zero;
            turn.Send(payment.To, new ConfirmPayment(period, payment.Number, reference));
        }
    }

    /// <summary>Picks the newest CDR or the penalty of a leg.</summary>
    private static IEnumerable<(ChargeId Id, Claim Claim)> PickCharge(Turn turn) => turn.PickOfTrip(
        turn.State.Cdrs.Values.Reverse()
            .Select(cdr => ((ChargeId)cdr.Session, new Claim(cdr.Home, cdr.Owner, cdr.Total)))
            .Concat(turn.State.Of(Tables.BrokenLegs).Values
                .Select(broken => (Id: (ChargeId)broken.Leg, broken.Claim))),
        each => each.Item1.Leg,
        each => each.Item2.Debtor != each.Item2.Creditor);

    private static IEnumerable<Cdr> PickCdr(Turn turn, CdrState state) => turn.PickOfTrip(
        turn.State.Cdrs.Values, each => each.Session.Leg, each => each.State == state);

    private static IEnumerable<Dispute> PickDispute(Turn turn, Func<Dispute, bool> fits) =>
        turn.PickOfTrip(turn.State.Of(Tables.Disputes).Values, each => each.Session.Leg, fits);

    private static IEnumerable<(int, Payment)> PickPayment(
        Turn turn, params PaymentState[] states) =>
        turn.Pick(Payments(turn, states), each => (each.Payment.From, each.Payment.To));

    private static IEnumerable<(int Period, Payment Payment)> Payments(
        Turn turn, params PaymentState[] states) =>
        from period in turn.State.Periods.Values
        from payment in period.Payments
        where states.Contains(payment.State) || turn.Errs()
        select (period.Number, payment);
}
