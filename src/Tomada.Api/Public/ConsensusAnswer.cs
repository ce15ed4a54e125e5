using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>
/// How the members decide now, as this node sees it: others may see more, or less.
/// </summary>
/// <param name="Height">Of the newest block.</param>
/// <param name="Members">By id.</param>
/// <param name="Decisions">How long this node's own transactions took.</param>
public sealed record ConsensusAnswer(
    long Height, IEnumerable<TakingPartAnswer> Members, DecisionsAnswer Decisions);

/// <summary>How a member takes part.</summary>
/// <param name="Company">The member.</param>
/// <param name="Here">Whether this node is connected to its node; true of itself.</param>
/// <param name="Since">Wall time since which that is so; absent of this node itself, and of one
/// that it has not reached since it started.</param>
/// <param name="Blocks">On how many of the newest 100 blocks it was to vote, of those whose votes
/// this node heard.</param>
/// <param name="Voted">On how many of them this node heard a vote of it, unchecked.</param>
/// <param name="NewestVoted">The newest of them; absent when there is none.</param>
/// <param name="NewestCosigned">The newest block whose head it cosigned together with a quorum;
/// absent when there is none since this node started.</param>
public sealed record TakingPartAnswer(
    CompanyId Company,
    bool Here,
    Timestamp? Since,
    int Blocks,
    int Voted,
    long? NewestVoted,
    long? NewestCosigned);

/// <summary>
/// How long this node's own transactions took lately, from their submission until it knew their
/// end.
/// </summary>
/// <param name="Minutes">Of wall time that count, the one that runs included.</param>
/// <param name="Count">How many ended.</param>
/// <param name="P50Ms">Half of them took so long at the most; absent when there is none.</param>
/// <param name="P95Ms">95 of 100 did.</param>
/// <param name="P99Ms">99 of 100 did.</param>
/// <param name="Took">By length, the shortest first; lengths that did not occur are left
/// out.</param>
public sealed record DecisionsAnswer(
    int Minutes, int Count, int? P50Ms, int? P95Ms, int? P99Ms, IEnumerable<TookAnswer> Took);

/// <summary>Transactions that took about as long.</summary>
/// <param name="OverMs">They took longer than this.</param>
/// <param name="UpToMs">And no longer than this; the last length, 80 s, has all that took longer as
/// well.</param>
/// <param name="Count">How many.</param>
public sealed record TookAnswer(int OverMs, int UpToMs, int Count);
