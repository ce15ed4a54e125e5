using Tomada.Ledger;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Bookings.BookingNode;

namespace Tomada.Node.Ocpi.Tests.Bookings;

public class ReserveNowTests
{
    [Fact]
    public async Task A_reservation_has_time_to_charge_and_is_given_up_at_its_updated_expiry()
    {
        await using BookingNode node = await StartAsync();
        LegId leg = await ReserveAsync(node, "1", 1, 15);
        Assert.Equal(TimeSpan.FromMinutes(75), node.LegOf(leg).Request.Window.Length);
        Assert.True(node.Module.FindLeg(leg)!.IsUntilFull);

        Assert.Equal("ACCEPTED", await node.ReserveAsync("1", 1, 30));
        Assert.Equal(TimeSpan.FromMinutes(90), node.LegOf(leg).Request.Window.Length);
        await Eventually.UntilAsync(() =>
        {
            node.Clock.Advance(TimeSpan.FromSeconds(node.Clock.GetUtcNow() == Noon ? 1_795 : 1));
            return node.LegOf(leg).GivenUpAt is not null;
        });

        Assert.True(node.LegOf(leg).GivenUpAt!.Value.ToDateTimeOffset() >= Noon.AddMinutes(30));
    }

    [Fact]
    public async Task A_reservation_ends_before_the_next_one_or_is_rejected()
    {
        await using BookingNode node = await StartAsync();
        await node.BookAsync(Request("b1", 1, 40, 90));
        node.Submit(new SetEvseAvailability(
            EvseOf(3), Availability.Available, node.Ledger.Now().Plus(TimeSpan.FromDays(1)),
            Reservable: false));

        Assert.Equal("EVSE_OCCUPIED", await node.ReserveAsync("1", 1, 38));
        LegId leg = await ReserveAsync(node, "1", 1, 15);
        Assert.Equal(TimeSpan.FromMinutes(40), node.LegOf(leg).Request.Window.Length);
        Assert.Equal("NOT_SUPPORTED", await node.ReserveAsync("2", 3, 15));
        Assert.Equal("REJECTED", await node.ReserveAsync("2", 7, 15));
        Task<string> faulted = node.ReserveAsync("2", 2, 15);
        await node.AnswerAsync(RefusalReason.Faulted);
        Assert.Equal("EVSE_INOPERATIVE", await faulted);
    }

    [Fact]
    public async Task An_id_moves_to_another_EVSE_is_canceled_and_is_used_again()
    {
        await using BookingNode node = await StartAsync();
        LegId first = await ReserveAsync(node, "1", 1, 15);

        LegId second = await ReserveAsync(node, "1", 2, 15);
        Assert.NotNull(node.LegOf(first).GivenUpAt);
        Assert.Equal("ACCEPTED", await node.CancelAsync("1"));
        Assert.NotNull(node.LegOf(second).GivenUpAt);
        Assert.Equal("UNKNOWN_RESERVATION", await node.CancelAsync("2"));

        Assert.Null(node.LegOf(await ReserveAsync(node, "1", 3, 15)).GivenUpAt);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_reservation_whose_result_the_backend_never_got_is_canceled(bool restarts)
    {
        await using BookingNode node = await StartAsync();
        Task<string> result = node.ReserveAsync("1", 1, 15);
        LegId leg = await node.WaitForHoldAsync();
        if (restarts)
        {
            await node.RestartAsync();
        }
        else
        {
            node.Clock.Advance(BookingLimits.CommandWait);
        }

        node.Submit(new AnswerLeg(leg, null));

        await Eventually.UntilAsync(() => node.LegOf(leg).GivenUpAt is not null);
        Assert.True(restarts || await result != "ACCEPTED");
    }

    private static async Task<LegId> ReserveAsync(BookingNode node, string id, int evse, int expiry)
    {
        Task<string> result = node.ReserveAsync(id, evse, expiry);
        LegId leg = await node.AnswerAsync();
        Assert.Equal("ACCEPTED", await result);
        return leg;
    }
}
