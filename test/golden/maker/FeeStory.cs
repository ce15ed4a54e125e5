using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>Leaves a no-show fee in each state, and reservations whose fee is undecided.</summary>
internal sealed class FeeStory(CompanyNetwork network) : IDisposable
{
    /// <summary>2.00 for a kWh and 3.00 for a no-show, each with 10% of tax on top.</summary>
    private static readonly OcpiTariff s_tariff = new(
        Currency.Brl,
        TaxIncluded.No,
        [
            new OcpiElement(
                [new OcpiPrice(PriceDimension.Flat, 3_000_000, 100_000, 1)],
                new PriceRestrictions { Reservation = ReservationKind.ReservationExpires }),
            new OcpiElement([new OcpiPrice(PriceDimension.Energy, 2_000_000, 100_000, 1)]),
        ],
        null,
        null,
        LocalClock.Version);

    /// <summary>Its station is connected only on the day of the first reservation.</summary>
    private static readonly EvseId s_offlineEvse = Evse(A, 3);

    private readonly Dictionary<string, LegId> _legs = [];
    private JsonObject _lateCdr = null!;
    private MqttDevice _car = null!;
    private string _secret = "";

    /// <summary>The secret of the delayed car, its reported arrival and its new end.</summary>
    public JsonObject? Delay { get; private set; }

    private RunningNode Cpo => network.Cpo;

    private RunningNode Emsp => network.Emsp;

    private SimulatedCpo Backend => network.CpoBackend.Cpo;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>Returns an amount in the form of the control API.</summary>
    public static object Amount(long cents) => new { amount = cents, currency = "BRL" };

    /// <summary>Adds the driver, and gives the station and the backend a no-show fee.</summary>
    public async Task SetUpAsync()
    {
        _secret = await Emsp.EnrolAsync("car", "caio");
        _car = new(B, "car/caio", _secret);
        await Cpo.ApplyAsync(new PutOcpiTariff(TariffOf(A), s_tariff));
        JsonObject tariff = Backend.Tariffs.All().Single().DeepClone().AsObject();
        tariff["elements"] = JsonNode.Parse("""
            [{"price_components": [{"type": "FLAT", "price": 3, "vat": 10, "step_size": 1}],
              "restrictions": {"reservation": "RESERVATION_EXPIRES"}},
             {"price_components": [{"type": "ENERGY", "price": 2, "vat": 10, "step_size": 1}]}]
            """);
        await Backend.PutTariffAsync(tariff);
        await Cpo.ControlAsync(
            "ocpi/connections/backend/settings",
            new { settings = (object[])[new { name = "keeps", value = "promised" }] });
    }

    public async Task BeginFirstMonthAsync()
    {
        await CancelLateAsync("settled", Evse(A));
        await CancelLateAsync("lowered", Evse(A, 2));
        await ReserveAsync("outage", Evse(A), Now.AddDays(1));
    }

    /// <summary>Also reserves a window that ends just before the nodes start again.</summary>
    public async Task BeginSecondMonthAsync(DateTimeOffset nextStart)
    {
        // The nodes were stopped during its window, so the CPO credits it by itself.
        await FindAsync("outage", "CREDITED");
        await Cpo.ControlAsync(
            "adjustments", new { charge = $"{_legs["lowered"]}", owed = Amount(110) });
        await UseUnreportedAsync("disproved", "LOC1");

        await network.PublishAsync(s_offlineEvse);
        (OcppCharger charger, _) =
            await network.AddChargerAsync("CP-2", OcppCharger.Version16, s_offlineEvse);
        await charger.ReportAsync(1, "Available", default);
        await ReserveAsync("undecided", s_offlineEvse, nextStart.AddHours(-1));

        // The eMSP passes the adjustment on to the driver's bill in the background.
        using SqliteConnection bills =
            SqliteFiles.Connect(network["br-bbb/drivers.db"], SqliteOpenMode.ReadWrite);
        await Eventually.UntilAsync(() => bills.Number("SELECT count(*) FROM bill_credits") == 1);
    }

