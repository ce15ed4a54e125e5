using CsCheck;
using Tomada.Ledger.Tests.Charging;
using Tomada.Ledger.Tests.Trips;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>
/// Random histories of sessions, words about CDRs, closings and payments, allowed or not. The world
/// repeats every block and checks every invariant after it.
/// </summary>
public class ClearingHistoryTests
{
    private static readonly Gen<Deed> s_deed = Gen.Select(
        Gen.Frequency(
            (4, Gen.Const(DeedKind.Charge)),
            (2, Gen.Const(DeedKind.ChargeWithoutEnd)),
            (2, Gen.Const(DeedKind.Break)),
            (5, Gen.Const(DeedKind.Acknowledge)),
            (4, Gen.Const(DeedKind.Accept)),
            (2, Gen.Const(DeedKind.Close)),
            (3, Gen.Const(DeedKind.Report)),
            (3, Gen.Const(DeedKind.Confirm)),
            (1, Gen.Const(DeedKind.Limit)),
            (3, Gen.Const(DeedKind.Dispute)),
            (4, Gen.Const(DeedKind.Answer)),
            (1, Gen.Const(DeedKind.WaitADay))),
        Gen.Int[0, 2],
        Gen.Int[0, 5],
        Gen.Int[0, 30_000],
        (kind, company, choice, energyWh) =>
            new Deed(kind, LedgerWorld.Companies[company], choice, energyWh));

    private enum DeedKind
    {
        Charge,
        ChargeWithoutEnd,
        Break,
        Acknowledge,
        Accept,
        Close,
        Report,
        Confirm,
        Limit,
        Dispute,
        Answer,
        WaitADay,
    }

    [Fact]
    public void Whatever_companies_do_the_books_agree_and_in_the_end_all_is_paid() =>
        s_deed.Array[1, 30].Sample(
            deeds =>
            {
                // In every second history periods end by themselves, and payments fall due.
                LedgerWorld world = LedgerWorld.WithStations(deeds.Length % 2 == 0
                    ? Rules.Default
                    : Rules.Default with { PeriodMs = 3_600_000, PaymentMs = 7_200_000 });
                foreach (Deed deed in deeds)
                {
                    Do(world, deed);
                }

                Snapshots.AssertComesBack(world);
                SettleEverything(world);
                Snapshots.AssertComesBack(world);
                AssertLetsGo(world);
                Assert.All(
                    Retired(world).SelectMany(x => x.Cdrs),
                    x => Assert.True(x.State is CdrState.Settled or CdrState.Credited));
                Assert.DoesNotContain(
                    world.State.Of(Tables.BrokenLegs).Values, broken => broken.IsOpen);
                Assert.Empty(world.State.Holds);
                foreach ((AccountId id, _) in world.State.Accounts)
                {
                    long balance = Books.BalanceOf(world.State.Accounts, id);
                    Assert.Equal(id.Kind == AccountKind.Paid ? Earned(world, id) : 0, balance);
                }
            },
            iter: CheckLevel.IsLong ? 100 : 8);

