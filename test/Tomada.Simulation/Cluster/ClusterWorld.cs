using System.Collections.Immutable;
using System.Diagnostics;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Simulation.Consensus;
using Tomada.Simulation.Defects;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// All nodes of one history, and the virtual time in which things happen to them.
/// </summary>
internal sealed class ClusterWorld
{
    private const int HandlerPeriodMs = 400;
    private const int LoadPeriodMs = 100;
    private readonly PriorityQueue<ClusterHappening, (long Ms, long Order)> _queue = new();
    private readonly List<ClusterNode> _nodes = [];
    private readonly ImmutableArray<WantedChange> _wanted;
    private long _order;

    public ClusterWorld(ulong seed, ClusterOptions options)
    {
        KeepsLog = options.KeepsLog;
        Defect = options.Defect;
        Random = new SimulationRandom(seed);
        Plan = options.Plan ?? PlanDraw.Of(Random);
        if (options.Plan is null && !options.AllPay)
        {
            Plan = MoneyPlan.DrawnFor(Plan, new SimulationRandom(~seed));
        }

        Genesis = ClusterCompanies.Found(Plan.N, Plan.IsSimulated, Plan.Money is not null);
        LedgerState founded = LedgerState.FromGenesis(Genesis);
        Oracles = new ClusterOracles(
            founded, Plan, () => NowMs, () => _nodes.Exists(node => !node.IsUp));
        Network = founded.Network;
        _wanted = WantedChange.Of(Plan, Network);
        for (int i = 0; i < Plan.N + (Plan.HasNewcomer ? 1 : 0); i++)
        {
            int skewMs = Random.Between(-Plan.ClockSkewMaxMs, Plan.ClockSkewMaxMs);
            _nodes.Add(new ClusterNode(this, ClusterCompanies.Company(i), i, skewMs));
        }

        Links = new ClusterLinks(this, _nodes);
        Crash = new ClusterCrash(this);
        Story = new ClusterStory(this, _nodes, _wanted);
    }

    public SimulationRandom Random { get; }

    public ClusterPlan Plan { get; private set; }

    public Genesis Genesis { get; }

    public Digest Network { get; }

    public NodeDefect Defect { get; }

    public ClusterOracles Oracles { get; }

    public ClusterLinks Links { get; }

    public ClusterCrash Crash { get; }

    public ClusterStory Story { get; }

    public long NowMs { get; private set; }

    public long Events { get; private set; }

    public bool IsHealed { get; private set; }

    public bool KeepsLog { get; }

    public List<string> Log { get; } = [];

    /// <summary>Changes of the members as they took effect.</summary>
    public List<ClusterChangeMet> Changes { get; } = [];

    /// <summary>The longest chain of any disk.</summary>
    public ClusterChain Chain
    {
        get
        {
            VirtualDisk disk = _nodes.MaxBy(each => each.Disk.Height)!.Disk;
            ImmutableArray<ConsensusMessage.Decided>.Builder blocks =
                ImmutableArray.CreateBuilder<ConsensusMessage.Decided>();
            for (long height = 1; height <= disk.Height; height++)
            {
                blocks.Add(disk.ReadBlock(height)!);
            }

            return new ClusterChain(Genesis, blocks.ToImmutable());
        }
    }

