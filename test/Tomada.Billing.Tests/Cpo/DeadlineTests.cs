using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>What happens to a session that nobody looks at.</summary>
public sealed class DeadlineTests : IAsyncDisposable
{
    private readonly CpoWorld _world = new();

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task A_silent_session_is_notified_again_and_billed_before_its_deadline()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        await _world.SendAsync(report);
        await PassAsync(TimeSpan.FromDays(1));
        await _world.UntilAsync(report, x => x.HasCause(HoldCode.StationSilent));
        Assert.StartsWith(
            "1 session needs review and is not billed, worth about 10.00 BRL. The next deadline",
            Assert.Single(_world.Cpo.InReview.CheckHealth()).Message);

        await PassAsync(TimeSpan.FromDays(25));
        Assert.Equal(["", "2026-12-31"], _world.Cpo.InReview.CheckHealth().Select(x => x.Subject));
        Assert.Empty(_world.Reports);
        await PassAsync(TimeSpan.FromDays(2));

        CpoSession billed = await _world.UntilAsync(report, x => x.State == CpoState.Billed);
        Assert.Equal((CertainPart.Note, null), (billed.Note, billed.Review));
        Assert.Equal(1_000, _world.Ledger.State.Cdrs.Values.Single().Total.Amount);
        Assert.Empty(_world.Cpo.InReview.CheckHealth());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Two_reports_of_one_charge_are_billed_once_unless_one_was_waived(bool isWaived)
    {
        (ReportRequest one, ReportRequest other) =
            (await _world.BeginAsync(), await _world.BeginAsync());
        one = _world.Charge(_world.Charge(one, 10, 5_000), 1, 4_000);
        CpoSession first = await _world.FinishAsync(one);
        await _world.FinishAsync(other with { Readings = one.Readings });
        if (isWaived)
        {
            await _world.Cpo.Review.WriteOffAsync(first.Id, null);
            await _world.UntilAsync(one, x => !x.IsOpen);
        }

        await PassAsync(TimeSpan.FromDays(28));

        Assert.Equal(
            isWaived ? [] : [800L], _world.Ledger.State.Cdrs.Values.Select(x => x.Total.Amount));
        CpoSession left = _world.Cpo.Store.Find(Assert.Single(_world.Cpo.InReview.All).Id)!;
        Assert.Equal(!isWaived, left.HasCause(HoldCode.OverlapsSession));
    }

    [Fact]
    public async Task The_certain_part_has_no_doubtful_time_and_does_not_limit_staff()
    {
        PriceComponent[] prices =
            [new(TariffDimension.Energy, 2_000_000, 1), new(TariffDimension.Time, 6_000_000, 1)];
        _world.Ledger.Submit(
            new PutTariff(new(CpoWorld.Owner, "day"), new(Currency.Brl, [new([.. prices])])));
        ReportRequest report =
            _world.Charge(_world.Charge(await _world.BeginAsync(), 9, 5_000), 1, 2_000);
        await _world.FinishAsync(report);

        await PassAsync(TimeSpan.FromDays(28));
        CpoSession part = await _world.UntilAsync(report, x => x.State == CpoState.Billed);
        ReviewResult full = await _world.Cpo.Review.BillAsync(part.Id, 5_000, null, null);

        Assert.Equal(400, _world.Ledger.State.Cdrs[part.Cdr!.Value].Total.Amount);
        Assert.Equal(1_100, full.Session.Cost?.Amount);
    }

    [Fact]
    public async Task A_session_that_does_not_reach_the_ledger_has_a_notice_until_it_does()
    {
        _world.Emsp.IsReachable = false;
        ReportRequest report = _world.Charge(await _world.BeginUncoveredAsync(), 10, 5_000);
        await _world.SendAsync(CpoWorld.Ended(report));

        await PassAsync(CpoLimits.ReportDelayMax);
        await PassAsync(CpoLimits.HoldCheckInterval);
        await _world.UntilAsync(report, x => x.HasCause(HoldCode.ReportDelayed));
        _world.Emsp.IsReachable = true;

        Assert.Null((await _world.UntilAsync(report, x => x.State == CpoState.Billed)).Review);
    }

    [Fact]
    public async Task A_session_without_its_backends_CDR_has_a_notice_until_it_is_billed()
    {
        ReportRequest report = CpoWorld.Ended(_world.Charge(await _world.BeginAsync(), 10, 5_000));
        await _world.Cpo.BackendReports.ReportAsync(new(report, BackendStage.Ended), new());

        await PassAsync(CpoLimits.ReportDelayMax);
        await PassAsync(CpoLimits.HoldCheckInterval);
        await _world.UntilAsync(report, x => x.HasCause(HoldCode.AwaitsCdr));
        await PassAsync(ChargingLimits.BackendCdrWait);

        Assert.Null((await _world.UntilAsync(report, x => x.State == CpoState.Billed)).Review);
    }

    private async Task PassAsync(TimeSpan time)
    {
        await _world.SettleAsync();
        _world.Pass(time);
        await _world.SettleAsync();
    }
}
