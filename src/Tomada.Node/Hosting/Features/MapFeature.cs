using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Maps;
using Tomada.Node.Handlers.Plans;
using Tomada.Routing;

namespace Tomada.Node.Hosting.Features;

/// <summary>Holds the roads and the map's background, and lets staff replace them.</summary>
internal sealed class MapFeature(
    NodeSettings settings, CurrentRoads roads, Supervisor tasks, ILogger<MapUploads> logger)
    : NodeFeature<MapUploads>
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddFeature<MapFeature, MapUploads>()
        .AddSingleton(all => LoadRoads(all.GetRequiredService<NodeSettings>().DataDirectory))
        .AddSingleton(all => new MapBackground(
            all.GetRequiredService<NodeSettings>().DataDirectory,
            all.GetRequiredService<NodeConfig>().Map,
            all.GetRequiredService<ILogger<MapBackground>>()))
        .AddRoutes<MapSetupEndpoints>(MapSetupEndpoints.Map);

    /// <summary>Reads the road graph of a folder, or else returns the built-in one.</summary>
    public static CurrentRoads LoadRoads(string folder)
    {
        string file = Path.Combine(folder, RoadGraphFile.Name);
        if (!File.Exists(file))
        {
            return new(RegionData.BuildRoads());
        }

        return RoadGraphFile.TryRead(File.ReadAllBytes(file), out RoadGraph? graph, out string? why)
            ? new(graph)
            : throw new DataDirectoryException($"{file}: {why}");
    }

    public override Task<MapUploads> StartAsync(CancellationToken cancellationToken)
    {
        MapUploads uploads = new(settings.DataDirectory, roads, tasks.Clock, logger);
        uploads.Start(tasks);
        return Task.FromResult(uploads);
    }
}
