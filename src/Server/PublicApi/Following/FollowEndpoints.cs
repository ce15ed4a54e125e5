using System.Collections.Immutable;
using System.Globalization;
using Tomada.Api.Public;
using Tomada.Consensus;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Following;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.PublicApi.Proofs;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.PublicApi.Following;

/// <summary>What the public API needs to serve followers, or to run on one.</summary>
public sealed record FollowSide
{
    /// <summary>The signed forecasts to pass on; null for none.</summary>
    internal RecentForecasts? Forecasts { get; init; }

    /// <summary>Returns the newest block that a member knows to exist.</summary>
    internal Func<long> NetworkHeight { get; init; } = () => 0;

    /// <summary>Plans a journey, with or without hiding reservations; null if nothing can.
    /// </summary>
    internal Func<PlanRequest, bool, CancellationToken, Reply>? Plan { get; init; }

    /// <summary>The option that names the address, for errors; null for tomada.json.</summary>
    internal string? ListenSetting { get; init; }

    /// <summary>Returns why this is not the node that serves the company.</summary>
    internal Func<string[]> ListNotActive { get; init; } = () => [];

    /// <summary>Returns the codes of the failed health checks that stop the ledger here.</summary>
    internal Func<string[]> ListOutages { get; init; } = () => [];

    /// <summary>Describes this node if it is a follower; null on a member.</summary>
    internal Func<FollowerAnswer>? Follower { get; init; }
}

