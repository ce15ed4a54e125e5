using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Membership;

/// <summary>The key changes that the tests of this folder submit.</summary>
internal static class KeyWorld
{
    public static RotateKey Identity(this LedgerWorld world, CompanyId company, string name) =>
        new(new KeyChange.IdentityKey(Key(name), world.Proof(company, name)));

    public static RotateKey Voting(this LedgerWorld world, CompanyId company, string name) =>
        new(new KeyChange.VotingKey(Key(name), world.Proof(company, name)));

    /// <param name="world">The ledger.</param>
    /// <param name="company">The company that sets the key.</param>
    /// <param name="name">Names the new key.</param>
    /// <param name="signer">Names the recovery key that signs for it.</param>
    public static RotateKey Recovery(
        this LedgerWorld world, CompanyId company, string name, string? signer = null)
    {
        byte[] message =
            KeyChange.RecoveryKey.RecoveryMessage(world.State.Network, company, Key(name));
        return new(new KeyChange.RecoveryKey(
            Key(name),
            world.Proof(company, name),
            signer is null ? null : Sign(Key(signer), message)));
    }

    /// <summary>Returns a request for new keys that a recovery key has signed.</summary>
    public static ProposeMember Recovered(
        this LedgerWorld world, CompanyId company, string name, string signer)
    {
        MemberChange.ReplaceKeys change = NewKeys(company, name, isForVote: false);
        byte[] message =
            MemberChange.ReplaceKeys.RecoveryMessage(world.State.Network, change.Keys.Member);
        return new(change with { RecoverySignature = Sign(Key(signer), message) });
    }

    /// <summary>Gives a company its first recovery key, and waits until it is in force.</summary>
    public static void SetRecoveryKey(this LedgerWorld world, CompanyId company, string name)
    {
        Assert.Null(world.Rejection(company, world.Recovery(company, name)));
        world.AppendAt(world.State.Time.Plus(TimeSpan.FromDays(1)));
        Assert.Equal(Key(name), RecoveryKeyHistory.Current(world.State, company));
    }

    /// <summary>Submits a transaction; returns null if it was applied.</summary>
    public static ReasonCode? Rejection(this LedgerWorld world, CompanyId sender, Body body) =>
        world.Submit(sender, body).Outcome.Reason?.Code;

    public static void VoteFor(this LedgerWorld world, MemberChange change, params CompanyId[] all)
    {
        foreach (CompanyId voter in all)
        {
            Assert.Null(world.Rejection(voter, new ProposeMember(change)));
        }
    }

    /// <summary>Returns why the next block would not take a transaction; null if it would.
    /// </summary>
    public static string? WhyNotAdmitted(this LedgerWorld world, SignedTransaction transaction) =>
        Admission.Refuse(
            world.State, transaction, world.State.Time.Plus(TimeSpan.FromSeconds(1)), Verify);

    private static byte[] Proof(this LedgerWorld world, CompanyId company, string name) =>
        Sign(Key(name), KeyChange.SignedMessage(world.State.Network, company, Key(name)));
}
