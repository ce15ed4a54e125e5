using Tomada.Ledger;
using Tomada.Node.Statements;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>What staff is told of money to come.</summary>
[Collection(nameof(SharedCompany))]
public sealed class MoneyForecastTests(OneCompany company)
{
    private static readonly CompanyId s_a = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_b = CompanyId.Parse("br-bbb");

    [Fact]
    public void A_session_costs_so_far_what_its_cdr_would_say()
    {
        LedgerState state = company.Desk.State;
        Session session = state.Sessions[company.Session];
        Assert.Equal(
            state.Cdrs[company.Session].Total, CdrCheck.CostOf(state, session));
        Session longer = session with { LastMeterWh = session.Start.MeterWh + 900_000 };
        LegId leg = session.Id.Leg;
        Assert.Equal(
            state.Trips[leg.Trip].Legs[leg.Number - 1].Request.PriceCap,
            CdrCheck.CostOf(state, longer));
    }

    [Fact]
    public void Positions_of_several_kinds_add_up_for_each_company_and_currency() => Assert.Equal(
        [
            new Position(s_a, new Money(-30, Currency.Brl)),
            new Position(s_b, new Money(30, Currency.Brl)),
            new Position(s_a, new Money(5, Currency.Eur)),
        ],
        MoneyForecast.Sum(
        [
            new Position(s_a, new Money(-10, Currency.Brl)),
            new Position(s_b, new Money(10, Currency.Brl)),
            new Position(s_a, new Money(5, Currency.Eur)),
            new Position(s_a, new Money(-20, Currency.Brl)),
            new Position(s_b, new Money(20, Currency.Brl)),
        ]));

    [Fact]
    public void A_period_that_ends_by_itself_has_a_cut_off()
    {
        Timestamp now = Timestamp.Parse("2026-12-01T10:30:00.000Z");
        Assert.Null(PeriodSchedule.NextEnd(Rules.Default, now));
        Assert.Equal(
            Timestamp.Parse("2026-12-02T00:00:00.000Z"),
            PeriodSchedule.NextEnd(Rules.Default with { PeriodMs = 86_400_000 }, now));
    }

    [Fact]
    public void An_unconfirmed_payment_is_due_one_payment_time_after_its_period()
    {
        Timestamp closed = Timestamp.Parse("2026-12-01T00:00:00.000Z");
        Money amount = new(100, Currency.Brl);
        Period period = new(
            3, PeriodState.Closed, new Timestamp(0), closed, [],
            [
                new Payment(1, s_a, s_b, amount, PaymentState.Confirmed, null),
                new Payment(2, s_a, s_b, amount, PaymentState.Reported, Digest.Zero),
            ]);
        Timestamp due = closed.Plus(MoneyForecast.PaymentTime);
        OpenPayment late = Assert.Single(MoneyForecast.Open([period], Rules.Default));
        Assert.Equal((3, 2, due), (late.Period, late.Payment.Number, late.Due));
        Rules quick = Rules.Default with { PaymentMs = 60_000 };
        Assert.Equal(
            closed.Plus(TimeSpan.FromMinutes(1)),
            Assert.Single(MoneyForecast.Open([period], quick)).Due);
    }
}
