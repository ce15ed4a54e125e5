using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>What a candidate wants to found.</summary>
/// <param name="Name">The network's name.</param>
/// <param name="Founders">How many found it; 1 to 100.</param>
/// <param name="Rules">Its first rules.</param>
/// <param name="Simulated">Whether its clock may be sped up.</param>
/// <param name="FounderKeys">The identity keys of all founders; null for whoever was
/// invited.</param>
public sealed record FoundingPlan(
    string Name, int Founders, Rules Rules, bool Simulated,
    IReadOnlyCollection<PublicKey>? FounderKeys = null)
{
    /// <summary>Whether this founder has chosen a currency, even one with the default limit.
    /// </summary>
    public bool HasCurrency { get; init; }

    /// <summary>Whether the owner of this identity key may be a founder.</summary>
    public bool Admits(MemberRecord member) =>
        FounderKeys is null || FounderKeys.Contains(member.IdentityKey);

    /// <summary>Why it may not, for people; null when it may.</summary>
    public string? WhyNotAdmitted(MemberRecord member) =>
        Admits(member) ? null : "its identity key is not in network.founderKeys";

    /// <summary>
    /// What somebody else wants otherwise, for people; null when both want the same.
    /// </summary>
    public string? DifferenceTo(int founders, Rules rules, bool simulated) =>
        founders != Founders ? $"it expects {founders} founders, but this node expects {Founders}"
        : simulated != Simulated
            ? $"its simulated setting is {Word(simulated)}, but this node's is {Word(Simulated)}"
        : !Edition.Of(rules).IsKnown
            ? $"its initial rules need {Edition.Of(rules)}, but this node supports only up to "
                + $"{Edition.Newest}; update this node"
        : FoundingRules.FindDifference(Rules, rules, HasCurrency);

    /// <summary>
    /// Why somebody cannot found with this candidate, for people; null when it can.
    /// </summary>
    /// <param name="candidate">Who asks.</param>
    /// <param name="asked">What it wants to found, and its clock.</param>
    /// <param name="wall">The own clock.</param>
    public string? DifferenceTo(MemberRecord candidate, FoundingAsked asked, Timestamp wall)
    {
        long aheadMs = asked.Wall.UnixMs - wall.UnixMs;
        return WhyNotAdmitted(candidate)
            ?? DifferenceTo(asked.Founders, asked.Rules, asked.Simulated)
            ?? (Math.Abs(aheadMs) > FoundingLimits.ClocksApartMaxMs
                ? $"its clock is {Math.Abs(aheadMs) / 1_000} s {(aheadMs > 0 ? "ahead" : "behind")}"
                : null);
    }

    /// <summary>
    /// Why a candidate will not sign a draft, or no longer stands by one that it signed; null when
    /// it may.
    /// </summary>
    /// <param name="draft">The draft.</param>
    /// <param name="self">Who is to sign it.</param>
    /// <param name="wall">Its clock.</param>
    public string? WhyDeclined(GenesisDraft draft, MemberRecord self, Timestamp wall) =>
        draft.Name != Name ? $"its network name is '{draft.Name}', but this node's is '{Name}'"
        : DifferenceTo(draft.Founders.Length, draft.Rules, draft.Simulated) is { } other ? other
        : draft.Time.UnixMs > wall.UnixMs + FoundingLimits.ClockAheadMaxMs
            ? $"its time is {(draft.Time.UnixMs - wall.UnixMs) / 1_000} s ahead of this node's"
        : !draft.Founders.All(founder => Admits(founder.Member))
            ? "it names a founder whose identity key is not in network.founderKeys"
        : draft.FounderOf(self.Company) != self
            ? "it lists this company with a different name or key"
        : null;

    private static string Word(bool value) => value ? "true" : "false";
}
