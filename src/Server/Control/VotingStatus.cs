using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Replication;

namespace Tomada.Node.Control;

/// <summary>Explains what keeps a node from voting or from applying the rules.</summary>
internal static class VotingStatus
{
    /// <summary>Returns why the node does not vote; empty if it does.</summary>
    public static string WhyNotVoting(this ReplicationLoop loop) => loop.Desk switch
    {
        { State.Edition: { IsKnown: false } later } => LaterEditionException.Explain(later),
        { IsHalted: true } => RuleFault.HaltedText,
        var ledger => loop.LostKey.WhyNotVoting(ledger),
    };

    /// <summary>The health check of failed rules and parked work.</summary>
    public static IEnumerable<HealthFinding> CheckRules(this ReplicationLoop loop) =>
        LedgerFaults.CheckRules(loop.Problems, loop.Desk.State);
}
