using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Authentication;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Membership;

/// <summary>Who is who for a node, by the newest state that it has.</summary>
public sealed class KnownCompaniesTests : IDisposable
{
    private static readonly Timestamp s_start = Timestamp.Parse("2026-11-23T12:00:00Z");

    private readonly Ed25519Key _first = new(Digest.Of([1]).ToArray());
    private readonly Ed25519Key _second = new(Digest.Of([2]).ToArray());
    private readonly SignedMember _a;
    private LedgerState _state;
    private long _number;

    public KnownCompaniesTests()
    {
        _a = Signed("br-aaa", _first);
        GenesisDraft draft = new("test", [_a], Rules.Default, s_start, Simulated: true);
        _state = LedgerState.FromGenesis(new Genesis(draft, [_first.Sign(draft.SignedMessage())]));
    }

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
    }

    [Fact]
    public void The_identity_key_says_who_a_company_is_whatever_other_keys_it_shows()
    {
        MemberRecord shown = _a.Member with { TlsKeyHash = Digest.Of([9]) };
        Assert.Equal(Acquaintance.Known, KnownCompanies.Of(_state, shown));
        Assert.Equal(
            Acquaintance.Contradicted,
            KnownCompanies.Of(_state, shown with { IdentityKey = _second.Public }));
        Assert.Equal(
            Acquaintance.Stranger, KnownCompanies.Of(_state, Signed("br-ddd", _second).Member));
    }

    [Fact]
    public void Who_has_not_heard_of_its_own_rotation_is_known_by_its_earlier_key()
    {
        byte[] message = KeyChange.SignedMessage(
            _state.Network, _a.Member.Company, _second.Public);
        Apply(new RotateKey(new KeyChange.IdentityKey(_second.Public, _second.Sign(message))));
        PassKeyDelay();
        Assert.Equal(Acquaintance.Earlier, KnownCompanies.Of(_state, _a.Member));
        Assert.Equal(
            Acquaintance.Known,
            KnownCompanies.Of(_state, _a.Member with { IdentityKey = _second.Public }));
    }

    [Fact]
    public void A_key_that_the_recovery_key_replaced_is_not_known_any_more()
    {
        using Ed25519Key recovery = new(Digest.Of([5]).ToArray());
        using Ed25519Key voting = new(Digest.Of(_second.Public.ToArray()).ToArray());
        Apply(new RotateKey(new KeyChange.RecoveryKey(
            recovery.Public,
            recovery.Sign(
                KeyChange.SignedMessage(_state.Network, _a.Member.Company, recovery.Public)))));
        PassKeyDelay();
        SignedMember next = Signed("br-aaa", _second);
        Apply(new ProposeMember(new MemberChange.ReplaceKeys(
            next,
            voting.Sign(MemberChange.ReplaceKeys.VotingMessage(next.Member)),
            recovery.Sign(MemberChange.ReplaceKeys.RecoveryMessage(_state.Network, next.Member)))));

        Assert.Equal(Acquaintance.Contradicted, KnownCompanies.Of(_state, _a.Member));
        Assert.Equal(Acquaintance.Known, KnownCompanies.Of(_state, next.Member));
    }

    [Fact]
    public void A_proposal_lets_in_whom_it_names_and_shuts_out_nobody_of_the_same_id()
    {
        // Two members, so that a proposal of one stays open.
        SignedMember b = Signed("br-bbb", _second);
        GenesisDraft draft = new("test", [_a, b], Rules.Default, s_start, Simulated: true);
        _state = LedgerState.FromGenesis(new Genesis(
            draft, [_first.Sign(draft.SignedMessage()), _second.Sign(draft.SignedMessage())]));
        using Ed25519Key invented = new(Digest.Of([3]).ToArray());
        using Ed25519Key own = new(Digest.Of([4]).ToArray());
        Apply(new ProposeMember(new MemberChange.Admit(Signed("br-ddd", invented))));

        Assert.Single(_state.Proposals);
        Assert.Equal(
            Acquaintance.Known, KnownCompanies.Of(_state, Signed("br-ddd", invented).Member));
        Assert.Equal(
            Acquaintance.Stranger, KnownCompanies.Of(_state, Signed("br-ddd", own).Member));
    }

    private static SignedMember Signed(string company, Ed25519Key identity)
    {
        using Ed25519Key voting = new(Digest.Of(identity.Public.ToArray()).ToArray());
        MemberRecord member = new(
            CompanyId.Parse(company), company, identity.Public, voting.Public,
            Digest.Of(voting.Public.ToArray()));
        return new SignedMember(member, identity.Sign(member.SignedMessage()));
    }

    private void PassKeyDelay() => _state = BlockExecution.Build(
        _state, [], _state.NextDeadline!.Value, _a.Member.Company, [1], Ed25519.Verify).After;

    private void Apply(Body body)
    {
        Timestamp time = _state.Time.Plus(TimeSpan.FromSeconds(1));
        Transaction content = new(
            _state.Network, _a.Member.Company, 0, ++_number, time.Plus(TimeSpan.FromMinutes(1)),
            body);
        AppliedBlock block = BlockExecution.Build(
            _state, [SignedTransaction.Sign(content, _first.Sign)], time, _a.Member.Company,
            _state.Height == 0 ? null : [1], Ed25519.Verify);
        Assert.Equal(Outcome.Applied, Assert.IsType<TransactionEntry>(block.Entries[0]).Outcome);
        _state = block.After;
    }
}
