using Tomada.Node.Peers.Fencing;
using Tomada.Node.Storage;

namespace Tomada.Node.Standby;

/// <summary>
/// Keeps a directory unchanged after it has stopped for a handover, so that the successor can
/// request the last segment again after any failure. It becomes the standby once the successor
/// confirms that it is active.
/// </summary>
internal sealed partial class ReleasedRole(PairNode node)
{
    private volatile bool _isSealed;

    /// <summary>Whether the directory is marked, so that its votes may leave it.</summary>
    public bool IsSealed => _isSealed;

    public string Problem =>
        $"This node has handed over, but the node at {node.PartnerName} has not confirmed it. "
        + "Start that node to complete the handover. If it is lost, run 'tomada promote --force' "
        + "here.";

    /// <summary>Returns once the directory has another role.</summary>
    public async Task<Promoted?> RunAsync(CancellationToken stop)
    {
        RoleFile role = node.Role;
        using DataLock held = DataLock.Take(node.DataDirectory);
        VotingState.Release(node.DataDirectory, role.Ticket!, node.Host.OpenFile);
        _isSealed = true;
        node.Notify();
        LogReleased(node.Logger, node.PartnerName);
        try
        {
            while (true)
            {
                Task changed = node.Changed;
                Promotion? promotion = node.Promotion;
                (PairStatus? other, _) = await node.AskPartnerAsync(stop);
                if (other is { Role: PairRole.Active } && other.Generation > role.Generation)
                {
                    StepDown(role, other);
                    return null;
                }

                // The successor is alive and still collects the handover.
                bool isCollected =
                    other is { Role: PairRole.Standby } && other.Ticket == role.Ticket;
                if (promotion is { MayForce: true } && !isCollected)
                {
                    Unseal();
                    return Takeover.Force(node, promotion, role.DataUntil, wasCurrent: true);
                }

                promotion?.Fail(isCollected
                    ? $"The node at {node.PartnerName} is taking over. Wait, or stop it first."
                    : Problem);
                await node.PauseAsync(changed, StandbyLimits.Period, stop);
            }
        }
        finally
        {
            Unseal();
        }
    }

    private void Unseal()
    {
        _isSealed = false;
        node.Feed.Dispose();
        node.Notify();
    }

    private void StepDown(RoleFile role, PairStatus successor)
    {
        // Without the ticket, the successor lacks changes that exist only in this directory.
        if (successor.Ticket != role.Ticket)
        {
            throw InstanceFile.Stale(node.DataDirectory, $"the node at {node.PartnerName}");
        }

        node.Save(role with
        {
            Role = PairRole.Standby,
            Generation = successor.Generation,
            Ticket = null,
        });
    }

    [LoggerMessage(
        LogLevel.Information,
        "This node has stopped voting, and waits for the node at {Partner} to take over.")]
    private static partial void LogReleased(ILogger logger, string partner);
}
