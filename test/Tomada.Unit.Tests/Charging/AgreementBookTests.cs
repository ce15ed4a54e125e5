using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging.Tests;

/// <summary>Which agreement applies when, and when a rebate is owed.</summary>
public sealed class AgreementBookTests
{
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_emsp = CompanyId.Parse("br-bbb");

    [Fact]
    public void An_agreement_applies_from_its_acceptance_until_its_notice_has_run()
    {
        Agreement terms = Terms(1, from: 5);

        Assert.Empty(Spans(Propose(terms)));
        Assert.Equal([(5, 101)], Spans(Propose(terms), Accept(terms, 2)));
        Assert.Equal([(8, 101)], Spans(Propose(terms), Accept(terms, 8)));
        Assert.Equal([(8, 30)], Spans(Propose(terms), Accept(terms, 8), End(terms, 20)));
        Assert.Equal([(8, 18)], Spans(Propose(terms), Accept(terms, 8), End(terms, 1)));
        Assert.Equal(
            [(8, 30)], Spans(Propose(terms), Accept(terms, 8), End(terms, 20), End(terms, 9)));
    }

    [Fact]
    public void Only_the_emsp_gets_the_discount_and_only_while_the_agreement_applies()
    {
        Agreement terms = Terms(1, from: 5);
        AgreementStep[] steps = [.. Confirmed(Propose(terms), Accept(terms, 8), End(terms, 20))];
        AgreementBook book = new(s_emsp, s_cpo, steps);

        Assert.Equal(
            Enumerable.Range(8, 22),
            Enumerable.Range(0, 40).Where(day => !book.RulesAt(Day(day)).IsEmpty));
        Assert.Empty(new AgreementBook(s_cpo, s_emsp, steps).RulesAt(Day(10)));
    }

    [Fact]
    public void A_withdrawn_or_outdated_proposal_cannot_be_accepted_with_an_earlier_date()
    {
        (Agreement old, Agreement next) = (Terms(1, from: 1), Terms(2, from: 2));
        AgreementStep now = new(s_cpo, s_emsp, Day(50));
        AgreementStep? Conclude(params AgreementStep[] steps) =>
            new AgreementBook(s_cpo, s_emsp, steps).Conclude(now);

        Assert.Null(Conclude(Propose(old)));
        Assert.Equal(now with { Confirms = old.Hash() }, Conclude(Propose(old), Accept(old, 1)));
        Assert.Null(Conclude(Propose(old), End(old, 2), Accept(old, 1)));
        Assert.Empty(new AgreementBook(s_cpo, s_emsp, [Propose(old), Accept(old, 1)])
            .SpansOf(s_cpo, Day(100)));
        Assert.Equal(
            now with { Ends = old.Hash() },
            Conclude([.. Confirmed(Propose(next), Accept(next, 3)), Propose(old), Accept(old, 1)]));
    }

    [Fact]
    public void One_company_cannot_make_an_agreement_alone()
    {
        Agreement terms = Terms(1, from: 5);

        Assert.Empty(Spans(Accept(terms, 2), Accept(terms, 3)));
        Assert.Empty(Spans(Propose(terms), Propose(terms) with { At = Day(2) }));
    }

    [Fact]
    public void A_replaced_agreement_does_not_return_unless_its_replacement_never_began()
    {
        (Agreement first, Agreement second) = (Terms(1, from: 5), Terms(2, from: 40));
        AgreementStep[] both =
            [Propose(first), Accept(first, 1), Propose(second), Accept(second, 9)];

        Assert.Equal([(5, 40), (40, 60)], Spans([.. both, End(second, 50)]));
        Assert.Equal([(5, 101)], Spans([.. both, End(second, 20)]));
    }

    [Fact]
    public void Both_nodes_derive_the_same_spans_in_any_order_and_they_never_overlap() =>
        Gen.Select(Gen.Int[1, 60], Gen.Int[1, 60], Gen.Int[1, 120]).Array[1, 5]
            .Select(all => all.SelectMany((each, number) =>
            {
                Agreement terms = Terms(number, each.Item1);
                return Confirmed(Propose(terms), Accept(terms, each.Item2), End(terms, each.Item3));
            }).ToArray())
            .SelectMany(steps => Gen.Shuffle(steps.ToArray()).Select(other => (steps, other)))
            .Sample(
                (steps, other) =>
                {
                    AgreementSpan[] spans =
                        [.. new AgreementBook(s_cpo, s_emsp, steps).SpansOf(s_cpo, Day(100))];
                    Assert.Equal(
                        spans, new AgreementBook(s_emsp, s_cpo, other).SpansOf(s_cpo, Day(100)));
                    Assert.All(
                        spans.Zip(spans.Skip(1)), x => Assert.True(x.First.Until <= x.Second.From));
                },
                iter: 300);

