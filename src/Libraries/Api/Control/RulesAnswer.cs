using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The network's rules and the changes that members have voted for.</summary>
/// <param name="Rules">The rules in force.</param>
/// <param name="VotesNeeded">The number of votes that a change needs.</param>
/// <param name="Asked">The proposed changes.</param>
/// <param name="PublicAuditAt">When the restricted audit ends, if the members have voted for that.
/// Until then, any change of the rules that keeps the restriction cancels it.</param>
public sealed record RulesAnswer(
    Rules Rules, int VotesNeeded, ProposedRulesAnswer[] Asked, Timestamp? PublicAuditAt = null);

/// <summary>Rules that members have voted for.</summary>
/// <param name="Rules">The complete proposed rules.</param>
/// <param name="Votes">The members that voted for them.</param>
public sealed record ProposedRulesAnswer(Rules Rules, string[] Votes);