    private static void Do(LedgerWorld world, Deed deed)
    {
        switch (deed.Kind)
        {
            case DeedKind.Charge:
            case DeedKind.ChargeWithoutEnd:
            case DeedKind.Break:
                Charge(world, deed);
                break;
            case DeedKind.Acknowledge when Pick(world.State.Cdrs.Keys, deed) is { } id:
                world.Submit(Sender(world.State.Cdrs[id].Home, deed), new AcknowledgeCdr(id));
                break;
            case DeedKind.Accept when Pick(world.State.Cdrs.Keys, deed) is { } id:
                world.Submit(Sender(world.State.Cdrs[id].Home, deed), new AcceptCdr(id));
                break;
            case DeedKind.Close:
                world.Submit(deed.Company, new ClosePeriod(world.State.Periods.Keys.Last()));
                break;
            case DeedKind.Report when Pick(Payments(world), deed) is var (period, payment):
                world.Submit(
                    Sender(payment.From, deed),
                    new ReportPayment(period, payment.Number, Reference));
                break;
            case DeedKind.Confirm when Pick(Payments(world), deed) is var (period, payment):
                world.Submit(
                    Sender(payment.To, deed),
                    new ConfirmPayment(period, payment.Number, Reference));
                break;
            case DeedKind.Limit:
                world.Submit(deed.Company, new SetCreditLimit(
                    LedgerWorld.Companies[deed.Choice % 3],
                    Currency.Brl,
                    deed.EnergyWh % 5 == 0 ? null : deed.EnergyWh));
                break;
            case DeedKind.Dispute when Pick(Charges(world).Keys, deed) is { } id:
                Claim claim = Charges(world)[id];
                world.Submit(Sender(claim.Debtor, deed), new DisputeCdr(
                    id, DisputeReason.LessTime, Reference,
                    claim.Amount with { Amount = claim.Amount.Amount * deed.Choice / 5 }));
                break;
            case DeedKind.Answer
                when Pick(world.State.Of(Tables.Disputes).Keys, deed) is { } id:
                Answer(world, world.State.Of(Tables.Disputes)[id], deed);
                break;
            case DeedKind.WaitADay:
                world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(1)));
                break;
            default:
                // There is nothing yet that the deed could be about.
                break;
        }
    }

    private static Digest Reference { get; } = Digest.Of([1]);

    private static SortedDictionary<ChargeId, Claim> Charges(LedgerWorld world) => new(
        world.State.Cdrs.Values
            .Select(cdr => ((ChargeId)cdr.Session, PeriodRules.ClaimOf(cdr)))
            .Concat(world.State.Of(Tables.BrokenLegs).Values
                .Select(broken => ((ChargeId)broken.Leg, broken.Claim)))
            .ToDictionary(each => each.Item1, each => each.Item2));

    private static void Answer(LedgerWorld world, Dispute dispute, Deed deed)
    {
        ChargeId id = dispute.Session;
        (CompanyId sender, Body body) = deed.Choice switch
        {
            0 => (dispute.Debtor, (Body)new WithdrawDispute(id)),
            1 => (dispute.Creditor, new CreditCdr(id)),
            2 or 3 => (dispute.Creditor, new UpholdCdr(id, Reference)),
            _ => (deed.Company, new VoteDispute(id, deed.EnergyWh % 2 == 0)),
        };
        world.Submit(Sender(sender, deed), body);
    }

    private static void Charge(LedgerWorld world, Deed deed)
    {
        CompanyId home = LedgerWorld.Companies[deed.Choice % 3];
        EvseId evse = LedgerWorld.Evse(deed.Company, 1 + (deed.Choice / 3));
        int slot = NextSlot(world);
        TransactionEntry asked = world.Submit(home, LedgerWorld.Trip(LedgerWorld.Leg(evse, slot)));
        if (!asked.Outcome.IsApplied)
        {
            return;
        }

        LegId leg = new(Assert.IsType<TripHeld>(asked.Effects[0]).Trip, 1);
        world.Submit(deed.Company, new AnswerLeg(leg, null));
        if (deed.Kind == DeedKind.Break)
        {
            world.Submit(deed.Company, BreakLegTests.Break(world, leg, deed.EnergyWh % 2 == 0));
            return;
        }

        Plug plug = Plug.Of(world, leg, evse, slot);
        world.AppendAt(plug.At(minutes: 2));
        plug.Begin();
        world.AppendAt(plug.At(minutes: 12));
        plug.Report(1, plug.At(minutes: 11), deed.EnergyWh);
        if (deed.Kind == DeedKind.Charge)
        {
            plug.End(2, plug.At(minutes: 12), deed.EnergyWh);
        }
    }

    /// <summary>Every deadline passes, every home accepts, everybody pays.</summary>
    private static void SettleEverything(LedgerWorld world)
    {
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(3)));
        foreach (Cdr cdr in world.State.Cdrs.Values)
        {
            world.Submit(cdr.Home, new AcknowledgeCdr(cdr.Session));
        }

        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(3)));
        CloseAndPay(world);

        // A refund waits until its charge has been paid, so it may need another period.
        CloseAndPay(world);
    }

    private static void CloseAndPay(LedgerWorld world)
    {
        world.Submit(LedgerWorld.A, new ClosePeriod(world.State.Periods.Keys.Last()));
        // Where the rules set a period length, the period ends only when that is over.
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromHours(1)));
        foreach ((int period, Payment payment) in Payments(world).ToArray())
        {
            world.Submit(payment.From, new ReportPayment(period, payment.Number, Reference));
            world.Submit(payment.To, new ConfirmPayment(period, payment.Number, Reference));
        }

        Assert.All(
            world.State.Periods.Values.SkipLast(1), x => Assert.Equal(PeriodState.Final, x.State));
    }

    /// <summary>A while after the end nothing of it is left in the state but the totals.</summary>
    private static void AssertLetsGo(LedgerWorld world)
    {
        Timestamp later = new(world.State.Time.UnixMs + (5 * LedgerLimits.EndedStaysMs));
        world.AppendAt(later);
        world.Append();
        Assert.Empty(world.State.Trips);
        Assert.Empty(world.State.Sessions);
        Assert.Empty(world.State.Cdrs);
        Assert.Empty(world.State.Of(Tables.BrokenLegs));
        Assert.Empty(world.State.Of(Tables.Disputes));
        Assert.Single(world.State.Periods);
        Snapshots.AssertComesBack(world);
    }

    private static long Earned(LedgerWorld world, AccountId id) =>
        world.State.Cdrs.Values.Concat(Retired(world).SelectMany(x => x.Cdrs)).Sum(cdr =>
            (cdr.Owner == id.Company ? cdr.Total.Amount : 0)
                - (cdr.Home == id.Company ? cdr.Total.Amount : 0))
        + world.State.Of(Tables.BrokenLegs).Values
            .Concat(Retired(world).SelectMany(x => x.Broken)).Sum(broken =>
            (broken.Home == id.Company ? broken.Penalty.Amount : 0)
                - (broken.Owner == id.Company ? broken.Penalty.Amount : 0))
        + Retired(world).SelectMany(x => x.Disputes ?? [])
            .Where(dispute => dispute.State == DisputeState.Credited)
            .Sum(dispute => (dispute.Total.Amount - dispute.Admitted.Amount)
                * (dispute.Debtor == id.Company ? 1
                    : dispute.Creditor == id.Company ? -1 : 0));

    private static IEnumerable<RetiredTrip> Retired(LedgerWorld world) =>
        world.Blocks.SelectMany(block => block.Retired.Trips);

    private static IEnumerable<(int Period, Payment Payment)> Payments(LedgerWorld world) =>
        world.State.Periods.Values.SelectMany(
            period => period.Payments.Select(payment => (period.Number, payment)));

    private static int NextSlot(LedgerWorld world)
    {
        long afterFirst = world.State.Time.UnixMs - LedgerWorld.Slot(0).From.UnixMs;
        return afterFirst < 0 ? 0 : (int)(afterFirst / 1_800_000) + 1;
    }

    // One time in six the deed's own company tries, whether it may or not.
    private static CompanyId Sender(CompanyId allowed, Deed deed) =>
        deed.EnergyWh % 6 == 0 ? deed.Company : allowed;

    private static T? Pick<T>(IEnumerable<T> all, Deed deed)
        where T : struct
    {
        T[] items = [.. all];
        return items.Length == 0 ? null : items[(deed.EnergyWh + deed.Choice) % items.Length];
    }

    private sealed record Deed(DeedKind Kind, CompanyId Company, int Choice, int EnergyWh);
}
