using System.IO.Pipelines;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Storage.History;

namespace Tomada.Node.PublicApi.Export;

/// <summary>
/// All transactions of a part of the log as a file, streamed from the store: a long export needs no
/// more memory than a short one.
/// </summary>
internal sealed class Exports(
    PublicHistory chronicle, PublicLog log, LongReads reads, CancellationToken stopping)
{
    public const string ParquetType = "application/vnd.apache.parquet";

    private readonly AddressShares _places =
        new(PublicApiLimits.ExportsMax, PublicApiLimits.ExportsPerAddressMax);

    public Task CsvAsync(HttpContext context) => ExportAsync(
        context,
        "text/csv; charset=utf-8; header=present",
        "transactions.csv",
        TextExport.Csv);

    public Task JsonLinesAsync(HttpContext context) => ExportAsync(
        context,
        "application/jsonl; charset=utf-8",
        "transactions.jsonl",
        TextExport.JsonLines);

    public Task ParquetAsync(HttpContext context) => ExportAsync(
        context, ParquetType, "transactions.parquet", () => new ParquetExport(reads));

    /// <summary>What an export of the same part must hold (I15).</summary>
    public async Task<Answer<ExportManifestAnswer>> ManifestAsync(HttpContext context)
    {
        (long from, long to) = RangeOf(context);
        LogView view =
            await log.Keeper.ReachAsync(to, PublicApiLimits.HistoryWait, context.RequestAborted);
        if (to > view.Size)
        {
            throw ApiProblem.Busy(
                "The node has not hashed the log this far yet. Retry later.");
        }

        using IDisposable place = Begin(context);
        ExportManifest manifest = new(from, to);
        for (long next = from; next < to;)
        {
            next = await ReadAsync(next, manifest.Add, context.RequestAborted);
        }

        return manifest.Answer(chronicle.State.Network, view.RootAt(to));
    }

    private (long From, long To) RangeOf(HttpContext context)
    {
        ApiQuery query = new(context);
        LedgerState state = chronicle.State;
        long to = query.Number("to", 0, state.Size) ?? state.Size;
        long from = query.Number("from", 0, to) ?? 0;
        if (from < chronicle.KeptIndex)
        {
            chronicle.RequireKept(chronicle.KeptHeight - 1);
        }

        return (from, to);
    }

    private IDisposable Begin(HttpContext context) => _places.Take(context, "exports");

    /// <summary>Reads the block of an entry; the index after its last one.</summary>
    private Task<long> ReadAsync(long index, Action<BlockView> read, CancellationToken stop) =>
        reads.RunAsync(
            () =>
            {
                BlockView block = chronicle.BlockOfEntry(index)!;
                read(block);
                return block.Entries[^1].Index + 1;
            },
            stop);

    private async Task ExportAsync(
        HttpContext context, string contentType, string name, Func<IExportFile> create)
    {
        (long from, long to) = RangeOf(context);
        ReaderGuard.Confirm(context);
        using IDisposable place = Begin(context);
        try
        {
            context.Response.ContentType = contentType;
            context.Response.Headers.CacheControl = ApiJson.NoCache;
            context.Response.Headers.ContentDisposition = $"attachment; filename=\"{name}\"";
            if (!HttpMethods.IsHead(context.Request.Method))
            {
                using CancellationTokenSource stop =
                    CancellationTokenSource.CreateLinkedTokenSource(
                    context.RequestAborted, stopping);
                await StreamAsync(create(), context, from, to, stop.Token);
            }
        }
        catch (OperationCanceledException)
        {
            // Half an export must not look like a whole one.
            context.Abort();
        }
    }

    private async Task StreamAsync(
        IExportFile file, HttpContext context, long from, long to, CancellationToken stop)
    {
        PipeWriter reader = context.Response.BodyWriter;
        Visitor? visitor = Visitor.Of(context);
        for (long next = from; next < to;)
        {
            next = await ReadAsync(next, Gather, stop);
            if (file.IsFull)
            {
                await file.SendAsync(reader, stop);
            }
        }

        await file.EndAsync(reader, stop);

        void Gather(BlockView block)
        {
            foreach (EntryView entry in block.Entries)
            {
                if (entry.Index >= from && entry.Index < to && entry.Transaction is not null)
                {
                    file.Add(BlockAnswers.Transaction(block, entry, visitor, isExport: true));
                }
            }
        }
    }
}
