using System.Text.Json;
using Tomada.Billing.Tests.Cpo;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.DriverApp;
using Tomada.Node.DriverApp.Push;
using Tomada.Node.Roaming;
using Tomada.Node.Sessions;
using Tomada.Primitives;
using static Tomada.Billing.Tests.World.SimulatedNetwork;

namespace Tomada.Billing.Tests.Trips;

/// <summary>
/// The rule: a driver who has reported a delay keeps her stop until 15 minutes after that arrival.
/// If she loses it anyway, she is told and pays no fee.
/// </summary>
public sealed class DelayTests : IAsyncDisposable
{
    private const long Fee = 300;

    private static readonly EvseId s_evse = EvseOf(1);
    private static readonly DeviceAddress s_car = new(EmspId, DeviceKind.Car, "ana");

    private readonly SimulatedNetwork _network = new(VirtualTime.ForTest(), [], hasCars: true);
    private LegId _leg;

    private LocalLedger Ledger => _network.Ledger;

    private Leg Leg => Ledger.State.FindLeg(_leg)!;

    private long Owed => (Ledger.State.Of(Tables.Disputes).GetValueOrDefault(_leg)?.Remaining
        ?? Ledger.State.Of(Tables.BrokenLegs)[_leg].Penalty).Amount;

    private IEnumerable<LegBrokenBody> Notices =>
        from each in _network.EmspNode.Broker!.Offline
        where each.Topic.EndsWith("event/leg-broken", StringComparison.Ordinal)
        select JsonElement.Parse(each.Payload).GetProperty("body").Deserialize(LegBrokenBody.Json)!;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 6)];

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Staff_can_free_the_EVSE_only_after_the_reported_arrival_and_its_grace(
        int seed)
    {
        Random random = new(seed);
        await ReserveAsync();
        int[] minutes = [random.Next(5, 40), random.Next(5, 40)];
        foreach (int each in minutes)
        {
            await ReportAsync(each);
        }

        await _network.CrashAsync(random.Next(2) == 0 ? CpoId : EmspId);

        Assert.Equal(
            Leg.Request.Window.From.Plus(TimeSpan.FromMinutes(minutes.Max())),
            (await ShowAsync()).Arrival);
        Assert.Equal(minutes.Max() + 15, await FreeSoonestAsync());
        await _network.Time.PassAsync(60);
        Assert.Equal(Fee, Owed);
        Assert.Empty(Notices);
    }

    [Fact]
    public async Task A_time_that_the_driver_only_tries_out_holds_nothing()
    {
        await ReserveAsync();
        await ReportAsync(40, isPreview: true);

        Assert.Equal(15, await FreeSoonestAsync());
    }

    [Fact]
    public async Task A_report_reaches_a_CPO_that_was_away_even_if_the_eMSP_restarts()
    {
        await ReserveAsync();
        await _network.StopAsync(CpoId);
        await ReportAsync(30);
        await _network.CrashAsync(EmspId);
        await _network.StartAsync(CpoId);
        await _network.Time.PassAsync(30);

        Assert.Equal(45, await FreeSoonestAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_driver_who_loses_the_stop_anyway_is_told_and_pays_no_fee(bool restarts)
    {
        await ReserveAsync();
        _network.Calls.Cut(CpoId);
        await ReportAsync(40);
        await (restarts ? _network.StopAsync(EmspId) : Task.CompletedTask);

        Assert.Equal(15, await FreeSoonestAsync());
        await (restarts ? _network.StartAsync(EmspId) : Task.CompletedTask);
        await _network.Time.PassAsync(1);
        LegBrokenBody notice = Notices.First();
        Assert.Equal((_leg, "NOT_USED", 0), (notice.Leg, notice.Reason, notice.Penalty.Amount));
        TripLegBody shown = await ShowAsync();
        Assert.NotEmpty(shown.Alternatives!.Value);
        Assert.Equal((0, "NOT_USED"), (shown.Fee?.Amount ?? 0, shown.Reason));

        AlternativeBody other = notice.Alternatives[0];
        await ConfirmAsync(SendAsync(RequestOp.Replace, new ReplaceRequest(
            _leg.Trip, [new(other.Evse, other.Window, other.EnergyWh)], Leg: _leg.Number)));
        await _network.CrashAsync(EmspId);
        Assert.Null((await ShowAsync()).Alternatives);
        Assert.Empty(Notices);

        _network.Calls.Reconnect(CpoId);
        await _network.Time.PassAsync(60);
        Assert.Equal((0, CreditReason.Delayed), (Owed, _network.Cpo.Store.FindCreditReason(_leg)));
        var emsp = _network.EmspNode.Services;
        SessionDetails details =
            new(emsp.Records.In(emsp.Cpo.History), null, _ => null!, emsp.Cpo.Delays);
        Assert.Equal("DELAYED", details.Find($"{_leg}")!.CreditReason);
    }

    [Theory]
    [InlineData(false, "NO_SHOW")]
    [InlineData(true, "NOT_USED")]
    public async Task A_freed_stop_is_pushed_once_and_has_alternatives_until_it_is_replaced(
        bool hasReported, string reason)
    {
        await ReserveAsync();
        List<Notice> pushed = [];
        _network.EmspNode.Services.Cpo.Delays.Freed +=
            new NoticeSource(_network.EmspNode.Ledger, _ => s_car.Id, pushed.Add).TakeFreed;
        _network.Calls.Cut(CpoId);
        await (hasReported ? ReportAsync(40) : Task.CompletedTask);

        Assert.Equal(15, await FreeSoonestAsync());
        await _network.Time.PassAsync(60);
        Assert.Equal($"#/trips/{_leg.Trip}", Assert.Single(pushed).Address);

        await _network.CrashAsync(EmspId);
        TripLegBody shown = await ShowAsync();
        Assert.Equal(
            (reason, null, hasReported),
            (shown.Reason, shown.CanceledAt, shown.Arrival is not null));
        AlternativeBody other = shown.Alternatives!.Value[0];
        await ConfirmAsync(SendAsync(RequestOp.Replace, new ReplaceRequest(
            _leg.Trip, [new(other.Evse, other.Window, other.EnergyWh)], Leg: _leg.Number)));
        Assert.Null((await ShowAsync()).Alternatives);
    }

    [Fact]
    public async Task A_freed_EVSE_can_be_reserved_again()
    {
        await ReserveAsync();
        await FreeSoonestAsync();
        await _network.Time.PassAsync(1);

        AlternativeBody same =
            Assert.Single((await ShowAsync()).Alternatives!.Value, each => each.Evse == s_evse);
        await ConfirmAsync(SendAsync(RequestOp.Replace, new ReplaceRequest(
            _leg.Trip, [new(same.Evse, same.Window, same.EnergyWh)], Leg: _leg.Number)));
        Assert.Null((await ShowAsync()).Alternatives);
    }

    [Fact]
    public async Task A_driver_who_charges_next_to_the_freed_EVSE_gets_no_alert()
    {
        await ReserveAsync();
        Timestamp from = Leg.Request.Window.From;
        _network.OtherCharges.Add(
            new(EvseOf(2), from, from, 5_000, Money.Zero(Currency.Brl), Ended: false));

        Assert.Equal(15, await FreeSoonestAsync());
        await _network.Time.PassAsync(1);
        Assert.True(await ShowAsync() is { Alternatives: null, Reason: null, CanceledAt: null });
    }

    [Fact]
    public async Task Another_charge_at_the_location_does_not_void_a_reported_delay()
    {
        await ReserveAsync();
        Timestamp from = Leg.Request.Window.From;
        _network.OtherCharges.Add(
            new(EvseOf(2), from, from, 5_000, Money.Zero(Currency.Brl), Ended: true));
        _network.Calls.Cut(CpoId);
        await ReportAsync(40);

        Assert.Equal(15, await FreeSoonestAsync());
        _network.Calls.Reconnect(CpoId);
        await _network.Time.PassAsync(60);
        Assert.Equal(0, Owed);
    }

    [Fact]
    public async Task A_stop_that_was_freed_while_the_eMSP_was_down_has_its_alert_and_its_fee()
    {
        await ReserveAsync();
        await _network.StopAsync(EmspId);
        Assert.Equal(15, await FreeSoonestAsync());
        await _network.StartAsync(EmspId);
        await _network.Time.PassAsync(60);

        Assert.True(await ShowAsync() is { Reason: "NO_SHOW", Alternatives: [_, ..] });
        Assert.Equal(Fee, Owed);
    }

    [Fact]
    public async Task A_receipt_names_the_reason_that_the_fee_was_billed_for()
    {
        await ReserveAsync();
        await FreeSoonestAsync();
        BrokenLeg fee = Ledger.State.Of(Tables.BrokenLegs)[_leg];
        Leg canceled = Leg with { GivenUpAt = Leg.Request.Window.From };

        Assert.Equal(
            ["FREED", "CANCELED", "REPLACED", "NO_SHOW"],
            new[]
            {
                Leg, canceled, canceled with { ReplacedBy = _leg.Trip },
                Leg with { GivenUpAt = null, ReplacedBy = _leg.Trip },
            }.Select(each => ReceiptDetails.ReasonOf(each, fee)));
    }

    [Fact]
    public async Task A_driver_who_cancels_after_her_report_gets_no_alert_and_owes_the_fee()
    {
        await ReserveAsync();
        await ReportAsync(40);
        await PassUntilAsync(20);
        await AskAsync(RequestOp.Cancel, new CancelRequest(_leg.Trip));
        await _network.Time.PassAsync(1);
        Ledger.Submit(CpoId, ReservationPolicy.Break(Ledger.State, _leg, BreakReason.NotUsed));
        await _network.Time.PassAsync(60);

        Assert.Empty(Notices);
        Assert.True(await ShowAsync() is { Alternatives: null, Reason: null });

        // The CPO does not take the eMSP's word that the leg was lost.
        await _network.Time.RunAsync(_network.Calls.Join(EmspId).CallAsync(
            CpoId, DelayCall.Call, new(_leg, Leg.Request.Window.Until, IsLost: true),
            TimeSpan.FromSeconds(5), TestContext.Current.CancellationToken));
        await _network.Time.PassAsync(60);
        Assert.Equal(Fee, Owed);
    }

    [Fact]
    public async Task A_new_itinerary_survives_a_restart_and_is_announced_to_the_car()
    {
        await ReserveAsync();
        string? code = (await ShowAsync()).PlugCode;
        int before = CountEvents();
        foreach (string json in (string[])["""{"to":"Natal"}""", """{"to":"Maceió"}"""])
        {
            await AskAsync(RequestOp.Trip, new TripRequest(_leg.Trip, JsonElement.Parse(json)));
        }

        Assert.Equal(before + 2, CountEvents());
        await _network.CrashAsync(EmspId);
        TripReply trip =
            Read<TripReply>(await AskAsync(RequestOp.Trip, new TripRequest(_leg.Trip)));
        Assert.Equal(
            ("Maceió", code),
            (trip.Itinerary?.GetProperty("to").GetString(), trip.Legs[0].PlugCode));

        int CountEvents() => _network.EmspNode.Broker!.Offline
            .Count(each => each.Topic.EndsWith("event/reservation", StringComparison.Ordinal));
    }

    private static T Read<T>(Reply reply)
        where T : class, IDeviceBody<T>
    {
        Assert.True(reply.Ok, reply.Why);
        Assert.True(reply.TryRead(out T? body, out string? why), why);
        return body;
    }

    private Task<Reply> SendAsync<T>(RequestOp op, T body)
        where T : class, IDeviceBody<T> => _network.EmspNode.Services.Devices!.Direct.AskAsync(
            s_car, op, new(Guid.CreateVersion7()), JsonSerializer.SerializeToElement(body, T.Json),
            TestContext.Current.CancellationToken);

    private Task<Reply> AskAsync<T>(RequestOp op, T body)
        where T : class, IDeviceBody<T> => _network.Time.RunAsync(SendAsync(op, body));

    private async Task<TripLegBody> ShowAsync() =>
        Read<TripReply>(await AskAsync(RequestOp.Trip, new TripRequest(_leg.Trip))).Legs[0];

    /// <summary>Reserves 90 minutes at an EVSE that works, with a no-show fee.</summary>
    private async Task ReserveAsync()
    {
        foreach (EvseId evse in (EvseId[])[s_evse, EvseOf(2)])
        {
            Ledger.Offer(evse, new(Digest.Of([8])), Ledger.Now().Plus(TimeSpan.FromDays(5)));
        }

        Ledger.Submit(
            CpoId, new PutOcpiTariff(Ledger.State.Evses[s_evse].Published.Tariff, FeeSteps.Tariff));
        long gridMs = Ledger.State.Rules.GridMs;
        Timestamp from = new(Ledger.Now().Plus(TimeSpan.FromMinutes(25)).UnixMs / gridMs * gridMs);
        LegBody wanted = new(s_evse, new(from, from.Plus(TimeSpan.FromMinutes(90))), 5_000);
        _leg = await ConfirmAsync(SendAsync(RequestOp.Reserve, new ReserveRequest([wanted])));
        StoredWatches.Put(_network.CpoNode.Store, _leg, new(wanted.Window.Until, null));
    }

    private async Task<LegId> ConfirmAsync(Task<Reply> request)
    {
        await _network.Time.RunUntilAsync(() => request.IsCompleted || FindHeld() is not null);
        LegId? held = FindHeld() is { } trip ? new(trip.Id, 1) : null;
        _ = held is null ? null : Ledger.Submit(CpoId, new AnswerLeg(held.Value, null));
        return Read<ReserveReply>(await _network.Time.RunAsync(request)).Legs!.Value[0].Leg;

        Trip? FindHeld() =>
            Ledger.State.Trips.Values.FirstOrDefault(x => x.State == TripState.Held);
    }

    private async Task ReportAsync(int minutes, bool isPreview = false)
    {
        Timestamp arrival = Leg.Request.Window.From.Plus(TimeSpan.FromMinutes(minutes));
        Read<LateReply>(
            await AskAsync(RequestOp.Late, new LateRequest([_leg], arrival, Preview: isPreview)));
        await _network.Time.PassAsync(1);
    }

    private async Task PassUntilAsync(int minutes)
    {
        Timestamp time = Leg.Request.Window.From.Plus(TimeSpan.FromMinutes(minutes));
        _network.Time.Clock.Advance(time.Since(Ledger.Now()));
        await _network.Time.SettleAsync();
    }

    /// <summary>Staff try every minute. Returns the minute of the window in which they succeed.
    /// </summary>
    private async Task<int> FreeSoonestAsync()
    {
        EvseShown shown = new(EvseStatus.Reserved, null, default, default, StatusSource.Station);
        StationShown station = new("one", true, [new(s_evse, shown, [])]);
        for (int minute = 1; minute < 90; minute++)
        {
            await PassUntilAsync(minute);
            if (NoShowEndpoint.TryMake(
                Ledger.State, Ledger.Now(), $"{s_evse}", [station], _network.Cpo.Delays.Find,
                out BreakLeg? free, out _)
                && Ledger.Submit(CpoId, free).Outcome == Outcome.Applied)
            {
                return minute;
            }
        }

        return -1;
    }
}
