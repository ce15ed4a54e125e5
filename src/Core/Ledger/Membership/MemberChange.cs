using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A change of the membership. Its id is the hash of its content, so identical proposals from
/// different members are the same change. The numbers of the kinds are never reused.
/// </summary>
public abstract record MemberChange
{
    private const string Tag = "tomada/v1/member-change";

    private static readonly UnionCodec<MemberChange> s_codec = new UnionCodec<MemberChange>()
        .Case(1, Admit.Codec)
        .Case(2, Suspend.Codec)
        .Case(3, Remove.Codec)
        .Case(4, Replace.Codec)
        .Case(5, Depart.Codec)
        .Case(6, Rotate.Codec)
        .Case(7, ReplaceKeys.Codec)
        .Case(20, Recover.Codec);

    private MemberChange()
    {
    }

    public static Codec<MemberChange> Codec => s_codec;

    /// <summary>Every kind there is, for tests that each is handled.</summary>
    public static IEnumerable<Type> Kinds => s_codec.Types;

    /// <summary>The change's id: hash of its canonical bytes.</summary>
    public Digest Id => Digest.Tagged(Tag, Codec.Encode(this));

    /// <summary>The kind's name, as in the API: "Admit".</summary>
    public string Kind => s_codec.CaseOf(this).Name;

    /// <summary>Who becomes a member by it; null when nobody does.</summary>
    public SignedMember? Joining => this switch
    {
        Admit admit => admit.Member,
        Replace replace => replace.Successor,
        _ => null,
    };

    /// <summary>The complete set of keys that it puts in force; null if it brings none.</summary>
    public MemberRecord? NewKeys => this is ReplaceKeys keys ? keys.Keys.Member : Joining?.Member;

    /// <summary>Who is no member any more after it; null when everybody stays.</summary>
    public CompanyId? Leaving => this switch
    {
        Suspend suspend => suspend.Company,
        Remove remove => remove.Company,
        Replace replace => replace.Company,
        Depart depart => depart.Company,
        _ => null,
    };

    /// <summary>Lists every company that is no longer a member after the change.</summary>
    public IEnumerable<CompanyId> AllLeaving() => this is Recover recover ? recover.Plan.Removed
        : Leaving is { } leaving ? [leaving]
        : [];

    /// <summary>Whether the company decides it for itself, without anybody's vote.</summary>
    public bool IsOwnWill =>
        this is Depart or Rotate or ReplaceKeys { RecoverySignature: not null };

    /// <summary>A company joins the network.</summary>
    /// <param name="Member">The company's member record, signed with its identity key.</param>
    public sealed record Admit(SignedMember Member) : MemberChange
    {
        public static new Codec<Admit> Codec { get; } = RecordCodec<Admit>.Part()
            .Field(1, "member", x => x.Member, SignedMember.Codec);
    }

    /// <summary>A member is suspended and cannot vote until it is admitted again.</summary>
    /// <param name="Company">The member to suspend.</param>
    /// <param name="Reason">The reason, as free text.</param>
    public sealed record Suspend(CompanyId Company, string Reason) : MemberChange
    {
        public static new Codec<Suspend> Codec { get; } = RecordCodec<Suspend>.Part()
            .Field(1, "company", x => x.Company, CompanyId.Codec)
            .Field(2, "reason", x => x.Reason, Codecs.Text(1, LedgerLimits.TextMax));
    }

    /// <summary>A member is removed from the network.</summary>
    /// <param name="Company">The member to remove.</param>
    /// <param name="Reason">The reason, as free text.</param>
    public sealed record Remove(CompanyId Company, string Reason) : MemberChange
    {
        public static new Codec<Remove> Codec { get; } = RecordCodec<Remove>.Part()
            .Field(1, "company", x => x.Company, CompanyId.Codec)
            .Field(2, "reason", x => x.Reason, Codecs.Text(1, LedgerLimits.TextMax));
    }

