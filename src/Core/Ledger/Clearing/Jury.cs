using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What a member says of a matter between two others.</summary>
internal interface IVote
{
    CompanyId Company { get; }
}

/// <summary>The members that are no party to a matter between two companies.</summary>
internal sealed class Jury(Working state, CompanyId one, CompanyId other)
{
    private readonly int _judges =
        state.Members.Rows.Count - new[] { one, other }.Count(state.Members.Contains);

    public bool IsEmpty => _judges == 0;

    public bool Has(CompanyId company) =>
        company != one && company != other && state.Members.Contains(company);

    /// <summary>Votes that count: who has left meanwhile has no say any more.</summary>
    public IEnumerable<T> Heard<T>(ImmutableArray<T> votes)
        where T : IVote
    {
        state.Work.Add(votes.Length);
        return votes.Where(vote => Has(vote.Company));
    }

    /// <summary>The same with one more, in place of what its sender said before.</summary>
    public ImmutableArray<T> With<T>(ImmutableArray<T> votes, T vote)
        where T : IVote =>
    [
        .. Heard(votes).Where(each => each.Company != vote.Company).Append(vote)
            .OrderBy(each => each.Company),
    ];

    public bool IsMajority(int votes) => votes * 2 > _judges;

    /// <summary>
    /// Whether votes decide when the time is over: more than were cast against them, and more than
    /// may lie, or one company in league with a party would do.
    /// </summary>
    public bool Carries(int votes, int against) =>
        votes > Math.Max(against, Governance.FaultsOf(state.Members.Rows.Count));
}
