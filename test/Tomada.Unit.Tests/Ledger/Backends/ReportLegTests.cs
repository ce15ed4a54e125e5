using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Backends;

/// <summary>CDRs of reserved sessions that a backend reports, and their corrections.</summary>
public class ReportLegTests
{
    private readonly LedgerWorld _world = WithStations();

    private Money Owed => ClearingRules.Exposure(_world.State, A, Currency.Brl);

    [Fact]
    public void A_report_issues_the_CDR_by_the_pinned_tariff_and_completes_the_trip()
    {
        BackendLeg leg = new BackendLeg(_world).UseAt(25);
        _world.Apply(B, new PutOcpiTariff(TariffOf(B), BackendLeg.Detailed));
        ReportLeg report = leg.Report() with { SignedData = Digest.Of([1]) };
        Assert.Equal(Brl(4_000), LegReports.Price(_world.State, report).Total);

        _world.Apply(B, report);

        Assert.Equal(
            (Brl(4_000), 20_000L, report.SignedData),
            (leg.Cdr!.Total, leg.Cdr.EnergyWh, leg.Cdr.SignedData));
        Assert.Equal(TripState.Completed, _world.State.Trips[leg.Id.Trip].State);
        Assert.Equal(Brl(4_000), Owed);
        Assert.Equal(ReasonCode.LegReportedBefore, _world.ReasonOf(B, report));
    }

    [Fact]
    public void Periods_are_priced_as_reported_after_the_reserved_time()
    {
        BackendLeg leg = new BackendLeg(_world, tariff: BackendLeg.Detailed).UseAt(29);

        _world.Apply(B, leg.Report(
            29,
            new ReportedPeriod(leg.At(5), Activity.Charging, 10_000),
            new ReportedPeriod(leg.At(15), Activity.Charging, 0),
            new ReportedPeriod(leg.At(19), Activity.Parking, 0)));

        // 5 minutes reserved, 10 kWh, 14 minutes of charging and 10 minutes of parking.
        Assert.Equal(Brl(100 + 2_000 + 70 + 100), leg.Cdr!.Total);
        Assert.Equal(Brl(100 + 1_000 + 70 + 100), EnergyCheck.CostOf(_world.State, leg.Cdr, 5_000));
    }

    [Fact]
    public void The_cap_limits_all_energy_and_overstaying_is_billed_on_top()
    {
        BackendLeg leg = new BackendLeg(_world, tariff: BackendLeg.Detailed).UseAt(90);

        _world.Apply(B, leg.Report(
            70,
            new ReportedPeriod(leg.At(0), Activity.Parking, 0),
            new ReportedPeriod(leg.At(30), Activity.Charging, 90_000),
            new ReportedPeriod(leg.At(40), Activity.Parking, 0)));

        // The whole session has 10 minutes of charging and 60 of parking. Cut at the end of the
        // window, it has 30 minutes of charging.
        Assert.Equal(Brl(5_000 + (50 + 600 - 150)), leg.Cdr!.Total);
    }

    [Fact]
    public void A_session_in_the_lead_time_has_no_reserved_time()
    {
        BackendLeg leg = new BackendLeg(_world, tariff: BackendLeg.Detailed).UseAt(2);

        _world.Apply(B, leg.Report(-2, new ReportedPeriod(leg.At(-4), Activity.Charging, 1_000)));

        Assert.Equal(Brl(200 + 10), leg.Cdr!.Total);
    }

    [Fact]
    public void A_running_session_has_a_price_so_far()
    {
        BackendLeg leg = new BackendLeg(_world, tariff: BackendLeg.Detailed).UseAt(2);
        Session running = _world.State.Sessions[leg.Session];

        Money cost = CdrCheck.CostOf(
            _world.State, running with { LastAt = leg.At(11), LastMeterWh = 5_000 });

        Assert.Equal(Brl(20 + 1_000 + 50), cost);
    }

    [Fact]
    public void Sessions_of_one_EVSE_are_reported_in_any_order()
    {
        (BackendLeg first, BackendLeg second) = (new(_world, slot: 1), new(_world, slot: 2));
        first.UseAt(2);
        second.UseAt(25);

        _world.Apply(B, second.Report());
        _world.Apply(B, first.Report(35, new ReportedPeriod(first.At(1), Activity.Charging, 500)));

        Assert.Equal(Brl(4_100), Owed);
    }

    [Fact]
    public void An_invalid_report_is_rejected()
    {
        BackendLeg leg = new(_world);
        Assert.Equal(ReasonCode.LegNotUsed, _world.ReasonOf(B, leg.Report()));
        leg.UseAt(45);
        ReportLeg report = leg.Report();

        Assert.Equal(ReasonCode.SessionOfOther, _world.ReasonOf(C, report));
        Assert.Equal(ReasonCode.NoReport, _world.ReasonOf(B, new RevokeCharge(leg.Session)));
        (ReasonCode Reason, ReportLeg Report)[] invalid =
        [
            (ReasonCode.AttemptWrong, report with { Session = new SessionId(leg.Id, 2) }),
            (ReasonCode.NotLater, report with { End = leg.At(1) }),
            (ReasonCode.TimeAhead, report with { End = leg.At(600) }),
            (ReasonCode.PeriodActivityWrong,
                leg.Report(21, new ReportedPeriod(leg.At(1), Activity.Reserved, 0))),
            (ReasonCode.StartOutsideWindow,
                leg.Report(40, new ReportedPeriod(leg.At(30), Activity.Charging, 1))),
        ];
        Assert.All(invalid, each => Assert.Equal(each.Reason, _world.ReasonOf(B, each.Report)));
    }

