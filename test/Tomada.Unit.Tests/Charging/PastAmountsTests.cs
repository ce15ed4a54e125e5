using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging.Tests;

public sealed class PastAmountsTests
{
    private static readonly LegId s_leg = new(new TripId(Digest.Of([1])), 1);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Each_credit_has_its_own_time_and_amount(bool isReverseCharged)
    {
        CompanyCharge charge = new(
            $"{s_leg}", ChargeType.NoShow, ChargeState.Credited, LedgerWorld.A,
            LedgerWorld.Evse(LedgerWorld.B), new(1), new(1), 0, Brl(isReverseCharged ? 125 : 100))
        {
            ReverseChargedTax = isReverseCharged ? Brl(25) : null,
        };
        Dispute dispute = new(
            s_leg, LedgerWorld.A, LedgerWorld.B, default, Digest.Zero, Brl(1_000), Brl(600),
            DisputeState.Credited, new(30), 1, null, [], new(30), 3,
            Earlier: [new(2, 1_000, 800, new(20))]);

        var past = PastAmounts.List(
            charge, new(10), dispute, [Credit(50, 300, 100), Credit(40, 600, 300)]);

        Assert.Equal(
            [(10, 1_000), (20, 800), (30, 600), (40, 300), (50, 100)],
            past.Select(each => (each.At.UnixMs, each.Charge.Owed!.Value.Amount)));
        Assert.Same(charge, past[^1].Charge);
    }

    private static Money Brl(long cents) => new(cents, Currency.Brl);

    private static IssuedCredit Credit(long at, long from, long to) =>
        new(LedgerWorld.B, LedgerWorld.A, new(at), new(s_leg, 1, 4, Brl(from), Brl(to), []));
}
