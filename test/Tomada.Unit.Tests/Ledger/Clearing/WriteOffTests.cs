using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A owes B 40.00. Four of five members are a quorum.</summary>
public class WriteOffTests
{
    private static readonly CompanyId s_d = Others[0];
    private static readonly CompanyId s_e = Others[1];
    private static readonly VoteWriteOff s_yes = new(1, 1, Approves: true);

    [Fact]
    public void A_quorum_closes_the_payment_and_books_it_as_a_loss()
    {
        LedgerWorld world = Owing(OfFive(Rules.Default with { PaymentMs = 60_000 }));
        world.PassDays(1);
        world.PassDays(1);
        Vote(world, B, C, s_d, s_d);
        Assert.Equal(PaymentState.Overdue, StateOf(world));
        Snapshots.AssertComesBack(world);

        TransactionEntry last = world.Apply(s_e, s_yes);

        Assert.Equal(new PaymentWrittenOff(1, 1), last.Effects[0]);
        Assert.Equal(PeriodState.Final, world.State.Periods[1].State);
        Assert.Equal(
            [(A, AccountKind.WrittenOff, -4_000L), (B, AccountKind.WrittenOff, 4_000L)],
            from row in world.State.Accounts
            where row.Value.Debits != row.Value.Credits
            select (row.Key.Company, row.Key.Kind, row.Value.Debits - row.Value.Credits));
        Assert.Empty(world.State.Of(Tables.LatePayments));
        Assert.Empty(world.State.Of(Tables.WriteOffVotes));
        Assert.Equal(ReasonCode.PaymentInOtherState, world.ReasonOf(B, s_yes));
        Assert.Equal(
            ReasonCode.PaymentInOtherState,
            world.ReasonOf(A, new ReportPayment(1, 1, Digest.Zero)));
        world.PassDays(10);
        world.Append();
        Assert.Single(world.State.Periods);
    }

    [Fact]
    public void The_debtor_has_no_vote() =>
        Assert.Equal(ReasonCode.WriteOffByDebtor, Owing(OfFive()).ReasonOf(A, s_yes));

    [Fact]
    public void A_withdrawn_vote_and_that_of_a_former_member_do_not_count()
    {
        LedgerWorld world = Owing(OfFive());
        Vote(world, B, C, s_e);
        world.Apply(C, s_yes with { Approves = false });
        world.Leave(s_e);
        Vote(world, s_d);
        Assert.Equal(PaymentState.Instructed, StateOf(world));

        Vote(world, C);
        Assert.Equal(PaymentState.WrittenOff, StateOf(world));
    }

    [Theory]
    [InlineData("br-aaa", "br-bbb")]
    [InlineData("br-bbb", "br-aaa")]
    public void A_payment_of_or_to_a_former_member_is_written_off(string gone, string stays)
    {
        LedgerWorld world = Owing(WithStations());
        world.Leave(CompanyId.Parse(gone));

        Vote(world, [.. new[] { CompanyId.Parse(stays), C }.Where(each => each != A)]);

        Assert.Equal(PaymentState.WrittenOff, StateOf(world));
        Assert.False(Obligations.Has(world.State, CompanyId.Parse(gone)));
    }

    [Fact]
    public void In_edition_3_a_loss_that_can_still_be_shared_is_not_written_off()
    {
        LedgerWorld world = Owing(OfFive(Rules.Default with { PaymentMs = 60_000, Edition = 3 }));
        Assert.Equal(ReasonCode.WriteOffTooEarly, world.ReasonOf(C, s_yes));
        world.PassDays(1);
        Assert.Equal(ReasonCode.WriteOffTooEarly, world.ReasonOf(C, s_yes));
    }

    [Theory]
    [InlineData(PaymentState.WrittenOff)]
    [InlineData(PaymentState.Confirmed)]
    public void Either_end_of_a_contested_payment_removes_its_votes_and_deadline(PaymentState end)
    {
        LedgerWorld world = Owing(OfFive());
        world.Apply(A, new ReportPayment(1, 1, Digest.Zero));
        world.Apply(B, new DenyPayment(1, 1, Digest.Zero));
        Vote(world, C, s_d, s_e);

        world.Apply(
            B, end == PaymentState.WrittenOff ? s_yes : new ConfirmPayment(1, 1, Digest.Zero));

        Assert.Equal(end, StateOf(world));
        Assert.Empty(world.State.Of(Tables.WriteOffVotes));
        Assert.Empty(world.State.Of(Tables.PaymentContests));
        Assert.Null(world.State.NextDeadline);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Earlier_editions_admit_no_vote(int edition) =>
        Assert.False(new Edition(edition).Reads(s_yes));

    [Fact]
    public void A_vote_in_edition_2_is_rejected_with_the_way_to_upgrade()
    {
        LedgerWorld world = OfFive(Rules.Default with { Edition = 2 });
        Assert.Equal(
            "body: this VoteWriteOff needs newer ledger rules than the network's edition 2; vote "
                + "for the next edition with 'tomada network upgrade'",
            Admission.Refuse(world.State, world.Transaction(B, s_yes), world.State.Time, Verify));
    }

    private static LedgerWorld Owing(LedgerWorld world)
    {
        world.Accepted(A, B, 0);
        world.Apply(C, new ClosePeriod(1));
        return world;
    }

    private static void Vote(LedgerWorld world, params CompanyId[] voters)
    {
        foreach (CompanyId voter in voters)
        {
            world.Apply(voter, s_yes);
        }
    }

    private static PaymentState StateOf(LedgerWorld world) =>
        world.State.Periods[1].Payments[0].State;
}
