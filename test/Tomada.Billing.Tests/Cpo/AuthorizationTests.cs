using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

public sealed class AuthorizationTests : IAsyncDisposable
{
    private readonly CpoWorld _world = new();

    private FakeEmsp Emsp => _world.Emsp;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task Unknown_blocked_and_rejected_cards_are_unauthorized()
    {
        Emsp.Cards["blocked"] = Emsp.Cards[CpoWorld.Card] with { IsValid = false };
        Emsp.Cards["stranger"] =
            Emsp.Cards[CpoWorld.Card] with { Home = CompanyId.Parse("br-zzz") };
        Emsp.Rejects = "no contract";

        CardVerdict[] decisions = await Task.WhenAll(
            ((string[])["nobody", "blocked", "stranger", CpoWorld.Card])
            .Select(card => _world.TapAsync(card)));

        Assert.Equal(
            ["unknown", "blocked", "no-roaming", "rejected"], decisions.Select(x => x.Result));
        Assert.All(decisions, each => Assert.Equal(ReplyCode.Unauthorized, each.Code));
    }

    [Theory]
    [InlineData("signature")]
    [InlineData("id")]
    [InlineData("home")]
    [InlineData("location")]
    [InlineData("zone")]
    [InlineData("tariff")]
    [InlineData("currency")]
    [InlineData("start")]
    [InlineData("early deadline")]
    [InlineData("late deadline")]
    public async Task A_voucher_that_could_not_be_billed_is_not_relied_on(string fault)
    {
        TimeSpan hour = TimeSpan.FromHours(1);
        Emsp.SignsWrongly = fault == "signature";
        Emsp.Alter = x => fault switch
        {
            "id" => x with { Id = Digest.Of([1]) },
            "home" => x with { Home = CpoWorld.Owner },
            "location" => x with { Location = new(CpoWorld.Owner, "elsewhere") },
            "zone" => x with { TimeZone = "UTC" },
            "tariff" => x with { Tariffs = [Digest.Of([1])] },
            "currency" => x with { Cap = new(100, Currency.Parse("EUR")) },
            "start" => x with { Start = new(x.Start.From.Plus(hour), x.Start.Until.Plus(hour)) },
            "early deadline" => x with { ReportBy = x.IssuedAt.Plus(hour) },
            "late deadline" => x with { ReportBy = x.IssuedAt.Plus(TimeSpan.FromDays(900)) },
            _ => x,
        };

        Assert.Equal("invalid-voucher", (await _world.TapAsync()).Result);
    }

    [Theory]
    [InlineData(true, true, "offline")]
    [InlineData(false, true, "unreachable")]
    [InlineData(true, false, "unreachable")]
    public async Task Without_the_emsp_only_a_whitelisted_card_on_a_fresh_list_charges(
        bool isWhitelisted, bool isFresh, string result)
    {
        await Emsp.SendStandingAsync(10_000, 100_000);
        Emsp.IsReachable = false;
        Emsp.Cards[CpoWorld.Card] = new(
            CpoWorld.Home, "alias", true,
            isWhitelisted ? Whitelist.AllowedOffline : Whitelist.Never, isFresh);

        CardVerdict verdict = await _world.TapAsync();
        Assert.Equal(
            (result, result == "offline" ? ReplyCode.Ok : ReplyCode.Unavailable),
            (verdict.Result, verdict.Code));
    }

    [Fact]
    public async Task A_running_session_is_not_stopped_while_its_emsp_decides()
    {
        Emsp.Cards[CpoWorld.Card] = new(CpoWorld.Home, "alias", true, Whitelist.Never, true);
        (Emsp.TemporaryRejections, Emsp.TemporaryReason) = (1, CardReaders.StillDeciding);
        ReportRequest report = _world.Begin(null);

        Assert.Equal("undecided", (await _world.TapAsync(startedAt: report.StartedAt)).Result);
        CardVerdict repeated = await _world.TapAsync(startedAt: report.StartedAt);
        report = report with { Authorization = repeated.Reply!.Authorization };
        Assert.Null((await _world.SendAsync(report)).Stop);
    }

    [Fact]
    public async Task A_station_that_guesses_cards_is_paused_for_all_cards()
    {
        for (int i = 0; i <= CpoLimits.UnknownCardsBurst; i++)
        {
            Assert.Equal("unknown", (await _world.TapAsync($"guess{i}")).Result);
        }

        Assert.Equal(ReplyCode.Busy, (await _world.TapAsync()).Code);
        _world.Pass(CpoLimits.UnknownCardsPause);
        Assert.Equal("accepted", (await _world.TapAsync()).Result);
    }

    [Fact]
    public async Task Running_sessions_count_against_the_credit_limit()
    {
        Assert.Equal(
            Outcome.Applied,
            _world.Ledger.Submit(
                new SetCreditLimit(CpoWorld.Home, Currency.Brl, 12_000)).Outcome);
        ReportRequest running = _world.Charge(await _world.BeginAsync(), 20, 15_000);
        Assert.Equal("accepted", (await _world.TapAsync()).Result);

        await _world.SendAsync(running);

        Assert.Equal("no-credit", (await _world.TapAsync()).Result);
    }

    [Fact]
    public async Task A_session_that_started_without_credit_is_stopped_and_still_billed()
    {
        _world.Ledger.Submit(new SetCreditLimit(CpoWorld.Home, Currency.Brl, 1));
        ReportRequest report = _world.Charge(_world.Begin(null), 10, 5_000);

        CardVerdict late = await _world.TapAsync(startedAt: report.StartedAt);
        report = report with { Authorization = late.Reply!.Authorization };

        Assert.NotNull((await _world.SendAsync(report)).Stop);
        Assert.Equal(CpoState.Billed, (await _world.FinishAsync(report)).State);
    }

