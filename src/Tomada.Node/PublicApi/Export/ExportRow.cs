using System.Text;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Blocks;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.PublicApi.Export;

/// <summary>A transaction as a row of a table.</summary>
/// <param name="Index">Log index.</param>
/// <param name="Height">Of its block.</param>
/// <param name="Time">Of its block.</param>
/// <param name="Id">Its id.</param>
/// <param name="Company">Who signed it.</param>
/// <param name="Kind">Of its body.</param>
/// <param name="Lane">Of its number.</param>
/// <param name="Number">The number.</param>
/// <param name="ValidUntil">The last block time at which it could apply.</param>
/// <param name="Outcome">How it ended.</param>
/// <param name="Reason">Why it was refused; null when nothing is said.</param>
/// <param name="Body">In JSON.</param>
/// <param name="Effects">In JSON.</param>
internal sealed record ExportRow(
    long Index,
    long Height,
    Timestamp Time,
    string Id,
    string Company,
    string Kind,
    int Lane,
    long Number,
    Timestamp ValidUntil,
    string Outcome,
    string? Reason,
    string Body,
    string Effects)
{
    public static ExportRow Of(BlockView block, EntryView entry)
    {
        Transaction content = entry.Transaction!.Content;
        return new ExportRow(
            entry.Index,
            block.Seal.Height,
            block.Seal.Time,
            entry.Transaction.Id.ToString(),
            content.Company.Value,
            content.Body.Kind,
            content.Lane,
            content.Number,
            content.ValidUntil,
            EnumNames.UpperSnake(entry.Outcome!.Code.ToString()),
            entry.Outcome.Detail,
            JsonOf(LedgerRecord.Of(content.Body)),
            JsonOf(BlockAnswers.Effects(((TransactionEntry)entry.Entry).Effects)));
    }

    private static string JsonOf<T>(T value) => Encoding.UTF8.GetString(ApiJson.Bytes(value));
}
