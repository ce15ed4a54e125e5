using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Recovery;

/// <summary>The clock, the links and the course of one recovery history.</summary>
internal sealed class RecoveryWorld
{
    private const int TickMs = 100;

    /// <summary>How long links and nodes keep failing after the outage.</summary>
    private const int FaultsMs = 10_000;

    /// <summary>How long the operators may need after the outage.</summary>
    private const int RecoveryMaxMs = 150_000;

    private readonly PriorityQueue<(int From, int To, byte[] Bytes), (long AtMs, long Order)>
        _wire = new();

    private readonly RecoveryLiar? _liar;
    private readonly int[] _groups;
    private long _sent;
    private long _outageAtMs = long.MaxValue;
    private bool _isDeaf;
    private bool _hasEnded;

    public RecoveryWorld(ulong seed, bool keepsLog)
    {
        Random = new SimulationRandom(seed);
        Script = RecoveryScript.Draw(Random);
        Log = keepsLog ? [] : null;
        Genesis = ClusterCompanies.Found(Script.Members, simulated: true);
        Oracles = new RecoveryOracles(this);
        Nodes = [.. Enumerable.Range(0, Script.Members).Select(i => new RecoveryNode(i, this))];
        _groups = new int[Script.Members];
        _liar = Script.Lie == RecoveryLie.None
            ? null
            : new RecoveryLiar(Nodes[Script.Suspect!.Value], Script.Lie, this)
            {
                RevealsAtMs = Random.Between(20_000, 60_000),
                Favorite = Random.Below(2 * Script.Members),
            };
    }

    public SimulationRandom Random { get; }

    public RecoveryScript Script { get; }

    public Genesis Genesis { get; }

    public RecoveryOracles Oracles { get; }

    public ImmutableArray<RecoveryNode> Nodes { get; }

    public FaultTable Faults { get; } = new();

    public List<string>? Log { get; }

    public long Events { get; set; }

    public long NowMs { get; private set; } = 1_000;

    public Timestamp Now => new(ClusterCompanies.Epoch.UnixMs + NowMs);

    private bool IsFailing => NowMs >= _outageAtMs && NowMs - _outageAtMs < FaultsMs && !_hasEnded;

    public bool IsLiar(RecoveryNode node) => node == _liar?.Node;

    public void Note(Func<string> line) => Log?.Add($"{NowMs,7} {line()}");

    public void Run()
    {
        Fail(Work());
        RecoveryOperators operators = new(this);
        RecoveryNode? recovered = null;
        while (recovered is null && NowMs - _outageAtMs < RecoveryMaxMs)
        {
            Disturb();
            recovered = operators.Act();
            Pass(TickMs);
        }

        // After a mistake, the participants can choose different blocks, or never need to sign.
        ViolationException.Unless(
            recovered is not null || operators.HasChosen || Script.Outage == Outage.Mistake,
            "the participants decide no block after the recovery");
        if (recovered is not null)
        {
            Return(operators, recovered);
        }
    }

    public void Send(RecoveryNode from, OutgoingMessage sent)
    {
        foreach (RecoveryNode to in Nodes.Where(each => AreLinked(from, each)
            && (sent.To is null || sent.To == each.Company)))
        {
            PeerMessage? message = NowMs < _outageAtMs ? sent.Message
                : IsLiar(from) ? _liar!.Say(to, sent.Message)
                : IsLiar(to) ? _liar!.Hear(sent.Message)
                : sent.Message;
            bool isBlock = message is PeerMessage.BlockAnswer
                or PeerMessage.Voting { Message: ConsensusMessage.Decided };
            bool isDecision =
                isBlock || message is PeerMessage.Voting { Message: ConsensusMessage.Accept };
            if (message is null || (_isDeaf && isDecision && Script.Deaf.Contains(to.Number))
                || (IsFailing && Random.Chance(Script.LossPerMillion)))
            {
                continue;
            }

            long delayMs = Random.Between(1, 40) + (isBlock && IsFailing ? Script.BlockDelayMs : 0);
            _wire.Enqueue(
                (from.Number, to.Number, PeerMessage.Codec.Encode(message)),
                (NowMs + delayMs, _sent++));
        }
    }

    /// <summary>Decides some blocks, and returns a backup of each node.</summary>
    private RecoveryDisk[] Work()
    {
        RecoveryDisk[] backups = [.. Nodes.Select(each => each.Disk)];
        foreach (RecoveryNode node in Nodes)
        {
            node.Start();
        }

        Pass(600);
        int blocks = Random.Between(1, 5);
        for (int i = 1; i <= blocks; i++)
        {
            int saved = Random.Below(Nodes.Length);
            backups[saved] = Nodes[saved].Disk;
            _isDeaf = i == blocks;
            Random.Pick(Nodes).Submit();
            Pass(TickMs * Random.Between(1, 4));
        }

        return backups;
    }

