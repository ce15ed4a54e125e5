using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Log;
using Tomada.Node.Common.Work;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.States;
using Tomada.Primitives;
using Tomada.Transparency;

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
            ? AnswerAsync(context, query, path, table)
            : throw query.Invalid("key", table.KeyAllowed);
    }

    private async Task<Answer<StateRowAnswer>> AnswerAsync(
        HttpContext context, ApiQuery query, Digest path, Table? table)
    {
        long? asked = query.Number("height", 1, long.MaxValue);
        TimeSpan wait = query.Wait();
        long height = await FindAsync(asked, context.RequestAborted);
        StoredBlock stored = store.Chain.ReadBlock(height)
            ?? throw new ApiProblemException(ApiProblem.Busy(
                $"Block {Text(height)} is missing on this node, which is fetching it from its "
                    + "peers. Retry later."));
        byte[] seal = stored.Decode().Entries[^1];
        Seal read = (Seal)Entry.Codec.Decode(seal);
        ProvenState proven = Prove(height, path, read.StateRoot);
        StateAnswer answer = new(seal, path, proven.Value, proven.Proof);
        byte[]? receipt = await ReceiptAsync(answer, read, wait, context.RequestAborted);

        // One without a receipt gets it later.
        return new(
            Describe(answer, read, table, receipt),
            asked is null || receipt is null ? ApiJson.NoCache : ApiJson.Immutable);
    }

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

    private ProvenState Prove(long height, Digest path, Digest root)
    {
        try
        {
            return store.States.Prove(height, path, root) ?? throw Gone(height);
        }
        catch (StateDamagedException damaged)
        {
            throw new ApiProblemException(ApiProblem.Busy(damaged.Message));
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
            throw new ApiProblemException(ApiProblem.NotFound($"Block {Text(asked ?? 1)}"));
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
                    : throw new ApiProblemException(ApiProblem.Busy(store.States.Failure
                        ?? $"The state after block {Text(height)} is still being written."));
            }
        }
    }

    private ApiProblemException Gone(long height) => new(ApiProblem.Gone(
        $"This node cannot prove the state after block {Text(height)}. Request block "
            + $"{Text(store.States.Oldest ?? 0)} or later, or the end of a settlement period."));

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
}
