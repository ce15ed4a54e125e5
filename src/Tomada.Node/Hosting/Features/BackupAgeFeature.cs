using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Control;

namespace Tomada.Node.Hosting.Features;

/// <summary>Reports <c>backup-old</c> when the newest backup is older than allowed.</summary>
internal sealed class BackupAgeFeature(
    NodeSettings settings, NodeStatus status, HealthSources health, NodeTasks tasks,
    TimeProvider clock) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        LastBackup last = new(
            settings.DataDirectory,
            settings.Config.Backup?.MaxAge ?? BackupLimits.UsualMaxAge,
            clock);
        health.Add(() => last.Findings);
        status.HasBackup = () => last.Exists;
        tasks.Add(last.RunAsync);
        return Task.CompletedTask;
    }
}
