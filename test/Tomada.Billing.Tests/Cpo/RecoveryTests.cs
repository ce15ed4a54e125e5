using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>A passing fault neither stops a car nor loses the payer of its energy.</summary>
public sealed class RecoveryTests : IAsyncDisposable
{
    private readonly CpoWorld _world = new();

    private FakeEmsp Emsp => _world.Emsp;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_few_lost_calls_do_not_stop_a_session_above_its_limit(bool hasVoucher)
    {
        await Emsp.SendStandingAsync(10_000, 100_000);
        (Emsp.Cap, Emsp.IsReachable) = (1_000, hasVoucher);
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 50, 50_000);
        (Emsp.IsReachable, Emsp.LostCalls) = (true, 3);

        await _world.SendAsync(report);

        CpoSession session =
            await _world.UntilAsync(report, x => x.Stop is not null || x.Voucher?.Cap.Amount > 1e4);
        Assert.Null(session.Stop);
    }

    [Fact]
    public async Task A_running_session_keeps_its_payer_after_an_outdated_voucher()
    {
        ReportRequest report = _world.Charge(_world.Begin(null), 10, 5_000);
        Emsp.Alter = voucher => voucher with { Tariffs = [Digest.Of([1])] };

        CardVerdict late = await _world.TapAsync(startedAt: report.StartedAt);

        Assert.Null(late.Why);
        Emsp.Alter = voucher => voucher;
        await _world.FinishAsync(report with { Authorization = late.Reply!.Authorization });
        Assert.Equal(5_000, Assert.Single(_world.Reports).EnergyWh);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_session_from_a_backup_takes_its_end_from_the_ledger(bool isEndedEarly)
    {
        ReportRequest early = _world.Charge(await _world.BeginAsync(), 10, 4_000);
        await _world.SendAsync(early);
        CpoSession backup = await _world.UntilAsync(early, each => each.Last.EnergyWh == 4_000);
        CpoSession billed = await _world.FinishAsync(_world.Charge(early, 20, 16_000));
        await _world.Cpo.Store.SaveAsync(
            isEndedEarly ? backup with { Report = CpoWorld.Ended(early) } : backup);
        Emsp.Progress.Clear();

        await _world.RestartAsync();
        await _world.UntilAsync(early, each => !each.IsOpen);
        CpoSession session = await _world.FinishAsync(early);

        Assert.Equal(
            (CpoState.Billed, billed.Total, billed.Cost, billed.Cdr, (string?)null),
            (session.State, session.Total, session.Cost, session.Cdr, session.Review));
        Assert.Empty(Emsp.Progress);
        Assert.Single(_world.Reports);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_running_session_is_listed_for_review_once_if_a_restore_lost_it(bool isLost)
    {
        await _world.SendAsync(_world.Charge(await _world.BeginAsync(), 10, 5_500));
        await _world.UntilAsync(() => Emsp.Progress.Any(each => each.EnergyWh == 5_500));
        _world.RestoredAt = _world.Cpo.Wall.GetUtcNow();

        await (isLost ? _world.RestoreAsync() : _world.RestartAsync());
        await _world.SettleAsync();
        await _world.RestartAsync();
        await _world.SettleAsync();

        CpoSession session = Assert.Single(_world.Cpo.Store.List(new(), long.MaxValue, 9)).Session;
        Assert.Equal(
            (isLost ? CpoState.Held : CpoState.Charging, CpoWorld.Home, 5_500),
            (session.State, session.Home, session.Total.EnergyWh));
        if (isLost)
        {
            ReviewResult asked = await _world.Cpo.Review.BillAsync(
                session.Id, null, null, null, new(Payer: CpoWorld.Home));
            Assert.Equal((null, 5_500), (asked.Why, asked.Session.Request?.EnergyWh));
        }
    }

    [Fact]
    public async Task The_report_of_its_station_replaces_a_session_that_a_restore_lost()
    {
        ReportRequest early = _world.Charge(await _world.BeginAsync(), 10, 5_500);
        await _world.SendAsync(early);
        await _world.UntilAsync(() => Emsp.Progress.Any(each => each.EnergyWh == 5_500));
        _world.RestoredAt = _world.Cpo.Wall.GetUtcNow();
        await _world.RestoreAsync();
        await _world.SettleAsync();

        await _world.SendAsync(CpoWorld.Ended(_world.Charge(early, 20, 9_000)));
        await _world.SettleAsync();

        Assert.Equal(
            [(5_500, CpoState.WrittenOff), (9_000, CpoState.Held)],
            _world.Cpo.Store.List(new(), long.MaxValue, 9)
                .Select(each => (each.Session.Last.EnergyWh, each.Session.State)).Order());
    }

    [Fact]
    public async Task A_request_to_pay_names_a_CDR_that_a_restore_has_forgotten()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        CpoSession billed = await _world.FinishAsync(report);
        await _world.RestoreAsync();
        CpoSession held = await _world.FinishAsync(report with { Authorization = null });

        ReviewResult asked = await _world.Cpo.Review.BillAsync(
            held.Id, null, null, null, new(Payer: CpoWorld.Home));

        Assert.EndsWith($"may be billed already, with CDR {billed.Cdr}", asked.Session.Review);
    }

    [Fact]
    public async Task A_session_that_is_authorized_again_after_a_restore_is_billed_once()
    {
        // The station's restored journal has the card, but not the authorization.
        ReportRequest report = _world.Charge(_world.Begin(null), 10, 5_000);
        for (int run = 0; run < 2; run++)
        {
            CardVerdict late = await _world.TapAsync(startedAt: report.StartedAt);
            CpoSession session =
                await _world.FinishAsync(report with { Authorization = late.Reply!.Authorization });
            Assert.Equal(CpoState.Billed, session.State);
            await _world.RestoreAsync();
        }

        Assert.Equal(5_000, Assert.Single(_world.Reports).EnergyWh);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_offline_session_is_billed_although_the_driver_has_a_reservation(
        bool isStartedByStation)
    {
        byte[] secret = Digest.Of([8]).ToArray();
        (LegId leg, Timestamp from) = _world.Ledger.Reserve(CpoWorld.Home, CpoWorld.Evse, secret);
        _world.Pass(from.Since(_world.Ledger.Now()));
        Emsp.DueLeg = new LegSecret(leg, CpoWorld.Evse, secret);
        await Emsp.SendStandingAsync(10_000, 100_000);
        Emsp.LostCalls = isStartedByStation ? 0 : 1;

        CardVerdict tap = await _world.TapAsync(startedAt: isStartedByStation ? from : null);
        CpoSession session = await _world.FinishAsync(
            _world.Charge(_world.Begin(tap.Reply!.Authorization), 10, 5_000));

        Assert.Equal(isStartedByStation ? secret : null, tap.Reply.Secret);
        Assert.Equal(CpoState.Billed, session.State);
    }
}
