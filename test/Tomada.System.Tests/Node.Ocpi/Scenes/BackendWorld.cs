using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Reservations;
using Tomada.Node.Roaming;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Scenes;

/// <summary>The simulated CPO backend, connected by OCPI.</summary>
internal sealed class BackendWorld : SceneWorld
{
    private SimulatedBackend _backend = null!;
    private OcpiBridge _bridge = null!;
    private Supervisor _tasks = null!;

    protected override TimeProvider SessionClock => Time;

    public override void Pass(TimeSpan time)
    {
        base.Pass(time);
        _bridge.Module<ReservationsModule>().Wake(Id);
    }

    public override async Task ChargeAsync()
    {
        LegSecret secret = new(Id, Leg.Request.Evse, PlugCode.SecretOf(Code));
        OrderResult started =
            await Calls.Start!(Emsp, new StartCall(secret.Evse, null, null, secret), Stop);
        Assert.True(started.Code == ReplyCode.Ok, started.Why);
        SimulatedSession session = await _backend.Cpo.WaitForSessionAsync(_ => true);
        await session.ChargeAsync(EnergyWh / 1_000m);
        await session.StopAsync();
    }

    /// <summary>Sends a start whose result the backend posts after ten seconds.</summary>
    public async Task<OrderResult> StartSlowlyAsync(string result)
    {
        _backend.Intercept = request => Task.FromResult(request.Module != "commands"
            ? null
            : OcpiSimulator.OcpiReply.Ok(new JsonObject { ["result"] = "ACCEPTED" }));
        int before = CommandsSent().Count();
        LegSecret secret = new(Id, Leg.Request.Evse, PlugCode.SecretOf(Code));
        Task<OrderResult> started = Calls.Start!(Emsp, new(secret.Evse, null, null, secret), Stop);
        await _backend.WaitAsync(() => CommandsSent().Count() > before);
        Pass(TimeSpan.FromSeconds(10));
        string id = CommandsSent().Last().Body.Text("response_url")!.Split('/')[^1];
        JsonObject body = new() { ["result"] = result };
        (await _backend.SendAsync(
            HttpMethod.Post, "commands", $"START_SESSION/{id}", body, "SENDER")).EnsureSuccess();
        return await started;

        IEnumerable<ReceivedRequest> CommandsSent() =>
            _backend.Requests.Where(each => each.Module == "commands");
    }

    /// <summary>A backend hides its stations, so their queue shows only as missing pushes.
    /// </summary>
    public override async Task ChargeOfflineAsync()
    {
        _backend.Quirks = Quirks.NoPush;
        await HideStatusAsync(ChargeAsync);
        _backend.Quirks = default;
        await ShowAsync(EvseStatus.Unknown);
    }

    /// <summary>Charges in the window, and reports that only after the no-show fee.</summary>
    /// <param name="isArchived">Whether the fee is in a batch that arrives after the CDR.</param>
    /// <returns>The state of the fee.</returns>
    public async Task<PenaltyState?> ReportTooLateAsync(bool isArchived)
    {
        JsonObject cdr = await ChargeUnreportedAsync();
        BatchContent? batch = isArchived ? await ArchiveAsync() : null;
        _backend.Quirks = default;
        (await _backend.Cpo.SendCdrAsync(cdr)).EnsureSuccess();
        if (batch is not null)
        {
            Assert.Single(_bridge.Context.Problems.List(null, ChargeIntake.WaitingProblem));
            Receive(batch);

            // A round reads only the database, as it does after a restart.
            await _bridge.Module<ChargingModule>().RunRoundAsync(Stop);
        }

        await Eventually.UntilAsync(
            () => _bridge.Context.Problems.List(null, ChargeIntake.WaitingProblem).Count == 0);
        return await WaitForFeeAsync();
    }

    /// <summary>Reports too late, while the ledger rejects credits during a netting.</summary>
    /// <returns>The state of the fee after the next attempt.</returns>
    public async Task<PenaltyState?> ReportDuringNettingAsync()
    {
        JsonObject cdr = await ChargeUnreportedAsync();
        _backend.Quirks = default;
        Fail = body => body is CreditCdr
            ? new Submission(default, Outcome.Refused(ReasonCode.PeriodStillNetted, 1), null)
            : null;

        (await _backend.Cpo.SendCdrAsync(cdr)).EnsureSuccess();

        await Eventually.UntilAsync(() => Service.Store.ListFees().Count == 1);
        Fail = _ => null;
        return await WaitForFeeAsync();
    }

