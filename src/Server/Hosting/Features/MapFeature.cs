using Tomada.Common;
using Tomada.Import.Osm;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Maps;
using Tomada.Node.Handlers.Plans;
using Tomada.Routing;

namespace Tomada.Node.Hosting.Features;

/// <summary>Holds the roads and the map's background, and lets staff replace them.</summary>
internal sealed class MapFeature(
    NodeSettings settings, CurrentRoads roads, DailyWork daily,
    ILogger<MapUploads> logger) : NodeFeature<MapUploads>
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
            MappedRoads.DeleteCopies(folder);
            return new(RegionData.BuildRoads());
        }

        try
        {
            return new(Open(file, folder));
        }
        catch (UserException unreadable)
        {
            // Voting and charging need no map, so the node starts without it.
            return new(RegionData.BuildRoads(), unreadable.Message.TrimEnd('.'));
        }
    }

    public override Task<MapUploads> StartAsync(CancellationToken cancellationToken)
    {
        MapUploads uploads = new(settings.DataDirectory, roads, daily.Tasks.Clock, logger);
        uploads.Start(daily.Tasks);
        daily.Health.Add(roads.CheckHealth);
        return Task.FromResult(uploads);
    }

    private static RoadGraph Open(string file, string folder)
    {
        try
        {
            return MappedRoads.Open(file, folder);
        }
        catch (UserException full) when (full.ExitCode == ExitCodes.Disk)
        {
            // A member must start even without room for the copy.
            return MappedRoads.Open(file);
        }
    }
}
