using Tomada.Node.Control;
using Tomada.Node.Handlers;
using Tomada.Node.PublicApi;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// Reports that the node is ready. It is the last feature, so every route works by then.
/// </summary>
internal sealed class ReadyFeature(
    NodePhase phase,
    DataDirectoryFeature directory,
    PublicApiHost api,
    DeviceHandlers devices) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        phase.HasStarted = true;
        directory.Publish(directory.Endpoints with
        {
            Http = api.Endpoint.ToString(),
            Mqtt = devices.Broker.Address,
        });
        return Task.CompletedTask;
    }
}
