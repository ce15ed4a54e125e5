using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>A CPO keeps to the terms of a session's start, and holds the eMSP to them.</summary>
public sealed class StartTermsTests : IAsyncDisposable
{
    private readonly CpoWorld _world = new();

    private FakeEmsp Emsp => _world.Emsp;

    private Money Billed => _world.Ledger.State.Cdrs.Values.Single().Total;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task A_cap_that_ends_before_the_first_reading_starts_no_session()
    {
        Emsp.Cap = 199;
        StartCall start = new(CpoWorld.Evse, null, Emsp.Issue(CpoWorld.Home, Digest.Of([1])), null);

        Assert.Contains("at most 1.99 BRL", (await _world.TapAsync()).Why);
        Assert.Contains(
            "at most 1.99 BRL",
            (await Emsp.OrderAsync(CpoWorld.Home, RoamingCalls.Start, start)).Why);
    }

    [Fact]
    public async Task An_offline_session_with_too_low_a_cap_is_billed_at_the_cap_and_listed()
    {
        ReportRequest report = await ChargeOfflineAsync();
        (Emsp.Cap, Emsp.Raises, Emsp.IsReachable) = (1, false, true);

        CpoSession capped = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal((CpoState.Billed, 1), (capped.State, Billed.Amount));
        Assert.Contains("cost 10.00 BRL, but br-bbb capped its voucher at 0.01 BRL", capped.Review);

        Emsp.Raises = true;
        await _world.Cpo.Review.BillAsync(capped.Id, null, null, null);
        CpoSession full = await _world.UntilAsync(report, x => x.Cdr?.Attempt == 2);
        Assert.Equal(1_000, _world.Ledger.State.Cdrs[full.Cdr!.Value].Total.Amount);
    }

    [Fact]
    public async Task A_session_above_the_emsps_limit_shows_the_cause_and_is_billed_later()
    {
        ReportRequest report = await ChargeOfflineAsync();
        (Emsp.Cap, Emsp.Raises, Emsp.Stops) = (500, false, "above costMax");
        (Emsp.TemporaryRejections, Emsp.IsReachable) = (int.MaxValue, true);
        await _world.UntilAsync(report, x => x.Review == "it waits for its eMSP: later");

        Emsp.TemporaryRejections = 0;
        await _world.UntilAsync(
            report, x => x.Review == "it waits for its eMSP: above costMax"
                && Emsp.Progress.Count > 2);
        Assert.Empty(_world.Reports);

        Emsp.Raises = true;
        Assert.Null((await _world.UntilAsync(report, x => !x.IsOpen)).Review);
        Assert.Equal(1_000, Billed.Amount);
    }

    [Theory]
    [InlineData(CpoState.Billed)]
    [InlineData(CpoState.WrittenOff)]
    public async Task Staff_can_decide_while_a_session_waits_for_its_emsp(CpoState state)
    {
        ReportRequest report = await ChargeOfflineAsync();
        (Emsp.Cap, Emsp.Raises, Emsp.Stops, Emsp.IsReachable) = (500, false, "costMax", true);
        Digest id = (await _world.UntilAsync(report, x => x.EmspWait is not null)).Id;

        ReviewResult result = await (state == CpoState.Billed
            ? _world.Cpo.Review.BillAsync(id, null, null, null)
            : _world.Cpo.Review.WriteOffAsync(id, null));

        Assert.Null(result.Why);
        Assert.Equal(state, (await _world.UntilAsync(report, x => !x.IsOpen)).State);
    }

    [Theory]
    [InlineData(9, CpoState.Held)]
    [InlineData(1, CpoState.Billed)]
    public async Task A_voucher_for_a_later_tariff_never_bills_more_by_itself(
        long perKwh, CpoState state)
    {
        ReportRequest report = await ChargeOfflineAsync();
        Publish(perKwh);
        Emsp.IsReachable = true;

        Assert.Equal(state, (await _world.UntilAsync(report, x => !x.IsOpen)).State);
    }

    [Fact]
    public async Task A_session_that_is_reported_late_has_the_tariff_of_its_start()
    {
        Digest old = Vouchers.TariffOf(_world.Ledger.State, CpoWorld.Evse)!.Value;
        _world.EarlierTariff = TariffContent.Find(_world.Ledger.State, old);
        Emsp.Alter = voucher => voucher with { Tariffs = voucher.Tariffs.Add(old) };
        ReportRequest report = _world.Charge(_world.Begin(null), 10, 5_000);
        Publish(9);

        CardVerdict late = await _world.TapAsync(startedAt: report.StartedAt);
        await _world.FinishAsync(report with { Authorization = late.Reply!.Authorization });

        Assert.Equal(1_000, Billed.Amount);
    }

    [Fact]
    public async Task A_session_stops_when_its_cap_rises_above_the_emsps_credit()
    {
        Emsp.Cap = 500;
        _world.Ledger.Submit(new SetCreditLimit(CpoWorld.Home, Currency.Brl, 1_700));
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 2, 2_000);
        await _world.SendAsync(report);
        Assert.Null((await _world.UntilAsync(report, x => x.Voucher!.Cap.Amount == 1_200)).Stop);

        report = _world.Charge(report, 3, 5_000);
        await _world.SendAsync(report);
        CpoSession stopped = await _world.UntilAsync(report, x => x.Voucher!.Cap.Amount > 1_700);

        Assert.Contains("limit", stopped.Stop);
        await _world.UntilAsync(report, _ => !_world.Commands.IsEmpty);
    }

    private void Publish(long perKwh) => _world.Ledger.Submit(new PutTariff(
        new(CpoWorld.Owner, "day"),
        new(Currency.Brl, [new([new(TariffDimension.Energy, perKwh * 1_000_000, 1)])])));

    /// <summary>Charges for 10.00 while the eMSP is unreachable.</summary>
    private async Task<ReportRequest> ChargeOfflineAsync()
    {
        Emsp.IsReachable = false;
        ReportRequest report = _world.Charge(await _world.BeginUncoveredAsync(), 10, 5_000);
        await _world.SendAsync(CpoWorld.Ended(report));
        await _world.UntilAsync(report, x => x.State == CpoState.Reporting);
        return report;
    }
}
