using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Tomada.Ocpp;

/// <summary>
/// Removes card IDs, plug codes and passwords from one station's messages before they are stored
/// or printed.
/// </summary>
public sealed partial class CardMask
{
    public const string Mask = "***";

    /// <summary>A shorter ID would match ordinary text.</summary>
    private const int RememberedLengthMin = 6;
    private const int RememberedLengthMax = 36;
    private const int EncodingsMax = 3;

    private static readonly JsonWriterOptions s_readable =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly Lock _gate = new();
    private volatile string[] _recent = [];

    /// <summary>How the values below a JSON field are treated.</summary>
    private enum Scope
    {
        Plain,

        /// <summary>A secret field. If it holds an object, its fields are checked.</summary>
        Secret,

        /// <summary>A setting whose name shows that its value is secret.</summary>
        SecretSetting,

        /// <summary>Vendor data, in which any value can be a card ID.</summary>
        Opaque,
    }

    /// <summary>Masks a message. Invalid JSON keeps only its header and punctuation.</summary>
    public string Message(ReadOnlyMemory<byte> message) => TryMaskJson(message, 0)
        ?? MaskInvalid(Encoding.UTF8.GetString(message.Span));

    /// <summary>Masks text that can quote a message.</summary>
    public string Text(string text) => Text(text, 0);

    private static string MaskInvalid(string text)
    {
        int kept = Header().Match(text).Length;
        return string.Concat(text.Select(
            (each, at) => at >= kept && char.IsLetterOrDigit(each) ? '*' : each));
    }

    private string? TryMaskJson(ReadOnlyMemory<byte> json, int depth)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(json);
            if (document.RootElement.ValueKind is not (JsonValueKind.Array or JsonValueKind.Object))
            {
                return null;
            }

            ArrayBufferWriter<byte> masked = new(json.Length);
            using (Utf8JsonWriter writer = new(masked, s_readable))
            {
                Write(writer, document.RootElement, Scope.Plain, depth);
            }

            return Encoding.UTF8.GetString(masked.WrittenSpan);
        }
        catch (Exception invalid)
            when (invalid is JsonException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }

    private void Write(Utf8JsonWriter writer, JsonElement value, Scope scope, int depth)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                WriteObject(writer, value, scope, depth);
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (JsonElement item in value.EnumerateArray())
                {
                    Write(writer, item, scope, depth);
                }

                writer.WriteEndArray();
                break;
            case JsonValueKind.String or JsonValueKind.Number
                when scope is Scope.Secret or Scope.Opaque:
                Remember(scope == Scope.Secret ? value.ToString() : string.Empty);
                writer.WriteStringValue(Mask);
                break;
            case JsonValueKind.String:
                writer.WriteStringValue(Text(value.GetString()!, depth));
                break;
            default:
                value.WriteTo(writer);
                break;
        }
    }

    private void WriteObject(Utf8JsonWriter writer, JsonElement value, Scope scope, int depth)
    {
        bool isSecretSetting = scope == Scope.SecretSetting || SecretName().IsMatch(
            value.Text("key") ?? value.Field("variable")?.Text("name") ?? string.Empty);
        writer.WriteStartObject();
        foreach (JsonProperty field in value.EnumerateObject())
        {
            string name = field.Name;
            writer.WritePropertyName(scope == Scope.Opaque ? Text(name, depth) : name);
            Scope inner = name switch
            {
                _ when scope == Scope.Opaque => Scope.Opaque,
                "data" or "customData" => Scope.Opaque,
                "value" or "attributeValue" or "actualValue" or "ID" or "SD"
                    when isSecretSetting || name is "ID" or "SD" => Scope.Secret,
                _ when SecretName().IsMatch(name) => Scope.Secret,
                _ => isSecretSetting ? Scope.SecretSetting : Scope.Plain,
            };
            Write(writer, field.Value, inner, depth);
        }

        writer.WriteEndObject();
    }

    private string Text(string text, int depth)
    {
        if (depth > EncodingsMax)
        {
            return Mask;
        }

        if (text.AsSpan().TrimStart() is ['{' or '[', ..])
        {
            return TryMaskJson(Encoding.UTF8.GetBytes(text), depth + 1) ?? MaskInvalid(text);
        }

        text = SecretField().Replace(text, "${name}" + Mask);
        text = UrlUser().Replace(text, Mask);
        text = Encoded().Replace(text, run => Decode(run.Value, depth));
        foreach (string id in _recent)
        {
            text = text.Replace(id, Mask, StringComparison.OrdinalIgnoreCase);
        }

        return text;
    }

    /// <summary>Shows encoded OCMF as masked text. Other encoded data can hide a card ID.</summary>
    private string Decode(string encoded, int depth)
    {
        byte[] bytes = new byte[encoded.Length];
        bool isDecoded =
            Convert.FromHexString(encoded, bytes, out _, out int length) == OperationStatus.Done
            || Convert.TryFromBase64String(encoded, bytes, out length);
        return isDecoded && bytes.AsSpan(0, length).StartsWith("OCMF|"u8)
            ? Text(Encoding.UTF8.GetString(bytes, 0, length), depth + 1)
            : Mask;
    }

    private void Remember(string id)
    {
        if (id.Length is < RememberedLengthMin or > RememberedLengthMax || _recent.Contains(id))
        {
            return;
        }

        lock (_gate)
        {
            _recent = [id, .. _recent.Take(ManagementLimits.MaskedIdsKept - 1)];
        }
    }

    [GeneratedRegex(
        "id_?tag|tag_?id|token|rfid|card|emaid|evccid|groupid|identifier|plugcode|password"
            + "|authorizationkey|certificate$|exirequest",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SecretName();

    /// <summary>
    /// Matches a secret field in text, with plain, escaped or XML quotes. The OCMF signature (SD)
    /// is included, because it would confirm a guessed card ID.
    /// </summary>
    [GeneratedRegex("""
        (?<name>(\b(ID|SD)(\\*"|&quot;)|(?i:id_?tag|id_?token)(\\*"|&quot;|')?)
        \s*[:=]\s*(\\*"|&quot;|')?)[^"\\&',}]*
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex SecretField();

    [GeneratedRegex("(?<=://)[^/ ]+(?=@)")]
    private static partial Regex UrlUser();

    [GeneratedRegex("[A-Za-z0-9+/]{64,}={0,2}")]
    private static partial Regex Encoded();

    [GeneratedRegex("""\A\s*\[\s*[234]\s*,\s*"[^"\\]{1,100}"(\s*,\s*"[A-Za-z]{1,100}")?""")]
    private static partial Regex Header();
}

/// <summary>Masks the events that can quote a station's messages.</summary>
internal sealed class MaskedEvents(CardMask mask, IProgress<ChargerEvent> next)
    : IProgress<ChargerEvent>
{
    public void Report(ChargerEvent value) => next.Report(value switch
    {
        ChargerEvent.Noted noted =>
            noted with { Payload = mask.Message(Encoding.UTF8.GetBytes(noted.Payload)) },
        ChargerEvent.Answered answered => answered with { Answer = mask.Text(answered.Answer) },
        ChargerEvent.Odd odd => odd with { Why = mask.Text(odd.Why) },
        ChargerEvent.Failed failed => failed with { Why = mask.Text(failed.Why) },
        _ => value,
    });
}
