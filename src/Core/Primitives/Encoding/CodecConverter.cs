using System.Text.Json;
using System.Text.Json.Serialization;

namespace Tomada.Primitives.Encoding;

/// <summary>A value that the serializer spells as its one codec spells it.</summary>
public abstract class CodecConverter<T>(Codec<T> codec) : JsonConverter<T>
{
    public override T Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        JsonElement element = JsonElement.ParseValue(ref reader);
        return codec.TryReadJson(element, out T? value, out string? why)
            ? value
            : throw new JsonException(
                why.Contains(codec.Allowed, StringComparison.Ordinal)
                    ? why
                    : $"{why.TrimEnd('.')}. Expected {codec.Allowed}",
                new DecodeException(why));
    }

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        codec.WriteJson(writer, value);
}

public sealed class TimestampConverter() : CodecConverter<Timestamp>(Timestamp.Codec)
{
    /// <summary>Reads the usual form without a copy, because a report has hundreds.</summary>
    public override Timestamp Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        bool isUsual = reader is { TokenType: JsonTokenType.String, ValueIsEscaped: false }
            && reader.ValueSpan is { Length: Timestamp.TextLength } text
            && text[^5] == '.' && text[^1] == 'Z';
        return isUsual && reader.TryGetDateTimeOffset(out DateTimeOffset time)
            && time >= DateTimeOffset.UnixEpoch
            ? new Timestamp(time.ToUnixTimeMilliseconds())
            : base.Read(ref reader, typeToConvert, options);
    }
}

public sealed class TimeWindowConverter() : CodecConverter<TimeWindow>(TimeWindow.Codec);

public sealed class MoneyConverter() : CodecConverter<Money>(Money.Codec);

public sealed class CurrencyConverter() : CodecConverter<Currency>(Currency.Codec);

public sealed class DigestConverter() : CodecConverter<Digest>(Digest.Codec);

public sealed class PublicKeyConverter() : CodecConverter<PublicKey>(PublicKey.Codec);

public sealed class CompanyIdConverter() : CodecConverter<CompanyId>(CompanyId.Codec);

public sealed class EvseIdConverter() : CodecConverter<EvseId>(EvseId.Codec);

public sealed class LocationIdConverter() : CodecConverter<LocationId>(LocationId.Codec);

public sealed class TariffIdConverter() : CodecConverter<TariffId>(TariffId.Codec);

public sealed class TransactionIdConverter() : CodecConverter<TransactionId>(TransactionId.Codec);

public sealed class TripIdConverter() : CodecConverter<TripId>(TripId.Codec);

public sealed class LegIdConverter() : CodecConverter<LegId>(LegId.Codec);

public sealed class SessionIdConverter() : CodecConverter<SessionId>(SessionId.Codec);

/// <summary>
/// An enum spelled as OCPI spells it; a value of a later version becomes Unknown (0).
/// </summary>
public sealed class OcpiEnumConverter<T> : JsonConverter<T>
    where T : struct, Enum
{
    private static readonly SortedDictionary<string, T> s_values = new(
        Enum.GetValues<T>().ToDictionary(value => EnumNames.UpperSnake(value.ToString())),
        StringComparer.Ordinal);

    public override T Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.String
            ? s_values.GetValueOrDefault(reader.GetString()!)
            : throw new JsonException($"is not one of {string.Join(", ", s_values.Keys)}");

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        writer.WriteStringValue(EnumNames.UpperSnake(value.ToString()));
}
