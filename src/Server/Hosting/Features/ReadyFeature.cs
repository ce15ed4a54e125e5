using Tomada.Node.Control;
using Tomada.Node.Handlers;
using Tomada.Node.PublicApi;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// Reports that the node is ready. It is the last feature, so every route works by then.
/// </summary>
internal sealed partial class ReadyFeature(
    NodePhase phase,
    DataDirectoryFeature directory,
    PublicApiHost api,
    PublicSite site,
    DeviceHandlers devices,
    DailyWork daily,
    ILogger<PublicApiHost> logger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        phase.HasStarted = true;
        directory.Publish(directory.Endpoints with
        {
            Http = api.Endpoint.ToString(),
            Mqtt = daily.IsHeld ? null : devices.Broker.Address,
        });
        LogExplorer(logger, site.Explorer);
        return Task.CompletedTask;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The explorer is at {Address}")]
    private static partial void LogExplorer(ILogger logger, Uri address);
}
