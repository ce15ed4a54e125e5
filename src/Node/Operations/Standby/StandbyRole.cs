using Tomada.Node.Backup;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Standby;

/// <summary>Follows the chain and copies the active node's local events until promoted.</summary>
internal sealed partial class StandbyRole(PairNode node)
{
    private const string StartingText = "The standby has not received the local events yet.";
    private const string LoadingText = "The standby is loading the ledger.";

    private static readonly TimeSpan s_erasureTime = TimeSpan.FromMinutes(1);

    private volatile NodeStore? _store;
    private volatile Progress _progress = new(null, 0, StartingText);
    private volatile DataHistory? _history;
    private ContactWatch _contact = new(node.Wall);
    private CopiedPlaces _places = new();
    private string? _cursor;
    private string? _logged;

    public long? Height => _store?.Chain.TipHeight;

    public DataHistory? History => _history;

    public DateTimeOffset? DataUntil => _progress.Until ?? node.Role.DataUntil;

    public string? Problem => _progress.Problem
        ?? (node.Wall.GetElapsedTime(_progress.At) > StandbyLimits.LagMax
            ? "The standby is still receiving or applying local events."
            : null);

    /// <summary>Without a cursor, the active node looks at the places.</summary>
    private string? Cursor => _places.HasDamage ? null : _cursor;

    /// <summary>Returns once the directory is active.</summary>
    public async Task<Promoted?> RunAsync(CancellationToken stop)
    {
        (_progress, _cursor, _logged) = (new(null, 0, StartingText), null, "");
        _contact = new(node.Wall);
        Takeover.StandBy(node);
        _history = HistoryRecord.Inspect(node.DataDirectory);
        _places = CopiedPlaces.Load(node.DataDirectory, Takeover.HasGateway(node));
        LogStandby(node.Logger, node.PartnerName);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task following = Task.Run(
            () => node.Host.FollowAsync(node.Partner, store => _store = store, ending.Token),
            CancellationToken.None);
        Task<Decision> copying = Task.Run(() => CopyAsync(ending.Token), CancellationToken.None);
        Task checking = CheckAsync(ending.Token);
        await Task.WhenAny(following, copying);
        await ending.CancelAsync();
        await Task.WhenAll(following, copying, checking)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        (_store, _history) = (null, null);
        await following;
        stop.ThrowIfCancellationRequested();
        Decision decision = await copying;
        using DataLock held = DataLock.Take(node.DataDirectory);
        return decision.Handover is { Terms: { } terms } last
            ? Takeover.Accept(node, terms, last.Until)
            : Takeover.Force(node, decision.Forced!, DataUntil, _contact.WasCurrent);
    }

    /// <summary>Returns why this program cannot copy from an active node, or null.</summary>
    internal static string? WhyOtherVersion(PairStatus other) =>
        other.Role != PairRole.Active ? null
        : NodeProgram.IsNewer(other.Version, NodeProgram.Own.Version)
            ? $"The active node runs Tomada {other.Version}, and the standby runs "
                + $"{NodeProgram.Own.Version}. Upgrade the standby."
        : NodeProgram.IsNewer(NodeProgram.OldestVersion, other.Version)
            ? $"The active node runs Tomada {other.Version}, and must be upgraded to "
                + $"{NodeProgram.OldestVersion} or later."
        : null;

    /// <summary>Finds damage in rows that never change, while the active node still has them.
    /// </summary>
    private async Task CheckAsync(CancellationToken stop)
    {
        for (TimeSpan wait = StandbyLimits.FirstCheckDelay; ; wait = StandbyLimits.CheckPeriod)
        {
            await Task.Delay(wait, node.Wall, stop);
            foreach (string name in
                await Database.RunLongAsync(() => _places.ForgetDamaged(node.DataDirectory, stop)))
            {
                LogDamaged(node.Logger, name);
            }
        }
    }

