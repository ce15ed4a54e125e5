using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Primitives.Encoding;

namespace Tomada.Api.Public;

/// <summary>
/// Writes an enum in UPPER_SNAKE_CASE. A word that only a newer node knows is read as -1, which
/// equals no member. Zero would not do, because it means "applied" for an outcome.
/// </summary>
public sealed class OpenEnumConverter<T> : JsonConverter<T>
    where T : struct, Enum
{
    private static readonly FrozenDictionary<string, T> s_values = Enum.GetValues<T>()
        .ToFrozenDictionary(value => EnumNames.UpperSnake(value.ToString()));

    private static readonly T s_unknown = (T)Enum.ToObject(typeof(T), -1);

    public override T Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        s_values.GetValueOrDefault(reader.GetString() ?? "", s_unknown);

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        writer.WriteStringValue(EnumNames.UpperSnake(value.ToString()));
}
