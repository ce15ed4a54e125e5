using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;
using Plug = Tomada.Ledger.Tests.Charging.Plug;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>An eMSP that ignores a CDR pays it all the same.</summary>
public class AcceptanceDeadlineTests
{
    private static readonly TimeSpan s_acceptance = TimeSpan.FromDays(3);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_deadline_starts_at_issue_whether_or_not_the_CDR_is_acknowledged(bool isSeen)
    {
        LedgerWorld world = WithStations();
        Plug plug = Plug.Charged(world, A, Evse(B), 0);
        world.PassDays(2);
        if (isSeen)
        {
            world.Apply(A, new AcknowledgeCdr(plug.Id));
        }

        Timestamp deadline = plug.Cdr.IssuedAt.Plus(s_acceptance);
        Assert.Equal(deadline, world.State.NextDeadline);
        world.AppendAt(deadline);
        world.Apply(B, new ClosePeriod(1));

        Assert.Equal(isSeen, plug.Cdr.AcknowledgedAt is not null);
        Assert.Equal(plug.Cdr.Total, Assert.Single(world.State.Periods[1].Payments).Amount);
        Snapshots.AssertComesBack(world);
    }

    [Fact]
    public void CDRs_of_edition_2_get_a_full_acceptance_time_from_the_raise()
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = 2 });
        Plug ignored = Plug.Charged(world, A, Evse(B), 0);
        Plug seen = Plug.Charged(world, A, Evse(B), 1);
        Plug disputed = Plug.Charged(world, A, Evse(B), 2);
        world.PassDays(10);
        world.RaiseToEdition3();
        Timestamp deadline = world.State.Time.Plus(s_acceptance);
        Snapshots.AssertComesBack(world);

        // An older program must still compute the block that raises the edition.
        Assert.Null(world.State.NextDeadline);
        world.Apply(A, new AcknowledgeCdr(seen.Id));
        world.Apply(A, new DisputeCdr(
            disputed.Id, DisputeReason.LessTime, Digest.Zero, Money.Zero(Currency.Brl)));
        Snapshots.AssertComesBack(world);
        Assert.Equal(deadline, world.State.NextDeadline);
        world.AppendAt(deadline);

        Assert.Equal(
            [CdrState.Accepted, CdrState.Accepted, CdrState.Disputed],
            [ignored.Cdr.State, seen.Cdr.State, disputed.Cdr.State]);
        Assert.Empty(world.State.Of(Tables.UndatedCdrs));
    }

    [Fact]
    public void The_shared_deadline_ends_with_its_last_CDR()
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = 2 });
        Plug plug = Plug.Charged(world, A, Evse(B), 0);
        world.RaiseToEdition3();
        world.Append();

        world.Apply(A, new AcknowledgeCdr(plug.Id));
        world.Apply(A, new AcceptCdr(plug.Id));

        Assert.Null(world.State.NextDeadline);
    }

    [Fact]
    public void Many_CDRs_of_edition_2_are_accepted_in_steps()
    {
        LedgerWorld world = WithStations(Rules.Default with { Edition = 2 });
        for (int slot = 0; slot <= ClearingLimits.UndatedStepMax; slot++)
        {
            Plug.Charged(world, A, Evse(B), slot);
        }

        world.RaiseToEdition3();
        world.PassDays(100);
        world.Append();
        Assert.Single(world.State.Of(Tables.UndatedCdrs));
        world.Append();

        Assert.All(world.State.Cdrs.Values, cdr => Assert.Equal(CdrState.Accepted, cdr.State));
        Assert.Null(world.State.NextDeadline);
    }
}
