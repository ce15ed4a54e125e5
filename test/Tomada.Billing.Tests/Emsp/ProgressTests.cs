using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Cdrs;
using Tomada.Node.Sessions;
using Tomada.Primitives;
using static Tomada.Billing.Tests.Emsp.EmspWorld;

namespace Tomada.Billing.Tests.Emsp;

/// <summary>The eMSP follows an ad hoc session from its first report to its CDR.</summary>
public class ProgressTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly SessionFilter s_all = new(null, null, null, null, null, 10);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_cap_stays_ahead_of_a_car_at_full_power()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        SignedVoucher newest = first;
        for (int minute = 5; minute <= 300; minute += 5)
        {
            world.Wall.Advance(5 * s_minute);
            Assert.True(minute * 200 < newest.Voucher.Cap.Amount, $"minute {minute}");
            ProgressResult result = await world.ProgressAsync(first, minute * 1_000);
            Assert.Null(result.Stop);
            newest = result.Voucher!;
            Assert.True(minute * 200 <= newest.Voucher.Cap.Amount * 9 / 10, $"minute {minute}");
        }

        Assert.Equal(first.Voucher.ReportBy, newest.Voucher.ReportBy);
        SessionId id = world.Report(newest, first.Voucher.IssuedAt, 300_000);
        Assert.Equal(Brl(60_000), world.Ledger.State.Cdrs[id].Total);
    }

    [Fact]
    public async Task A_restored_CPO_gets_only_its_own_started_sessions_without_a_CDR()
    {
        await using EmspWorld world = new();
        SignedVoucher running = await world.VoucherAsync();
        await world.VoucherAsync();
        world.Wall.Advance(s_minute);
        await world.ProgressAsync(running, 55);

        UnbilledResult open = await world.CallAsync(RoamingCalls.Unbilled, new(world.Now));

        Assert.Equal(
            [(running.Voucher.Id, 55L)],
            open.Sessions.Select(each => (each.Authorization!.Value, each.EnergyWh)));
        Assert.Empty(
            (await world.CallAsync(RoamingCalls.Unbilled, new(running.Voucher.IssuedAt))).Sessions);
        Assert.Empty((await world.CallAsync(RoamingCalls.Unbilled, new(world.Now), Home)).Sessions);
    }

    [Fact]
    public async Task A_late_final_report_raises_the_cap_to_its_cost()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        world.Wall.Advance(TimeSpan.FromHours(2));

        ProgressResult result = await world.ProgressAsync(first, 80_000, isEnded: true);

        Assert.Equal(Brl(16_000), result.Voucher!.Voucher.Cap);
    }

    [Theory]
    [InlineData(400_000, 80_000, 6_837)]
    [InlineData(20_000, 9_000_000, 4_000)]
    public async Task An_invented_cost_raises_the_cap_only_to_what_is_plausible(
        long energyWh, long cost, long cap)
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        world.Wall.Advance(30 * s_minute);

        ProgressResult result = await world.ProgressAsync(first, energyWh, true, cost);

        // 30 minutes and 10 seconds at 66 kW, and 1 kWh of tolerance, are 34,183 Wh.
        Assert.Equal(Brl(cap), result.Voucher!.Voucher.Cap);
    }

    [Theory]
    [InlineData(30_000L, null, null, "30 kWh")]
    [InlineData(null, 1, null, "1 hours")]
    [InlineData(null, null, 5_000L, "50.00 BRL")]
    public async Task A_session_is_stopped_at_the_companys_limit(
        long? energyWh, int? hours, long? cost, string limit)
    {
        await using EmspWorld world =
            new(new SessionsConfig(energyWh, hours, cost is { } most ? [Brl(most)] : null));
        SignedVoucher first = await world.VoucherAsync();
        world.Wall.Advance(20 * s_minute);
        Assert.Null((await world.ProgressAsync(first, 20_000)).Stop);
        world.Wall.Advance(40 * s_minute);

        Assert.Contains(limit, (await world.ProgressAsync(first, 40_000)).Stop);
        ProgressResult last = await world.ProgressAsync(first, 40_000, isEnded: true);
        Assert.InRange(last.Voucher!.Voucher.Cap.Amount, cost ?? 8_000, cost ?? 10_000);
    }

    [Fact]
    public async Task A_blocked_card_is_stopped_at_once_and_further_energy_is_not_paid()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        await world.ProgressAsync(first, 0);

        world.Cards.Block("ana", world.Wall.GetUtcNow(), world.Wall.GetUtcNow());

        Assert.Equal(first.Voucher.Id, (await world.Stops.Reader.ReadAsync(Stop)).Authorization);
        Assert.Contains("blocked", (await world.ProgressAsync(first, 0)).Stop);
        world.Wall.Advance(TimeSpan.FromHours(3));
        ProgressResult last = await world.ProgressAsync(first, 180_000, isEnded: true);
        Assert.Equal(Brl(3_537), last.Voucher!.Voucher.Cap);
    }

    [Fact]
    public async Task Another_company_and_a_delayed_call_change_nothing()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        world.Wall.Advance(s_minute);
        await world.ProgressAsync(first, 900, isEnded: true);
        ProgressCall call = new(
            first.Voucher.Id, null, EmspWorld.Evse, first.Voucher.IssuedAt, world.Now, 500,
            Brl(100), false, null, null);

        await world.CallAsync(RoamingCalls.Progress, call);
        ProgressResult foreign = await world.CallAsync(
            RoamingCalls.Progress, call with { IsEnded = true }, CompanyId.Parse("br-ccc"));

        Assert.Null(foreign.Voucher);
        Assert.Equal(900, Assert.Single(world.Service.SessionsOf("ana", 9)).Progress!.EnergyWh);
    }

    [Theory]
    [InlineData(9_000, 9_000, CdrState.Accepted)]
    [InlineData(4_000, 9_000, CdrState.Acknowledged)]
    [InlineData(14_000, 14_000, CdrState.Disputed)]
    public async Task A_CDR_is_accepted_only_if_it_is_plausible_and_matches_the_session(
        long reportedWh, long billedWh, CdrState expected)
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        world.Wall.Advance(10 * s_minute);
        await world.ProgressAsync(first, reportedWh, isEnded: true);
        SessionId id = world.Report(first, first.Voucher.IssuedAt, billedWh);

        Clear(world);

        Assert.Equal(expected, world.Ledger.State.Cdrs[id].State);
    }

    [Fact]
    public async Task A_CDR_above_the_ceiling_is_left_for_staff()
    {
        await using EmspWorld world = new();
        await world.RestartAsync(new SessionsConfig(CostMax: [Brl(1_000)]));
        Timestamp start = world.Now;
        world.Wall.Advance(10 * s_minute);

        // Staff raise the ceiling only for a while.
        await world.RestartAsync(new SessionsConfig());
        SignedVoucher voucher = (await world.AuthorizeAsync(startedAt: start)).Voucher!;
        await world.RestartAsync(new SessionsConfig(CostMax: [Brl(1_000)]));
        SessionId id = world.Report(voucher, start, 9_000);

        Clear(world);

        Assert.Equal(CdrState.Acknowledged, world.Ledger.State.Cdrs[id].State);
        Assert.Contains("not accepted", world.Service.Spending.CheckHealth().Single().Message);
    }

    [Fact]
    public async Task A_CDR_under_a_standing_voucher_is_accepted_only_once_its_card_is_known()
    {
        await using EmspWorld world = new();
        await world.Service.Standing.SendAsync(Owner, Stop);
        (StandingVoucher standing, byte[] signature) = world.Standing.Single();
        SignedVoucher voucher = StandingVouchers.For(
            standing, signature, Digest.Of([5]), (new(Owner, "site"), "America/Bahia"),
            Vouchers.TariffOf(world.Ledger.State, EmspWorld.Evse)!.Value);
        world.Wall.Advance(10 * s_minute);
        SessionId id = world.Report(voucher, standing.IssuedAt, 9_000);
        await world.Service.NoteCdrsAsync([id], Stop);
        Clear(world);
        Assert.Equal(CdrState.Acknowledged, world.Ledger.State.Cdrs[id].State);
        Assert.Contains(
            "standing voucher",
            world.Service.List(s_all).Single().WhyReview(EmspWorld.Evse, 9_000));

        await world.AuthorizeAsync("ana", standing.IssuedAt, voucher.Voucher.Id);
        Clear(world);

        Assert.Equal(CdrState.Accepted, world.Ledger.State.Cdrs[id].State);
        Assert.Equal(id, world.Service.SessionsOf("ana", 9).Single().Cdr!.Session);
    }

    [Theory]
    [InlineData(false, 800, CdrState.Acknowledged)]
    [InlineData(true, 800, CdrState.Accepted)]
    [InlineData(true, 100, CdrState.Acknowledged)]
    public async Task A_standing_CDR_is_accepted_only_with_a_card_and_a_signed_tariff(
        bool namesCard, long kwhMax, CdrState expected)
    {
        await using EmspWorld world = new(new SessionsConfig(KwhPriceMax: [Brl(kwhMax)]));
        await world.Service.Standing.SendAsync(Owner, Stop);
        (StandingVoucher standing, byte[] signature) = world.Standing.Single();
        SignedVoucher voucher = StandingVouchers.For(
            standing, signature, Digest.Of([5]), (new(Owner, "site"), "America/Bahia"),
            Vouchers.TariffOf(world.Ledger.State, EmspWorld.Evse)!.Value);
        world.Wall.Advance(10 * s_minute);
        SessionId id = world.Report(voucher, standing.IssuedAt, 9_000);
        await world.Service.NoteCdrsAsync([id], Stop);
        Clear(world);
        Assert.Equal(CdrState.Acknowledged, world.Ledger.State.Cdrs[id].State);

        await world.AuthorizeAsync(namesCard ? "ana" : "x", standing.IssuedAt, voucher.Voucher.Id);
        Clear(world);

        Assert.Equal(expected, world.Ledger.State.Cdrs[id].State);
    }

    [Fact]
    public async Task A_replaced_CDR_and_repeated_credits_leave_the_newest_amount()
    {
        await using EmspWorld world = new();
        SignedVoucher voucher = await world.VoucherAsync();
        world.Wall.Advance(10 * s_minute);
        SessionId first = world.Report(voucher, voucher.Voucher.IssuedAt, 9_000);
        ClearingHandler clearing = Clear(world);
        ReportCharge next = world.Ledger.Applied.OfType<ReportCharge>().Single() with
        {
            Attempt = 2,
            Replaces = true,
            Most = Brl(1_500),
        };
        Body[] changes =
            [next, new CreditCdr(next.Session, Brl(900)), new CreditCdr(next.Session, Brl(400))];
        List<long> owed = [];
        foreach (Body change in changes)
        {
            Assert.Null(world.Ledger.Submit(Owner, change).Why);
            Effect[] effects = [.. HandlerLedger.EffectsOf(world.Ledger.Blocks[^1])];
            long height = world.Ledger.State.Height;
            clearing.On(world.Ledger.Blocks[^1]);
            clearing.Work(Stop);
            await world.Service.NoteCdrsAsync(
                [.. effects.Select(BilledEffects.SessionOf).OfType<SessionId>(), first], Stop);
            Assert.Equal(height, world.Ledger.State.Height);
            owed.Add(world.Service.Find(first.Leg)!.Cdr!.Owed.Amount);
        }

        Assert.Equal([1_500, 900, 400], owed);
    }

    [Fact]
    public async Task A_CDR_that_waits_for_a_block_is_not_read_again()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        world.Wall.Advance(10 * s_minute);
        world.Report(first, first.Voucher.IssuedAt, 5_000);
        world.Ledger.Delay = _ => new TaskCompletionSource().Task;
        ClearingHandler clearing = Clear(world);

        // This closes the database that the handler reads.
        await world.RestartAsync();

        Assert.Null(Record.Exception(() => clearing.Work(Stop)));
    }

    [Fact]
    public async Task A_CDR_of_an_EVSE_that_was_not_authorized_is_left_for_staff()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        world.Wall.Advance(10 * s_minute);
        SessionId id = world.Report(first, first.Voucher.IssuedAt, 5_000, EvseId.Parse("br-bbb/x"));

        Clear(world);

        Assert.Equal(CdrState.Acknowledged, world.Ledger.State.Cdrs[id].State);
    }

    [Theory]
    [InlineData(false, CdrState.Acknowledged)]
    [InlineData(true, CdrState.Accepted)]
    public async Task A_CDR_that_overlaps_an_owed_one_is_left_for_staff(
        bool isRevoked, CdrState expected)
    {
        await using EmspWorld world = new();
        (SignedVoucher one, SignedVoucher two) =
            (await world.VoucherAsync(), await world.VoucherAsync());
        world.Wall.Advance(10 * s_minute);
        SessionId first = world.Report(one, one.Voucher.IssuedAt, 5_000);
        ClearingHandler clearing = Clear(world);
        Assert.Equal(CdrState.Accepted, world.Ledger.State.Cdrs[first].State);
        Assert.Null(isRevoked ? world.Ledger.Submit(Owner, new RevokeCharge(first)).Why : null);

        SessionId second = world.Report(two, two.Voucher.IssuedAt, 5_000);
        clearing.On(world.Ledger.Blocks[^1]);
        clearing.Work(Stop);
        clearing.Work(Stop);

        Assert.Equal(expected, world.Ledger.State.Cdrs[second].State);
    }

    [Fact]
    public async Task A_CDR_whose_voucher_the_node_has_lost_is_listed_for_staff()
    {
        await using EmspWorld world = new();
        SignedVoucher issued = await world.VoucherAsync();
        Voucher lost = issued.Voucher with { Id = Digest.Of([5]) };
        world.Wall.Advance(10 * s_minute);
        SessionId id = world.Report(
            new(lost, world.Ledger.Sign(lost.SignedMessage(world.Ledger.State.Network))),
            lost.IssuedAt, 5_000);

        await world.Service.NoteCdrsAsync([id], Stop);
        Clear(world);

        Assert.Equal(CdrState.Acknowledged, world.Ledger.State.Cdrs[id].State);
        Assert.Equal(DriverSession.NoVoucher, Listed(world).Review);
    }

    [Fact]
    public async Task Staff_see_the_card_the_driver_and_the_final_price()
    {
        await using EmspWorld world = new();
        SignedVoucher first = await world.VoucherAsync();
        await world.VoucherAsync();
        world.Wall.Advance(10 * s_minute);
        await world.ProgressAsync(first, 5_000);
        Assert.Equal("CHARGING", Listed(world).State);
        Assert.True(world.Service.IsCharging("ana"));
        SessionId id = world.Report(first, first.Voucher.IssuedAt, 6_000);
        Clear(world);
        await world.Service.NoteCdrsAsync([id], Stop);

        DriverSessionAnswer billed = Listed(world);
        Assert.Equal(
            (1L, "ana", Brl(1_200), "ACCEPTED"),
            (billed.Card, billed.Driver, billed.Price, billed.State));
        Assert.Empty(world.Service.List(s_all with { Driver = "bia" }));
        Assert.Empty(world.Service.List(s_all with { Card = 2 }));
        Assert.Empty(world.Service.List(s_all with { From = world.Now }));

        world.Ledger.Submit(Owner, new RevokeCharge(id));
        await world.Service.NoteCdrsAsync([id], Stop);
        Assert.True(await world.Service.ForgetAsync("ana", Stop));
        DriverSessionAnswer revoked = Listed(world);
        Assert.Equal((null, Brl(0), "CREDITED"), (revoked.Driver, revoked.Price, revoked.State));
    }

    [Fact]
    public async Task An_unused_voucher_is_removed_after_its_deadline()
    {
        await using EmspWorld world = new();
        SignedVoucher unused = await world.VoucherAsync();
        SignedVoucher used = await world.VoucherAsync();
        await world.ProgressAsync(used, 0, isEnded: true);
        world.Wall.Advance(TimeSpan.FromDays(32));

        await world.VoucherAsync();

        Assert.Null(world.Service.Find(unused.Voucher.Leg));
        Assert.NotNull(world.Service.Find(used.Voucher.Leg));
    }

    private static DriverSessionAnswer Listed(EmspWorld world) =>
        DriverSessionView.Of(Assert.Single(world.Service.List(s_all)), Home);

    private static ClearingHandler Clear(EmspWorld world)
    {
        ClearingHandler clearing = new(world.Ledger.Desk, NullLogger.Instance, world.Service);
        clearing.Start(world.Ledger.State);
        clearing.Work(Stop);
        clearing.Work(Stop);
        return clearing;
    }
}
