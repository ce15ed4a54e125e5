using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Cli.Clearing;
using Tomada.Cli.Sessions;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Tests.Cpo;

/// <summary>A billed, a held and a running session, as staff see them.</summary>
public sealed class SessionRouteTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;
    private readonly CpoWorld _world = new(hasSockets: true);
    private ControlListener _listener = null!;
    private ControlClient _control = null!;
    private ReportRequest _held = null!;
    private ReportRequest _running = null!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await _world.FinishAsync(_world.Charge(await _world.BeginAsync(), 10, 5_000));
        _held = _world.Charge(await _world.BeginAsync(), 10, 400);
        await _world.FinishAsync(_held with { Doubt = new("=jump\u001b[2J", 300) });
        _running = _world.Charge(await _world.BeginAsync(CpoWorld.OwnCard), 1, 100);
        await _world.SendAsync(_running);
        _listener = new(
            _folder, ControlListener.ConfigOf(CpoWorld.Owner), TimeProvider.System,
            NullLogger.Instance);
        _listener.Provide(_world.Cpo);
        await _listener.Server.StartAsync(Stop);
        string address = new Uri(_listener.Server.Urls.First()).Authority;
        new NodeEndpoints(null, address, null, null).Save(_folder);
        _control = ControlClient.Open(_folder);
    }

    public async ValueTask DisposeAsync()
    {
        await _listener.DisposeAsync();
        await _world.DisposeAsync();
        _control.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task The_list_is_filtered_and_paged()
    {
        CpoSessionPageAnswer first = await _control.CpoSessionsAsync([("limit", "2")], Stop);

        Assert.Equal(["charging", "held"], first.Items.Select(each => each.State));
        Assert.Equal("billed", await StatesAsync("before", $"{first.Before}"));
        Assert.Equal("held", await StatesAsync("review", "true"));
        Assert.Equal("billed", await StatesAsync("state", "billed"));
        Assert.Equal("charging", await StatesAsync("home", "br-aaa"));
        Assert.Equal("charging held billed", await StatesAsync("evse", "dc-1"));
        Assert.Equal("", await StatesAsync("evse", "br-aaa/dc-2"));
        Assert.Equal("charging held", await StatesAsync("from", $"{_held.StartedAt}"));
        Assert.Equal("billed", await StatesAsync("until", $"{_held.StartedAt}"));
        Assert.DoesNotContain('\u001b', SessionText.Table(first));
        Assert.Contains(",400,0.80,BRL,", SessionText.Csv(first.Items));
        foreach (string name in (string[])["state", "review", "home", "evse", "from", "limit"])
        {
            UserException error =
                await Assert.ThrowsAsync<UserException>(() => StatesAsync(name, "N O"));
            Assert.StartsWith($"Invalid {name} 'N O'.", error.Message);
        }
    }

    [Fact]
    public async Task A_hold_has_a_code_an_amount_and_a_deadline()
    {
        CpoSessionPageAnswer page = await _control.CpoSessionsAsync([], Stop);

        CpoSessionAnswer held = Assert.Single(page.Items, each => each.Hold is not null);
        HoldCauseAnswer cause = Assert.Single(held.Hold!.Causes);
        Assert.Equal(("energy-in-doubt", held.Review), (cause.Code, cause.Text));
        Assert.Equal((held.Cost, held.ReportBy), (held.Hold.Amount, held.Hold.Deadline));
    }

    [Fact]
    public async Task The_list_shows_what_remains_after_a_partial_credit()
    {
        SessionId cdr = _world.Reports[0].Session;
        Assert.Null(_world.Ledger.Submit(CpoWorld.Home, new AcknowledgeCdr(cdr)).Why);
        Assert.Null(_world.Ledger.Submit(CpoWorld.Home, new AcceptCdr(cdr)).Why);
        Assert.Null(_world.Ledger.Submit(new CreditCdr(cdr, new(750, Currency.Brl))).Why);

        CpoSessionPageAnswer page = await _control.CpoSessionsAsync([], Stop);

        Assert.Equal([null, null, 750], page.Items.Select(each => each.Remaining?.Amount));
        Assert.Contains("10.00 BRL  billed, 7.50 BRL remains", SessionText.Table(page));
        Assert.EndsWith(",7.50\r\n", SessionText.Csv(page.Items));
        Assert.Contains("Credited   7.50 BRL remains", SessionText.Details(page.Items[^1]));
    }

    [Fact]
    public async Task Staff_bill_and_stop_sessions_by_the_start_of_their_ids()
    {
        string held = CpoWorld.IdOf(_held).ToShortString();
        UserException tooMuch = await Assert.ThrowsAsync<UserException>(
            () => _control.BillSessionAsync(held, new(612_300), Stop));
        Assert.StartsWith($"Cannot bill session {held}: the EVSE delivers", tooMuch.Message);

        await _control.BillSessionAsync(held, new(8_000, Note: "display"), Stop);
        await _control.DecideSessionAsync(
            CpoWorld.IdOf(_running).ToShortString(), "stop", new(), Stop);

        await _world.UntilAsync(_held, session => session.State == CpoState.Billed);
        await _world.UntilAsync(_running, _ => !_world.Commands.IsEmpty);
        CpoSessionAnswer billed = await _control.CpoSessionAsync(held, Stop);
        Assert.Equal(
            (8_000, 400, 1_600, "display"),
            (billed.EnergyWh, billed.ReportedWh, billed.Cost!.Value.Amount, billed.Note));
    }

    [Fact]
    public async Task The_most_urgent_sessions_come_first_with_sums_over_all_pages()
    {
        await HoldAsync(await _world.BeginAsync(), 1_000);
        await HoldAsync(await _world.BeginAsync(), 2_000);

        CpoSessionPageAnswer first =
            await _control.CpoSessionsAsync([("urgent", "true"), ("limit", "2")], Stop);
        CpoSessionPageAnswer last = await _control.CpoSessionsAsync(
            [("urgent", "true"), ("before", $"{first.Before}")], Stop);

        Assert.Equal([400, 1_000, 2_000], first.Items.Concat(last.Items).Select(x => x.EnergyWh));
        Assert.Equal(
            [("energy-in-doubt", 1, 80), ("readings-fall", 2, 600L)],
            first.Causes!.Select(x => (x.Cause!, x.Unbilled, x.Amounts.Single().Amount)));
        Assert.Equal(first.Items[0].ReportBy, last.Review!.Deadline);
        Assert.Equal("held held", await StatesAsync("cause", "readings-fall"));
        Assert.Contains("readings-fall    2         6.00 BRL", SessionText.ReviewTable(first));
        Assert.Contains(
            "3 sessions need review and are not billed, worth about 6.80 BRL",
            await UnbilledNote.ReadAsync(_control, Stop));
    }

    [Fact]
    public async Task A_preview_prices_the_values_of_staff_and_changes_nothing()
    {
        string held = CpoWorld.IdOf(_held).ToShortString();

        BillPreviewAnswer preview = await _control.PreviewBillAsync(held, new(8_000), Stop);

        Assert.Equal(1_600, preview.Cost.Amount);
        Assert.Equal("held", (await _control.CpoSessionAsync(held, Stop)).State);
        await Assert.ThrowsAsync<UserException>(
            () => _control.PreviewBillAsync(held, new(612_300), Stop));
    }

    [Fact]
    public async Task Billing_a_cause_leaves_out_a_duplicate_and_other_causes()
    {
        ReportRequest twin = await _world.BeginAsync();
        ReportRequest one = await HoldAsync(await _world.BeginAsync(), 1_000);
        await _world.FinishAsync(twin with { Readings = one.Readings });
        ReportRequest later = await HoldAsync(await _world.BeginAsync(), 2_000);
        CauseDecision decision = new("bill", "readings-fall", new(), IsPreview: true);
        using StringWriter output = new();

        await decision.RunAsync(_control, output, Stop);
        Assert.Equal("held held held", await StatesAsync("cause", "readings-fall"));
        int code = await (decision with { IsPreview = false }).RunAsync(_control, output, Stop);

        Assert.Equal(ExitCodes.Failed, code);
        Assert.Contains("Billed 2 of 3 sessions, worth 6.00 BRL.", $"{output}");
        Assert.Equal("held held", await StatesAsync("review", "true"));
        await _world.UntilAsync(later, x => x.State == CpoState.Billed);
        UserException stale = await Assert.ThrowsAsync<UserException>(
            () => _control.DecideSessionAsync(
                $"{CpoWorld.IdOf(later)}", "write-off", new(), Stop, "readings-fall"));
        Assert.Contains("no longer in review", stale.Message);
    }

    private async Task<ReportRequest> HoldAsync(ReportRequest report, long energyWh) =>
        (await _world.FinishAsync(_world.Charge(_world.Charge(report, 9, 5_000), 1, energyWh)))
            .Report;

    private async Task<string> StatesAsync(string name, string value) => string.Join(
        ' ', (await _control.CpoSessionsAsync([(name, value)], Stop)).Items.Select(x => x.State));
}
