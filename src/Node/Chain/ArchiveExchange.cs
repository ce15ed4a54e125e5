using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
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
        BatchReply.Codec);
}

/// <summary>As many records as fit into a reply. None if the peer lacks the batch.</summary>
internal sealed record BatchReply(ImmutableArray<byte[]> Records)
{
    private const int BytesMax = CallLimits.CallBytesMax / 2;

    public static Codec<BatchReply> Codec { get; } = RecordCodec<BatchReply>.Versioned(1).Field(
        1, "records", x => x.Records,
        Codecs.List(
            Codecs.Bytes(1, ArchiveLimits.RecordBytesMax), 0, ArchiveLimits.BatchRecordsMax));

    public static BatchReply Read(ArchiveReader archive, LedgerState state, BatchRequest request)
    {
        int bytes = 0;
        BatchContent? batch =
            request.Batch <= Archive.NewestBatch(state) ? archive.ReadBatch(request.Batch) : null;
        return new BatchReply(
        [
            .. (batch?.Records ?? []).Skip(request.From)
                .TakeWhile(each => (bytes += each.Length) <= BytesMax),
        ]);
    }
}

/// <summary>A member, or a follower's source. Its request returns null if it fails.</summary>
internal sealed record BatchSource(
    string Name, Func<BatchRequest, TimeSpan, CancellationToken, Task<BatchReply?>> AskAsync);

/// <summary>
/// Fetches the archive's batches that this node has missed. A batch is stored only if it matches
/// its root in the state, so no source has to be trusted.
/// </summary>
internal sealed partial class ArchiveExchange(
    HandlerLedger ledger, HistoryIndex index, Func<IEnumerable<BatchSource>> listSources,
    ILogger logger)
{
    private static readonly TimeSpan s_callTimeout = TimeSpan.FromSeconds(10);

    private string? _lastSource;
    private int _failed;

    /// <summary>Serves batches to the other members, and fetches from them.</summary>
    public static ArchiveExchange OfMember(
        HandlerLedger ledger, HistoryIndex index, IPeerCalls calls, ILogger logger)
    {
        calls.Handle(BatchRequest.Call, (_, request, ct) =>
            Task.Run(() => BatchReply.Read(ledger.Archive, ledger.State(), request), ct));
        return new(ledger, index, ListMembers, logger);

        IEnumerable<BatchSource> ListMembers() => ledger.State().Members.Keys
            .Where(peer => peer != ledger.Self)
            .Select(peer => new BatchSource(peer.Value, (request, timeout, ct) =>
                calls.CallAsync(peer, BatchRequest.Call, request, timeout, ct)));
    }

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
        if (!ledger.State().Of(Tables.Archive).TryGetValue(number, out ArchiveBatch? batch))
        {
            return null;
        }

        if (ledger.Archive.ReadBatch(number) is { } stored)
        {
            return stored;
        }

        foreach (BatchSource peer in
            listSources().OrderByDescending(each => each.Name == _lastSource).ToArray())
        {
            if (await FetchAsync(peer, number, batch, ct) is { } content)
            {
                _lastSource = peer.Name;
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
        BatchSource peer, int number, ArchiveBatch batch, CancellationToken ct)
    {
        List<byte[]> records = [];

        // One timeout for all parts, so that a peer cannot delay the download record by record.
        long began = ledger.Wall.GetTimestamp();
        while (records.Count < batch.Count)
        {
            TimeSpan left = s_callTimeout - ledger.Wall.GetElapsedTime(began);
            BatchReply? reply = left > TimeSpan.Zero
                ? await peer.AskAsync(new(number, records.Count), left, ct)
                : null;
            if (reply is not { Records.IsEmpty: false })
            {
                return null;
            }

            records.AddRange(reply.Records);
        }

        if (ArchiveBatch.RootOf(records) != batch.Root)
        {
            LogDamaged(logger, number, peer.Name);
            return null;
        }

        return new BatchContent(number, [.. records]);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Rejected archive batch {Batch} from {Peer}: its records do not match the root "
            + "on the ledger. Asking another node.")]
    private static partial void LogDamaged(ILogger logger, int batch, string peer);
}
