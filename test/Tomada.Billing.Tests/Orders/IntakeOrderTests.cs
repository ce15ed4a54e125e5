using Tomada.Charging;
using Tomada.Ledger;
using static Tomada.Billing.Tests.Orders.Message;

namespace Tomada.Billing.Tests.Orders;

/// <summary>Sends a backend's messages in every order, while the node bills what it has.</summary>
/// <remarks>Virtual time needs the only thread, so no other class may run meanwhile.</remarks>
public sealed class IntakeOrderTests
{
    private const int OrdersMax = 24;
    private const int AttemptsMax = 4;

    public static IEnumerable<TheoryDataRow<string>> Names => OrderStory.All.Keys.Select(name =>
        new TheoryDataRow<string>(name) { Explicit = name != "CDR starts 10 minutes later" });

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, CheckLevel.IsLong ? 100 : 6)];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Every_order_gives_the_same_bills(string name) =>
        CheckAsync(OrderStory.All[name], OrdersMax);

    [Theory(Explicit = true)]
    [MemberData(nameof(Seeds))]
    public Task A_generated_story_gives_its_true_bills(int seed) =>
        CheckAsync(OrderStory.Generate(seed, charges: 2 + (seed % 2)), ordersMax: 6);

    /// <summary>The backend corrects the session object, whose first version must not count.
    /// </summary>
    [Theory]
    [InlineData(false, 0.5)]
    [InlineData(true, 60)]
    public Task A_session_with_a_corrected_start_is_billed_once(bool hasEnded, double start)
    {
        Message first = hasEnded ? Completed("S1", 0, 40, 12.4m) : Active("S1", 0);
        Message cdr = Cdr("C1", start, 100, 12.37m, "S1");
        return CheckAsync(new([first, Completed("S1", start, 100, 12.37m), cdr], [cdr]), OrdersMax);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task A_CDR_with_another_card_than_its_session_is_held(bool isCdrFirst) =>
        OrderWorld.RunAsync(1, async world =>
        {
            Message session = Completed("S1", 0, 60, 10);
            Message cdr = Cdr("C1", 0, 60, 10, "S1") with { Card = 2 };
            await world.BeginAsync();

            await world.SendAsync(isCdrFirst ? [cdr, session] : [session, cdr]);

            CpoSession held = Assert.Single(world.Sessions);
            Assert.Equal((CpoState.Held, HoldCode.OtherCard), (held.State, held.MainCause));
        });

    /// <summary>The clock is 2 hours ahead. The CDR has that clock, or the true time.</summary>
    [Theory]
    [InlineData(130, 180)]
    [InlineData(10, 60)]
    public Task A_session_with_a_moved_clock_and_its_CDR_are_billed_once(int start, int end) =>
        OrderWorld.RunAsync(1, async world =>
        {
            await world.BeginAsync(0);
            await world.AuthorizeAsync();
            await world.SendAsync(Active("S1", 120));
            CpoSession running = Assert.Single(world.Sessions);
            await world.PassUntilAsync(190);

            await world.SendAsync(Cdr("C1", start, end, 10), Completed("S1", 120, 180, 10));
            await world.PassUntilAsync(OrderWorld.AfterCdrWaitMinutes);
            await world.SendAsync();

            Assert.Equal(10_000, Assert.Single(world.Cdrs).EnergyWh);
            Assert.Equal(running.Id, Assert.Single(world.Sessions).Id);
        });

    [Fact]
    public Task A_CDR_leaves_a_session_with_a_moved_clock_when_its_own_arrives() =>
        OrderWorld.RunAsync(1, async world =>
        {
            await world.BeginAsync(0);
            await world.AuthorizeAsync();
            await world.SendAsync(Active("S1", 120));
            await world.PassUntilAsync(190);

            await world.SendAsync(
                Completed("S1", 120, 180, 10), Cdr("C2", 128, 185, 8),
                Completed("S2", 125, 185, 8));
            await world.PassUntilAsync(OrderWorld.AfterCdrWaitMinutes);
            await world.SendAsync();

            Assert.All(world.Sessions, x => Assert.True(x.State == CpoState.Billed, x.Review));
            Assert.Equal([8_000, 10_000], world.Cdrs.Select(each => each.EnergyWh).Order());
        });

    /// <summary>The CDR was billed for the wrong session, which the new object reveals.</summary>
    [Fact]
    public Task An_upgrade_submits_nothing_for_a_closed_session() =>
        OrderWorld.RunAsync(1, async world =>
        {
            await world.BeginAsync();
            await world.SendAsync(Completed("S1", 0, 60, 10), Cdr("C2", 5, 65, 8));
            Cdr billed = Assert.Single(world.Cdrs);

            await world.RestartAsync("UPDATE cpo_objects SET rule = NULL, is_applied = 0");
            await world.SendAsync(Completed("S2", 5, 65, 8));

            Assert.Equal(billed.Session, Assert.Single(world.Cdrs).Session);
            await world.SendAsync(Cdr("C2", 5, 65, 8).Credit());
            Assert.Empty(world.Cdrs);
        });

    [Fact]
    public Task A_pruned_CDR_stays_billed() => OrderWorld.RunAsync(1, async world =>
    {
        await world.BeginAsync();
        await world.SendAsync(OrderStory.All["corrected energy"].Messages);
        Cdr billed = Assert.Single(world.Cdrs);

        await world.RestartAsync(
            "DELETE FROM cpo_objects WHERE id LIKE '%C2'; UPDATE cpo_objects SET is_applied = 0");

        Assert.Equal(billed.Session, Assert.Single(world.Cdrs).Session);
    });

    [Fact]
    public Task A_meter_update_reads_no_other_object() => OrderWorld.RunAsync(1, async world =>
    {
        await world.BeginAsync();
        await world.SendAsync(Cdr("C1", 0, 60, 10), Active("S2", 61));
        await world.RestartAsync("UPDATE cpo_objects SET json = x'7b7d' WHERE is_cdr");

        await world.SendAsync(Active("S2", 61) with { End = 70, Kwh = 2 });

        Assert.Contains(world.Sessions, each => each.Last.EnergyWh == 2_000);
    });

    private static Task CheckAsync(OrderStory story, int ordersMax) =>
        OrderWorld.RunAsync(story.ListOrders(ordersMax).Count, async world =>
        {
            foreach (Message[] order in story.ListOrders(ordersMax))
            {
                await world.BeginAsync();
                await world.SendAsync(order);
                story.Check(order, [.. ListResults(world, story.Held)]);
            }

            // A crash can make the node apply any object again.
            List<Cdr> billed = world.Cdrs;
            await world.RestartAsync("UPDATE cpo_objects SET is_applied = 0");
            Assert.Equal(billed.Select(x => x.Session), world.Cdrs.Select(x => x.Session));
            Assert.Empty(world.Problems);
        });

    /// <summary>Describes the sessions, and anything else that should not be there.</summary>
    private static IEnumerable<string> ListResults(OrderWorld world, int held)
    {
        (List<CpoSession> sessions, List<Cdr> cdrs) = (world.Sessions, world.Cdrs);
        foreach (CpoSession each in sessions)
        {
            bool isExpected = each is { State: CpoState.Billed, NeedsReview: false }
                ? cdrs.RemoveAll(cdr => cdr.Session == each.Cdr && cdr.DriverTotal == each.Cost) > 0
                : each.State == CpoState.Held && held-- > 0;
            Assert.InRange(each.Attempt, 1, AttemptsMax);
            yield return world.Describe(each) + (isExpected ? "" : $" {each.State} {each.Review}");
        }

        foreach (string other in world.Problems.Select(each => $"{each.Key}: {each.Text}")
            .Concat(cdrs.Select(each => $"a further CDR of {each.EnergyWh} Wh"))
            .Concat(held > 0 ? ["a hold is missing"] : []))
        {
            yield return other;
        }
    }
}
