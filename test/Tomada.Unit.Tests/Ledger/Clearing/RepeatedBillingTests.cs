using Tomada.Ledger.Tests.AdHoc;
using Tomada.Ledger.Tests.Backends;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>
/// A CPO that pays no refund collects a session only once, and no CPO returns more than it got.
/// </summary>
public class RepeatedBillingTests
{
    private const long FullPrice = 4_000;
    private const long DayMs = 24 * 60 * 60 * 1_000;

    private static readonly int s_seeds = CheckLevel.IsLong ? 1_000 : 8;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_replacement_above_the_credited_amount_needs_the_refund_paid(bool isLeg)
    {
        Billing billing = Paid(isLeg);
        LedgerWorld world = billing.World;
        world.Apply(B, new CreditCdr(billing.Newest, Brl(1_000)));
        int refund = world.CloseOpen();

        Assert.Equal(ReasonCode.RefundUnpaid, billing.Report(1_001, replaces: true));
        Assert.Null(billing.Report(1_000, replaces: true));
        Assert.Equal(ReasonCode.RefundUnpaid, billing.Report(FullPrice, replaces: true));

        world.Apply(A, new ConfirmPayment(refund, 1, Digest.Zero));
        Assert.Null(billing.Report(FullPrice, replaces: true));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_revocation_does_not_hide_an_unpaid_credit(bool isLeg)
    {
        Billing billing = Paid(isLeg);
        int refund = billing.CreditAndRevoke();

        Assert.Equal(ReasonCode.RefundUnpaid, billing.Report(FullPrice));

        billing.World.Apply(A, new ConfirmPayment(refund, 1, Digest.Zero));
        Assert.Null(billing.Report(FullPrice));
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, ReasonCode.RefundUnpaid)]
    public void A_period_that_left_the_state_counts_as_paid_unless_it_was_written_off(
        bool isWrittenOff, ReasonCode? expected)
    {
        Billing billing = Paid(isLeg: false, Rules.Default with { PaymentMs = DayMs });
        LedgerWorld world = billing.World;
        int refund = billing.CreditAndRevoke();
        world.PassDays(1);
        if (isWrittenOff)
        {
            world.Apply(A, new VoteWriteOff(refund, 1, Approves: true));
            world.Apply(C, new VoteWriteOff(refund, 1, Approves: true));
        }
        else
        {
            world.Apply(A, new ConfirmPayment(refund, 1, Digest.Zero));
        }

        world.PassDays(8);

        Assert.False(world.State.Periods.ContainsKey(refund));
        Assert.Equal(expected, billing.Report(FullPrice));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_refund_waits_for_the_next_CDR_that_has_an_amount(bool isFreeBetween)
    {
        Billing billing = Paid(isLeg: false);
        LedgerWorld world = billing.World;
        if (isFreeBetween)
        {
            Assert.Null(billing.Report(0, replaces: true));
        }

        world.Apply(B, new RevokeCharge(billing.Newest));
        Assert.Null(billing.Report(3_000));

        Assert.Empty(world.Due(world.CloseOpen()));
        world.PassDays(3);
        Assert.Equal(["bbb>aaa 1000"], world.Due(world.CloseOpen()));
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(false, 1_000)]
    [InlineData(true, 1_000)]
    public void A_refund_waits_for_a_dispute_that_could_take_it_back(bool isLeg, long admitted)
    {
        Billing billing = Paid(isLeg);
        LedgerWorld world = billing.World;
        world.Apply(B, new RevokeCharge(billing.Newest));
        Assert.Null(billing.Report(3_000));
        Assert.Null(billing.Dispute(admitted));

        Assert.Empty(OpenPeriod.Of(world.State).Payments);
        Assert.Empty(world.Due(world.CloseOpen()));
        world.Apply(A, new WithdrawDispute(billing.Newest));
        Assert.Equal(["bbb>aaa 1000"], world.Due(world.CloseOpen()));
    }

    [Fact]
    public void A_refund_is_netted_with_the_result_of_a_dispute_that_succeeds()
    {
        Billing billing = Paid(isLeg: false);
        LedgerWorld world = billing.World;
        world.Apply(B, new RevokeCharge(billing.Newest));
        Assert.Null(billing.Report(3_000));
        Assert.Null(billing.Dispute(500));

        Assert.Empty(world.Due(world.CloseOpen()));
        world.PassDays(3);
        Assert.Equal(["bbb>aaa 3500"], world.Due(world.CloseOpen()));
    }

    [Fact]
    public void A_dispute_that_admits_more_than_the_refund_delays_nothing_else()
    {
        Billing billing = new(isLeg: false, null);
        LedgerWorld world = billing.World;
        Assert.Null(billing.Report(1_000, replaces: true));
        billing.Accept();
        Assert.Equal(["aaa>bbb 1000"], world.Due(world.CloseOpen()));
        billing.Pay();
        world.Apply(B, new RevokeCharge(billing.Newest));
        Assert.Null(billing.Report(FullPrice));
        Assert.Null(billing.Dispute(1_500));

        Assert.Equal(["aaa>bbb 500"], world.Due(world.CloseOpen()));
        world.Apply(A, new WithdrawDispute(billing.Newest));
        Assert.Equal(["aaa>bbb 2500"], world.Due(world.CloseOpen()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_lower_new_CDR_returns_no_money_that_was_never_paid(bool isFreeBetween)
    {
        Billing billing = new(isLeg: false, Rules.Default with { PaymentMs = 14 * DayMs });
        LedgerWorld world = billing.World;
        billing.Accept();
        world.CloseOpen();
        if (isFreeBetween)
        {
            Assert.Null(billing.Report(0, replaces: true));
        }

        world.Apply(B, new RevokeCharge(billing.Newest));
        Assert.Null(billing.Report(1_000));
        billing.Accept();

        Assert.Empty(world.Due(world.CloseOpen()));
        billing.Pay();
        Assert.Equal(["bbb>aaa 3000"], world.Due(world.CloseOpen()));
    }

    [Fact]
    public void No_step_of_netting_ends_between_a_refund_and_the_next_attempt()
    {
        LedgerWorld world = WithStations();
        ReportCharge[] reports = Accepted(world, 2 * ClearingLimits.NettingStepMax, Brl(10));
        world.CloseOpen();
        world.Drain();

        // The single credit comes first, so that each limit falls between the two of one session.
        world.Apply(B, new CreditCdr(reports[0].Session, Brl(9)));
        ReportCharge[] again =
            [.. reports[1..].Select(x => x with { Attempt = 2, Replaces = true })];
        world.SubmitAll(B, again);
        world.SubmitAll(B, again.Select(each => new CreditCdr(each.Session, Brl(9))));
        int period = world.CloseOpen();
        int steps = 0;
        for (; world.State.Periods[period].State == PeriodState.CutOff; steps++)
        {
            Assert.Equal(reports[1..].Select(IsNetted), again.Select(IsNetted));
            world.Append();
        }

        Assert.InRange(steps, 2, 10);
        Assert.Equal([$"bbb>aaa {reports.Length}"], world.Due(period));

        bool IsNetted(ReportCharge report) =>
            world.State.Of(Tables.Disputes)[report.Session].SettledIn == period;
    }

    [Fact]
    public void A_refund_is_not_paid_while_its_period_is_still_being_netted()
    {
        const int Count = 5 * ClearingLimits.NettingStepMax;
        LedgerWorld world = WithStations();
        ReportCharge[] reports = Accepted(world, Count, Brl(1));
        world.CloseOpen();
        world.Drain();

        // Only the last refund makes the CPO a debtor.
        world.Owes(A, B, Count - 1);
        DisputeCdr dispute = new(
            world.Owes(C, B, 10, accepts: false), DisputeReason.LessEnergy, Digest.Zero, Brl(0));
        world.Apply(C, dispute);
        world.SubmitAll(B, reports.Select(each => new RevokeCharge(each.Session)));
        int refund = world.CloseOpen();
        world.Append();
        ReportCharge netted = reports.First(each =>
            world.State.Of(Tables.Disputes)[each.Session].SettledIn == refund);

        Assert.Equal(ReasonCode.RefundUnpaid, world.ReasonOf(B, netted with { Attempt = 2 }));
        Assert.Equal(
            ReasonCode.PeriodStillNetted, world.ReasonOf(C, dispute with { Admitted = Brl(5) }));
        Assert.Equal(PeriodState.CutOff, world.State.Periods[refund].State);
        world.Drain();
        Assert.Equal(["bbb>aaa 1"], world.Due(refund));
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, null, Explicit = true)]
    [InlineData(false, 2 * DayMs, Explicit = true)]
    [InlineData(true, 2 * DayMs, Explicit = true)]
    public void No_sequence_of_corrections_collects_more_than_the_price(bool isLeg, long? paymentMs)
    {
        int billedAgain = 0;
        for (int seed = 0; seed < s_seeds; seed++)
        {
            Random random = new(seed);
            Billing billing = new(isLeg, Rules.Default with { PaymentMs = paymentMs });
            List<string> steps = [];
            for (int i = 0; i < 60; i++)
            {
                steps.Add(Step(billing, random));
                long collected = billing.Collected();
                Assert.True(
                    collected <= FullPrice,
                    $"seed {seed} collects {collected}: {string.Join(", ", steps)}");
            }

            billedAgain += billing.Newest.Attempt > 2 ? 1 : 0;
        }

        Assert.InRange(billedAgain, s_seeds * 3 / 10, s_seeds);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Explicit = true)]
    public void No_sequence_of_corrections_returns_more_than_the_CPO_has_received(bool isLeg)
    {
        int refunded = 0;
        for (int seed = 0; seed < s_seeds; seed++)
        {
            Random random = new(seed);
            Billing billing = new(isLeg, Rules.Default with { PaymentMs = 30 * DayMs });
            List<string> steps = [];
            for (int i = 0; i < 30; i++)
            {
                steps.Add(Step(billing, random));
                long received = billing.Sum(x => x.To == B && x.State == PaymentState.Confirmed);
                Assert.True(
                    billing.Sum(each => each.From == B) <= received,
                    $"seed {seed}: {string.Join(", ", steps)}");
            }

            refunded += billing.Sum(each => each.From == B) > 0 ? 1 : 0;
        }

        Assert.InRange(refunded, Math.Max(1, s_seeds / 20), s_seeds);
    }

    [Fact]
    public void A_refund_waits_for_every_period_that_netted_a_part_of_the_charge()
    {
        Billing billing = new(isLeg: false, Rules.Default with { PaymentMs = 14 * DayMs });
        LedgerWorld world = billing.World;
        billing.Accept();
        Assert.Null(billing.Dispute(0));
        Assert.Equal(["aaa>bbb 4000"], world.Due(world.CloseOpen()));
        world.Apply(A, new WithdrawDispute(billing.Newest));
        Assert.Empty(world.Due(world.CloseOpen()));

        world.Apply(B, new RevokeCharge(billing.Newest));

        Assert.Empty(world.Due(world.CloseOpen()));
        billing.Pay();
        Assert.Equal(["bbb>aaa 4000"], world.Due(world.CloseOpen()));
    }

    [Theory]
    [InlineData("raise")]
    [InlineData("lower")]
    [InlineData("revoke")]
    [InlineData("credit")]
    public void No_charge_is_corrected_between_two_steps_of_netting(string kind)
    {
        LedgerWorld world = WithStations();
        ReportCharge[] reports = Accepted(world, 3 * ClearingLimits.NettingStepMax, Brl(10));
        int first = world.CloseOpen();
        world.Apply(B, new ConfirmPayment(first, 1, Digest.Zero));
        world.SubmitAll(
            B, reports.Select(each => each with { Attempt = 2, Replaces = true, Most = Brl(2) }));
        int period = world.CloseOpen();
        ReportCharge third = reports[^1] with { Attempt = 3, Replaces = true };
        SessionId second = third.Session with { Attempt = 2 };
        Body correction = kind switch
        {
            "raise" => third,
            "lower" => third with { Most = Brl(1) },
            "revoke" => new RevokeCharge(second),
            _ => new CreditCdr(second, Brl(1)),
        };

        Assert.Equal(ReasonCode.PeriodStillNetted, world.ReasonOf(B, correction));

        world.Drain();
        Assert.Equal([$"bbb>aaa {8 * reports.Length}"], world.Due(period));
        Assert.Equal(
            kind == "raise" ? ReasonCode.RefundUnpaid : null, world.ReasonOf(B, correction));
    }

    [Fact]
    public void A_step_that_is_full_at_the_last_credit_resumes_at_the_start_of_its_leg()
    {
        LedgerWorld world = WithStations();
        ReportCharge[] reports = Accepted(world, ClearingLimits.NettingStepMax, Brl(10));
        world.SubmitAll(B, reports.Select(each => new CreditCdr(each.Session, Brl(9))));

        world.CloseOpen();

        Assert.Equal([reports[^1].Session.Leg], world.State.Of(Tables.NettingCursor).Values);
    }

    [Fact]
    public void A_dispute_that_fails_in_the_block_of_a_cut_off_returns_nothing()
    {
        LedgerWorld world = WithStations();
        ReportCharge[] reports = Accepted(world, 2 * ClearingLimits.NettingStepMax, Brl(10));
        SessionId id = reports[^1].Session;
        world.Apply(A, new DisputeCdr(id, DisputeReason.LessEnergy, Digest.Zero, Brl(0)));
        world.Apply(B, new UpholdCdr(id, Digest.Zero));
        world.CloseOpen();
        world.SubmitAll(B, reports[..^1].Select(x => x with { Attempt = 2, Replaces = true }));
        int period = world.State.OpenPeriodNumber;
        SignedTransaction close = world.Transaction(C, new ClosePeriod(period), 1, 1);
        SignedTransaction vote = Enumerable.Range(1, LedgerLimits.LaneWindow)
            .Select(number => world.Transaction(C, new VoteDispute(id, Upholds: true), 2, number))
            .First(each => BlockOrder.RunsBefore(close, each));

        world.Append(close, vote);
        world.Drain();

        Assert.Equal(
            world.State.Periods[period].Until, world.State.Of(Tables.Disputes)[id].EndedAt);
        Assert.Empty(world.Due(period));
        Assert.Empty(world.Due(world.CloseOpen()));
    }

    [Fact]
    public void A_failed_dispute_frees_no_credit_between_two_steps_of_netting()
    {
        LedgerWorld world = WithStations();
        ReportCharge[] reports = Accepted(world, 2 * ClearingLimits.NettingStepMax, Brl(10));
        SessionId id = reports[^1].Session;
        world.Apply(A, new DisputeCdr(id, DisputeReason.LessEnergy, Digest.Zero, Brl(0)));
        world.Apply(B, new ConfirmPayment(world.CloseOpen(), 1, Digest.Zero));
        world.Apply(A, new WithdrawDispute(id));
        world.SubmitAll(B, reports[..^1].Select(x => x with { Attempt = 2, Replaces = true }));
        world.Owes(A, B, 900, accepts: false);
        world.Owes(C, A, 100_000);

        int period = world.CloseOpen();

        Assert.Equal(PeriodState.CutOff, world.State.Periods[period].State);
        Assert.Equal(900, CreditRules.OwedIn(world.State, new DebtId(new(B, A), Currency.Brl)));
    }

    [Fact]
    public void A_late_report_between_two_steps_of_netting_does_not_prevent_a_set_off()
    {
        LedgerWorld world = WithStations(Rules.Default with { PaymentMs = DayMs });
        ReportCharge[] reports = Accepted(world, 3 * ClearingLimits.NettingStepMax, Brl(10));
        int first = world.CloseOpen();
        world.SubmitAll(B, reports.Select(each => new CreditCdr(each.Session)));
        world.PassDays(1);
        world.PassDays(1);
        int refund = world.CloseOpen();

        Assert.Equal(
            ReasonCode.PeriodStillNetted,
            world.ReasonOf(A, new ReportPayment(first, 1, Digest.Zero)));

        world.Drain();
        Assert.Empty(world.Due(first).Concat(world.Due(refund)));
    }

    /// <summary>Reports sessions in the order of their IDs, and lets their deadline accept them.
    /// </summary>
    private static ReportCharge[] Accepted(LedgerWorld world, int count, Money price)
    {
        AdHocSession session = new(world);
        ReportCharge[] reports =
        [
            .. Enumerable.Range(1, count)
                .Select(number => session.With(
                    session.Voucher with { Id = Digest.Of(Secret(number)), Cap = price }))
                .OrderBy(each => each.Session),
        ];
        world.SubmitAll(B, reports);
        world.PassDays(3);
        world.Drain();
        return reports;
    }

    private static string Step(Billing billing, Random random)
    {
        LedgerWorld world = billing.World;
        long[] amounts = [0, 1, 2_000, FullPrice, FullPrice];
        long amount = amounts[random.Next(amounts.Length)];
        switch (random.Next(13))
        {
            case 0:
                return $"report {amount} {billing.Report(amount)}";
            case 1:
                return $"replace {amount} {billing.Report(amount, replaces: true)}";
            case 2:
                CreditCdr credit = new(billing.Newest, Brl(amount / 2));
                return $"credit {amount / 2} {world.ReasonOf(B, credit)}";
            case 3:
                return $"revoke {world.ReasonOf(B, new RevokeCharge(billing.Newest))}";
            case 4:
                billing.Pay();
                return "pay";
            case 5:
                world.PassDays(1);
                return "wait";
            case 6 or 7:
                billing.Accept();
                return "accept";
            case 8:
                return $"dispute {amount / 2} {billing.Dispute(amount / 2)}";
            case 9:
                return $"withdraw {world.ReasonOf(A, new WithdrawDispute(billing.Newest))}";
            case 10:
                return $"uphold {world.ReasonOf(B, new UpholdCdr(billing.Newest, Digest.Zero))}";
            default:
                return $"close {world.ReasonOf(B, new ClosePeriod(world.State.OpenPeriodNumber))}";
        }
    }

    private static Billing Paid(bool isLeg, Rules? rules = null)
    {
        Billing billing = new(isLeg, rules);
        billing.Accept();
        Assert.Equal(["aaa>bbb 4000"], billing.World.Due(billing.World.CloseOpen()));
        billing.Pay();
        return billing;
    }

    /// <summary>The only session of a network, which B has reported at its full price.</summary>
    private sealed class Billing
    {
        private readonly Func<SessionId, Money, bool?, Body> _report;
        private readonly Dictionary<int, long> _instructed = [];

        public Billing(bool isLeg, Rules? rules)
        {
            World = WithStations(rules);
            if (isLeg)
            {
                ReportLeg first = new BackendLeg(World).UseAt(25).Report();
                Newest = first.Session;
                _report = (id, most, replaces) =>
                    first with { Session = id, Most = most, Replaces = replaces };
            }
            else
            {
                ReportCharge first = new AdHocSession(World).Report;
                Newest = first.Session;
                _report = (id, most, replaces) =>
                    first with { Attempt = id.Attempt, Most = most, Replaces = replaces };
            }

            World.Apply(B, _report(Newest, Brl(FullPrice), null));
        }

        public LedgerWorld World { get; }

        public SessionId Newest { get; private set; }

        /// <summary>Reports the next attempt, and returns why it was rejected, or null.</summary>
        public ReasonCode? Report(long amount, bool? replaces = null)
        {
            int attempt = Math.Min(Newest.Attempt + 1, SessionId.AttemptMax);
            SessionId next = Newest with { Attempt = attempt };
            ReasonCode? reason = World.ReasonOf(B, _report(next, Brl(amount), replaces));
            Newest = reason is null ? next : Newest;
            return reason;
        }

        /// <summary>Returns the period that nets all but 0.01 of the refund.</summary>
        public int CreditAndRevoke()
        {
            World.Apply(B, new CreditCdr(Newest, Brl(1)));
            int refund = World.CloseOpen();
            World.Apply(B, new RevokeCharge(Newest));
            return refund;
        }

        public ReasonCode? Dispute(long admitted) => World.ReasonOf(
            A, new DisputeCdr(Newest, DisputeReason.LessEnergy, Digest.Zero, Brl(admitted)));

        public void Accept()
        {
            World.Submit(A, new AcknowledgeCdr(Newest));
            World.Submit(A, new AcceptCdr(Newest));
        }

        /// <summary>Confirms the eMSP's open payments.</summary>
        public void Pay()
        {
            foreach (Period period in World.State.Periods.Values)
            {
                foreach (Payment each in period.Payments.Where(x => x.IsOpen && x.From == A))
                {
                    World.Apply(B, new ConfirmPayment(period.Number, each.Number, Digest.Zero));
                }
            }
        }

        /// <summary>Adds up payments of the periods in the state.</summary>
        public long Sum(Func<Payment, bool> counts) => World.State.Periods.Values
            .SelectMany(each => each.Payments).Where(counts).Sum(each => each.Amount.Amount);

        /// <summary>Returns what the eMSP was instructed to pay, without what was set off.
        /// </summary>
        public long Collected()
        {
            foreach (Period period in World.State.Periods.Values)
            {
                _instructed[period.Number] = period.Payments
                    .Where(each => each.From == A && each.State != PaymentState.SetOff)
                    .Sum(each => each.Amount.Amount);
            }

            return _instructed.Values.Sum();
        }
    }
}
