using System.Buffers;
using System.Globalization;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Http;

namespace Tomada.Node.PublicApi.Blocks;

/// <summary>
/// Blocks as server-sent events (WHATWG HTML, 9.2): each once, in order, from wherever the reader
/// stopped. The identifier is the log index of the block's seal.
/// </summary>
internal sealed class EventStream(
    LedgerClient desk, PublicHistory chronicle, LongReads reads, TimeProvider wall,
    CancellationToken stopping)
{
    private const string LastEventId = "Last-Event-ID";

    private readonly AddressShares _places =
        new(PublicApiLimits.StreamsMax, PublicApiLimits.StreamsPerAddressMax);

    public async Task ServeAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        long after = StartOf(context, query);
        using IDisposable place = _places.Take(context, "event streams");
        try
        {
            using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(
                context.RequestAborted, stopping);
            await StreamAsync(context.Response, after, stop.Token);
        }
        catch (OperationCanceledException)
        {
            // The reader left or may no longer read, or the node stops.
        }
    }

    /// <summary>The height that the reader already knows.</summary>
    private long StartOf(HttpContext context, ApiQuery query)
    {
        LedgerState state = desk.State;
        long? from = query.Number("from", 0, state.Size);
        if (context.Request.Headers.TryGetValue(LastEventId, out var last))
        {
            from = ApiQuery.TryReadNumber(last.ToString(), out long index) && index < state.Size
                ? index + 1
                : throw ApiQuery.Refuse(
                    LastEventId,
                    string.Create(CultureInfo.InvariantCulture, $"an event id below {state.Size}"),
                    last.ToString());
        }

        return from is { } wanted && wanted < state.Size
            ? chronicle.BlockOfEntry(wanted)!.Seal.Height - 1
            : state.Height;
    }

    private async Task StreamAsync(HttpResponse response, long after, CancellationToken stop)
    {
        response.ContentType = "text/event-stream";
        response.Headers.CacheControl = ApiJson.NoCache;
        // A proxy that buffers would turn live into late.
        response.Headers["X-Accel-Buffering"] = "no";
        long known = after;
        Task alive = Task.CompletedTask;
        Task rest = Task.CompletedTask;
        while (true)
        {
            // Blocks do not put it off: a reader may count on it alone.
            if (alive.IsCompleted)
            {
                alive = Task.Delay(PublicApiLimits.AlivePeriod, wall, stop);
                WriteAlive(response);
                await response.BodyWriter.FlushAsync(stop);
            }

            Task moved = chronicle.Moved;
            if (!rest.IsCompleted)
            {
                // No block wakes it: in that moment the processors have its answers to send.
                await Task.WhenAny(rest, alive);
            }
            else if (known == chronicle.Height)
            {
                await Task.WhenAny(moved, alive);
            }
            else
            {
                known = await SendAsync(response, known, stop);
                // The next block may be there in a moment, and each write costs as much as a block.
                // Of different length, or a thousand streams would write at once for ever.
                rest = known < chronicle.Height
                    ? Task.CompletedTask
                    : Task.Delay(
                        PublicApiLimits.EventsRest * (0.5 + (Random.Shared.NextDouble() / 2)),
                        wall,
                        stop);
            }

            stop.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Sends blocks that are there, in one write; the height of the last one.</summary>
    private async Task<long> SendAsync(HttpResponse response, long known, CancellationToken stop)
    {
        long last = Math.Min(chronicle.Height, known + PublicApiLimits.EventsTogetherMax);
        if (!ReaderGuard.MayRead(response.HttpContext, desk))
        {
            throw new OperationCanceledException();
        }

        while (known < last)
        {
            known++;
            response.BodyWriter.Write((await chronicle.EventAsync(known, reads, stop)).Sent.Span);
        }

        await response.BodyWriter.FlushAsync(stop);
        return known;
    }

    private void WriteAlive(HttpResponse response)
    {
        response.BodyWriter.Write("event: alive\ndata: "u8);
        ApiJson.Write(response.BodyWriter, new AliveAnswer(desk.State.Size, desk.Now()));
        response.BodyWriter.Write("\n\n"u8);
    }
}
