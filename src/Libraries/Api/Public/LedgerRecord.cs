using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Api.Public;

/// <summary>
/// A ledger record inside a response. Its codec writes it, and the OpenAPI document takes its
/// fields from that codec. A client keeps it as JSON until <see cref="Read"/> is called, so that a
/// record of a newer edition does not make the rest of the response unreadable.
/// </summary>
[JsonConverter(typeof(LedgerRecordConverter))]
public abstract class LedgerRecord(Action<Utf8JsonWriter> write)
{
    public static LedgerRecord<T> Of<T>(Codec<T> codec, T value) =>
        new(json => codec.WriteJson(json, value));

    public static BodyRecord Of(Body body) => new(json =>
    {
        using JsonDocument pair = JsonDocument.Parse(Body.Codec.EncodeJson(body));
        pair.RootElement.GetProperty("body").WriteTo(json);
    });

    public void Write(Utf8JsonWriter json) => write(json);

    /// <summary>Decodes the record.</summary>
    /// <exception cref="UserException">This version does not understand it.</exception>
    public T Read<T>(Codec<T> codec) => Decode(codec, JsonElement.Parse(JsonBytes.Of(write)));

    internal static T Decode<T>(Codec<T> codec, JsonElement json) =>
        codec.TryReadJson(json, out T? value, out string? why)
            ? value
            : throw UserException.Failed(
                $"Cannot read the node's {typeof(T).Name} record ({why}). Use the same version of "
                + "Tomada as the node.");
}

/// <inheritdoc cref="LedgerRecord"/>
/// <typeparam name="T">Has a static Codec.</typeparam>
[JsonConverter(typeof(LedgerRecordConverter))]
public sealed class LedgerRecord<T>(Action<Utf8JsonWriter> write) : LedgerRecord(write);

/// <summary>A ledger record of one of two types.</summary>
[JsonConverter(typeof(LedgerRecordConverter))]
public sealed class LedgerRecord<TOne, TOther>(Action<Utf8JsonWriter> write) : LedgerRecord(write)
{
    public static implicit operator LedgerRecord<TOne, TOther>(LedgerRecord<TOne> one) =>
        new(one.Write);

    public static implicit operator LedgerRecord<TOne, TOther>(LedgerRecord<TOther> other) =>
        new(other.Write);
}

/// <summary>A transaction's body. The `kind` field next to it names its type.</summary>
[JsonConverter(typeof(LedgerRecordConverter))]
public sealed class BodyRecord(Action<Utf8JsonWriter> write) : LedgerRecord(write)
{
    /// <summary>Takes the place of a withheld body.</summary>
    public static BodyRecord Empty { get; } = new(json => json.WriteRawValue("{}"));
}

public sealed class LedgerRecordConverter : JsonConverter<LedgerRecord>
{
    private const DynamicallyAccessedMemberTypes Constructors =
        DynamicallyAccessedMemberTypes.PublicConstructors;

    public override bool CanConvert(Type typeToConvert) =>
        typeof(LedgerRecord).IsAssignableFrom(typeToConvert);

    // The compiler cannot see which type is read, so the constructors of all of them are kept.
    [DynamicDependency(Constructors, typeof(LedgerRecord<>))]
    [DynamicDependency(Constructors, typeof(LedgerRecord<,>))]
    [DynamicDependency(Constructors, typeof(BodyRecord))]
    [UnconditionalSuppressMessage("Trimming", "IL2067", Justification = "They are kept above.")]
    public override LedgerRecord Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        Action<Utf8JsonWriter> write = JsonElement.ParseValue(ref reader).WriteTo;
        return (LedgerRecord)Activator.CreateInstance(typeToConvert, write)!;
    }

    public override void Write(
        Utf8JsonWriter writer, LedgerRecord value, JsonSerializerOptions options) =>
        value.Write(writer);
}
