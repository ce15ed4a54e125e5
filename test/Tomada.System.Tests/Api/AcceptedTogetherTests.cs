using System.Text.Json;
using Tomada.Api.Tests.Contract;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>Trips whose legs were accepted by one transaction are told like any other.</summary>
public sealed class AcceptedTogetherTests
{
    [Fact]
    public async Task Each_accepted_leg_names_the_transaction_and_is_counted_once()
    {
        await using OneCompany company = new();
        await company.InitializeAsync();
        ProposeTrip[] wishes =
            [.. Enumerable.Range(1, 3).Select(i => company.Trip(company.OnGrid(24 * i)))];
        TripId two = await AskAsync(
            company, wishes[0] with { Legs = [.. wishes[0].Legs, .. wishes[1].Legs] });
        TripId canceled = await AskAsync(company, wishes[2]);
        await company.ApplyAsync(new CancelTrip(canceled));

        TransactionResult accepted = await company.ApplyAsync(
            new AcceptLegs([new(two, 1), new(canceled, 1), new(two, 2)]));

        Assert.Equal([$"{accepted.Id}", $"{accepted.Id}"], await AnswersAsync(company, two));
        Assert.Empty(await AnswersAsync(company, canceled));
        HistoryView history = new(company.Desk.State, company.Store.History);
        Assert.Equal(accepted.Index, history.Steps(history.State.Trips[two]).ConfirmedAt);
        // With the one of the company's first trip.
        Assert.Equal(
            new AnswerCounts(3, 1),
            company.Store.History.Read(each => HistoryRows.ReadAnswers(each, company.Desk.Self)));
        SchemaCheck check = new(await company.Client.ReadAsync("/openapi/v1.json"));
        JsonElement listed = await company.Client.ReadAsync("/v1/transactions?kind=AcceptLegs");
        Assert.Single(listed.GetProperty("items").EnumerateArray());
        Assert.Null(check.FaultOf("/v1/transactions", listed));
    }

    [Fact]
    public async Task A_leg_lists_what_extended_broke_or_canceled_it()
    {
        await using OneCompany company = new();
        await company.InitializeAsync();
        ProposeTrip[] wishes =
            [.. Enumerable.Range(1, 3).Select(i => company.Trip(company.OnGrid(24 * i)))];
        TripId two = await AskAsync(
            company, wishes[0] with { Legs = [.. wishes[0].Legs, .. wishes[1].Legs] });
        TripId held = await AskAsync(company, wishes[2]);
        await company.ApplyAsync(new AcceptLegs([new(two, 1), new(two, 2)]));
        LegRequest first = wishes[0].Legs[0];

        List<string> ids = [];
        foreach (Body change in (Body[])
        [
            new CancelTrip(held),
            new ExtendLeg(new(two, 1), first.Window.Until, first.EnergyWh + 1_000, first.PriceCap),
            new BreakLeg(
                new(new(two, 1), first.Evse, BreakReason.Faulted, company.Desk.State.Time), null),
            new CancelTrip(two),
        ])
        {
            ids.Add($"{(await company.ApplyAsync(change)).Id}");
        }

        Assert.Equal(ids[..1], await AnswersAsync(company, held, "changes"));
        Assert.Equal(ids[1..], await AnswersAsync(company, two, "changes"));
    }

    [Fact]
    public async Task Steps_are_the_same_and_in_order_whichever_blocks_were_only_read_again()
    {
        await using OneCompany company = new();
        await company.InitializeAsync();
        await company.Store.History.ReachAsync(
            company.Desk.State.Height, TestContext.Current.CancellationToken);
        HistoryView live = new(company.Desk.State, company.Store.History);
        Trip trip = live.Trip(company.Driven)!.Trip;
        TripStep[] steps = [.. live.Steps(trip).All];
        Assert.InRange(steps.Length, 3, int.MaxValue);

        string directory = Directory.CreateTempSubdirectory().FullName;
        using (HistoryIndex mixed = HistoryIndex.Open(directory))
        {
            // Every other step as of a block that was executed.
            long[] executed = [.. steps.Where((_, i) => i % 2 == 0).Select(each => each.Index)];
            for (long height = live.State.Height; height >= 1; height--)
            {
                BlockView read = BlockView.Of(company.Store.Chain.ReadBlock(height)!);
                bool isExecuted = read.Entries.Any(each => executed.Contains(each.Index));
                mixed.Fill([read with { After = isExecuted ? live.State : null }]);
            }

            Assert.Equal(steps, new HistoryView(live.State, mixed).Steps(trip).All);
            Assert.All((string[])["steps", "timed_steps"], table => Assert.NotEmpty(mixed.Read(
                each => each.Select($"SELECT leg FROM {table}", row => row.GetInt32(0)))));
        }

        Directory.Delete(directory, recursive: true);
    }

    private static async Task<TripId> AskAsync(OneCompany company, ProposeTrip trip) =>
        new((await company.ApplyAsync(trip)).Id.Digest);

    private static async Task<string[]> AnswersAsync(
        OneCompany company, TripId trip, string field = "transactions")
    {
        JsonElement page = await company.Client.ReadAsync($"/v1/trips/{trip}");
        return
        [
            .. page.GetProperty("legs").EnumerateArray()
                .SelectMany(leg => leg.GetProperty(field).EnumerateArray())
                .Select(each => each.ToString()),
        ];
    }
}