    /// <summary>Returns the ID of each leg by its name.</summary>
    public async Task<JsonObject> FinishAsync()
    {
        await CancelLateAsync("open", Evse(A));
        await CancelLateAsync("disputed", Evse(A, 2));
        await Emsp.ApplyAsync(
            new DisputeCdr(_legs["disputed"], DisputeReason.CableLocked, Nothing, Brl(0)));
        await FindAsync("disputed", "DISPUTED");
        await CancelLateAsync("partly-credited", Evse(A));
        await Cpo.ApplyAsync(new CreditCdr(_legs["partly-credited"], Brl(220)));
        await Emsp.FindAsync("session-history?fees=true", "items", each =>
            each["amount"].Number("amount") == 220);

        await SendLateCdrAsync();
        await ReserveAsync("station-tomorrow", Evse(A), Now.AddDays(1));
        await ReserveAsync("backend-tomorrow", BackendEvse("LOC1"), Now.AddHours(26));
        await ReportDelayAsync("delayed", Evse(A, 2), Now.AddHours(28));
        return new JsonObject(
            _legs.Select(each => KeyValuePair.Create(each.Key, (JsonNode?)$"{each.Value}")));
    }

    public void Dispose() => _car?.Dispose();

    /// <summary>A driver of the eMSP charges at the backend, which reports it next month.
    /// </summary>
    private async Task UseUnreportedAsync(string name, string location)
    {
        DateTimeOffset start = Now.AddMinutes(-1);
        await CancelLateAsync(name, BackendEvse(location));
        network.CpoBackend.Quirks |= Quirks.CdrWithoutSession;
        SimulatedSession session =
            await Backend.StartOfflineAsync(BillingStory.Card, location, $"{location}-1", start);
        await session.ChargeAsync(4, TimeSpan.FromMinutes(20));
        _lateCdr = await session.StopAsync(sendCdr: false);
    }

    private async Task SendLateCdrAsync()
    {
        OcpiReply reply = await Backend.SendCdrAsync(_lateCdr);
        Invariant.Require(reply.IsSuccess, $"{reply}");
        await Emsp.FindAsync(
            "session-history", "items",
            each => each.Number("energyWh") == 4_000 && each.Text("state") == "ACCEPTED");
        using SqliteConnection db =
            SqliteFiles.Connect(network["br-aaa/node.db"], SqliteOpenMode.ReadWrite);
        await Eventually.UntilAsync(() => db.Number("SELECT count(*) FROM cpo_fees") == 1);
    }

    /// <summary>Reserves, reports a delay of 25 minutes, and extends the window.</summary>
    private async Task ReportDelayAsync(string name, EvseId evse, DateTimeOffset time)
    {
        await ReserveAsync(name, evse, time);
        string leg = $"{_legs[name]}";
        string arrival = $"{ToMinute(time).Plus(TimeSpan.FromMinutes(25))}";
        string until = $"{ToMinute(time).Plus(TimeSpan.FromHours(1))}";
        await _car.RequestAsync("late", new { legs = (string[])[leg], arrival });
        await _car.RequestAsync("extend", new { leg, until, energyWh = 20_000 });
        Delay = new() { ["secret"] = _secret, ["arrival"] = arrival, ["until"] = until };
    }

    /// <summary>Cancels within the lead time, which costs the fee at once.</summary>
    private async Task CancelLateAsync(string name, EvseId evse)
    {
        await ReserveAsync(name, evse, Now.AddMinutes(10));
        await Emsp.ApplyAsync(new CancelTrip(_legs[name].Trip));
        await FindAsync(name, "ACCEPTED");
    }

    private async Task ReserveAsync(string name, EvseId evse, DateTimeOffset time)
    {
        Timestamp from = ToMinute(time);
        object leg = new
        {
            evse = $"{evse}",
            window = new { from = $"{from}", until = $"{from.Plus(TimeSpan.FromMinutes(30))}" },
            energyWh = 20_000,
        };

        // After a restart, the CPO rejects a leg until it knows the status of its EVSE.
        JsonNode reply = await Eventually.UntilAsync(
            RequestAsync, each => each["body"].Text("state") == "CONFIRMED", $"a trip for {name}");
        _legs[name] = LegId.Parse($"{reply["body"]!["trip"]}/1");
        Console.WriteLine($"{name}: {_legs[name]}");

        async Task<JsonNode> RequestAsync()
        {
            await Pacing.HoldAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            await (_car.IsConnected ? Task.CompletedTask : _car.ConnectAsync(Emsp));
            return await _car.SendAsync("reserve", new { legs = (object[])[leg] });
        }
    }

    private Task<JsonNode> FindAsync(string name, string state) => Emsp.FindAsync(
        "session-history?fees=true", "items",
        each => each.Text("id") == $"{_legs[name]}" && each.Text("state") == state);

    private static Timestamp ToMinute(DateTimeOffset time) =>
        new(time.ToUnixTimeSeconds() / 60 * 60_000);

    private static EvseId BackendEvse(string location) =>
        EvseId.Parse($"{A}/{location.ToLowerInvariant()}-1");
}