    private async Task<Decision> CopyAsync(CancellationToken stop)
    {
        while (true)
        {
            Task changed = node.Changed;
            Promotion? promotion = node.Promotion;
            TimeSpan pause = StandbyLimits.Period;
            try
            {
                if (await StepAsync(promotion, stop) is { } decision)
                {
                    return decision;
                }
            }
            catch (Exception failure) when (PairClient.IsSilence(failure))
            {
                _contact.RecordContact(hasResponded: false);
                Report(node.DescribeSilence(failure));
            }
            catch (PairRejectedException rejected)
            {
                if (rejected.Message == EventFeed.DivergedText)
                {
                    // Another copy is serving, and its revocations never reach this standby.
                    _contact = new(node.Wall);
                }

                Report(rejected.Message);
            }
            catch (Exception failure) when (Takeover.IsUnusable(failure))
            {
                // Each further attempt costs the active node a full copy.
                pause = StandbyLimits.LagMax;
                Report($"The standby cannot store the local events: {failure.Message}");
            }

            if (promotion is { IsOverdue: true })
            {
                promotion.Fail($"The standby is not ready. {Problem} {ForceAdvice(promotion)}");
            }

            await node.PauseAsync(changed, pause, stop);
        }
    }

    private static string ForceAdvice(Promotion promotion) => promotion.Request.Force
        ? "To take over anyway, stop the active node and run the command again."
        : "Run 'tomada standby status' to see when it is.";

    private async Task<Decision?> StepAsync(Promotion? promotion, CancellationToken stop)
    {
        (PairStatus? other, string? silence) = await node.AskPartnerAsync(stop);
        _contact.RecordContact(hasResponded: other is not null);
        if (other is { Role: PairRole.Released, Ticket: { } ticket } && ticket == node.Role.Ticket)
        {
            // This completes a handover that a failure interrupted, even if no command waits.
            return await RequestHandoverAsync(other, ticket, stop);
        }

        if (other is not null && (node.WhyNotOther(other) ?? WhyOtherVersion(other)) is { } wrong)
        {
            promotion?.Fail(wrong);
            return Report(wrong);
        }

        if ((silence ?? WhyNotActive(other!)) is { } absent)
        {
            if (promotion is { MayForce: true })
            {
                return new Decision(null, promotion);
            }

            string advice = node.Role.Ticket is null || other is not null
                ? ""
                : " Start it, and a handover that it has begun completes by itself.";
            promotion?.Fail(
                $"{absent}{advice} If the active node is lost, run 'tomada recover' or 'tomada "
                + "promote --force'. See docs/reference/recovery.md for what that can lose.");
            return Report(absent);
        }

        node.Save(node.Role with { Generation = other!.Generation });
        if (_store is not { } store)
        {
            return Report(LoadingText);
        }

        await ReceiveAsync(other, store, stop);
        if (promotion is not { IsOpen: true } || Problem is not null)
        {
            return null;
        }

        node.Save(node.Role with { Ticket = promotion.Ticket, DataUntil = DataUntil });
        promotion.Begin();
        return await RequestHandoverAsync(other, promotion.Ticket, stop);
    }

    private string? WhyNotActive(PairStatus other) => other switch
    {
        { Role: PairRole.Standby } => $"The node at {node.PartnerName} is a standby too.",
        { Role: PairRole.Released } =>
            $"The node at {node.PartnerName} has handed over to another standby.",
        _ when other.Generation < node.Role.Generation =>
            $"The node at {node.PartnerName} is a stale copy.",
        _ => null,
    };

