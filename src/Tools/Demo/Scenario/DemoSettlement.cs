using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Turns CDRs into payments: disputes one CDR, closes the period, and pays the balances.
/// </summary>
internal sealed class DemoSettlement(DemoWorld world, DemoTrip trip)
{
    private const int Period = 1;

    private const long PeriodMs = 60_000;

    /// <summary>At this speed, the period ends within a second.</summary>
    private const int ClosingFactor = 60;

    public async Task RunAsync(CancellationToken stop)
    {
        world.Display.Chapter("The companies settle up");
        await DisputeAsync(await CdrsAsync(stop), stop);
        ProveSums(await CloseByRuleAsync(stop));
        await new DemoPayments(world, trip, Period).RunAsync(stop);

        SettlementAnswer final = await world.PeriodAsync(Period, PeriodState.Final, stop);
        world.Prove(
            Criterion.Exactly(
                "payments-confirmed",
                final.Payments.Count(each => each.State == PaymentState.Confirmed),
                final.Payments.Count(),
                "payments",
                "The money goes through a simulated bank, and each payee confirms it on the "
                + "ledger."),
            ["settlements", $"{Period}"]);
    }

    private void ProveSums(SettlementAnswer closed)
    {
        Position[] positions = [.. closed.Positions.Select(each => each.Read(Position.Codec))];
        var currencies = positions.GroupBy(each => each.Net.Currency);
        world.Prove(
            Criterion.Exactly(
                "settlement-sums-to-zero",
                currencies.Count(each => each.Sum(position => position.Net.Amount) == 0),
                currencies.Count(),
                "currencies",
                "The settlement period ends, and netting leaves balances that add up to zero:"),
            ["settlements", $"{Period}"],
            ("amount", positions.Sum(each => each.Net.Amount)), ("count", positions.Length));
        foreach ((CompanyId company, Money balance) in positions)
        {
            long net = balance.Amount;
            world.Display.Copyable(
                $"{world.Company(company).Name,-20} {(net < 0 ? "pays" : "receives"),-8} "
                + $"{new Money(Math.Abs(net), Currency.Brl),10}");
        }
    }

    /// <summary>
    /// The eMSP admits half of a CDR, the CPO upholds it, and the third company decides.
    /// </summary>
    private async Task DisputeAsync(LegAnswer[] legs, CancellationToken stop)
    {
        LegAnswer leg = legs.First(each => each.Owner != world.A.Id);
        CompanyId owner = leg.Owner;
        SessionId session = leg.Cdr!.Id;
        Money total = leg.Cdr.Total;
        Money admitted = total with { Amount = total.Amount / 2 };
        Digest evidence = Digest.Of("what the car's own meter says"u8);
        await world.A.SubmitAsync(
            new DisputeCdr(session, DisputeReason.LessEnergy, evidence, admitted),
            world.Decisions,
            stop);
        await world.Company(owner).SubmitAsync(
            new UpholdCdr(session, evidence), world.Decisions, stop);
        DemoCompany judge =
            world.Companies.Single(each => each.Id != owner && each.Id != world.A.Id);
        await judge.SubmitAsync(new VoteDispute(session, false), world.Decisions, stop);
        TripAnswer after =
            await world.TripAsync(world.B, trip.Id, seen => seen.Legs.Any(IsCredited), stop);
        world.Prove(
            Criterion.Exactly(
                "dispute-decided",
                after.Legs.Count(IsCredited),
                1,
                "charge",
                $"{world.A.Name} disputes a CDR of {total} from {world.Company(owner).Name}. "
                + $"{judge.Name}, which is not involved, decides that only {admitted} is due."),
            ["bills", $"{session}"],
            ("amount", total.Amount),
            ("due", after.Legs.First(IsCredited).Cdr!.Remaining!.Value.Amount));
    }

    private static bool IsCredited(LegAnswer leg) => leg.Cdr?.State == CdrState.Credited;

    /// <summary>Lets the period end by itself, after a vote on its length.</summary>
    private async Task<SettlementAnswer> CloseByRuleAsync(CancellationToken stop)
    {
        await world.Clock.SetAsync(
            ClosingFactor,
            rules => rules with { PeriodMs = PeriodMs, PaymentMs = DemoPayments.DueAfterMs },
            stop);
        SettlementAnswer closed = await world.PeriodAsync(Period, PeriodState.Closed, stop);

        // Hours will pass in seconds while a payment is late. No period may end during them.
        await world.Clock.SetAsync(
            1, rules => rules with { PeriodMs = null, PaymentMs = DemoPayments.LossAfterMs }, stop);
        return closed;
    }

    /// <summary>Checks that every leg has an accepted CDR within its price cap.</summary>
    private async Task<LegAnswer[]> CdrsAsync(CancellationToken stop)
    {
        TripAnswer[] seen = await Task.WhenAll(world.Up.Select(each => world.TripAsync(
            each, trip.Id, all => all.Legs.All(leg => leg.Cdr?.State == CdrState.Accepted), stop)));
        LegAnswer[] legs = [.. seen[0].Legs];
        long total = legs.Sum(leg => leg.Cdr!.Total.Amount);
        world.Prove(
            Criterion.Exactly(
                "cdrs",
                legs.Count(leg => leg.Cdr!.Total.Amount <= leg.PriceCap.Amount && seen.All(
                    other => other.Legs.ElementAt(leg.Number - 1).Cdr!.Total == leg.Cdr.Total)),
                legs.Length,
                "CDRs",
                $"Every node computes the same {legs.Length} charge detail records (CDRs) for "
                + "Alice's trip. Each is within its reserved price, and they total "
                + $"{new Money(total, Currency.Brl)}."),
            ["trips", trip.Id],
            ("amount", total), ("count", seen.Length));
        return legs;
    }
}
