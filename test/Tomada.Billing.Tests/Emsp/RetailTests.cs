using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Handlers.Drivers;
using Tomada.Node.Keys;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sessions;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Spreadsheets;
using static Tomada.Billing.Tests.Emsp.EmspWorld;

namespace Tomada.Billing.Tests.Emsp;

/// <summary>Ad hoc sessions under a retail plan, at a list price of 2.00 without tax.</summary>
public sealed class RetailTests : IAsyncDisposable
{
    private static readonly MessageId s_id = new(Guid.CreateVersion7());

    private readonly EmspWorld _world = new();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private QuoteHandler Handler => new(_world.Ledger.Desk, _world.Service);

    public ValueTask DisposeAsync()
    {
        _folder.Delete(recursive: true);
        return _world.DisposeAsync();
    }

    [Fact]
    public async Task Without_a_plan_a_driver_gets_the_same_messages_as_before()
    {
        await SellAsync(3_000_000, holder: PlanRows.Driver + "bia");
        SignedVoucher voucher = await _world.VoucherAsync();
        await ChargeAsync(voucher, 10_000);

        DriverSession session = _world.Service.Find(voucher.Voucher.Leg)!;
        Assert.Equal((null, session.Describe()), (session.Plan, session.DescribeForDriver()));
        Assert.DoesNotContain("plan", $"{Ask().Body}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ana", PlanRows.Driver + "ana")]
    [InlineData("pool", PlanRows.Card + "2")]
    public async Task Changing_or_deleting_a_plan_does_not_change_a_running_session(
        string card, string holder)
    {
        _world.Cards.Add("pool", null);
        await SellAsync(3_000_000, holder: holder);
        SignedVoucher first = await _world.VoucherAsync(card);

        await SellAsync(5_000_000, holder: holder);
        await ChargeAsync(first, 5_000);
        Assert.Equal(Brl(1_500), CostOf(first));

        await ChangeAsync((rows, now) => rows.Delete("Basic", now));
        await _world.RestartAsync();
        ProgressResult last = await ChargeAsync(first, 10_000, isEnded: true);
        await BillAsync(last.Voucher!, first.Voucher.IssuedAt, 10_000);
        Assert.Equal(Brl(3_000), CostOf(first));
        Assert.Null(_world.Service.Find((await _world.VoucherAsync(card)).Voucher.Leg)!.Plan);
    }

    [Fact]
    public async Task The_driver_pays_at_most_the_retail_maximum_and_the_cap_stays_a_list_price()
    {
        await SellAsync(3_000_000);
        Assert.True(Ask().TryRead(out QuoteReply? reply, out _));
        Assert.Equal((Brl(6_000), Brl(6_600)), (reply.Estimate, reply.Quote.Maximum));
        RemoteStart start = new("ana", "request", EmspWorld.Evse, 1, null, false, reply.Quote);
        RemoteStart stale = start;
        Assert.Null(Handler.Accept(s_id, ref start));
        await _world.Service.StartAsync(start, Stop);
        SignedVoucher first = Assert.Single(_world.Starts).Voucher!;

        await ChargeAsync(first, 10_000);
        Assert.Equal(
            reply.Quote, _world.Service.Find(first.Voucher.Leg)!.DescribeForDriver().Quote);
        ProgressResult last = await ChargeAsync(first, 30_000, isEnded: true);
        await BillAsync(last.Voucher!, first.Voucher.IssuedAt, 30_000);
        Assert.Equal((Brl(4_400), Brl(6_600)), (last.Voucher!.Voucher.Cap, CostOf(first)));

        // This version has the same maximum, and is still another one.
        await SellAsync(3_000_000, listMax: 2_600_000);
        Assert.Equal("PRICE_CHANGED", Handler.Accept(s_id, ref stale)?.Reason);
    }

    [Fact]
    public async Task A_CDR_that_its_CPO_lowered_costs_the_driver_less_in_the_app_and_the_list()
    {
        await SellAsync(3_000_000);
        SignedVoucher first = await _world.VoucherAsync();
        SignedVoucher last = (await ChargeAsync(first, 10_000, isEnded: true)).Voucher ?? first;
        LedgerState withoutReport = _world.Ledger.State;

        SessionId id = _world.Report(last, first.Voucher.IssuedAt, 10_000, most: Brl(500));
        await _world.Service.NoteCdrsAsync([id], Stop);

        using HistoryIndex index = HistoryIndex.Open(_folder.FullName);
        SessionRowAnswer row =
            Assert.Single(List(new(_world.Ledger.State, index), new(Driver: "ana")));
        Assert.Equal((Brl(750), Brl(750)), (CostOf(first), row.Billed));
        Assert.True(List(new(withoutReport, index), new(Driver: "ana")).Single().PlanMissing);
    }

