using System.Net;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>Sets up one OCPP charging station at a node's built-in gateway.</summary>
internal static class OcppSite
{
    /// <summary>Returns loopback addresses with reserved ports.</summary>
    public static string[] FreeAddresses(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => Ports.ReserveAddress().ToString())];

    /// <summary>Sets one section of a company's <c>tomada.json</c>.</summary>
    public static void Configure(Company company, string section, JsonNode value)
    {
        JsonNode root = JsonNode.Parse(File.ReadAllText(company.Configuration))!;
        root[section] = value;
        File.WriteAllText(company.Configuration, root.ToJsonString());
    }

    /// <summary>Publishes an EVSE and adds its charging station.</summary>
    public static async Task<CardReader> AddAsync(Company cpo, CancellationToken stop)
    {
        Site site = OutsideNetwork.SiteOf(2);
        await cpo.PublishAsync("PutTariff", Site.TariffOf($"{cpo.Id}/dc"), stop);
        await cpo.PublishAsync("PutLocation", site.LocationOf(cpo), stop);
        // Adding the charging station replaces this key with its own.
        await cpo.PublishAsync("PutEvse", site.EvseOf(cpo, 1, new string('1', 64)), stop);
        JsonObject charger =
            new() { ["charger"] = "CP1", ["evses"] = new JsonArray(site.Evse(cpo, 1)) };
        Answer added =
            await cpo.ControlAsync("/control/v1/ocpp/chargers", charger.ToJsonString(), stop);
        Assert.True(added.Status == HttpStatusCode.OK, added.Text);
        await cpo.PublishAsync("SetEvseAvailability", site.OfferOf(cpo, 1), stop);
        return new CardReader(
            "CP1", new Uri((string)added.Json["address"]!), (string)added.Json["password"]!);
    }
}
