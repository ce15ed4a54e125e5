using Tomada.Ledger.Tests.Charging;
using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Recovery;

public class RecoveryBlockTests
{
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);

    [Theory]
    [InlineData(null)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_break_keeps_all_debts_and_reservations_in_every_edition(int? edition)
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = edition });
        Plug charged = Charging.Plug.Charged(world, B, Evse(A), 0);
        TripId reserved = world.Confirm(A, Leg(Evse(A, 2), 40));
        LedgerState before = world.State;

        world.Recover(TimeSpan.FromMinutes(5), RecoveryKind.Break, A);

        Assert.Equal([A], world.State.Members.Keys);
        Assert.Equal([B, C], world.State.Parties.Keys);
        Assert.All(world.State.Parties.Values, x => Assert.Equal(PartyStatus.Removed, x.Status));
        Assert.Equal(before.Edition, world.State.Edition);
        Assert.Equal(before.Accounts, world.State.Accounts);
        Assert.Equal(before.Cdrs, world.State.Cdrs);

        world.Append();
        Assert.Equal(TripState.Confirmed, world.State.Trips[reserved].State);
        world.Apply(B, new AcknowledgeCdr(charged.Id));
        world.Apply(B, new AcceptCdr(charged.Id));
        world.Apply(A, new ClosePeriod(1));
        Payment payment = Assert.Single(world.State.Periods[1].Payments);
        Assert.Equal((B, A, charged.Cdr.Total), (payment.From, payment.To, payment.Amount));
    }

    [Fact]
    public void A_resume_replaces_only_the_voting_keys_of_its_participants()
    {
        LedgerWorld world = WithStations();
        LedgerState before = world.State;

        RecoveryPlan plan = world.Recover(s_day, RecoveryKind.Resume, A, B);

        long height = world.State.Height;
        Assert.Equal(before.Members[C], world.State.Members[C]);
        Assert.Equal(
            before.Members[A] with { VotingKey = plan.KeyOf(A)!.Value }, world.State.Members[A]);
        Assert.Equal(VotingKeyOf(B), VotingKeyHistory.At(world.State, B, height));
        Assert.Equal(plan.KeyOf(B), VotingKeyHistory.At(world.State, B, height + 1));
        Assert.Equal(
            ReasonCode.KeyTaken, world.ReasonOf(A, new RotateKey(plan.Participants[0].Key)));
    }

    [Fact]
    public void An_invalid_plan_makes_no_block()
    {
        LedgerWorld world = WithStations();
        RecoveryPlan plan = world.PlanOf(RecoveryKind.Resume, A, B);
        RecoveryParticipant first = plan.Participants[0];
        RecoveryParticipant second = plan.Participants[1];
        PublicKey old = VotingKeyOf(B);
        byte[] proof = Sign(old, KeyChange.SignedMessage(world.State.Network, B, old));

        Rejects("too few to resume", plan with { Participants = [first], Removed = [B, C] });
        Rejects("removed members", plan with { Removed = [C] });
        Rejects("removed members", new RecoveryPlan(RecoveryKind.Break, [first], [B]));
        Rejects("distinct members", plan with { Participants = [first, first] });
        Rejects("distinct members", plan with { Participants = [second, first] });
        Rejects("distinct members", world.PlanOf(RecoveryKind.Resume, A, Others[0]));
        Rejects("used before", plan with { Participants = [first, new(B, new(old, proof))] });
        Rejects("used before", plan with { Participants = [first, new(B, first.Key)] });
        Rejects(
            "no valid proof",
            plan with { Participants = [first, new(B, second.Key with { Proof = proof })] });

        void Rejects(string expected, RecoveryPlan wrong)
        {
            Assert.False(RecoveryBlocks.TryBuild(
                world.State, wrong, world.State.Time.Plus(s_day), Verify, out _, out string? why));
            Assert.Contains(expected, why, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_recovery_cannot_be_proposed()
    {
        LedgerWorld world = WithStations();
        MemberChange change = new MemberChange.Recover(world.PlanOf(RecoveryKind.Break, A));

        Assert.True(world.Append(world.Transaction(A, new ProposeMember(change))).IsEmpty);
    }

    [Fact]
    public void A_recovery_ends_proposals_that_the_remaining_members_alone_would_approve()
    {
        LedgerWorld world = WithStations();
        world.Apply(A, new ProposeMember(new MemberChange.Admit(Newcomer(Others[0]))));

        world.Recover(s_day, RecoveryKind.Break, A);

        Assert.Empty(world.State.Proposals);
    }

    [Fact]
    public void An_eMSP_can_dispute_for_a_day_after_an_outage_of_any_length()
    {
        LedgerWorld world = WithStations();
        Plug disputed = Charging.Plug.Charged(world, A, Evse(B), 0);
        Plug ignored = Charging.Plug.Charged(world, A, Evse(C), 1);

        world.Recover(10 * s_day, RecoveryKind.Resume, A, B);
        Timestamp end = world.State.Time.Plus(s_day);
        world.Apply(A, new DisputeCdr(
            disputed.Id, DisputeReason.LessEnergy, Digest.Zero, new Money(0, Currency.Brl)));
        world.AppendAt(new Timestamp(end.UnixMs - 1));

        Assert.Equal((CdrState.Disputed, CdrState.Issued), (disputed.Cdr.State, ignored.Cdr.State));
        world.AppendAt(end);
        Assert.Equal(CdrState.Accepted, ignored.Cdr.State);
    }

    [Fact]
    public void A_CPO_can_respond_to_a_dispute_and_a_debtor_can_pay_after_an_outage()
    {
        LedgerWorld world = WithStations(Rules.Default with { PaymentMs = 86_400_000 });
        Plug disputed = Charging.Plug.Charged(world, A, Evse(B), 0);
        Plug accepted = Charging.Plug.Charged(world, A, Evse(C), 1);
        world.Apply(A, new AcknowledgeCdr(accepted.Id));
        world.Apply(A, new AcceptCdr(accepted.Id));
        world.Apply(A, new DisputeCdr(
            disputed.Id, DisputeReason.LessEnergy, Digest.Zero, new Money(0, Currency.Brl)));
        world.Apply(C, new ClosePeriod(1));

        world.Recover(10 * s_day, RecoveryKind.Resume, A, B);
        world.Append();

        Assert.Equal(DisputeState.AwaitsOwner, world.State.Of(Tables.Disputes)[disputed.Id].State);
        Assert.Equal(PaymentState.Instructed, Assert.Single(world.State.Periods[1].Payments).State);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_CPO_can_bill_a_session_that_took_place_during_an_outage(int? edition)
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = edition });
        Plug plug = Charging.Plug.Confirmed(world, A, Evse(B), 1);

        world.Recover(10 * s_day, RecoveryKind.Resume, A, B);

        Assert.Equal(Outcome.Applied, plug.Begin().Outcome);
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromHours(23)));
        Assert.Equal(Outcome.Applied, plug.End(1, plug.At(minutes: 21), 20_000).Outcome);
        Assert.Equal(CdrState.Issued, plug.Cdr.State);
    }
}
