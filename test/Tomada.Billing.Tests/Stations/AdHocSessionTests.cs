using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Stations;

/// <summary>A station's side of cards, remote starts and the reports of ad hoc sessions.</summary>
public class AdHocSessionTests
{
    private const string Card = "08F3A9C1";
    private static readonly Digest s_payer = Digest.Of([7]);
    private static readonly MessageId s_transaction = new(Guid.CreateVersion7());

    [Fact]
    public async Task An_accepted_card_charges_until_the_node_stops_it_and_then_parks()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        Task<CardAnswer> tapped =
            world.Station.AuthorizeAsync(Card, null, TestContext.Current.CancellationToken);
        Assert.Null((await AcceptAsync(world)).StartedAt);
        Assert.Null((await tapped).Why);

        MemoryPlug plug = world.Plug(s_transaction, Card.ToLowerInvariant());
        await FreeAsync(world);
        Assert.Null((await plug.HearAsync(CableKind.Started)).EnergyWh);
        plug.Say(Draw(4_000));
        (ReportRequest live, MessageId id) = await world.RequestAsync<ReportRequest>(
            RequestOp.Report, each => each.Readings is [.., { EnergyWh: 4_000 }]);
        Assert.Equal((s_transaction, s_payer), (live.Session, live.Authorization!.Value));
        world.Answer(RequestOp.Report, Reply.Done(id, new ReportReply("the limit is reached")));
        Assert.Equal("the limit is reached", (await plug.HearAsync(CableKind.Stop)).Why);

