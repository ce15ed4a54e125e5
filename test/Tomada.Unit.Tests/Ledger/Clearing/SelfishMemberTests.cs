using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;
using Plug = Tomada.Ledger.Tests.Charging.Plug;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>What a member could gain in edition 2, and cannot in edition 3.</summary>
public class SelfishMemberTests
{
    [Theory]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public void A_former_member_finishes_debts_and_credits_that_cancel_out(int edition, bool may)
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = edition });
        Plug owed = Plug.Charged(world, A, Evse(B), 0);
        Plug.Charged(world, C, Evse(A), 1);
        world.Leave(A);

        AppliedBlock block = world.Append(world.Transaction(A, new AcknowledgeCdr(owed.Id)));

        Assert.Equal(may, block.Entries.Any(entry => entry is TransactionEntry));
        Assert.Equal(may, Obligations.Has(world.State, A));
        Snapshots.AssertComesBack(world);
    }

    [Fact]
    public void A_hold_at_an_own_EVSE_is_an_open_matter_until_it_ends()
    {
        LedgerWorld world = WithStations();
        world.Hold(A, Leg(Evse(A), 0));
        Assert.True(Obligations.Has(world.State, A));
        Snapshots.AssertComesBack(world);

        world.PassDays(1);

        Assert.Empty(world.State.Of(Tables.OpenMatters));
    }

    [Theory]
    [InlineData(2, ReasonCode.CreditExceeded, 5_000)]
    [InlineData(3, null, 0)]
    public void Holds_at_own_EVSEs_are_outside_the_credit_limit(
        int edition, ReasonCode? reason, long exposure)
    {
        LedgerWorld world =
            WithStations(Rules.Default with { Edition = edition, CreditLimit = 5_000 });
        world.Confirm(A, Leg(Evse(A), 0));
        Assert.Equal(exposure, ClearingRules.Exposure(world.State, A, Currency.Brl).Amount);

        Assert.Equal(reason, world.ReasonOf(A, Trip(Leg(Evse(B), 1))));
        Assert.Equal(reason, world.ReasonOf(A, Trip(Leg(Evse(A), 2))));
        Assert.Equal(ReasonCode.CreditExceeded, world.ReasonOf(A, Trip(Leg(Evse(C), 3))));
    }

    [Theory]
    [InlineData(2, "br-bbb", null)]
    [InlineData(3, "br-bbb", ReasonCode.AmountTooLarge)]
    [InlineData(3, "br-aaa", ReasonCode.AmountTooLarge)]
    public void Holds_are_bounded_without_a_credit_limit(
        int edition, string cpo, ReasonCode? reason)
    {
        LedgerWorld world =
            WithStations(Rules.Default with { Edition = edition, CreditLimit = Money.AmountMax });
        EvseId evse = Evse(CompanyId.Parse(cpo));
        TripId trip = world.Confirm(A, Leg(evse, 0, ClearingLimits.DebtMax));

        Assert.Equal(reason, world.ReasonOf(A, Trip(Leg(evse, 2))));
        Assert.Equal(reason, world.ReasonOf(A, new ExtendLeg(
            new LegId(trip, 1), Slot(0).Until, 20_001,
            new Money(ClearingLimits.DebtMax + 1, Currency.Brl))));
    }

    [Fact]
    public void Penalties_that_a_CPO_owes_are_bounded()
    {
        Working state = new(WithStations().State, Start);
        Debts.Add(state, new Claim(B, A, new Money(ClearingLimits.DebtMax + 1, Currency.Brl)));

        Assert.Equal(ReasonCode.AmountTooLarge, ReasonForHold(state, B));
        Assert.Null(ReasonForHold(state, C));
    }

    [Theory]
    [InlineData("br-aaa")]
    [InlineData("br-bbb")]
    public void Accounts_stop_growing_long_before_they_overflow(string company)
    {
        Working state = new(WithStations().State, Start);
        state.Accounts.Put(
            new AccountId(CompanyId.Parse(company), AccountKind.Clearing, Currency.Brl),
            new Account(ClearingLimits.TurnoverMax, ClearingLimits.TurnoverMax));

        Assert.Equal(ReasonCode.AmountTooLarge, ReasonForHold(state, B));
    }

    [Theory]
    [InlineData(3, ClearingLimits.DisputesByDefaultMax, DisputeState.Credited)]
    [InlineData(3, ClearingLimits.DisputesByDefaultMax + 1, DisputeState.Upheld)]
    [InlineData(2, ClearingLimits.DisputesByDefaultMax + 1, DisputeState.Credited)]
    public void A_flood_of_disputes_is_not_won_by_the_silence_of_the_CPO(
        int edition, int count, DisputeState end)
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = edition });
        for (int slot = 0; slot < count; slot++)
        {
            world.Apply(A, new DisputeCdr(
                Plug.Charged(world, A, Evse(B), slot).Id, DisputeReason.LessEnergy, Digest.Zero,
                Money.Zero(Currency.Brl)));
        }

        Snapshots.AssertComesBack(world);
        world.PassDays(3);
        world.PassDays(3);

        Assert.All(world.State.Of(Tables.Disputes).Values, each => Assert.Equal(end, each.State));
        Assert.Empty(world.State.Of(Tables.OpenDisputes));
    }

    private static ReasonCode? ReasonForHold(Working state, CompanyId cpo) =>
        CreditRules.Refuse(state, A, [Leg(Evse(cpo), 0)])?.Reason?.Code;
}
