using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;

namespace Tomada.Testing.Nodes;

/// <summary>Runs a component's workers without a host.</summary>
internal static class Supervised
{
    /// <summary>Runs a replication loop until it is stopped or fails.</summary>
    public static async Task RunAsync(this ReplicationLoop loop, CancellationToken stop)
    {
        using Supervisor tasks = new(loop.Desk.Wall, NullLogger.Instance, stop);
        loop.AddWorkers(tasks);
        await tasks.RunAsync(CancellationToken.None);
        stop.ThrowIfCancellationRequested();
    }
}
