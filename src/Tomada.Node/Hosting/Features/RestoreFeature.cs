using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Reports the devices and cards that a restore has suspended.</summary>
internal sealed class RestoreFeature(NodeStore store, NodeStatus status, HealthSources health)
    : NodeFeature
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        status.Holds = store.Holds;
        health.Add(Check);
        return Task.CompletedTask;
    }

    private IEnumerable<HealthFinding> Check()
    {
        bool hasCards = store.Holds.IsHeld(HoldKind.Cards);
        int devices = store.Holds.Count - (hasCards ? 1 : 0);
        if (devices > 0)
        {
            yield return Finding("devices", $"Devices ({devices}) cannot log in");
        }

        if (hasCards)
        {
            yield return Finding("cards", "Your cards are rejected");
        }

        static HealthFinding Finding(string subject, string effect) => new(
            HealthCodes.RestoreUnconfirmed,
            subject,
            $"{effect} until you confirm them, because this node was restored from a backup. Run "
                + "'tomada restore status'.");
    }
}
