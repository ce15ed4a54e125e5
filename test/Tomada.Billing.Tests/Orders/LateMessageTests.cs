using Tomada.Charging;
using Tomada.Ledger;
using static Tomada.Billing.Tests.Orders.Message;

namespace Tomada.Billing.Tests.Orders;

/// <summary>A later message must not undo a payer, a bill or a decision of staff.</summary>
public sealed class LateMessageTests
{
    private static readonly Message s_ended = Completed("S1", 0, 60, 10);
    private static readonly Message s_cdr = Cdr("C1", 0, 60, 10, "S1");

    [Fact]
    public Task A_session_that_resembles_a_CDR_with_its_ID_is_held() => PlayAsync(async world =>
    {
        await world.SendAsync(s_ended, Cdr("C1", 120, 180, 10.5m, "S1"));
        await world.PassUntilAsync(OrderWorld.AfterCdrWaitMinutes);
        await world.SendAsync();

        Assert.Equal(10_500, Assert.Single(world.Cdrs).EnergyWh);
        Assert.Single(world.Sessions, each => each.State == CpoState.Held);
    });

    [Fact]
    public Task An_outdated_version_with_other_values_is_not_billed() => PlayAsync(async world =>
    {
        await world.SendAsync(Completed("S1", 120, 150, 7), Cdr("C1", 120, 150, 7, "S1"), s_ended);
        await world.PassUntilAsync(OrderWorld.AfterCdrWaitMinutes);
        await world.SendAsync();

        Assert.Equal(7_000, Assert.Single(world.Cdrs).EnergyWh);
    });

    [Fact]
    public Task A_session_is_held_if_a_CDR_with_its_ID_starts_at_its_authorization() =>
        OrderWorld.RunAsync(1, async world =>
        {
            await world.BeginAsync(120);
            await world.AuthorizeAsync();
            await world.SendAsync(Active("S1", 0) with { End = 120 });
            await world.PassUntilAsync(190);

            await world.SendAsync(s_ended with { Updated = 180 }, Cdr("C1", 120, 180, 7, "S1"));

            Assert.Equal(7_000, Assert.Single(world.Cdrs).EnergyWh);
            Assert.Single(world.Sessions, each => each.State == CpoState.Held);
        });

    [Theory]
    [InlineData(2, 0)]
    [InlineData(1, 0.5)]
    public Task A_running_session_keeps_its_payer(int evse, double start) =>
        PlayAsync(async world =>
        {
            await world.SendAsync(Active("S1", 0));
            CpoSession before = Assert.Single(world.Sessions);

            await world.SendAsync(Active("S1", start) with { Evse = evse, End = 10, Kwh = 2 });

            CpoSession after = Assert.Single(world.Sessions);
            Assert.Equal((before.Id, 2_000L), (after.Id, after.Last.EnergyWh));
            Assert.Null(after.Stop);
        });

    [Fact]
    public Task A_backend_without_prices_is_billed_by_the_tariff() => PlayAsync(async world =>
    {
        Message first = s_cdr with { Total = 0 };
        Message again = first with { Id = "C2" };
        await world.SendAsync(first, again, again.Credit());
        Assert.Equal(1_000, Assert.Single(world.Cdrs).DriverTotal.Amount);

        await world.SendAsync(first.Credit(), first with { Id = "C3", Kwh = 8 });
        Assert.Equal(800, Assert.Single(world.Cdrs).DriverTotal.Amount);
    });

    [Fact]
    public Task A_write_off_does_not_move_to_the_CDR_of_a_retry() => PlayAsync(async world =>
    {
        await world.SendAsync(Active("S1", 0) with { End = 5, Kwh = 1 });
        await world.PassUntilAsync(24 * 60);
        await world.DecideAsync(staff => staff.WriteOffAsync(world.Sessions.Single().Id, null));

        await world.SendAsync(Cdr("C2", 20, 60, 8));
        Assert.Equal(CpoState.Held, Assert.Single(world.Sessions).State);

        await world.SendAsync(Cdr("C1", 0, 15, 2));
        Assert.Equal(8_000, Assert.Single(world.Cdrs).EnergyWh);
    });

    [Theory]
    [InlineData("S1")]
    [InlineData(null)]
    public Task A_separated_CDR_leaves_the_first_one_billed(string? named) =>
        PlayAsync(async world =>
        {
            await world.SendAsync(s_ended, Cdr("C0", 0.5, 60, 8, named), s_cdr);
            Cdr billed = Assert.Single(world.Cdrs);

            await world.ResolveAsync("separate");
            await world.RestartAsync("UPDATE cpo_objects SET is_applied = 0");

            Assert.Empty(world.Problems);
            Assert.Equal(billed.Session, Assert.Single(world.Cdrs).Session);
            Assert.Single(world.Sessions, each => each.State == CpoState.Held);
        });

    [Fact]
    public Task A_credit_does_not_wait_for_a_session_that_staff_billed() => PlayAsync(async world =>
    {
        Message moved = s_cdr with { Evse = 2 };
        await world.SendAsync(s_ended);
        CpoSession withdrawn = Assert.Single(world.Sessions);
        await world.SendAsync(moved);
        await world.DecideAsync(staff => staff.BillAsync(withdrawn.Id, null, null, null));

        await world.SendAsync(moved.Credit(3));

        Assert.Empty(world.Problems);
        Assert.Equal([700, 1_000], world.Cdrs.Select(each => each.DriverTotal.Amount).Order());
    });

    [Fact]
    public Task A_neighbor_does_not_bill_a_CDR_that_was_written_off() => PlayAsync(async world =>
    {
        await world.SendAsync(s_ended);
        await world.PassUntilAsync(OrderWorld.AfterCdrWaitMinutes);
        await world.PushAsync(s_cdr with { Evse = 2 });
        await world.ResolveAsync("write-off");

        await world.SendAsync(Cdr("C2", 59, 90, 4, "S2"));

        Assert.Empty(world.Problems);
        Assert.Equal(4_000, Assert.Single(world.Cdrs).EnergyWh);
    });

    private static Task PlayAsync(Func<OrderWorld, Task> play) =>
        OrderWorld.RunAsync(1, async world =>
        {
            await world.BeginAsync();
            await play(world);
        });
}
