using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Simulation.Recovery;

/// <summary>
/// The people at the participating companies. Each acts at random moments and sees only its own
/// node's status, except that they agree on the participants and on the choice between two blocks.
/// </summary>
internal sealed class RecoveryOperators(RecoveryWorld world)
{
    /// <summary>How long they wait before they start over without the suspect.</summary>
    private const int PatienceMs = 20_000;

    private readonly long _startMs = world.NowMs;
    private readonly Dictionary<long, Digest> _choices = [];
    private readonly HashSet<int> _startedOver = [];
    private ImmutableArray<int> _participants = world.Script.Participants;
    private bool _isSecondTry;

    /// <summary>Whether they had to choose between a signed block and a certified rival.</summary>
    public bool HasChosen => _choices.Count > 0;

    /// <summary>Returns an honest participant once all of them decide blocks again.</summary>
    public RecoveryNode? Act()
    {
        long patienceMs = world.Script.Lie == RecoveryLie.ClaimsBlocks
            ? PatienceMs + ReplicationLimits.RecoveryCatchUpMs
            : PatienceMs;
        if (!_isSecondTry && world.NowMs - _startMs > patienceMs)
        {
            _isSecondTry = true;
            _participants = [.. _participants.Where(each => each != world.Script.Suspect)];
        }

        RecoveryNode[] nodes = [.. _participants.Select(each => world.Nodes[each])];
        foreach (RecoveryNode node in nodes.Where(_ => world.Random.Below(8) == 0))
        {
            Act(node);
        }

        RecoveryNode[] honest = [.. nodes.Where(each => !world.IsLiar(each))];
        return honest.All(each => RecoveredAt(each) < each.Disk.Blocks.Count
            && RecoveryOracles.AreOneChain(each, honest[0]))
                ? honest[0]
                : null;
    }

    /// <summary>Lets the other members accept the blocks that the participants follow.</summary>
    public void AcceptBreaks(RecoveryNode recovered)
    {
        foreach (RecoveryNode node in world.Nodes)
        {
            RecoveryStatus status = node.Replicator!.Recovery;
            if ((status.Conflict is null && !status.IsSigned) || world.Random.Below(8) > 0
                || node.Disk.Blocks.Count >= recovered.Disk.Blocks.Count)
            {
                continue;
            }

            world.Faults.Met(RecoverySimulation.BreakHeld, status.IsSigned ? 0 : 1);
            Accept(node, recovered.Disk.Blocks[node.Disk.Blocks.Count].Certificate.Digest);
            world.Faults.Met(
                RecoverySimulation.BreakAccepted,
                recovered.Replicator!.State.Members.ContainsKey(node.Company) ? 0 : 1);
        }
    }

    private static long? RecoveredAt(RecoveryNode node) => node.Replicator!.State.MemberHistory
        .Where(each => each.Value.Change is MemberChange.Recover)
        .Max(each => (long?)each.Key);

    private void Act(RecoveryNode node)
    {
        RecoveryStatus status = node.Replicator!.Recovery;
        if (RecoveredAt(node) is not null)
        {
            node.Submit();
            return;
        }

        if (status is { IsSigned: true } && ChoiceFor(node, status) is { } choice)
        {
            Accept(node, choice);
            return;
        }

        // A signer starts over once, and again if a restart made the node forget the request.
        bool startsOver = _isSecondTry && (_startedOver.Add(node.Number)
            || status.Participants.Length > _participants.Length
            || (status.IsSigned && IsStuck(status)));
        if (status.Participants.IsEmpty || startsOver)
        {
            world.Note(() => $"{node.Company} requests [{string.Join(' ', _participants)}]");
            node.Give(new ReplicatorInput.Recover(
                [.. _participants.Select(each => world.Nodes[each].Company)], node.NewKey(),
                IsBreak: status.IsSigned));
        }
        else if (status is { IsSigned: false, Draft: { } draft }
            && (node.Number != world.Script.Suspect || world.IsLiar(node)))
        {
            world.Note(() => $"{node.Company} signs {draft.Height} {draft.Digest.ToShortString()}");
            node.Signed.Add(draft.Digest);
            node.Give(new ReplicatorInput.SignRecovery(draft.Digest));
        }
        else
        {
            world.Note(() => $"{node.Company} awaits [{string.Join(' ', status.Awaited)}] "
                + $"{status.Problem} {status.Conflict?.Message}");
        }
    }

    /// <summary>Returns whether another participant has signed a different block.</summary>
    private bool IsStuck(RecoveryStatus own) => _participants
        .Select(each => world.Nodes[each].Replicator!.Recovery)
        .Any(each => each.IsSigned && each.Draft!.Height == own.Draft!.Height
            && each.Draft.Digest != own.Draft.Digest);

    /// <summary>
    /// Returns the block that the operators agree on if this node holds one back: the block that
    /// another honest participant follows, or else the certified rival.
    /// </summary>
    private Digest? ChoiceFor(RecoveryNode node, RecoveryStatus status)
    {
        long height = status.Draft!.Height;
        Digest? followed = _participants.Select(each => world.Nodes[each])
            .FirstOrDefault(each => !world.IsLiar(each) && each.Disk.Blocks.Count >= height)
            ?.Disk.Blocks[(int)height - 1].Certificate.Digest;
        if (status.Conflict is not { CanAccept: true } conflict
            || (conflict.Kind == RecoveryKind.Break && conflict.Digest != followed))
        {
            return null;
        }

        world.Faults.Met(RecoverySimulation.RivalSeen, world.IsLiar(node) ? 0 : 1);
        _choices.TryAdd(height, followed ?? conflict.Digest);
        return _choices[height];
    }

    private void Accept(RecoveryNode node, Digest digest)
    {
        world.Note(() => $"{node.Company} accepts {digest.ToShortString()}");
        node.Accepted.Add(digest);
        node.Give(new ReplicatorInput.AcceptBlock(digest));
    }
}
