using System.Diagnostics;
using System.Security.Cryptography;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Storage;

namespace Tomada.Node.Standby;

/// <summary>
/// Runs one of the two nodes of a company with a standby, in the role that its directory records.
/// One task changes the role, and requests read it. See docs/internals/handover.md.
/// </summary>
internal sealed class PairNode : IDisposable
{
    private readonly StandbyConfig _config;
    private readonly PairKey _key;
    private readonly ActiveRole _active;
    private readonly ReleasedRole _released;
    private readonly StandbyRole _standby;
    private volatile RoleFile _role = new(PairRole.Standby);
    private volatile Promotion? _promotion;
    private TaskCompletionSource _changed = Signal.New();

    public PairNode(
        string dataDirectory, StandbyConfig config, PairHost host, TimeProvider wall,
        ILogger logger)
    {
        (DataDirectory, _config, Host, Wall, Logger) = (dataDirectory, config, host, wall, logger);
        _key = new PairKey(dataDirectory);
        Partner = new PairClient(_key, config.Partner.ToString(), StandbyLimits.SilenceMax);
        Feed = new EventFeed(dataDirectory, wall);
        (_active, _released, _standby) = (new(this), new(this), new(this));
    }

    public string DataDirectory { get; }

    public PairHost Host { get; }

    public TimeProvider Wall { get; }

    public ILogger Logger { get; }

    public PairClient Partner { get; }

    public EventFeed Feed { get; }

    public string Process { get; } = RandomNumberGenerator.GetHexString(16, lowercase: true);

    public string PartnerName => _config.Partner.ToString();

    public RoleFile Role => _role;

    /// <summary>The features, while this node is active and serves.</summary>
    public Voter? Voter => _active.Voter;

    /// <summary>The promotion that an operator is waiting for.</summary>
    public Promotion? Promotion => _promotion is { IsOpen: true } open ? open : null;

    /// <summary>Completes when the role changes or a promotion arrives. Get it before you look.
    /// </summary>
    public Task Changed => Volatile.Read(ref _changed).Task;

