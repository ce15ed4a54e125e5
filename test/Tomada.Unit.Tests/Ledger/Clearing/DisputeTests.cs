using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A owes B 40.00 for a session; C is no party.</summary>
public class DisputeTests
{
    private static readonly Digest s_evidence = Digest.Of([1]);

    // Edition 4 also nets the undisputed part, which UndisputedPartTests covers.
    private readonly LedgerWorld _world =
        LedgerWorld.WithStations(Rules.Default with { Edition = 3 });
    private readonly Plug _plug;

    public DisputeTests() => _plug = Plug.Charged(
        _world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B), 0);

    private Dispute Dispute => _world.State.Of(Tables.Disputes)[_plug.Id];

    [Fact]
    public void A_disputed_CDR_is_not_netted_whatever_it_was_before()
    {
        Plug accepted = Plug.Charged(_world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.C), 1);
        _world.Submit(LedgerWorld.A, new AcknowledgeCdr(accepted.Id));
        _world.Submit(LedgerWorld.A, new AcceptCdr(accepted.Id));

        TransactionEntry first = Say(LedgerWorld.A, Disputed(1_000));
        Say(LedgerWorld.A, Disputed(1_000) with { Session = accepted.Id });
        OpenPeriod open = OpenPeriod.Of(_world.State);
        _world.Submit(LedgerWorld.C, new ClosePeriod(1));

        Timestamp until = Dispute.At.Plus(TimeSpan.FromDays(3));
        Assert.Equal(
            [new DisputeWaits(_plug.Id, DisputeState.AwaitsOwner, until)], first.Effects);
        Assert.Equal((CdrState.Disputed, CdrState.Disputed), (_plug.Cdr.State, accepted.Cdr.State));
        Assert.Empty(open.Positions);
        Assert.Equal([-8_000, 4_000, 4_000], open.Disputed.Select(x => x.Net.Amount));
        Assert.Empty(_world.State.Periods[1].Positions);
        Assert.Equal(0, Balance(LedgerWorld.A, AccountKind.Clearing));
        Assert.Equal(-8_000, Balance(LedgerWorld.A, AccountKind.Suspense));
    }

    [Fact]
    public void A_credit_takes_the_whole_amount_back_and_the_admitted_part_is_owed_anew()
    {
        Say(LedgerWorld.A, Disputed(1_500));

        TransactionEntry entry = Say(LedgerWorld.B, new CreditCdr(_plug.Id));

        Assert.Equal(
            new DisputeEnded(_plug.Id, DisputeState.Credited, Brl(1_500)), entry.Effects[0]);
        Assert.Equal(
            [
                new Posting(
                    Of(LedgerWorld.A, AccountKind.Suspense),
                    Of(LedgerWorld.B, AccountKind.Suspense),
                    Brl(4_000)),
                new Posting(
                    Of(LedgerWorld.B, AccountKind.Clearing),
                    Of(LedgerWorld.A, AccountKind.Clearing),
                    Brl(1_500)),
            ],
            Assert.IsType<Posted>(entry.Effects[1]).Postings);
        Assert.Equal(CdrState.Credited, _plug.Cdr.State);
        Assert.Equal(Brl(4_000), _plug.Cdr.Total);
        _world.Submit(LedgerWorld.C, new ClosePeriod(1));
        Assert.Equal([-1_500, 1_500], _world.State.Periods[1].Positions.Select(x => x.Net.Amount));
        Assert.Equal(1, Dispute.SettledIn);
    }

    [Fact]
    public void A_CDR_that_is_credited_whole_leaves_nothing_to_pay()
    {
        Say(LedgerWorld.A, Disputed(0));
        Say(LedgerWorld.B, new CreditCdr(_plug.Id));

        Assert.Empty(_world.State.Of(Tables.Debts));
        Assert.Equal(0, Balance(LedgerWorld.B, AccountKind.Suspense));
        _world.Submit(LedgerWorld.C, new ClosePeriod(1));
        Assert.Empty(_world.State.Periods[1].Positions);
        AppliedBlock block =
            _world.AppendAt(new Timestamp(_plug.Window.Until.UnixMs + LedgerLimits.EndedStaysMs));
        Assert.Equal(
            DisputeState.Credited,
            Assert.Single(Assert.Single(block.Retired.Trips).Disputes!.Value).State);
        Assert.Empty(_world.State.Of(Tables.Disputes));
    }

    [Fact]
    public void What_a_period_had_netted_is_corrected_by_the_next_and_never_unwound()
    {
        Settle();
        Period settled = _world.State.Periods[1];

        Say(LedgerWorld.A, Disputed(1_500));
        Assert.Equal(CdrState.Settled, _plug.Cdr.State);
        Assert.True(Obligations.Has(_world.State, LedgerWorld.A));
        Assert.True(Obligations.Has(_world.State, LedgerWorld.B));
        Say(LedgerWorld.B, new CreditCdr(_plug.Id));
        _world.Submit(LedgerWorld.C, new ClosePeriod(2));

        Assert.Equal(settled, _world.State.Periods[1]);
        Assert.Equal([2_500, -2_500], _world.State.Periods[2].Positions.Select(x => x.Net.Amount));
        Assert.Equal((1, 1, 2), (_plug.Cdr.SettledIn, Dispute.Corrects, Dispute.SettledIn));
    }

    [Fact]
    public void A_settled_CDR_is_disputed_within_seven_days_and_its_trip_stays_meanwhile()
    {
        Settle();
        Timestamp last = new(
            _world.State.Periods[1].Until!.Value.UnixMs + LedgerLimits.EndedStaysMs);
        _world.AppendAt(last.Plus(TimeSpan.FromSeconds(-2)));
        Say(LedgerWorld.A, Disputed(0));

        _world.AppendAt(last.Plus(TimeSpan.FromDays(1)));
        Assert.True(_world.State.Trips.ContainsKey(_plug.Id.Leg.Trip));
        Say(LedgerWorld.A, new WithdrawDispute(_plug.Id));
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(6)));
        Assert.True(_world.State.Trips.ContainsKey(_plug.Id.Leg.Trip));
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(1)));
        Assert.Empty(_world.State.Trips);
    }

    [Fact]
    public void A_settled_CDR_is_disputed_too_late_while_another_leg_keeps_its_trip()
    {
        LedgerWorld world = LedgerWorld.WithStations();
        TripId trip = world.Confirm(
            LedgerWorld.A,
            LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B), 0),
            LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.C), 1));
        foreach ((CompanyId owner, int leg) in new[] { (LedgerWorld.B, 1), (LedgerWorld.C, 2) })
        {
            Plug plug = Plug.Of(world, new LegId(trip, leg), LedgerWorld.Evse(owner), leg - 1);
            world.AppendAt(plug.At(minutes: 2));
            plug.Begin();
            world.AppendAt(plug.At(minutes: 12));
            plug.End(1, plug.At(minutes: 11), 10_000);
        }

        SessionId first = new(new LegId(trip, 1), 1);
        world.Submit(LedgerWorld.A, new AcknowledgeCdr(first));
        world.Submit(LedgerWorld.A, new AcceptCdr(first));
        world.Submit(LedgerWorld.A, new ClosePeriod(1));
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(7)));

        Assert.Equal(
            ReasonCode.DisputedTooLate,
            world.Submit(LedgerWorld.A, Disputed(0) with { Session = first })
                .Outcome.Reason?.Code);
    }

    [Fact]
    public void The_owners_silence_credits()
    {
        Say(LedgerWorld.A, Disputed(1_000));
        Timestamp until = _world.State.NextDeadline!.Value;

        _world.AppendAt(until.Plus(TimeSpan.FromMilliseconds(-1)));
        Assert.Equal(DisputeState.AwaitsOwner, Dispute.State);
        RuleEntry entry = Assert.IsType<RuleEntry>(Assert.Single(_world.AppendAt(until).Entries));

        Assert.Equal(
            new DisputeEnded(_plug.Id, DisputeState.Credited, Brl(1_000)), entry.Effects[0]);
        Assert.Equal(1_000, Balance(LedgerWorld.B, AccountKind.Clearing));
    }

    [Fact]
    public void A_member_that_is_no_party_decides_when_the_owner_stands_by_its_CDR()
    {
        Say(LedgerWorld.A, Disputed(1_000));
        Refused(ReasonCode.DisputeInOtherState, LedgerWorld.C, new VoteDispute(_plug.Id, true));
        Say(LedgerWorld.B, new UpholdCdr(_plug.Id, s_evidence));
        Refused(
            ReasonCode.DisputeInOtherState, LedgerWorld.B, new UpholdCdr(_plug.Id, s_evidence));
        Refused(ReasonCode.PartyToDispute, LedgerWorld.A, new VoteDispute(_plug.Id, false));
        Refused(ReasonCode.PartyToDispute, LedgerWorld.B, new VoteDispute(_plug.Id, true));

        Say(LedgerWorld.C, new VoteDispute(_plug.Id, false));

        Assert.Equal(DisputeState.Credited, Dispute.State);
        Assert.Equal([new DisputeVote(LedgerWorld.C, false)], Dispute.Votes);
        Refused(ReasonCode.DisputeHasEnded, LedgerWorld.C, new VoteDispute(_plug.Id, true));
    }

    [Fact]
    public void Where_those_who_decide_are_silent_the_CDR_stands()
    {
        Say(LedgerWorld.A, Disputed(1_000));
        Say(LedgerWorld.B, new UpholdCdr(_plug.Id, s_evidence));

        _world.AppendAt(_world.State.NextDeadline!.Value);

        Assert.Equal(DisputeState.Upheld, Dispute.State);
        Assert.Equal(CdrState.Accepted, _plug.Cdr.State);
        Assert.Equal(4_000, Balance(LedgerWorld.B, AccountKind.Clearing));
    }

    [Fact]
    public void Where_nobody_is_left_to_decide_the_CDR_stands_at_once()
    {
        Say(LedgerWorld.A, Disputed(1_000));
        _world.Leave(LedgerWorld.C);

        TransactionEntry entry = Say(LedgerWorld.B, new UpholdCdr(_plug.Id, s_evidence));

        Assert.Equal(
            new DisputeEnded(_plug.Id, DisputeState.Upheld, Brl(4_000)), entry.Effects[0]);
        Assert.Equal(CdrState.Accepted, _plug.Cdr.State);
    }

    [Fact]
    public void A_company_that_has_left_still_answers()
    {
        Say(LedgerWorld.A, Disputed(0));
        _world.Leave(LedgerWorld.B);

        Say(LedgerWorld.B, new CreditCdr(_plug.Id));

        Assert.Equal(DisputeState.Credited, Dispute.State);
    }

    [Fact]
    public void The_home_company_may_admit_more_until_the_owner_has_answered_and_never_less()
    {
        Say(LedgerWorld.A, Disputed(1_000));
        Refused(ReasonCode.AdmittedBefore, LedgerWorld.A, Disputed(1_000));
        Say(LedgerWorld.A, Disputed(2_000));
        Say(LedgerWorld.B, new UpholdCdr(_plug.Id, s_evidence));

        Refused(ReasonCode.DisputeInOtherState, LedgerWorld.A, Disputed(3_000));
        Say(LedgerWorld.B, new CreditCdr(_plug.Id));
        Assert.Equal(2_000, Balance(LedgerWorld.B, AccountKind.Clearing));
    }

    [Fact]
    public void A_CDR_is_disputed_once()
    {
        Say(LedgerWorld.A, Disputed(0));
        Say(LedgerWorld.A, new WithdrawDispute(_plug.Id));

        Assert.Equal(CdrState.Accepted, _plug.Cdr.State);
        Refused(ReasonCode.DisputeHasEnded, LedgerWorld.A, Disputed(1_000));
        Refused(ReasonCode.DisputeHasEnded, LedgerWorld.B, new CreditCdr(_plug.Id));
    }

    [Fact]
    public void Each_party_speaks_for_itself()
    {
        Refused(ReasonCode.NoDispute, LedgerWorld.B, new CreditCdr(_plug.Id));
        Refused(ReasonCode.CdrOfOther, LedgerWorld.B, Disputed(0));
        Say(LedgerWorld.A, Disputed(0));
        Refused(ReasonCode.DisputeOfOther, LedgerWorld.B, new WithdrawDispute(_plug.Id));
        Refused(ReasonCode.DisputeOfOther, LedgerWorld.A, new CreditCdr(_plug.Id));
        Refused(ReasonCode.DisputeOfOther, LedgerWorld.C, new UpholdCdr(_plug.Id, s_evidence));
    }

    [Fact]
    public void What_is_admitted_is_less_than_the_total_and_in_its_currency()
    {
        Refused(ReasonCode.AdmittedOutOfRange, LedgerWorld.A, Disputed(4_000));
        Refused(ReasonCode.AdmittedOutOfRange, LedgerWorld.A, Disputed(-1));
        Refused(
            ReasonCode.AdmittedOutOfRange,
            LedgerWorld.A,
            Disputed(0) with { Admitted = new Money(1, Currency.Eur) });
        Plug own = Plug.Charged(_world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.A), 1);
        Refused(
            ReasonCode.NothingToDispute, LedgerWorld.A, Disputed(0) with { Session = own.Id });
    }

    [Fact]
    public void A_disputed_amount_still_counts_against_the_limit()
    {
        Say(LedgerWorld.A, Disputed(0));

        Assert.Equal(
            4_000, ClearingRules.Exposure(_world.State, LedgerWorld.A, Currency.Brl).Amount);
        Assert.Equal(4_000, CreditRules.OwedIn(
            _world.State,
            new DebtId(new DebtorId(LedgerWorld.B, LedgerWorld.A), Currency.Brl)));
    }

    private static Money Brl(long amount) => new(amount, Currency.Brl);

    private DisputeCdr Disputed(long admitted) =>
        new(_plug.Id, DisputeReason.LessEnergy, s_evidence, Brl(admitted));

    private void Settle()
    {
        Say(LedgerWorld.A, new AcknowledgeCdr(_plug.Id));
        Say(LedgerWorld.A, new AcceptCdr(_plug.Id));
        Say(LedgerWorld.A, new ClosePeriod(1));
        Say(LedgerWorld.A, new ReportPayment(1, 1, s_evidence));
        Say(LedgerWorld.B, new ConfirmPayment(1, 1, s_evidence));
    }

    private TransactionEntry Say(CompanyId company, Body body)
    {
        TransactionEntry entry = _world.Submit(company, body);
        Assert.Equal(Outcome.Applied, entry.Outcome);
        return entry;
    }

    private void Refused(ReasonCode reason, CompanyId company, Body body)
    {
        TransactionEntry entry = _world.Submit(company, body);
        Assert.Equal(reason, entry.Outcome.Reason?.Code);
        Assert.Empty(entry.Effects);
    }

    private static AccountId Of(CompanyId company, AccountKind kind) =>
        new(company, kind, Currency.Brl);

    private long Balance(CompanyId company, AccountKind kind) =>
        Books.BalanceOf(_world.State.Accounts, Of(company, kind));
}
