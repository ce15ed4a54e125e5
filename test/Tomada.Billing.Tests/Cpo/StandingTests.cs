using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

/// <summary>A CPO bills offline sessions under the eMSP's standing voucher.</summary>
public sealed class StandingTests : IAsyncDisposable
{
    private readonly CpoWorld _world = new();

    private FakeEmsp Emsp => _world.Emsp;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory]
    [InlineData("signs", false)]
    [InlineData("rejects", true)]
    [InlineData("offers less", true)]
    [InlineData("signs for a later tariff", true)]
    public async Task It_pays_only_if_the_emsp_does_not(string emsp, bool isStanding)
    {
        await Emsp.SendStandingAsync(5_000, 20_000);
        await _world.RestartAsync();
        ReportRequest report = await ChargeOfflineAsync();
        await Emsp.SendStandingAsync(1, 1);
        Emsp.Rejects = emsp == "rejects" ? "no" : null;
        (Emsp.Cap, Emsp.Raises) = emsp == "offers less" ? (1, false) : (10_000, true);
        if (emsp == "signs for a later tariff")
        {
            _world.Ledger.Submit(new PutTariff(
                new(CpoWorld.Owner, "day"),
                new(Currency.Brl, [new([new(TariffDimension.Energy, 9_000_000, 1)])])));
        }

        Emsp.IsReachable = true;

        CpoSession done = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal((CpoState.Billed, null), (done.State, done.Review));
        Assert.Equal(1_000, _world.Ledger.State.Cdrs.Values.Single().Total.Amount);
        Assert.Equal(isStanding, _world.Reports.Single().Voucher.Voucher.Standing is not null);
    }

    [Fact]
    public async Task An_unreachable_emsp_is_billed_after_a_day_and_learns_the_card_later()
    {
        await Emsp.SendStandingAsync(5_000, 20_000);
        ReportRequest report = await ChargeOfflineAsync();
        await _world.SettleAsync();
        Assert.Empty(_world.Reports);

        _world.Pass(ChargingLimits.StandingWait);
        await _world.UntilAsync(report, x => x.State == CpoState.Billed, retriesOutage: true);
        await _world.RestartAsync();
        Emsp.IsReachable = true;

        await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.True(Emsp.Knows(report.Authorization!.Value));
        Assert.Equal(1_000, Emsp.Progress.Last().Cost.Amount);
        Assert.Single(_world.Reports);
    }

    [Fact]
    public async Task An_offline_session_needs_room_in_the_total_and_stops_at_the_cap()
    {
        await Emsp.SendStandingAsync(1_500, 3_500);
        await ChargeOfflineAsync();
        ReportRequest running = _world.Charge(await _world.BeginAsync(), 10, 4_000);
        await _world.SendAsync(running);

        Assert.Contains("offline budget of 35.00 BRL", (await _world.TapAsync()).Why);
        CpoSession stopped =
            await _world.UntilAsync(running, x => x.Stop is not null, retriesOutage: true);
        Assert.Contains("offline limit of 15.00 BRL", stopped.Stop);
    }

    /// <summary>The cap is 10.00, and the offline limit is 80.00.</summary>
    [Theory]
    [InlineData(50_000, 50_000, "90.00")]
    [InlineData(5_000, 50_000, "50.00")]
    [InlineData(5_000, 4_000, "40.00")]
    public async Task In_an_outage_a_running_session_gets_the_offline_limit_beyond_its_cap(
        long cap, long total, string limit)
    {
        await Emsp.SendStandingAsync(cap, total);
        (Emsp.Cap, Emsp.Raises) = (1_000, false);
        ReportRequest report = await _world.BeginAsync();
        Emsp.IsReachable = false;
        await _world.SendAsync(report = _world.Charge(report, 10, 6_000));
        CpoSession extended =
            await _world.UntilAsync(report, x => x.Grant!.Cover is not null, retriesOutage: true);
        Assert.Equal(extended.Grant!.Cover!.Limit.Amount, StandingPolicy.ClaimOf(extended));
        Assert.Null(extended.Grant.Raise(extended.Grant.Voucher!, extended.CappedCost).Cover);

        await _world.SendAsync(report = _world.Charge(report, 50, 45_000));

        CpoSession stopped =
            await _world.UntilAsync(report, x => x.Stop is not null, retriesOutage: true);
        Assert.Contains($"offline limit of {limit} BRL", stopped.Stop);
    }

    [Theory]
    [InlineData(true, 1_200)]
    [InlineData(false, 1_000)]
    public async Task It_pays_beyond_a_cap_only_after_an_outage(bool hasOutage, long billed)
    {
        await Emsp.SendStandingAsync(50_000, 50_000);
        (Emsp.Cap, Emsp.Raises) = (1_000, false);
        ReportRequest report = await _world.BeginAsync();
        Emsp.IsReachable = !hasOutage;
        await _world.SendAsync(report = _world.Charge(report, 10, 6_000));
        await _world.UntilAsync(
            report, x => x.Grant!.Cover is not null || x.Stop is not null, hasOutage);
        Emsp.IsReachable = true;

        await _world.FinishAsync(report);

        Assert.Equal(billed, _world.Ledger.State.Cdrs.Values.Single().Total.Amount);
    }

    [Fact]
    public async Task An_unreported_session_claims_the_minimum_that_the_ledger_will_count()
    {
        await Emsp.SendStandingAsync(1_500, 2_000 * VoucherLimits.StandingReportsMax);

        CpoSession ended = await _world.UntilAsync(await ChargeOfflineAsync(), _ => true);

        Assert.Equal((1_000, 2_000), (ended.Cost!.Value.Amount, StandingPolicy.ClaimOf(ended)));
    }

    [Fact]
    public async Task A_forged_or_backdated_one_changes_nothing()
    {
        Timestamp first = _world.Ledger.Now();
        await Emsp.SendStandingAsync(5_000, 20_000);
        ReportRequest report = _world.Charge(_world.Begin(null), 10, 5_000);
        await Emsp.SendStandingAsync(1, 1, first);
        Emsp.SignsWrongly = true;
        Assert.Equal(ReplyCode.Invalid, (await Emsp.SendStandingAsync(9, 9)).Code);
        Emsp.Rejects = "no";

        CardVerdict late = await _world.TapAsync(startedAt: report.StartedAt);
        await _world.FinishAsync(report with { Authorization = late.Reply!.Authorization });

        Assert.Equal(1_000, _world.Ledger.State.Cdrs.Values.Single().Total.Amount);
    }

    [Fact]
    public async Task Without_one_only_own_cards_start_offline()
    {
        Emsp.IsReachable = false;

        Assert.Contains("no standing voucher in BRL", (await _world.TapAsync()).Why);
        Assert.Null((await _world.TapAsync(CpoWorld.OwnCard)).Why);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(0, false)]
    public async Task It_covers_a_card_that_was_blocked_after_the_start(int minutes, bool isCovered)
    {
        await Emsp.SendStandingAsync(5_000, 20_000);
        Timestamp start = _world.Ledger.Now();
        Emsp.Cards[CpoWorld.Card] = Emsp.Cards[CpoWorld.Card] with
        {
            IsValid = false,
            OfflineUntil = _world.Cpo.Wall.GetUtcNow().AddMinutes(minutes),
        };
        _world.Pass(TimeSpan.FromHours(1));

        Grant grant = _world.Cpo.Cards.CreateOffline(CpoWorld.Card, CpoWorld.Evse, start)!;

        Assert.Equal(isCovered, grant.Standing is not null);
    }

    [Fact]
    public async Task A_cost_above_the_announced_cap_is_billed_at_that_cap_without_a_wait()
    {
        await Emsp.SendStandingAsync(500, 20_000);
        ReportRequest report = await ChargeOfflineAsync();
        (Emsp.Cap, Emsp.Raises, Emsp.Stops, Emsp.IsReachable) = (500, false, "costMax", true);

        await _world.UntilAsync(report, x => x.State == CpoState.Billed);

        Assert.Equal(500, _world.Ledger.State.Cdrs.Values.Single().Total.Amount);
    }

    [Fact]
    public async Task A_session_that_finds_the_total_used_up_is_billed_when_the_emsp_is_back()
    {
        await Emsp.SendStandingAsync(1_500, 1_500);
        ReportRequest report = await ChargeOfflineAsync();
        _world.Fail = body => body is ReportCharge own ? UseTotalFirst(own) : null;
        _world.Pass(ChargingLimits.StandingWait);
        await _world.UntilAsync(report, x => x.Review is not null, retriesOutage: true);

        (Emsp.Cap, Emsp.IsReachable) = (1_000, true);

        CpoSession done = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal((CpoState.Billed, null), (done.State, done.Review));
        Assert.Null(_world.Reports[^1].Voucher.Voucher.Standing);

        Submission? UseTotalFirst(ReportCharge own)
        {
            _world.Fail = _ => null;
            Voucher other = own.Voucher.Voucher with { Id = Digest.Of([1]) };
            _world.Ledger.Submit(own with { Voucher = own.Voucher with { Voucher = other } });
            return null;
        }
    }

    /// <summary>Charges for 10.00 while the eMSP is unreachable.</summary>
    private async Task<ReportRequest> ChargeOfflineAsync()
    {
        Emsp.IsReachable = false;
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        await _world.SendAsync(CpoWorld.Ended(report));
        await _world.UntilAsync(report, x => x.State == CpoState.Reporting);
        return report;
    }
}
