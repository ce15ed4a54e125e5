using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>More was accepted than one block nets.</summary>
public abstract class PeriodStepsTests
{
    private static readonly Digest s_reference = Digest.Of([1]);

    private readonly LedgerWorld _world;
    private LedgerState _state;

    private PeriodStepsTests(int edition)
    {
        _world = LedgerWorld.WithStations(Rules.Default with { Edition = edition });
        _state = AcceptedCharges.AddTo(_world.State);
    }

    [Fact]
    public void Each_block_nets_a_bounded_part_and_all_of_them_what_one_would()
    {
        OpenPeriod whole = OpenPeriod.Of(_state);

        Assert.Equal(new PeriodCutOff(1), Close(1).Effects[0]);
        Assert.Equal(AcceptedCharges.StepOf(_state) + 1, Waiting);
        Assert.Equal((PeriodState.CutOff, PeriodState.Open), (StateOf(1), StateOf(2)));
        Assert.Equal(_state.Time, _state.NextDeadline);
        Assert.Equal(
            [new PeriodCutOff(1)],
            Assert.IsType<RuleEntry>(Assert.Single(Next().Entries)).Effects);
        Assert.Equal(1, Waiting);
        RuleEntry last = Assert.IsType<RuleEntry>(Assert.Single(Next().Entries));

        Period closed = Assert.IsType<PeriodClosed>(last.Effects[0]).Period;
        Assert.Equal(whole.Positions, closed.Positions);
        Assert.Equal(whole.Payments, closed.Payments);
        Assert.Equal(0, Waiting);
        Assert.Null(_state.NextDeadline);
    }

    [Fact]
    public void What_is_accepted_after_the_end_goes_into_the_next_period()
    {
        SessionId late = _state.Cdrs.Keys.First();
        _state = With(working =>
        {
            working.Cdrs.Put(late, working.Cdrs.Get(late) with
            {
                AcceptedAt = _state.Time.Plus(TimeSpan.FromMinutes(1)),
            });
        });

        Close(1);
        Next();
        Next();

        Assert.Equal(PeriodState.Closed, StateOf(1));
        Assert.Equal([late], _state.Of(Tables.AcceptedCdrs).Keys);
    }

    [Fact]
    public void Penalties_and_credits_that_came_after_the_end_go_into_the_next_period()
    {
        Close(1);
        Timestamp late = _state.Periods[1].Until!.Value.Plus(TimeSpan.FromMilliseconds(1));
        Cdr charge = _state.Cdrs.Values.First(each => each.Home != each.Owner);
        LegId leg = charge.Session.Leg with { Number = 2 };
        _state = With(working =>
        {
            working.Of(Tables.BrokenLegs).Put(leg, new BrokenLeg(
                leg, charge.Owner, charge.Home, BreakReason.Faulted, false, late, 200,
                charge.Total, null));
            working.Of(Tables.Disputes).Put(leg, new Dispute(
                leg, charge.Home, charge.Owner, DisputeReason.LessTime, Digest.Zero, charge.Total,
                charge.Total with { Amount = 1 }, DisputeState.Credited, late, null, null, [],
                late, null));
        });

        Next();
        Next();

        Assert.Equal(PeriodState.Closed, StateOf(1));
        Assert.Equal([leg], _state.Of(Tables.OpenPenalties).Keys);
        Assert.Equal([(ChargeId)leg], _state.Of(Tables.OpenCredits).Keys);
    }

    [Fact]
    public void A_credit_of_what_the_first_step_netted_goes_into_the_next_period()
    {
        Close(1);
        Cdr netted = _state.Cdrs.Values.First(each =>
            each.State == CdrState.Settled && each.Home != each.Owner);
        Timestamp until = _state.Periods[1].Until!.Value;
        _state = With(working => working.Of(Tables.Disputes).Put(netted.Session, new Dispute(
            netted.Session, netted.Home, netted.Owner, DisputeReason.LessEnergy, Digest.Zero,
            netted.Total, netted.Total with { Amount = 0 }, DisputeState.Credited, until, 1, null,
            [], until, null)));

        Next();
        Next();

        Assert.Equal(PeriodState.Closed, StateOf(1));
        Assert.Equal([(ChargeId)netted.Session], _state.Of(Tables.OpenCredits).Keys);
    }

    [Fact]
    public void The_next_period_and_payments_wait_until_it_is_netted()
    {
        Close(1);

        Assert.Equal(ReasonCode.PeriodStillNetted, Close(2).Outcome.Reason?.Code);
        Next();
        Assert.Equal(PeriodState.Closed, StateOf(1));
        Assert.True(Close(2).Outcome.IsApplied);
    }

    [Fact]
    public void A_payment_that_may_still_change_is_not_reported()
    {
        Close(1);
        Payment first = _state.Periods[1].Payments[0];

        // The step of this block is not the last one.
        Assert.Equal(
            ReasonCode.PeriodStillNetted,
            Submit(first.From, new ReportPayment(1, 1, s_reference)).Outcome.Reason?.Code);
    }

    private int Waiting => _state.Of(Tables.AcceptedCdrs).Count;

    private PeriodState StateOf(int period) => _state.Periods[period].State;

    private TransactionEntry Close(int period) => Submit(LedgerWorld.C, new ClosePeriod(period));

    private TransactionEntry Submit(CompanyId company, Body body) =>
        Next(_world.Transaction(company, body)).Entries.OfType<TransactionEntry>().Single();

    /// <summary>Checks what the block changed, as every block does.</summary>
    private AppliedBlock Next(params SignedTransaction[] transactions)
    {
        AppliedBlock block = BlockExecution.Build(
            _state, transactions, _state.Time.Plus(TimeSpan.FromSeconds(1)), LedgerWorld.A, [1],
            LedgerWorld.Verify);
        _state = block.After;
        DebtInvariants.Check(_state);
        return block;
    }

    private LedgerState With(Action<Working> change)
    {
        Working working = new(_state, _state.Time);
        change(working);
        (StateRows rows, StateTree tree) = working.Finish();
        return _state.With(Indexes.Complete(rows), tree);
    }

    public sealed class Edition2() : PeriodStepsTests(2);

    public sealed class Edition3() : PeriodStepsTests(3)
    {
        [Fact]
        public void A_step_reads_a_bounded_number_of_records_that_do_not_qualify()
        {
            _state = AcceptedCharges.AddTo(_world.State, ClearingLimits.NettingScanMax + 1);
            Timestamp late = _state.Time.Plus(TimeSpan.FromSeconds(1.5));
            _state = With(working =>
            {
                foreach (Cdr cdr in _state.Cdrs.Values.SkipLast(1))
                {
                    working.Cdrs.Put(cdr.Session, cdr with { AcceptedAt = late });
                }
            });

            Close(1);
            Assert.Equal(ClearingLimits.NettingScanMax + 1, Waiting);

            Close(2);
            while (_state.NextDeadline is not null)
            {
                Next();
            }

            Assert.Equal(0, Waiting);
        }
    }
}
