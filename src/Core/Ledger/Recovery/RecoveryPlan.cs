using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A member that takes part in a recovery, with its new voting key.</summary>
/// <param name="Company">The member.</param>
/// <param name="Key">A key that has never been a voting key of this network.</param>
public sealed record RecoveryParticipant(CompanyId Company, KeyChange.VotingKey Key)
{
    public static Codec<RecoveryParticipant> Codec { get; } =
        RecordCodec<RecoveryParticipant>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "key", x => x.Key, KeyChange.VotingKey.Codec);
}

/// <summary>How the members change in a recovery block.</summary>
/// <param name="Kind">Whether the block needs to be accepted by its digest.</param>
/// <param name="Participants">The members that sign the block, ordered by company.</param>
/// <param name="Removed">The other members if the participants are fewer than a quorum, and
/// otherwise empty. They keep their debts and claims.</param>
public sealed record RecoveryPlan(
    RecoveryKind Kind,
    ImmutableArray<RecoveryParticipant> Participants,
    ImmutableArray<CompanyId> Removed)
{
    public static Codec<RecoveryPlan> Codec { get; } = RecordCodec<RecoveryPlan>.Part()
        .Field(1, "kind", x => x.Kind, Codecs.Enum<RecoveryKind>())
        .Field(
            2,
            "participants",
            x => x.Participants,
            Codecs.List(RecoveryParticipant.Codec, 1, LedgerLimits.MembersMax))
        .Field(
            3, "removed", x => x.Removed, Codecs.List(CompanyId.Codec, 0, LedgerLimits.MembersMax));

    /// <summary>Lists the members that a recovery by these participants removes.</summary>
    public static ImmutableArray<CompanyId> RemovedBy(
        IReadOnlyCollection<CompanyId> participants,
        ImmutableSortedDictionary<CompanyId, MemberRecord> members) =>
        participants.Count >= Governance.QuorumOf(members.Count)
            ? []
            : [.. members.Keys.Except(participants)];

    /// <summary>Lists the participants' ids.</summary>
    public ImmutableArray<CompanyId> Companies() => [.. Participants.Select(each => each.Company)];

    /// <summary>Returns the company's new voting key; null if it does not take part.</summary>
    public PublicKey? KeyOf(CompanyId company) =>
        Participants.FirstOrDefault(each => each.Company == company)?.Key.Key;

    /// <summary>Returns why these members cannot make this plan; null if they can.</summary>
    public string? WhyNotBy(ImmutableSortedDictionary<CompanyId, MemberRecord> members)
    {
        ImmutableArray<CompanyId> companies = Companies();
        if (!companies.SequenceEqual(members.Keys.Where(companies.Contains)))
        {
            return "the participants are not distinct members in the order of their ids";
        }

        if (Kind == RecoveryKind.Resume && companies.Length < Governance.QuorumOf(members.Count))
        {
            return $"{companies.Length} of {members.Count} members are too few to resume";
        }

        return Removed.SequenceEqual(RemovedBy(companies, members))
            ? null
            : "the removed members do not follow from the participants";
    }

    internal ImmutableSortedDictionary<CompanyId, MemberRecord> After(
        ImmutableSortedDictionary<CompanyId, MemberRecord> members) =>
        members.RemoveRange(Removed).SetItems(Participants.Select(each => KeyValuePair.Create(
            each.Company, members[each.Company] with { VotingKey = each.Key.Key })));
}
