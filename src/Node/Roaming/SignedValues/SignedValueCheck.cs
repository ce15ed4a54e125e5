using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>What the signed values of a session prove.</summary>
internal enum SignedStatus
{
    /// <summary>The published meter signed the session's energy.</summary>
    Verified = 1,

    /// <summary>The key or the format is unknown, so nothing was checked.</summary>
    Unverified = 2,

    /// <summary>The published meter signed another energy.</summary>
    Mismatch = 3,

    /// <summary>The data is damaged, incomplete, of another meter, or reports an error.</summary>
    Invalid = 4,

    /// <summary>The CPO did not deliver the values that its CDR refers to.</summary>
    Missing = 5,
}

/// <summary>The result of checking signed values. It never contains the card's ID.</summary>
/// <param name="Status">The verdict.</param>
/// <param name="Why">The reason, in one sentence.</param>
/// <param name="SignedWh">The signed energy, if the signatures are valid.</param>
internal sealed record SignedVerdict(SignedStatus Status, string Why, long? SignedWh = null)
{
    /// <summary>The reason if a person must check the session, and otherwise null.</summary>
    public string? Failure =>
        Status is SignedStatus.Verified or SignedStatus.Unverified ? null : Why;
}

/// <summary>Verifies the signed values of one session. Both nodes run the same check.</summary>
internal static partial class SignedValueCheck
{
    /// <summary>Checks the signatures, the meter's status and the energy.</summary>
    /// <param name="values">What the meter signed, with its key.</param>
    /// <param name="published">The hash of the meter's key, as the EVSE publishes it.</param>
    /// <param name="energyWh">The session's energy.</param>
    public static SignedVerdict Of(
        ImmutableArray<SignedValue> values, Digest? published, long energyWh)
    {
        if (!values.Any(IsOcmf))
        {
            return new(SignedStatus.Unverified, "Only values in the format OCMF are checked.");
        }

        if (published is null)
        {
            return new(SignedStatus.Unverified, "The EVSE has no published meter key.");
        }

        OcmfRecord?[] parsed =
            [.. values.Where(IsOcmf).Select(each => OcmfRecord.Parse(each.Data))];
        OcmfRecord[] records = [.. parsed.OfType<OcmfRecord>()];
        if (records.Length < parsed.Length)
        {
            return new(SignedStatus.Invalid, "A signed meter value is not valid OCMF.");
        }

        MeterKey[] keys = [.. KeysOf(values)];
        if (keys.FirstOrDefault(each => each.Hash == published) is not { } key)
        {
            return keys.Length > 0
                ? new(SignedStatus.Invalid, "The meter's key is not the EVSE's published key.")
                : new(SignedStatus.Unverified, "The charging station sent no usable meter key.");
        }

        if (!records.All(each => MeterKey.IsAlgorithm(each.Algorithm)))
        {
            return new(SignedStatus.Unverified, "The signature algorithm is not one of OCMF.");
        }

        if (!records.All(each => key.Verifies(each.Payload, each.Signature)))
        {
            return new(SignedStatus.Invalid, records.All(each => key.Verifies(
                each.Payload, each.Signature, DSASignatureFormat.IeeeP1363FixedFieldConcatenation))
                ? "The meter's signatures are not in the DER format that OCMF requires."
                : "The signature of a meter value is wrong.");
        }

        return WhyUnusable(records) is { } why
            ? new(SignedStatus.Invalid, why)
            : Compare(records, energyWh);
    }

    /// <summary>Returns the keys that came with the values.</summary>
    public static IEnumerable<MeterKey> KeysOf(ImmutableArray<SignedValue> values) => values
        .Select(each => each.PublicKey ?? OcmfRecord.Parse(each.Data)?.Key)
        .Distinct()
        .Select(text => MeterKey.TryParse(text, out MeterKey? key) ? key : null)
        .OfType<MeterKey>();

    /// <summary>Identifies the signed end of a transaction, to detect that it is billed twice.
    /// </summary>
    public static Digest? FingerprintOf(ImmutableArray<SignedValue> values) => values
        .Where(IsOcmf)
        .Select(each => OcmfRecord.Parse(each.Data))
        .Where(record => record?.Readings.Any(each => each.IsEnd) == true)
        .Select(record => (Digest?)Digest.Of(record!.Payload))
        .Min();

    private static bool IsOcmf(SignedValue value) =>
        value.Format.Equals("OCMF", StringComparison.OrdinalIgnoreCase)
        || value.Data.StartsWith("OCMF|", StringComparison.Ordinal);

    private static string? WhyUnusable(OcmfRecord[] records)
    {
        OcmfReading[] readings = [.. records.SelectMany(each => each.Readings)];
        if (records.DistinctBy(each => each.Source).Count() > 1)
        {
            return "The signed meter values come from different meters.";
        }

        if (readings.FirstOrDefault(each => each.Status != "G") is { } faulty)
        {
            return faulty.Status is [>= 'A' and <= 'Z']
                ? $"The meter signed the error status {faulty.Status}."
                : "A signed reading has no valid meter status.";
        }

        if (readings.Any(each => each.Type == "X"
            || each.ErrorFlags?.Contains('E', StringComparison.Ordinal) == true))
        {
            return "The meter signed that its energy must not be billed.";
        }

        OcmfRecord[] begins = [.. records.Where(each => each.Readings.Any(one => one.IsBegin))];
        OcmfRecord[] ends = [.. records.Where(each => each.Readings.Any(one => one.IsEnd))];
        if (begins.Length == 0 || ends.Length == 0)
        {
            return $"The signed {(begins.Length == 0 ? "start" : "end")} reading is missing.";
        }

        bool hasTwoUsers =
            begins.Concat(ends).Select(each => each.User).OfType<string>().Distinct().Count() > 1;
        return hasTwoUsers || begins.Min(each => each.Page) > ends.Min(each => each.Page)
            ? "The signed start and end belong to different transactions."
            : null;
    }

    /// <summary>A meter may sign several registers, such as with and without cable losses.
    /// </summary>
    private static SignedVerdict Compare(OcmfRecord[] records, long energyWh)
    {
        decimal[] differences = [.. records
            .SelectMany(each => each.Readings)
            .Where(each => each.Wh is not null && !IsNotImport().IsMatch(each.Register ?? ""))
            .GroupBy(each => each.Register, (_, readings) => DifferenceOf([.. readings]))
            .OfType<decimal>()];
        if (differences.Length == 0)
        {
            return new(
                SignedStatus.Invalid,
                "The signed meter values have no single start and end of imported Wh or kWh.");
        }

        long signedWh = (long)differences.MinBy(each => Math.Abs(each - energyWh));
        return Math.Abs(signedWh - energyWh) <= SignedValueLimits.ToleranceWh
            ? new(SignedStatus.Verified, $"The meter signed {signedWh} Wh.", signedWh)
            : new(
                SignedStatus.Mismatch,
                $"The meter signed {signedWh} Wh, but the session has {energyWh} Wh.", signedWh);
    }

    private static decimal? DifferenceOf(OcmfReading[] readings) =>
        readings.Where(each => each.IsBegin).Select(each => each.Wh).Distinct().ToArray()
            is [{ } begin]
        && readings.Where(each => each.IsEnd).Select(each => each.Wh).Distinct().ToArray()
            is [{ } end]
        && end >= begin
            ? end - begin
            : null;

    // OBIS group C is 2 for export and 3 to 8 for reactive energy. OCMF adds C0 to C7 for export.
    [GeneratedRegex(@"(^|:)(0?[2-8]|[Cc][0-7])\.")]
    private static partial Regex IsNotImport();
}
