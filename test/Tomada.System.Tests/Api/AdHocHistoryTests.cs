using Tomada.Api.Control;
using Tomada.Api.Public;
using Tomada.Audit;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Trips;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>
/// CDRs without a trip appear wherever CDRs do, before and after they leave the state. The chain
/// has two members, and every signature counts as valid.
/// </summary>
[Collection(nameof(SharedCompany))]
public sealed class AdHocHistoryTests : IDisposable
{
    private static readonly CompanyId s_emsp = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-bbb");
    private static readonly Timestamp s_start = Timestamp.Parse("2026-11-23T12:00:00Z");

    private static readonly Tariff s_tariff = new(
        Currency.Brl, [new([new PriceComponent(TariffDimension.Energy, 2_000_000, 1)])]);

    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-test-").FullName;
    private readonly List<AppliedBlock> _blocks = [];
    private readonly HistoryIndex _index;
    private readonly MoneyProofs _proofs;
    private LedgerState _state;

    public AdHocHistoryTests(OneCompany company)
    {
        _index = HistoryIndex.Open(_folder);
        _proofs = new MoneyProofs(company.Log, company.Store.Chain);
        GenesisDraft draft = new(
            "test", [Member(s_emsp), Member(s_cpo)], Rules.Default, s_start, Simulated: true);
        _state = LedgerState.FromGenesis(new Genesis(draft, [new byte[64], new byte[64]]));
    }

    public void Dispose()
    {
        _index.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(40)]
    public void Lists_statements_and_pages_show_a_corrected_session(int daysLater)
    {
        ReportCharge first = Report(1, 20_000);
        ReportCharge second = Report(1, 15_000) with { Attempt = 2 };
        AppliedBlock reported = Bill(first);
        Append(s_cpo, new ClosePeriod(1));
        Append(s_cpo, new RevokeCharge(first.Session));
        Bill(second);
        Append(s_cpo, new ClosePeriod(2));
        Append(s_cpo, new PublishPage(null), daysLater);
        Assert.Equal(daysLater > 0, _state.Cdrs.IsEmpty);
        HistoryView history = History();

        Assert.Equal(
            [second.Session, first.Session],
            MoneyOverview.Cdrs(history, s_emsp, long.MaxValue).Items.Select(x => x.Session));
        Assert.Equal([second.Session, first.Session], Listed($"{first.Session}"[..9], null));
        Assert.Empty(Listed("fffffffff", null));
        Assert.Equal([first.Session], Listed(null, 1));
        Assert.Equal([second.Session, first.Session], Listed(null, 2));
        Assert.Empty(Listed(null, 3));
        Assert.Equal(reported.Seal.FirstIndex, Assert.Single(Statement(history, 1)).Index);
        Assert.Equal(
            [Brl(3_000), Brl(4_000)],
            Statement(history, 2).Select(each => each.Cdr?.Total ?? each.Credit!.Claim.Amount));

        TripAnswers answers = new(history, null!);
        CdrAnswer cdr = answers.Cdr(history.Report(first.Session)!);
        Assert.Equal((Brl(4_000), Brl(5_000), "br-bbb/site"), (cdr.Total, cdr.Cap, cdr.Location));
        Assert.Equal(reported.Transactions[0]!.Id, cdr.Transaction);
        Assert.NotNull(cdr.RevokedAt);
        Assert.Equal(15_000, answers.Session(history.Report(second.Session)!).EnergyWh);

        IEnumerable<SessionId> Listed(string? id, int? period) => MoneyOverview
            .Cdrs(history, s_emsp, long.MaxValue, id, period).Items.Select(each => each.Session);
    }

    [Fact]
    public void A_dispute_after_netting_shows_in_public_and_to_the_driver()
    {
        SessionId id = Report(1, 20_000).Session;
        Bill(Report(1, 20_000));
        Append(s_cpo, new ClosePeriod(1));
        Assert.Equal((CdrState.Settled, null, CdrState.Accepted), Shown());

        Append(s_emsp, new DisputeCdr(id, DisputeReason.LessEnergy, Digest.Zero, Brl(0)));
        Assert.Equal((CdrState.Settled, DisputeState.AwaitsOwner, CdrState.Disputed), Shown());

        Append(s_emsp, new WithdrawDispute(id));
        Assert.Equal((CdrState.Settled, DisputeState.Withdrawn, CdrState.Accepted), Shown());

        (CdrState, DisputeState?, CdrState) Shown()
        {
            HistoryView history = History();
            CdrAnswer cdr = new TripAnswers(history, null!).Cdr(history.Report(id)!);
            return (cdr.State, cdr.Dispute, BilledSession.Of(_state, _state.Cdrs[id]).State);
        }
    }

