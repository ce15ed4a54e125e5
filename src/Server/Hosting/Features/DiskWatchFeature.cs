using Tomada.Node.Common;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Tests the disk on a thread of its own, so that a hung disk blocks no other check.
/// </summary>
internal sealed class DiskWatchFeature(DiskWatch disk, HealthSources health) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        Own(new PeriodicThread(HealthLimits.DiskProbePeriod, disk.Probe));
        health.Add(disk.Check);
        return Task.CompletedTask;
    }
}
