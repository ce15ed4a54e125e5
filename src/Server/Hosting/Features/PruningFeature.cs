using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Peers;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// Deletes old blocks if <c>keepBlocksFor</c> is set, and records whether another member has them.
/// </summary>
internal sealed class PruningFeature(
    NodeConfig config,
    NodeStore store,
    ReplicationLoop loop,
    PostgresFeature postgres,
    PeerNetwork peers,
    HealthSources health,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<OldBlocks> logger) : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        tasks.Add(new Worker("other copy", async _ =>
        {
            await Task.Yield();
            Timestamp now = new(clock.GetUtcNow().ToUnixTimeMilliseconds());
            OtherCopy.Update(store, config.Company, ListOthers(), now);
            return Due.In(NodeLimits.OldBlocksPeriod);
        }));
        if (config.KeepBlocksFor is { } retention)
        {
            LastCopyHold hold = new(HasOtherCopy, clock);
            health.Add(hold.Check);
            OldBlocks old = new(loop.Desk, store, loop.Log, retention, clock, logger)
            {
                FirstNeeded = () => IsCandidateJoining() ? 1 : postgres.FirstNeeded,
                HoldsFirst = hold.Holds,
            };
            tasks.Add(old.CreateWorker());
        }

        return Task.CompletedTask;
    }

    private bool IsCandidateJoining() =>
        MemberDuties.FindNewestAdmission(loop.Desk.State) is { } proposedAt
        && loop.Desk.Now().Since(proposedAt) < NodeLimits.JoinPruningPause;

    /// <summary>Once this node has pruned, a warning would come too late.</summary>
    private bool HasOtherCopy() => store.Chain.KeptHeight > 1
        || ListOthers().Any(each => each.Program is { KeepsAllBlocks: true });

    private (CompanyId Member, NodeProgram? Program)[] ListOthers() =>
    [
        .. from member in loop.Desk.State.Members.Keys
           where member != config.Company
           let heard = peers.ProgramOf(member)
           select (member, heard is { IsConnected: true } ? heard.Program : null),
    ];
}
