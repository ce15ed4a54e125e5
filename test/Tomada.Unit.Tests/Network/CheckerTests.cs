using Tomada.Faults.Workloads;
using Tomada.Ledger;
using Tomada.Primitives;
using Charge = Tomada.Faults.Workloads.Charge;

namespace Tomada.Network.Tests;

/// <summary>Each test plants one inconsistency in a consistent history.</summary>
public sealed class CheckerTests
{
    private static readonly CompanyId s_emsp = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-bbb");
    private static readonly EvseId s_evse = new(s_cpo, "dc-1");
    private static readonly TripId s_trip = new(Digest.Of([1]));
    private static readonly TripId s_other = new(Digest.Of([2]));
    private static readonly SessionId s_reserved = new(new LegId(s_trip, 1), 1);
    private static readonly SessionId s_adHoc = new(new LegId(new TripId(Digest.Of([3])), 1), 1);

    private readonly LedgerFacts _ledger = new();
    private readonly List<Operation> _more = [];
    private readonly List<LossWindow> _losses = [];
    private readonly List<StatementRow> _rows =
    [
        new(s_emsp, 1, s_reserved, -1_000), new(s_cpo, 1, s_reserved, 1_000),
        new(s_emsp, 1, s_adHoc, -600), new(s_cpo, 1, s_adHoc, 600),
    ];

    private Reservation _reservation =
        At(10, new Reservation(s_emsp, 1_001, [StopAt(1), StopAt(2)], s_trip));

    private Charge _session = At(20, new Charge(s_emsp, s_evse, s_reserved.Leg, 500, 2));
    private Charge _card = At(100, new Charge(s_emsp, s_evse, null, 300, 2));

    public CheckerTests()
    {
        _ledger.Transactions["close"] = new LogPlace(7, 30, true);
        _ledger.Trips[s_trip] =
            new LoggedTrip(s_trip, s_emsp, 1_001, _reservation.Stops) { WasConfirmed = true };
        _ledger.Cdrs[s_reserved] = new(s_reserved, s_emsp, s_evse, false, 500, 1_000) { DueIn = 1 };
        _ledger.Cdrs[s_adHoc] = new(s_adHoc, s_emsp, s_evse, true, 300, 600) { DueIn = 1 };
        _ledger.Add(new PeriodClosed(new Period(
            1, PeriodState.Closed, new Timestamp(0), new Timestamp(1),
            [new Position(s_emsp, Brl(-1_600)), new Position(s_cpo, Brl(1_600))],
            [new Payment(1, s_emsp, s_cpo, Brl(1_600), PaymentState.Instructed, null)])));
        _ledger.Add(new PaymentConfirmed(1, 1));
    }

    [Fact]
    public void A_consistent_history_passes()
    {
        Assert.Empty(Check().Problems);
        Assert.Empty(Check().Excused);
        Assert.Empty(StatementChecker.Check(_rows, _ledger));
    }

    [Fact]
    public void An_acknowledged_transaction_must_be_at_its_place()
    {
        _ledger.Transactions["close"] = new LogPlace(8, 30, true);
        Finds("The log has it at");
        _ledger.Transactions.Clear();
        Finds("not in the log");
    }

    [Fact]
    public void A_confirmed_trip_must_be_confirmed_on_the_ledger_even_after_a_restore()
    {
        _losses.Add(new LossWindow(s_emsp, Time(0), Time(1_000)));
        _ledger.Trips[s_trip] = _ledger.Trips[s_trip] with { WasConfirmed = false };
        Finds("has not confirmed");
    }

    [Fact]
    public void A_trip_must_have_the_requested_legs()
    {
        _ledger.Trips[s_trip] = _ledger.Trips[s_trip] with { Stops = [StopAt(1), StopAt(3)] };
        Finds("other legs");
    }

