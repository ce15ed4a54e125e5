using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.Clearing.ClearingSteps;

namespace Tomada.Ledger.Tests.Clearing;

public class CreditLimitTests
{
    private static readonly EvseId s_b = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly EvseId s_c = LedgerWorld.Evse(LedgerWorld.C);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_creditor_bounds_what_a_debtor_may_owe_it_and_the_refusal_names_all_of_it()
    {
        Limit(LedgerWorld.B, LedgerWorld.A, 6_000);
        _world.Hold(LedgerWorld.A, LegWithCap(s_b, 0, 4_000));

        Outcome tooMuch = Ask(LedgerWorld.A, LegWithCap(s_b, 1, 2_001)).Outcome;

        Assert.Equal(OutcomeCode.LimitExceeded, tooMuch.Code);
        Assert.Equal(ReasonCode.CreditorLimitExceeded, tooMuch.Reason?.Code);
        Assert.Equal(
            "br-bbb lets br-aaa owe it 60.00 BRL; it owes 40.00 BRL, and 20.01 BRL more are "
                + "too much",
            tooMuch.Detail);
        Assert.True(Ask(LedgerWorld.A, LegWithCap(s_b, 1, 2_000)).Outcome.IsApplied);
    }

    [Fact]
    public void It_binds_nobody_else_and_no_other_currency()
    {
        Limit(LedgerWorld.B, LedgerWorld.A, 0);
        Limit(LedgerWorld.C, LedgerWorld.A, 0, Currency.Eur);

        Assert.Equal(
            ReasonCode.CreditorLimitExceeded,
            Ask(LedgerWorld.A, LegWithCap(s_b, 0, 1)).Outcome.Reason?.Code);
        Assert.True(Ask(LedgerWorld.A, LedgerWorld.Leg(s_c, 0)).Outcome.IsApplied);
        Assert.True(Ask(LedgerWorld.C, LedgerWorld.Leg(s_b, 0)).Outcome.IsApplied);
    }

    [Fact]
    public void The_rules_limit_counts_wherever_no_creditor_has_set_one()
    {
        LedgerWorld world = LedgerWorld.WithStations(Rules.Default with { CreditLimit = 5_000 });
        Limit(LedgerWorld.B, LedgerWorld.A, 9_000, world: world);

        // Both legs at once: one within what B allows, the other within the rules.
        Assert.Equal(
            ReasonCode.CreditExceeded,
            Ask(
                LedgerWorld.A, world, LegWithCap(s_b, 0, 9_000),
                LegWithCap(s_c, 1, 5_001)).Outcome.Reason?.Code);
        Assert.True(
            Ask(
                LedgerWorld.A, world, LegWithCap(s_b, 0, 9_000),
                LegWithCap(s_c, 1, 5_000)).Outcome.IsApplied);
        Limit(LedgerWorld.B, LedgerWorld.A, null, world: world);
        Assert.Equal(
            ReasonCode.CreditExceeded,
            Ask(LedgerWorld.A, world, LegWithCap(s_b, 2, 1)).Outcome.Reason?.Code);
        Assert.Empty(world.State.Of(Tables.CreditLimits));
    }

    [Fact]
    public void The_highest_limit_can_be_used_up_to_the_last_cent()
    {
        long most = LedgerLimits.CreditorLimitMax;
        Limit(LedgerWorld.B, LedgerWorld.A, most);

        Assert.True(Ask(LedgerWorld.A, LegWithCap(s_b, 0, most - 1)).Outcome.IsApplied);
        Assert.Equal(
            ReasonCode.CreditorLimitExceeded,
            Ask(LedgerWorld.A, LegWithCap(s_b, 1, 2)).Outcome.Reason?.Code);
        Assert.True(Ask(LedgerWorld.A, LegWithCap(s_b, 1, 1)).Outcome.IsApplied);
        Assert.Throws<InvariantBrokenException>(
            () => Limit(LedgerWorld.B, LedgerWorld.A, most + 1));
    }

    [Fact]
    public void Legs_of_one_trip_at_one_creditor_count_together()
    {
        Limit(LedgerWorld.B, LedgerWorld.A, 6_000);

        Assert.Equal(
            ReasonCode.CreditorLimitExceeded,
            Ask(
                LedgerWorld.A, LegWithCap(s_b, 0, 3_000), LegWithCap(s_b, 1, 3_001))
                .Outcome.Reason?.Code);
    }

    [Fact]
    public void Creditor_and_debtor_are_told_once_when_the_limit_is_near()
    {
        Limit(LedgerWorld.B, LedgerWorld.A, 10_000);

        Assert.Empty(Told(Ask(LedgerWorld.A, LegWithCap(s_b, 0, 7_999))));
        Assert.Equal(
            [new CreditNearLimit(
                LedgerWorld.B, LedgerWorld.A, 8_000, new Money(10_000, Currency.Brl))],
            Told(Ask(LedgerWorld.A, LegWithCap(s_b, 1, 1))));
        Assert.Empty(Told(Ask(LedgerWorld.A, LegWithCap(s_b, 2, 1))));
        Assert.Equal(
            8_001,
            Assert.Single(Told(Limit(LedgerWorld.B, LedgerWorld.A, 9_000))).Owed);
    }

