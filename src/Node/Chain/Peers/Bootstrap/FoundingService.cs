using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Bootstrap;

/// <summary>
/// Creates the network together with the peers, until the genesis is stored. Afterwards it sends
/// the genesis to founders that missed it and to late candidates.
/// </summary>
public sealed partial class FoundingService : IAsyncDisposable
{
    private static readonly TimeSpan s_tick = TimeSpan.FromMilliseconds(100);

    private readonly PeerNetwork _peers;
    private readonly NodeStore _store;
    private readonly TimeProvider _wall;
    private readonly ILogger _log;
    private readonly RejectionLog _refusals;
    private readonly TokenBucket _telling;
    private readonly FoundingMachine _machine;
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource<Genesis> _founded =
        new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SortedDictionary<CompanyId, (MemberRecord Member, Edition Edition)> _up = [];
    private readonly LoopWait _wait = new();
    private readonly Task _running;
    private volatile FoundingStatus _status;
    private volatile NetworkId? _joining;
    private int _operatorAbandons;
    private string _told = "";

    private FoundingService(
        FoundingPlan plan,
        PeerNetwork peers,
        NodeKeys keys,
        NodeStore store,
        TimeProvider wall,
        ILogger<FoundingService> log)
    {
        _peers = peers;
        _store = store;
        _wall = wall;
        _log = log;
        _refusals = new RejectionLog(log, wall);
        _telling = new TokenBucket(
            1 / PeerLimits.RefusalLogPeriod.TotalSeconds, PeerLimits.RefusalLogsMax, wall);
        FoundingRecord record = store.ReadMeta(MetaRecord.FoundingKey) is { } bytes
            ? FoundingRecord.Codec.Decode(bytes) : FoundingRecord.Empty;
        _machine =
            new FoundingMachine(plan, peers.Self, keys.SignIdentity, Ed25519.Verify, record, Now());
        _status = _machine.Status;
        if (record.Held is { } held)
        {
            _founded.SetResult(held.Genesis);
        }

        _running = Task.Run(RunAsync);
    }

    /// <summary>
    /// Completes when the genesis is stored. It stays pending while the network exists without this
    /// company.
    /// </summary>
    public Task<Genesis> Founded => _founded.Task;

    /// <summary>
    /// Completes on disposal. Fails if a write failed, and then the node must stop.
    /// </summary>
    public Task Completion => _running;

    /// <summary>The progress of network creation. Thread-safe.</summary>
    public FoundingStatus Status => _status;

    /// <summary>
    /// Whether this company signed a draft that is neither complete nor abandoned. Thread-safe.
    /// </summary>
    public bool IsBound => Volatile.Read(ref _operatorAbandons) == 0
        && _status is FoundingStatus.Signing or FoundingStatus.GivingUp;

    /// <summary>Whether it waits for its next tick. Thread-safe.</summary>
    internal bool IsIdle => _wait.IsIdle;

    /// <summary>The stored genesis; null before there is one.</summary>
    public static Genesis? ReadGenesis(NodeStore store) =>
        store.ReadMeta(MetaRecord.GenesisKey) is { } bytes ? Genesis.Codec.Decode(bytes) : null;

    /// <summary>Starts or resumes founding.</summary>
    public static FoundingService Start(
        FoundingPlan plan,
        PeerNetwork peers,
        NodeKeys keys,
        NodeStore store,
        TimeProvider wall,
        ILogger<FoundingService> log) => new(plan, peers, keys, store, wall, log);

    /// <summary>
    /// Abandons the draft that this company signed. Safe only if its founders are gone for good.
    /// </summary>
    public void AbandonByOperator() => Volatile.Write(ref _operatorAbandons, 1);

