using Tomada.Node.Chain;
using Tomada.Node.Common;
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
        foreach (FollowSource source in sources.All)
        {
            if (sources.FirstHeights.GetValueOrDefault(source) - chain.Client.State.Height < gapMin
                || chain.BeginFetch(gapMin) is not { } fetch)
            {
                continue;
            }

            await FetchAsync(source, fetch, stop);
            if (fetch.Taken is { } snapshot)
            {
                chain.Adopt(snapshot, fetch.Governances);
                LogLoaded(logger, snapshot.State.Height, source.Name);
                return;
            }
        }
    }

    /// <summary>Fetches damaged blocks and those below a snapshot, until stopped.</summary>
    public async Task RepairAsync(CancellationToken stop)
    {
        using PeriodicTimer timer = new(NodeLimits.RepairPeriod, wall);
        bool mayHaveGaps = true;
        for (int turn = 0; await timer.WaitForNextTickAsync(stop); turn++)
        {
            foreach (long damaged in store.Chain.SetDamagedAside())
            {
                ChainStart.LogDamaged(logger, damaged);
                mayHaveGaps = true;
            }

            while (mayHaveGaps)
            {
                IReadOnlyList<MissingBlocks> gaps = store.Chain.ReadMissing();
                mayHaveGaps = gaps.Count > 0;
                if (mayHaveGaps
                    && !await FillAsync(sources.All[turn % sources.All.Length], gaps[0], stop))
                {
                    break;
                }
            }
        }
    }

    /// <summary>Fetches the CPOs' signed availability forecasts, until stopped.</summary>
    public async Task FetchForecastsAsync(Func<bool> isCurrent, CancellationToken stop)
    {
        (FollowSource? asked, long cursor) = (null, 0);
        while (true)
        {
            FollowSource source = sources.Current;
            (asked, cursor) = (source, asked == source ? cursor : 0);
            TimeSpan pause = FollowLimits.ForecastPeriod;
            try
            {
                // A forecast is ignored unless its CPO and its EVSEs are on the ledger here.
                if (isCurrent())
                {
                    ForecastBatch batch = await source.ForecastsAsync(cursor, stop);
                    bool hasMore = batch.Forecasts.Count(chain.Outlooks.TakeRelayed)
                        == FollowLimits.ForecastsPerResponseMax;
                    (cursor, pause) = (batch.Cursor, hasMore ? FollowLimits.PollPeriod : pause);
                }
            }
            catch (SourceException)
            {
                // The follow loop reports a source that fails. Old forecasts expire to UNKNOWN.
            }

            await Task.Delay(pause, wall, stop);
        }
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
