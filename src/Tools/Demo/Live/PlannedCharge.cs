using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Routing;

namespace Tomada.Demo.Live;

/// <summary>A car that arrives at a charger, and the energy that it takes there.</summary>
internal sealed record PlannedCharge(VehicleModel Vehicle, int ArrivalSocPermille, long EnergyWh)
{
    private const int LowSocPermille = 150;

    /// <summary>A car without a plan arrives with a low battery.</summary>
    public static PlannedCharge Unplanned(VehicleModel vehicle, long energyWh) =>
        new(vehicle, LowSocPermille, energyWh);

    /// <summary>
    /// Reads a stop from the itinerary that the driver app stores with a reservation
    /// (web/drive/plan/itinerary.ts). Returns null if the itinerary does not describe it.
    /// </summary>
    /// <param name="itinerary">The itinerary, which any client can fill with anything.</param>
    /// <param name="leg">The number of the stop, from 1.</param>
    public static PlannedCharge? Read(JsonNode? itinerary, int leg)
    {
        if (Child(itinerary, "stops") is not JsonArray stops || leg > stops.Count)
        {
            return null;
        }

        int? arrival = Permille(Child(stops[leg - 1], "arrivalSocPermille"));
        int? departure = Permille(Child(stops[leg - 1], "departureSocPermille"));
        if (arrival is not { } from || departure is not { } to || to <= from)
        {
            return null;
        }

        JsonNode? model = Child(Child(Child(itinerary, "route"), "request"), "vehicle");
        JsonElement json = JsonElement.Parse(model?.ToJsonString() ?? "null");
        return VehicleModels.TryRead(json, out VehicleModel? vehicle, out _)
            ? new(vehicle, from, vehicle.WhAt(to) - vehicle.WhAt(from))
            : null;
    }

    private static JsonNode? Child(JsonNode? parent, string name) => (parent as JsonObject)?[name];

    private static int? Permille(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue(out int read) && read is >= 0 and <= 1_000
            ? read
            : null;
}
