using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Peers.Fencing;

namespace Tomada.Node.Standby;

/// <summary>Runs the company's node until its standby asks for a handover.</summary>
internal sealed partial class ActiveRole(PairNode node)
{
    public const string NotServingText = "The active node is starting or stopping.";

    private volatile Voter? _voter;
    private volatile PairStatus? _standby;
    private volatile string? _problem = NotServingText;
    private volatile TaskCompletionSource<Release> _asked = new();
    private long _readyAt;

    /// <summary>The result of promoting a node that is active already.</summary>
    public static Promoted Unchanged { get; } = new(true, null, 0, WasActive: true);

    public Voter? Voter => _voter;

    /// <summary>Whether the features have ended by themselves, which ends the process.</summary>
    public bool HasEnded { get; private set; }

    public string? Problem => _problem;

    public DateTimeOffset? DataUntil => _standby?.DataUntil;

    /// <summary>Returns once the directory is released, or if the features must start again.
    /// </summary>
    /// <param name="promoted">How this node has just become active, if it has.</param>
    /// <param name="stop">Stops the node.</param>
    public async Task<Promoted?> RunAsync(Promoted? promoted, CancellationToken stop)
    {
        (_standby, _problem, _readyAt) = (null, NotServingText, node.Wall.GetTimestamp());
        if (promoted is null && await LookAsync(stop) is { } replacement)
        {
            throw Fence(replacement);
        }

        _asked = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task<Release> asked = _asked.Task;
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task voting = Task.Run(
            () => node.Host.VoteAsync(voter => Serve(voter, promoted), ending.Token),
            CancellationToken.None);
        Task<PairStatus> replaced = WatchAsync(ending.Token);
        try
        {
            Task first = await Task.WhenAny(voting, replaced, asked);
            if (first == asked && _voter is { } voter)
            {
                LogHandingOver(node.Logger, node.PartnerName);
                using CancellationTokenSource limit = new(StandbyLimits.DrainMax, node.Wall);
                await voter.DrainAsync(limit.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            await ending.CancelAsync();
            await voting;
            await ((Task)replaced).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (replaced.IsCompletedSuccessfully)
            {
                throw Fence(await replaced);
            }

            stop.ThrowIfCancellationRequested();
            HasEnded = first == voting;
            if (first == asked)
            {
                TryRelease(await asked);
            }

            return null;
        }
        finally
        {
            _voter = null;
            if (!_asked.TrySetCanceled(CancellationToken.None))
            {
                (await asked).Done.TrySetResult();
            }
        }
    }

    /// <summary>Asks the node to stop, and returns when it has released or declined.</summary>
    public Task ReleaseAsync(string ticket, CancellationToken abandoned)
    {
        Release release = new(
            ticket, new(TaskCreationOptions.RunContinuationsAsynchronously), abandoned);
        return _voter is not null && _asked.TrySetResult(release)
            ? release.Done.Task.WaitAsync(abandoned)
            : throw new PairRejectedException(NotServingText);
    }

    private void Serve(Voter voter, Promoted? promoted)
    {
        _voter = voter;
        voter.Health.Add(Check);
        voter.Stopping.Register(() =>
        {
            _voter = null;
            if (!_asked.Task.IsCompleted)
            {
                // An open connection would make the next start treat the databases as crashed.
                node.Feed.Dispose();
            }
        });
        node.Promotion?.Finish(promoted ?? Unchanged);
    }

    /// <summary>This is the point of no return. Before it, nothing has left this node.</summary>
    private void TryRelease(Release release)
    {
        string why = "The standby is no longer waiting.";
        try
        {
            if (!release.Abandoned.IsCancellationRequested)
            {
                node.Save(node.Role with
                {
                    Role = PairRole.Released,
                    Ticket = release.Ticket,
                    DataUntil = node.Wall.GetUtcNow(),
                    HasGateway = false,
                });
                return;
            }
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            why = failure.Message;
        }

        node.Feed.Dispose();
        LogResumed(node.Logger, why);
    }

    private async Task<PairStatus> WatchAsync(CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(StandbyLimits.WatchPeriod, node.Wall, stop);
            if (await LookAsync(stop) is { } replacement)
            {
                return replacement;
            }
        }
    }

    /// <summary>Returns the other node's status if it has replaced this one.</summary>
    private async Task<PairStatus?> LookAsync(CancellationToken stop)
    {
        (PairStatus? other, string? silence) = await node.AskPartnerAsync(stop);
        _standby = other is { Role: PairRole.Standby } ? other : _standby;
        _problem = other is null ? silence : node.WhyNotOther(other) ?? other.Role switch
        {
            PairRole.Standby => other.Problem,
            PairRole.Released => "The other node has not become the standby yet.",
            _ => $"The node at {node.PartnerName} is not a standby. Run 'tomada standby create' "
                + "there.",
        };
        if (_problem is null)
        {
            Interlocked.Exchange(ref _readyAt, node.Wall.GetTimestamp());
        }

        // A standby's generation is that of the newest active node, so it also proves a newer one.
        return other?.Generation > node.Role.Generation ? other : null;
    }

    private DataDirectoryException Fence(PairStatus replacement)
    {
        InstanceFile.MarkStale(node.DataDirectory, replacement.Generation);
        return new DataDirectoryException(
            $"{HealthCodes.DuplicateNode}: {node.DataDirectory} is a stale copy, because the node "
            + $"at {node.PartnerName} has taken over or knows a newer one. To make this machine "
            + "the standby, back up the active node and run 'tomada standby create' here with "
            + "--replace. For other choices, run 'tomada recover'.");
    }

    private IEnumerable<HealthFinding> Check() => _problem is { } problem
        && node.Wall.GetElapsedTime(Interlocked.Read(ref _readyAt)) > StandbyLimits.LagMax
        ? [new(HealthCodes.StandbyNotReady, "", $"The standby is not ready. {problem}")]
        : [];

    [LoggerMessage(LogLevel.Information, "Handing over to the standby at {Partner}.")]
    private static partial void LogHandingOver(ILogger logger, string partner);

    [LoggerMessage(LogLevel.Warning, "The handover was canceled. This node stays active. {Why}")]
    private static partial void LogResumed(ILogger logger, string why);

    private sealed record Release(
        string Ticket, TaskCompletionSource Done, CancellationToken Abandoned);
}
