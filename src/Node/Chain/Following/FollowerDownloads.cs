using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Following;

/// <summary>Downloads what a follower needs besides new blocks.</summary>
internal sealed partial class FollowerDownloads(
    FollowedChain chain, SourceList sources, NodeStore store, TimeProvider wall, ILogger logger)
{
    /// <summary>Loads a source's snapshot if it is far ahead. Call it before following.</summary>
    public async Task LoadSnapshotAsync(long gapMin, CancellationToken stop)
    {
        // A follower that starts from a pruned source never gets the older blocks.
        long height = chain.Client.State.Height;
        bool mustSkip = height == 0 && sources.FirstProbes.Values.All(each => each.KeptFrom > 1);
        gapMin = mustSkip ? 1 : gapMin;
        foreach (FollowSource source in sources.All)
        {
            if ((sources.FirstProbes.GetValueOrDefault(source)?.Height ?? 0) - height < gapMin
                || chain.BeginFetch(gapMin, mustSkip) is not { } fetch)
            {
                continue;
            }

            await FetchAsync(source, fetch, stop);
            if (fetch.Taken is { } snapshot)
            {
                chain.Adopt(fetch, logger);
                LogLoaded(logger, snapshot.State.Height, source.Name);
                return;
            }
        }
    }

    /// <summary>Creates the worker that fetches damaged blocks and those below a snapshot.
    /// </summary>
    public Worker CreateRepairWorker()
    {
        int turn = 0;
        return ChainRepair.CreateWorker(
            store,
            logger,
            async (gap, stop) =>
            {
                bool isFilled = await FillAsync(sources.All[turn % sources.All.Length], gap, stop);
                turn += isFilled ? 0 : 1;
                return isFilled;
            },
            NodeLimits.RepairPeriod);
    }

    /// <summary>Creates the worker that fetches missing batches of the archive.</summary>
    public Worker CreateArchiveWorker() => new ArchiveExchange(
        HandlerLedger.Of(chain.Client), store.History,
        () => sources.All.Select(source => new BatchSource(source.Name, async (request, _, stop) =>
        {
            try
            {
                return await source.ArchiveAsync(request, stop);
            }
            catch (SourceException)
            {
                // The follow loop reports a source that fails.
                return null;
            }
        })),
        logger).CreateWorker();

    /// <summary>Creates the worker that fetches the CPOs' signed availability forecasts.</summary>
    public Worker CreateForecastWorker(Func<bool> isCurrent)
    {
        (FollowSource? asked, long cursor) = (null, 0);
        return new("forecasts", async stop =>
        {
            FollowSource source = sources.Current;
            (asked, cursor) = (source, asked == source ? cursor : 0);
            bool hasMore = false;
            try
            {
                // A forecast is ignored unless its CPO and its EVSEs are on the ledger here.
                if (isCurrent())
                {
                    ForecastBatch batch = await source.ForecastsAsync(cursor, stop);
                    hasMore = batch.Forecasts.Count(chain.Outlooks.TakeRelayed)
                        == FollowLimits.ForecastsPerResponseMax;
                    cursor = batch.Cursor;
                }
            }
            catch (SourceException)
            {
                // The follow loop reports a source that fails. Old forecasts expire to UNKNOWN.
            }

            return Due.In(hasMore ? FollowLimits.PollPeriod : FollowLimits.ForecastPeriod);
        });
    }

    private async Task FetchAsync(FollowSource source, SnapshotFetch fetch, CancellationToken stop)
    {
        // The download has one peer, whose ID does not matter.
        CompanyId peer = default;
        long loggedAtMs = wall.MonotonicMs();
        try
        {
            SnapshotQuestion? next = fetch.Reach([peer], wall.MonotonicMs());
            while (next is not null)
            {
                SyncMessage response = await source.AskAsync(next.Message, stop);
                long nowMs = wall.MonotonicMs();
                next = fetch.Hear(peer, response, nowMs);
                _ = fetch.Tick(nowMs);
                next = fetch.IsOver ? null : next;
                if (fetch.Head is { } head
                    && nowMs - loggedAtMs >= FollowLimits.ProgressPeriod.TotalMilliseconds)
                {
                    loggedAtMs = nowMs;
                    LogProgress(
                        logger, fetch.SealHeight ?? head.Height, head.Height, fetch.Rows ?? 0,
                        head.Rows);
                }
            }
        }
        catch (SourceException failure)
        {
            sources.Fail(source, failure);
        }

        foreach (RefusedSnapshot refused in fetch.TakeRefused())
        {
            LogDiscarded(logger, refused.Height, source.Name, refused.Why);
        }
    }

    /// <summary>Fetches the start of a gap, and returns whether that helped.</summary>
    private async Task<bool> FillAsync(
        FollowSource source, MissingBlocks gap, CancellationToken stop)
    {
        try
        {
            // The follow loop fetches the blocks above the ledger's height.
            return gap.From <= chain.Client.State.Height
                && await source.BlocksAsync(gap.From, stop) is { Blocks: [_, ..] blocks }
                && chain.Repair.Fill(gap, blocks, source.Name) > 0;
        }
        catch (SourceException)
        {
            return false;
        }
    }

    [LoggerMessage(
        LogLevel.Information,
        "Snapshot download: {Headers} of {Height} block headers, {Rows} of {AllRows} records.")]
    private static partial void LogProgress(
        ILogger logger, long headers, long height, long rows, long allRows);

    [LoggerMessage(
        LogLevel.Warning, "Discarded the snapshot of block {Height} from {Source}: {Why}.")]
    private static partial void LogDiscarded(
        ILogger logger, long height, string source, string why);

    [LoggerMessage(
        LogLevel.Information,
        "Loaded the snapshot of block {Height} from {Source}. Older blocks are downloaded in the "
            + "background.")]
    private static partial void LogLoaded(ILogger logger, long height, string source);
}
