using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>Credit limits, disputes and late payments among five members.</summary>
internal static class DisputeStory
{
    private static readonly Digest s_reference = Digest.Of("reference of the bank"u8);
    private static readonly TimeSpan s_deadline = TimeSpan.FromDays(3);

    public static Chain Tell()
    {
        Chain chain = new("golden disputes", isSimulated: false, Start, A, B, C, D, E);
        StationStory.Publish(chain);
        LimitCredit(chain);
        DisputeByVote(chain);
        DisputeOtherwise(chain);
        DisputeAfterNetting(chain);
        MembershipStory.Change(chain, chain.State.Rules with
        {
            PeriodMs = 86_400_000,
            PaymentMs = (long)s_deadline.TotalMilliseconds,
        });
        DenyPayments(chain);
        ReturnLoss(chain);
        VoteAgain(chain);
        return chain;
    }

    private static void LimitCredit(Chain chain)
    {
        chain.No(B, new SetCreditLimit(B, Currency.Brl, 1), ReasonCode.DebtorIsCreditor);
        chain.No(B, new SetCreditLimit(Stranger, Currency.Brl, 1), ReasonCode.NotMember);
        chain.Ok(B, new SetCreditLimit(A, Currency.Brl, 10_000));
        string[] currencies =
            "USD GBP CHF JPY CAD AUD NZD SEK NOK DKK PLN CZK HUF MXN ARS CLP".Split(' ');
        for (int i = 1; i < LedgerLimits.LimitCurrenciesMax; i++)
        {
            chain.Ok(B, new SetCreditLimit(A, Currency.Parse(currencies[i - 1]), i));
        }

        chain.Seal();
        TripId trip = TripStory.Confirm(chain, A, Trip(Leg(chain, Evse(B), Later(chain))));
        chain.No(B, new SetCreditLimit(A, Currency.Eur, 1), ReasonCode.LimitCurrenciesExceeded);
        chain.No(A, Trip(Leg(chain, Evse(B), Later(chain, 2))), ReasonCode.CreditorLimitExceeded);
        chain.Seal();
        chain.Ok(B, new SetCreditLimit(A, Currency.Brl, null));
        chain.Ok(A, new CancelTrip(trip));
        chain.Seal();
    }

    private static void DisputeByVote(Chain chain)
    {
        SessionId own = Charge(chain, B, B);
        SessionId session = Charge(chain, A, B);
        chain.No(B, Dispute(own), ReasonCode.NothingToDispute);
        chain.No(A, Dispute(session, 1_000_000), ReasonCode.AdmittedOutOfRange);
        chain.No(D, Dispute(session), ReasonCode.CdrOfOther);
        chain.No(A, new WithdrawDispute(session), ReasonCode.NoDispute);
        chain.Seal();
        chain.Apply(A, Dispute(session, 500));
        chain.No(A, Dispute(session, 400), ReasonCode.AdmittedBefore);
        chain.No(A, new CreditCdr(session), ReasonCode.DisputeOfOther);
        chain.No(C, new VoteDispute(session, true), ReasonCode.DisputeInOtherState);
        chain.Seal();
        chain.Apply(A, Dispute(session, 600));
        chain.Apply(B, new UpholdCdr(session, Nothing));
        chain.No(A, new VoteDispute(session, false), ReasonCode.PartyToDispute);
        chain.Ok(C, new VoteDispute(session, true));
        chain.Ok(D, new VoteDispute(session, false));
        chain.Seal();
        chain.Apply(E, new VoteDispute(session, false));
        chain.No(A, new WithdrawDispute(session), ReasonCode.DisputeHasEnded);
        chain.Seal();
    }

    /// <summary>Disputes end by withdrawal, credit, majority and both timeouts.</summary>
    private static void DisputeOtherwise(Chain chain)
    {
        SessionId[] sessions = [.. Enumerable.Range(0, 5).Select(_ => Charge(chain, A, B))];
        Plug broken = new(
            chain, TripStory.Confirm(chain, A, Trip(Leg(chain, Evse(D), Later(chain)))));
        chain.Apply(D, broken.Break(BreakReason.Occupied, chain.Next, true));
        chain.Ok(D, Dispute(broken.Leg) with { Reason = DisputeReason.OtherSide });
        foreach ((int i, SessionId session) in sessions.Index())
        {
            chain.Ok(A, Dispute(session) with { Reason = (DisputeReason)(i + 1) });
        }

        chain.Seal();
        chain.Ok(A, new WithdrawDispute(sessions[0]));
        chain.Ok(B, new CreditCdr(sessions[1]));
        chain.Ok(B, new UpholdCdr(sessions[2], Nothing));
        chain.Ok(B, new UpholdCdr(sessions[3], Nothing));
        chain.Seal();
        chain.Ok(C, new VoteDispute(sessions[2], true));
        chain.Ok(D, new VoteDispute(sessions[2], true));
        chain.Seal();
        chain.Skip(s_deadline);
        chain.Seal();
    }