    /// <summary>Runs until stopped.</summary>
    /// <exception cref="DataDirectoryException">The directory is in use or stale.</exception>
    public async Task RunAsync(bool takesOver, CancellationToken stop)
    {
        if (Load(takesOver)
            && await AskPartnerAsync(stop) is ({ Role: PairRole.Active } running, _))
        {
            // That node would otherwise exit as soon as it sees this generation.
            InstanceFile.MarkStale(DataDirectory, running.Generation);
            throw InstanceFile.Refused(DataDirectory, $"the node at {PartnerName}");
        }

        await using WebApplication server = PairServer.Build(_config.Listen, _key, this);
        try
        {
            await server.ListenAsync("standby.listen", stop);
            for (Promoted? promoted = null; !_active.HasEnded;)
            {
                stop.ThrowIfCancellationRequested();
                promoted = await (Role.Role switch
                {
                    PairRole.Active => _active.RunAsync(promoted, stop),
                    PairRole.Released => _released.RunAsync(stop),
                    PairRole.Standby => _standby.RunAsync(stop),
                    _ => throw new UnreachableException(Role.Role.ToString()),
                });
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            Promotion?.Fail($"The node was stopped. {RestartAdvice}");
        }
        catch (Exception failure)
        {
            Promotion?.Fail($"The node failed: {failure.Message} {RestartAdvice}");
            throw;
        }
        finally
        {
            await server.StopAsync(CancellationToken.None);
        }
    }

    /// <summary>Writes the role to disk, and only then shows it to the other node.</summary>
    public void Save(RoleFile role)
    {
        if (role != _role)
        {
            role.Save(DataDirectory);
            _role = role;
        }
    }

    public void Notify() => Interlocked.Exchange(ref _changed, Signal.New()).SetResult();

    /// <summary>Waits for a period, or less if <paramref name="changed"/> completes.</summary>
    public async Task PauseAsync(Task changed, TimeSpan period, CancellationToken stop)
    {
        await changed.WaitAsync(period, Wall, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.ThrowIfCancellationRequested();
    }

    /// <summary>Reads the other node's status, or describes why there is none.</summary>
    public async Task<(PairStatus? Status, string? Silence)> AskPartnerAsync(CancellationToken stop)
    {
        try
        {
            return (await Partner.StatusAsync(stop), null);
        }
        catch (Exception failure) when (PairClient.IsSilence(failure) || failure is IOException)
        {
            return (null, DescribeSilence(failure));
        }
    }

    public string DescribeSilence(Exception failure) =>
        $"The other node does not respond at {PartnerName}: {PairClient.Explain(failure)}";

    /// <summary>Explains the problem if standby.partner is this node itself.</summary>
    public string? WhyNotOther(PairStatus partner) => partner.Process == Process
        ? $"standby.partner ({PartnerName}) is this node itself. Correct it in tomada.json."
        : null;

    public PairStatus Describe()
    {
        RoleFile role = Role;
        (long? height, DateTimeOffset? until, string? problem) = role.Role switch
        {
            PairRole.Active => (Voter?.Store.Chain.TipHeight, _active.DataUntil, _active.Problem),
            PairRole.Released => (null, null, _released.Problem),
            _ => (_standby.Height, _standby.DataUntil, _standby.Problem),
        };
        return new PairStatus(
            role.Role, Process, role.Generation, role.Ticket, NodeProgram.Own.Version, height,
            until, problem, _standby.History?.ToString());
    }

    /// <summary>Responds to a standby's request for events or for a handover.</summary>
    public async Task<Segment> EventsAsync(EventsRequest request, CancellationToken ct)
    {
        if (request.Generation != Role.Generation)
        {
            throw new PairRejectedException("The active node has just changed.");
        }

        if (request.Ticket is not { } ticket)
        {
            Voter voter = Voter ?? throw new PairRejectedException(ActiveRole.NotServingText);
            using CancellationTokenSource either =
                CancellationTokenSource.CreateLinkedTokenSource(ct, voter.Stopping);
            Admit(voter.Store, request);
            return voter.Store.Read(db => VotingState.WhyOtherChain(db, request)) is { } why
                ? throw new PairRejectedException(why)
                : await ReadAsync(() => Feed.Read(request, either.Token), either.Token);
        }

        // A node that an earlier release has released has admitted no standby.
        if (DatabaseSnapshot.ReadMeta(DataDirectory, Admission.Key) is { } admitted
            ? !Admission.IsFrom(admitted, request)
            : Role.Role == PairRole.Active)
        {
            throw new PairRejectedException(Admission.RejectedText);
        }

        if (Role.Role == PairRole.Active)
        {
            await _active.ReleaseAsync(ticket, ct);
        }

        for (Task changed = Changed; !_released.IsSealed; changed = Changed)
        {
            RequireReleasedTo(ticket);
            await changed.WaitAsync(ct);
        }

        RequireReleasedTo(ticket);
        return await ReadAsync(() => Feed.Read(request, ct), ct);
    }

    /// <summary>Makes this node the active one, and returns once it serves.</summary>
    public Task<Promoted> PromoteAsync(PromoteRequest request, CancellationToken ct)
    {
        Promotion? earlier = _promotion;
        Promotion promotion = new(request, Wall, ct);
        if (earlier is { IsOpen: true }
            || Interlocked.CompareExchange(ref _promotion, promotion, earlier) != earlier)
        {
            throw new PairRejectedException("Another 'tomada promote' is running. Wait for it.");
        }

        if (Voter is not null)
        {
            promotion.Finish(ActiveRole.Unchanged);
        }

        Notify();
        return promotion.Done.WaitAsync(ct);
    }

    public void Dispose()
    {
        Feed.Dispose();
        Partner.Dispose();
        _key.Dispose();
    }

    private static string RestartAdvice => "Start it again, then run 'tomada standby status'.";

    // A full copy can take minutes, which is too long for a thread of the pool.
    private static Task<Segment> ReadAsync(Func<Segment> read, CancellationToken ct) =>
        Task.Factory.StartNew(read, ct, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private void Admit(NodeStore store, EventsRequest request)
    {
        if (Admission.IsFrom(store.ReadMeta(Admission.Key), request))
        {
            return;
        }

        // This comes first, because the advice for a rejected standby would discard its data.
        Feed.RequireContained(request);
        if (!store.Write(db => Admission.TryAdmit(db, request)))
        {
            throw new PairRejectedException(Admission.RejectedText);
        }
    }

    private void RequireReleasedTo(string ticket)
    {
        if (Role is not { Role: PairRole.Released } role || role.Ticket != ticket)
        {
            throw new PairRejectedException("The other node has not handed over to this one.");
        }
    }

    /// <returns>Whether the directory is a restored copy that has not replaced its original.
    /// </returns>
    private bool Load(bool takesOver)
    {
        using DataLock held = DataLock.Take(DataDirectory);
        RoleFile role = _role = RoleFile.Read(DataDirectory);
        InstanceFile? instance = null;
        if (role.Role == PairRole.Active)
        {
            instance = InstanceFile.Open(DataDirectory, takesOver, Wall);
            role = role with { Generation = instance.Own.Generation };
        }
        else if (takesOver)
        {
            throw new DataDirectoryException(
                $"{DataDirectory} is a standby, so --take-over does not apply. Start it without "
                + "that option, then run 'tomada promote'.");
        }

        Save(role with
        {
            Listen = _config.Listen.ToString(),
            Process = Process,
            Pass = role.Pass ?? RandomNumberGenerator.GetHexString(32, lowercase: true),
        });
        return instance?.IsRestored == true;
    }
}
