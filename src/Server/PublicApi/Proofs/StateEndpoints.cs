using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Common.Work;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Node.Storage.States;
using Tomada.Primitives;
using Tomada.Transparency;
using RestoreRecord = Tomada.Ledger.RestoreRecord;

namespace Tomada.Node.PublicApi.Proofs;

/// <summary>Proofs of the state after a block.</summary>
internal sealed class StateEndpoints(LedgerClient desk, NodeStore store, PublicLog log)
{
    private static readonly string[] s_tables =
        [.. Tables.All.Where(each => each.IsProven).Select(each => each.Name)];

    /// <summary>What stands at a path.</summary>
    public Task<Answer<StateRowAnswer>> PathAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        Digest path = ApiQuery.PathId(context, "path", Digest.Codec.Allowed, Digest.Parse);
        return AnswerAsync(context, query, path, null);
    }

    /// <summary>The row of a table.</summary>
    public Task<Answer<StateRowAnswer>> RowAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        string name = query.Word("table", s_tables)
            ?? throw query.Invalid("table", $"one of {string.Join(", ", s_tables)}");
        Table table = Tables.All.Single(each => each.Name == name);
        string key = context.Request.Query["key"].ToString();
        return table.TryPathOf(key, out Digest path)
            ? AnswerAsync(context, query, path, table, key)
            : throw query.Invalid("key", table.KeyAllowed);
    }

    /// <summary>Returns the archived record of a trip or session.</summary>
    public async Task<Answer<ArchivedRecordAnswer>> ArchivedAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        TripId id = ApiQuery.PathId(
            context, "id", "the full ID of a trip, leg or CDR, with all 64 hexadecimal digits",
            ArchivedRows.ParseId);
        long? asked = query.Number("height", 1, long.MaxValue);
        TimeSpan wait = query.Wait();
        Header header = ReadHeader(await FindAsync(asked, context.RequestAborted));
        Visitor.Of(context)?.Require(id);
        (RestoreRecord record, StateAnswer batch) = ProveArchived(header, id)
            ?? throw ApiProblem.NotFound(
                $"An archived record {id}", "If it is not archived, use /v1/state.");
        if (await FindLimitedAsync(context, header) is not null)
        {
            return WithoutProof(Describe(header, record, batch, null));
        }

        byte[]? receipt = await ReceiptAsync(batch, header.Seal, wait, context.RequestAborted);
        return new(Describe(header, record, batch, receipt), CachingOf(asked, receipt));
    }

    private async Task<Answer<StateRowAnswer>> AnswerAsync(
        HttpContext context, ApiQuery query, Digest path, Table? table, string? key = null)
    {
        long? asked = query.Number("height", 1, long.MaxValue);
        TimeSpan wait = query.Wait();
        CancellationToken stop = context.RequestAborted;
        Header header = ReadHeader(await FindAsync(asked, stop));
        Visitor? limited = await FindLimitedAsync(context, header);
        if (limited is not null
            && (table is null || !PublicTables.Shows(limited, table, Unquote(key!))))
        {
            throw limited.Deny();
        }

        StateAnswer answer = Prove(header, path);
        byte[]? receipt =
            limited is null ? await ReceiptAsync(answer, header.Seal, wait, stop) : null;
        ArchivedRecordAnswer? archived = null;
        if (answer.Value is null && table is not null && ArchivedRows.CanContain(table)
            && ProveArchived(header, ArchivedRows.ParseId(Unquote(key!))) is var (record, batch)
            && ArchivedRows.Find(ArchivedRecord.Codec.Decode(record.Record), path) is { } value)
        {
            byte[]? cosigned = await ReceiptAsync(batch, header.Seal, TimeSpan.Zero, stop);
            archived = Describe(header, record, batch, cosigned) with { Row = Row(table, value) };
        }

        StateRowAnswer row =
            Describe(answer, header.Seal, table, receipt) with { Archived = archived };
        return new(limited is null ? row : WithoutProof(row), CachingOf(asked, receipt));
    }

    /// <summary>Returns the request's visitor if this state may have a withheld trip.</summary>
    private static async Task<Visitor?> FindLimitedAsync(HttpContext context, Header header) =>
        Visitor.Of(context) is { } visitor && !await visitor.MayReadAsync(
            each => header.Seal.Height <= each.Height, context.RequestAborted)
            ? visitor
            : null;

    /// <summary>
    /// A proof has the hashes of other records. An EVSE's calendar has no random part, so its
    /// trips and windows could be found by trying all values against such a hash.
    /// </summary>
    private static StateRowAnswer WithoutProof(StateRowAnswer row) => row with
    {
        Siblings = [],
        End = null,
        Bytes = "",
        Archived = row.Archived is { } archived ? WithoutProof(archived) : null,
        ProofWithheld = true,
    };

    private static ArchivedRecordAnswer WithoutProof(ArchivedRecordAnswer record) =>
        record with { Proof = "", Receipt = null, ProofWithheld = true };

    /// <summary>A key can also be given as a JSON string.</summary>
    private static string Unquote(string key) =>
        key.TrimStart().StartsWith('"') ? JsonElement.Parse(key).GetString()! : key;

    /// <summary>A response without a receipt gets it later.</summary>
    private static string CachingOf(long? asked, byte[]? receipt) =>
        asked is null || receipt is null ? ApiJson.NoCache : ApiJson.Immutable;

    private Header ReadHeader(long height)
    {
        StoredBlock stored = store.Chain.ReadBlock(height)
            ?? throw ApiProblem.Busy(
                $"Block {Text(height)} is missing on this node, which is fetching it from its "
                    + "peers. Retry later.");
        byte[] seal = stored.Decode().Entries[^1];
        return new Header(seal, (Seal)Entry.Codec.Decode(seal));
    }

    /// <summary>Proves the version that was in the archive after a block; null if none was.
    /// </summary>
    private (RestoreRecord Record, StateAnswer Batch)? ProveArchived(Header header, TripId id)
    {
        ArchiveReader archive = new(store.History);
        foreach (ArchivePlace place in archive.ListVersions(desk.State, id) ?? throw Lacks(id))
        {
            StateAnswer batch = Prove(header, Tables.Archive.PathOf(place.Batch));
            if (batch.Value is { } row)
            {
                return ArchiveBatch.Codec.Decode(row).Restored.Contains(place.Position) ? null
                    : ((archive.ReadBatch(place.Batch) ?? throw Lacks(id)).Prove(place.Position),
                        batch);
            }
        }

        return null;
    }

    private static ApiProblemException Lacks(TripId id) => ApiProblem.Busy(
        $"This node does not have the archive batch of {id} yet. Retry later, or ask another "
            + "member.");

    /// <summary>The answer with the place of its seal; null while no head above it has a
    /// quorum.</summary>
    private async Task<byte[]?> ReceiptAsync(
        StateAnswer answer, Seal seal, TimeSpan wait, CancellationToken stop)
    {
        long index = seal.FirstIndex + seal.Count;
        if (await log.CosignedAsync(index, wait, stop) is not { } head)
        {
            return null;
        }

        TlogProof place = new(
            index, MerkleTree.Inclusion(index, head.Head.Size, log.View.Read), head.ToNote());
        return StateReceipt.Codec.Encode(new StateReceipt(answer, place.Encode()));
    }

    private StateAnswer Prove(Header header, Digest path)
    {
        try
        {
            ProvenState proven = store.States.Prove(header.Seal.Height, path, header.Seal.StateRoot)
                ?? throw Gone(header.Seal.Height);
            return new StateAnswer(header.Bytes, path, proven.Value, proven.Proof);
        }
        catch (StateDamagedException damaged)
        {
            throw ApiProblem.Busy(damaged.Message);
        }
    }

    /// <summary>
    /// The height to prove: the writer of the history is a moment behind the chain.
    /// </summary>
    private async Task<long> FindAsync(long? asked, CancellationToken stop)
    {
        long newest = desk.State.Height;
        if (asked > newest || newest == 0)
        {
            throw ApiProblem.NotFound($"Block {Text(asked ?? 1)}");
        }

        long height = asked ?? newest;
        using TimeLimit limit = new(PublicApiLimits.StateWait, desk.Wall, stop);
        while (true)
        {
            Task moved = store.States.Moved;
            if (store.States.Has(height))
            {
                return height;
            }

            if (height < store.States.Newest)
            {
                throw Gone(height);
            }

            try
            {
                store.States.Hurry();
                await moved.WaitAsync(limit.Token);
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                return asked is null && store.States.Newest > 0
                    ? store.States.Newest
                    : throw ApiProblem.Busy(store.States.Failure
                        ?? $"The state after block {Text(height)} is still being written.");
            }
        }
    }

    private ApiProblemException Gone(long height) => ApiProblem.Gone(
        $"This node cannot prove the state after block {Text(height)}. Request block "
            + $"{Text(store.States.Oldest ?? 0)} or later, or the end of a settlement period.");

    private static StateRowAnswer Describe(
        StateAnswer answer, Seal seal, Table? table, byte[]? receipt) => new(
        seal.Height,
        answer.Path,
        answer.Block,
        seal.Time,
        seal.StateRoot,
        seal.FirstIndex + seal.Count,
        answer.Value is not null,
        answer.Value is null ? null : Digest.Of(answer.Value),
        Hex(answer.Value),
        answer.Value is null || table is null ? null : Row(table, answer.Value),
        answer.Proof.Siblings,
        answer.Proof.End is { } end ? LedgerRecord.Of(StateEntry.Codec, end) : null,
        Convert.ToHexStringLower(answer.Seal),
        $"/v1/blocks/{Text(seal.Height)}/certificate",
        Convert.ToHexStringLower(StateAnswer.Codec.Encode(answer)),
        Hex(receipt));

    private static ArchivedRecordAnswer Describe(
        Header header, RestoreRecord record, StateAnswer batch, byte[]? receipt) => new(
        header.Seal.Height,
        record.Batch,
        record.Position,
        Convert.ToHexStringLower(record.Record),
        JsonElement.Parse(
            ArchivedRecord.Codec.EncodeJson(ArchivedRecord.Codec.Decode(record.Record))),
        record.Path,
        Convert.ToHexStringLower(StateAnswer.Codec.Encode(batch)),
        Hex(receipt));

    /// <summary>A row's value for people; null when the table does not know its form.</summary>
    private static JsonElement? Row(Table table, byte[] value)
    {
        ArrayBufferWriter<byte> buffer = new();
        using Utf8JsonWriter json = new(buffer);
        if (!table.TryWriteJson(json, value))
        {
            return null;
        }

        json.Flush();
        return JsonElement.Parse(buffer.WrittenSpan);
    }

    private static string? Hex(byte[]? bytes) =>
        bytes is null ? null : Convert.ToHexStringLower(bytes);

    private static string Text(long height) => height.ToString(CultureInfo.InvariantCulture);

    private sealed record Header(byte[] Bytes, Seal Seal);
}
