using System.Globalization;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Replication;
using Tomada.Transparency;

namespace Tomada.Node.PublicApi.Proofs;

/// <summary>
/// The public log as strangers' tools read it (C2SP tlog-checkpoint, tlog-tiles, tlog-policy), and
/// what an offline verifier needs besides.
/// </summary>
internal sealed class LogEndpoints(
    LedgerClient desk, PublicLog log, NodeStore store, PublicHistory history)
{
    public const string TextType = "text/plain";
    public const string BinaryType = "application/octet-stream";

    private Task<LogView> NewestViewAsync(HttpContext context) => log.Keeper.ReachAsync(
        desk.State.Size, PublicApiLimits.HistoryWait, context.RequestAborted);

    private const string Text = TextType + "; charset=utf-8";

    // Every reader asks for the same one, and each of its lines takes a hash.
    private Note? _note;

    /// <summary>The newest head that a quorum cosigned, as a signed note; null before the
    /// first.</summary>
    // After a start the tree may be a moment behind what was cosigned before.
    public byte[]? Newest =>
        log.Newest is { } head && head.Head.Size <= log.View.Size ? NoteOf(head) : null;

    /// <summary>That note.</summary>
    public Task CheckpointAsync(HttpContext context)
    {
        return ApiJson.SendAsync(context, Text, ApiJson.NoCache, Newest ?? throw NoHead());
    }

    /// <summary>Returns whether a request asks for hashes instead of entries.</summary>
    public static bool IsHashTile(HttpContext context) =>
        TileId.TryParse($"tile/{context.Request.RouteValues["path"]}", out TileId tile, out _)
        && tile.Level != TileId.Entries;

    /// <summary>A tile of hashes or a bundle of entries.</summary>
    public async Task TileAsync(HttpContext context)
    {
        string path = $"tile/{context.Request.RouteValues["path"]}";
        if (!TileId.TryParse(path, out TileId tile, out string? allowed))
        {
            throw ApiQuery.Refuse("path", allowed, path);
        }

        // Any width that the log ever had there: who holds an older head asks for that one's.
        LogView view = tile.IsWithin(log.View.Size) ? log.View : await NewestViewAsync(context);
        if (!tile.IsWithin(view.Size))
        {
            throw ApiProblem.NotFound($"Tile {tile}");
        }

        if (tile.Level == TileId.Entries && Visitor.Of(context) is { } visitor
            && !await visitor.MayReadAsync(log => tile.IsWithin(log.Size), context.RequestAborted))
        {
            throw visitor.Deny();
        }

        byte[] bytes = tile.Level == TileId.Entries
            ? EntryBundle.Encode(
                log.Keeper.ReadEntries(tile.Start, tile.Width) ?? throw Missing(tile.Start))
            : view.Tile(tile.Level, tile.Index).ToBytes(tile.Width);
        await ApiJson.SendAsync(context, BinaryType, ApiJson.Immutable, bytes);
    }

    public async Task<Answer<ReadableLogAnswer>> ReadableAsync(HttpContext context)
    {
        LogPrefix readable = await Visitor.ReadableAsync(context, desk.State);
        return new ReadableLogAnswer(readable.Height, readable.Size);
    }

    /// <summary>The network's beginning, signed by all founders.</summary>
    public Answer<LedgerRecord<Genesis>> Genesis(HttpContext context)
    {
        return Answer<LedgerRecord<Genesis>>.Immutable(
            LedgerRecord.Of(Ledger.Genesis.Codec, desk.State.Genesis));
    }

    /// <summary>Exactly the quorum that decides, of the newest cosigned head.</summary>
    public Task PolicyAsync(HttpContext context)
    {
        LedgerState state = desk.State;
        Governance governance = log.Newest?.Governance ?? Governance.Of(state.Members);
        TlogPolicy policy = TlogPolicy.OfCompanies(
            Checkpoint.OriginOf(state.Network),
            [
                .. governance.Members.Select(each =>
                    KeyValuePair.Create(each.Company, each.IdentityKey)),
            ],
            governance.Quorum);
        return ApiJson.SendAsync(context, Text, ApiJson.NoCache, policy.Encode());
    }

    /// <summary>That the log of one size is the beginning of the log of another.</summary>
    public async Task<Answer<ConsistencyAnswer>> ConsistencyAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        LogView view = await NewestViewAsync(context);
        long to = query.Number("to", 1, view.Size) ?? (log.Newest ?? throw NoHead()).Head.Size;
        long from = query.Number("from", 0, to) ?? throw query.Invalid(
            "from", string.Create(CultureInfo.InvariantCulture, $"a whole number from 0 to {to}"));
        return new ConsistencyAnswer(
            from,
            to,
            view.RootAt(from),
            view.RootAt(to),
            MerkleTree.Consistency(from, to, view.Read));
    }

    /// <summary>The receipt of an entry of the log by its index.</summary>
    public async Task EntryAsync(HttpContext context)
    {
        TimeSpan wait = new ApiQuery(context).Wait();
        long index = ApiQuery.PathNumber(context, "index", TreeLimits.LogSizeMax, min: 0);
        if (index >= desk.State.Size)
        {
            throw ApiProblem.NotFound(
                string.Create(CultureInfo.InvariantCulture, $"Entry {index}"));
        }

        await ReceiptAsync(context, index, wait);
    }

    /// <summary>
    /// The receipt of an entry that is there; 202 while no head above it has a quorum.
    /// </summary>
    public async Task ReceiptAsync(HttpContext context, long index, TimeSpan wait)
    {
        if (Visitor.Of(context) is { } visitor && history.BlockOfEntry(index) is { } block
            && visitor.Withhold(block, block.Entries[(int)(index - block.Seal.FirstIndex)]) is { })
        {
            throw visitor.Deny();
        }

        if (await log.CosignedAsync(index, wait, context.RequestAborted) is not { } head)
        {
            await ApiJson.PendingAsync(context, new PendingAnswer());
            return;
        }

        byte[] bytes = EntryReceipt.Make(log, store, head, index) ?? throw Missing(index);
        context.Response.Headers.ContentDisposition = string.Create(
            CultureInfo.InvariantCulture,
            $"attachment; filename=\"{index}{TlogProof.FileExtension}\"");

        // Each head proves it anew, and all of them for ever.
        await ApiJson.SendAsync(context, Text, ApiJson.NoCache, bytes);
    }

    private byte[] NoteOf(CosignedHead head)
    {
        Note? note = _note;
        if (note is null || !ReferenceEquals(note.Head, head))
        {
            _note = note = new Note(head, head.ToNote().Encode());
        }

        return note.Bytes;
    }

    private ApiProblemException NoHead() => ApiProblem.Busy(desk.IsHeldBack
        ? ApiProblem.HeldBack
        : "No checkpoint has a quorum of cosignatures yet. Retry later.");

    private ApiProblemException Missing(long index)
    {
        store.Chain.RequireEntryKept(index);
        return ApiProblem.Busy(string.Create(
            CultureInfo.InvariantCulture,
            $"The block of entry {index} is missing on this node, which is fetching it from its "
                + $"peers. Retry later."));
    }

    private sealed record Note(CosignedHead Head, byte[] Bytes);
}
