using System.Text;
using Tomada.Api.Public;
using Tomada.Node.PublicApi.Http;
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
    public static ExportRow Of(TransactionAnswer transaction) => new(
        transaction.Index,
        transaction.Height,
        transaction.Time,
        transaction.Id.ToString(),
        transaction.Company.Value,
        transaction.Kind,
        transaction.Lane,
        transaction.Number,
        transaction.ValidUntil,
        EnumNames.UpperSnake(transaction.Outcome.Code.ToString()),
        transaction.Outcome.Reason,
        transaction.Withheld is { } withheld
            ? $$"""{"withheld":{{JsonOf(withheld)}}}"""
            : JsonOf(transaction.Body),
        JsonOf(transaction.Effects));

    private static string JsonOf<T>(T value) => Encoding.UTF8.GetString(ApiJson.Bytes(value));
}
