using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Audit.Tests.Splits;

/// <summary>
/// Forks whose second value was locked before its ballot: the certificates are in harmony, and the
/// proof is in what honest members heard and keep for a day.
/// </summary>
public class LockedForkTests
{
    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(6)]
    public void A_lock_in_a_ballot_between_hides_nobody_from_what_members_kept(int n)
    {
        // One is decided in ballot 0. In ballot 1 the liars promise as if they had accepted
        // nothing, and the other is locked; in ballot 2 the honest may accept it too.
        Fork fork = new(n);
        CompanyId[] second = fork.WithLiars(first: false);
        Justification hidden = fork.Forger.Promise(1, second);
        Certificate locked = fork.Forger.Certify(
            VoteType.Endorse, 1, fork.Other.Digest, second);
        Named(
            fork,
            fork.Forger.Decide(fork.One, 0, fork.WithLiars(first: true), null),
            fork.Forger.Decide(
                fork.Other, 2, fork.WithLiars(first: true),
                fork.Forger.Promise(2, second, locked)),
            [.. MessageVotes.Of(hidden), .. MessageVotes.Of(locked)],
            EvidenceKind.HiddenLock);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(6)]
    public void Two_values_locked_in_one_ballot_show_who_endorsed_both(int n)
    {
        // The liars endorse both in ballot 0. One is decided there; the other is locked, and
        // decided in ballot 1, where its lock is the highest that is shown.
        Fork fork = new(n);
        Certificate decided = fork.Forger.Certify(
            VoteType.Endorse, 0, fork.One.Digest, fork.WithLiars(first: true));
        CompanyId[] second = fork.WithLiars(first: false);
        Certificate locked = fork.Forger.Certify(
            VoteType.Endorse, 0, fork.Other.Digest, second);
        Named(
            fork,
            fork.Forger.Decide(fork.One, 0, fork.WithLiars(first: true), null),
            fork.Forger.Decide(
                fork.Other, 1, fork.WithLiars(first: true),
                fork.Forger.Promise(1, second, locked)),
            [.. MessageVotes.Of(decided)],
            EvidenceKind.TwoEndorsements);
    }

    /// <summary>Compares the two mirrors without those votes, then with them.</summary>
    private static void Named(
        Fork fork,
        ConsensusMessage.Decided one,
        ConsensusMessage.Decided other,
        ImmutableArray<SignedVote> heard,
        EvidenceKind kind)
    {
        using TestMirror first = fork.Forger.Mirror(one, [fork.Honest[^1]]);
        using TestMirror second = fork.Forger.Mirror(other, [fork.Honest[0]]);
        SplitReport blind = SplitView.Compare([first.Folder, second.Folder], TestMirror.Verify);
        Assert.Empty(blind.Guilty);
        Assert.Contains(
            "--votes 1'", Assert.Single(blind.Report.Findings).What, StringComparison.Ordinal);

        HeardVotes kept = new([new HeardHeight(1, fork.Forger.Members.Hash, heard)]);
        foreach (TestMirror mirror in (TestMirror[])[first, second])
        {
            string file = Path.Combine(mirror.Folder.VotesFolder(1), "kept");
            MirrorFolder.Write(file, HeardVotes.Codec.Encode(kept));
            SplitReport report =
                SplitView.Compare([first.Folder, second.Folder], TestMirror.Verify);
            Assert.Equal(fork.Liars, report.Guilty);
            Assert.InRange(report.Guilty.Count, Quorum.LiarsToFork(fork.Forger.Members.N), 100);
            Assert.All(report.Evidence, each => Assert.Equal(kind, each.Kind));
            Assert.DoesNotContain(
                "--votes", Assert.Single(report.Report.Findings).What, StringComparison.Ordinal);
            File.Delete(file);
        }
    }
}
