using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// One company's node: the real replicator, driven as the node's loop drives it, on a virtual disk,
/// and the company's desks above it. A crash loses everything but the disk.
/// </summary>
internal sealed class ClusterNode
{
    /// <summary>T0 of consensus in simulated networks.</summary>
    private const int BaseTimeoutMs = 200;

    private readonly ClusterWorld _world;
    private readonly ClusterSync _sync;
    private Replicator? _replicator;
    private ClusterHeads? _heads;
    private ClusterDesk _desk;
    private LedgerState? _seen;

    /// <param name="world">What it lives in.</param>
    /// <param name="company">Whose node it is.</param>
    /// <param name="index">Its position among the nodes.</param>
    /// <param name="skewMs">How far its wall clock is ahead.</param>
    public ClusterNode(ClusterWorld world, CompanyId company, int index, int skewMs)
    {
        _world = world;
        (Company, Index, SkewMs) = (company, index, skewMs);
        _sync = new ClusterSync(world, this);
        _desk = new ClusterDesk(world, this);
    }

    public CompanyId Company { get; }

    /// <summary>Position among the nodes.</summary>
    public int Index { get; }

    /// <summary>How far its wall clock is ahead.</summary>
    public int SkewMs { get; set; }

    public VirtualDisk Disk { get; private set; } = new();

    public bool IsUp => _replicator is not null;

    /// <summary>
    /// Whether its chain is whole, and the ledger has what this node can convict others of.
    /// </summary>
    public bool IsDone => !_sync.IsFetching && Disk.LowestHole is null && IsReported;

    /// <summary>Whether each of its drivers has asked for a trip.</summary>
    public bool HasCrowdAsked => _desk.HasCrowdAsked;

    /// <summary>The newest applied state; while the node is up.</summary>
    public LedgerState State => _replicator!.State;

    /// <summary>Trips of that state that have time of somebody: few of very many.</summary>
    public IReadOnlyList<Trip> Booked
    {
        get
        {
            if (_seen != State)
            {
                _seen = State;
                field = [.. State.Trips.Values.Where(
                    trip => trip.State is TripState.Held or TripState.Confirmed)];
            }

            return field;
        }
    } = [];

    /// <summary>What a snapshot would hold; while the node is up.</summary>
    public StartPoint? StartPoint => _replicator!.StartPoint;

    public Timestamp LedgerNow => State.Clock.ToLedger(Wall);

    /// <summary>Which tick is the newest that was asked for; older ones are ignored.</summary>
    public long TickVersion { get; set; }

    /// <summary>Whether the desks are to look at the ledger at this instant.</summary>
    public bool WillLook { get; set; }

    private bool IsReported => !State.Members.ContainsKey(Company)
        || EvidenceDuties.AreReported(State, Company, Disk);

    private Timestamp Wall => new(
        ClusterCompanies.Epoch.UnixMs + 10_000 + _world.NowMs + _world.Story.PausedMs + SkewMs);

    /// <summary>The disk is not there any more; another comes in its place.</summary>
    public void Replace(VirtualDisk disk) => Disk = disk;

    /// <summary>Starts from what the disk holds, as the node's loop does.</summary>
    public void Start(ImmutableSortedSet<CompanyId> reachable)
    {
        _replicator = new Replicator(
            new ReplicatorOptions(
                Company, ClusterCompanies.VoterOf(Company), StandInSignatures.Verify,
                BaseTimeoutMs)
            {
                SignerOf = key => key == Disk.LostKey
                    ? null : ClusterKeys.SignerOf(Company, key),
                SnapshotGapMin = _world.Plan.SnapshotGap > 0
                    ? _world.Plan.SnapshotGap : long.MaxValue,
            },
            _world.Genesis);
        _heads = new ClusterHeads(_world, this);
        _desk = new ClusterDesk(_world, this);
        if (Disk.ReadStartPoint(_world.Genesis) is { } standing)
        {
            _replicator.Resume(standing);
        }

        for (long height = State.Height + 1; height <= Disk.Height; height++)
        {
            ConsensusMessage.Decided? stored = Disk.ReadBlock(height);
            Invariant.Require(stored is not null, $"{Company}: no hole above its snapshot");
            AppliedBlock? block = _replicator.Restore(stored);
            Invariant.Require(block is not null, $"{Company}: block {height} of the disk is sound");
            _desk.Remember(block);
        }

        if (!_sync.Start(reachable))
        {
            Begin(reachable);
        }
    }

    /// <summary>Goes on from a snapshot of another node.</summary>
    public void Resume(StartPoint standing) => _replicator!.Resume(standing);

