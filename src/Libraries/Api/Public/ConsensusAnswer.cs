using Tomada.Primitives;

namespace Tomada.Api.Public;

/// <summary>The status of consensus as this node observes it. Other nodes may differ.</summary>
/// <param name="Height">The height of the latest block.</param>
/// <param name="Members">Each member's participation, ordered by id.</param>
/// <param name="Decisions">The latency of this node's own transactions.</param>
public sealed record ConsensusAnswer(
    long Height, IEnumerable<TakingPartAnswer> Members, DecisionsAnswer Decisions);

/// <summary>A member's participation in consensus.</summary>
/// <param name="Company">The member.</param>
/// <param name="Here">Whether this node is connected to the member. Always true for itself.</param>
/// <param name="Since">The wall clock time at which `here` last changed. Absent for this node and
/// for a member that it has not reached since it started.</param>
/// <param name="Blocks">How many of the latest 100 blocks the member was eligible to vote on,
/// counting only blocks for which this node received votes.</param>
/// <param name="Voted">For how many of those blocks this node received the member's vote. The votes
/// are not verified.</param>
/// <param name="NewestVoted">The latest block that it voted on. Absent if there is none.</param>
/// <param name="NewestCosigned">The latest block whose checkpoint it cosigned as part of a quorum.
/// Absent if there is none since this node started.</param>
public sealed record TakingPartAnswer(
    CompanyId Company,
    bool Here,
    Timestamp? Since,
    int Blocks,
    int Voted,
    long? NewestVoted,
    long? NewestCosigned);

/// <summary>
/// The recent latency of this node's own transactions, from submission to outcome.
/// </summary>
/// <param name="Minutes">The minutes of wall time covered, including the current one.</param>
/// <param name="Count">The number of completed transactions.</param>
/// <param name="P50Ms">The median latency, in ms. Absent if `count` is 0.</param>
/// <param name="P95Ms">The 95th percentile, in ms.</param>
/// <param name="P99Ms">The 99th percentile, in ms.</param>
/// <param name="Took">A histogram, fastest bucket first. Empty buckets are omitted.</param>
public sealed record DecisionsAnswer(
    int Minutes, int Count, int? P50Ms, int? P95Ms, int? P99Ms, IEnumerable<TookAnswer> Took);

/// <summary>A bucket of the latency histogram.</summary>
/// <param name="OverMs">The exclusive lower bound, in ms.</param>
/// <param name="UpToMs">The inclusive upper bound, in ms. The last bucket, 80 s, also counts slower
/// transactions.</param>
/// <param name="Count">The number of transactions.</param>
public sealed record TookAnswer(int OverMs, int UpToMs, int Count);
