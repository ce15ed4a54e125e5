using System.Text.Json;
using System.Text.Json.Serialization;
using Tomada.Primitives;

namespace Tomada.Demo;

/// <summary>Writes enums, ids and times in JSON output as strings.</summary>
public static class TextConverters
{
    /// <summary>Adds the converters after those that the options have, and returns them.</summary>
    public static JsonSerializerOptions WithTextConverters(this JsonSerializerOptions options)
    {
        // It writes the value's name even if the enum has its own converter for the device API.
        Add<Enum>();
        Add<CompanyId>();
        Add<EvseId>();
        Add<LocationId>();
        Add<TariffId>();
        Add<TripId>();
        Add<LegId>();
        Add<SessionId>();
        Add<TransactionId>();
        Add<Digest>();
        Add<Timestamp>();
        Add<Currency>();
        return options;

        void Add<T>()
            where T : notnull => options.Converters.Add(new TextConverter<T>());
    }

    private sealed class TextConverter<T> : JsonConverter<T>
        where T : notnull
    {
        public override bool CanConvert(Type typeToConvert) =>
            typeof(T).IsAssignableFrom(typeToConvert);

        public override T Read(
            ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new JsonException("event lines are only written");

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.ToString());
    }
}