    /// <summary>Lets a CDR without a reference disprove a fee, as an offline start would.</summary>
    /// <returns>The state of the fee, whose batch arrives after the CDR.</returns>
    public async Task<PenaltyState?> ReportOfflineStartAsync()
    {
        DateTimeOffset start = Time.GetUtcNow().AddMinutes(1);
        await StayAwayAsync();
        Assert.Equal(new Amounts(Fee: 300), await SettleAsync());
        await Eventually.UntilAsync(() =>
        {
            // A watch stays until a block is as new as its last look at the EVSE, which can have
            // come after the block that ended the leg.
            Pass(TimeSpan.FromSeconds(30));
            Ledger.Submit(new CancelTrip(Id.Trip));
            return CountWatches("TRUE") == 0;
        });
        BatchContent batch = await ArchiveAsync();
        Timestamp from = ChargePeriods.ToLedger(Ledger.State, start);
        ReportRequest report = new(
            new(Guid.CreateVersion7()), EvseOf(1), from,
            [new(from.Plus(TimeSpan.FromMinutes(10)), 2_000)], null,
            Reason: SessionEndReason.Driver);
        CpoSession session = (await Service.BackendReports.ReportAsync(
            new(report, BackendStage.Final), new(WhyNobody: "no voucher", Home: Emsp)))!;

        await Service.Fees.ReviewAsync(session);
        Assert.Single(Service.Store.ListFees());
        Receive(batch);
        return await WaitForFeeAsync();
    }

    protected override async Task ConnectAsync(int evses)
    {
        _backend = await SimulatedBackend.StartAsync(new BackendOptions
        {
            Party = "BR-AAA",
            Roles = BackendRoles.Cpo,
            Locations = 1,
            EvsesPerLocation = evses,
            Time = Time,
        });
        JsonObject tariff = _backend.Cpo.Tariffs.Find("STANDARD")!;
        tariff["elements"]!.AsArray().Insert(0, JsonNode.Parse("""
            {"price_components": [{"type": "FLAT", "price": 3.00, "step_size": 1}],
             "restrictions": {"reservation": "RESERVATION_EXPIRES"}}
            """));
        await _backend.Cpo.PutTariffAsync(tariff);

        _bridge = CreateBridge();
        Run(_bridge.RunAsync);
        Assert.Null(await _bridge.Listener.StartAsync(Ports.ReserveAddress(), null, Stop));
        OcpiConnection connection =
            new("cpo", OcpiParty.Parse("BR-TOM"), [OcpiParty.Parse("BR-AAA")]);
        OcpiPartner partner = await _bridge.Context.Partners.AddAsync(connection with
        {
            Settings = connection.Settings.Add("keeps", "promised").Add("promise-percent", "100"),
        });
        Assert.Null(await _bridge.BeginHandshakeAsync(
            partner, (_backend.VersionsUrl.AbsoluteUri, _backend.TokenA)));
        await Eventually.UntilAsync(
            () => Ledger.State.Evses.Values.Count(each => each.IsOffered(Ledger.Now())) == evses);
    }

    protected override Task SetAsync(EvseStatus status) =>
        _backend.Cpo.SetStatusAsync("LOC1", "LOC1-1", status.ToString().ToUpperInvariant());

    protected override Task WaitForSecretAsync() => Task.CompletedTask;

    protected override async ValueTask CloseAsync()
    {
        await _bridge.DisposeAsync();
        await _backend.DisposeAsync();
        _tasks.Dispose();
    }

    /// <summary>Charges in the window, waits for the no-show fee, and returns the unsent CDR.
    /// </summary>
    private async Task<JsonObject> ChargeUnreportedAsync()
    {
        _backend.Quirks = Quirks.NoPush | Quirks.CdrWithoutSession;
        JsonObject cdr = null!;
        await HideStatusAsync(async () =>
        {
            LegSecret secret = new(Id, Leg.Request.Evse, PlugCode.SecretOf(Code));
            await Calls.Start!(Emsp, new StartCall(secret.Evse, null, null, secret), Stop);
            SimulatedSession session = await _backend.Cpo.WaitForSessionAsync(_ => true);
            await session.ChargeAsync(EnergyWh / 1_000m);
            await PullLocationsAsync();
            cdr = await session.StopAsync(sendCdr: false);
        });
        await StayAwayAsync();
        Assert.Equal(new Amounts(Fee: 300), await SettleAsync());
        return cdr;
    }

    /// <summary>A pull can come at any moment, and would show the EVSE as taken by another car.
    /// </summary>
    private async Task HideStatusAsync(Func<Task> charge)
    {
        JsonObject location = _backend.Cpo.Locations.Find("LOC1")!;
        _backend.Intercept = request => Task.FromResult(request.Module != "locations"
            ? null
            : OcpiSimulator.OcpiReply.Ok(new JsonArray(location.DeepClone())));

        // It waits for a pull that is already under way.
        await PullLocationsAsync();
        await charge();
        _backend.Intercept = null;
    }

    private async Task PullLocationsAsync() => Assert.Null(await _bridge.Context.Pulls.PullAsync(
        _bridge.Context.Partners.Find("cpo")!, "locations", isFull: false, Stop));

    private OcpiBridge CreateBridge()
    {
        _tasks = new Supervisor(Time, NullLogger.Instance, CancellationToken.None);
        OcpiContext context = new(
            OcpiDatabase.Open(Folder, OcpiModules.Tables), Desk, _tasks, NullLogger.Instance);
        var (sites, charging, reservations) = Services.CreateCpoModules(context, _ => true);
        return new OcpiBridge(context, [sites, charging, reservations], Services.AreCardsHeld);
    }
}