    /// <summary>
    /// Accepts this network's genesis when a peer sends it. The operator chose the network.
    /// </summary>
    public void Join(Digest network) => _joining = new NetworkId(network);

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        try
        {
            await _running.ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The service was stopped.
        }
    }

    private async Task RunAsync()
    {
        try
        {
            using PeriodicTimer timer = new(s_tick, _wall);
            do
            {
                SeeWhoIsConnected();
                if (Volatile.Read(ref _operatorAbandons) == 1)
                {
                    Step(new FoundingInput.OperatorAbandons());
                    Volatile.Write(ref _operatorAbandons, 0);
                }

                if (_joining is { } network)
                {
                    _joining = null;
                    Step(new FoundingInput.OperatorJoins(network.Digest));
                }

                // Apply the operator's order first, so that a joining node never signs a draft.
                while (_peers.Founding.TryRead(out FoundingFrame? frame))
                {
                    Receive(frame);
                }

                Step(new FoundingInput.Tick(Now()));
                TellNews();
            }
            while (await _wait.For(timer.WaitForNextTickAsync(_stopping.Token).AsTask())
                .ConfigureAwait(false));
        }
        catch (Exception fatal) when (fatal is not OperationCanceledException)
        {
            // A failed write is fatal, so fail the tasks that wait for the genesis.
            _founded.TrySetException(fatal);
            throw;
        }
    }

    private void SeeWhoIsConnected()
    {
        SortedDictionary<CompanyId, FoundingInput.CandidateUp> now = [];
        foreach (FoundingInput.CandidateUp each in _peers.Candidates)
        {
            now[each.Candidate.Member.Company] = each;
        }

        foreach (CompanyId gone in _up.Keys.Where(company => !now.ContainsKey(company)).ToArray())
        {
            _up.Remove(gone);
            Step(new FoundingInput.CandidateDown(gone));
        }

        foreach ((CompanyId company, FoundingInput.CandidateUp up) in now)
        {
            (MemberRecord Member, Edition Edition) seen = (up.Candidate.Member, up.Edition);
            if (!_up.TryGetValue(company, out var before) || before != seen)
            {
                _up[company] = seen;
                Step(up);
            }
        }
    }

    private void Receive(FoundingFrame frame)
    {
        if (FoundingMessage.Codec.TryDecode(
            frame.Bytes, out FoundingMessage? message, out string? why))
        {
            Step(new FoundingInput.Received(frame.From, message));
        }
        else
        {
            _refusals.Founding(frame.From, why);
        }
    }

    private void Step(FoundingInput input)
    {
        foreach (FoundingEffect effect in _machine.Step(input))
        {
            switch (effect)
            {
                case FoundingEffect.Persist persist:
                    Persist(persist.Record);
                    break;
                case FoundingEffect.Send send:
                    _peers.TrySendFounding(send.To, FoundingMessage.Codec.Encode(send.Message));
                    break;
                case FoundingEffect.Founded founded:
                    LogFounded(founded.Genesis.Draft.Name, founded.Genesis.NetworkId);
                    _founded.TrySetResult(founded.Genesis);
                    break;
                case FoundingEffect.Declined declined:
                    LogDeclined(declined.From, declined.Why);
                    break;
                default:
                    throw new System.Diagnostics.UnreachableException(effect.ToString());
            }
        }

        _status = _machine.Status;
    }

    /// <summary>Logs the status when it changes, subject to a rate limit.</summary>
    private void TellNews()
    {
        string now = _status.Explain();
        if (_status is not FoundingStatus.Done && now != _told && _telling.TryTake())
        {
            _told = now;
            LogStands(now);
        }
    }

    private void Persist(FoundingRecord record)
    {
        MetaRecord[] genesis = record.Held is { } held
            ? [new MetaRecord(MetaRecord.GenesisKey, Genesis.Codec.Encode(held.Genesis))] : [];
        _store.Write(new StoreBatch
        {
            Meta =
            [
                new MetaRecord(MetaRecord.FoundingKey, FoundingRecord.Codec.Encode(record)),
                .. genesis,
            ],
        });
    }

    private Timestamp Now() => new(_wall.GetUtcNow().ToUnixTimeMilliseconds());

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Entered network {Name} with ID {Network}")]
    private partial void LogFounded(string name, Digest network);

    [LoggerMessage(Level = LogLevel.Information, Message = "Creating the network: {Status}")]
    private partial void LogStands(string status);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Declined to sign the genesis proposed by {Company}: {Why}")]
    private partial void LogDeclined(CompanyId company, string why);
}
