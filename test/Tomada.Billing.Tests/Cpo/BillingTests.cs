using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Hosting;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

public sealed class BillingTests : IAsyncDisposable
{
    private readonly CpoWorld _world = new();

    private FakeEmsp Emsp => _world.Emsp;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task A_write_off_after_the_deadline_still_reaches_the_companys_own_driver()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(CpoWorld.OwnCard), 10, 5_000);
        CpoSession own = await _world.FinishAsync(report);
        _world.Pass(Vouchers.DeadlineOf(_world.Ledger.State, own.Voucher!).Since(own.Start) * 2);
        _world.Ledger.Offer(
            CpoWorld.Evse, new(Digest.Of([9])), _world.Ledger.Now().Plus(TimeSpan.FromDays(1)));

        await _world.Cpo.Review.WriteOffAsync(own.Id, null);

        await _world.UntilAsync(report, x => x is { State: CpoState.WrittenOff, IsOpen: false });
        Assert.Equal(0, _world.Emsp.Progress.Last().Cost.Amount);
    }

    [Fact]
    public async Task Repeated_and_reordered_reports_give_one_cdr()
    {
        ReportRequest first = _world.Charge(await _world.BeginAsync(), 10, 4_000);
        ReportRequest second = _world.Charge(first, 10, 9_000);
        ReportRequest last = _world.Charge(second, 10, 12_345);
        await _world.SendAsync(second);
        await _world.SendAsync(first);
        Assert.Equal(9_000, _world.Cpo.Store.Find(CpoWorld.IdOf(first))!.Last.EnergyWh);

        CpoSession billed = await _world.FinishAsync(last);
        await _world.SendAsync(second);
        await _world.FinishAsync(_world.Charge(last, 1, 13_000));

        Assert.Equal(12_345, Assert.Single(_world.Reports).EnergyWh);
        Assert.Equal(2_469, CdrOf(billed).Total.Amount);
        Assert.Equal(
            (2_469, true), (Emsp.Progress.Last().Cost.Amount, Emsp.Progress.Last().IsEnded));
    }

    [Fact]
    public async Task The_tariff_of_the_authorization_applies_after_a_change_and_a_restart()
    {
        ReportRequest report = await _world.BeginAsync();
        Tariff dear = new(
            Currency.Brl, [new([new PriceComponent(TariffDimension.Energy, 9_000_000, 1)])]);
        _world.Ledger.Submit(new PutTariff(new(CpoWorld.Owner, "day"), dear));
        await _world.RestartAsync();

        CpoSession billed = await _world.FinishAsync(_world.Charge(report, 10, 5_000));

        Assert.Equal(1_000, CdrOf(billed).Total.Amount);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restart_during_the_submission_bills_once(bool reachedTheLedger)
    {
        TaskCompletionSource submitted = new();
        _world.Ledger.Delay = body =>
        {
            _ = reachedTheLedger ? _world.Ledger.Submit(body) : null;
            submitted.SetResult();
            return new TaskCompletionSource().Task;
        };
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        await _world.SendAsync(CpoWorld.Ended(report));
        await submitted.Task;
        long height = _world.Ledger.State.Height;

        _world.Ledger.Delay = _ => Task.CompletedTask;
        await _world.RestartAsync();

        await _world.UntilAsync(report, session => session.State == CpoState.Billed);
        Assert.Single(_world.Reports);
        Assert.Equal(height + (reachedTheLedger ? 0 : 1), _world.Ledger.State.Height);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_report_without_a_result_is_billed_once(bool isLateInABlock)
    {
        int sent = 0;
        _world.Fail = body =>
        {
            _ = ++sent == 3 && isLateInABlock ? _world.Ledger.Submit(body) : null;
            return sent <= 3 ? new Submission(default, null, "timed out") : null;
        };

        CpoSession billed =
            await _world.FinishAsync(_world.Charge(await _world.BeginAsync(), 10, 5_000));

        Assert.Equal((CpoState.Billed, isLateInABlock ? 3 : 4), (billed.State, sent));
        Assert.Single(_world.Reports);
    }

    [Fact]
    public async Task The_service_is_idle_only_when_an_ended_session_is_billed()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);

        await _world.SendAsync(CpoWorld.Ended(report));
        await _world.SettleAsync();

        Assert.Equal(CpoState.Billed, _world.Cpo.Store.Find(CpoWorld.IdOf(report))!.State);
    }

    [Fact]
    public async Task A_report_on_which_a_rule_failed_waits_longer_each_time_and_is_then_billed()
    {
        List<Timestamp> sentAt = [];
        _world.Fail = _ =>
        {
            sentAt.Add(_world.Ledger.Now());
            return sentAt.Count <= 3 ? new(default, null, "a bug") { HasFailed = true } : null;
        };

        await _world.FinishAsync(_world.Charge(await _world.BeginAsync(), 10, 5_000));

        Assert.Single(_world.Reports);
        Assert.All([0, 1, 2], at => Assert.True(
            sentAt[at + 1].Since(sentAt[at]) >= SubmitLimits.RejectedMin * (1 << at)));
    }

    [Fact]
    public async Task The_cap_rises_ahead_of_the_cost_until_the_car_is_full()
    {
        Emsp.Cap = 500;
        ReportRequest report = await _world.BeginAsync();
        for (int i = 1; i <= 10; i++)
        {
            report = _world.Charge(report, 2, i * 2_000);
            Assert.Null((await _world.SendAsync(report)).Stop);
            await _world.UntilAsync(report, x => x.Voucher!.Cap.Amount >= (i + 2) * 400);
        }

        Assert.Equal(4_000, CdrOf(await _world.FinishAsync(report)).Total.Amount);
        Assert.Empty(_world.Commands);
    }

    [Theory]
    [InlineData("refuses")]
    [InlineData("is unreachable")]
    [InlineData("signs wrongly")]
    public async Task Without_a_higher_cap_the_session_stops_one_reading_early(string emsp)
    {
        Emsp.Cap = 1_000;
        ReportRequest report = await _world.BeginAsync();
        (Emsp.Raises, Emsp.IsReachable) = (emsp != "refuses", emsp != "is unreachable");
        Emsp.SignsWrongly = emsp == "signs wrongly";
        report = _world.Charge(report, 2, 2_000);
        await _world.SendAsync(report);
        report = _world.Charge(report, 2, 4_000);
        await _world.SendAsync(report);

        CpoSession stopped =
            await _world.UntilAsync(report, _ => !_world.Commands.IsEmpty, retriesOutage: true);

        Assert.Equal(
            report.Authorization, ((StopCommand)_world.Commands.Single()).Authorization);
        Assert.Equal(800, stopped.Cost!.Value.Amount);
        Assert.Contains("limit", (await _world.SendAsync(report)).Stop);
    }

    [Fact]
    public async Task The_emsp_can_stop_a_session_in_its_response()
    {
        Emsp.Stops = "the card was blocked";
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 2, 1_000);
        await _world.SendAsync(report);

        await _world.UntilAsync(report, _ => !_world.Commands.IsEmpty);

        Assert.Equal(Emsp.Stops, ((StopCommand)_world.Commands.Single()).Why);
    }

    [Theory]
    [InlineData(true, 4_000)]
    [InlineData(false, 1_000)]
    public async Task A_final_cost_above_the_cap_gets_a_higher_one_or_is_listed(
        bool raises, long total)
    {
        (Emsp.Cap, Emsp.Raises) = (1_000, raises);

        CpoSession billed =
            await _world.FinishAsync(_world.Charge(await _world.BeginAsync(), 30, 20_000));

        Assert.Equal(total, CdrOf(billed).Total.Amount);
        Assert.Equal(raises, billed.Review is null);
    }

    [Fact]
    public async Task An_emsp_that_ignores_the_end_cannot_delay_a_cdr_within_the_cap()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        Emsp.IsReachable = false;
        await _world.SendAsync(CpoWorld.Ended(report));

        _world.Pass(ChargingLimits.FinalProgressWait);
        await _world.RestartAsync();

        CpoSession billed = await _world.UntilAsync(report, x => x.State == CpoState.Billed);
        Assert.False(billed.IsEndSent);
    }

    [Theory]
    [InlineData(null, "Billed")]
    [InlineData("the card was blocked", "Held")]
    public async Task An_offline_session_stops_at_its_limit_and_gets_its_voucher_later(
        string? rejects, string state)
    {
        Emsp.IsReachable = false;
        ReportRequest report = _world.Charge(await _world.BeginUncoveredAsync(), 30, 30_000);
        await _world.SendAsync(report);
        CpoSession stopped =
            await _world.UntilAsync(report, x => x.Stop is not null, retriesOutage: true);
        Assert.Contains("offline limit", stopped.Stop);
        await _world.SendAsync(CpoWorld.Ended(report));
        await _world.UntilAsync(report, x => x.State == CpoState.Reporting);
        await _world.RestartAsync();

        (Emsp.TemporaryRejections, Emsp.Rejects, Emsp.IsReachable) = (2, rejects, true);

        CpoSession done = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal(state, done.State.ToString());
        Assert.Equal(rejects is null ? 1 : 0, _world.Reports.Count);
    }

    [Fact]
    public async Task Own_drivers_free_charging_and_failed_attempts_stay_off_the_ledger()
    {
        CpoSession[] sessions =
        [
            await _world.FinishAsync(
                _world.Charge(await _world.BeginAsync(CpoWorld.OwnCard), 10, 5_000)),
            await _world.FinishAsync(
                _world.Charge(_world.Begin(null), 5, 1_000) with { Free = true }),
            await _world.FinishAsync(_world.Charge(await _world.BeginAsync(), 1, 0)),
        ];

        Assert.All(
            sessions, each => Assert.Equal((CpoState.Recorded, null), (each.State, each.Review)));
        Assert.Equal([1_000, 200, 0], sessions.Select(each => each.Cost!.Value.Amount));
        Assert.Empty(_world.Reports);
    }

    [Fact]
    public async Task The_dashboard_counts_each_session_once()
    {
        await _world.FinishAsync(_world.Charge(await _world.BeginAsync(), 10, 3_000));
        await _world.FinishAsync(_world.Charge(_world.Begin(null), 5, 1_000) with { Free = true });
        await _world.FinishAsync(_world.Charge(await _world.BeginAsync(CpoWorld.OwnCard), 1, 0));
        Assert.False(_world.Cpo.Store.HasOwnSession());
        await _world.FinishAsync(
            _world.Charge(await _world.BeginAsync(CpoWorld.OwnCard), 10, 5_000));

        BusinessServices services = _world.Services;
        (OverviewDayAnswer[] days, _) = await JournalDashboard.ReadAsync(
            services.Keeper, services.Records.In(services.ReadHistory()), _world.Ledger.Now(), 2,
            TestContext.Current.CancellationToken);

        Assert.True(_world.Cpo.Store.HasOwnSession());
        Assert.Equal(
            (4, 9_000, 600),
            (days.Sum(each => each.Sessions), days.Sum(each => each.EnergyWh),
                days.SelectMany(each => each.RoamingRevenue).Sum(each => each.Amount)));
    }

    [Theory]
    [InlineData("in doubt: jump")]
    [InlineData("the EVSE delivers at most")]
    [InlineData("readings fall")]
    [InlineData("in the future")]
    [InlineData("signed meter values fail")]
    [InlineData("nobody pays")]
    public async Task A_doubtful_session_is_held_for_staff(string why)
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        _world.SignedFault = "wrong key";

        CpoSession held = await _world.FinishAsync(why switch
        {
            "in doubt: jump" => report with { Doubt = new("jump") },
            "the EVSE delivers at most" => _world.Charge(report, 1, 612_300),
            "readings fall" => _world.Charge(report, 1, 4_000),
            "in the future" => report with
            {
                Readings = [new(_world.Ledger.Now().Plus(TimeSpan.FromDays(1)), 5_000)],
            },
            "signed meter values fail" => report with { SignedValues = [new("OCMF", "data")] },
            _ => report with { Authorization = null },
        });

        Assert.Equal(CpoState.Held, held.State);
        Assert.Contains(why, held.Review);
        Assert.Equal(held.Report.SignedValues is null ? null : CpoWorld.Home, _world.SignedFor);
        Assert.Empty(_world.Reports);
        Assert.Single(_world.Cpo.Store.ListInReview());
        Assert.Equal(held.Id, Assert.Single(_world.Cpo.InReview.All).Id);
        await _world.RestartAsync();
        Assert.Equal(held.Id, Assert.Single(_world.Cpo.InReview.All).Id);
    }

    [Theory]
    [InlineData("1970-01-01T00:00:00Z", "9999-12-31T23:59:59Z")]
    [InlineData("9999-12-31T23:59:59Z", "1970-01-01T00:00:00Z")]
    [InlineData("9999-12-31T23:59:59Z", "9999-12-31T23:59:59Z")]
    public async Task A_report_with_absurd_times_is_kept_for_staff(string start, string end)
    {
        ReportRequest report = await _world.BeginAsync() with
        {
            StartedAt = Timestamp.Parse(start),
            Readings = default,
        };
        await _world.SendAsync(report);
        report = report with { Readings = [new(Timestamp.Parse(end), 1_000_000)] };
        await _world.SendAsync(report);

        Assert.Equal(CpoState.Held, (await _world.FinishAsync(report)).State);
    }

    [Fact]
    public async Task Valid_signed_values_put_their_hash_on_the_ledger()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);

        await _world.FinishAsync(report with { SignedValues = [new("OCMF", "data")] });

        Assert.Equal(Digest.Of([7]), Assert.Single(_world.Reports).SignedData);
    }

    [Fact]
    public async Task Staff_bill_a_held_session_correct_it_and_write_it_off()
    {
        SessionReview review = _world.Cpo.Review;
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 400);
        Digest id = (await _world.FinishAsync(report with { Doubt = new("jump") })).Id;
        Assert.Contains("at most", (await review.BillAsync(id, 612_300, null, null)).Why);
        Assert.Contains("not billed yet", (await review.DismissAsync(id, null)).Why);

        await review.BillAsync(id, 8_000, null, "read the display");
        CpoSession first = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal((1_600, null), (CdrOf(first).Total.Amount, first.Review));
        Assert.Contains("already billed", (await review.BillAsync(id, 8_000, null, null)).Why);

        await review.BillAsync(id, 6_000, null, null);
        CpoSession second = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal((CdrState.Credited, 1_200), (CdrOf(first).State, CdrOf(second).Total.Amount));

        await review.WriteOffAsync(id, null);
        CpoSession third = await _world.UntilAsync(report, x => !x.IsOpen);
        Assert.Equal((CpoState.WrittenOff, CdrState.Credited), (third.State, CdrOf(second).State));
        Assert.Equal((0, "read the display"), (Emsp.Progress.Last().Cost.Amount, third.Note));
    }

    [Fact]
    public async Task A_write_off_is_sent_again_after_a_period_has_been_netted()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        CpoSession billed = await _world.FinishAsync(report);
        int sent = 0;
        _world.Fail = _ => ++sent == 1
            ? new Submission(default, Outcome.Refused(ReasonCode.PeriodStillNetted, 1), null)
            : null;

        await _world.Cpo.Review.WriteOffAsync(billed.Id, null);

        CpoSession done = await _world.UntilAsync(report, each => !each.IsOpen);
        Assert.Equal((CpoState.WrittenOff, 2), (done.State, sent));
        Assert.Equal(CdrState.Credited, CdrOf(billed).State);
    }

    [Fact]
    public async Task A_silent_session_is_listed_and_a_late_report_does_not_bill_it_again()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        Digest id = CpoWorld.IdOf(report);
        await _world.SendAsync(report);
        Assert.Contains("still running", (await _world.Cpo.Review.WriteOffAsync(id, null)).Why);
        _world.Pass(CpoLimits.SilenceMax);
        await _world.RestartAsync();
        await _world.UntilAsync(report, x => x.Review is not null);

        await _world.Cpo.Review.BillAsync(id, null, null, null);
        await _world.UntilAsync(report, x => !x.IsOpen);
        CpoSession late = await _world.FinishAsync(_world.Charge(report, 1, 7_000));

        Assert.Equal(5_000, Assert.Single(_world.Reports).EnergyWh);
        Assert.Contains("7000 Wh after staff", late.Review);
    }

    [Fact]
    public async Task A_report_after_the_deadline_is_held_and_only_finished_sessions_are_pruned()
    {
        ReportRequest done = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        await _world.FinishAsync(done);
        ReportRequest unused = await _world.BeginAsync();
        ReportRequest late = _world.Charge(await _world.BeginAsync(), 10, 5_000);
        await _world.SendAsync(late);
        _world.Ledger.Pass(TimeSpan.FromDays(31));
        Assert.Contains("voucher expired", (await _world.FinishAsync(late)).Review);

        _world.Pass(CpoLimits.Retention + TimeSpan.FromDays(1));
        CpoStore store = _world.Cpo.Store;
        store.Prune(_world.Ledger.Now());

        Assert.Null(store.FindGrant(unused.Authorization!.Value));
        Assert.Equal(
            CpoWorld.IdOf(late), Assert.Single(store.List(new(), long.MaxValue, 10)).Session.Id);
    }

    private Cdr CdrOf(CpoSession session) => _world.Ledger.State.Cdrs[session.Cdr!.Value];
}
