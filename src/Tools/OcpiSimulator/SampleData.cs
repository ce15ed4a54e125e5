using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Generates a backend's locations, tariff and cards. The IDs repeat on every run.
/// </summary>
internal sealed class SampleData(BackendContext context)
{
    private const string TariffId = "STANDARD";

    private int _contracts;

    private string Party => context.Options.Party;

    /// <summary>Returns seven bytes in hex: the party ID and the card's number.</summary>
    public string CardUid(int number) =>
        $"{Convert.ToHexString(Encoding.ASCII.GetBytes(Party[3..]))}{number:X8}";

    public JsonObject CreateToken(string uid, string whitelist, bool isValid, string type) =>
        context.Touch(new JsonObject
        {
            ["uid"] = uid,
            ["type"] = type,
            ["contract_id"] = $"{Party}-C{Interlocked.Increment(ref _contracts):D8}",
            ["issuer"] = context.Options.Name,
            ["valid"] = isValid,
            ["whitelist"] = whitelist,
        }.WithParty(Party));

    public JsonObject CreateTariff() => context.Touch(new JsonObject
    {
        ["id"] = TariffId,
        ["currency"] = context.Options.Currency,
        ["elements"] = new JsonArray(new JsonObject
        {
            ["price_components"] = new JsonArray(
                new JsonObject { ["type"] = "ENERGY", ["price"] = 2.00m, ["step_size"] = 1 }),
        }),
    }.WithParty(Party));

    public JsonObject CreateLocation(int number)
    {
        (decimal latitude, decimal longitude) = context.Options.Position;
        (int row, int column) = Math.DivRem(number - 1, 300);
        return context.Touch(new JsonObject
        {
            ["id"] = $"LOC{number}",
            ["publish"] = true,
            ["name"] = $"{context.Options.Name} {number}",
            ["address"] = $"Rua das Tomadas {number}",
            ["city"] = "Campinas",
            ["postal_code"] = "13010-000",
            ["country"] = "BRA",
            ["coordinates"] = new JsonObject
            {
                ["latitude"] = FormatDegrees(latitude + (row * 0.005m)),
                ["longitude"] = FormatDegrees(longitude + (column * 0.005m)),
            },
            ["parking_type"] = "PARKING_LOT",
            ["operator"] = new JsonObject { ["name"] = context.Options.Name },
            ["time_zone"] = "America/Sao_Paulo",
            ["evses"] = Enumerable.Range(1, context.Options.EvsesPerLocation)
                .Select(evse => CreateEvse(number, evse)).ToJsonArray(),
        }.WithParty(Party));
    }

    private static string FormatDegrees(decimal degrees) =>
        degrees.ToString("F6", CultureInfo.InvariantCulture);

    private JsonObject CreateEvse(int location, int number)
    {
        string prefix = context.Has(Quirks.RepeatedEvseUids) ? "" : $"LOC{location}-";
        JsonArray capabilities = new("RFID_READER", "REMOTE_START_STOP_CAPABLE", "UNLOCK_CAPABLE");
        if (!context.Has(Quirks.NoReservations))
        {
            capabilities.Add((JsonNode)"RESERVABLE");
        }

        return context.Touch(new JsonObject
        {
            ["uid"] = $"{prefix}{number}",
            ["evse_id"] = $"{Party.Replace('-', '*')}*E{location}*{number}",
            ["status"] = "AVAILABLE",
            ["capabilities"] = capabilities,
            ["connectors"] = new JsonArray(context.Touch(new JsonObject
            {
                ["id"] = "1",
                ["standard"] = "IEC_62196_T2_COMBO",
                ["format"] = "CABLE",
                ["power_type"] = "DC",
                ["max_voltage"] = 500,
                ["max_amperage"] = 300,
                ["max_electric_power"] = 150_000,
                ["tariff_ids"] = new JsonArray(TariffId),
            })),
        });
    }
}
