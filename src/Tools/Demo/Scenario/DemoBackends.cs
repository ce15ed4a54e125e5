using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Runs two simulated OCPI backends in the demo's process. One operates all EVSEs of company C,
/// and the other issues a card of company A.
/// </summary>
internal sealed class DemoBackends(DemoWorld world, SimulatedBackend cpo, SimulatedBackend emsp)
    : IAsyncDisposable
{
    private const int EnergyWh = 3_215;
    private const int DcVolts = 500;
    private const int AcVolts = 230;

    public SimulatedCpo Cpo => cpo.Cpo;

    public static async Task<DemoBackends> StartAsync(DemoWorld world)
    {
        SimulatedBackend cpo = await SimulatedBackend.StartAsync(
            BackendConnection.OptionsOf(world.C, BackendRoles.Cpo) with { Locations = 0 });
        SimulatedBackend emsp = await SimulatedBackend.StartAsync(
            BackendConnection.OptionsOf(world.A, BackendRoles.Emsp) with { Cards = 1 });
        return new DemoBackends(world, cpo, emsp);
    }

    /// <summary>Checks that a backend's CDR has exactly the ledger's energy and total.</summary>
    public static Criterion Compare(
        string id, JsonObject cdr, long energyWh, Money total, string story)
    {
        decimal cents = cdr.TotalCost() * 100 ?? 0;
        bool isEqual = cents == total.Amount && cdr.Text("currency") == total.Currency.Code
            && cdr.Number("total_energy") * 1_000 == energyWh;
        return new Criterion(id, (double)cents, total.Amount, "cents", isEqual, story);
    }

    public async Task ConnectAsync(CancellationToken stop)
    {
        foreach (ChargingSite site in world.Data.SitesOf(world.C.Id))
        {
            await Cpo.PutLocationAsync(WriteLocation(site));
        }

        await Task.WhenAll(
            BackendConnection.AddAsync(world.C, cpo, stop, new OcpiSettingValue("keeps", "locked")),
            BackendConnection.AddAsync(world.A, emsp, stop));
    }

    /// <summary>Waits until the EVSEs of one backend are available at the other.</summary>
    public async Task ProveLocationsAsync(CancellationToken stop)
    {
        int expected = world.Data.SitesOf(world.C.Id).Sum(site => site.Evses.Length);
        int available = await world.UntilAsync(
            $"the charge points of {world.C.Name} to reach the backend of {world.A.Name}",
            () => Task.FromResult(emsp.Emsp.Locations.All()
                .Where(location => location["operator"].Text("name") == world.C.Name)
                .SelectMany(location => location.Items("evses"))
                .Count(evse => evse.Text("status") == "AVAILABLE")),
            count => count >= expected,
            stop);
        world.Prove(Criterion.Exactly(
            "ocpi-locations", available, expected, "EVSEs",
            $"{world.C.Name} and {world.A.Name} each connect a backend by OCPI. The first "
            + $"publishes {expected} more charge points, and the second receives them."));
    }

    /// <summary>Charges with the card of one backend at an EVSE of the other.</summary>
    public async Task RoamAsync(CancellationToken stop)
    {
        PlannerEvse evse = (await world.UnusedEvsesAsync(world.C, stop))[0];
        JsonObject sent = await ChargeAsync(evse, stop);
        Cdr? cdr = await world.UntilAsync(
            "the session at the backend to be billed",
            async () => (await world.A.Control.CdrsAsync(null, stop)).Items
                .FirstOrDefault(each => each.Evse == evse.Id),
            found => found?.State == CdrState.Accepted,
            stop);
        world.Prove(Compare(
            "ocpi-card-cdr-at-cpo", sent, cdr!.EnergyWh, cdr.Total,
            $"Elisa taps a card from the backend of {world.A.Name} at {world.C.Name}, and "
            + $"charges {CarText.Energy(EnergyWh)}. The ledger bills {cdr.Total}, as does the "
            + $"backend of {world.C.Name}."));

        IReadOnlyList<JsonObject> received = await world.UntilAsync(
            $"the CDR to reach the backend of {world.A.Name}",
            () => Task.FromResult(emsp.Emsp.Cdrs.All()),
            all => all.Count > 0,
            stop);
        Criterion returned = Compare(
            "ocpi-card-cdr-at-emsp", received[0], cdr.EnergyWh, cdr.Total,
            $"The backend of {world.A.Name} receives one CDR for her card, also of {cdr.Total}.");
        bool isHers = received is [var only]
            && only["cdr_token"].Text("uid") == emsp.Emsp.CardUid(1);
        world.Prove(returned with { Passed = returned.Passed && isHers });
        await ProveNoFaultsAsync(stop);
    }

    public async ValueTask DisposeAsync()
    {
        await cpo.DisposeAsync();
        await emsp.DisposeAsync();
    }

    private static int PowerOf(PlannerEvse evse) => evse.Connectors.Max(each => each.PowerMaxW);

    private static string Degrees(int microdegrees) =>
        (microdegrees / 1_000_000m).ToString("F6", CultureInfo.InvariantCulture);

    private static JsonObject WriteEvse(JsonNode sample, PlannerEvse evse)
    {
        JsonObject json = sample.DeepClone().AsObject();
        json["uid"] = evse.Id.Name;
        json["physical_reference"] = DemoData.NumberOf(evse);
        json.Remove("evse_id");
        JsonNode connector = json["connectors"]![0]!;
        connector["max_electric_power"] = PowerOf(evse);
        connector["max_amperage"] = PowerOf(evse) / DcVolts;
        if (evse.Connectors[0].PowerType != PowerType.Dc)
        {
            connector["standard"] = "IEC_62196_T2";
            connector["power_type"] = "AC_3_PHASE";
            connector["max_voltage"] = AcVolts;
            connector["max_amperage"] = (PowerOf(evse) / 3 / AcVolts) + 1;
        }

        return json;
    }

    /// <summary>
    /// Keeps the simulator's tariff, which prices only energy. A backend measures wall time, so on
    /// a fast ledger clock a price per hour would give another total.
    /// </summary>
    private JsonObject WriteLocation(ChargingSite site)
    {
        PutLocation published = world.Data.LocationOf(site);
        JsonObject json = Cpo.CreateLocation(1);
        JsonNode sample = json["evses"]![0]!;
        json["id"] = site.Id.Name;
        json["name"] = published.Name;
        json["address"] = published.Address;
        json["city"] = published.City;
        json["time_zone"] = published.TimeZone;
        json.Remove("postal_code");
        json["coordinates"] = new JsonObject
        {
            ["latitude"] = Degrees(site.At.LatitudeMicrodegrees),
            ["longitude"] = Degrees(site.At.LongitudeMicrodegrees),
        };
        json["evses"] = new JsonArray([.. site.Evses.Select(each => WriteEvse(sample, each))]);
        return json;
    }

    private async Task<JsonObject> ChargeAsync(PlannerEvse evse, CancellationToken stop)
    {
        TapResult tap = await Cpo.TapAsync(
            emsp.Emsp.CardUid(1), world.Data.SiteOf(evse.Id).Id.Name, evse.Id.Name).WaitAsync(stop);
        SimulatedSession session = tap.Session ?? throw DemoWorld.Failure(
            $"The card of {world.A.Name} was rejected at {evse.Id} with {tap.Allowed}.");
        await Task.Delay(
            TimeSpan.FromHours((double)EnergyWh / PowerOf(evse)) / DemoCharge.ClockFactor, stop);
        await session.ChargeAsync(EnergyWh / 1_000m).WaitAsync(stop);
        return await session.StopAsync().WaitAsync(stop);
    }

    private async Task ProveNoFaultsAsync(CancellationToken stop)
    {
        List<string> faults = [.. cpo.Violations, .. emsp.Violations];
        foreach (DemoCompany company in (DemoCompany[])[world.A, world.C])
        {
            faults.AddRange((await company.Control.OcpiProblemsAsync(null, null, 0, stop))
                .Select(each => $"{each.Kind} {each.Key}: {each.Text}"));
        }

        world.Prove(Criterion.Exactly(
            "ocpi-no-faults", faults.Count, 0, "faults",
            "Both backends received only valid OCPI, and the nodes list no problem for "
            + "staff."));
        faults.ForEach(world.Display.Notice);
    }
}
