using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// The other candidates: who is there, what each wants to found, and who of them counts.
/// </summary>
internal sealed class FoundingCandidates(FoundingPlan plan, SignedMember self)
{
    private readonly SortedDictionary<CompanyId, SignedMember> _present = [];
    private readonly SortedDictionary<CompanyId, SignedMember> _met = [];
    private readonly SortedDictionary<CompanyId, Edition> _editions = [];
    private readonly SortedDictionary<CompanyId, int> _busyTicks = [];
    private readonly SortedDictionary<CompanyId, Rules> _asked = [];

    // Who has said what it wants to found; the value is why it cannot be with this company.
    private readonly SortedDictionary<CompanyId, string?> _differences = [];

    /// <summary>Who is connected.</summary>
    public IEnumerable<CompanyId> Present => _present.Keys;

    /// <summary>How many want to found the same, this company counted.</summary>
    public int Agreed => _present.Keys.Count(IsAgreed) + 1;

    /// <summary>Whether somebody says that others found the network.</summary>
    public bool IsAnyBusy => _busyTicks.Count > 0;

    /// <summary>Who is connected and does not count, and why.</summary>
    public IReadOnlyList<(CompanyId Company, string Why)> Apart =>
    [
        .. plan.WhyNotAdmitted(self.Member) is { } why
            ? new[] { (self.Member.Company, why) } : [],
        .. _differences.Where(each => each.Value is not null)
            .Select(each => (each.Key, each.Value!)),
        .. _busyTicks.Keys.Where(company => _differences.GetValueOrDefault(company) is null)
            .Select(company => (company, "it is creating the network with other companies")),
    ];

    public bool IsPresent(CompanyId company) => _present.ContainsKey(company);

    /// <summary>A candidate is connected; false when it is none that can be kept in view.</summary>
    public bool TryMeet(FoundingInput.CandidateUp up)
    {
        CompanyId company = up.Candidate.Member.Company;
        if (company == self.Member.Company
            || (!_met.ContainsKey(company) && _met.Count >= FoundingLimits.CandidatesMax))
        {
            return false;
        }

        _present[company] = up.Candidate;
        _met[company] = up.Candidate;
        _editions[company] = up.Edition;
        _asked.Remove(company);
        _differences.Remove(company);
        _busyTicks.Remove(company);
        return true;
    }

    /// <summary>Its connection is gone.</summary>
    public void Miss(CompanyId company)
    {
        _present.Remove(company);
        _busyTicks.Remove(company);
        _differences.Remove(company);
    }

    /// <summary>A candidate says that others found the network.</summary>
    public void HearBusy(CompanyId from)
    {
        if (_present.TryGetValue(from, out SignedMember? founder) && plan.Admits(founder.Member))
        {
            _busyTicks[from] = FoundingLimits.BusyTicks;
        }
    }

    /// <summary>A candidate says what it wants to found.</summary>
    public void Hear(CompanyId from, FoundingAsked asked, Timestamp wall)
    {
        if (_present.TryGetValue(from, out SignedMember? candidate))
        {
            _differences[from] = plan.DifferenceTo(candidate.Member, asked, wall);
            _asked[from] = asked.Rules;
        }
    }

    /// <summary>Time passed: who was busy may be so no more.</summary>
    public void OnTick()
    {
        foreach ((CompanyId company, int ticks) in _busyTicks.ToArray())
        {
            if (ticks == 1)
            {
                _busyTicks.Remove(company);
            }
            else
            {
                _busyTicks[company] = ticks - 1;
            }
        }
    }

    /// <summary>What a company vouched for when it was met; null when it never was.</summary>
    public MemberRecord? Find(CompanyId company) => _met.GetValueOrDefault(company)?.Member;

    /// <summary>
    /// Whether a founder is this company, or one that it has shaken hands with: who signs a draft
    /// vouches for the others.
    /// </summary>
    public bool IsMet(SignedMember founder) => founder.Member == self.Member
        || Find(founder.Member.Company) == founder.Member;

    /// <summary>The newest edition that a company's program follows.</summary>
    public Edition EditionOf(CompanyId company) =>
        company == self.Member.Company ? Edition.Newest : _editions[company];

    /// <summary>Returns the rules that all of these founders sign, or null.</summary>
    public Rules? CombineRules(SignedMember[] founders)
    {
        CompanyId[] others = [.. founders.Where(x => x != self).Select(x => x.Member.Company)];
        return FoundingRules.Combine([plan.Rules, .. others.Select(each => _asked[each])]);
    }

    /// <summary>
    /// Who founds the network together, by company, when it is for this one to propose; null while
    /// too few agree, or another has a lower key.
    /// </summary>
    public SignedMember[]? FoundersIfLowest()
    {
        // Who shows a key of a lower candidate cannot found beside it.
        SignedMember[] candidates = [.. _present.Values
            .Where(each => IsAgreed(each.Member.Company))
            .Prepend(self)
            .OrderBy(each => each.Member.IdentityKey)
            .DistinctBy(each => each.Member.IdentityKey)
            .DistinctBy(each => each.Member.VotingKey)];
        return candidates.Length < plan.Founders || candidates[0] != self
            ? null
            : [.. candidates.Take(plan.Founders).OrderBy(each => each.Member.Company)];
    }

    private bool IsAgreed(CompanyId company) =>
        _differences.TryGetValue(company, out string? difference) && difference is null;
}
