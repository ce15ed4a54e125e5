using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

public sealed class BackendSessionTests : ICpoBackend, IAsyncDisposable
{
    private static readonly byte[] s_secret = new byte[32];

    private readonly TaskCompletionSource<MessageId> _stopped = new();
    private readonly CpoWorld _world = new();

    public BackendSessionTests()
    {
        _world.Cpo.Attach(this);
        PutEvse evse = _world.Ledger.State.Evses[CpoWorld.Evse].Published;
        Assert.Null(_world.Ledger.Submit(
            evse with { StationKey = null, Keeps = ReservationGuarantee.Promised }).Why);
    }

    [Fact]
    public async Task A_missing_CDR_is_replaced_after_seven_days_and_a_later_one_corrects_it()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        await SendAsync(report, BackendStage.Ended);
        await _world.UntilAsync(report, each => each is { AwaitsCdr: true, IsEndSent: true });
        _world.Pass(ChargingLimits.BackendCdrWait - TimeSpan.FromHours(1));
        await _world.RestartAsync();
        await _world.SettleAsync();
        Assert.Empty(_world.Reports);

        _world.Pass(TimeSpan.FromHours(2));
        await _world.RestartAsync();
        await _world.UntilAsync(report, each => !each.IsOpen);
        await SendAsync(WithEnergy(report, 11_000), BackendStage.Final, cdr: 1);
        await _world.UntilAsync(report, each => each is { IsOpen: false, Cdr.Attempt: 2 });

