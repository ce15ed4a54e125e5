using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Api.Public;

/// <summary>
/// A record of the ledger inside an answer. Its own codec writes it, and the OpenAPI document takes
/// its fields from there.
/// </summary>
[JsonConverter(typeof(LedgerRecordConverter))]
public abstract class LedgerRecord
{
    public static LedgerRecord<T> Of<T>(Codec<T> codec, T value) => new(codec, value);

    public abstract void Write(Utf8JsonWriter json);
}

/// <inheritdoc cref="LedgerRecord"/>
/// <typeparam name="T">Has a static Codec.</typeparam>
[JsonConverter(typeof(LedgerRecordConverter))]
public sealed class LedgerRecord<T>(Codec<T> codec, T value) : LedgerRecord
{
    public override void Write(Utf8JsonWriter json) => codec.WriteJson(json, value);
}

/// <summary>One of two records of the ledger.</summary>
[JsonConverter(typeof(LedgerRecordConverter))]
public sealed class LedgerRecord<TOne, TOther>(LedgerRecord record) : LedgerRecord
{
    public static implicit operator LedgerRecord<TOne, TOther>(LedgerRecord<TOne> one) => new(one);

    public static implicit operator LedgerRecord<TOne, TOther>(LedgerRecord<TOther> other) =>
        new(other);

    public override void Write(Utf8JsonWriter json) => record.Write(json);
}

/// <summary>The record of a transaction's kind, which stands beside it.</summary>
[JsonConverter(typeof(LedgerRecordConverter))]
public sealed class BodyRecord(Body body) : LedgerRecord
{
    public override void Write(Utf8JsonWriter json)
    {
        using JsonDocument pair = JsonDocument.Parse(Body.Codec.EncodeJson(body));
        pair.RootElement.GetProperty("body").WriteTo(json);
    }
}

public sealed class LedgerRecordConverter : JsonConverter<LedgerRecord>
{
    public override bool CanConvert(Type typeToConvert) =>
        typeof(LedgerRecord).IsAssignableFrom(typeToConvert);

    public override LedgerRecord Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        throw new NotSupportedException("Answers are written only.");

    public override void Write(
        Utf8JsonWriter writer, LedgerRecord value, JsonSerializerOptions options) =>
        value.Write(writer);
}
