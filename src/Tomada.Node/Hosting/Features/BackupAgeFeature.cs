using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;

namespace Tomada.Node.Hosting.Features;

/// <summary>Reports <c>backup-old</c> when the newest backup is older than allowed.</summary>
internal sealed class BackupAgeFeature(
    NodeSettings settings, HealthSources health, Supervisor tasks,
    TimeProvider clock) : NodeFeature<LastBackup>
{
    public override Task<LastBackup> StartAsync(CancellationToken cancellationToken)
    {
        LastBackup last = new(
            settings.DataDirectory,
            settings.Config.Backup?.MaxAge ?? BackupLimits.UsualMaxAge,
            clock);
        health.Add(() => last.Findings);
        tasks.Add(new Worker("backup age", () =>
        {
            last.Check();
            return Due.In(BackupLimits.AgeCheckPeriod);
        }));
        return Task.FromResult(last);
    }
}