    [Fact]
    public void An_unreported_leg_ends_free_of_charge_and_can_be_reported_29_days_later()
    {
        BackendLeg leg = new BackendLeg(_world, tariff: BackendLeg.Detailed).UseAt(2);
        _world.Apply(B, new WithdrawEvse(Evse(B)));

        _world.PassDays(2);
        Assert.Equal((LegState.Fulfilled, Brl(0)), (leg.Now.State, Owed));
        Assert.Empty(_world.State.Calendar);

        _world.PassDays(27);
        _world.Apply(B, leg.Report());
        Assert.Equal(Brl(20 + 4_000 + 100), Owed);

        // The trip was due to leave the state, and must now stay for its CDR.
        _world.PassDays(30);
        Assert.Equal(CdrState.Accepted, leg.Cdr!.State);
    }

    [Fact]
    public void The_trip_stays_exactly_until_the_time_to_report_ends()
    {
        BackendLeg leg = new BackendLeg(_world).UseAt(2);
        ReportLeg report = leg.Report();
        Timestamp deadline = leg.At(30).Plus(TimeSpan.FromDays(30));
        _world.PassDays(2);

        _world.AppendAt(deadline);
        Assert.Null(LegReports.Check(_world.State, report, deadline));
        Timestamp late = new(deadline.UnixMs + 1);
        Assert.Equal(
            ReasonCode.LegReportTooLate,
            LegReports.Check(_world.State, report, late)?.Reason?.Code);

        _world.AppendAt(late);
        Assert.Empty(_world.State.Trips);
        Assert.Empty(_world.State.Sessions);
    }

    [Fact]
    public void A_revoked_CDR_is_credited_and_the_next_attempt_replaces_it()
    {
        BackendLeg leg = Reported();
        RevokeCharge revoke = new(leg.Session);
        Assert.Equal(ReasonCode.SessionOfOther, _world.ReasonOf(A, revoke));

        _world.Apply(B, revoke);
        Assert.Equal((Brl(0), true), (Owed, LegReports.IsRevoked(_world.State, leg.Session)));
        Assert.Equal(ReasonCode.RevokedBefore, _world.ReasonOf(B, revoke));

        _world.Apply(B, leg.Report(energyWh: 10_000));
        Assert.Equal((2, Brl(2_000)), (leg.Cdr!.Session.Attempt, Owed));

        _world.PassDays(31);
        Assert.Equal(
            ReasonCode.LegReportTooLate, _world.ReasonOf(B, new RevokeCharge(leg.Cdr.Session)));
    }

    [Fact]
    public void A_CPO_cannot_end_a_dispute_by_reporting_again()
    {
        BackendLeg leg = Reported();
        _world.Apply(
            A, new DisputeCdr(leg.Session, DisputeReason.LessEnergy, Digest.Zero, Brl(1_000)));

        _world.Apply(B, new RevokeCharge(leg.Session));
        _world.Apply(B, leg.Report(energyWh: 19_000));

        Assert.Equal(CdrState.Disputed, leg.Cdr!.State);
    }

    [Fact]
    public void A_CPO_that_has_not_paid_the_refund_cannot_be_paid_again()
    {
        BackendLeg leg = Reported();
        _world.Apply(A, new AcknowledgeCdr(leg.Session));
        _world.Apply(A, new AcceptCdr(leg.Session));
        _world.Apply(C, new ClosePeriod(1));
        _world.Apply(B, new RevokeCharge(leg.Session));
        _world.Apply(B, new ClosePeriod(2));

        Assert.Equal(ReasonCode.RefundUnpaid, _world.ReasonOf(B, leg.Report()));
    }

    [Fact]
    public void A_leg_has_nine_attempts_which_leave_the_state_together()
    {
        BackendLeg leg = new BackendLeg(_world).UseAt(25);
        for (int attempt = 1; attempt <= SessionId.AttemptMax; attempt++)
        {
            _world.Apply(B, leg.Report());
            _world.Apply(B, new RevokeCharge(new SessionId(leg.Id, attempt)));
        }

        Assert.Equal(ReasonCode.LegReportedBefore, _world.ReasonOf(B, leg.Report()));
        RetiredTrip retired =
            Assert.Single(_world.AppendAt(leg.At(0).Plus(TimeSpan.FromDays(31))).Retired.Trips);
        Assert.Equal(9, RetiredTrip.Codec.Decode(RetiredTrip.Codec.Encode(retired)).Cdrs.Length);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(48)]
    public void A_CPO_that_has_left_can_still_report(int hoursLater)
    {
        BackendLeg leg = new(_world);
        _world.Leave(B);
        ReportLeg report = leg.UseAt(25).Report();
        _world.AppendAt(_world.State.Time.Plus(new TimeSpan(hoursLater, 0, 1)));

        _world.Apply(B, report);

        Assert.Equal(Brl(4_000), leg.Cdr!.Total);
    }

    private BackendLeg Reported()
    {
        BackendLeg leg = new BackendLeg(_world).UseAt(25);
        _world.Apply(B, leg.Report());
        return leg;
    }
}