        Assert.Equal([10_000, 11_000], _world.Reports.Select(each => each.Periods[0].EnergyWh));
        Assert.Equal([null, true], _world.Reports.Select(each => each.Replaces));
    }

    [Fact]
    public async Task A_session_that_ends_without_its_energy_is_held_until_its_CDR_arrives()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        await SendAsync(report, BackendStage.Running);
        await SendAsync(WithEnergy(report, 0), BackendStage.Ended);
        CpoSession held = await _world.UntilAsync(report, each => each.State != CpoState.Charging);
        Assert.Equal(
            (CpoState.Held, "the energy is in doubt: the backend's total fell to 0 Wh"),
            (held.State, held.Review));

        await SendAsync(report, BackendStage.Final, cdr: 1);
        await _world.UntilAsync(report, each => each.State == CpoState.Billed);
        Assert.Equal(10_000, _world.Reports.Single().Periods.Sum(each => each.EnergyWh));
    }

    [Fact]
    public async Task An_update_without_periods_keeps_the_times_whose_order_is_unknown()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        TimeWindow summed = new(report.StartedAt, report.Readings[^1].At);
        await _world.Cpo.BackendReports.ReportAsync(
            new(report, BackendStage.Running, Terms: new(null, Unordered: [summed])), new());

        CpoSession ended = await SendAsync(WithEnergy(report, 10_000), BackendStage.Ended);

        Assert.Equal(summed, Assert.Single(ended.Backend!.Terms!.Unordered!.Value));
    }

    [Fact]
    public async Task A_session_that_ends_with_a_lower_total_is_billed_for_that_total()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        await SendAsync(report, BackendStage.Running);
        await SendAsync(WithEnergy(report, 9_000), BackendStage.Ended);
        await _world.SettleAsync();

        _world.Pass(ChargingLimits.BackendCdrWait + TimeSpan.FromHours(1));

        await _world.UntilAsync(report, each => !each.IsOpen);
        Assert.Equal(9_000, _world.Reports.Single().Periods.Sum(each => each.EnergyWh));
    }

    [Fact]
    public async Task A_credit_waits_for_the_report_that_is_under_way()
    {
        TaskCompletionSource submitted = new();
        TaskCompletionSource release = new();
        _world.Ledger.Delay = _ =>
        {
            submitted.TrySetResult();
            return release.Task;
        };
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        await SendAsync(report, BackendStage.Final, cdr: 1);
        await submitted.Task;

        await SendAsync(report, BackendStage.Void);
        release.SetResult();

        await _world.UntilAsync(report, x => x is { IsOpen: false, State: CpoState.WrittenOff });
        Assert.True(LegReports.IsRevoked(_world.Ledger.State, _world.Reports.Single().Session));
    }

    [Fact]
    public async Task The_decision_of_staff_stands_against_the_first_CDR()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        await SendAsync(report, BackendStage.Ended);
        await _world.UntilAsync(report, each => each.AwaitsCdr);
        await _world.Cpo.Review.BillAsync(CpoWorld.IdOf(report), 9_000, null, null);
        await _world.UntilAsync(report, each => !each.IsOpen);

        CpoSession session = await SendAsync(report, BackendStage.Final, cdr: 1);

        Assert.Contains("10000 Wh", session.Review, StringComparison.Ordinal);
        Assert.Equal((CpoState.Billed, 9_000), (session.State, session.Total.EnergyWh));
    }

    [Fact]
    public async Task A_restored_node_does_not_bill_a_pulled_CDR_again()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        await SendAsync(report, BackendStage.Final, cdr: 1);
        await _world.UntilAsync(report, each => !each.IsOpen);
        await _world.RestoreAsync();

        CardVerdict again = await _world.TapAsync(startedAt: report.StartedAt);
        await SendAsync(
            report with { Authorization = again.Reply!.Authorization }, BackendStage.Final, cdr: 1);

        CpoSession session = await _world.UntilAsync(report, each => !each.IsOpen);
        Assert.Contains("billed already", session.Review, StringComparison.Ordinal);
        Assert.Single(_world.Reports);
    }

    [Fact]
    public async Task Signed_values_that_fail_hold_the_session_until_a_corrected_CDR_comes()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000) with
        {
            SignedValues = [new SignedValue("OCMF", "OCMF|{}|{}")],
        };
        _world.SignedFault = "The signature is wrong.";
        await SendAsync(report, BackendStage.Final, cdr: 1);
        await _world.UntilAsync(report, each => each is { IsOpen: false, State: CpoState.Held });

        _world.SignedFault = null;
        await SendAsync(report, BackendStage.Final, cdr: 2);

        await _world.UntilAsync(report, each => each.State == CpoState.Billed);
        Assert.Equal(Digest.Of([7]), _world.Reports.Single().SignedData);
    }

    [Fact]
    public async Task An_ad_hoc_session_is_stopped_when_the_lead_time_of_a_reservation_begins()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 1, 100);
        (_, Timestamp from) = _world.Ledger.Reserve(CpoWorld.Home, CpoWorld.Evse, s_secret);
        CpoSession running = await SendAsync(report, BackendStage.Running);
        SessionPricing pricing =
            new(_world.Cpo.Store, (_, _, _) => null, (_, _, _) => null, (_, _, _) => []);
        Assert.Null(pricing.WhyStop(_world.Ledger.State, running, null, _world.Ledger.Now()));

        _world.Pass(from.Since(_world.Ledger.Now()) - TimeSpan.FromMinutes(15));
        await SendAsync(_world.Charge(report, 0, 200), BackendStage.Running);

        Assert.Equal(report.Session, await _stopped.Task);
    }

    [Fact]
    public async Task A_reservation_survives_a_failed_start_and_its_CDR_can_be_corrected()
    {
        BackendPayer payer = Reserve();
        ReportRequest failed = _world.Charge(_world.Begin(null), 1, 0);
        await SendAsync(failed, BackendStage.Ended, payer: payer);
        await _world.UntilAsync(failed, each => each.IsEndSent);
        Assert.Empty(_world.Ledger.Applied.OfType<UseLeg>());

        ReportRequest report = _world.Charge(_world.Begin(null), 5, 2_000);
        await SendAsync(report, BackendStage.Running, payer: payer);
        await _world.UntilAsync(report, each => each.Reservation is not null);
        await SendAsync(report, BackendStage.Final, cdr: 1);
        await _world.UntilAsync(report, each => each.State == CpoState.Billed);
        await SendAsync(WithEnergy(report, 3_000), BackendStage.Final, cdr: 2);
        await _world.UntilAsync(report, each => each is { State: CpoState.Billed, Cdr.Attempt: 2 });

        Assert.Equal(600, LegReports.CdrOf(_world.Ledger.State, payer.Leg!.Leg)!.Total.Amount);
        Assert.Contains(_world.Emsp.Progress, x => x.Leg == payer.Leg.Leg && x.EnergyWh == 2_000);
    }

    [Fact]
    public async Task Two_sessions_with_one_start_never_share_a_reservation()
    {
        BackendPayer payer = Reserve();
        (ReportRequest first, ReportRequest second) = (_world.Begin(null), _world.Begin(null));
        first = _world.Charge(first, 5, 2_000);
        await SendAsync(first, BackendStage.Final, 1, payer);
        await _world.UntilAsync(first, each => each.State == CpoState.Billed);

        second = WithEnergy(first, 1_000) with { Session = second.Session };
        await SendAsync(second, BackendStage.Final, 2, payer);
        CpoSession held = await _world.UntilAsync(second, each => !each.IsOpen);
        ReviewResult result = await _world.Cpo.Review.WriteOffAsync(held.Id, null);

        Assert.Equal((CpoState.Held, CpoState.WrittenOff), (held.State, result.Session.State));
    }

    [Fact]
    public async Task A_driver_whose_start_failed_pays_no_no_show_fee()
    {
        BackendPayer payer = Reserve();
        ReportRequest failed = _world.Charge(_world.Begin(null), 1, 0);
        await SendAsync(failed, BackendStage.Ended, payer: payer);

        _world.Pass(TimeSpan.FromHours(1));
        await _world.RestartAsync();

        await _world.UntilAsync(failed, each => each.State == CpoState.Recorded);
        Assert.Single(_world.Ledger.Applied.OfType<UseLeg>());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2_000)]
    public async Task A_driver_whose_only_report_is_a_held_CDR_pays_no_no_show_fee(long certainWh)
    {
        BackendPayer payer = Reserve();
        ReportRequest report = _world.Charge(_world.Begin(null), 5, certainWh) with
        {
            Doubt = new("the backend reports 900000 Wh", 900_000),
        };

        await SendAsync(report, BackendStage.Final, 1, payer);

        Assert.Equal(CpoState.Held, (await _world.UntilAsync(report, each => !each.IsOpen)).State);
        Assert.Single(_world.Ledger.Applied.OfType<UseLeg>());
    }

    [Fact]
    public async Task A_reserved_session_that_appears_too_late_is_billed_ad_hoc()
    {
        BackendPayer payer = Reserve();
        ReportRequest report = _world.Charge(_world.Begin(null), 5, 2_000);
        _world.Pass(TimeSpan.FromDays(2));
        _world.Ledger.Submit(new SetEvseAvailability(
            CpoWorld.Evse, Availability.Available, _world.Ledger.Now().Plus(TimeSpan.FromDays(9))));

        await SendAsync(report, BackendStage.Final, 1, payer with
        {
            Fallback =
                _world.Cpo.Cards.CreateOffline(CpoWorld.Card, CpoWorld.Evse, report.StartedAt),
        });

        await _world.UntilAsync(report, each => each.State == CpoState.Billed);
        Assert.Equal(ChargeWitness.Backend, _world.Reports.Single().Witness);
    }

    [Fact]
    public async Task Energy_that_arrives_after_the_end_is_billed_if_no_CDR_comes()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 0);
        await SendAsync(report, BackendStage.Ended);
        await _world.UntilAsync(report, each => !each.IsOpen);

        await SendAsync(WithEnergy(report, 11_000), BackendStage.Ended);
        await SendAsync(WithEnergy(report, 10_000), BackendStage.Ended);
        CpoSession session = await SendAsync(WithEnergy(report, 0), BackendStage.Ended);
        Assert.Equal(10_000, session.Last.EnergyWh);
        await _world.UntilAsync(report, each => each is { AwaitsCdr: true, IsEndSent: true });
        _world.Pass(ChargingLimits.BackendCdrWait);
        await _world.RestartAsync();

        await _world.UntilAsync(report, each => each.State == CpoState.Billed);
        Assert.Equal(10_000, _world.Reports.Single().Periods.Sum(each => each.EnergyWh));
    }

    [Fact]
    public async Task A_credit_for_a_CDR_that_has_left_the_ledger_is_listed_for_review()
    {
        ReportRequest report = _world.Charge(await _world.BeginAsync(), 30, 10_000);
        await SendAsync(report, BackendStage.Final, cdr: 1);
        SessionId cdr = (await _world.UntilAsync(report, each => !each.IsOpen)).Cdr!.Value;
        _world.Ledger.Submit(CpoWorld.Home, new AcknowledgeCdr(cdr));
        _world.Ledger.Submit(CpoWorld.Home, new AcceptCdr(cdr));
        _world.Ledger.Submit(new ClosePeriod(1));
        for (int period = 2; period <= 4; period++)
        {
            _world.Pass(TimeSpan.FromDays(40));
            _world.Ledger.Submit(new ClosePeriod(period));
        }

        Assert.Empty(_world.Ledger.State.Cdrs);

        CpoSession session = await SendAsync(report, BackendStage.Void);

        Assert.Equal(CpoState.Billed, session.State);
        Assert.Contains("refund br-bbb", session.Review, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reservation_pays_after_an_attempt_that_failed_at_a_charging_station()
    {
        using Ed25519Key key = new(Digest.Of([8]).ToArray());
        BackendPayer payer = Reserve();
        LedgerState state = _world.Ledger.State;
        PutEvse evse = state.Evses[CpoWorld.Evse].Published;
        SessionId id = new(payer.Leg!.Leg, 1);
        SessionStart start = new(id, evse.Evse, s_secret, _world.Ledger.Now(), 0);
        SessionEnd end = new(id, 1, start.At.Plus(TimeSpan.FromSeconds(1)), 0, EndReason.Fault);
        _world.Pass(TimeSpan.FromMinutes(1));
        Body[] bodies =
        [
            evse with { StationKey = key.Public },
            new StartSession(start, key.Sign(start.SignedMessage(state.Network))),
            new EndSession(end, key.Sign(end.SignedMessage(state.Network)), FailedAttempt: true),
            evse,
        ];
        Assert.All(bodies, body => Assert.Null(_world.Ledger.Submit(body).Why));

        ReportRequest report = _world.Charge(_world.Begin(null), 5, 2_000);
        await SendAsync(report, BackendStage.Final, 1, payer);

        CpoSession session = await _world.UntilAsync(report, each => !each.IsOpen);
        Assert.Equal(id with { Attempt = 2 }, session.Cdr);
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    bool ICpoBackend.Operates(EvseId evse) => true;

    Task<OrderResult> ICpoBackend.StopSessionAsync(MessageId session, CancellationToken ct)
    {
        _stopped.TrySetResult(session);
        return Task.FromResult(new OrderResult(ReplyCode.Ok, null, null, null));
    }

    Task<OrderResult> ICpoBackend.UnlockAsync(
        CompanyId home, UnlockCall call, CancellationToken ct) => throw new NotSupportedException();

    Task<OrderResult> ICpoStations.StartAsync(StartCommand command, CancellationToken ct) =>
        throw new NotSupportedException();

    Task<OrderResult> ICpoStations.StopAsync(StopCommand command, CancellationToken ct) =>
        throw new NotSupportedException();

    Task<OrderResult> ICpoStations.StopLegAsync(
        LegId leg, StopCommand command, CancellationToken ct) => throw new NotSupportedException();

    private static ReportRequest WithEnergy(ReportRequest report, long energyWh) =>
        report with { Readings = [report.Readings[^1] with { EnergyWh = energyWh }] };

    /// <summary>Reserves the EVSE, and moves the clock to the start of the window.</summary>
    private BackendPayer Reserve()
    {
        (LegId leg, Timestamp from) = _world.Ledger.Reserve(CpoWorld.Home, CpoWorld.Evse, s_secret);
        _world.Pass(from.Since(_world.Ledger.Now()));
        return new BackendPayer(new LegSecret(leg, CpoWorld.Evse, s_secret));
    }

    private async Task<CpoSession> SendAsync(
        ReportRequest report, BackendStage stage, byte? cdr = null, BackendPayer? payer = null) =>
        (await _world.Cpo.BackendReports.ReportAsync(
            new BackendReport(
                stage == BackendStage.Running ? report : CpoWorld.Ended(report), stage,
                cdr is { } number ? Digest.Of([number]) : null),
            payer ?? new BackendPayer()))!;
}
