using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using MQTTnet;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Devices;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests.Cpo;

/// <summary>What a station sends over MQTT, up to the CPO's service and back.</summary>
public sealed class StationMessageTests : IAsyncLifetime
{
    private static readonly EvseId s_other = EvseId.Parse("br-aaa/dc-2");

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly Ed25519Key _key = new(Digest.Of([8]).ToArray());
    private readonly LocalLedger _ledger = new(CpoWorld.Owner, Rules.Default, other: CpoWorld.Home);

    // No timeout expires, however slow the machine is.
    private readonly FakeTimeProvider _still = new();
    private DeviceAddress _station = null!;
    private TestClient _client = null!;
    private NodeStore _store = null!;
    private FakeEmsp _emsp = null!;
    private CpoService _cpo = null!;
    private BusinessNode _node = null!;
    private long _sequence;

    public async ValueTask InitializeAsync()
    {
        _store = BusinessNode.OpenStore(_folder);
        _ledger.Offer(CpoWorld.Evse, _key.Public, _ledger.Now().Plus(TimeSpan.FromDays(1)));
        _emsp = new FakeEmsp(_ledger);
        _emsp.Cards[CpoWorld.Card] = new(CpoWorld.Home, "alias", true, Whitelist.Never, true);
        _node = new BusinessNode(_store, _ledger.Desk, _ledger.Sign, _still)
        {
            Calls = _emsp,
            Adjust = wired => wired with { AdjustCpo = cpo => cpo with { Cards = _emsp } },
            Devices = wired => wired with { Wall = _ledger.Desk.Wall },
        };
        await _node.StartAsync();
        _cpo = _node.Services.Cpo;
        await ConnectAsync("a");
        await BootAsync(adHoc: true);
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _node.DisposeAsync();
        Array.ForEach<IDisposable>([_store, _ledger, _key], each => each.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_card_gives_a_cdr_and_is_stored_nowhere()
    {
        Reply malformed = await AskAsync(
            "authorize", new AuthorizeRequest(string.Concat(Enumerable.Repeat(CpoWorld.Card, 3))));
        MessageId id = new(Guid.CreateVersion7());
        Reply first = await AskAsync("authorize", new AuthorizeRequest(CpoWorld.Card), id);
        Reply repeated = await AskAsync("authorize", new AuthorizeRequest(CpoWorld.Card), id);
        Assert.True(first.TryRead(out AuthorizeReply? accepted, out _), first.Why);
        ReportRequest report = new(
            id, CpoWorld.Evse, _ledger.Now(), [new(_ledger.Now(), 500)], accepted.Authorization);

        Assert.True((await AskAsync("report", CpoWorld.Ended(report))).Ok);

        Cdr cdr = await _ledger.WaitForAsync(state => state.Cdrs.Values.FirstOrDefault());
        Assert.Equal((500, 100), (cdr.EnergyWh, cdr.Total.Amount));
        Assert.Equal(first.Body.ToString(), repeated.Body.ToString());
        Assert.Equal(ReplyCode.Invalid, malformed.Code);
        Assert.DoesNotContain(CpoWorld.Card, malformed.Why);
        Assert.Empty(new DeviceStore(_store).ReadLog("request/report"));
        Assert.Null(new DeviceStore(_store).FindReply(_station.User, id));
        foreach (string name in (string[])["node.db", "node.db-wal"])
        {
            using StreamReader file = new(
                File.Open(Path.Combine(_folder, name), FileMode.Open, FileAccess.Read,
                    FileShare.ReadWrite),
                Encoding.Latin1);
            Assert.DoesNotContain(
                CpoWorld.Card, await file.ReadToEndAsync(TestContext.Current.CancellationToken));
        }
    }

    [Fact]
    public void The_timeline_of_a_trip_does_not_show_a_card_in_signed_values()
    {
        SessionBody end = new(
            SessionEvent.Ended, 1, new(new LegId(new TripId(Digest.Of([2])), 1), 1), CpoWorld.Evse,
            _ledger.Now(), 400, false, new byte[64], Reason: (SessionEndReason)1,
            SignedValues: [new("OCMF", $"OCMF|{{\"ID\":\"{CpoWorld.Card}\"}}|{{}}")]);
        string logged = JsonSerializer.Serialize(end, SessionBody.Json);

        Assert.Contains(CpoWorld.Card, logged);
        Assert.DoesNotContain(CpoWorld.Card, TripTimeline.Without(logged)!.ToJsonString());
    }

    [Fact]
    public async Task A_station_can_name_only_its_own_evses()
    {
        Reply card = await AskAsync("authorize", new AuthorizeRequest(CpoWorld.Card, s_other));
        Reply report = await AskAsync(
            "report", new ReportRequest(new(Guid.CreateVersion7()), s_other, _ledger.Now(), []));

        Assert.Equal((ReplyCode.NotFound, ReplyCode.NotFound), (card.Code, report.Code));
    }

    [Fact]
    public async Task A_card_before_the_boot_request_does_not_blame_the_tariff()
    {
        await ConnectAsync("b");

        Reply card = await AskAsync("authorize", new AuthorizeRequest(CpoWorld.Card));

        Assert.Equal(ReplyCode.NotFound, card.Code);
        Assert.Contains("request/boot", card.Why);
    }

    [Theory]
    [InlineData(ReplyCode.Ok)]
    [InlineData(ReplyCode.Occupied)]
    public async Task A_remote_start_ends_as_the_station_acknowledges_it(ReplyCode code)
    {
        Task<OrderResult> started = StartAsync();
        Envelope command = await NextAsync("command/start");
        await PublishAsync("ack/start", Reply.Pending(command.Id));
        await PublishAsync("ack/start", new Reply(command.Id, code == ReplyCode.Ok, code));

        Assert.Equal(code, (await started).Code);
        Assert.True(command.TryRead(out StartCommand? start, out _));
        Assert.Equal(Digest.Of([1]), start.Authorization);
    }

    [Fact]
    public async Task An_unknown_result_ends_the_call_without_a_reply()
    {
        Task<OrderResult> started = StartAsync();
        Envelope command = await NextAsync("command/start");
        await PublishAsync("ack/start", Reply.Unanswered(command.Id, "no response"));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => started);
    }

    [Fact]
    public async Task A_station_that_reports_no_sessions_is_not_started_with_a_voucher()
    {
        await BootAsync(adHoc: null);

        Assert.Contains("cannot start remotely", (await StartAsync()).Why);
    }

    [Fact]
    public async Task A_reserved_session_with_doubtful_energy_is_listed_for_staff()
    {
        SessionId session = new(new LegId(new TripId(Digest.Of([2])), 1), 1);
        SessionEnd end = new(session, 1, _ledger.Now(), 400, (EndReason)1);
        SessionBody body = new(
            SessionEvent.Ended, 1, session, CpoWorld.Evse, end.At, end.MeterWh, false,
            _key.Sign(end.SignedMessage(_ledger.State.Network)), Reason: (SessionEndReason)1,
            Doubt: new("the meter jumped", 612_300));

        await PublishAsync(new UpTopic.Session(session).Path, body);

        await Eventually.UntilAsync(() => _cpo.Store.ListInReview().Count > 0);
        CpoSession listed = _cpo.Store.List(new(), long.MaxValue, 9).Single().Session;
        Assert.Equal((session, 612_300), (listed.Reservation, listed.Report.Doubt!.ClaimedWh));
        Assert.Null((await _cpo.Review.DismissAsync(listed.Id, null)).Session.Review);
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task A_session_at_an_evse_that_its_leg_has_left_for_good_is_listed_for_staff(
        bool arrivesFirst, bool usesNewEvse)
    {
        byte[] secret = Digest.Of([8]).ToArray();
        (LegId leg, Timestamp from) = _ledger.Reserve(CpoWorld.Home, CpoWorld.Evse, secret);
        Timestamp far = from.Plus(TimeSpan.FromDays(1));
        _ledger.Offer(s_other, _key.Public, far);
        Assert.Equal(Outcome.Applied, _ledger.Submit(new MoveLeg(leg, s_other)).Outcome);
        _ledger.Submit(new SetEvseAvailability(CpoWorld.Evse, Availability.Inoperative, far));
        _ledger.Pass(from.Plus(TimeSpan.FromMinutes(20)).Since(_ledger.Now()));
        SessionStart start = new(new SessionId(leg, 1), CpoWorld.Evse, secret, from, 100);
        SessionEnd end = new(start.Session, 1, _ledger.Now(), 4_100, (EndReason)1);

        await (arrivesFirst ? ReportAsync() : Task.CompletedTask);
        SessionStart other = start with { Evse = s_other, At = _ledger.Now() };
        Body closing = usesNewEvse
            ? new StartSession(other, _key.Sign(other.SignedMessage(_ledger.State.Network)))
            : ReservationPolicy.Break(_ledger.State, leg, BreakReason.Faulted);
        Assert.Equal(Outcome.Applied, _ledger.Submit(closing).Outcome);
        await (arrivesFirst ? Task.CompletedTask : ReportAsync());

        await Eventually.UntilAsync(() => _cpo.Store.ListInReview().Count > 0);
        ReportRequest listed = _cpo.Store.List(new(), long.MaxValue, 9).Single().Session.Report;
        Assert.Equal((CpoWorld.Evse, 4_000), (listed.Evse, listed.Doubt!.ClaimedWh));
        Assert.DoesNotContain(_ledger.Applied, each => each is EndSession);

        async Task ReportAsync()
        {
            string path = new UpTopic.Session(start.Session).Path;
            await PublishAsync(path, new SessionBody(
                SessionEvent.Started, 0, start.Session, start.Evse, from, start.MeterWh, false,
                _key.Sign(start.SignedMessage(_ledger.State.Network)), Secret: secret));
            await PublishAsync(path, new SessionBody(
                SessionEvent.Ended, 1, start.Session, start.Evse, end.At, end.MeterWh, false,
                _key.Sign(end.SignedMessage(_ledger.State.Network)), Reason: (SessionEndReason)1));

            // The reply shows that the node has handled both messages.
            await BootAsync(adHoc: true);
        }
    }

    [Theory]
    [InlineData(true, ReplyCode.Ok)]
    [InlineData(false, ReplyCode.Conflict)]
    public async Task A_reservation_that_has_ended_does_not_stop_the_next_driver(
        bool isStillCharging, ReplyCode code)
    {
        byte[] secret = Digest.Of([8]).ToArray();
        (LegId leg, Timestamp from) = _ledger.Reserve(CpoWorld.Home, CpoWorld.Evse, secret);
        _ledger.Pass(from.Since(_ledger.Now()));
        SessionStart start = new(new SessionId(leg, 1), CpoWorld.Evse, secret, from, 0);
        StartSession started = new(start, _key.Sign(start.SignedMessage(_ledger.State.Network)));
        Assert.Equal(Outcome.Applied, _ledger.Submit(started).Outcome);
        await PublishAsync(new UpTopic.State().Path, new StateBody(true, "1"));
        await PublishAsync(new UpTopic.EvseState(CpoWorld.Evse.Name).Path, new EvseStateBody(
            EvseStatus.Charging, TransactionPhase.Charging, from, from.Plus(TimeSpan.FromHours(1)),
            isStillCharging ? leg : null));
        await BootAsync(adHoc: true);

        Task<OrderResult> stopped =
            _emsp.OrderAsync(CpoWorld.Home, RoamingCalls.Stop, new(null, leg, "stop"));
        Task<Envelope> command = NextAsync("command/stop");
        if (await Task.WhenAny(stopped, command) == command)
        {
            await PublishAsync("ack/stop", Reply.Done((await command).Id));
        }

        Assert.Equal(code, (await stopped).Code);
    }

    private Task<OrderResult> StartAsync() => _emsp.OrderAsync(
        CpoWorld.Home, RoamingCalls.Start,
        new(CpoWorld.Evse, null, _emsp.Issue(CpoWorld.Home, Digest.Of([1])), null));

    private async Task ConnectAsync(string name)
    {
        _client?.Dispose();
        (_station, _client) = (new(CpoWorld.Owner, DeviceKind.Station, name), new());
        await _client.ConnectAsync(new MqttClientOptionsBuilder()
            .WithEndPoint(_node.Handlers.Embedded.EndPoint).WithClientId(_station.User)
            .WithCredentials(_station.User, _node.Handlers.Registry.Enroll(_station.Kind, name))
            .Build());
        await _client.SubscribeAsync(_station.DownPrefix + "#");
    }

    private Task<Reply> BootAsync(bool? adHoc) =>
        AskAsync("boot", new BootRequest("model", "1", [CpoWorld.Evse], adHoc));

    private async Task PublishAsync<T>(string topic, T body, MessageId? id = null)
        where T : class, IDeviceBody<T> => await _client.PublishAsync(
            _station.UpPrefix + topic,
            Envelope.Encode(id ?? new(Guid.CreateVersion7()), _ledger.Now(), 1, ++_sequence, body));

    private async Task<Reply> AskAsync<T>(string op, T body, MessageId? id = null)
        where T : class, IDeviceBody<T>
    {
        await PublishAsync($"request/{op}", body, id);
        Assert.True((await NextAsync($"reply/{op}")).TryRead(out Reply? reply, out _));
        return reply;
    }

    private async Task<Envelope> NextAsync(string path)
    {
        while (true)
        {
            (string topic, string payload) = await _client.NextAsync();
            if (topic == _station.DownPrefix + path
                && Envelope.TryDecode(Encoding.UTF8.GetBytes(payload), out Envelope? sent, out _))
            {
                return sent;
            }
        }
    }
}