    private async Task ReceiveAsync(PairStatus active, NodeStore store, CancellationToken stop)
    {
        long begun = node.Wall.GetTimestamp();
        (long height, string? block) = store.Read(VotingState.ReadTip);
        Download download = await DownloadAsync(
            new EventsRequest(
                active.Generation, Cursor, null, height, block, _history!.Tip.ToString(),
                node.Role.Pass, store.Read(Admission.Read), _places.ToDictionary(),
                HasGateway: Takeover.HasGateway(node)),
            stop);
        if (download.HasSegment)
        {
            Apply(store);
            _history = store.Read(db => HistoryRecord.Read(db)).Earlier;

            // The write-ahead log keeps erased rows. Their deletion follows the mark in steps.
            if (store.Read(ErasureMark.Read) + s_erasureTime > (DataUntil ?? default))
            {
                store.Database.Checkpoint();
            }
        }

        // The stored time is only a lower bound, so it need not be written for each segment.
        if (node.Role.DataUntil is not { } stored
            || (download.Until - stored).Duration() > StandbyLimits.LagMax)
        {
            node.Save(node.Role with { DataUntil = download.Until });
        }

        _progress = _progress with { Until = download.Until, At = begun };
        _contact.RecordCopy(begun);
        long behind = (active.Height ?? 0) - store.Chain.TipHeight;
        Report(behind > StandbyLimits.BlocksBehindMax
            ? "The standby is catching up with the chain."
            : null);
    }

    private async Task<Download> DownloadAsync(EventsRequest request, CancellationToken stop)
    {
        string path = Takeover.SegmentPath(node);
        try
        {
            return await node.Partner.EventsAsync(request with { CanListFiles = true }, path, stop);
        }
        catch (PairRejectedException rejected) when (rejected.Message == EventFeed.FilesWantedText)
        {
            EventsRequest listed = await Database.RunLongAsync(
                () => EventReceiver.ListFiles(node.DataDirectory, request));
            return await node.Partner.EventsAsync(listed, path, stop);
        }
    }

    private void Apply(NodeStore store)
    {
        try
        {
            _cursor = Takeover.ApplySegment(node, work => store.Write(work), _places).Generation;
        }
        catch
        {
            // The cause may be in the data, so only a full copy can follow.
            _cursor = null;
            _places.Clear();
            throw;
        }
    }

    private async Task<Decision> RequestHandoverAsync(
        PairStatus other, string ticket, CancellationToken stop)
    {
        long height = Height ?? throw new PairRejectedException(LoadingText);
        Download last = await node.Partner.EventsAsync(
            new EventsRequest(
                other.Generation, Cursor, ticket, height, Pass: node.Role.Pass,
                Places: _places.ToDictionary(), HasGateway: Takeover.HasGateway(node)),
            Takeover.SegmentPath(node),
            stop);
        Invariant.Require(last is { HasSegment: true, Terms: not null }, "a handover has terms");
        return new Decision(last, null);
    }

    private Decision? Report(string? problem)
    {
        _progress = _progress with { Problem = problem };
        if (problem != _logged && problem != LoadingText)
        {
            _logged = problem;
            if (problem is null)
            {
                LogReady(node.Logger);
            }
            else
            {
                LogNotReady(node.Logger, problem);
            }
        }

        return null;
    }

    [LoggerMessage(LogLevel.Information, "This node is the standby of the node at {Partner}.")]
    private static partial void LogStandby(ILogger logger, string partner);

    [LoggerMessage(LogLevel.Information, "The standby is ready to take over.")]
    private static partial void LogReady(ILogger logger);

    [LoggerMessage(LogLevel.Warning, "The standby is not ready. {Problem}")]
    private static partial void LogNotReady(ILogger logger, string problem);

    [LoggerMessage(
        LogLevel.Warning, "{Database} is damaged and is copied again. Check the disk.")]
    private static partial void LogDamaged(ILogger logger, string database);

    /// <summary>The last successful request for events, and the result of the last attempt.
    /// </summary>
    private sealed record Progress(DateTimeOffset? Until, long At, string? Problem);

    /// <summary>Either the last segment of a handover, or the order to take over without one.
    /// </summary>
    private sealed record Decision(Download? Handover, Promotion? Forced);
}