    [Fact]
    public void What_is_owed_stays_counted_until_the_creditor_has_confirmed_its_payment()
    {
        _world.Hold(LedgerWorld.A, LegWithCap(s_b, 40, 700));
        Assert.Equal(700, Owed(LedgerWorld.B, LedgerWorld.A));
        Plug plug = Plug.Charged(_world, LedgerWorld.A, s_b, 0);
        Assert.Equal(4_000, Owed(LedgerWorld.B, LedgerWorld.A));
        _world.Submit(LedgerWorld.A, new AcknowledgeCdr(plug.Id));
        _world.Submit(LedgerWorld.A, new AcceptCdr(plug.Id));
        _world.Submit(LedgerWorld.C, new ClosePeriod(1));
        Assert.Equal(4_000, Owed(LedgerWorld.B, LedgerWorld.A));
        Limit(LedgerWorld.B, LedgerWorld.A, 4_000);
        Assert.False(Ask(LedgerWorld.A, LegWithCap(s_b, 30, 1)).Outcome.IsApplied);

        _world.Submit(LedgerWorld.A, new ReportPayment(1, 1, Digest.Of([1])));
        Assert.Equal(4_000, Owed(LedgerWorld.B, LedgerWorld.A));
        _world.Submit(LedgerWorld.B, new ConfirmPayment(1, 1, Digest.Of([1])));

        Assert.Empty(_world.State.Of(Tables.Debts));
        Assert.True(Ask(LedgerWorld.A, LegWithCap(s_b, 30, 1)).Outcome.IsApplied);
    }

    [Fact]
    public void What_the_creditor_owes_back_grants_no_credit()
    {
        Plug.Charged(_world, LedgerWorld.B, LedgerWorld.Evse(LedgerWorld.A), 0);
        Limit(LedgerWorld.B, LedgerWorld.A, 100);

        Assert.Equal(4_000, Owed(LedgerWorld.A, LedgerWorld.B));
        Assert.False(Ask(LedgerWorld.A, LegWithCap(s_b, 3, 101)).Outcome.IsApplied);
    }

    [Fact]
    public void A_limit_is_for_another_member_and_in_a_bounded_number_of_currencies()
    {
        Assert.Equal(
            ReasonCode.DebtorIsCreditor,
            Limit(LedgerWorld.B, LedgerWorld.B, 1).Outcome.Reason?.Code);
        Assert.Equal(
            ReasonCode.NotMember,
            Limit(LedgerWorld.B, CompanyId.Parse("br-zzz"), 1).Outcome.Reason?.Code);
        for (int i = 0; i < LedgerLimits.LimitCurrenciesMax; i++)
        {
            Assert.True(Limit(LedgerWorld.B, LedgerWorld.A, i, CurrencyOf(i)).Outcome.IsApplied);
        }

        Assert.Equal(
            ReasonCode.LimitCurrenciesExceeded,
            Limit(LedgerWorld.B, LedgerWorld.A, 1).Outcome.Reason?.Code);
        Assert.True(Limit(LedgerWorld.B, LedgerWorld.A, 7, CurrencyOf(3)).Outcome.IsApplied);
        Assert.Equal(
            new Money(7, CurrencyOf(3)),
            CreditRules.LimitOf(
                _world.State,
                new DebtId(new DebtorId(LedgerWorld.B, LedgerWorld.A), CurrencyOf(3))));
    }

    [Fact]
    public void Who_is_no_member_any_more_gives_and_gets_no_credit()
    {
        Limit(LedgerWorld.C, LedgerWorld.A, 1);
        Limit(LedgerWorld.A, LedgerWorld.C, 1);
        Limit(LedgerWorld.A, LedgerWorld.B, 1);

        _world.Submit(LedgerWorld.C, new Leave());
        Digest leave = new MemberChange.Depart(LedgerWorld.C).Id;
        foreach (CompanyId other in new[] { LedgerWorld.A, LedgerWorld.B })
        {
            _world.Submit(other, new Ready(
                leave, _world.State.Height, _world.State.Tip, _world.State.Time));
        }

        Assert.Equal(2, _world.State.Members.Count);
        Assert.Equal(
            [new DebtorId(LedgerWorld.A, LedgerWorld.B)],
            _world.State.Of(Tables.CreditLimits).Keys);
    }

    private static Currency CurrencyOf(int number) => Currency.Parse($"X{(char)('A' + number)}X");

    private static IEnumerable<CreditNearLimit> Told(TransactionEntry entry)
    {
        Assert.Equal(Outcome.Applied, entry.Outcome);
        return entry.Effects.OfType<CreditNearLimit>();
    }

    private long Owed(CompanyId creditor, CompanyId debtor) => CreditRules.OwedIn(
        _world.State, new DebtId(new DebtorId(creditor, debtor), Currency.Brl));

    private TransactionEntry Ask(CompanyId home, params LegRequest[] legs) =>
        Ask(home, _world, legs);

    private static TransactionEntry Ask(
        CompanyId home, LedgerWorld world, params LegRequest[] legs) =>
        world.Submit(home, LedgerWorld.Trip(legs));

    private TransactionEntry Limit(
        CompanyId creditor,
        CompanyId debtor,
        long? limit,
        Currency? currency = null,
        LedgerWorld? world = null) => (world ?? _world).Submit(
        creditor, new SetCreditLimit(debtor, currency ?? Currency.Brl, limit));
}
