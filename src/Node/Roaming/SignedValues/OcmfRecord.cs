using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>One reading of an OCMF record.</summary>
/// <param name="Type">TX: B at the beginning, and E, L, R, A or P at the end.</param>
/// <param name="Register">RI: the OBIS code.</param>
/// <param name="Unit">RU.</param>
/// <param name="Value">RV.</param>
/// <param name="Status">ST: G if the meter works.</param>
/// <param name="ErrorFlags">EF: E if the energy must not be billed.</param>
internal sealed record OcmfReading(
    string? Type, string? Register, string? Unit, decimal? Value, string? Status,
    string? ErrorFlags)
{
    public bool IsBegin => Type == "B";

    public bool IsEnd => Type is "E" or "L" or "R" or "A" or "P";

    public decimal? Wh => Unit switch
    {
        "Wh" => Value,
        "kWh" => Value * 1_000,
        _ => null,
    };
}

/// <summary>
/// A record in the Open Charge Metering Format: OCMF|payload|signature. It can contain the card's
/// ID, so it is a class that does not print its fields.
/// </summary>
internal sealed class OcmfRecord
{
    private const string Header = "OCMF|";
    private const decimal ValueMax = 1e12m;

    /// <summary>The signed bytes.</summary>
    public required byte[] Payload { get; init; }

    public required byte[] Signature { get; init; }

    public required string Algorithm { get; init; }

    /// <summary>The serial numbers of the gateway and the meter.</summary>
    public required (string? Gateway, string? Meter) Source { get; init; }

    /// <summary>The card or other identification of the driver.</summary>
    public required string? User { get; init; }

    /// <summary>The record's number among the meter's transaction records.</summary>
    public required long? Page { get; init; }

    public required ImmutableArray<OcmfReading> Readings { get; init; }

    /// <summary>A public key that some meters append as a fourth section.</summary>
    public required string? Key { get; init; }

    /// <summary>Returns null if the text is not valid OCMF.</summary>
    public static OcmfRecord? Parse(string text)
    {
        int split = text.LastIndexOf("|{", StringComparison.Ordinal);
        if (!text.StartsWith(Header, StringComparison.Ordinal) || split < Header.Length)
        {
            return null;
        }

        byte[] signed = Encoding.UTF8.GetBytes(text[Header.Length..split]);
        string[] rest = text[(split + 1)..].Split('|');
        try
        {
            JsonElement payload = JsonElement.Parse(signed);
            JsonElement signature = JsonElement.Parse(rest[0]);
            string data = Text(signature, "SD") ?? throw new FormatException();
            return new OcmfRecord
            {
                Payload = signed,
                Signature = Text(signature, "SE") == "base64"
                    ? Convert.FromBase64String(data)
                    : Convert.FromHexString(data),
                Algorithm = Text(signature, "SA") ?? "ECDSA-secp256r1-SHA256",
                Source = (Text(payload, "GS"), Text(payload, "MS")),
                User = Text(payload, "ID") is { Length: > 0 } user ? user : null,
                Page = Text(payload, "PG") is ['T', .. var digits]
                    && long.TryParse(digits, CultureInfo.InvariantCulture, out long page)
                        ? page
                        : null,
                Readings = [.. ReadReadings(payload.GetProperty("RD"))],
                Key = rest.ElementAtOrDefault(1),
            };
        }
        catch (Exception error) when (error
            is JsonException or FormatException or InvalidOperationException
            or KeyNotFoundException)
        {
            return null;
        }
    }

    /// <summary>A reading omits the fields that are the same as in the one before it.</summary>
    private static IEnumerable<OcmfReading> ReadReadings(JsonElement readings)
    {
        OcmfReading last = new(null, null, null, null, null, null);
        foreach (JsonElement each in readings.EnumerateArray())
        {
            last = new OcmfReading(
                Text(each, "TX") ?? last.Type, Text(each, "RI") ?? last.Register,
                Text(each, "RU") ?? last.Unit,
                Text(each, "RV") is { } value ? Number(value) : last.Value,
                Text(each, "ST") ?? last.Status, Text(each, "EF") ?? last.ErrorFlags);
            yield return last;
        }
    }

    private static decimal? Number(string text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal value)
        && value is >= 0 and < ValueMax
            ? value
            : null;

    private static string? Text(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out JsonElement field) && field.ValueKind != JsonValueKind.Null
            ? field.ToString()
            : null;
}
