using System.Net;
using System.Text.Json;
using Tomada.Api.Tests.Contract;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>Everybody can see who is next, and how a company keeps its word.</summary>
[Collection(nameof(SharedCompany))]
public sealed class WaitingListTests(OneCompany shared)
{
    [Fact]
    public async Task The_list_is_in_the_order_in_which_the_rules_serve_it()
    {
        await using OneCompany company = new();
        await company.InitializeAsync();
        Timestamp start = company.OnGrid(24);
        ProposeTrip wish = company.Trip(start);
        ProposeTrip later = company.Trip(start.Plus(TimeSpan.FromHours(1)));
        TripId holder = await ConfirmAsync(company, wish);
        await ConfirmAsync(company, later);
        wish = wish with { Wait = new WaitRequest(start, []) };
        TripId flexible = await AskAsync(company, wish with { Priority = PriorityClass.Flexible });
        TripId first = await AskAsync(company, wish with { Wait = new(start, [later.Legs]) });
        TripId second = await AskAsync(company, wish);
        TripId urgent = await AskAsync(company, wish with { Priority = PriorityClass.Emergency });
        Timestamp awake = company.OnGrid(12);
        await company.ApplyAsync(new SnoozeTrip(second, awake));

        List<JsonElement> all = await company.Client.WalkAsync("/v1/waiting?limit=3");
        Assert.Equal(
            [
                $"1 {urgent} EMERGENCY 0", $"2 {first} NORMAL 1", $"3 {second} NORMAL 0",
                $"4 {flexible} FLEXIBLE 0",
            ],
            all.Select(each => Words(each, "place", "trip", "class", "otherChoices")));
        Assert.Equal(
            $"br-abc {company.Desk.State.Trips[second].ProposedAt} {start} {awake}",
            Words(all[2], "home", "since", "until", "snoozedUntil"));
        Assert.Equal(
            "br-abc/salvador-1 br-abc/salvador 20000",
            Words(all[0].GetProperty("legs")[0], "evse", "location", "energyWh"));
        Assert.Equal(
            4, (await company.Client.WalkAsync($"/v1/waiting?evse={OneCompany.Evse}")).Count);
        Assert.Empty(await company.Client.WalkAsync("/v1/waiting?evse=br-abc/other"));
        JsonElement page = await company.Client.ReadAsync("/v1/waiting?limit=2");
        SchemaCheck check = new(await company.Client.ReadAsync("/openapi/v1.json"));
        Assert.Null(check.FaultOf("/v1/waiting", page));

        // The first is served between two pages, and the reader misses nobody.
        await company.ApplyAsync(new CancelTrip(holder));
        Assert.Equal(TripState.Held, company.Desk.State.Trips[urgent].State);
        Assert.Equal(
            [$"2 {second}", $"3 {flexible}"],
            (await company.Client.WalkAsync("/v1/waiting", page.GetProperty("next").GetString()))
                .Select(each => Words(each, "place", "trip")));
        await AssertConductAsync(company, urgent);
    }

    [Theory]
    [InlineData("evse=nonsense")]
    [InlineData("limit=101")]
    [InlineData("before=dDI5MTA")]
    public async Task What_is_no_evse_limit_or_cursor_of_this_list_is_refused(string query) =>
        Assert.Equal(
            HttpStatusCode.BadRequest,
            (await shared.Client.GetAsync($"/v1/waiting?{query}")).Status);

    private static async Task AssertConductAsync(OneCompany company, TripId held)
    {
        await company.ApplyAsync(new AnswerLeg(new LegId(held, 1), null));
        await company.ApplyAsync(new BreakLeg(
            new LegBreak(
                new LegId(held, 1), OneCompany.Evse, BreakReason.Faulted, company.Desk.State.Time),
            null));
        JsonElement conduct =
            (await company.Client.ReadAsync("/v1/companies/br-abc")).GetProperty("conduct");
        Assert.Equal(
            "accepted 4 refused 1 silent 0 served 1 broken 1 trips 4 used 1 unused 0 emergencies 1"
                + " failedDisputes 0",
            string.Join(' ', conduct.EnumerateObject().Select(x => $"{x.Name} {x.Value}")));
    }

    private static async Task<TripId> AskAsync(OneCompany company, ProposeTrip trip) =>
        new((await company.ApplyAsync(trip)).Id.Digest);

    private static async Task<TripId> ConfirmAsync(OneCompany company, ProposeTrip trip)
    {
        TripId id = await AskAsync(company, trip);
        await company.ApplyAsync(new AnswerLeg(new LegId(id, 1), null));
        return id;
    }

    private static string Words(JsonElement item, params string[] names) =>
        string.Join(' ', names.Select(name => item.GetProperty(name).ToString()));
}
