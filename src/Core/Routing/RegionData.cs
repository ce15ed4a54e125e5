using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Routing;

/// <summary>
/// The piece of Brazil that the program carries (DemoData), and its car models (CarData). They are
/// inside the assembly, so that they are there however the program was installed.
/// </summary>
public static class RegionData
{
    public static ImmutableArray<Place> Places => Read("cities.json", RegionFiles.Places);

    public static ImmutableArray<Road> Roads => Read("roads.json", RegionFiles.Roads);

    public static SitesFile Sites => Read("sites.json", RegionFiles.Sites);

    /// <summary>Those that the demo drives.</summary>
    public static ImmutableArray<VehicleModel> DemoCars => Read("cars.json", RegionFiles.Cars);

    /// <summary>Common models of Brazil and Europe.</summary>
    public static ImmutableArray<VehicleModel> CarModels => Read("models.json", RegionFiles.Cars);

    public static ExampleTrip Trip => Read("trips.json", RegionFiles.Trips)[0];

    /// <summary>What to plan on, of places and roads.</summary>
    public static RoadGraph BuildRoads()
    {
        bool isSound = RoadGraph.TryBuild(
            Places, Roads, out RoadGraph? graph, out string? why);
        Invariant.Require(isSound, $"the carried roads fit together: {why}");
        return graph!;
    }

    private static T Read<T>(string name, Codec<T> codec)
    {
        using var file = typeof(RegionData).Assembly.GetManifestResourceStream(name);
        using JsonDocument json = JsonDocument.Parse(file!);
        bool isSound = codec.TryReadJson(json.RootElement, out T? value, out string? why);
        Invariant.Require(isSound, $"the carried {name} is sound: {why}");
        return value!;
    }
}
