using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Judging;

namespace Tomada.Node.Hosting.Features;

/// <summary>Responds to disputes and votes on them where staff need not, or have not.</summary>
internal sealed class JudgeFeature(
    ReplicationLoop loop, DailyWork daily, ILogger<DisputeJudge> logger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        DisputeJudge judge = new(HandlerLedger.Of(loop.Desk), logger);
        foreach (Worker worker in judge.CreateWorkers())
        {
            daily.Tasks.Add(worker);
        }

        daily.Tasks.Add(new DisputeResponder(HandlerLedger.Of(loop.Desk), logger).CreateWorker());
        return Task.CompletedTask;
    }
}
