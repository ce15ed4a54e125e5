using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>Extracts the data that a meter signed from a sampled value.</summary>
internal static class SignedData
{
    public const string Ocmf = "OCMF";

    private const string OcmfHeader = "OCMF|";
    private const string UnknownFormat = "unknown";
    private const int FormatLengthMax = 50;

    /// <summary>
    /// Returns the signed value of either OCPP version, or null if there is none. OCMF is decoded
    /// to its plain text. Other formats stay as they were sent.
    /// </summary>
    public static SignedValue? Read(JsonElement sampled)
    {
        if (sampled.Field("signedMeterValue") is { } signed)
        {
            return ReadObject(signed);
        }

        if (sampled.Field("value") is { ValueKind: JsonValueKind.Object } inline)
        {
            return ReadObject(inline);
        }

        if (sampled.Text("value") is not { Length: > 0 } text)
        {
            return null;
        }

        if (sampled.Text("format") != "SignedData" && !IsOcmf(text))
        {
            return null;
        }

        string plain = Decode(text);
        return IsOcmf(plain)
            ? new SignedValue(Ocmf, plain)
            : ReadWrapper(plain) ?? new SignedValue(UnknownFormat, text);
    }

    /// <summary>Reads OCPP 2.0.1's SignedMeterValueType, which 1.6 stations send as text.</summary>
    private static SignedValue? ReadWrapper(string json)
    {
        if (!json.StartsWith('{'))
        {
            return null;
        }

        try
        {
            using JsonDocument document = JsonDocument.Parse(json);
            return ReadObject(document.RootElement);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static SignedValue? ReadObject(JsonElement signed)
    {
        if ((signed.Text("signedMeterData") ?? signed.Text("signedMeterValue"))
            is not { Length: > 0 } data)
        {
            return null;
        }

        string? key = TextOf("publicKey", DeviceLimits.MeterKeyMax);
        string plain = Decode(data);
        return IsOcmf(plain)
            ? new(Ocmf, plain, key)
            : new(TextOf("encodingMethod", FormatLengthMax) ?? UnknownFormat, data, key);

        string? TextOf(string name, int lengthMax) =>
            signed.Text(name) is { Length: > 0 } text && text.Length <= lengthMax ? text : null;
    }

    /// <summary>Returns the text inside hexadecimal or Base64, or else the input.</summary>
    private static string Decode(string text)
    {
        string trimmed = text.Trim();
        byte[]? bytes = trimmed switch
        {
            _ when trimmed.Length % 2 == 0 && trimmed.All(char.IsAsciiHexDigit) =>
                Convert.FromHexString(trimmed),
            _ when Base64.IsValid(trimmed) => Convert.FromBase64String(trimmed),
            _ => null,
        };
        return bytes is not null && Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes).Trim()
            : trimmed;
    }

    private static bool IsOcmf(string text) =>
        text.StartsWith(OcmfHeader, StringComparison.Ordinal);
}
