using System.Diagnostics;
using System.Net;
using Microsoft.Data.Sqlite;
using Tomada.Api;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;
using StoredBlock = Tomada.Node.Storage.AppendedBlock;

namespace Tomada.Lab.Bench;

/// <summary>
/// The data directory of a company that was there all year, and its node as a process: how long it
/// takes to start, what it takes of memory, and how fast it tells of a trip of any age.
/// </summary>
internal sealed class GrowthNode : IDisposable
{
    private const int BlocksAtOnce = 200;
    private const int PagesAsked = 200;
    private static readonly TimeSpan s_startMax = TimeSpan.FromMinutes(5);
    private static readonly IPEndPoint s_free = new(IPAddress.Loopback, 0);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-growth-");
    private readonly List<StoredBlock> _waiting = [];
    private readonly List<TripId> _trips = [];
    private NodeStore? _store;
    private GrowthChain? _world;
    private LeaderTerm? _term;
    private MemberSet? _members;
    private StartPoint? _standing;
    private long _seen;

    public GrowthNode() => Keys =
        NodeKeys.Create(_folder.FullName, CompanyId.Parse("br-000"), TimeProvider.System);

    public NodeKeys Keys { get; }

    public string Folder => _folder.FullName;

    /// <summary>Whether past states are written too, as a running node does.</summary>
    public bool KeepsStates { get; set; }

    /// <summary>Returns the size of a file in the data directory, or 0 if there is none.</summary>
    public long BytesOf(string path) =>
        new FileInfo(Path.Combine(_folder.FullName, path)) is { Exists: true } file
            ? file.Length
            : 0;

    /// <summary>The database to which the node writes its history, if any.</summary>
    public PostgresConfig? Postgres { get; init; }

    /// <summary>The node's program, or null for this build.</summary>
    public string? Program { get; init; }

    /// <summary>Takes a block as the node would have.</summary>
    /// <param name="block">The newest.</param>
    /// <param name="world">Who made it.</param>
    private void Add(AppliedBlock block, GrowthChain world)
    {
        Open(world);
        Certificate certificate = world.Certify(block, _members!);
        ConsensusMessage.Decided proof =
            new BlockProof(certificate, null).With(Block.Codec.Encode(block.Block));
        _waiting.Add(ChainRows.Of(new Replication.AppendedBlock(block, proof)));
        _store!.History.Offer(block, isPatient: true);
        if (KeepsStates)
        {
            _store.States.OfferPatiently(block);
        }

        MemberSet next = MemberSets.Of(block.After);
        _term = _term!.After(block.Seal.Proposer, block.Seal.Time, next);
        _standing = new StartPoint(block.After, proof, Governance.Of(block.After.Members), _term);
        _members = next;
        foreach (Trip trip in block.Retired.LeftTrips)
        {
            if (_seen++ % 997 == 0)
            {
                _trips.Add(trip.Id);
            }
        }

        if (_waiting.Count == BlocksAtOnce)
        {
            Flush();
        }
    }

    /// <summary>Records synthetic batches as stored, so that the node does not miss them.</summary>
    public void SkipBatches(int count)
    {
        Sync();
        using SqliteConnection history =
            new($"Data Source={Path.Combine(Folder, HistoryIndex.FileName)};Pooling=False");
        history.Open();
        using SqliteCommand insert = new("INSERT INTO reach VALUES (7, 1, $count)", history);
        insert.Parameters.AddWithValue("$count", count);
        insert.ExecuteNonQuery();
    }

    /// <summary>Returns whether the running node has statement lines left to store.</summary>
    public bool HasMarkedLines()
    {
        using SqliteConnection history = new(
            $"Data Source={Path.Combine(Folder, HistoryIndex.FileName)};Pooling=False");
        history.Open();
        using SqliteCommand find = new("SELECT 1 FROM lines WHERE marks > 0 LIMIT 1", history);
        return find.ExecuteScalar() is not null;
    }

    /// <summary>Returns when every block is in the files.</summary>
    public void Sync()
    {
        Open(_world!);
        Flush();
        _store!.History.Sync();
        _store.States.Sync();
    }

    /// <summary>Keeps the newest state beside the chain, as a node does now and then.</summary>
    public void Finish()
    {
        WriteSnapshot();
        Close();
    }

    /// <summary>Closes the files, so that a node can open them.</summary>
    public void Close()
    {
        Sync();
        _store!.Dispose();
        _store = null;
    }

    public void WriteSnapshot()
    {
        Open(_world!);
        if (KeepsStates)
        {
            _store!.States.Stand(_standing!.State);
        }

        Sync();
        long height = _standing!.State.Height;
        int parts = 0;
        foreach (StatePart part in StatePart.Of(_standing.State))
        {
            _store!.Snapshots.WritePart(height, parts++, StatePart.Codec.Encode(part));
        }

        _store!.Snapshots.WriteHead(new SnapshotHead(
            height, _standing.State.Tip, parts, StatePart.RowsOf(_standing.State),
            _standing.Term, _standing.Deciders));
    }

