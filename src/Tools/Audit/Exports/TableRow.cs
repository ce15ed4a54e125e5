using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>
/// A transaction as a row with types. As JSON no two rows are the same bytes, whatever their texts.
/// The node has its own: who checks a file shares nothing with who wrote it, mistakes included.
/// </summary>
internal sealed record TableRow(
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
    public byte[] ToBytes() => JsonBytes.Of(json =>
    {
        json.WriteStartObject();
        json.WriteNumber("index", Index);
        json.WriteNumber("height", Height);
        json.WriteString("time", Time.ToString());
        json.WriteString("id", Id);
        json.WriteString("company", Company);
        json.WriteString("kind", Kind);
        json.WriteNumber("lane", Lane);
        json.WriteNumber("number", Number);
        json.WriteString("validUntil", ValidUntil.ToString());
        json.WriteString("outcome", Outcome);
        json.WriteString("reason", Reason);
        json.WriteString("body", Body);
        json.WriteString("effects", Effects);
        json.WriteEndObject();
    });
}
