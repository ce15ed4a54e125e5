using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Membership;

/// <summary>One member cannot fill the state.</summary>
public class QuotaTests
{
    private static readonly Footprint s_full = new(
        LedgerLimits.LocationsPerMemberMax,
        LedgerLimits.TariffsPerMemberMax,
        LedgerLimits.EvsesPerMemberMax,
        LedgerLimits.LegsPerMemberMax,
        [],
        []);

    private static readonly Body[] s_additions =
    [
        Site(A) with { Location = LocationId.Parse($"{A}/new") },
        Plug(Evse(A, 3)),
        new PutTariff(TariffId.Parse($"{A}/new"), Price),
        new PutOcpiTariff(
            TariffId.Parse($"{A}/ocpi"),
            new OcpiTariff(
                Currency.Brl,
                TaxIncluded.Yes,
                [new OcpiElement([new OcpiPrice(PriceDimension.Energy, 1, null, 1)])],
                null,
                null,
                LocalClock.Version)),
        Trip(Leg(Evse(B), 0)),
    ];

    [Fact]
    public void The_footprint_counts_what_a_member_has()
    {
        LedgerWorld world = WithStations();
        TripId held = world.Hold(A, Leg(Evse(B), 0), Leg(Evse(B), 1));
        world.Submit(A, Trip(Leg(Evse(B), 0)) with
        {
            Wait = new WaitRequest(Slot(0).From, [[Leg(Evse(B), 1)], [Leg(Evse(B), 1)]]),
        });

        Footprint own = world.State.Of(Tables.Footprints)[A];
        Assert.Equal((1, 1, 2, 2 + 3), (own.Locations, own.Tariffs, own.Evses, own.Legs));
        Assert.Equal([held], world.State.Of(Tables.Footprints)[B].OpenTrips);
    }

    [Fact]
    public void A_member_at_its_quota_adds_nothing() => Assert.All(s_additions, body =>
        Assert.Equal(ReasonCode.QuotaExceeded, Send(Rules.Default, s_full, body).Reason?.Code));

    [Theory]
    [InlineData(0, ReasonCode.QuotaExceeded)]
    [InlineData(1, ReasonCode.NotOwn)]
    public void The_quota_of_reports_is_checked_before_the_report(int room, ReasonCode reason)
    {
        Footprint has = s_full with { Reports = VoucherLimits.ReportsPerMemberMax - room };
        ReportCharge report = new AdHoc.AdHocSession(WithStations()).Report;
        Assert.Equal(reason, Send(Rules.Default, has, report).Reason?.Code);
    }

    [Fact]
    public void A_member_one_below_its_quota_does() => Assert.All(s_additions, body =>
    {
        Footprint nearly = new(
            s_full.Locations - 1, s_full.Tariffs - 1, s_full.Evses - 1, s_full.Legs - 1, [], []);
        Assert.Equal(Outcome.Applied, Send(Rules.Default, nearly, body));
    });

    [Fact]
    public void A_member_at_its_quota_still_changes_what_it_has() => Assert.All(
        new Body[] { Site(A), Plug(Evse(A)), new PutTariff(TariffOf(A), Price) },
        body => Assert.Equal(Outcome.Applied, Send(Rules.Default, s_full, body)));

    [Fact]
    public void Edition_2_has_no_quotas() => Assert.All(s_additions, body =>
        Assert.Equal(Outcome.Applied, Send(Rules.Default with { Edition = 2 }, s_full, body)));

    [Fact]
    public void Key_changes_have_a_pace()
    {
        LedgerWorld world = Empty();
        for (int i = 0; i < LedgerLimits.KeyChangesAheadMax; i++)
        {
            Assert.Equal(Outcome.Applied, Rotate(i));
        }

        Assert.Equal(ReasonCode.QuotaExceeded, Rotate(-1).Reason?.Code);
        world.AppendAt(Start.Plus(TimeSpan.FromDays(1)));
        Assert.Equal(Outcome.Applied, Rotate(-1));

        Outcome Rotate(int number) => world.Submit(
            A, new RotateKey(new KeyChange.TlsKey(Digest.Of(Secret(number))))).Outcome;
    }

    /// <summary>Sets the index directly, because filling a quota takes thousands of blocks.
    /// </summary>
    private static Outcome Send(Rules rules, Footprint footprint, Body body)
    {
        LedgerWorld world = WithStations(rules);
        Working working = new(world.State, world.State.Time);
        working.Of(Tables.Footprints).Put(A, footprint);
        (StateRows rows, var tree) = working.Finish();
        AppliedBlock block = BlockExecution.Build(
            world.State.With(rows, tree),
            [world.Transaction(A, body)],
            world.State.Time.Plus(TimeSpan.FromSeconds(1)),
            B,
            [1],
            Verify);
        return Assert.IsType<TransactionEntry>(Assert.Single(block.Entries)).Outcome;
    }
}