    [Fact]
    public async Task An_authorization_pays_for_one_session_that_starts_in_time()
    {
        ReportRequest first = await _world.BeginAsync();
        ReportRequest unused = await _world.BeginAsync();
        await _world.FinishAsync(_world.Charge(first, 20, 1_000));

        ReportRequest second = _world.Charge(_world.Begin(first.Authorization), 1, 500);
        ReportRequest late = _world.Charge(_world.Begin(unused.Authorization), 1, 500);

        Assert.Contains("used by another", (await _world.SendAsync(second)).Stop);
        Assert.Contains("expired", (await _world.SendAsync(late)).Stop);
        Assert.Equal(CpoState.Held, (await _world.FinishAsync(second)).State);
        Assert.Single(_world.Reports);
    }

    [Fact]
    public async Task An_emsp_starts_and_stops_only_its_own_sessions()
    {
        Digest id = Digest.Of([1]);
        StartCall start = new(CpoWorld.Evse, 1, Emsp.Issue(CpoWorld.Home, id), null);
        StartCall sameId = start with { Voucher = Emsp.Issue(CpoWorld.Owner, id) };
        StopCall stop = new(id, null, "the driver stopped it");

        Assert.Equal(ReplyCode.Unauthorized, await StartAsync(CpoWorld.Owner, start));
        Assert.Equal(
            ReplyCode.NotFound, await StartAsync(CpoWorld.Home, start with { Connector = 2 }));
        Assert.Empty(_world.Commands);
        Assert.Equal(ReplyCode.Ok, await StartAsync(CpoWorld.Home, start));
        Assert.Equal(ReplyCode.Conflict, await StartAsync(CpoWorld.Owner, sameId));
        Assert.Equal(new StartCommand(CpoWorld.Evse, null, id, null, 1), _world.Commands.Single());

        ReportRequest report = _world.Charge(_world.Begin(id), 5, 2_000);
        await _world.SendAsync(report);
        OrderResult foreign = await Emsp.OrderAsync(CpoWorld.Owner, RoamingCalls.Stop, stop);
        Assert.Equal(ReplyCode.NotFound, foreign.Code);
        Assert.Null((await _world.SendAsync(report)).Stop);
        await Emsp.OrderAsync(CpoWorld.Home, RoamingCalls.Stop, stop);
        Assert.Contains(new StopCommand(CpoWorld.Evse, stop.Why, id), _world.Commands);

        // An offline station gets the stored stop later, so the result is unknown.
        _world.CommandResult = OrderResult.Rejected(ReplyCode.Unavailable, "it is offline");
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => Emsp.OrderAsync(CpoWorld.Home, RoamingCalls.Stop, stop));
        _world.CommandResult = OrderResult.Done;

        // A voucher that was billed cannot start a second session, which would then be free.
        await _world.FinishAsync(report);
        Assert.Equal(ReplyCode.Conflict, await StartAsync(CpoWorld.Home, start));
    }

    [Fact]
    public async Task A_reservation_that_the_caller_does_not_have_is_neither_started_nor_stopped()
    {
        LegId leg = new(new TripId(Digest.Of([1])), 1);

        ReplyCode started = await StartAsync(
            CpoWorld.Home, new(CpoWorld.Evse, null, null, new(leg, CpoWorld.Evse, new byte[32])));
        OrderResult stopped =
            await Emsp.OrderAsync(CpoWorld.Home, RoamingCalls.Stop, new(null, leg, "stop"));

        Assert.Equal((ReplyCode.Conflict, ReplyCode.NotFound), (started, stopped.Code));
        Assert.Empty(_world.Commands);
    }

    [Fact]
    public async Task An_emsp_cannot_store_any_number_of_unused_vouchers()
    {
        for (byte id = 0; id < CpoWorld.UnusedMax; id++)
        {
            Assert.Equal(ReplyCode.Ok, await StartNewAsync(CpoWorld.Home, id));
        }

        await _world.RestartAsync();
        Assert.Equal(ReplyCode.Busy, await StartNewAsync(CpoWorld.Home, 100));
        Assert.Null(_world.Cpo.Store.FindGrant(Digest.Of([100])));
        Assert.Equal(ReplyCode.Ok, await StartNewAsync(CpoWorld.Owner, 101));
        await _world.FinishAsync(_world.Charge(_world.Begin(Digest.Of([0])), 1, 500));
        Assert.Equal(ReplyCode.Ok, await StartNewAsync(CpoWorld.Home, 102));
    }

    [Fact]
    public async Task One_evse_cannot_open_any_number_of_sessions_but_can_always_end_one()
    {
        ReportRequest[] running =
            [.. Enumerable.Range(0, CpoLimits.RunningPerEvseMax).Select(_ => _world.Begin(null))];
        Assert.All(await Task.WhenAll(running.Select(_world.SendAsync)), Assert.NotNull);

        Assert.Null(await _world.SendAsync(_world.Begin(null)));
        Assert.NotNull(await _world.SendAsync(CpoWorld.Ended(_world.Begin(null))));
        await _world.FinishAsync(running[0]);
        Assert.NotNull(await _world.SendAsync(_world.Begin(null)));
    }

    private Task<ReplyCode> StartNewAsync(CompanyId from, byte id) =>
        StartAsync(from, new StartCall(CpoWorld.Evse, 1, Emsp.Issue(from, Digest.Of([id])), null));

    private async Task<ReplyCode> StartAsync(CompanyId from, StartCall call) =>
        (await Emsp.OrderAsync(from, RoamingCalls.Start, call)).Code;
}
