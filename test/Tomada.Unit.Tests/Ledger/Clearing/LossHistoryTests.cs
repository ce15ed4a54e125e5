using System.Collections.Immutable;
using CsCheck;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>Any debts, and any companies that never pay, until nothing moves.</summary>
public class LossHistoryTests
{
    private static readonly CompanyId[] s_companies =
        [.. "abcdefgh".Select(each => CompanyId.Parse($"br-{each}00"))];

    private static readonly Currency[] s_currencies = [Currency.Brl, Currency.Eur];

    private static readonly Gen<Claim[]> s_claims = Gen.Select(
        Gen.Int[0, s_companies.Length - 1],
        Gen.Int[0, s_companies.Length - 1],
        Gen.Int[0, 1],
        Gen.Frequency((3, Gen.Long[1, 9]), (1, Gen.Long[1, 100_000_000])),
        (debtor, creditor, currency, amount) => new Claim(
            s_companies[debtor], s_companies[creditor], new Money(amount, s_currencies[currency])))
        .Array[1, 60];

    private readonly LedgerState _genesis = LedgerWorld.Empty().State;

    [Fact]
    public void Losses_come_to_rest_at_whom_they_were_owed_and_every_position_stays() =>
        Gen.Select(s_claims, Gen.Int[0, 255]).Sample((claims, failing) =>
        {
            ImmutableArray<Position> positions = Netting.Positions(claims);
            Working state = new(_genesis, _genesis.Time);
            Period period = new(
                1, PeriodState.Closed, _genesis.Time, _genesis.Time, positions,
                Netting.Payments(positions));
            GrossDebts.Add(state, 1, claims);
            foreach (int window in Enumerable.Range(1, 1_000))
            {
                ImmutableArray<Payment> before = period.Payments;
                period = period with { Payments = Pass(LossReturning.Run(state, period)) };
                if (!period.Payments.Any(each => each.IsOpen))
                {
                    period = period with { State = PeriodState.Final };
                    GrossDebts.Forget(state, period);
                }

                PeriodInvariants.Check(ClearingRows.Of(state), period);
                PeriodInvariants.CheckGross(state.Of(Tables.GrossDebts).Rows, period, claims);
                if (before.SequenceEqual(period.Payments))
                {
                    AssertRests(period, claims);
                    return;
                }
            }

            Assert.Fail("losses still move after a thousand windows");

            // Who pays does so within the window in which it is asked to.
            ImmutableArray<Payment> Pass(ImmutableArray<Payment> payments) =>
            [
                .. payments.Select(each => each.State != PaymentState.Instructed ? each : each with
                {
                    State = Fails(each.From) ? PaymentState.Overdue : PaymentState.Confirmed,
                }),
            ];

            bool Fails(CompanyId company) =>
                (failing >> Array.IndexOf(s_companies, company) & 1) == 1;
        });

    /// <summary>A loss of one that another bears takes a share and a cover.</summary>
    [Theory]
    [InlineData(3, PaymentState.Returned)]
    [InlineData(2, PaymentState.Overdue)]
    public void A_loss_returns_only_where_there_is_room_for_what_takes_its_place(
        int room, PaymentState end)
    {
        (CompanyId a, CompanyId b, CompanyId c) = (s_companies[0], s_companies[1], s_companies[2]);
        Money one = new(1, Currency.Brl);
        Working state = new(_genesis, _genesis.Time);
        GrossDebts.Add(state, 1, [new Claim(a, b, one)]);
        Payment lost = new(1, a, c, one, PaymentState.Overdue, null);
        Period full = new(1, PeriodState.Closed, _genesis.Time, _genesis.Time, [],
        [
            lost,
            .. Enumerable.Range(2, LedgerLimits.PeriodPaymentsMax - 1 - room)
                .Select(number => lost with { Number = number, State = PaymentState.Confirmed }),
        ]);

        Assert.Equal(end, LossReturning.Run(state, full)[0].State);
    }

    private static void AssertRests(Period period, Claim[] claims)
    {
        Assert.InRange(period.Payments.Length, 0, LedgerLimits.PeriodPaymentsMax);
        Assert.All(period.Payments, each => Assert.True(each.Amount.Amount > 0));
        foreach (Payment loss in period.Payments.Where(each => each.Kind == PaymentKind.Loss))
        {
            Assert.Contains(claims, each =>
                (each.Debtor == loss.From && each.Creditor == loss.To)
                || period.Payments.Any(cover => cover.From == loss.From && cover.To == loss.To));
        }
    }
}