    [Theory]
    [InlineData(2_000, 3_000)]
    [InlineData(0, 0)]
    public async Task A_session_without_a_CDR_is_only_an_estimate_and_a_write_off_makes_it_free(
        long lastCost, long estimate)
    {
        await SellAsync(3_000_000);
        SignedVoucher first = await _world.VoucherAsync();
        await ChargeAsync(first, 10_000);

        await _world.ProgressAsync(first, 10_000, isEnded: true, lastCost);

        using HistoryIndex index = HistoryIndex.Open(_folder.FullName);
        SessionRowAnswer row =
            Assert.Single(List(new(_world.Ledger.State, index), new(Driver: "ana")));
        Assert.Equal((Brl(estimate), Brl(estimate)), (CostOf(first), row.Retail!.Total));
        Assert.EndsWith(
            ",Basic,,,,\r\n", CsvSheet.Row(SessionCsv.Row(row, Home)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Above_the_highest_list_price_only_energy_that_has_flowed_is_paid()
    {
        await SellAsync(3_000_000, listMax: 1_990_000);
        Timestamp start = _world.Now;
        _world.Ledger.Pass(TimeSpan.FromMinutes(10));
        Assert.Equal("NOT_IN_PLAN", Ask().Reason);
        Assert.Equal(VoucherIssuer.TooExpensive, (await _world.AuthorizeAsync()).Why);

        // A session that began offline has the plan of its start.
        await SellAsync(5_000_000);
        SignedVoucher late = (await _world.AuthorizeAsync(startedAt: start)).Voucher!;
        ProgressResult result = await _world.CallAsync(
            RoamingCalls.Progress,
            new ProgressCall(
                late.Voucher.Id, null, EmspWorld.Evse, start, _world.Now, 9_000, Brl(1_800), false,
                null, null));

        Assert.Equal((VoucherIssuer.TooExpensive, Brl(2_700)), (result.Stop, CostOf(late)));
        Assert.InRange(result.Voucher!.Voucher.Cap.Amount, 1_800, long.MaxValue);
    }

    [Theory]
    [InlineData(null, 1_700_000L, true)]
    [InlineData(null, 1_800_001L, false)]
    [InlineData(9_000, null, true)]
    [InlineData(9_001, null, false)]
    public async Task The_ceiling_uses_the_agreed_price_and_staff_learn_of_an_exclusion(
        int? share, long? price, bool isAllowed)
    {
        await SellAsync(3_000_000, listMax: 1_800_000);
        PlanExclusions exclusions = new(_world.Service.Plans);
        exclusions.Refresh(_world.Ledger.State);
        Assert.Equal("Basic/br-bbb/day", Assert.Single(exclusions.CheckHealth()).Subject);

        _world.Agreed = [new(Currency.Brl, CurrentKind.Dc, share, price, PriceRule.Whole)];
        exclusions.Refresh(_world.Ledger.State);
        Assert.Equal(isAllowed, Ask().Ok);
        Assert.Equal(isAllowed, (await _world.AuthorizeAsync()).Voucher is not null);
        Assert.Equal(isAllowed, !exclusions.CheckHealth().Any());

        await ChangeAsync((rows, now) => rows.Assign(PlanRows.Driver + "ana", null, now));
        exclusions.Refresh(_world.Ledger.State);
        Assert.Empty(exclusions.CheckHealth());
    }

    [Theory]
    [InlineData(1_999_999, false)]
    [InlineData(2_000_000, true)]
    public void The_ceiling_of_a_percentage_limits_the_list_price(long ceiling, bool isAllowed)
    {
        PriceRule agreed = new(Currency.Brl, null, null, 1_700_000, PriceRule.Whole);
        PriceRule rule =
            new(Currency.Brl, null, 11_000, null, PriceRule.Whole, ListMaxPerKwhMicros: ceiling);
        TariffContent list = TariffHistory.FindCurrent(_world.Ledger.State, new(Owner, "day"))!;

        Assert.Equal(isAllowed, new RetailTariff(rule, list, agreed).IsAllowed);
    }

    [Fact]
    public async Task A_started_session_is_stopped_if_one_connector_is_above_the_highest_price()
    {
        await SellAsync(3_000_000);
        TariffId dear = new(Owner, "dear");
        PutEvse evse = _world.Ledger.State.Evses[EmspWorld.Evse].Published;
        Connector second = evse.Connectors[0] with { Number = 2, Tariff = dear };
        Tariff tariff = new(Currency.Brl, [new([new(TariffDimension.Energy, 5_000_000, 1)])]);
        Assert.Null(_world.Ledger.Submit(Owner, new PutTariff(dear, tariff)).Why);
        evse = evse with { Connectors = [evse.Connectors[0], second] };
        Assert.Null(_world.Ledger.Submit(Owner, evse).Why);
        await _world.SettleAsync();

        Voucher late = (await _world.AuthorizeAsync(startedAt: _world.Now)).Voucher!.Voucher;

        Assert.Equal(2, late.Tariffs.Length);
        Assert.Equal(VoucherIssuer.TooExpensive, _world.Service.Find(late.Leg)!.Stop);
    }

    [Theory]
    [InlineData(1_000, 2_000, 1_500L)]
    [InlineData(0, 2_000, 0L)]
    [InlineData(1_000, 1_600, null)]
    public async Task A_credited_session_without_its_report_is_not_billed_again(
        long owed, long lastCost, long? expected)
    {
        await SellAsync(3_000_000);
        LedgerState withoutReport = _world.Ledger.State;
        SignedVoucher first = await _world.VoucherAsync();
        SignedVoucher last = (await ChargeAsync(first, 10_000)).Voucher ?? first;
        await _world.ProgressAsync(first, 10_000, isEnded: true, lastCost);
        SessionId id = _world.Report(last, first.Voucher.IssuedAt, 10_000);
        Assert.Null(_world.Ledger.Submit(Home, new AcknowledgeCdr(id)).Why);
        Assert.Null(_world.Ledger.Submit(Home, new AcceptCdr(id)).Why);
        CreditCdr credit = new(id, owed == 0 ? null : Brl(owed));
        Assert.Null(_world.Ledger.Submit(Owner, credit).Why);
        await _world.Service.NoteCdrsAsync([id], Stop);

        using HistoryIndex index = HistoryIndex.Open(_folder.FullName);
        SessionRowAnswer row = Assert.Single(List(new(withoutReport, index), new(Driver: "ana")));

        Assert.Equal(("CREDITED", expected is null), (row.State, row.PlanMissing));
        Assert.Equal(expected, SessionDescriber.RetailTotalOf(row, Home)?.Amount);
    }

    [Theory]
    [InlineData(-100, 0)]
    [InlineData(-20, 1)]
    [InlineData(0, 1)]
    [InlineData(20, 1)]
    [InlineData(100, 0)]
    public async Task A_drivers_list_reads_only_the_trips_near_its_range(int days, int expected)
    {
        using Ed25519Key key = new(Digest.Of([8]).ToArray());
        LocalLedger ledger = _world.Ledger;
        EvseId evse = EvseId.Parse("br-bbb/dc-2");
        ledger.Offer(evse, key.Public, _world.Now.Plus(TimeSpan.FromDays(1)));
        byte[] secret = Digest.Zero.ToArray();
        (LegId leg, Timestamp from) = ledger.Reserve(Home, evse, secret);
        _world.Legs[leg] = new("ana", secret, false);
        ledger.Pass(from.Since(_world.Now));
        SessionStart start = new(new(leg, 1), evse, secret, from, 0);
        StartSession signed = new(start, key.Sign(start.SignedMessage(ledger.State.Network)));
        Assert.Null(ledger.Submit(Owner, signed).Why);
        await _world.CallAsync(
            RoamingCalls.Progress,
            new ProgressCall(null, leg, evse, from, from, 0, Brl(0), false, null, null));
        using HistoryIndex index = HistoryIndex.Open(_folder.FullName);
        Timestamp at = new(from.UnixMs + (days * 86_400_000L));
        List<string> named = [];

        SessionRowAnswer[] rows = List(
            new(ledger.State, index), new(at, new(at.UnixMs + 1), Driver: "ana"), named);

        Assert.Equal((expected, days == 0 ? 1 : 0), (named.Distinct().Count(), rows.Length));
    }

    [Fact]
    public void A_penalty_is_neither_repriced_nor_billed_to_the_driver()
    {
        LegId leg = new(new TripId(Digest.Zero), 1);
        PinnedRule twice = new(
            EmspWorld.Evse, Currency.Brl, new(Currency.Brl, null, 20_000, null, 20_000));
        _world.Legs[leg] = new("ana", [], false) { Plan = new("Basic", default, [twice]) };
        CompanyCharge penalty = Charge(leg, ChargeType.Penalty);
        ChargePricer pricer = new(new(null!, Home) { Emsp = _world.Service });

        AmountDue due = ChargeAmounts.Of(pricer.Price(penalty), Home).Sale!;

        Assert.Equal(
            (JournalAccount.Members, Owner, Brl(500)), (due.Account, due.Party, due.Total));
    }

    [Theory]
    [InlineData(ChargeType.AdHoc, null, false)]
    [InlineData(ChargeType.AdHoc, -1, false)]
    [InlineData(ChargeType.AdHoc, 1, true)]
    [InlineData(ChargeType.Reserved, -1, true)]
    [InlineData(ChargeType.NoShow, -1, true)]
    [InlineData(ChargeType.Reserved, -24 * 400, false)]
    public void A_restore_that_lost_a_session_and_all_plans_does_not_bill_the_list_price(
        ChargeType type, int? restoredAfterHours, bool isMissing)
    {
        using HistoryIndex index = HistoryIndex.Open(_folder.FullName);
        LedgerState state = _world.Ledger.State;
        CompanyCharge charge = Charge(new(new TripId(Digest.Zero), 1), type);
        SessionSources sources = new(new(state, index), Home)
        {
            Emsp = _world.Service,
            Loss = new(state.Clock.ToWall(_world.Now).UnixMs + (restoredAfterHours * 3_600_000L)),
        };

        SessionRowAnswer row = new SessionDescriber(sources).Describe(charge);

        Assert.Equal((isMissing, isMissing ? null : Brl(500)), (row.PlanMissing, row.Billed));
    }

    [Fact]
    public async Task An_erased_driver_has_no_plan()
    {
        await SellAsync(3_000_000);

        Assert.True(await _world.Service.ForgetAsync("ana", Stop));
        Assert.Null(_world.Service.Plans.Of("ana"));
    }

    [Fact]
    public async Task The_default_plan_applies_to_all_without_a_plan_except_guests()
    {
        RetailPlans plans = _world.Service.Plans;
        await SellAsync(3_000_000, holder: PlanRows.Default);
        await ChangeAsync((rows, now) =>
        {
            rows.Save(rows.Find("ana")! with { Name = "Fleet" }, now);
            rows.Assign(PlanRows.Driver + "bia", "Fleet", now);
        });

        Assert.Equal(("Basic", "Fleet"), (plans.Of("ana")?.Name, plans.Of("bia")?.Name));
        Assert.True(plans.Read(rows => rows.IsUsed(rows.Find(null, card: 7)!)));
        Assert.Null(plans.Of("ocpi:pay"));

        await ChangeAsync((rows, now) => rows.Delete("Basic", now));
        await SellAsync(3_000_000, holder: PlanRows.Driver + "bia");
        Assert.Null(plans.Of("ana"));
    }

    private CompanyCharge Charge(LegId leg, ChargeType type) => new(
        $"{leg}", type, ChargeState.Accepted, Home, EmspWorld.Evse, _world.Now, _world.Now, 0,
        Brl(500))
    { Leg = leg };

    private Reply Ask() => Handler.Answer(s_id, "ana", new(EmspWorld.Evse, 1, 20_000));

    /// <summary>Lists rows, and collects the driver of each row that was read for it.</summary>
    private SessionRowAnswer[] List(
        HistoryView history, SessionQuery query, List<string>? named = null)
    {
        SessionSources sources = new(history, Home)
        {
            Emsp = _world.Service,
            NameOf = driver =>
            {
                named?.Add(driver);
                return null;
            },
        };
        Timestamp end = _world.Now.Plus(TimeSpan.FromDays(1));
        return
        [
            .. DriverCharges
                .List(sources, query.Driver!, query.From ?? default, query.Until ?? end, 100)
                .Select(new SessionDescriber(sources).Describe),
        ];
    }

    private Money CostOf(SignedVoucher voucher) =>
        _world.Service.Find(voucher.Voucher.Leg)!.DescribeForDriver().Cost;

    private Task<ProgressResult> ChargeAsync(SignedVoucher first, long wh, bool isEnded = false)
    {
        _world.Ledger.Pass(TimeSpan.FromMinutes(wh / 1_000));
        return _world.ProgressAsync(first, wh, isEnded);
    }

    private Task BillAsync(SignedVoucher voucher, Timestamp start, long energyWh) =>
        _world.Service.NoteCdrsAsync([_world.Report(voucher, start, energyWh)], Stop);

    private Task<bool> SellAsync(
        long price, long listMax = 2_500_000, string holder = PlanRows.Driver + "ana") =>
        ChangeAsync((rows, now) =>
        {
            PriceRule rule = new(
                Currency.Brl, CurrentKind.Dc, null, price, PriceRule.Whole, null, null, listMax);
            rows.Save(new("Basic", [rule]), now);
            rows.Assign(holder, "Basic", now);
        });

    private Task<bool> ChangeAsync(Action<PlanRows, Timestamp> change) =>
        _world.Service.Plans.WriteAsync(
            (rows, now) =>
            {
                change(rows, now);
                return true;
            },
            Stop);
}