    [Fact]
    public void A_rejected_trip_must_not_be_confirmed_but_one_without_a_response_may_be()
    {
        _reservation = _reservation with { Response = Response.Failed };
        Finds("confirmed it as trip");
        _reservation = _reservation with { Response = Response.None };
        Assert.Empty(Check().Problems);
    }

    [Fact]
    public void A_request_may_become_two_trips_only_if_its_emsp_lost_that_time()
    {
        _ledger.Trips[s_other] = _ledger.Trips[s_trip] with { Id = s_other };
        _losses.AddRange([new(s_cpo, Time(0), Time(50)), new(s_emsp, Time(12), Time(50))]);
        Finds("became 2 trips");
        _losses.Add(new LossWindow(s_emsp, Time(9), Time(12)));
        Excuses("became 2 trips");
    }

    [Fact]
    public void A_trip_that_nobody_requested_is_found()
    {
        _ledger.Trips[s_other] = _ledger.Trips[s_trip] with { Id = s_other, Mark = 1_002 };
        Finds("No driver requested");
    }

    [Fact]
    public void A_window_is_confirmed_again_only_after_a_cancellation()
    {
        _ledger.Trips[s_other] = new(s_other, s_cpo, 1_001, [StopAt(2), StopAt(3)]);
        _ledger.Add(new TripConfirmed(s_other));
        _more.Add(At(15, new Reservation(s_cpo, 1_001, [StopAt(2), StopAt(3)], s_other)));
        Finds("still had");
        _more.Add(At(14, new Cancellation(s_emsp, s_trip, IsEnded: true)));
        Finds("still open");
        _ledger.Add(new TripEnded(s_trip, TripState.Canceled));
        Assert.Empty(Check().Problems);
    }

    [Fact]
    public void A_trip_must_not_be_canceled_without_its_driver_knowing()
    {
        _ledger.Trips[s_trip] = _ledger.Trips[s_trip] with { HasCancellation = true };
        Finds("not by its driver");
        _more.Add(
            At(14, new Cancellation(s_emsp, s_trip, false)) with { Response = Response.Failed });
        Finds("The ledger canceled the trip");
    }

    [Fact]
    public void A_reserved_session_must_have_its_cdr_even_after_a_restore()
    {
        _losses.Add(new LossWindow(s_cpo, Time(0), Time(1_000)));
        _ledger.Cdrs.Remove(s_reserved);
        Finds("no CDR");
    }

    [Fact]
    public void A_card_session_may_be_unbilled_only_if_its_cpo_lost_that_time()
    {
        _ledger.Cdrs.Remove(s_adHoc);
        _losses.AddRange(
        [
            new(s_emsp, Time(90), Time(110)), new(s_cpo, Time(0), Time(99)),
            new(s_cpo, Time(140), Time(200)),
        ]);
        Finds("no CDR");
        _losses.Add(new LossWindow(s_cpo, Time(100), Time(102)));
        Excuses("no CDR");
    }

    [Fact]
    public void A_session_that_is_billed_twice_is_found()
    {
        SessionId again = s_adHoc with { Attempt = 2 };
        _ledger.Cdrs[again] = _ledger.Cdrs[s_adHoc] with { Session = again };
        _losses.Add(new LossWindow(s_cpo, Time(0), Time(1_000)));
        Finds("No driver charged");
    }

    [Fact]
    public void A_rejected_session_must_not_be_billed_and_an_unknown_one_not_for_more()
    {
        _card = _card with { Response = Response.Failed };
        Finds("No driver charged");
        _card = _card with { Response = Response.None, EnergyWh = 299 };
        Finds("No driver charged");
        _card = _card with { EnergyWh = 600 };
        Assert.Empty(Check().Problems);
    }

    [Fact]
    public void A_cdr_must_have_the_energy_and_the_price_that_the_driver_saw()
    {
        _session = _session with { CentsPerWh = 3 };
        Finds("not the published price");
        _session = _session with { EnergyWh = 501 };
        Assert.Equal(2, Check().Problems.Count);
    }