    public void Run()
    {
        Note($"plan {Plan}");
        At(Plan.FaultsUntilMs, new ClusterHappening.Healed());
        At(HandlerPeriodMs, new ClusterHappening.HandlersWoke());
        if (Plan.LoadUntilMs > 0)
        {
            At(HandlerPeriodMs, new ClusterHappening.LoadCame());
        }

        if (Plan.CutNode >= 0)
        {
            At(Plan.CutAtMs, new ClusterHappening.CutChanged(Plan.CutNode));
            At(Plan.CutAtMs + Plan.CutMs, new ClusterHappening.CutChanged(-1));
        }

        if (Plan.JumpNode >= 0)
        {
            At(Plan.JumpAtMs, new ClusterHappening.ClockJumped());
        }

        foreach (ClusterNode node in _nodes)
        {
            int from = node.Index < Plan.N ? Random.Between(0, 500) : Plan.NewcomerFromMs;
            At(from, new ClusterHappening.Restarted(node));
        }

        if (Plan.DiskLoss == DiskLoss.OlderCopy)
        {
            At(Plan.CopyAtMs, new ClusterHappening.DiskCopied());
        }

        while (!Story.IsOver()
            && _queue.TryDequeue(out ClusterHappening? next, out (long Ms, long) at))
        {
            NowMs = at.Ms;
            Events++;
            if (Events > ClusterSimulation.EventsMax
                || NowMs > Plan.FaultsUntilMs + ClusterSimulation.EndMaxMs)
            {
                throw new ViolationException(
                    $"the story has no end after the faults ended at {Plan.FaultsUntilMs} ms");
            }

            Handle(next);
        }

        Oracles.JudgeEnd(_nodes);
    }

    /// <summary>Lets something happen later.</summary>
    public void At(long ms, ClusterHappening happening) =>
        _queue.Enqueue(happening, (ms, _order++));

    public void Note(string line)
    {
        if (KeepsLog)
        {
            Log.Add($"{NowMs} {line}");
        }
    }

    public void Restarting(ClusterNode node, int pending, bool hasVotes)
    {
        Note($"{node.Company} starts at height {node.Disk.Height} with {pending} waiting");
        Oracles.Faults.Met(ClusterFaults.KeptByRestart, pending);
        Oracles.Faults.Met(ClusterFaults.VoteKeptByRestart, hasVotes ? 1 : 0);
    }

    /// <summary>A node that ran far behind starts again.</summary>
    public void OpensAnew(ClusterNode node)
    {
        Note($"{node.Company} opens anew");
        Oracles.Faults.Met(ClusterFaults.OpenedAnew);
        At(NowMs + Random.Between(1, 500), new ClusterHappening.Restarted(node));
        Links.SayReachable();
    }

    public void Synced(ClusterNode node, List<ReplicatorOutput> outputs, bool isAnswer)
    {
        int changes = Oracles.Changes.Count;
        Oracles.Synced(node.Company, outputs);
        outputs.ForEach(output => FailingRules.Count(Oracles.Faults, output));
        foreach (ConcludedChange change in Oracles.Changes.Skip(changes))
        {
            Changed(change);
        }

        foreach (AppendedBlock block in outputs.SelectMany(each => each.Append))
        {
            Oracles.Faults.Met(ClusterFaults.CatchUp, isAnswer ? 1 : 0);
            if (KeepsLog)
            {
                Note($"{node.Company} appends {BlockText.Of(block)}");
            }

            LookSoon(node);
        }

        if (KeepsLog)
        {
            foreach (RefusedInput refused in outputs.SelectMany(each => each.Refusals))
            {
                Note($"{node.Company} refuses {refused}");
            }
        }
    }

    public void Submitted(ClusterNode node, SignedTransaction transaction, string key)
    {
        Note($"{node.Company} submits {key} {transaction.Id.Digest.ToShortString()}"
            + $" until {transaction.Content.ValidUntil}");
        Oracles.Submitted(node.Company, transaction, key);
    }

    public void Ended(ClusterNode node, EndedTransaction ended)
    {
        Note($"{node.Company} is told {ended.Id.Digest.ToShortString()} {ended.End}: {ended.Why}");
        Oracles.Ended(node.Company, ended);
        LookSoon(node);
    }

    public void WakeAt(ClusterNode node, long ms)
    {
        node.TickVersion++;
        if (ms < long.MaxValue)
        {
            At(ms, new ClusterHappening.Ticked(node, node.TickVersion));
        }
    }