    [Fact]
    public void A_revoked_CDR_is_no_debt_of_its_period()
    {
        Bill(Report(1, 20_000));
        Bill(Report(2, 15_000));
        Append(s_cpo, new RevokeCharge(Report(1, 0).Session));
        Append(s_cpo, new ClosePeriod(1));

        Assert.Equal(
            [new Claim(s_emsp, s_cpo, Brl(3_000))],
            History().Index.Read(connection => PairDebtRows.Of(connection, _state.Periods[1]))!);
    }

    [Fact]
    public void Pages_continue_without_a_gap()
    {
        ReportCharge[] reports = [Report(1, 1), Report(2, 2), Report(3, 3)];
        Array.ForEach(reports, each => Append(s_cpo, each));

        ChargePage newest = ChargePage.Read(History(), long.MaxValue, 2);
        ChargePage rest = ChargePage.Read(History(), newest.Next!.Value, 2);

        Assert.Equal([3, 2, 1], newest.Cdrs.Concat(rest.Cdrs).Select(each => each.EnergyWh));
        Assert.Null(rest.Next);
    }

    [Fact]
    public void An_auditor_follows_the_session_to_its_payment()
    {
        ReportCharge report = Report(1, 20_000);
        Bill(report);
        Append(s_cpo, new ClosePeriod(1));
        Append(s_emsp, new ReportPayment(1, 1, Digest.Zero));
        TripWatch watch = new(report.Session.Leg.Trip);

        Assert.Equal(
            ["cdr", "acceptance", "acceptance", "netting", "payment"],
            _blocks.Select(x => watch.StageOf(x.Entries[0], x.Transactions[0], x.Seal.Time)));
        Assert.Contains(
            "with a voucher of br-aaa for up to 50.00 BRL",
            Explainer.Explain(_blocks[0].Entries[0], _blocks[0].Transactions[0], Language.English),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(40)]
    public void A_moved_leg_shows_each_report_of_its_backend(int daysLater)
    {
        (LegId leg, EvseId first, EvseId spare) = ReserveAtBackend(s_emsp);
        Append(s_cpo, new MoveLeg(leg, spare));
        Timestamp start = _state.Time;
        Append(s_cpo, new UseLeg(leg, new byte[32], start));
        AppliedBlock wrong = ReportLeg(20_000);
        Append(s_cpo, new RevokeCharge(new SessionId(leg, 1)));
        AppliedBlock right = ReportLeg(15_000);
        Append(s_emsp, new AcknowledgeCdr(new SessionId(leg, 2)));
        Append(s_emsp, new AcceptCdr(new SessionId(leg, 2)));
        Append(s_cpo, new ClosePeriod(1));
        Append(s_cpo, new PublishPage(null), daysLater);
        Assert.Equal(daysLater > 0, _state.Trips.IsEmpty);
        HistoryView history = History();
        TripAnswers answers = new(history, null!);

        LegAnswer shown = Assert.Single(answers.Find(leg.Trip)!.Legs);
        Assert.Equal((spare, first, Brl(3_000)), (shown.Evse, shown.MovedFrom, shown.Cdr!.Total));
        RetiredTrip trip = history.Trip(leg.Trip)!;
        Assert.Equal(
            [(wrong.Transactions[0]!.Id, true), (right.Transactions[0]!.Id, false)],
            trip.Cdrs.Select(each => answers.Cdr(trip, each))
                .Select(each => (each.Transaction!.Value, each.RevokedAt is not null)));
        Assert.Equal(
            [(DayMeasure.Sessions, 1), (DayMeasure.Revenue, 3_000L)],
            history.Read(db => DayRows.ReadSums(db, 0, int.MaxValue))
                .Where(each => each.Measure is DayMeasure.Sessions or DayMeasure.Revenue)
                .GroupBy(each => each.Measure, (key, all) => (key, all.Sum(each => each.Value))));

        AppliedBlock ReportLeg(long energyWh) => Append(s_cpo, LegReports.Report(
            _state, leg, ReportedPeriods.Of(start, [new(_state.Time, energyWh)]),
            ChargeWitness.Backend));
    }

    [Fact]
    public void A_driver_owes_nothing_for_a_revoked_CDR_at_the_own_backend()
    {
        SessionId id = new(ReserveAtBackend(s_cpo).Leg, 1);
        Timestamp start = _state.Time;
        Append(s_cpo, new UseLeg(id.Leg, new byte[32], start));
        Append(s_cpo, new ReportLeg(
            id, [new(start, Activity.Charging, 1_000)], _state.Time, ChargeWitness.Backend));
        Assert.Equal(Brl(200), BilledSession.Of(_state, _state.Cdrs[id]).Owed);

        Append(s_cpo, new RevokeCharge(id));

        Assert.Equal(Brl(0), BilledSession.Of(_state, _state.Cdrs[id]).Owed);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_revoked_CDR_at_the_own_backend_leaves_the_revenue_in_any_order(bool isReversed)
    {
        A_driver_owes_nothing_for_a_revoked_CDR_at_the_own_backend();
        using TempDirectory directory = new();
        using HistoryIndex index = HistoryIndex.Open(directory.Path);

        foreach (AppliedBlock block in isReversed ? Enumerable.Reverse(_blocks) : _blocks)
        {
            index.Fill([BlockView.Of(block)]);
        }

        Assert.Equal(0, index.Read(db => DayRows.ReadSums(db, 0, int.MaxValue))
            .Single(each => each.Measure == DayMeasure.Revenue).Value);
    }

    /// <summary>Publishes two EVSEs without a station key, and reserves the first.</summary>
    private (LegId Leg, EvseId First, EvseId Spare) ReserveAtBackend(CompanyId emsp)
    {
        (LocationId site, TariffId tariff) = (new(s_cpo, "site"), new(s_cpo, "day"));
        EvseId[] evses = [new(s_cpo, "1"), new(s_cpo, "2")];
        Append(s_cpo, new PutLocation(site, "Posto", "BR-101", "Salvador", 0, 0, "UTC"));
        Append(s_cpo, new PutTariff(tariff, s_tariff));
        foreach (EvseId evse in evses)
        {
            Connector connector = new(1, ConnectorStandard.Chademo, PowerType.Dc, 50_000);
            Append(s_cpo, new PutEvse(evse, site, null, [connector], tariff));
            Append(s_cpo, new SetEvseAvailability(evse, Availability.Available, At(60)));
        }

        LegRequest request = new(
            evses[0], new TimeWindow(At(5), At(30)), 20_000, s_tariff.Hash(), Brl(5_000),
            LegRequest.HashSecret(new byte[32]));
        Append(emsp, new ProposeTrip(Digest.Zero, PriorityClass.Normal, 30_000, [request]));
        LegId leg = new(_state.Trips.Keys.Single(), 1);
        Append(s_cpo, new AnswerLeg(leg, null));
        return (leg, evses[0], evses[1]);

        static Timestamp At(int minutes) => s_start.Plus(TimeSpan.FromMinutes(minutes));
    }

    private static Money Brl(long amount) => new(amount, Currency.Brl);

    private static SignedMember Member(CompanyId company)
    {
        Digest key = Digest.Of(CompanyId.Codec.Encode(company));
        return new(new(company, company.Value, new(key), new(key), key), new byte[64]);
    }

    private static ReportCharge Report(byte number, long energyWh)
    {
        Voucher voucher = new(
            Digest.Of([number]), s_emsp, new LocationId(s_cpo, "site"), "UTC", [s_tariff.Hash()],
            new TimeWindow(s_start, s_start.Plus(TimeSpan.FromMinutes(15))), Brl(5_000), s_start,
            Vouchers.ReportBy(Rules.Default, s_start));
        return new ReportCharge(
            new SignedVoucher(voucher, new byte[64]), 1, new EvseId(s_cpo, "gone"), s_tariff.Hash(),
            [new(s_start, Activity.Charging, energyWh)], s_start.Plus(TimeSpan.FromSeconds(1)),
            ChargeWitness.Station, Content: new TariffContent(s_tariff, null));
    }

    private AppliedBlock Bill(ReportCharge report)
    {
        AppliedBlock reported = Append(s_cpo, report);
        Append(s_emsp, new AcknowledgeCdr(report.Session));
        Append(s_emsp, new AcceptCdr(report.Session));
        return reported;
    }

    private AppliedBlock Append(CompanyId sender, Body body, int daysLater = 0)
    {
        Timestamp time = _state.Time.Plus(TimeSpan.FromDays(daysLater) + TimeSpan.FromSeconds(1));
        SignedTransaction signed = SignedTransaction.Sign(
            new Transaction(_state.Network, sender, 0, _state.Height + 1, time, body),
            _ => new byte[64]);
        AppliedBlock block = BlockExecution.Build(
            _state, [signed], time, sender, _state.Height == 0 ? null : [1], (_, _, _) => true);
        Assert.Equal(Outcome.Applied, block.Entries.OfType<TransactionEntry>().Single().Outcome);
        _state = block.After;
        _blocks.Add(block);
        _index.Offer(block, isPatient: true);
        return block;
    }

    private HistoryView History()
    {
        _index.WaitUntilWritten();
        return new HistoryView(_state, _index);
    }

    private StatementItemAnswer[] Statement(HistoryView history, int period) =>
        StatementPages.Page(history, _proofs, s_emsp, period, long.MaxValue).Items;
}