    /// <summary>Starts the node and asks it; what was measured, in ms and MB.</summary>
    public async Task<(double StartMs, double PageMs, double MemoryMb)> MeasureAsync(
        CancellationToken stop)
    {
        Stopwatch elapsed = Stopwatch.StartNew();
        await using RunningNode node = await StartAsync(stop);
        double startMs = elapsed.Elapsed.TotalMilliseconds;
        List<double> pages = [];
        Random random = new(7);
        for (int i = 0; i < PagesAsked; i++)
        {
            elapsed.Restart();
            TripId trip = _trips[random.Next(_trips.Count)];
            await node.Client.TripAsync(trip, stop);
            pages.Add(elapsed.Elapsed.TotalMilliseconds);
        }

        using Process process = Process.GetProcessById(node.Process.Id);
        pages.Sort();
        return (startMs, pages[PagesAsked * 95 / 100], process.WorkingSet64 / 1_048_576.0);
    }

    /// <summary>Starts the node, and returns when it answers.</summary>
    public async Task<RunningNode> StartAsync(CancellationToken stop)
    {
        (Configure(_world!) with { Postgres = Postgres }).Save(_folder.FullName);

        // A node that was killed has left its addresses behind.
        File.Delete(Path.Combine(Folder, NodeEndpoints.FileName));
        ChildProcess node = ChildProcess.StartBuild(
            Program, [], Path.Combine(Folder, "node.log"), "node", "--data", Folder);
        try
        {
            return new RunningNode(node, await ReachAsync(node, stop));
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <summary>A network whose every block this node takes.</summary>
    public GrowthWorld Found(Timestamp founded) =>
        Found(made => new GrowthWorld(Keys, founded, made));

    /// <summary>Creates any network, and stores each of its blocks.</summary>
    public T Found<T>(Func<Action<AppliedBlock>, T> create)
        where T : GrowthChain
    {
        // The first blocks come while the world is made.
        T? world = null;
        List<AppliedBlock> first = [];
        T made = create(block =>
        {
            if (world is not null)
            {
                Add(block, world);
            }
            else
            {
                first.Add(block);
            }
        });
        world = made;
        first.ForEach(block => Add(block, made));
        return made;
    }

    public void Dispose()
    {
        _store?.Dispose();
        Keys.Dispose();
        _folder.Delete(recursive: true);
    }

    private static NodeConfig Configure(GrowthChain world) => new(
        world.First,
        "Company 0",
        new NetworkConfig("growth", "growth-of-a-year", null, world.Ids.Length, false),
        new MulticastConfig(IPAddress.Parse("239.255.77.7"), 27_790, "lo"),
        new ListenConfig(s_free),
        new MqttConfig(MqttMode.Embedded, s_free),
        new ListenConfig(s_free),
        new ListenConfig(s_free));

    private async Task<PublicClient> ReachAsync(ChildProcess node, CancellationToken stop)
    {
        using CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(s_startMax);
        using PeriodicTimer look = new(TimeSpan.FromMilliseconds(20));
        while (NodeEndpoints.TryLoad(_folder.FullName)?.Http is null)
        {
            if (node.HasExited)
            {
                throw UserException.Failed(
                    File.ReadAllText(Path.Combine(_folder.FullName, "node.log")));
            }

            await look.WaitForNextTickAsync(late.Token);
        }

        PublicClient client = PublicClient.ForSimulation(NodeEndpoints.TryLoad(_folder.FullName)!);
        while (!await IsReadyAsync(client, late.Token))
        {
            await look.WaitForNextTickAsync(late.Token);
        }

        return client;
    }

    /// <summary>Returns whether the node serves its oldest trip, or an empty list.</summary>
    private async Task<bool> IsReadyAsync(PublicClient client, CancellationToken stop)
    {
        try
        {
            if (_trips.Count > 0)
            {
                return await client.FindTripAsync(_trips[0], stop) is not null;
            }

            await client.Trips(max: 1).ToListAsync(stop);
            return true;
        }
        catch (UserException)
        {
            return false;
        }
    }

    private void Open(GrowthChain world)
    {
        _store ??= NodeStore.Open(_folder.FullName);
        if (_world is not null)
        {
            return;
        }

        _world = world;
        LedgerState founded = LedgerState.FromGenesis(world.Genesis);
        _members = MemberSets.Of(founded);
        _term = LeaderTerm.AtGenesis(_members, world.Genesis.Draft.Time);
        _store.Write(new StoreBatch
        {
            Meta =
            [
                new MetaRecord(MetaRecord.GenesisKey, Genesis.Codec.Encode(world.Genesis)),
                new MetaRecord(MetaRecord.FoundingKey, FoundingRecord.Codec.Encode(
                    new FoundingRecord(null, [], new GenesisHeld(
                        world.Genesis,
                        world.First,
                        Keys.SignIdentity(GenesisHeld.SignedMessage(world.State.Network)))))),
            ],
        });
    }

    private void Flush()
    {
        _store!.Write(new StoreBatch { Blocks = [.. _waiting] });
        _waiting.Clear();
    }
}

/// <summary>A node that answers.</summary>
internal sealed record RunningNode(ChildProcess Process, PublicClient Client) : IAsyncDisposable
{
    public ValueTask DisposeAsync()
    {
        Client.Dispose();
        return Process.DisposeAsync();
    }
}
