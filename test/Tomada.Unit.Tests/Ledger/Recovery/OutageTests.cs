using Tomada.Ledger.Tests.AdHoc;
using Tomada.Ledger.Tests.Clearing;
using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Recovery;

/// <summary>Time in which the network cannot decide counts against no deadline.</summary>
public class OutageTests
{
    private const long DayMs = 24 * 60 * 60 * 1_000;

    private static readonly Digest s_evidence = Digest.Of([7]);

    private readonly LedgerWorld _world =
        WithStations(Rules.Default with { HeartbeatMs = DayMs, PaymentMs = 5 * DayMs });

    [Fact]
    public void An_idle_network_makes_a_block_in_every_heartbeat_and_no_earlier()
    {
        Timestamp due = _world.State.NextBlockDue!.Value;
        AppliedBlock early = BlockExecution.Build(
            _world.State, [], new Timestamp(due.UnixMs - 1), A, [1], Verify);

        Assert.True(early.IsEmpty);
        Assert.IsType<Heartbeat>(EffectsOf(_world.AppendAt(due)).Single());
        Assert.Empty(_world.State.Of(Tables.Outages));
    }

    [Theory]
    [InlineData(0, 4)]
    [InlineData(2, 2)]
    [InlineData(2, 300)]
    public void A_creditor_has_its_whole_time_to_respond(int daysBefore, int outageDays)
    {
        SessionId id = _world.Owes(A, B, 500);
        _world.Apply(A, new DisputeCdr(id, DisputeReason.LessTime, s_evidence, Brl(0)));
        Run(daysBefore);

        _world.PassDays(outageDays);

        Run(2 - daysBefore);
        Assert.True(_world.State.Of(Tables.Disputes)[id].IsOpen);
        Run(1);
        Assert.Equal(DisputeState.Credited, _world.State.Of(Tables.Disputes)[id].State);
        Assert.Empty(_world.State.Of(Tables.ExtendedAt));
    }

    [Fact]
    public void Two_outages_add_up_and_a_later_deadline_gains_nothing()
    {
        SessionId early = _world.Owes(A, B, 500, accepts: false);
        _world.PassDays(4);
        Run(1);
        _world.PassDays(2);
        SessionId late = _world.Owes(A, B, 500, accepts: false);

        Run(1);
        Assert.Equal(CdrState.Issued, _world.State.Cdrs[early].State);
        Run(1);
        Assert.Equal(
            (CdrState.Accepted, CdrState.Issued),
            (_world.State.Cdrs[early].State, _world.State.Cdrs[late].State));
        Run(1);
        Assert.Equal(CdrState.Accepted, _world.State.Cdrs[late].State);
    }

    [Fact]
    public void A_voucher_outlasts_an_outage_and_is_still_billed_only_once()
    {
        AdHocSession billed = new(_world, 1);
        AdHocSession waiting = new(_world, 2);
        billed.ReportAndAccept();
        int period = _world.CloseOpen();

        _world.PassDays(60);

        _world.Apply(B, waiting.Report);
        Assert.Equal(PaymentState.Instructed, _world.State.Periods[period].Payments[0].State);
        Assert.True(DisputeOffer.Stands(_world.State, A, billed.Id, Currency.Brl));
        Run(29);
        Assert.Equal(ReasonCode.VoucherUsed, _world.ReasonOf(B, billed.Report));
        Run(1);
        Assert.Equal(ReasonCode.VoucherExpired, _world.ReasonOf(B, new RevokeCharge(waiting.Id)));
        _world.PassDays(60);
        Assert.Equal(ReasonCode.VoucherExpired, _world.ReasonOf(B, new RevokeCharge(waiting.Id)));
    }

    [Fact]
    public void A_reserved_session_during_an_outage_is_billed_and_is_no_no_show()
    {
        TripId trip = _world.Confirm(A, Leg(Evse(B), 1));
        Charging.Plug plug = Charging.Plug.Of(_world, new LegId(trip, 1), Evse(B), 1);

        _world.PassDays(3);

        Assert.True(plug.Begin().Outcome.IsApplied);
        Assert.True(plug.End(1, plug.At(21), 20_000).Outcome.IsApplied);
        Assert.Equal(Brl(4_000), plug.Cdr.Total);
    }

    [Fact]
    public void An_outage_is_forgotten_once_it_can_extend_nothing()
    {
        _world.PassDays(2);
        Run(100);
        Assert.Single(_world.State.Of(Tables.Outages));
        Run(1);
        Assert.Empty(_world.State.Of(Tables.Outages));
    }

    [Fact]
    public void An_upgrade_starts_the_heartbeat_and_a_vote_that_omits_it_keeps_it()
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = 3 });
        world.Vote(rules => rules with { Edition = 4 });
        world.Append();
        world.Vote(rules => rules with { HeartbeatMs = null });

        Assert.Equal(Outages.HeartbeatMs, world.State.Rules.HeartbeatMs);
    }

    [Fact]
    public void An_outage_directly_after_the_vote_for_an_upgrade_is_recorded()
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = 3 });
        world.Vote(rules => rules with { Edition = 4 });
        Assert.Equal(world.State.Time.Plus(TimeSpan.FromHours(1)), world.State.NextHeartbeat);

        world.PassDays(4);

        Assert.Single(EffectsOf(world.Blocks[^1]).OfType<OutageRecorded>());
    }

    [Fact]
    public void A_shorter_report_time_leaves_a_signed_voucher_valid()
    {
        AdHocSession session = new(_world);
        Run(9);
        _world.Vote(rules => rules with { ReportMs = DayMs });

        _world.Apply(B, session.Report);
    }

    private static IEnumerable<Effect> EffectsOf(AppliedBlock block) =>
        block.Entries.OfType<RuleEntry>().SelectMany(each => each.Effects);

    /// <summary>Lets days pass in which the network works.</summary>
    private void Run(int days)
    {
        for (int i = 0; i < days; i++)
        {
            _world.PassDays(1);
        }
    }
}
