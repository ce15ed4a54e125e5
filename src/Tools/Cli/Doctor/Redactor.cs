using System.Text.Json;
using System.Text.Json.Nodes;

namespace Tomada.Cli.Doctor;

/// <summary>Removes secrets from the files of a diagnostics bundle.</summary>
internal sealed class Redactor
{
    private const string Mark = "[redacted]";

    /// <summary>Replacing a shorter text everywhere would destroy unrelated words.</summary>
    private const int SecretLengthMin = 6;

    /// <summary>
    /// The text settings that are kept, with all settings below them. Every other text is removed,
    /// so a setting that is added later is private until it is listed here.
    /// </summary>
    private static readonly string[] s_public =
    [
        "company", "name", "network.name", "network.admission", "network.founderKeys", "multicast",
        "peer.listen", "http.listen", "control.listen", "ocpp.listen", "metrics.listen",
        "mqtt.mode", "mqtt.listen", "mqtt.tls", "mqtt.webSocket", "mqtt.names",
        "mqtt.external.address", "seeds", "advertise", "keepBlocksFor", "page", "sessions",
        "trustedProxies", "log", "backup.maxAge", "backup.shipTo", "staff.url",
    ];

    /// <summary>The settings whose values are also removed from all other files.</summary>
    private static readonly string[] s_secret = ["code", "codeHash", "group", "clientSecret"];

    private readonly List<string> _secrets = [];

    public void AddSecret(string secret)
    {
        if (secret.Length >= SecretLengthMin)
        {
            _secrets.Add(secret);
            _secrets.Add(JsonEncodedText.Encode(secret).Value);
        }
    }

    /// <summary>Replaces every known secret in a text.</summary>
    public string Redact(string text) => _secrets.OrderByDescending(each => each.Length).Aggregate(
        text, (left, secret) => left.Replace(secret, Mark, StringComparison.Ordinal));

    /// <summary>Returns the settings without their private texts, and learns the secrets.</summary>
    public JsonNode? RedactSettings(JsonNode? setting, string path = "")
    {
        if (s_public.Contains(path))
        {
            return setting?.DeepClone();
        }

        switch (setting)
        {
            case JsonObject fields:
                return new JsonObject(fields.Select(each => KeyValuePair.Create(
                    each.Key, RedactSettings(each.Value, $"{path}.{each.Key}".TrimStart('.')))));
            case JsonArray items:
                return new JsonArray([.. items.Select(each => RedactSettings(each, path))]);
            case JsonValue value when value.TryGetValue(out string? text):
                if (s_secret.Contains(path.Split('.')[^1]))
                {
                    AddSecret(text);
                }

                return Mark;
            default:
                return setting?.DeepClone();
        }
    }
}
