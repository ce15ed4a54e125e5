using System.Text;
using System.Text.Json;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Audit;

/// <summary>
/// A transaction as a row of an export, made from the log alone (see the manual). Written
/// apart from the node's own, so that one checks the other.
/// </summary>
internal static class ExportRows
{
    /// <summary>The first line of a CSV export, without its end.</summary>
    public const string CsvHeader =
        "index,height,time,id,company,kind,lane,number,validUntil,outcome,reason,body,effects";

    /// <summary>The row as JSON, without the line's end.</summary>
    public static byte[] Json(LogBlock block, int at) => JsonBytes.Of(json =>
    {
        (Transaction content, TransactionEntry entry) = Of(block, at);
        json.WriteStartObject();
        json.WriteString("id", block.Transactions[at]!.Id.ToString());
        json.WriteNumber("height", block.Seal.Height);
        json.WriteNumber("index", block.FirstIndex + at);
        json.WriteString("company", content.Company.Value);
        json.WriteString("kind", content.Body.Kind);
        json.WriteNumber("lane", content.Lane);
        json.WriteNumber("number", content.Number);
        json.WriteString("validUntil", content.ValidUntil.ToString());
        json.WriteStartObject("outcome");
        json.WriteString("code", NameOf(entry.Outcome));
        if (entry.Outcome.Detail is { } why)
        {
            json.WriteString("reason", why);
        }

        json.WriteEndObject();
        json.WriteString("time", block.Seal.Time.ToString());
        json.WritePropertyName("body");
        WriteBody(json, content.Body);
        json.WritePropertyName("effects");
        WriteEffects(json, entry);
        json.WriteEndObject();
    });

    /// <summary>The row as CSV, without the line's end.</summary>
    public static byte[] Csv(LogBlock block, int at)
    {
        TableRow row = Table(block, at);
        string line = Common.Csv.LogRow(
            row.Index, row.Height, row.Time, row.Id, row.Company, row.Kind, row.Lane, row.Number,
            row.ValidUntil, row.Outcome, row.Reason, row.Body, row.Effects);
        return Encoding.UTF8.GetBytes(line[..^Common.Csv.LineEnd.Length]);
    }

    /// <summary>The row of a table with types.</summary>
    public static TableRow Table(LogBlock block, int at)
    {
        (Transaction content, TransactionEntry entry) = Of(block, at);
        return new TableRow(
            block.FirstIndex + at,
            block.Seal.Height,
            block.Seal.Time,
            block.Transactions[at]!.Id.ToString(),
            content.Company.Value,
            content.Body.Kind,
            content.Lane,
            content.Number,
            content.ValidUntil,
            NameOf(entry.Outcome),
            entry.Outcome.Detail,
            Encoding.UTF8.GetString(JsonBytes.Of(json => WriteBody(json, content.Body))),
            Encoding.UTF8.GetString(JsonBytes.Of(json => WriteEffects(json, entry))));
    }

    private static (Transaction Content, TransactionEntry Entry) Of(LogBlock block, int at) =>
        (block.Transactions[at]!.Content, (TransactionEntry)block.Entries[at]);

    private static void WriteBody(Utf8JsonWriter json, Body body)
    {
        using JsonDocument pair = JsonDocument.Parse(Body.Codec.EncodeJson(body));
        pair.RootElement.GetProperty("body").WriteTo(json);
    }

    private static void WriteEffects(Utf8JsonWriter json, TransactionEntry entry)
    {
        json.WriteStartArray();
        foreach (Effect each in entry.Effects)
        {
            Effect.Codec.WriteJson(json, each);
        }

        json.WriteEndArray();
    }

    private static string NameOf(Outcome outcome) =>
        EnumNames.UpperSnake(outcome.Code.ToString());
}
