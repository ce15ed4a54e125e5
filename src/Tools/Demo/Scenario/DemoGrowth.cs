using Tomada.Api.Public;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using StatusAnswer = Tomada.Api.Control.StatusAnswer;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Admits the companies of --companies, and kills as many as the network tolerates. The others
/// then reserve, charge and settle.
/// </summary>
internal sealed class DemoGrowth(DemoWorld world, DemoTrip trip)
{
    public async Task RunAsync(CancellationToken stop)
    {
        await AdmitAsync(stop);
        DemoCompany[] killed = await KillAsync(stop);
        DemoCompany home = world.Up.First(each => each == world.A || each == world.B);
        await ReserveAsync(killed, stop);
        await SettleAsync(await ChargeAsync(home, stop), stop);
        await RestartAsync(killed, stop);
    }

    private async Task AdmitAsync(CancellationToken stop)
    {
        world.Display.Chapter("More companies join");
        while (world.Companies.Count < world.Options.Companies)
        {
            (DemoCompany company, long height) = await new DemoJoin(world).AddAsync(stop);
            world.Display.Step(
                $"{company.Name} finds the network, is admitted in block {height}, and catches "
                + "up.");
        }

        int members = (await world.StatusesAsync(stop)).Min(each => each.Members.Length);
        world.Prove(
            Criterion.Exactly(
                "companies-admitted", members, world.Options.Companies, "members",
                $"The network has {members} members, of which {world.Quorum} decide a block. "
                + $"{Quorum.CrashesSurvived(members)} may fail, and {Quorum.Faults(members)} may "
                + "lie."),
            ["companies"]);
    }

    /// <summary>Kills the leader and the newest members, which have no charging stations.</summary>
    private async Task<DemoCompany[]> KillAsync(CancellationToken stop)
    {
        int members = world.Companies.Count;
        int count = Quorum.CrashesSurvived(members);
        world.Display.Chapter($"{count} of {members} companies {(count == 1 ? "fails" : "fail")}");
        BlockSummaryAnswer last = await world.Companies[^1].Public.Blocks(max: 1).FirstAsync(stop);
        DemoCompany leader = world.Company(last.Proposer);
        DemoCompany[] killed =
            [.. world.Companies.Reverse().Prepend(leader).Distinct().Take(count)];
        await Task.WhenAll(killed.Select(each => each.KillNodeAsync()));
        world.Display.Step(
            $"Killed (SIGKILL): {string.Join(", ", killed.Select(each => each.Name))}. "
            + $"{leader.Name} was the Paxos leader.");
        return killed;
    }

    private async Task ReserveAsync(DemoCompany[] killed, CancellationToken stop)
    {
        Latencies reservation = new();
        string id = await reservation.MeasureAsync(() => trip.ReserveAtRunningAsync(stop));
        TripAnswer[] seen =
            await Task.WhenAll(world.Up.Select(each => world.ConfirmedAsync(each, id, stop)));
        int stops = trip.Stops.Count(each => !killed.Contains(world.Company(each.Evse.Company)));
        world.Prove(
            Criterion.Exactly(
                "degraded-trip",
                seen.Min(each => each.Legs.Count(leg => leg.State == LegState.Confirmed)),
                stops,
                "legs",
                $"The other {seen.Length} choose a new leader, and reserve a trip with {stops} "
                + "stops."),
            [],
            ("ms", reservation.Percentile(50)));
    }

    private async Task<Cdr> ChargeAsync(DemoCompany home, CancellationToken stop)
    {
        DemoCompany cpo = world.StationOperators.Last(each => each.IsUp && each != home);
        string driver = home == world.A ? "Alice" : "Bruno";
        await world.Clock.SetAsync(DemoCharge.ClockFactor, stop);
        (Cdr cdr, _) = await new DemoCharge(world).ChargeAsync(driver, home, cpo, stop);
        await world.Clock.SetAsync(1, stop);
        Money?[] totals = await Task.WhenAll(world.Up.Select(TotalAtAsync));
        world.Prove(
            Criterion.Exactly(
                "degraded-charge", totals.Count(each => each == cdr.Total), totals.Length, "nodes",
                $"{driver} charges at {cpo.Name}, and all {totals.Length} compute the same CDR of "
                + $"{cdr.Total}."),
            [],
            ("amount", cdr.Total.Amount));
        return cdr;

        async Task<Money?> TotalAtAsync(DemoCompany company) => (await world.UntilAsync(
            $"the CDR to reach {company.Name}",
            () => company.Public.FindStateAsync(
                Tables.Cdrs.Name, $"{cdr.Session}", Cdr.Codec, null, stop),
            found => found is not null,
            stop))?.Total;
    }

    private async Task SettleAsync(Cdr cdr, CancellationToken stop)
    {
        int period = (await world.Up[0].Control.MoneyAsync(stop)).Period;
        await world.Up[0].SubmitAsync(new ClosePeriod(period), stop);
        await world.PeriodAsync(period, PeriodState.Closed, stop);
        await new DemoPayments(world, trip, period).PayAsync(stop);
        SettlementAnswer final = await world.PeriodAsync(period, PeriodState.Final, stop);
        world.Prove(
            Criterion.Exactly(
                "degraded-settlement",
                final.Payments.Count(
                    each => each.State == PaymentState.Confirmed && each.Amount == cdr.Total),
                1,
                "payment",
                $"They close period {period}, and the payment of {cdr.Total} is made and "
                + "confirmed."),
            ["settlements", $"{period}"],
            ("amount", cdr.Total.Amount));
    }

    private async Task RestartAsync(DemoCompany[] killed, CancellationToken stop)
    {
        StatusAnswer[] statuses = [];
        foreach (DemoCompany company in killed)
        {
            statuses = await new DemoNetwork(world).RestartAsync(company, stop);
        }

        world.Prove(
            Criterion.Exactly(
                "degraded-caught-up",
                statuses.Count(each => each.StateRoot == statuses[0].StateRoot),
                world.Companies.Count,
                "nodes",
                $"After a restart, all {statuses.Length} have the same state at block "
                + $"{statuses[0].Height}."),
            [],
            ("height", statuses[0].Height));
    }
}
