using System.Text;
using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Emsp.EmspNode;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>The sessions and CDRs that an eMSP backend gets.</summary>
public sealed class CdrTests
{
    [Fact]
    public async Task A_session_is_updated_once_a_minute_and_its_CDR_equals_the_ledger()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.Zero);
        Assert.Empty(await node.PullAsync("sessions"));
        await node.ProgressAsync(voucher, 0);
        Assert.Equal(("ACTIVE", 0m), await SessionAsync(node));
        node.Wall.Advance(TimeSpan.FromSeconds(59));
        await node.ProgressAsync(voucher, 900);
        Assert.Equal(("ACTIVE", 0m), await SessionAsync(node));
        node.Wall.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(("ACTIVE", 0.9m), await SessionAsync(node));
        Assert.NotNull(node.Module.WhyNotRemove(node.Partner));

        node.Wall.Advance(TimeSpan.FromMinutes(8));
        await node.ProgressAsync(voucher, 5_003, isEnded: true);
        Assert.Equal(("COMPLETED", 5.003m), await SessionAsync(node));
        Assert.Empty(await node.PullAsync("cdrs"));

        SessionId id = await node.ReportAsync(voucher, 5_003);
        OcpiFields cdr = new((await node.PullAsync("cdrs")).Single());
        Assert.Equal(1_101, node.Ledger.State.Cdrs[id].Total.Amount);
        Assert.Equal((10.01m, 11.01m), Cost(cdr.Json));
        Assert.Equal((0.15m, 0.05m), (cdr.Number("total_time"), cdr.Number("total_parking_time")));
        Assert.Equal(2, cdr.Objects("charging_periods").Count);
        Assert.Equal(Card, cdr.Object("cdr_token").Text("uid"));
        JsonObject session = (await node.PullAsync("sessions")).Single();
        Assert.Equal(
            ((string?)session["id"], Cost(session)), (cdr.Text("session_id"), Cost(cdr.Json)));
        Assert.Null(node.Module.WhyNotRemove(node.Partner));
        Assert.Equal(
            0, (await node.SendAsync(HttpMethod.Get, "cdrs?date_to=2026-11-23T12:09:00Z")).Total);
    }

    [Fact]
    public async Task Disputes_and_revocations_are_credit_CDRs_that_a_restore_reproduces()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher disputed = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        SessionId first = await node.ReportAsync(disputed, 5_000);
        await node.PullAsync("cdrs");
        node.Restart(file => File.Copy(file, file + ".backup"));
        Money admitted = new(550, Currency.Brl);
        await node.SubmitAsync(
            Home, new DisputeCdr(first, DisputeReason.LessEnergy, Digest.Of([1]), admitted), first);
        Assert.Single(await node.PullAsync("cdrs"));
        await node.SubmitAsync(Operator, new CreditCdr(first), first);

        SignedVoucher revoked = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        SessionId second = await node.ReportAsync(revoked, 4_000);
        await node.PullAsync("cdrs");
        await node.SubmitAsync(Operator, new RevokeCharge(second), second);
        await node.ReportAsync(revoked, 3_000, attempt: 2);
        List<JsonObject> cdrs = await node.PullAsync("cdrs");
        Assert.Equal(
            [(10m, 11m), (-10m, -11m), (5m, 5.5m), (8m, 8.8m), (-8m, -8.8m), (6m, 6.6m)],
            cdrs.Select(Cost));
        Assert.Equal((string?)cdrs[0]["id"], (string?)cdrs[1]["credit_reference_id"]);

        node.Restart(file => File.Copy(file + ".backup", file, overwrite: true));
        Assert.Equal(cdrs.Select(Summary), (await node.PullAsync("cdrs")).Select(Summary));
    }

    [Fact]
    public async Task A_replacement_and_each_partial_credit_give_a_credit_CDR_and_a_new_one()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        SessionId first = await node.ReportAsync(voucher, 5_000);
        await node.SubmitAsync(Home, new AcknowledgeCdr(first), first);
        await node.SubmitAsync(Home, new AcceptCdr(first), first);
        ReportCharge next = node.Ledger.Applied.OfType<ReportCharge>().Single();
        next = next with
        {
            Attempt = 2,
            Replaces = true,
            Periods = [next.Periods[0] with { EnergyWh = 4_000 }],
        };
        Body[] changes =
        [
            next, new CreditCdr(next.Session, new Money(550, Currency.Brl)),
            new CreditCdr(next.Session, new Money(110, Currency.Brl)),
        ];
        foreach (Body change in changes)
        {
            await node.PullAsync("cdrs");
            await node.SubmitAsync(Operator, change, next.Session);
        }

        Assert.Equal(
            [11m, -11m, 8.8m, -8.8m, 5.5m, -5.5m, 1.1m],
            (await node.PullAsync("cdrs")).Select(each => Cost(each).Item2));
    }

    [Fact]
    public async Task Restarts_and_skipped_blocks_neither_lose_nor_double_a_CDR()
    {
        int count = CheckLevel.IsLong ? 1_000 : 15;
        await using EmspNode node = await StartAsync();
        for (int at = 0; at < count; at++)
        {
            SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
            await (at % 2 == 0 ? node.ProgressAsync(voucher, 7 + at, true) : Task.CompletedTask);
            await (at % 3 == 0 ? node.Module.Follower.StepAsync() : Task.CompletedTask);
            await node.ReportAsync(voucher, 7 + at);
            if (at % 7 == 0)
            {
                node.Restart();
            }
        }

        // The node's handlers never see this CDR.
        SignedVoucher missed = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        await node.PullAsync("cdrs");
        ReportedPeriods periods =
            ReportedPeriods.Of(missed.Voucher.IssuedAt, [new(node.Ledger.Now(), 999)]);
        node.Ledger.Submit(Operator, Vouchers.Report(
            node.Ledger.State, missed, EmspNode.Evse, new(null, EmspNode.Tariff), periods,
            ChargeWitness.Backend));
        node.Wall.Advance(EmspModuleLimits.RecheckEvery);

        List<JsonObject> cdrs = await node.PullAsync("cdrs");
        Assert.Equal(count + 1, cdrs.DistinctBy(each => (string?)each["id"]).Count());
        Assert.Equal(
            node.Ledger.State.Cdrs.Values.Select(each => each.Total.Amount / 100m).Order(),
            cdrs.Select(each => Cost(each).Gross).Order());
    }

    [Fact]
    public async Task A_session_that_stays_off_the_ledger_gets_a_CDR_until_the_ledger_has_one()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher free = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        await node.ProgressAsync(free, 0, isEnded: true);
        Assert.Equal([(0m, 0m)], (await node.PullAsync("cdrs")).Select(Cost));
        await node.ProgressAsync(free, 1, isEnded: true);
        Assert.Single(await node.PullAsync("cdrs"));
        await node.ReportAsync(free, 1_000);
        Assert.Equal([(0m, 0m), (0m, 0m), (2m, 2.2m)], (await node.PullAsync("cdrs")).Select(Cost));

        EvseId own = new(Home, "ac-1");
        node.Ledger.Offer(own, new(Digest.Of([8])), node.Ledger.Now().Plus(TimeSpan.FromDays(1)));
        BackendUse use = new("backend", "BR-AAA", "APP", "APP_USER", "C2");
        node.Order = null;
        Digest id = (await node.Service.StartAsync(
            new(use.Driver, "own", own, 1, null, false, Backend: use), Stop)).Authorization!.Value;
        Timestamp start = node.Ledger.Now();
        node.Wall.Advance(TimeSpan.FromMinutes(5));
        await node.CallAsync(
            RoamingCalls.Progress,
            new ProgressCall(
                id, null, own, start, node.Ledger.Now(), 2_000, new(400, Currency.Brl), true, null,
                null),
            Home);
        Assert.Equal((4m, 4m), Cost((await node.PullAsync("cdrs"))[3]));
    }

    [Fact]
    public async Task The_first_CDR_in_2_1_1_has_the_sessions_ID_also_after_a_restore()
    {
        await using EmspNode node = await StartAsync();
        await node.Context.Partners.UpdateAsync(
            node.Partner, each => each with { Version = OcpiVersion.V211 });
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        node.Restart(file => File.Copy(file, file + ".backup"));
        SessionId id = await node.ReportAsync(voucher, 5_000);
        await node.PullAsync("cdrs");
        await node.SubmitAsync(Operator, new RevokeCharge(id), id);
        await node.ReportAsync(voucher, 3_000, attempt: 2);

        List<JsonObject> cdrs = await node.PullAsync("cdrs");
        string? session = (string?)(await node.PullAsync("sessions")).Single()["id"];
        Assert.Equal([true, false], cdrs.Select(each => (string?)each["id"] == session));
        node.Restart(file => File.Copy(file + ".backup", file, overwrite: true));
        Assert.Equal(cdrs.Select(Summary), (await node.PullAsync("cdrs")).Select(Summary));
    }

    [Fact]
    public async Task A_CDR_has_its_tariff_as_published_and_a_free_session_has_one_CDR()
    {
        await using EmspNode node = await StartAsync();
        await node.Context.Partners.UpdateAsync(
            node.Partner, each => each with { Version = OcpiVersion.V230 });
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        await node.ProgressAsync(voucher, 1, isEnded: true);
        JsonNode tariff = (await node.PullAsync("cdrs")).Single()["tariffs"]![0]!;
        Assert.Equal(("BRBBB-day", "NO"), ((string?)tariff["id"], (string?)tariff["tax_included"]));

        await node.ReportAsync(voucher, 1);
        Assert.Single(await node.PullAsync("cdrs"));
    }

    [Fact]
    public async Task A_cards_CDR_names_the_connector_that_the_CPO_reported()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        await node.ProgressAsync(voucher, 5_000, isEnded: true, new(Connector: 2));
        await node.ReportAsync(voucher, 5_000);

        JsonObject cdr = (await node.PullAsync("cdrs")).Single();
        Assert.Equal("2", (string?)cdr["cdr_location"]!["connector_id"]);
    }

    [Fact]
    public async Task A_pull_includes_a_CDR_that_is_being_written()
    {
        await using EmspNode node = await StartAsync();
        await node.ReportAsync(await AuthorizeAsync(node, TimeSpan.FromMinutes(9)), 1_000);
        using ManualResetEventSlim disk = new();
        Task slow = node.Context.Database.WriteAsync(_ => disk.Wait(Stop));
        Task step = node.Module.Follower.StepAsync();
        node.Wall.Advance(TimeSpan.FromSeconds(1));
        Task<OcpiReply> page = node.SendAsync(HttpMethod.Get, "cdrs?date_to=2026-11-23T12:09:01Z");
        disk.Set();
        await Task.WhenAll(slow, step);
        Assert.Equal(1, (await page).Total);
    }

    [Fact]
    public async Task A_CDR_outlasts_a_failed_attempt_and_the_loss_of_the_backends_role()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        await node.Context.Problems.RaiseAsync(
            new("backend", SessionFollower.UnmatchedProblem, $"{voucher.Voucher.Leg}", "Failed."));
        await node.ReportAsync(voucher, 1_000);
        OutboxItem item =
            new(node.Partner, (string)(await node.PullAsync("sessions")).Single()["id"]!, 0);
        Assert.Empty(node.Context.Problems.List());

        OcpiConnection working = node.Partner.Connection;
        await node.Context.Partners.UpdateAsync(node.Partner, each => each with { Roles = [] });
        Assert.NotNull(await node.Module.Sender.SendCdrsAsync(item, Stop));
        await node.Context.Partners.UpdateAsync(node.Partner, _ => working);
        Assert.Null(await node.Module.Sender.SendCdrsAsync(item, Stop));
        Assert.Single(node.Requests);
    }

    [Fact]
    public async Task A_CDR_waits_for_its_signed_meter_values()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        SignedBundle bundle =
            new(new(voucher.Voucher.Leg, 1), Digest.Of([2]), [new("OCMF", "OCMF|{é}|{}")]);
        SessionId id = await node.ReportAsync(voucher, 1_000, signed: bundle.Hash);
        Assert.Empty(await node.PullAsync("cdrs"));

        node.Signed.Store.Save(
            new(id, Home, EmspNode.Evse, 1_000, new(SignedStatus.Invalid, "test"), bundle),
            node.Wall.GetUtcNow());
        node.Wall.Advance(EmspModuleLimits.SignedValuesPause);
        JsonNode value =
            (await node.PullAsync("cdrs")).Single()["signed_data"]!["signed_values"]![0]!;
        Assert.Equal(
            "OCMF|{é}|{}",
            Encoding.UTF8.GetString(Convert.FromBase64String((string)value["signed_data"]!)));
    }

    [Fact]
    public async Task A_card_opens_the_backends_reservation_and_a_no_show_is_a_CDR()
    {
        await using EmspNode node = await StartAsync();
        await node.PutAsync(Token());
        byte[] secret = new byte[32];
        Timestamp from = Timestamp.Parse("2026-11-23T13:00:00.000Z");
        LegRequest request = new(
            EmspNode.Evse, new(from, from.Plus(TimeSpan.FromMinutes(30))), 5_000,
            EmspNode.Tariff.Hash(), new(2_000, Currency.Brl), LegRequest.HashSecret(secret));
        ProposeTrip trip = new(Digest.Of([7]), PriorityClass.Normal, 60_000, [request]);
        LegId leg = new(new TripId(node.Ledger.Submit(Home, trip).Id.Digest), 1);
        Assert.Equal(
            Outcome.Applied, node.Ledger.Submit(Operator, new AnswerLeg(leg, null)).Outcome);
        BackendUse app = new("backend", "BR-AAA", "APP", "APP_USER", "br-aaa-c1", Reference: "B1");
        node.Service.AddLegSource(
            id => id == leg ? new DriverLeg(app.Driver, secret, false) { Backend = app } : null);
        node.Wall.Advance(from.Since(node.Ledger.Now()));
        Assert.Equal(leg, (await node.TapAsync()).Leg!.Leg);

        node.Wall.Advance(TimeSpan.FromDays(2));
        node.Ledger.Submit(Operator, new PutOcpiTariff(new(Operator, "other"), EmspNode.Tariff));
        await node.Service.Backends.NoteAllAsync(Stop);
        JsonObject fee = (await node.PullAsync("cdrs")).Single();
        Assert.Equal(550, node.Ledger.State.Of(Tables.BrokenLegs)[leg].Penalty.Amount);
        Assert.Equal(((5m, 5.5m), "B1"), (Cost(fee), (string?)fee["authorization_reference"]));
        Assert.False(fee.ContainsKey("session_id"));
        Assert.Empty(await node.PullAsync("sessions"));
    }

    [Fact]
    public async Task Rejected_CDRs_credits_in_2_1_1_and_lost_vouchers_are_listed_for_staff()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        SessionId id = await node.ReportAsync(voucher, 5_000);
        await node.SubmitAsync(Operator, new RevokeCharge(id), id);
        string key = (string)(await node.PullAsync("sessions")).Single()["id"]!;
        node.Answer(null, status: 2001);
        Assert.False(
            (await node.Module.Sender.SendCdrsAsync(new(node.Partner, key, 2), Stop))!.IsSuccess);
        Assert.Null(node.Requests.Single().Body!["credit"]);
        OcpiProblem rejected = node.Context.Problems.List().Single();
        Assert.Null(await node.Context.Problems.ResolveAsync(rejected, "delivered", Stop));

        await node.Context.Partners.UpdateAsync(
            node.Partner, each => each with { Version = OcpiVersion.V211 });
        Assert.Null(await node.Module.Sender.SendCdrsAsync(new(node.Partner, key, 0), Stop));
        Assert.Single(node.Requests);
        Assert.Single(await node.PullAsync("cdrs"));
        Assert.Contains(
            "BRL 11.00", node.Context.Problems.List().Single().Text, StringComparison.Ordinal);

        Voucher lost = voucher.Voucher with { Id = Digest.Of([77]) };
        await node.ReportAsync(
            new(lost, node.Ledger.Sign(lost.SignedMessage(node.Ledger.State.Network))), 1_000);
        Assert.Single(await node.PullAsync("cdrs"));
        Assert.Single(node.Context.Problems.List(kind: SessionFollower.UnmatchedProblem));
    }

    [Fact]
    public async Task Staff_get_the_CDR_whose_charge_was_lowered_outside_the_ledger()
    {
        await using EmspNode node = await StartAsync();
        SignedVoucher voucher = await AuthorizeAsync(node, TimeSpan.FromMinutes(9));
        SessionId id = await node.ReportAsync(voucher, 5_003);
        string cdr = (string)(await node.PullAsync("cdrs")).Single()["id"]!;
        ChargeCredit terms = new(id, 1, 2, new(1_101, Currency.Brl), new(500, Currency.Brl), []);
        ChargeCredit ofOther = terms with { Charge = new LegId(default, 1) };

        await AdjustedCdrs.ListAsync(node.Context, new(Operator, Home, default, terms));
        await AdjustedCdrs.ListAsync(node.Context, new(Operator, Home, default, ofOther));

        OcpiProblem problem = Assert.Single(
            node.Context.Problems.List(node.Partner.Name, SessionSender.CreditProblem));
        Assert.True(problem.IsAboutMoney);
        Assert.Contains(
            $"CDR {cdr} from 11.01 BRL to 5.00 BRL", problem.Text, StringComparison.Ordinal);
    }

    private static (decimal Net, decimal Gross) Cost(JsonObject json) => (
        (decimal)json["total_cost"]!["excl_vat"]!, (decimal)json["total_cost"]!["incl_vat"]!);

    private static string Summary(JsonObject cdr) => $"{cdr["id"]} {cdr["total_cost"]}";

    private static async Task<(string?, decimal)> SessionAsync(EmspNode node)
    {
        JsonObject session = (await node.PullAsync("sessions")).Single();
        return ((string?)session["status"], (decimal)session["kwh"]!);
    }

    private static async Task<SignedVoucher> AuthorizeAsync(EmspNode node, TimeSpan thenPass)
    {
        await node.PutAsync(Token());
        SignedVoucher voucher = (await node.TapAsync()).Voucher!;
        node.Wall.Advance(thenPass);
        return voucher;
    }
}