    private void Fail(RecoveryDisk[] backups)
    {
        (_outageAtMs, _isDeaf) = (NowMs, false);
        _wire.Clear();
        foreach (RecoveryNode node in Nodes)
        {
            bool takesPart = Script.Participants.Contains(node.Number);
            _groups[node.Number] = takesPart || Script.Outage != Outage.Split ? 0 : -1;
            if (Script.Restored.Contains(node.Number))
            {
                // A restored node has retired its voting key by the time that its operator acts.
                node.Disk = backups[node.Number] with { VotingKeys = [] };
                node.Start();
            }

            if (IsLiar(node) && Script.Lie == RecoveryLie.DropsLocks)
            {
                node.Disk = node.Disk with { Votes = [], VotingKeys = [] };
                node.Start();
            }

            if (!takesPart && Script.Outage == Outage.Gone)
            {
                node.Stop();
            }
        }

        RecoveryNode[] survivors =
            [.. Nodes.Where(each => each.Replicator is not null && _groups[each.Number] == 0)];
        long height = survivors.Where(each => !IsLiar(each)).Max(each => each.Disk.Blocks.Count);
        Oracles.DeliverableHeight = Script.HasPartitions ? 0 : height;
        if (!Script.HasPartitions
            && Script.Participants.All(each => Nodes[each].Disk.Blocks.Count < height))
        {
            Faults.Met(RecoverySimulation.CaughtUp);
        }
    }

    /// <summary>Cuts links, restarts participants, submits transactions and lies.</summary>
    private void Disturb()
    {
        RecoveryNode node = Random.Pick(Nodes);
        if (Random.Below(Script.Outage == Outage.Mistake ? 15 : 40) == 0)
        {
            node.Submit();
        }

        if (Random.Below(30) == 0)
        {
            _liar?.Act();
        }

        for (int i = 0; !IsFailing && i < _groups.Length; i++)
        {
            _groups[i] = Math.Min(0, _groups[i]);
        }

        if (IsFailing && Script.HasPartitions && _groups[node.Number] >= 0 && Random.Below(8) == 0)
        {
            _groups[node.Number] = Random.Below(2);
        }

        if (IsFailing && Script.Participants.Contains(node.Number) && Random.Below(40) == 0)
        {
            Note(() => $"{node.Company} restarts");
            bool isSigned = node.Replicator!.Recovery.IsSigned;
            Faults.Met(RecoverySimulation.RestartedSigned, isSigned ? 1 : 0);
            node.Start();
        }
    }

    /// <summary>Brings the absent members back. Each follows or reports a conflict.</summary>
    private void Return(RecoveryOperators operators, RecoveryNode recovered)
    {
        // All links are new, as after the restart that follows a repair.
        _hasEnded = true;
        for (int i = 0; i < _groups.Length; i++)
        {
            _groups[i] = i;
        }

        Pass(ReplicationLimits.RecoveryResendMs);
        Array.Clear(_groups);
        foreach (RecoveryNode node in Nodes.Where(each => each.Replicator is null))
        {
            node.Start();
        }

        long height = recovered.Disk.Blocks.Count;
        for (long endMs = NowMs + 40_000; !Nodes.All(IsSettled); Pass(TickMs))
        {
            ViolationException.Unless(NowMs < endMs, "a member does not follow the recovery");
            operators.AcceptBreaks(recovered);
        }

        // A node that was behind the recovery block hears of it again with the next announcement.
        Pass(3 * TickMs);
        long announcedMs = NowMs + ReplicationLimits.RecoveryAnnounceMs;
        while (NowMs < announcedMs && Nodes.Any(IsUnaware))
        {
            Pass(TickMs);
        }

        Oracles.CheckEnd(recovered);

        bool IsUnaware(RecoveryNode node) => !IsLiar(node)
            && node.Replicator!.Recovery.Conflict is null
            && !RecoveryOracles.AreOneChain(node, recovered);

        bool IsSettled(RecoveryNode node) => IsLiar(node) || node.Disk.Blocks.Count >= height
            || !RecoveryOracles.AreOneChain(node, recovered);
    }

    private bool AreLinked(RecoveryNode one, RecoveryNode other) =>
        one != other && one.Replicator is not null && other.Replicator is not null
        && _groups[one.Number] == _groups[other.Number];

    private void Pass(long ms)
    {
        for (long endMs = NowMs + ms; NowMs < endMs;)
        {
            long tickMs = NowMs + TickMs;
            foreach (RecoveryNode node in Nodes)
            {
                Connect(node);
            }

            while (_wire.TryPeek(out var message, out var due) && due.AtMs <= tickMs)
            {
                _wire.Dequeue();
                NowMs = Math.Max(NowMs, due.AtMs);
                if (AreLinked(Nodes[message.From], Nodes[message.To]))
                {
                    Nodes[message.To].Give(
                        new ReplicatorInput.Received(Nodes[message.From].Company, message.Bytes));
                }
            }

            NowMs = tickMs;
            foreach (RecoveryNode node in Nodes)
            {
                node.Give(new ReplicatorInput.Tick(NowMs, Now));
            }
        }
    }

    private void Connect(RecoveryNode node)
    {
        IEnumerable<CompanyId> peers =
            Nodes.Where(each => AreLinked(node, each)).Select(each => each.Company);
        if (node.Reachable?.SequenceEqual(peers) != true)
        {
            node.Reachable = [.. peers];
            node.Give(new ReplicatorInput.PeersReachable(node.Reachable));
        }
    }
}