    [Fact]
    public void A_cdr_must_be_accepted_unless_its_emsp_lost_the_card_session()
    {
        _ledger.Cdrs[s_adHoc] = _ledger.Cdrs[s_adHoc] with { DueIn = null };
        Finds("has not accepted");
        _losses.Add(new LossWindow(s_emsp, Time(90), Time(110)));
        Excuses("has not accepted");
    }

    [Theory]
    [InlineData(100, 1)]
    [InlineData(100, 2)]
    [InlineData(500, 1)]
    [InlineData(500, 2)]
    public void Of_two_equal_cdrs_only_as_many_may_be_unaccepted_as_sessions_were_lost(
        int lostAt, int unaccepted)
    {
        SessionId second = s_adHoc with { Attempt = 2 };
        _ledger.Cdrs[second] = _ledger.Cdrs[s_adHoc] with { Session = second };
        _more.Add(At(500, _card));
        _losses.Add(new LossWindow(s_emsp, Time(lostAt), Time(lostAt + 1)));
        SessionId open = s_adHoc with { Attempt = unaccepted };
        _ledger.Cdrs[open] = _ledger.Cdrs[open] with { DueIn = null };
        Excuses("has not accepted");

        _ledger.Cdrs[s_adHoc] = _ledger.Cdrs[s_adHoc] with { DueIn = null };
        _ledger.Cdrs[second] = _ledger.Cdrs[second] with { DueIn = null };
        Assert.Contains("has not accepted", Assert.Single(Check().Problems));
    }

    [Fact]
    public void Proof_of_equivocation_is_never_excused()
    {
        _losses.Add(new LossWindow(s_cpo, Time(0), Time(1_000)));
        _ledger.Add(new EquivocationProven(default!));
        Finds(nameof(EquivocationProven));
    }

    [Fact]
    public void A_statement_must_have_each_cdr_once_and_add_up_to_the_position()
    {
        Assert.Collection(
            StatementChecker.Check(_rows[1..], _ledger),
            each => Assert.Contains("lacks a line", each),
            each => Assert.Contains("a statement of -600", each));
        Assert.Collection(
            StatementChecker.Check([.. _rows, _rows[1]], _ledger),
            each => Assert.Contains("wrong or repeated", each),
            each => Assert.Contains("a statement of 2600", each));
    }

    [Fact]
    public void Payments_must_cover_the_positions_and_be_confirmed()
    {
        _ledger.ConfirmedPayments.Clear();
        Assert.Contains("not confirmed", Assert.Single(StatementChecker.Check(_rows, _ledger)));
        _ledger.Periods[1] = _ledger.Periods[1] with { Payments = [] };
        Assert.Equal(2, StatementChecker.Check(_rows, _ledger).Count());
    }

    private static Money Brl(long cents) => new(cents, Currency.Brl);

    private static DateTimeOffset Time(int seconds) => DateTimeOffset.UnixEpoch.AddSeconds(seconds);

    private static Stop StopAt(int hour) => new(
        s_evse,
        new TimeWindow(new Timestamp(hour * 3_600_000), new Timestamp((hour + 1) * 3_600_000)));

    private static T At<T>(int seconds, T operation)
        where T : Operation => operation with
        {
            From = Time(seconds),
            Until = Time(seconds + 1),
            Response = Response.Accepted,
        };

    private Checker Check() => new(
        [
            At(0, new Submission(s_emsp, "ClosePeriod", "close", new LogPlace(7, 30, true))),
            _reservation, _session, _card, .. _more,
        ],
        _losses,
        _ledger);

    private void Finds(string text) => Assert.Contains(text, Assert.Single(Check().Problems));

    private void Excuses(string text)
    {
        Assert.Empty(Check().Problems);
        Assert.Contains(text, Assert.Single(Check().Excused));
    }
}
