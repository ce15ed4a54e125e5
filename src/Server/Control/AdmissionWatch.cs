using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Names the missing connections for which an approved admission waits.</summary>
internal sealed class AdmissionWatch(CompanyId self)
{
    private const string Page = "network/votes";

    private const string Advice = "Both nodes must run, and at least one of them needs a public "
        + "address that the other can reach.";

    private Dictionary<Digest, Timestamp> _approvedAt = [];

    /// <summary>Only for one thread.</summary>
    public IEnumerable<HealthFinding> Check(
        LedgerState state, ImmutableSortedSet<CompanyId> reachable, Timestamp wallNow)
    {
        _approvedAt = state.Proposals
            .Where(each => each.Value.Change.Joining is not null)
            .Where(each => MemberChanges.IsApproved(state.Members, each.Value))
            .ToDictionary(x => x.Key, x => _approvedAt.GetValueOrDefault(x.Key, wallNow));
        Timestamp since =
            MemberChanges.ReadySince(state.Clock.ToLedger(wallNow), state.Clock.Factor);
        return
        [
            .. from each in _approvedAt
               where wallNow.Since(each.Value) >= HealthLimits.AdmissionReportedAfter
               let proposal = state.Proposals[each.Key]
               from finding in Explain(
                   proposal.Change.Joining!.Member.Company,
                   MemberChanges.ReadinessOf(state.Members, proposal, since), reachable)
               select finding,
        ];
    }

    /// <summary>
    /// A node sees only its own connections. It infers the others, because a member reports that it
    /// is ready as soon as it reaches enough of the future members.
    /// </summary>
    internal IEnumerable<HealthFinding> Explain(
        CompanyId candidate, Readiness readiness, ImmutableSortedSet<CompanyId> reachable)
    {
        CompanyId[] missing =
            [.. readiness.Ready.Concat(readiness.Awaited).Except(reachable.Add(self))];
        if (missing is not [])
        {
            return missing.Select(other => Describe(
                other, $"{self} and {other} cannot connect", "connectForAdmission"));
        }

        return readiness.Awaited.Except([candidate, self]).Select(other => Describe(
            other, $"{other} is not ready. Probably {other} and {candidate} cannot connect",
            "askToConnect"));

        HealthFinding Describe(CompanyId other, string cause, string action) => new(
            HealthCodes.VoteWaiting, $"{candidate}/{other}",
            $"The admission of {candidate} waits, because {cause}. {Advice}")
        {
            Duty = new(action, Page, other),
        };
    }
}