    private static void DisputeAfterNetting(Chain chain)
    {
        SessionId corrected = Charge(chain, A, B);

        // The second leg keeps this trip in the state after the time for disputes has ended.
        SessionId late = ChargingStory.Accepted(
            chain, A, Leg(chain, Evse(B), Later(chain)), Leg(chain, Evse(D), Later(chain, 240)));
        int period = Close(chain);
        chain.Apply(A, Dispute(corrected, 1_000));
        chain.Apply(B, new CreditCdr(corrected));
        chain.Skip(TimeSpan.FromDays(8));
        chain.No(A, Dispute(late), ReasonCode.DisputedTooLate);
        chain.Seal();
        Pay(chain, period);
        Pay(chain, Close(chain));
    }

    /// <summary>The other members find that a denied payment was made, twice.</summary>
    private static void DenyPayments(Chain chain)
    {
        int period = Owe(chain, A, B);
        chain.Apply(A, new ReportPayment(period, 1, s_reference));
        chain.No(A, new DenyPayment(period, 1, Nothing), ReasonCode.PaymentOfOther);
        chain.No(C, new VotePayment(period, 1, true), ReasonCode.PaymentInOtherState);
        chain.Seal();
        chain.Apply(B, new DenyPayment(period, 1, Nothing));
        chain.No(B, new DenyPayment(period, 1, Nothing), ReasonCode.PaymentInOtherState);
        chain.No(A, new VotePayment(period, 1, true), ReasonCode.PartyToDispute);
        chain.Ok(C, new VotePayment(period, 1, true));
        chain.Ok(D, new VotePayment(period, 1, true));
        chain.Seal();

        // This time the payee neither confirms nor denies.
        period = Owe(chain, A, B);
        chain.Apply(A, new ReportPayment(period, 1, s_reference));
        chain.Skip(s_deadline);
        chain.Ok(C, new VotePayment(period, 1, true));
        chain.Ok(D, new VotePayment(period, 1, true));
        chain.Seal();
        chain.Skip(s_deadline);
        chain.Seal();
        chain.Expect(chain.State.Periods[period].State == PeriodState.Final, "it counts as paid");
    }

    /// <summary>Netting makes D pay A instead of E. D does not, so the loss returns to E.</summary>
    private static void ReturnLoss(Chain chain)
    {
        StartOfDay(chain);
        Charge(chain, D, E);
        Charge(chain, E, A);
        int period = EndBySchedule(chain);
        chain.Skip(s_deadline);
        chain.No(D, Trip(Leg(chain, Evse(B), Later(chain))), ReasonCode.PaymentsLate);
        chain.Seal();
        chain.Skip(s_deadline);
        chain.Seal();
        chain.Expect(chain.State.Periods[period].Payments.Length == 3, "the loss has returned");
        Pay(chain, period);
    }

    /// <summary>The judges vote again on a payment that they found unpaid.</summary>
    private static void VoteAgain(Chain chain)
    {
        int period = Owe(chain, A, B);
        chain.Apply(A, new ReportPayment(period, 1, s_reference));
        chain.Apply(B, new DenyPayment(period, 1, Nothing));
        chain.Apply(C, new VotePayment(period, 1, true));
        chain.Skip(s_deadline);
        chain.Seal();
        chain.Apply(A, new ReportPayment(period, 1, Nothing));
        chain.Ok(C, new VotePayment(period, 1, true));
        chain.Ok(D, new VotePayment(period, 1, true));
        chain.Seal();
        MembershipStory.Remove(chain, B);
        chain.Skip(TimeSpan.FromDays(400));
        StationStory.Offer(chain, [C]);
        chain.Seal();
        TripStory.Confirm(chain, A, Trip(Leg(chain, Evse(C), Later(chain))));
    }

    private static DisputeCdr Dispute(ChargeId charge, long admitted = 0) =>
        new(charge, DisputeReason.LessEnergy, Nothing, Brl(admitted));

    private static SessionId Charge(Chain chain, CompanyId home, CompanyId owner) =>
        ChargingStory.Accepted(chain, home, Leg(chain, Evse(owner), Later(chain)));

    /// <summary>Returns a period, closed by the schedule, that has one payment.</summary>
    private static int Owe(Chain chain, CompanyId debtor, CompanyId creditor)
    {
        StartOfDay(chain);
        Charge(chain, debtor, creditor);
        return EndBySchedule(chain);
    }

    private static void StartOfDay(Chain chain)
    {
        const long DayMs = 86_400_000;
        chain.At(new Timestamp(((chain.Next.UnixMs / DayMs) + 1) * DayMs));
        StationStory.Offer(chain, chain.State.Members.Keys);
        chain.Seal();
    }

    private static int EndBySchedule(Chain chain)
    {
        int period = chain.State.Periods.Keys.Last();
        StartOfDay(chain);
        return period;
    }

    private static int Close(Chain chain)
    {
        int period = chain.State.Periods.Keys.Last();
        chain.Apply(C, new ClosePeriod(period));
        return period;
    }

    private static void Pay(Chain chain, int period)
    {
        foreach (Payment each in chain.State.Periods[period].Payments.Where(each => each.IsOpen))
        {
            chain.Apply(each.From, new ReportPayment(period, each.Number, s_reference));
            chain.Apply(each.To, new ConfirmPayment(period, each.Number, s_reference));
        }
    }
}