        plug.Say(Draw(4_200) with { IsParked = true });
        plug.Say(Unplug(4_300) with { SignedValues = [new SignedValue("OCMF", "OCMF|{}|{}")] });
        await plug.HearAsync(CableKind.Ended);
        ReportRequest final = await world.FinalAsync();
        Assert.Equal(4_300, final.Readings[^1].EnergyWh);
        Assert.Single(final.SignedValues!.Value);
    }

    [Fact]
    public async Task An_unknown_EVSE_stops_no_car_while_the_boot_request_is_under_way()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync(takesBoot: false);
        MemoryPlug plug = world.Plug(s_transaction, Card);

        await RejectAsync<AuthorizeRequest>(RequestOp.Authorize);
        await AcceptAsync(world);
        await RejectAsync<StartRequest>(RequestOp.Start);
        await FreeAsync(world);

        Assert.False((await plug.HearAsync(CableKind.Started)).IsUndecided);

        async Task RejectAsync<T>(RequestOp op)
            where T : class, IDeviceBody<T>
        {
            for (int i = 0; i <= ClientLimits.UnknownRetriesMax; i++)
            {
                MessageId id = (await world.RequestAsync<T>(op)).Id;
                world.Answer(op, Reply.Refused(id, ReplyCode.NotFound, "unknown EVSE"));
            }
        }
    }

    [Fact]
    public async Task A_session_continues_after_a_restart_and_is_not_started_again()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        await world.CommandAsync(CommandOp.Start, Start);
        await world.RestartAsync(goesOn: true);
        MemoryPlug plug = world.Plug(s_transaction);
        await FreeAsync(world);
        plug.Say(Draw(2_000));
        (ReportRequest before, _) = await world.RequestAsync<ReportRequest>(
            RequestOp.Report, each => !each.Readings.IsEmpty);

        await world.RestartAsync(goesOn: true);
        plug = world.Plug(s_transaction);
        await plug.HearAsync(CableKind.Started);
        plug.Say(Draw(1_000));
        plug.Say(Unplug(3_000));
        await plug.HearAsync(CableKind.Ended);

        await world.RestartAsync(goesOn: true);
        Assert.Equal(3_000, (await world.Plug(s_transaction).HearAsync(CableKind.Ended)).EnergyWh);
        ReportRequest final = await world.FinalAsync();
        Assert.Equal(
            (s_transaction, before.StartedAt, s_payer, 2, 3_000),
            (final.Session, final.StartedAt, final.Authorization!.Value, final.Connector!.Value,
                final.Readings[^1].EnergyWh));

        // The remote start has been used.
        await world.Plug().HearAsync(CableKind.Refused);
    }

    [Fact]
    public async Task A_session_that_nothing_continues_ends_at_its_last_reading()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        MemoryPlug plug = world.Plug(isFree: true);
        await FreeAsync(world);
        plug.Say(Draw(2_000));
        await world.RequestAsync<ReportRequest>(RequestOp.Report, each => !each.Readings.IsEmpty);

        await world.RestartAsync(goesOn: false);
        ReportRequest final = await world.FinalAsync();
        Assert.Equal(
            (true, SessionEndReason.Fault, 2_000),
            (final.Free!.Value, final.Reason!.Value, final.Readings[^1].EnergyWh));
    }

    [Fact]
    public async Task A_past_session_keeps_its_card_only_until_it_is_authorized()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        Timestamp start = world.Now.Plus(TimeSpan.FromHours(-3));
        Timestamp end = start.Plus(TimeSpan.FromHours(1));
        MemoryPlug plug = world.Plug(card: Card, at: start, isPast: true);
        plug.Say(Unplug(9_000) with { AtMs = end.UnixMs });
        await RejectAsync(world, ReplyCode.Unavailable);
        await plug.HearAsync(CableKind.Started);
        await plug.HearAsync(CableKind.Ended);
        Assert.Contains(Card, world.Files, StringComparison.Ordinal);
        Assert.False(world.Station.IsDelivered);

        await world.RestartAsync(goesOn: false);
        Assert.Equal(start, (await AcceptAsync(world)).StartedAt);
        (ReportRequest final, _) = await world.RequestAsync<ReportRequest>(RequestOp.Report);
        Assert.Equal((start, s_payer), (final.StartedAt, final.Authorization!.Value));
        Assert.Equal([new EnergyReading(end, 9_000)], final.Readings);
        Assert.DoesNotContain(Card, world.Files, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rejected_card_is_reported_without_a_payer_only_if_energy_flowed()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        foreach (long energyWh in (long[])[0, 200])
        {
            MemoryPlug plug = world.Plug(card: Card);
            await RejectAsync(world, ReplyCode.Unauthorized);
            await plug.HearAsync(CableKind.Refused);
            Assert.DoesNotContain(Card, world.Files, StringComparison.Ordinal);
            plug.Say(Unplug(energyWh));
            await plug.HearAsync(CableKind.Ended);
        }

        (ReportRequest final, _) = await world.RequestAsync<ReportRequest>(RequestOp.Report);
        Assert.Equal(200, final.Readings[^1].EnergyWh);
        Assert.Equal((null, null), (final.Authorization, final.Free));
    }

    [Fact]
    public async Task A_report_that_is_rejected_is_repeated_and_blocks_no_other()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        world.Plug(s_transaction, isFree: true, isPast: true).Say(Unplug(500));
        world.Plug(isFree: true, isPast: true).Say(Unplug(600));
        int rejected = 0;
        bool isOtherStored = false;
        while (rejected < 2 || !isOtherStored)
        {
            (ReportRequest report, MessageId id) = await world.RequestAsync<ReportRequest>(
                RequestOp.Report, each => each.Reason is not null);
            bool isFirst = report.Session == s_transaction;
            world.Answer(
                RequestOp.Report,
                isFirst ? Reply.Refused(id, ReplyCode.Busy, "the disk is full") : Reply.Done(id));
            rejected += isFirst ? 1 : 0;
            isOtherStored |= !isFirst;
        }

        Assert.Contains(
            "the disk is full", (await world.EventAsync<StationEvent.Warned>()).Text,
            StringComparison.Ordinal);
        Assert.False(world.Station.IsDelivered);
        Assert.Equal(s_transaction, (await world.FinalAsync()).Session);
    }

    [Fact]
    public async Task A_stop_command_affects_only_its_own_authorization()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        await world.CommandAsync(CommandOp.Start, Start);
        await world.CommandAsync(CommandOp.Stop, new StopCommand(AdHocWorld.Evse, "no", s_payer));
        MemoryPlug canceled = world.Plug();
        await canceled.HearAsync(CableKind.Refused);
        canceled.Say(Unplug(0));

        await world.CommandAsync(CommandOp.Start, Start);
        MemoryPlug plug = world.Plug();
        await FreeAsync(world);
        await plug.HearAsync(CableKind.Started);
        await world.CommandAsync(
            CommandOp.Stop, new StopCommand(AdHocWorld.Evse, "other", Digest.Zero));
        await world.CommandAsync(CommandOp.Stop, new StopCommand(AdHocWorld.Evse, "own", s_payer));
        Assert.Equal("own", (await plug.HearAsync(CableKind.Stop)).Why);
    }

    [Fact]
    public async Task A_card_is_undecided_if_the_node_does_not_respond()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        CardAnswer answer =
            await world.Station.AuthorizeAsync(Card, null, TestContext.Current.CancellationToken);
        Assert.Equal("the node did not respond", answer.Why);
        Assert.True(answer.IsUndecided);
    }

    [Fact]
    public async Task A_card_that_cannot_be_checked_charges_up_to_the_offline_limit()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        MemoryPlug plug = world.Plug(card: Card);
        await RejectAsync(world, ReplyCode.Unavailable);
        await FreeAsync(world);
        Assert.True((await plug.HearAsync(CableKind.Started)).IsUndecided);

        plug.Say(Draw(40_000));

        Assert.Contains("offline limit", (await plug.HearAsync(CableKind.Stop)).Why);
    }

    [Fact]
    public async Task A_station_without_a_gateway_asks_again_while_the_eMSP_is_deciding()
    {
        await using AdHocWorld world = await AdHocWorld.StartAsync();
        MemoryPlug plug = world.Plug(card: Card, isGateway: false);
        MessageId first = (await world.RequestAsync<AuthorizeRequest>(RequestOp.Authorize)).Id;
        world.Answer(
            RequestOp.Authorize,
            Reply.Refused(first, ReplyCode.Unavailable, CardReaders.StillDeciding));
        await AcceptAsync(world);
        await FreeAsync(world);
        Assert.False((await plug.HearAsync(CableKind.Started)).IsUndecided);
    }

    private static StartCommand Start => new(AdHocWorld.Evse, null, s_payer, Connector: 2);

    private static CableLine Draw(long energyWh) => new(CableKind.Draw, EnergyWh: energyWh);

    private static CableLine Unplug(long energyWh) => new(CableKind.Unplug, EnergyWh: energyWh);

    private static async Task<AuthorizeRequest> AcceptAsync(AdHocWorld world)
    {
        (AuthorizeRequest request, MessageId id) =
            await world.RequestAsync<AuthorizeRequest>(RequestOp.Authorize);
        world.Answer(RequestOp.Authorize, Reply.Done(id, new AuthorizeReply(s_payer)));
        return request;
    }

    private static async Task RejectAsync(AdHocWorld world, ReplyCode code) => world.Answer(
        RequestOp.Authorize,
        Reply.Refused(
            (await world.RequestAsync<AuthorizeRequest>(RequestOp.Authorize)).Id, code, "no"));

    private static async Task FreeAsync(AdHocWorld world) => world.Answer(
        RequestOp.Start, Reply.Done((await world.RequestAsync<StartRequest>(RequestOp.Start)).Id));
}