    /// <summary>
    /// A member is replaced by another company, so the number of members is unchanged.
    /// </summary>
    /// <param name="Company">The member that leaves.</param>
    /// <param name="Successor">The company that joins in its place.</param>
    /// <param name="Reason">The reason, as free text.</param>
    public sealed record Replace(CompanyId Company, SignedMember Successor, string Reason)
        : MemberChange
    {
        public static new Codec<Replace> Codec { get; } = RecordCodec<Replace>.Part()
            .Field(1, "company", x => x.Company, CompanyId.Codec)
            .Field(2, "successor", x => x.Successor, SignedMember.Codec)
            .Field(3, "reason", x => x.Reason, Codecs.Text(1, LedgerLimits.TextMax));
    }

    /// <summary>A member leaves the network voluntarily.</summary>
    public sealed record Depart(CompanyId Company) : MemberChange
    {
        public static new Codec<Depart> Codec { get; } = RecordCodec<Depart>.Part()
            .Field(1, "company", x => x.Company, CompanyId.Codec);
    }

    /// <summary>
    /// Members continue the ledger without a quorum of voting keys. Only a recovery block makes
    /// this change; it cannot be proposed.
    /// </summary>
    /// <param name="Plan">The participants, their new voting keys and the removed members.</param>
    public sealed record Recover(RecoveryPlan Plan) : MemberChange
    {
        public static new Codec<Recover> Codec { get; } = RecordCodec<Recover>.Part()
            .Field(1, "plan", x => x.Plan, RecoveryPlan.Codec);
    }

    /// <summary>A member changes one of its keys.</summary>
    public sealed record Rotate(CompanyId Company, KeyChange Key) : MemberChange
    {
        public static new Codec<Rotate> Codec { get; } = RecordCodec<Rotate>.Part()
            .Field(1, "company", x => x.Company, CompanyId.Codec)
            .Field(2, "key", x => x.Key, KeyChange.Codec);
    }

    /// <summary>
    /// A member or former member gets three new keys and keeps its id. The change needs either the
    /// votes of a quorum or the signature of the company's recovery key. It needs edition 3.
    /// </summary>
    /// <param name="Keys">The new keys, signed with the new identity key. The company keeps the
    /// name that it has on the ledger.</param>
    /// <param name="VotingProof">The signature of the new voting key.</param>
    /// <param name="RecoverySignature">The signature of the company's recovery key. If absent, the
    /// members vote on the change, and it also removes the recovery key.</param>
    public sealed record ReplaceKeys(
        SignedMember Keys, byte[] VotingProof, byte[]? RecoverySignature = null) : MemberChange
    {
        private const string VotingTag = "tomada/v1/replacement-voting-key";
        private const string RecoveryTag = "tomada/v1/recover-keys";

        public static new Codec<ReplaceKeys> Codec { get; } = RecordCodec<ReplaceKeys>.Part()
            .Field(1, "keys", x => x.Keys, SignedMember.Codec)
            .Field(2, "votingProof", x => x.VotingProof, Signing.SignatureCodec)
            .Optional(3, "recoverySignature", x => x.RecoverySignature, Signing.SignatureCodec);

        /// <summary>The company that gets the keys.</summary>
        public CompanyId Company => Keys.Member.Company;

        /// <summary>Returns what the new voting key signs if the recovery key approves.</summary>
        public static byte[] VotingMessage(MemberRecord keys) =>
            Signing.Message(VotingTag, MemberRecord.Codec.Encode(keys));

        /// <summary>
        /// Returns what the new voting key signs if the members vote. The message differs, because
        /// a stolen recovery key could otherwise use up these keys and so end the vote.
        /// </summary>
        public static byte[] VotingMessageForVote(MemberRecord keys) =>
            Signing.Message(VotingTag, MemberRecord.Codec.Encode(keys), "vote"u8.ToArray());

        /// <summary>Returns what the recovery key signs.</summary>
        public static byte[] RecoveryMessage(Digest network, MemberRecord keys) =>
            Signing.Message(RecoveryTag, network.ToArray(), MemberRecord.Codec.Encode(keys));

        /// <summary>Checks the signatures of the new identity key and voting key.</summary>
        public bool IsProven(VerifySignature verify) => Keys.IsValid(verify) && verify(
            Keys.Member.VotingKey,
            IsOwnWill ? VotingMessage(Keys.Member) : VotingMessageForVote(Keys.Member),
            VotingProof);

        /// <summary>Returns the company's record with the new keys.</summary>
        public MemberRecord Applied(MemberRecord before) => Keys.Member with { Name = before.Name };
    }
}
