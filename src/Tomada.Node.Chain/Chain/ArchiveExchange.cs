using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Chain;

/// <summary>Asks for the records of a batch from a position on.</summary>
internal sealed record BatchRequest(int Batch, int From)
{
    public static PeerCall<BatchRequest, BatchReply> Call { get; } = new(
        70,
        RecordCodec<BatchRequest>.Versioned(1)
            .Field(1, "batch", x => x.Batch, ArchiveBatch.NumberCodec)
            .Field(2, "from", x => x.From, ArchiveBatch.PositionCodec),
        RecordCodec<BatchReply>.Versioned(1)
            .Field(
                1, "records", x => x.Records,
                Codecs.List(
                    Codecs.Bytes(1, ArchiveLimits.RecordBytesMax), 0,
                    ArchiveLimits.BatchRecordsMax)));
}

/// <summary>As many records as fit into a reply. None if the peer lacks the batch.</summary>
internal sealed record BatchReply(ImmutableArray<byte[]> Records);

/// <summary>
/// Serves the archive's batches to members, and fetches those that this node has missed. A batch is
/// stored only if it matches its root in the state, so no peer has to be trusted.
/// </summary>
internal sealed partial class ArchiveExchange(
    HandlerLedger ledger, HistoryIndex index, IPeerCalls calls, ILogger logger)
{
    private const int ReplyBytesMax = CallLimits.CallBytesMax / 2;

    private static readonly TimeSpan s_callTimeout = TimeSpan.FromSeconds(10);

    private CompanyId? _lastSource;
    private int _failed;

    public void Serve() => calls.Handle(BatchRequest.Call, (_, request, ct) => Task.Run(
        () =>
        {
            int bytes = 0;
            BatchContent? batch = request.Batch <= Archive.NewestBatch(ledger.State())
                ? ledger.Archive.ReadBatch(request.Batch)
                : null;
            return new BatchReply(
            [
                .. (batch?.Records ?? []).Skip(request.From)
                    .TakeWhile(each => (bytes += each.Length) <= ReplyBytesMax),
            ]);
        },
        ct));

    public Worker CreateWorker() => new("archive download", async ct =>
    {
        await Task.Yield();
        await FillAsync(ct);
        return Due.In(HistoryLimits.FillPeriod);
    })
    { Retry = new Backoff(HistoryLimits.FillPeriod, HistoryLimits.SayPeriod) };

    /// <summary>Fetches missing batches until one fails. The next call continues after it.
    /// </summary>
    public async Task FillAsync(CancellationToken ct)
    {
        List<MissingBlocks> gaps = ledger.Archive.ListMissing(ledger.State());
        _failed = gaps is [.., var last] && _failed < last.To ? _failed : 0;
        foreach (int batch in gaps
            .SelectMany(gap => Enumerable.Range((int)gap.From, (int)gap.Count))
            .Where(batch => batch > _failed && index.Failure is null))
        {
            long began = ledger.Wall.GetTimestamp();
            foreach (int wanted in TakeWanted())
            {
                await GetAsync(wanted, ct);
            }

            if (await GetAsync(batch, ct) is null)
            {
                _failed = batch;
                return;
            }

            // Votes are synced to the same disk.
            await Task.Delay(ledger.Wall.GetElapsedTime(began), ledger.Wall, ct);
        }

        _failed = 0;
    }

    /// <summary>Returns a batch from this node or a peer; null if it has expired or none has it.
    /// </summary>
    public async Task<BatchContent?> GetAsync(int number, CancellationToken ct)
    {
        LedgerState state = ledger.State();
        if (!state.Of(Tables.Archive).TryGetValue(number, out ArchiveBatch? batch))
        {
            return null;
        }

        if (ledger.Archive.ReadBatch(number) is { } stored)
        {
            return stored;
        }

        foreach (CompanyId peer in state.Members.Keys.Where(each => each != ledger.Self)
            .OrderByDescending(each => each == _lastSource).ToArray())
        {
            if (await FetchAsync(peer, number, batch, ct) is { } content)
            {
                _lastSource = peer;
                index.Fill(content);
                return content;
            }
        }

        return null;
    }

    private HashSet<int> TakeWanted()
    {
        HashSet<int> wanted = [];
        while (index.WantedBatches.Reader.TryRead(out int batch))
        {
            wanted.Add(batch);
        }

        return wanted;
    }

    private async Task<BatchContent?> FetchAsync(
        CompanyId peer, int number, ArchiveBatch batch, CancellationToken ct)
    {
        List<byte[]> records = [];

        // One timeout for all parts, so that a peer cannot delay the download record by record.
        long began = ledger.Wall.GetTimestamp();
        while (records.Count < batch.Count)
        {
            TimeSpan left = s_callTimeout - ledger.Wall.GetElapsedTime(began);
            BatchReply? reply = left > TimeSpan.Zero
                ? await calls.CallAsync(
                    peer, BatchRequest.Call, new(number, records.Count), left, ct)
                : null;
            if (reply is not { Records.IsEmpty: false })
            {
                return null;
            }

            records.AddRange(reply.Records);
        }

        if (ArchiveBatch.RootOf(records) != batch.Root)
        {
            LogDamaged(logger, number, peer);
            return null;
        }

        return new BatchContent(number, [.. records]);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Rejected archive batch {Batch} from {Peer}: its records do not match the root "
            + "on the ledger. Asking another member.")]
    private static partial void LogDamaged(ILogger logger, int batch, CompanyId peer);
}
