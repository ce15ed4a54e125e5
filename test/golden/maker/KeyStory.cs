using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;
using Tomada.Transparency;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>A member changes its keys, and is proven to have lied with them.</summary>
internal static class KeyStory
{
    private static readonly string[] s_pair = ["one", "other"];

    public static void Tell(Chain chain, CompanyId company)
    {
        Rotated(chain, company);
        TwoVotes(chain, company);
        TwoHeadsOf(chain, company);
    }

    private static void Rotated(Chain chain, CompanyId company)
    {
        // Which of the two comes first is chance; a TLS key signs nothing here.
        foreach (string name in s_pair)
        {
            chain.Add(
                chain.Sign(company, new RotateKey(
                    new KeyChange.TlsKey(new Digest(Company.Seed($"tls {name}"))))),
                "?key: another key of this company waits for its turn");
        }

        chain.Seal();
        Ed25519Key identity = Company.KeyOf("second identity");
        Ed25519Key voting = Company.KeyOf("second voting");
        chain.No(
            company,
            new RotateKey(new KeyChange.TlsKey(chain[A].TlsKeyHash)),
            "key: it is or was somebody's on this ledger");
        chain.No(
            company,
            new RotateKey(new KeyChange.IdentityKey(identity.Public, new byte[64])),
            "key: the new key did not sign for it");
        chain.Seal();
        chain.Ok(company, new RotateKey(new KeyChange.IdentityKey(
            identity.Public, ProofOf(identity))));
        chain.Seal();

        // A new identity key takes effect after a delay.
        chain.Skip(TimeSpan.FromDays(1));
        chain.Seal();
        chain[company].Identity = identity;
        chain.Ok(company, new RotateKey(new KeyChange.VotingKey(voting.Public, ProofOf(voting))));
        chain.Seal();
        chain[company].Voting = voting;

        byte[] ProofOf(Ed25519Key key) =>
            key.Sign(KeyChange.SignedMessage(chain.State.Network, company, key.Public));
    }

    private static void TwoVotes(Chain chain, CompanyId guilty)
    {
        // The new key is in force from here on.
        long height = chain.State.Height + 1;
        Evidence good = Contradiction(chain, guilty, height);
        chain.Ok(A, new ReportEquivocation(good));
        chain.Seal();
        Evidence next = Contradiction(chain, guilty, height - 1);
        next = next with { First = next.First with { Signature = good.First.Signature } };
        Evidence third = Contradiction(chain, guilty, height + 1);
        third = third with { Second = third.Second with { Signature = good.First.Signature } };
        Evidence abroad = Contradiction(chain, guilty, height + 2) with { Network = Nothing };
        (Evidence Evidence, string Refusal)[] all =
        [
            (good with { Second = good.First }, "the votes do not contradict each other"),
            (good, "is on the ledger already"),
            (Contradiction(chain, guilty, 1), "br-ddd had no voting key at that height"),
            (abroad, "evidence: network: the votes are of another network"),
            (next, "evidence: first: not signed by this key"),
            (third, "evidence: second: not signed by this key"),
        ];
        foreach ((Evidence evidence, string refusal) in all)
        {
            chain.No(B, new ReportEquivocation(evidence), refusal);
        }

        chain.Seal();
    }

    /// <summary>Two endorsements of one height.</summary>
    public static Evidence Contradiction(Chain chain, CompanyId guilty, long height)
    {
        SignedVote[] votes = [.. s_pair.Select(value =>
        {
            VoteContent content = new(
                VoteType.Endorse, height, 0, new Digest(Company.Seed($"{value} {height}")));
            return SignedVote.Of(content, guilty, chain[guilty].Voting.Sign(
                content.SignedBytes(chain.State.Network, chain.State.GovernanceRoot)));
        })];
        return Evidence.Of(
            chain.State.Network, chain.State.GovernanceRoot, votes[0], votes[1])!;
    }

    private static void TwoHeadsOf(Chain chain, CompanyId guilty)
    {
        PublicKey key = chain[guilty].Identity.Public;
        TwoHeads good = Heads(chain, guilty, 9);
        chain.Ok(A, new ReportTwoHeads(good, key));
        chain.Seal();
        TwoHeads other = Heads(chain, guilty, 10);
        (TwoHeads Evidence, PublicKey Key, string Refusal)[] all =
        [
            (good, key, "is on the ledger already"),
            (other, chain[A].Identity.Public, "identityKey: br-ddd never had this key"),
            (
                other with { Network = Nothing },
                key,
                "evidence: network: the heads are of another network"),
            (
                other with { Second = other.First },
                key,
                "evidence: heads: they do not contradict each other"),
            (
                other with { First = other.First with { UnixSeconds = 1 } },
                key,
                "evidence: first: not signed by this key"),
            (
                other with { Second = other.Second with { UnixSeconds = 1 } },
                key,
                "evidence: second: not signed by this key"),
        ];
        foreach ((TwoHeads evidence, PublicKey by, string refusal) in all)
        {
            chain.No(B, new ReportTwoHeads(evidence, by), refusal);
        }

        chain.Seal();
    }

    private static TwoHeads Heads(Chain chain, CompanyId guilty, long size)
    {
        SignedHead[] heads = [.. s_pair.Select(name => SignedHead.Sign(
            new Checkpoint(
                Checkpoint.OriginOf(chain.State.Network),
                size,
                new Digest(Company.Seed($"{name} {size}"))),
            guilty,
            chain.State.Time.UnixMs / 1_000,
            chain[guilty].Identity.Sign))];
        return TwoHeads.Of(chain.State.Network, guilty, heads[0], heads[1])!;
    }
}
