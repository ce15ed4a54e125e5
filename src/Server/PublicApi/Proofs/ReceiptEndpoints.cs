using Tomada.Api.Public;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Privacy;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Proofs;

/// <summary>Receipts of what the ledger knows by a name of its own.</summary>
internal sealed class ReceiptEndpoints(PublicHistory chronicle, LogEndpoints log)
{
    /// <summary>The receipt of a transaction, whether it was applied or refused.</summary>
    public async Task TransactionAsync(HttpContext context)
    {
        TimeSpan wait = new ApiQuery(context).Wait();
        TransactionId id = new(ApiQuery.PathId(context, "id", Digest.Codec.Allowed, Digest.Parse));
        if (await chronicle.FindAsync(id, wait, context.RequestAborted) is { } found)
        {
            await log.ReceiptAsync(context, found.Entry.Index, wait);
        }
        else if (chronicle.IsPending(id))
        {
            await ApiJson.PendingAsync(context, new PendingAnswer());
        }
        else
        {
            throw chronicle.Unknown($"Transaction {id}");
        }
    }

    /// <summary>
    /// The receipt of a trip: the entry that confirmed it. That it was proposed proves nothing, for
    /// a refused one was proposed just as well.
    /// </summary>
    public async Task TripAsync(HttpContext context)
    {
        TimeSpan wait = new ApiQuery(context).Wait();
        TripId id = new(ApiQuery.PathId(context, "id", Digest.Codec.Allowed, Digest.Parse));
        Visitor.Of(context)?.Require(id);
        long at = await chronicle.ReadAsync(
            history => ConfirmedAt(history, id), context.RequestAborted);
        await log.ReceiptAsync(context, at, wait);
    }

    private long ConfirmedAt(HistoryView history, TripId id)
    {
        if (history.Trip(id) is not { } whole)
        {
            chronicle.Require(HistoryPart.Retired, 1);
            throw chronicle.Unknown($"Trip {id}");
        }

        if (history.Steps(whole.Trip).ConfirmedAt is not { } at)
        {
            chronicle.Require(HistoryPart.Entries, 1);
            throw ApiProblem.NotFound($"The confirmation of trip {id}");
        }

        return at;
    }
}