    /// <summary>Takes part from now on.</summary>
    public void Begin(ImmutableSortedSet<CompanyId> reachable)
    {
        _heads!.StandAt(State);
        SignedTransaction[] pending = [.. Disk.Pending];
        _world.Restarting(this, pending.Length, Disk.Votes.Any());
        _desk.Begin(pending);
        CarryOut([_replicator!.Start(Disk.Votes, pending, _world.NowMs, Wall)], isAnswer: false);
        if (IsUp)
        {
            Step(new ReplicatorInput.PeersReachable(reachable));
        }
    }

    public void Tick()
    {
        if (!_sync.Tick())
        {
            Step(null);
        }
    }

    public void Receive(CompanyId from, byte[] bytes, bool isAnswer)
    {
        if (!_sync.Hear(from, bytes))
        {
            Step(new ReplicatorInput.Received(from, bytes), isAnswer);
        }
    }

    public void Reach(ImmutableSortedSet<CompanyId> peers)
    {
        if (!_sync.Reach(peers))
        {
            Step(new ReplicatorInput.PeersReachable(peers));
        }
    }

    public void Submit(SignedTransaction transaction) =>
        Step(new ReplicatorInput.Submitted(transaction) { MayWait = true });

    /// <summary>Lets the desks do what they owe.</summary>
    public void Work()
    {
        if (!_sync.IsFetching)
        {
            _sync.AskForHole();
            _desk.Work();
        }
    }

    /// <summary>Lets them be busy.</summary>
    public void Load()
    {
        if (IsUp && !_sync.IsFetching)
        {
            _desk.Load();
        }
    }

    public void Die()
    {
        Stop();
        _world.Crash.Died(this);
    }

    private void Stop()
    {
        _replicator = null;
        _sync.Stop();
    }

    private void Step(ReplicatorInput? input, bool isAnswer = false)
    {
        if (_replicator is null)
        {
            return;
        }

        List<ReplicatorOutput> outputs =
            [_replicator.Step(new ReplicatorInput.Tick(_world.NowMs, Wall))];
        if (input is not null)
        {
            outputs.Add(_replicator.Step(input));
        }

        CarryOut(outputs, isAnswer);
    }

    /// <summary>Write and sync, send, serve, publish; and die in between when it is time.</summary>
    private void CarryOut(List<ReplicatorOutput> outputs, bool isAnswer)
    {
        Invariant.Require(
            _replicator!.Halt is null, $"C7 a decided value is valid on the tip of {Company}");
        CrashPoint? crash = _world.Crash.PointIn(this, outputs);
        if (crash == CrashPoint.BeforeSync)
        {
            Die();
            return;
        }

        Disk.Write(outputs);
        _world.Synced(this, outputs, isAnswer);
        if (crash == CrashPoint.AfterSync)
        {
            Die();
            return;
        }

        SendAll(outputs, crash);
        if (crash is not null)
        {
            Die();
            return;
        }

        Publish(outputs);
        if (!_heads!.Work())
        {
            Die();
            return;
        }

        if (Disk.LowestHole is null)
        {
            _sync.Keep();
        }

        if (outputs.Exists(each => each.FarAhead is not null))
        {
            // Stops in good order and starts again, which takes up the snapshot.
            Stop();
            _world.OpensAnew(this);
            return;
        }

        long wakeMs = Math.Min(_replicator!.WakeAtMs, _heads.WakeAtMs);
        _world.WakeAt(this, Math.Max(wakeMs, _world.NowMs + 1));
    }

    private void Publish(List<ReplicatorOutput> outputs)
    {
        foreach (ReplicatorOutput output in outputs)
        {
            foreach (AppendedBlock block in output.Append)
            {
                _desk.Remember(block.Applied);
                _heads!.Stand(block.Applied);
            }

            foreach (HeadInput input in output.Heads)
            {
                _heads!.Hear(input);
            }

            foreach (EndedTransaction ended in output.Ended)
            {
                _desk.End(ended);
                _world.Ended(this, ended);
            }
        }
    }

    private void SendAll(List<ReplicatorOutput> outputs, CrashPoint? crash)
    {
        foreach (ReplicatorOutput output in outputs)
        {
            foreach (OutgoingMessage message in output.Send)
            {
                if (crash == CrashPoint.WhileSending && _world.Random.Chance(300_000))
                {
                    return;
                }

                _world.Links.Send(this, message.To, message.Message);
            }

            foreach (BlockService service in output.Serve)
            {
                _world.Links.Send(this, service.To, Disk.ReadAnswer(service.FromHeight));
            }

            _sync.Serve(output);
        }
    }
}
