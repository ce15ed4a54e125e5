using System.Collections.Immutable;
using System.Text;
using System.Text.Unicode;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.SignedValues;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Reads the <c>signed_data</c> of a CDR. OCPI does not define how an OCMF record is divided
/// between <c>plain_data</c> and <c>signed_data</c>, so each form that backends use is tried.
/// </summary>
internal static class SignedDataReader
{
    private const string Header = "OCMF|";
    private const int CharsMax = SignedValueLimits.BackendCharsMax;

    /// <summary>Returns null if there are no values.</summary>
    public static ImmutableArray<SignedValue>? Read(OcpiFields signed)
    {
        string format = signed.Text("encoding_method", DeviceLimits.TextMax);
        string? key = signed.OptionalText("public_key", DeviceLimits.MeterKeyMax);
        List<OcpiFields> all = signed.Objects("signed_values");

        // Only the start and the end prove the energy.
        if (all.Count > DeviceLimits.SignedValuesMax)
        {
            List<OcpiFields> ends = all.FindAll(
                each => each.OptionalText("nature")?.ToUpperInvariant() is "START" or "END");
            all = ends.Count is > 0 and <= DeviceLimits.SignedValuesMax ? ends : [all[0], all[^1]];
        }

        ImmutableArray<SignedValue> values =
            [.. all.Select(each => new SignedValue(format, DataOf(each, format), key))];
        if (values.Sum(each => each.Data.Length) > CharsMax)
        {
            throw signed.Invalid("signed_values", $"must have at most {CharsMax} characters");
        }

        return values.IsEmpty ? null : values;
    }

    private static string DataOf(OcpiFields value, string format)
    {
        string plain = value.OptionalText("plain_data", 2 * CharsMax) ?? "";
        string given = value.OptionalText("signed_data", 2 * CharsMax) ?? "";
        string decoded = Decode(given) ?? given;
        if (!format.Equals("OCMF", StringComparison.OrdinalIgnoreCase))
        {
            return given.Length > 0 ? given : plain;
        }

        // Either one field has the whole record, or the second field has only the signature.
        string payload =
            plain.StartsWith(Header, StringComparison.Ordinal) ? plain : Header + plain;
        string[] forms =
        [
            decoded, plain, Decode(plain) ?? "", $"{payload.TrimEnd('|')}|{decoded}",
            $"{payload.TrimEnd('|')}|{{\"SD\":\"{HexOf(given)}\"}}",
        ];
        return forms.FirstOrDefault(each => OcmfRecord.Parse(each) is not null)
            ?? (given.Length > 0 ? decoded : plain);
    }

    private static string HexOf(string signature) =>
        Convert.ToHexString(MeterKey.Decode(signature) ?? []);

    private static string? Decode(string text) =>
        MeterKey.Decode(text) is { Length: > 0 } bytes && Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes)
            : null;
}
