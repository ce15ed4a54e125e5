using CsCheck;
using Tomada.Ledger.Tests.Charging;
using Tomada.Ledger.Tests.Trips;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>
/// Random charges, penalties, credits, closings and payments in two currencies: the books must come
/// to the same as a ledger that nets nothing.
/// </summary>
public sealed class NaiveLedgerTests
{
    private static readonly Digest s_reference = Digest.Of([1]);

    /// <summary>The third company's price, in another currency than the others'.</summary>
    private static readonly Tariff s_euros = new(
        Currency.Eur,
        [new TariffElement([new PriceComponent(TariffDimension.Energy, 450_000, 1)])]);

    private static readonly AccountKind[] s_owed =
        [AccountKind.Suspense, AccountKind.Clearing, AccountKind.Settlement];

    private static readonly Gen<Deed> s_deed = Gen.Select(
        Gen.Frequency(
            (6, Gen.Const(DeedKind.Charge)),
            (2, Gen.Const(DeedKind.Break)),
            (3, Gen.Const(DeedKind.Credit)),
            (3, Gen.Const(DeedKind.Close)),
            (3, Gen.Const(DeedKind.Pay))),
        Gen.Int[0, 2],
        Gen.Int[0, 2],
        Gen.Int[1, 30_000],
        (kind, home, owner, size) => new Deed(
            kind, LedgerWorld.Companies[home], LedgerWorld.Companies[owner], size));

    /// <summary>So that there is a payment in each currency whatever comes.</summary>
    private static readonly Deed[] s_first =
    [
        new(DeedKind.Charge, LedgerWorld.A, LedgerWorld.B, 20_000),
        new(DeedKind.Charge, LedgerWorld.B, LedgerWorld.C, 20_000),
        new(DeedKind.Close, LedgerWorld.A, LedgerWorld.A, 1),
    ];

    private enum DeedKind
    {
        Charge,
        Break,
        Credit,
        Close,
        Pay,
    }

    [Fact]
    public void Whatever_happens_the_books_come_to_the_plain_sums_of_all_debts() =>
        s_deed.Array[4, 16].Sample(
            deeds =>
            {
                LedgerWorld world = LedgerWorld.WithStations();
                world.Submit(
                    LedgerWorld.C,
                    new PutTariff(LedgerWorld.TariffOf(LedgerWorld.C), s_euros));
                Deed[] all = [.. s_first, .. deeds];
                for (int i = 0; i < all.Length; i++)
                {
                    Do(world, all[i], i);
                }

                Assert.Equal(2, world.State.Periods[1].Payments.Length);
                AssertSame(world);
                AssertFewPayments(world);
                AssertReplays(world, 1 + (deeds[0].Size % world.Blocks.Count));
            },
            iter: 12);

    private static void Do(LedgerWorld world, Deed deed, int slot)
    {
        switch (deed.Kind)
        {
            case DeedKind.Charge:
                Charge(world, deed, slot);
                break;
            case DeedKind.Break:
                LegId leg = new(world.Confirm(deed.Home, LegOf(deed, slot)), 1);
                world.Submit(deed.Owner, BreakLegTests.Break(world, leg, signed: true));
                break;
            case DeedKind.Credit:
                Credit(world, deed);
                break;
            case DeedKind.Close:
                world.Submit(deed.Home, new ClosePeriod(world.State.Periods.Keys.Last()));
                break;
            default:
                Pay(world);
                break;
        }
    }

    private static void Charge(LedgerWorld world, Deed deed, int slot)
    {
        LegRequest request = LegOf(deed, slot);
        LegId leg = new(world.Confirm(deed.Home, request), 1);
        Plug plug = Plug.Of(world, leg, request.Evse, slot);
        world.AppendAt(plug.At(minutes: 2));
        plug.Begin();
        world.AppendAt(plug.At(minutes: 12));
        plug.End(1, plug.At(minutes: 11), deed.Size);
        world.Submit(deed.Home, new AcknowledgeCdr(plug.Id));
        world.Submit(deed.Home, new AcceptCdr(plug.Id));
    }

    /// <summary>Of the newest CDR that moves money and was never disputed, netted or not.</summary>
    private static void Credit(LedgerWorld world, Deed deed)
    {
        Cdr? cdr = world.State.Cdrs.Values.LastOrDefault(each => each.Total.Amount > 0
            && each.Home != each.Owner
            && !world.State.Of(Tables.Disputes).ContainsKey(each.Session));
        if (cdr is not null)
        {
            world.Submit(cdr.Home, new DisputeCdr(
                cdr.Session, DisputeReason.LessEnergy, s_reference,
                cdr.Total with { Amount = deed.Size % cdr.Total.Amount }));
            world.Submit(cdr.Owner, new CreditCdr(cdr.Session));
        }
    }

    private static void Pay(LedgerWorld world)
    {
        foreach (Period period in world.State.Periods.Values)
        {
            if (period.Payments.FirstOrDefault(each => each.State == PaymentState.Instructed)
                is { } due)
            {
                world.Submit(due.From, new ReportPayment(period.Number, due.Number, s_reference));
                world.Submit(due.To, new ConfirmPayment(period.Number, due.Number, s_reference));
                return;
            }
        }
    }

    /// <summary>After every block, not only in the end.</summary>
    private static void AssertSame(LedgerWorld world)
    {
        NaiveLedger naive = new();
        foreach (AppliedBlock block in world.Blocks)
        {
            naive.Read(block);
            Assert.All(NetsOf(block.After), each => Assert.Equal(
                naive.NetOf(each.Company, each.Currency), each.Net));
        }
    }

    private static void AssertFewPayments(LedgerWorld world) => Assert.All(
        world.State.Periods.Values.SelectMany(period => period.Positions
            .GroupBy(position => position.Net.Currency)
            .Select(group => (
                Companies: group.Count(position => position.Net.Amount != 0),
                Payments: period.Payments.Count(each => each.Amount.Currency == group.Key)))),
        each => Assert.InRange(each.Payments, 0, Math.Max(0, each.Companies - 1)));

    /// <summary>Another replica comes to the same books from any part of the log.</summary>
    private static void AssertReplays(LedgerWorld world, int blocks)
    {
        LedgerState state = LedgerState.FromGenesis(world.State.Genesis);
        foreach (AppliedBlock block in world.Blocks.Take(blocks))
        {
            Assert.True(
                BlockExecution.TryApply(
                    state, block.Block, LedgerWorld.Verify, out AppliedBlock? again,
                    out string? why),
                why);
            state = again!.After;
        }

        Assert.Equal(NetsOf(world.Blocks[blocks - 1].After), NetsOf(state));
    }

    private static IEnumerable<(CompanyId Company, Currency Currency, long Net)> NetsOf(
        LedgerState state) =>
        from company in LedgerWorld.Companies
        from currency in new[] { Currency.Brl, Currency.Eur }
        select (company, currency, s_owed.Sum(kind => Books.BalanceOf(
            state.Accounts, new AccountId(company, kind, currency))));

    private static LegRequest LegOf(Deed deed, int slot)
    {
        Tariff price = deed.Owner == LedgerWorld.C ? s_euros : LedgerWorld.Price;
        return LedgerWorld.Leg(LedgerWorld.Evse(deed.Owner), slot) with
        {
            Tariff = price.Hash(),
            PriceCap = new Money(5_000, price.Currency),
        };
    }

    private sealed record Deed(DeedKind Kind, CompanyId Home, CompanyId Owner, int Size);
}