    [Fact]
    public void A_rebate_is_due_from_its_payers_own_result()
    {
        Agreement terms = Terms(1, from: 5);
        List<AgreementStep> steps = [Propose(terms), Accept(terms, 1), Compute(s_emsp, terms, 950)];
        RebatePayment payment = new(s_cpo, 1, Currency.Brl);
        Assert.Empty(Adjustment.List(new(s_cpo, s_emsp, steps)));

        Assert.Equal((AdjustmentState.Due, 900, true), Add(Compute(s_cpo, terms, 900)));
        Assert.Equal(Day(130), Last(steps).Due);
        Assert.Equal((AdjustmentState.Due, 900, false), Add(Compute(s_emsp, terms, 900)));

        // A later result does not undo the one that both have signed.
        Assert.Equal((AdjustmentState.Due, 900, false), Add(Compute(s_emsp, terms, 990)));
        Assert.Equal(
            AdjustmentState.Reported, Add(new(s_cpo, s_emsp, Day(102), Paid: payment)).State);
        Assert.Equal(AdjustmentState.Paid, Add(new(s_emsp, s_cpo, Day(103), Paid: payment)).State);

        (AdjustmentState State, long Total, bool Differs) Add(AgreementStep step)
        {
            steps.Add(step);
            return (Last(steps).State, Last(steps).Total.Amount, Last(steps).Differs);
        }
    }

    [Theory]
    [InlineData("br-aaa", "BRL", "Instructed Reported Overdue Contested WrittenOff SetOff")]
    [InlineData("br-ccc", "BRL", "Instructed Overdue WrittenOff")]
    [InlineData("br-aaa", "EUR", "")]
    [InlineData("br-ccc", "EUR", "")]
    public void A_refund_waits_only_for_its_payees_money_in_that_currency(
        string to, string currency, string held)
    {
        Adjustment rebate = Last([Compute(s_cpo, Terms(1, from: 5), 900)]);
        Money amount = new(7_020, Currency.Parse(currency));

        Assert.Equal(held, string.Join(' ', Enum.GetValues<PaymentState>().Where(each =>
            RefundPolicy.LacksMoney(
                rebate, [new(1, s_emsp, CompanyId.Parse(to), amount, each, null)]))));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(0, true)]
    public void The_emsp_returns_a_negative_rebate_only_after_it_got_the_earlier_one(
        int? lower, bool isHeld)
    {
        Agreement terms = Terms(1, from: 5);
        List<AgreementStep> steps =
            [Compute(s_cpo, terms, 900), Compute(s_cpo, terms, -400, period: 2)];

        Assert.Equal(s_emsp, Last(steps).Payer);
        Assert.True(RefundPolicy.LacksMoney(Last(steps), []));
        steps.Add(new(s_emsp, s_cpo, Day(103), Paid: new(s_cpo, 1, Currency.Brl, lower)));
        Assert.Equal(isHeld, RefundPolicy.LacksMoney(Last(steps), []));
    }

    [Fact]
    public void A_backdated_notice_does_not_reach_into_a_period_with_an_agreed_rebate()
    {
        Agreement terms = Terms(1, from: 5);
        AgreementStep[] steps =
            [Propose(terms), Accept(terms, 1), Compute(s_cpo, terms, 900), End(terms, 1)];

        Assert.Equal([(5, 11)], Spans(steps));
        Assert.Equal([(5, 100)], Spans([.. steps, Compute(s_emsp, terms, 900)]));
    }

    private static Adjustment Last(List<AgreementStep> steps) =>
        Adjustment.List(new(s_cpo, s_emsp, steps)).Last();

    private static Timestamp Day(int day) => new(day * 86_400_000L);

    private static Agreement Terms(int number, int from) => new(
        s_cpo, s_emsp, s_cpo, Day(number), Day(from), null, NoticeDays: 10, PaymentDays: 30,
        [new PriceRule(Currency.Brl, null, 9_000, null, PriceRule.Whole)], "Volume", null);

    private static AgreementStep Propose(Agreement terms) => new(s_cpo, s_emsp, Day(0), terms);

    private static AgreementStep Accept(Agreement terms, int day) =>
        new(s_emsp, s_cpo, Day(day), terms);

    /// <summary>Adds the proposer's confirmation of each acceptance.</summary>
    private static AgreementStep[] Confirmed(params AgreementStep[] steps) =>
    [
        .. steps,
        .. steps.Where(each => each.Agrees is not null && each.Signer == s_emsp)
            .Select(x => new AgreementStep(s_cpo, s_emsp, x.At, Confirms: x.Agrees!.Hash())),
    ];

    private static AgreementStep End(Agreement terms, int day) =>
        new(s_cpo, s_emsp, Day(day), Ends: terms.Hash());

    private static AgreementStep Compute(CompanyId by, Agreement terms, long net, int period = 1) =>
        new(by, by == s_cpo ? s_emsp : s_cpo, Day(100), Computes: new Rebate(
            s_cpo, s_emsp, period, [new(terms.Hash(), Day(5), Day(101))],
            [new(null, false, 1, new Money(net, Currency.Brl), Money.Zero(Currency.Brl))],
            default));

    private static IEnumerable<(long From, long Until)> Spans(params AgreementStep[] steps) =>
        new AgreementBook(s_cpo, s_emsp, Confirmed(steps)).SpansOf(s_cpo, Day(100))
            .Select(each => (each.From.UnixMs / 86_400_000, each.Until.UnixMs / 86_400_000));
}
