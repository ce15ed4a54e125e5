using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests.Cpo;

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
