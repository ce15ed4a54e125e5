using System.Globalization;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.PublicApi.Blocks;

/// <summary>Blocks and transactions, and what proves them.</summary>
internal sealed class BlockEndpoints(LedgerClient desk, PublicHistory chronicle, LongReads reads)
{
    private static readonly string[] s_kinds =
        [.. Body.Kinds.Select(each => each.Name).Order(StringComparer.Ordinal)];

    private readonly AddressShares _narrowed =
        new(PublicApiLimits.NarrowedMax, PublicApiLimits.NarrowedPerAddressMax);

    /// <summary>All, newest first.</summary>
    public async Task<Answer<PageAnswer<BlockSummaryAnswer>>> ListAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        int limit = query.Limit();
        long? cursor = query.Before(CursorKind.Blocks);
        LedgerState state = desk.State;
        long newest = Math.Min(cursor ?? long.MaxValue, state.Height + 1) - 1;
        long oldest = Math.Max(newest - limit + 1, chronicle.KeptHeight);

        // Before the first block, the list is empty and nothing has been pruned.
        chronicle.RequireKept(Math.Max(newest, 1));
        List<BlockSummaryAnswer> items = [];
        for (long height = newest; height >= oldest; height--)
        {
            items.Add((await chronicle.EventAsync(height, reads, context.RequestAborted)).Summary);
        }

        return new PageAnswer<BlockSummaryAnswer>(
            items, oldest > 1 ? ApiQuery.Cursor(CursorKind.Blocks, oldest) : null, state.Size);
    }

    /// <summary>One with its entries.</summary>
    public Answer<BlockAnswer> One(HttpContext context)
    {
        BlockView block = Find(context);
        return Answer<BlockAnswer>.Immutable(
            BlockAnswers.Whole(block, chronicle.Proof(block.Seal.Height), Visitor.Of(context)));
    }

    /// <summary>What proves that it was decided.</summary>
    public Answer<LedgerRecord<BlockProof>> Certificate(HttpContext context)
    {
        return Answer<LedgerRecord<BlockProof>>.Immutable(LedgerRecord.Of(
            BlockProof.Codec, chronicle.Proof(Find(context).Seal.Height)));
    }

    /// <summary>
    /// What this node heard at a height and keeps for a day: after a fork it holds the proof that
    /// no certificate shows.
    /// </summary>
    public Answer<LedgerRecord<HeardVotes>> Votes(HttpContext context)
    {
        long height = ApiQuery.PathNumber(context, "height", VoteContent.HeightMax);
        HeardHeight heard = chronicle.Votes(height) ?? throw ApiProblem.NotFound(string.Create(
            CultureInfo.InvariantCulture, $"The record of votes for height {height}"));
        return LedgerRecord.Of(HeardVotes.Codec, new HeardVotes([heard]));
    }

    /// <summary>All transactions, newest first, or those of a kind, an end or a company.</summary>
    public async Task<Answer<PageAnswer<TransactionAnswer>>> TransactionsAsync(HttpContext context)
    {
        ApiQuery query = new(context);
        int limit = query.Limit();
        long? cursor = query.Before(CursorKind.Transactions);
        string? kind = query.Word("kind", s_kinds);
        string? outcome = query.Word("outcome", ApiParameter.Outcome.Words!);
        CompanyId? company = query.Company();
        if ((kind ?? outcome ?? company?.Value) is not null)
        {
            // Until the answer is sent: it is held in memory as long.
            context.Response.RegisterForDispose(_narrowed.Take(context, "filtered lists"));
        }

        LedgerState state = desk.State;
        TransactionPage page = await TransactionPage.ReadAsync(
            chronicle,
            reads,
            Math.Min(cursor ?? long.MaxValue, state.Size),
            limit,
            new EntryFilter(kind, outcome is null ? null : outcome == "APPLIED", company),
            context.RequestAborted);
        return new PageAnswer<TransactionAnswer>(
            page.Items.Select(
                each => BlockAnswers.Transaction(each.Block, each.Entry, Visitor.Of(context))),
            page.Next is { } at ? ApiQuery.Cursor(CursorKind.Transactions, at) : null,
            state.Size);
    }

    /// <summary>One transaction.</summary>
    public async Task<Answer<TransactionAnswer>> TransactionAsync(HttpContext context)
    {
        TimeSpan wait = new ApiQuery(context).Wait();
        TransactionId id = new(ApiQuery.PathId(context, "id", Digest.Codec.Allowed, Digest.Parse));
        if (await chronicle.FindAsync(id, wait, context.RequestAborted) is { } found)
        {
            TransactionAnswer answer =
                BlockAnswers.Transaction(found.Block, found.Entry, Visitor.Of(context));
            return answer.Withheld is null ? Answer<TransactionAnswer>.Immutable(answer) : answer;
        }

        return chronicle.IsPending(id)
            ? new PendingAnswer(id)
            : throw chronicle.Unknown($"Transaction {id}");
    }

    private BlockView Find(HttpContext context)
    {
        long height = ApiQuery.PathNumber(context, "height", long.MaxValue);
        return chronicle.Block(height) ?? throw ApiProblem.NotFound(
            string.Create(CultureInfo.InvariantCulture, $"Block {height}"));
    }
}
