using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>What an envelope may carry.</summary>
/// <typeparam name="TSelf">The record itself.</typeparam>
public interface IDeviceBody<TSelf>
    where TSelf : class, IDeviceBody<TSelf>
{
    /// <summary>How it is written.</summary>
    static abstract JsonTypeInfo<TSelf> Json { get; }

    /// <summary>What is allowed in its fields.</summary>
    static abstract BodyRules<TSelf> Rules { get; }
}

/// <summary>
/// The one form of every payload, both ways: one UTF-8 JSON object of up to 64 KiB.
/// </summary>
/// <param name="V">Minor version of the payload; 1. A higher one only adds fields.</param>
/// <param name="Id">Of this message; a retransmission has the same.</param>
/// <param name="Ts">When it was made, on the sender's wall clock.</param>
/// <param name="Bs">The sender's boot counter; a lower one than seen is stale.</param>
/// <param name="Seq">One more per message within a boot; a gap is asked for.</param>
/// <param name="Body">What the topic says.</param>
/// <param name="Exp">From then on the message has no effect.</param>
public sealed record Envelope(
    int V, MessageId Id, Timestamp Ts, long Bs, long Seq, JsonElement Body, Timestamp? Exp = null)
{
    /// <summary>The version that this program writes.</summary>
    public const int Version = 1;

    /// <summary>
    /// SHA-256 of the body as received: tells a repeated request from another one.
    /// </summary>
    [JsonIgnore]
    public Digest BodyHash => Digest.Of(Encoding.UTF8.GetBytes(Body.GetRawText()));

    public static byte[] Encode<T>(
        MessageId id, Timestamp ts, long bs, long seq, T body, Timestamp? exp = null)
        where T : class, IDeviceBody<T>
    {
        // Written by hand, because the record would need the body parsed into an element first.
        ArrayBufferWriter<byte> buffer = new();
        using (Utf8JsonWriter writer = new(buffer))
        {
            writer.WriteStartObject();
            writer.WriteNumber("v", Version);
            Write(writer, "id", id, DeviceJson.Default.MessageId);
            Write(writer, "ts", ts, DeviceJson.Default.Timestamp);
            writer.WriteNumber("bs", bs);
            writer.WriteNumber("seq", seq);
            Write(writer, "body", body, T.Json);
            if (exp is { } expires)
            {
                Write(writer, "exp", expires, DeviceJson.Default.Timestamp);
            }

            writer.WriteEndObject();
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Reads a payload; its body is read by what the topic says.</summary>
    public static bool TryDecode(
        ReadOnlyMemory<byte> payload,
        [NotNullWhen(true)] out Envelope? envelope,
        [NotNullWhen(false)] out string? why)
    {
        envelope = null;
        if (payload.Length > DeviceLimits.PayloadBytesMax)
        {
            why = $"payload: {payload.Length} bytes; the limit is {DeviceLimits.PayloadBytesMax}";
            return false;
        }

        if (!System.Text.Unicode.Utf8.IsValid(payload.Span))
        {
            why = "payload: not UTF-8; expected one UTF-8 JSON object";
            return false;
        }

        try
        {
            envelope = JsonSerializer.Deserialize(payload.Span, DeviceJson.Default.Envelope);
            why = envelope is null
                ? "payload: null; expected one JSON object"
                : Rules.WhyNot(envelope);
        }
        catch (JsonException malformed)
        {
            why = Describe("payload", malformed);
        }

        envelope = why is null ? envelope : null;
        return why is null;
    }

    /// <summary>Reads the body; a refusal names the field and what is allowed there.</summary>
    public bool TryRead<T>([NotNullWhen(true)] out T? body, [NotNullWhen(false)] out string? why)
        where T : class, IDeviceBody<T> => TryReadElement(Body, "body", out body, out why);

    /// <summary>Reads a body that arrived without an envelope, under a field name.</summary>
    public static bool TryReadElement<T>(
        JsonElement element,
        string name,
        [NotNullWhen(true)] out T? body,
        [NotNullWhen(false)] out string? why)
        where T : class, IDeviceBody<T>
    {
        body = null;
        if (element.ValueKind != JsonValueKind.Object)
        {
            why = $"{name}: {element.ValueKind}; expected an object";
            return false;
        }

        try
        {
            body = element.Deserialize(T.Json)!;
            string? problem = T.Rules.WhyNot(body);
            why = problem is null ? null : $"{name}.{problem}";
        }
        catch (JsonException malformed)
        {
            why = Describe(name, malformed);
        }

        body = why is null ? body : null;
        return why is null;
    }

    private static void Write<T>(Utf8JsonWriter writer, string name, T value, JsonTypeInfo<T> type)
    {
        writer.WritePropertyName(name);
        JsonSerializer.Serialize(writer, value, type);
    }

    private static string Describe(string name, JsonException malformed)
    {
        string path = malformed.Path is { Length: > 1 } inner ? name + inner[1..] : name;
        string message = malformed.Message;
        int position = message.IndexOf(" Path: ", StringComparison.Ordinal);
        return $"{path}: {WithoutTypeNames(position > 0 ? message[..position] : message)}";
    }

    /// <summary>The serializer's messages name our classes, which a sender does not know.</summary>
    private static string WithoutTypeNames(string message)
    {
        if (message.Split("missing required properties including: ") is [_, var fields])
        {
            return $"required fields are missing: {fields}";
        }

        if (message.Contains("doesn't allow null values", StringComparison.Ordinal))
        {
            return "null is not allowed";
        }

        if (message.StartsWith("Duplicate property", StringComparison.Ordinal))
        {
            return "the field is given twice";
        }

        return message.StartsWith("The JSON value could not be converted", StringComparison.Ordinal)
            ? "the value has the wrong type or is out of range"
            : message;
    }

    internal static BodyRules<Envelope> Rules { get; } = new BodyRules<Envelope>()
        .Long("v", x => x.V, Version, int.MaxValue)
        .Long("bs", x => x.Bs, 0, DeviceLimits.CounterMax)
        .Long("seq", x => x.Seq, 0, DeviceLimits.CounterMax)
        .Also(x => x.Body.ValueKind == JsonValueKind.Object
            ? null
            : $"body: {x.Body.ValueKind}; expected an object");
}
