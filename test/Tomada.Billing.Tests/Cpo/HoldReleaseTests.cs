using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>A held session is billed without staff once its cause has gone.</summary>
public class HoldReleaseTests
{
    [Fact]
    public async Task A_cap_that_arrives_after_the_hold_bills_the_session()
    {
        await using CpoWorld world = new();
        FakeEmsp emsp = world.Emsp;
        emsp.IsReachable = false;
        ReportRequest report = world.Charge(await world.BeginUncoveredAsync(), 10, 5_000);
        (emsp.Cap, emsp.Raises, emsp.Stops, emsp.IsReachable) = (500, false, "costMax", true);
        await world.SendAsync(CpoWorld.Ended(report));
        await world.UntilAsync(report, x => x.EmspWait is not null);
        await world.SettleAsync();
        emsp.IsReachable = false;
        world.Pass(TimeSpan.FromDays(20));
        await world.UntilAsync(report, x => x.HasCause(HoldCode.CapTooLow));
        await world.SettleAsync();

        (emsp.Raises, emsp.IsReachable) = (true, true);

        Assert.Null((await world.UntilAsync(report, x => x.State == CpoState.Billed)).Review);
        Assert.Equal(1_000, world.Ledger.State.Cdrs.Values.Single().Total.Amount);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_new_edition_bills_what_the_old_one_would_overcharge(bool restarts)
    {
        await using CpoWorld world = new(Rules.Default with { Edition = 3 });
        world.Ledger.Submit(new PutTariff(
            new(CpoWorld.Owner, "day"),
            new(Currency.Brl, [new([new(TariffDimension.Time, 6_000_000, 1)])])));
        ReportRequest report = world.Charge(await world.BeginAsync(), 30, 5_000);
        EnergyReading waited =
            new(report.StartedAt.Plus(TimeSpan.FromMinutes(20)), 0, TimeUse.Unbilled);
        CpoSession held =
            await world.FinishAsync(report with { Readings = [waited, report.Readings[^1]] });
        Assert.True(held.HasCause(HoldCode.EditionBillsMore));
        await world.SettleAsync();

        Rules old = world.Ledger.State.Rules;
        SetRules raise = new(old with { Version = old.Version + 1, Edition = 4 });
        world.Ledger.Submit(raise);
        world.Ledger.Submit(CpoWorld.Home, raise);
        Assert.Equal(4, world.Ledger.State.Edition.Number);
        await (restarts ? world.RestartAsync() : Task.CompletedTask);
        world.Pass(CpoLimits.HoldCheckInterval);

        await world.UntilAsync(report, x => x.State == CpoState.Billed);
        Assert.Equal(100, world.Ledger.State.Cdrs.Values.Single().Total.Amount);
    }
}
