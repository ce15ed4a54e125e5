using System.Text.Json;

namespace Tomada.Demo;

/// <summary>
/// Prints each event as one line of JSON, {"event": name, …}, for programs. Thread-safe.
/// </summary>
public sealed class EventLines<T> : IProgress<T>
    where T : notnull
{
    public void Report(T value) => EventLines.Write(value.GetType().Name, value);
}

/// <summary>Prints event lines on standard output.</summary>
public static class EventLines
{
    private static readonly Lock s_gate = new();

    internal static JsonSerializerOptions Json { get; } =
        new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            TypeInfoResolver = EventJson.Default,
        }.WithTextConverters();

    /// <summary>Prints a value of a type that <see cref="EventJson"/> lists.</summary>
    public static void Write(string name, object value)
    {
        string line = Format(name, value);
        lock (s_gate)
        {
            Console.Out.WriteLine(line);
            Console.Out.Flush();
        }
    }

    internal static string Format(string name, object value)
    {
        JsonElement body =
            JsonSerializer.SerializeToElement(value, Json.GetTypeInfo(value.GetType()));
        using MemoryStream line = new();
        using (Utf8JsonWriter writer = new(line))
        {
            writer.WriteStartObject();
            writer.WriteString("event", name);
            foreach (JsonProperty property in body.EnumerateObject())
            {
                property.WriteTo(writer);
            }

            writer.WriteEndObject();
        }

        return System.Text.Encoding.UTF8.GetString(line.ToArray());
    }
}
