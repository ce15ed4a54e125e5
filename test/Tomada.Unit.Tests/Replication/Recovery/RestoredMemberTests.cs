using System.Collections.Immutable;
using CsCheck;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;
using static Tomada.Replication.Tests.Companies;

namespace Tomada.Replication.Tests.Recovery;

/// <summary>
/// A member restores a backup from any moment of a history in which others join and leave. Its
/// operator asks for a break at once, and signs whatever the node allows.
/// </summary>
public class RestoredMemberTests
{
    private const int StepMs = 500;

    private enum Change
    {
        Publish,
        Admit,
        Leave,
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_ledger_splits_only_by_force(int founders) => Gen.Select(
        Gen.Enum<Change>().Array[0, 5], Gen.Int[0, 100],
        Gen.Int[0, (int)PeerLimits.RecoveryWait.TotalMilliseconds - StepMs], Gen.Bool).Sample(
        (changes, backupPercent, connectsAfterMs, arePruned) =>
        {
            History history = new(founders);
            Array.ForEach([Change.Publish, .. changes, Change.Admit], history.Make);
            SmallNetwork network = history.Network;
            CompanyId peer = network.Running[^1];
            AppendedBlock[] chain = [.. network.BlocksOf(A)];
            AppendedBlock[] backup = chain[..Math.Max(1, chain.Length * backupPercent / 100)];

            history.Restore(backup);
            LedgerState restored = network[A].State;
            Assert.False(history.TrySign(connectsAfterMs));
            history.Connect(arePruned);
            Assert.False(history.TrySign(ReplicationLimits.RecoveryCatchUpMs + 5_000));

            LedgerState current = network[peer].State;
            Assert.Equal(arePruned ? restored.Tip : current.Tip, network[A].State.Tip);
            if (!arePruned && !restored.Members.Keys.SequenceEqual(current.Members.Keys))
            {
                Assert.Same(RecoveryStatus.Idle, network[A].Recovery);
            }
            else if (arePruned)
            {
                Assert.True(history.TrySign(StepMs, isForced: true), $"{network[A].Recovery}");
            }
        },
        iter: 15);

    [Fact]
    public void A_sole_member_without_any_peer_signs_after_the_wait()
    {
        History history = new(founders: 1);
        history.Make(Change.Publish);
        history.Restore([.. history.Network.BlocksOf(A)]);

        Assert.False(history.TrySign((long)PeerLimits.RecoveryWait.TotalMilliseconds - StepMs));
        Assert.True(history.TrySign(StepMs));
    }

    private sealed class History(int founders)
    {
        private readonly Dictionary<CompanyId, long> _numbers = [];
        private long _startedMs;
        private int _companies = founders;
        private bool _isConnected;

        public SmallNetwork Network { get; } = new(ClusterCompanies.Found(founders, true));

        public void Make(Change change)
        {
            if (change == Change.Admit)
            {
                Admit(ClusterCompanies.Member(_companies++));
            }
            else if (change == Change.Leave && Network.Running is [_, var oldest, ..])
            {
                Submit(oldest, new Leave());
                Settle();
                Network.Running.Remove(oldest);
                TellReachable();
            }
            else
            {
                Submit(A, Site(A, Network[A].State.Height));
            }

            Assert.Equal(Network.Running, Network[A].State.Members.Keys);
        }

        public void Restore(AppendedBlock[] backup)
        {
            Network.Arrives = (from, to, _) => from != A && to != A;
            Network.Lost.Add(A);
            Network.Start(A, [], [], backup);
            Network.Give(A, new ReplicatorInput.PeersReachable([]));
            _startedMs = Network.NowMs;

            PublicKey key = StandInSignatures.KeyOf(5_000);
            byte[] proof = StandInSignatures.SignerOf(key)(
                KeyChange.SignedMessage(Network.Genesis.NetworkId, A, key));
            Network.Held[A] = [key];
            Network.Give(A, new ReplicatorInput.Recover([A], new(key, proof), IsBreak: true));
        }

        public void Connect(bool arePruned)
        {
            _isConnected = true;
            Network.Arrives = (_, to, message) => to != A || !arePruned
                || message is not (PeerMessage.BlockAnswer
                    or PeerMessage.Voting { Message: ConsensusMessage.Decided });
            TellReachable();
        }

        /// <summary>Lets time pass, and returns whether the restored node has signed.</summary>
        public bool TrySign(long forMs, bool isForced = false)
        {
            for (long passed = 0; passed < forMs; passed += StepMs)
            {
                Network.Pass(StepMs);
                PeerHeights peers = new(
                    Network.Running.Where(each => _isConnected && each != A)
                        .ToImmutableSortedDictionary(x => x, x => Network[x].State.Height),
                    TimeSpan.FromMilliseconds(Network.NowMs - _startedMs));
                RecoveryStatus status = Network[A].Recovery;
                string? risk = SplitGuard.WhyNotSign(Network[A].State.Height, status, peers);
                if (status.Draft is { } draft && (risk is null || isForced))
                {
                    Network.Give(A, new ReplicatorInput.SignRecovery(draft.Digest));
                    Assert.Contains(Network.BlocksOf(A), x => x.Applied.Digest == draft.Digest);
                    return true;
                }
            }

            return false;
        }

        private void Admit(SignedMember joiner)
        {
            CompanyId[] members = [.. Network.Running];
            Network.Running.Add(joiner.Member.Company);
            Network.Start(joiner.Member.Company, [], []);
            TellReachable();
            ProposeMember vote = new(new MemberChange.Admit(joiner));
            Array.ForEach(members, each => Submit(each, vote));
            Settle();
        }

        private void Settle()
        {
            for (int round = 0; round < 4; round++)
            {
                Network.Pass(1_000);
                foreach (CompanyId each in Network.Running.ToArray())
                {
                    MemberRecord own =
                        ClusterCompanies.Member(ClusterCompanies.NumberOf(each)).Member;
                    if (MemberDuties.NextReady(
                        Network[each].State, own, [.. Network.Running], Network.Now) is { } ready)
                    {
                        Submit(each, ready);
                    }
                }
            }
        }

        private void Submit(CompanyId company, Body body)
        {
            long number = _numbers[company] = _numbers.GetValueOrDefault(company) + 1;
            Transaction transaction = new(
                Network.Genesis.NetworkId, company, 0, number,
                new Timestamp(Network.Now.UnixMs + 60_000), body);
            Network.Submit(
                company, SignedTransaction.Sign(transaction, ClusterCompanies.IdentityOf(company)));
            Network.Pass(1_000);
        }

        private void TellReachable() => Network.Running.ForEach(
            each => Network.Give(each, new ReplicatorInput.PeersReachable([.. Network.Running])));
    }
}
