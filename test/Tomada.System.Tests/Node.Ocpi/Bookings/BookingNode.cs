using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Bookings;

/// <summary>
/// The bookings module of br-aaa with a fake clock and the real rules. The test acts for the CPO
/// br-bbb, whose backend has the EVSEs 1 to 3 of 60 kW at one location.
/// </summary>
internal sealed class BookingNode : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-bookings-");
    private readonly HistoryIndex _history;
    private CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;
    private int _commands;

    private BookingNode(Rules rules)
    {
        Ledger = new LocalLedger(Home, rules, Clock, Cpo);
        _history = HistoryIndex.Open(_folder.FullName);
    }

    public static CompanyId Home { get; } = CompanyId.Parse("br-aaa");

    public static CompanyId Cpo { get; } = CompanyId.Parse("br-bbb");

    /// <summary>The start of each test. It is on the grid.</summary>
    public static DateTimeOffset Noon { get; } = new(2027, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public FakeTimeProvider Clock { get; } = new(Noon);

    public LocalLedger Ledger { get; }

    public HistoryIndex History => _history;

    public OcpiContext Context { get; private set; } = null!;

    public BookingsModule Module { get; private set; } = null!;

    public OcpiPartner Partner => Context.Partners.All[0];

    /// <summary>The legs that hold time at an EVSE.</summary>
    public IEnumerable<Booking> Calendar => Ledger.State.Calendar.Values.SelectMany(each => each);

    public static async Task<BookingNode> StartAsync(Rules? rules = null)
    {
        BookingNode node = new(rules ?? Rules.Default);
        node.Ledger.Offer(EvseOf(9), new PublicKey(Digest.Of([9])), node.InDays(10));
        for (int number = 1; number <= 3; number++)
        {
            node.Submit(node.Ledger.State.Evses[EvseOf(9)].Published with
            {
                Evse = EvseOf(number),
                StationKey = null,
            });
            node.Submit(
                new SetEvseAvailability(EvseOf(number), Availability.Available, node.InDays(10)));
        }

        node.Submit(new WithdrawEvse(EvseOf(9)));
        node.Open();
        OcpiParty party = OcpiParty.Of(Home);
        await node.Context.Partners.AddAsync(
            new OcpiConnection("backend", OcpiParty.Parse("BR-TOM"), [party])
            {
                State = ConnectionState.Registered,
                Version = OcpiVersion.V230,
                Roles = [new BackendRole(party, OcpiRole.Emsp)],
            });
        await node.SetAsync(OcpiSettings.Trips, "true");
        return node;
    }

    public static EvseId EvseOf(int number) => new(Cpo, $"dc-{number}");

    public static string TimeOf(double minutes) => OcpiJson.Time(Noon.AddMinutes(minutes));

    /// <summary>Creates a booking request for a period in minutes after noon.</summary>
    public static JsonObject Request(string id, int evse, double from, double until) => new()
    {
        ["country_code"] = "BR",
        ["party_id"] = "AAA",
        ["request_id"] = id,
        ["location_id"] = "BRBBB-site",
        ["booking_location_id"] = $"BRBBB-dc-{evse}",
        ["authorization_reference"] = $"ref-{id}",
        ["tokens"] = new JsonArray(Token("04AABBCC", "BR-AAA-C1")),
        ["period"] = new JsonObject
        {
            ["start_date_time"] = TimeOf(from),
            ["end_date_time"] = TimeOf(until),
        },
    };

    public static JsonObject Token(string uid, string contract) => new()
    {
        ["country_code"] = "BR",
        ["party_id"] = "AAA",
        ["uid"] = uid,
        ["type"] = "RFID",
        ["contract_id"] = contract,
    };

    public Task SetAsync(OcpiSetting setting, string value) => Context.Partners.UpdateAsync(
        Partner, each => each with { Settings = each.Settings.SetItem(setting.Name, value) });

    /// <summary>Submits a transaction of the CPO.</summary>
    public void Submit(Body body) => Assert.Null(Ledger.Submit(Cpo, body).Why);

    /// <summary>Stops the module as a crash would, lets things happen, and starts it.</summary>
    public async Task RestartAsync(Action? meanwhile = null)
    {
        await CloseAsync();
        meanwhile?.Invoke();
        Clock.Advance(TimeSpan.FromSeconds(1));
        Open();
    }

    /// <summary>Calls a route, such as "bookings/booking_locations?limit=1".</summary>
    public async Task<OcpiReply> CallAsync(string url, JsonObject? body = null)
    {
        string[] parts = url.Split('?');
        string[] path = parts[0].Split('/');
        (OcpiRoute route, OcpiHandler handler) = Context.Routes
            .Match(Partner.Connection, path[0], OcpiSide.Sender, path[1..])
            .First(each => each.Route.Method == (body is null ? HttpMethod.Get : HttpMethod.Post));
        try
        {
            return await handler(
                RequestOf(body) with
                {
                    Path = OcpiRoutes.ValuesOf(route, path[1..]),
                    Query = new QueryCollection(
                        QueryHelpers.ParseQuery(parts.ElementAtOrDefault(1))),
                },
                OcpiWorld.Stop).WaitAsync(Eventually.Timeout, OcpiWorld.Stop);
        }
        catch (OcpiFieldException invalid)
        {
            return OcpiReply.Error(OcpiStatus.InvalidParameters, invalid.Message);
        }
    }

    /// <summary>Posts a booking request that needs no response from the CPO.</summary>
    public async Task<JsonNode> PostAsync(JsonObject request)
    {
        OcpiReply reply = await CallAsync("bookings", request);
        Assert.Null(reply.Message);
        return reply.Data!;
    }

    /// <summary>Posts a booking request, and lets the CPO accept it.</summary>
    public async Task<(JsonNode Booking, LegId Leg)> BookAsync(JsonObject request)
    {
        Task<JsonNode> booking = PostAsync(request);
        LegId leg = await AnswerAsync();
        return (await booking, leg);
    }

    /// <summary>Waits for a held trip, and returns its first leg.</summary>
    public async Task<LegId> WaitForHoldAsync() => new(
        (await Ledger.WaitForAsync(
                state => state.Trips.Values.FirstOrDefault(each => each.State == TripState.Held))
            .WaitAsync(Eventually.Timeout, OcpiWorld.Stop)).Id,
        1);

    /// <summary>Lets the CPO accept or reject the first leg of the next held trip.</summary>
    public async Task<LegId> AnswerAsync(RefusalReason? refusal = null)
    {
        LegId leg = await WaitForHoldAsync();
        Submit(new AnswerLeg(leg, refusal));
        return leg;
    }

    /// <summary>Waits until the first booking meets a condition.</summary>
    public async Task<JsonNode> WaitAsync(Func<JsonNode, bool> condition)
    {
        JsonNode? booking = null;
        await Eventually.UntilAsync(async () =>
            (booking = (await CallAsync("bookings")).Data!.AsArray().FirstOrDefault()) is not null
            && condition(booking));
        return booking!;
    }

    public Task<JsonNode> WaitAsync(string status) =>
        WaitAsync(booking => (string?)booking["reservation_status"] == status);

    /// <summary>Sends RESERVE_NOW, and returns its result.</summary>
    public async Task<string> ReserveAsync(string id, int evse, double expiry) =>
        await ResultOfAsync(await Module.Commands.ReserveAsync(
            RequestOf(new JsonObject
            {
                ["response_url"] = $"http://127.0.0.1/{++_commands}",
                ["token"] = Token("04AABBCC", "BR-AAA-C1"),
                ["expiry_date"] = TimeOf(expiry),
                ["reservation_id"] = id,
                ["location_id"] = "BRBBB-site",
                ["evse_uid"] = $"BRBBB-dc-{evse}",
            }),
            OcpiWorld.Stop));

    public async Task<string> CancelAsync(string id) =>
        await ResultOfAsync(await Module.Commands.CancelAsync(
            RequestOf(new JsonObject
            {
                ["response_url"] = $"http://127.0.0.1/{++_commands}",
                ["reservation_id"] = id,
            }),
            OcpiWorld.Stop));

    public Leg LegOf(LegId id) => Ledger.State.Trips[id.Trip].Legs[id.Number - 1];

    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        _history.Dispose();
        Ledger.Dispose();
        _folder.Delete(recursive: true);
    }

    private async Task<string> ResultOfAsync(CommandReply reply) => reply.Run is { } run
        ? (await run(_stop.Token).WaitAsync(Eventually.Timeout, OcpiWorld.Stop)).Result
        : reply.Response;

    private OcpiRequest RequestOf(JsonObject? body) => new(Partner, OcpiParty.Of(Home))
    {
        Body = body is null ? null : OcpiJson.Parse(OcpiJson.ToBytes(body))!.AsObject(),
    };

    private Timestamp InDays(int days) => Ledger.Now().Plus(TimeSpan.FromDays(days));

    private void Open()
    {
        Context = TestContexts.Create(
            OcpiDatabase.Open(_folder.FullName, OcpiModules.Tables), Ledger.Desk);
        Module = new BookingsModule(
            Context, new SessionsConfig(), new TripService(Ledger.Desk, () => [], null!), null!,
            () => new HistoryView(Ledger.State, _history));
        _stop = new CancellationTokenSource();
        _running = Module.RunAsync(_stop.Token);
    }

    private async Task CloseAsync()
    {
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running);
        _stop.Dispose();
        Context.Dispose();
    }
}