    /// <summary>What a company's desk knows of the members; null where they stay.</summary>
    public MembershipView? MembersSeenBy(ClusterNode node) =>
        _wanted.IsEmpty && Plan.DiskLoss == DiskLoss.None ? null : new MembershipView(
            [.. _wanted.Where(each => each.AtMs <= NowMs)],
            _wanted.All(each => each.AtMs <= NowMs),
            Links.ReachableFrom(node),
            node.Disk.LostKey);

    private void Handle(ClusterHappening happening)
    {
        switch (happening)
        {
            case ClusterHappening.Ticked ticked when ticked.Version == ticked.Node.TickVersion:
                ticked.Node.Tick();
                break;
            case ClusterHappening.Ticked:
                break;
            case ClusterHappening.Arrived arrived:
                Links.Arrive(arrived);
                break;
            case ClusterHappening.HandlerLooked { Node: var node }:
                node.WillLook = false;
                if (node.IsUp)
                {
                    node.Work();
                }

                break;
            case ClusterHappening.HandlersWoke:
                WakeHandlers();
                Story.PauseWhenDue();
                At(NowMs + HandlerPeriodMs, happening);
                break;
            case ClusterHappening.LoadCame:
                LoadAll();
                break;
            case ClusterHappening.ReachChanged { Node: var node }:
                node.Reach(Links.ReachableFrom(node));
                break;
            case ClusterHappening.DiskCopied:
                Crash.Copy(_nodes[Plan.CrashNode].Disk);
                break;
            case ClusterHappening.Restarted { Node: var node }:
                Crash.LoseDisk(node);
                node.Start(Links.ReachableFrom(node));
                LookSoon(node);
                Links.SayReachable();
                break;
            case ClusterHappening.CutChanged cut:
                Links.Cut(cut.Node);
                break;
            case ClusterHappening.ClockJumped:
                Oracles.Faults.Met(ClusterFaults.ClockJumped);
                _nodes[Plan.JumpNode].SkewMs = Plan.JumpMs;
                break;
            case ClusterHappening.Healed:
                Heal();
                break;
            case ClusterHappening.CaughtUpBy { Height: var height }:
                ClusterOracles.JudgeCaughtUp(_nodes, height);
                break;
            default:
                throw new UnreachableException(happening.ToString());
        }
    }

    private void WakeHandlers()
    {
        foreach (ClusterNode node in _nodes.Where(each => each.IsUp))
        {
            node.Work();
        }
    }

    private void LoadAll()
    {
        _nodes.ForEach(node => node.Load());
        if (NowMs < Plan.LoadUntilMs)
        {
            At(NowMs + LoadPeriodMs, new ClusterHappening.LoadCame());
        }
    }

    private void LookSoon(ClusterNode node)
    {
        if (!node.WillLook)
        {
            node.WillLook = true;
            At(NowMs, new ClusterHappening.HandlerLooked(node));
        }
    }

    private void Changed(ConcludedChange change)
    {
        Note($"the members change: {change.Change}");
        bool isDown = Crash.HasBeen && !_nodes[Plan.CrashNode].IsUp;
        Changes.Add(new ClusterChangeMet(change.Change.Kind, NowMs, isDown));
        Oracles.Faults.Met(ClusterFaults.ChangedWhileDown, isDown ? 1 : 0);
        bool isLiarOut = Plan.Liar >= 0
            && change.Change.Leaving == ClusterCompanies.Company(Plan.Liar);
        Oracles.Faults.Met(ClusterFaults.LiarPutOut, isLiarOut ? 1 : 0);
    }

    private void Heal()
    {
        Note("the faults end");
        IsHealed = true;
        if (Plan.JumpNode >= 0)
        {
            _nodes[Plan.JumpNode].SkewMs = 0;
        }

        Plan = Plan.Healed();
        Links.Heal();
        At(NowMs + ClusterSimulation.CatchUpMaxMs,
            new ClusterHappening.CaughtUpBy(Oracles.Highest));
    }
}
