using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;
using static Tomada.Billing.Tests.Roaming.RoamingWorld;

namespace Tomada.Billing.Tests.Roaming;

/// <summary>Staff can bill every session, with the eMSP's consent if no voucher covers it.
/// </summary>
public sealed class StaffCorrectionTests : IAsyncDisposable
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);

    private readonly RoamingWorld _world = new();

    private PaymentRequests Requests => _world.Emsp.Requests;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task An_amount_cannot_exceed_the_price()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());

        Assert.Contains("at most 20.00 BRL", await BillAsync(billed, new(Amount: Brl(2_001))));
        Assert.Contains("negative", await BillAsync(billed, new(Amount: Brl(-1))));
        Assert.Contains("0.01 EUR", await BillAsync(billed, new(Amount: new(1, Currency.Eur))));
        Assert.Null(await BillAsync(billed, new(Amount: Brl(750))));
        Assert.Equal([750], _world.Billed);
    }

    [Fact]
    public async Task A_request_that_waits_during_an_erasure_does_not_bring_the_driver_back()
    {
        CpoSession held = await _world.SendAsync(await _world.ChargeAsync(taps: false));
        Assert.Null(await BillAsync(held, new(Card: "ana")));
        WaitingRequest shown = Assert.Single(Requests.List());
        Assert.Equal("ana", shown.Driver);

        await _world.Emsp.ForgetAsync("ana", TestContext.Current.CancellationToken);

        Assert.Null(Assert.Single(Requests.List()).Driver);
        Assert.True(await Requests.AcceptAsync(shown));
        Assert.Empty(_world.Emsp.SessionsOf("ana", 9));
    }

    [Fact]
    public async Task A_note_alone_keeps_an_earlier_correction()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        Assert.Null(await BillAsync(billed, new(Amount: Brl(750)), energyWh: 9_000));

        Assert.Contains("already billed", await BillAsync(billed, new(), note: "goodwill"));
        Assert.Equal([750], _world.Billed);

        await _world.Cpo.Review.WriteOffAsync(billed.Id, null);
        await _world.FindAsync(billed.Id);
        Assert.Null(await BillAsync(billed, new(), note: "written off by mistake"));
        Assert.Equal([750], _world.Billed);
    }

    [Fact]
    public async Task A_corrected_duplicate_that_was_written_off_is_not_billed_without_energy()
    {
        _world.Publish(
            new(PriceDimension.Energy, 2_000_000, null, 1),
            new(PriceDimension.Flat, 1_000_000, null, 1));
        CardVerdict second = await _world.TapAsync();
        ReportRequest report = await _world.ChargeAsync();
        report = report with { Readings = [report.Readings[0] with { Time = TimeUse.Charging }] };
        await _world.SendAsync(report);
        CpoSession twin = await _world.SendAsync(
            Report(report.StartedAt, second) with { Readings = report.Readings });
        Assert.Null(await BillAsync(twin, new(), energyWh: 9_000));
        Assert.Null((await _world.Cpo.Review.WriteOffAsync(twin.Id, null)).Why);
        Assert.Equal(0, (await _world.FindAsync(twin.Id)).Total.EnergyWh);

        Assert.Contains("Give the energy", await BillAsync(twin, new(), note: "no duplicate"));
        Assert.Contains("Give the energy", await BillAsync(twin, new(), energyWh: 0));
        Assert.Null(await BillAsync(twin, new(), energyWh: 9_000));
        Assert.Equal([1_900, 2_100], _world.Billed.Order());
    }

    [Fact]
    public async Task A_note_alone_bills_a_report_that_came_after_the_decision()
    {
        ReportRequest report = await _world.ChargeAsync();
        CpoSession silent = await _world.SendAsync(report with
        {
            Readings = [new(report.StartedAt.Plus(s_hour / 6), 3_000)],
            Reason = null,
        });
        await _world.Cpo.Review.StopAsync(silent.Id, null);
        Assert.Null(await BillAsync(silent, new()));
        Assert.Equal(HoldCode.LateReport, (await _world.SendAsync(report)).MainCause);

        Assert.Null(await BillAsync(silent, new(), note: "the station is back"));
        Assert.Equal([2_000], _world.Billed);
    }

    [Fact]
    public async Task Only_a_higher_amount_bills_time_that_was_not_certain()
    {
        _world.Publish(new OcpiPrice(PriceDimension.Time, 6_000_000, null, 1));
        ReportRequest report = await _world.ChargeAsync();
        EnergyReading first = new(report.StartedAt.Plus(s_hour / 6), 3_000);
        CpoSession billed = await _world.SendAsync(report with
        {
            Readings = [first, report.Readings[0] with { Time = TimeUse.Unbilled }],
        });
        Assert.Equal([100], _world.Billed);

        Assert.Contains("at most 3.00 BRL", await BillAsync(billed, new(Amount: Brl(301))));
        Assert.Null(await BillAsync(billed, new(Amount: Brl(250))));
        Assert.Equal([250], _world.Billed);

        Assert.Null(await BillAsync(billed, new(), energyWh: 9_000));
        Assert.Equal([250], _world.Billed);
        Assert.Null(await BillAsync(billed, new()));
        Assert.Equal([100], _world.Billed);
    }

    [Fact]
    public async Task A_session_without_a_payer_is_billed_once_the_emsp_accepts_it()
    {
        CpoSession held = await _world.SendAsync(await _world.ChargeAsync(taps: false));
        Assert.Contains("Name its card or its payer", await BillAsync(held, new()));
        Assert.Contains("no eMSP lists", await BillAsync(held, new(Card: "bia")));

        Assert.Null(await BillAsync(held, new(Card: "ana")));
        WaitingRequest request = Assert.Single(Requests.List());
        Assert.Equal(("ana", Brl(2_000)), (request.Driver, request.Request.Amount));
        Assert.Single(Requests.CheckHealth());
        Assert.Empty(_world.Billed);

        Assert.True(await Requests.AcceptAsync(request));
        Assert.False(Requests.Reject(request, null));
        Assert.Equal(CpoState.Billed, (await _world.FindAsync(held.Id)).State);
        Assert.Equal([2_000], _world.Billed);
        Assert.Equal(2_000, _world.Emsp.SessionsOf("ana", 9).Single().Describe()!.Cost.Amount);
        Assert.Empty(Requests.CheckHealth());
    }

    [Fact]
    public async Task An_accepted_amount_never_rises_without_another_acceptance()
    {
        CpoSession held = await _world.SendAsync(await _world.ChargeAsync(taps: false));
        await BillAsync(held, new(Payer: Home));
        await Requests.AcceptAsync(Requests.List().Single());
        await _world.FindAsync(held.Id);

        await BillAsync(held, new(), energyWh: 15_000);
        Assert.Equal([2_000], _world.Billed);

        await BillAsync(held, new(Payer: Home), energyWh: 15_000);
        await Requests.AcceptAsync(Requests.List().Single());
        await _world.FindAsync(held.Id);
        Assert.Equal([3_000], _world.Billed);
    }

    [Fact]
    public async Task An_earlier_start_replaces_the_cdr_once_the_emsp_accepts_it()
    {
        _world.Publish(new OcpiPrice(PriceDimension.Time, 6_000_000, null, 1));
        await _world.PassAsync(2 * s_hour);
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        Timestamp earlier = billed.Start.Plus(-s_hour);

        Assert.Contains("name br-aaa as payer", await BillAsync(billed, new(earlier)));
        await BillAsync(billed, new(earlier, Payer: Home));
        Assert.Equal([300], _world.Billed);
        await Requests.AcceptAsync(Requests.List().Single());
        await _world.FindAsync(billed.Id);

        Assert.Equal([900], _world.Billed);
        Assert.True(_world.Ledger.Applied.OfType<ReportCharge>().Last().Replaces);
    }

    [Fact]
    public async Task A_new_start_and_end_move_the_readings_of_a_wrong_clock()
    {
        _world.Publish(new OcpiPrice(PriceDimension.ParkingTime, 6_000_000, null, 1));
        Timestamp start = _world.Now;
        ReportRequest report = await _world.ChargeAsync();
        Timestamp wrong = start.Plus(-s_hour * 48);
        CpoSession held = await _world.SendAsync(report with
        {
            StartedAt = wrong,
            Readings = [new(wrong.Plus(s_hour / 3), 10_000), new(wrong.Plus(s_hour / 2), 10_000)],
            TimeDoubt = "the clock was reset",
        });
        Assert.Equal("the time is in doubt: the clock was reset", held.Review);

        Assert.Null(await BillAsync(held, new(start), end: start.Plus(s_hour / 2)));
        Assert.Equal([100], _world.Billed);
    }

    [Fact]
    public async Task An_earlier_end_turns_no_charging_into_parking()
    {
        _world.Publish(
            new(PriceDimension.Energy, 2_000_000, null, 1),
            new(PriceDimension.ParkingTime, 6_000_000, null, 1));
        ReportRequest report = await _world.ChargeAsync();
        EnergyReading first = new(report.StartedAt.Plus(s_hour / 6), 3_000);
        CpoSession billed =
            await _world.SendAsync(report with { Readings = [first, report.Readings[0]] });

        Assert.Null(await BillAsync(billed, new(), end: billed.Start.Plus(s_hour / 3)));

        Assert.Equal([2_000], _world.Billed);
    }

    [Fact]
    public async Task A_rejection_reaches_the_cpo_and_leaves_the_cdr()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        Assert.Contains("delivers at most", await BillAsync(billed, new(), energyWh: 90_000));
        await BillAsync(billed, new(Payer: Home), energyWh: 90_000);

        Assert.True(Requests.Reject(Requests.List().Single(), "the car holds 50 kWh"));

        CpoSession held = await _world.FindAsync(billed.Id);
        Assert.Equal("br-aaa did not accept it: the car holds 50 kWh", held.Review);
        Assert.Equal((10_000, Brl(2_000)), (held.Total.EnergyWh, held.Cost));
        ReviewResult dismissed = await _world.Cpo.Review.DismissAsync(held.Id, null);
        Assert.Equal(CpoState.Billed, dismissed.Session.State);
        Assert.Equal([2_000], _world.Billed);
    }

    [Fact]
    public async Task Another_payer_is_asked_once_the_first_one_is_credited()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        _world.Cards.Add(new("bia", Driver: "bia") { Whitelist = "NEVER" });
        await _world.SettleAsync();
        Assert.Contains("no eMSP lists", await BillAsync(billed, new(Card: "caio")));
        Assert.Contains("at most", await BillAsync(billed, new(Amount: Brl(2_001), Card: "bia")));
        Assert.Equal([2_000], _world.Billed);

        Assert.Null(await BillAsync(billed, new(Card: "bia")));
        Assert.Empty(_world.Billed);
        await Requests.AcceptAsync(Requests.List().Single());
        await _world.FindAsync(billed.Id);

        Assert.Equal([2_000], _world.Billed);
        Assert.Equal(0, _world.Emsp.SessionsOf("ana", 9).Single().Describe()!.Cost.Amount);
        Assert.Equal(2_000, _world.Emsp.SessionsOf("bia", 9).Single().Describe()!.Cost.Amount);
    }

    [Fact]
    public async Task The_first_payer_can_be_billed_again_if_the_other_one_rejects()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        _world.Cards.Add(new("bia", Driver: "bia") { Whitelist = "NEVER" });
        await _world.SettleAsync();
        await BillAsync(billed, new(Card: "bia"));

        Requests.Reject(Requests.List().Single(), "not her");

        Assert.Equal(HoldCode.NotAccepted, (await _world.FindAsync(billed.Id)).MainCause);
        Assert.Null(await BillAsync(billed, new()));
        Assert.Equal([2_000], _world.Billed);
    }

    [Fact]
    public async Task A_lowered_amount_outlasts_a_change_of_payer_that_is_rejected()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        _world.Cards.Add(new("bia", Driver: "bia") { Whitelist = "NEVER" });
        await _world.SettleAsync();
        await BillAsync(billed, new(Amount: Brl(900)));
        await BillAsync(billed, new(Card: "bia"));

        Requests.Reject(Requests.List().Single(), "not her");
        await _world.FindAsync(billed.Id);

        Assert.Null(await BillAsync(billed, new(), note: "as before"));
        Assert.Equal([900], _world.Billed);
    }

    [Fact]
    public async Task A_change_of_payer_is_stored_at_once_and_ends_if_the_cdr_stays()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        _world.Cards.Add(new("bia", Driver: "bia") { Whitelist = "NEVER" });
        await _world.SettleAsync();

        CpoSession stored = (await _world.Cpo.Review.BillAsync(
            billed.Id, null, null, null, new(Card: "bia"))).Session;

        CpoSession read = CpoSession.Codec.Decode(CpoSession.Codec.Encode(stored));
        Assert.Equal((CpoState.Revoking, null), (read.State, read.Request));
        CpoSession revoked = read.Apply(new CpoEvent.CdrRevoked()) with { IsEndSent = true };
        Assert.True(revoked is { IsOpen: true, NextRequest: not null });
        CpoSession held = read.Apply(new CpoEvent.Blocked(new(HoldCode.LedgerRejected)));
        Assert.True(held is { State: CpoState.Held, Request: null, NextRequest: null });
    }

    [Fact]
    public async Task The_node_lists_the_decisions_that_a_session_allows()
    {
        SessionReview review = _world.Cpo.Review;
        ReportRequest report = await _world.ChargeAsync();
        CpoSession session = await _world.SendAsync(report with { Reason = null });
        Assert.Equal(["stop"], review.ListActions(session));
        Assert.Equal(["bill", "write-off"], review.ListActions(await _world.SendAsync(report)));

        await review.WriteOffAsync(session.Id, null);

        Assert.Equal(["bill"], review.ListActions(await _world.FindAsync(session.Id)));
    }

    [Fact]
    public async Task A_correction_can_end_an_earlier_amount_and_keep_the_rest()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        await BillAsync(billed, new(Amount: Brl(900)), energyWh: 6_000);

        Assert.Null(await BillAsync(billed, new() { ResetsAmount = true }));

        Assert.Equal([1_200], _world.Billed);
    }

    [Fact]
    public async Task A_request_leaves_the_list_when_the_cpo_changes_or_withdraws_it()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        await BillAsync(billed, new(Payer: Home), energyWh: 90_000);
        WaitingRequest first = Requests.List().Single();

        await BillAsync(billed, new(Payer: Home), energyWh: 80_000);
        Assert.Equal(80_000, Requests.List().Single().Request.EnergyWh);
        Assert.False(await Requests.AcceptAsync(first));

        await _world.Cpo.Review.WriteOffAsync(billed.Id, null);
        await _world.PassAsync(2 * EmspLimits.RequestKept);
        Assert.Empty(Requests.List());
        Assert.Empty(_world.Billed);
    }

    [Fact]
    public async Task Staff_can_close_a_session_whose_station_ignores_the_stop()
    {
        CpoSession running =
            await _world.SendAsync(await _world.ChargeAsync() with { Reason = null });
        Assert.Contains("Stop it first", await BillAsync(running, new()));

        await _world.Cpo.Review.StopAsync(running.Id, null);

        Assert.Null(await BillAsync(running, new()));
        Assert.Equal([2_000], _world.Billed);
    }

    [Fact]
    public async Task A_correction_keeps_the_earlier_ones_unless_it_names_no_value()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        Timestamp end = billed.Start.Plus(s_hour / 4);
        await BillAsync(billed, new(Amount: Brl(900)), end: end);

        Assert.Null(await BillAsync(billed, new(), energyWh: 6_000));
        CpoSession kept = await _world.FindAsync(billed.Id);
        Assert.Equal((end, Brl(900)), (kept.Total.At, kept.Cost));

        Assert.Null(await BillAsync(billed, new()));
        Assert.Equal([2_000], _world.Billed);
    }

    [Fact]
    public async Task Both_companies_see_that_a_requested_session_overlaps_a_billed_one()
    {
        CpoSession billed = await _world.SendAsync(await _world.ChargeAsync());
        CpoSession copy = await _world.SendAsync(Report(billed.Start, null));
        Assert.Contains("overlaps it", copy.Review);

        await BillAsync(copy, new(Card: "ana"));

        Assert.Contains("overlaps it", Requests.List().Single().Request.Why);
    }

    [Fact]
    public async Task The_final_report_of_a_silent_station_withdraws_a_request_for_less()
    {
        ReportRequest report = await _world.ChargeAsync();
        CpoSession silent = await _world.SendAsync(report with { Reason = null });
        await _world.Cpo.Review.StopAsync(silent.Id, null);
        await BillAsync(silent, new(Payer: Home), energyWh: 5_000);

        CpoSession held = await _world.SendAsync(report);

        Assert.Equal((CpoState.Held, null), (held.State, held.Request));
        Assert.StartsWith("the station reported 10000 Wh", held.Review);
    }

    [Theory]
    [InlineData(BackendStage.Ended, 1, "asks for 12.00 BRL")]
    [InlineData(BackendStage.Final, 1, "lowered its CDR")]
    [InlineData(BackendStage.Final, 2, "sent a new CDR")]
    public async Task A_backends_later_CDR_is_shown_to_the_staff_who_decided(
        BackendStage first, byte cdr, string review)
    {
        ReportRequest report = await _world.ChargeAsync();
        CpoSession session = await SendAsync(first, 1, new(Brl(2_000)));
        Assert.Null(await BillAsync(session, new(Amount: Brl(1_500))));

        bool isBinding = first == BackendStage.Final;
        session = await SendAsync(BackendStage.Final, cdr, new(Brl(1_200), IsBinding: isBinding));

        Assert.Contains(review, session.Review);
        Assert.Equal([1_500], _world.Billed);

        async Task<CpoSession> SendAsync(BackendStage stage, byte id, CdrTerms terms)
        {
            BackendReport sent = stage == BackendStage.Final
                ? new(report, stage, Digest.Of([id]), terms)
                : new(report, stage);
            return await _world.FindAsync(
                (await _world.Cpo.BackendReports.ReportAsync(sent, new BackendPayer()))!.Id);
        }
    }

    private static Money Brl(long centavos) => new(centavos, Currency.Brl);

    private async Task<string?> BillAsync(
        CpoSession session, BillChanges changes, long? energyWh = null, Timestamp? end = null,
        string? note = null)
    {
        ReviewResult result =
            await _world.Cpo.Review.BillAsync(session.Id, energyWh, end, note, changes);
        await _world.FindAsync(session.Id);
        return result.Why;
    }
}