/// <summary>Serves the chain to followers in its canonical binary encoding.</summary>
internal sealed class FollowEndpoints(
    LedgerClient ledger, PublicLog log, NodeStore store, LongReads reads, FollowSide side,
    TimeProvider wall, CancellationToken stopping)
{
    private const long HeightMax = VoteContent.HeightMax;

    private readonly ChainReader _chain = new(store, log);

    // A response can have megabytes, and stays in memory until its client has read it.
    private readonly AddressShares _blocks =
        new(FollowLimits.ResponsesMax, FollowLimits.ResponsesPerAddressMax);

    private readonly AddressShares _forecasts =
        new(FollowLimits.ResponsesMax, FollowLimits.ResponsesPerAddressMax);

    private readonly AddressShares _snapshots =
        new(FollowLimits.SnapshotResponsesMax, FollowLimits.SnapshotResponsesPerAddressMax);

    public FollowSide Side => side;

    public void Map(ApiRoutes routes)
    {
        ApiParameter first = new("from", typeof(long), "The first block height.")
        {
            IsRequired = true,
            Min = 1,
        };
        Add(ApiRoute.Open("/v1/follow/genesis", "followGenesis", "Get the genesis in binary."),
            GenesisAsync);
        Add(ApiRoute.Audit("/v1/follow/blocks", "followBlocks",
                "Get certified blocks and the latest checkpoint in binary.",
                first,
                new("checkpoint", typeof(long), "The height of the checkpoint that you have."),
                new("signatures", typeof(int), "How many signatures of it you have."),
                ApiParameter.Wait),
            BlocksAsync);
        Add(ApiRoute.Open("/v1/follow/forecasts", "followForecasts",
                "Get the CPOs' signed availability forecasts in binary. It needs a reader token to "
                    + "return any.",
                new ApiParameter("after", typeof(long), "The cursor of the previous response.")),
            ForecastsAsync);
        Add(ApiRoute.Audit("/v1/follow/headers", "followHeaders",
                "Get the block headers that prove a snapshot, in binary.",
                first, first with { Name = "to", Description = "The last block height." }),
            HeadersAsync);
        Add(ApiRoute.Audit("/v1/follow/snapshot", "followSnapshot",
                "Get the description of the latest snapshot in binary."),
            context => SyncAsync(context, new SyncMessage.SnapshotAsked()));
        Add(ApiRoute.Audit("/v1/follow/snapshot/{height}/{part}", "followSnapshotPart",
                "Get a part of a snapshot in binary.",
                ApiParameter.Number("height"),
                ApiParameter.InPath("part", typeof(int), "The part's number, starting at 0.")),
            context => SyncAsync(context, new SyncMessage.PartAsked(
                ApiQuery.PathNumber(context, "height", HeightMax),
                (int)ApiQuery.PathNumber(
                    context, "part", ReplicationLimits.SnapshotPartsMax - 1, min: 0))));
        Add(ApiRoute.Audit("/v1/follow/pruned/{height}", "followPruned",
            "Get the proof that links a pruned node's snapshot to the genesis, in binary.",
            ApiParameter.Number("height")),
            context => SyncAsync(context, new SyncMessage.PrunedChainAsked(
                ApiQuery.PathNumber(context, "height", HeightMax))));
        Add(ApiRoute.Audit("/v1/follow/archive/{batch}/{from}", "followArchive",
                "Get records of an archive batch in binary.",
                ApiParameter.InPath("batch", typeof(int), "The batch's number."),
                ApiParameter.InPath("from", typeof(int), "The first position, starting at 0.")),
            ArchiveAsync);
        routes.Post(
            PlanEndpoint.Route, ApiJson.MediaType,
            new PlanEndpoint(ledger, side.Plan, rests: side.Follower is null, wall).PlanAsync);

        void Add(ApiRoute route, RequestDelegate respond) =>
            routes.Text(route, LogEndpoints.BinaryType, respond);
    }

    private Task GenesisAsync(HttpContext context)
    {
        return SendAsync(context, Genesis.Codec.Encode(ledger.State.Genesis));
    }

    private async Task BlocksAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        long from = Height(query, "from");
        (long, long) known = (
            query.Number("checkpoint", 0, HeightMax) ?? 0,
            query.Number("signatures", 0, LedgerLimits.MembersMax) ?? 0);
        long before = ledger.State.Height;
        long readable = (await Visitor.ReadableAsync(context, ledger.State)).Height;
        // New blocks and checkpoints are of no use to a visitor that waits at a withheld block.
        bool isHeldBack = readable < Math.Min(from, before);
        await WaitAsync(
            () => !isHeldBack
                && (ledger.State.Height >= from || CheckpointAfter(known) is not null),
            query.Wait(),
            context.RequestAborted);
        using IDisposable share = _blocks.Take(context, "block downloads");
        // Read the state last, so that it is at least as new as the lag and the checkpoint.
        long? lagMs = side.Follower is { } follower ? follower().LagMs
            : ledger.IsHalted || side.ListOutages().Length > 0
                || side.NetworkHeight() - ledger.State.Height > ReplicationLimits.FarBehindMin
                ? null
                : 0;
        CheckpointSignatures? checkpoint = CheckpointAfter(known);
        LedgerState state = ledger.State;
        LogPrefix end = await Visitor.ReadableAsync(context, state);
        if (end.Height < state.Height)
        {
            context.Response.Headers[FollowSource.WithheldHeader] =
                (state.Height - end.Height).ToString(CultureInfo.InvariantCulture);
            lagMs = null;
        }

        ImmutableArray<ConsensusMessage.Decided> blocks =
            from > end.Height
                ? []
                : await reads.RunAsync(
                    () => _chain.ReadBlocks(from, end.Height), context.RequestAborted);
        await SendAsync(context, BlockBatch.Codec.Encode(new BlockBatch(
            state.Network, end.Height, end.Tip, store.Chain.KeptHeight, lagMs, blocks,
            checkpoint?.Height <= end.Height ? checkpoint : null)));
    }

    private CheckpointSignatures? CheckpointAfter((long Height, long Signatures) known) =>
        log.Newest is { } head && (head.Height, (long)head.Cosignatures.Count).CompareTo(known) > 0
            ? new(head.Height, [.. head.Cosignatures.Values])
            : null;

    private async Task WaitAsync(Func<bool> hasNews, TimeSpan wait, CancellationToken aborted)
    {
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(aborted, stopping);
        Task timeout = Task.Delay(wait, wall, ending.Token);
        while (!timeout.IsCompleted)
        {
            // Get the signals before the check, so that a change in between is not missed.
            (Task block, Task checkpoint) = (ledger.Moved, log.Moved);
            if (hasNews())
            {
                break;
            }

            await Task.WhenAny(block, checkpoint, timeout);
        }

        await ending.CancelAsync();
    }

    private async Task ForecastsAsync(HttpContext context)
    {
        long after = new ApiQuery(context).Number("after", 0, long.MaxValue) ?? 0;
        using IDisposable share = _forecasts.Take(context, "forecast downloads");
        (long cursor, ImmutableArray<SignedOutlook> forecasts) =
            side.Forecasts is null || ReaderGuard.HidesReservations(context, ledger)
                ? (0, [])
                : side.Forecasts.After(after, FollowLimits.ForecastsPerResponseMax);
        await SendAsync(context, ForecastBatch.Codec.Encode(new(cursor, forecasts)));
    }

    private async Task ArchiveAsync(HttpContext context)
    {
        BatchRequest request = new(
            (int)ApiQuery.PathNumber(context, "batch", int.MaxValue),
            (int)ApiQuery.PathNumber(context, "from", ArchiveLimits.BatchRecordsMax - 1, min: 0));
        using IDisposable share = _blocks.Take(context, "block downloads");
        await SendAsync(
            context, BatchReply.Codec.Encode(await reads.RunAsync(Read, context.RequestAborted)));

        BatchReply Read()
        {
            BatchReply reply = BatchReply.Read(ledger.Archive, ledger.State, request);
            return Visitor.Of(context) is { } visitor && reply.Records.Any(
                each => visitor.Withholds(ArchivedRecord.Codec.Decode(each).Id))
                ? throw visitor.Deny()
                : reply;
        }
    }

    private Task HeadersAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        return SyncAsync(
            context, new SyncMessage.SealsAsked(Height(query, "from"), Height(query, "to")));
    }

    internal async Task SyncAsync(HttpContext context, SyncMessage request)
    {
        using IDisposable share = _snapshots.Take(context, "snapshot downloads");
        long newest = Visitor.Of(context) is null
            ? long.MaxValue
            : (await Visitor.ReadableAsync(context, ledger.State)).Height;
        if (request is SyncMessage.PartAsked part && part.Height > newest)
        {
            throw Visitor.Of(context)!.Deny();
        }

        await SendAsync(context, await reads.RunAsync(
            () => SyncMessage.Codec.Encode(_chain.Respond(request, newest)!),
            context.RequestAborted));
    }

    private static long Height(ApiQuery query, string name) =>
        query.Number(name, 1, HeightMax) ?? throw query.Invalid(name, "a block height");

    private static Task SendAsync(HttpContext context, byte[] bytes) =>
        ApiJson.SendAsync(context, LogEndpoints.BinaryType, ApiJson.NoStore, bytes);
}
