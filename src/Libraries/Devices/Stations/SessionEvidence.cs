using System.Collections.Immutable;
using Tomada.DeviceApi;

namespace Tomada.Devices;

/// <summary>
/// Fits what a gateway attaches to the end of a session into the limits of the MQTT API. The node
/// would otherwise reject the end, and with it the session's energy.
/// </summary>
internal static class SessionEvidence
{
    /// <param name="unplug">The gateway's last line.</param>
    /// <param name="finalWh">The energy on that line.</param>
    /// <param name="recordedWh">The energy that the station could record.</param>
    public static EnergyDoubt? DoubtOf(CableLine unplug, long finalWh, long recordedWh)
    {
        EnergyDoubt? doubt = unplug.Doubt ?? (finalWh == recordedWh
            ? null
            : new EnergyDoubt(
                $"the final energy is {finalWh} Wh, but {recordedWh} Wh were recorded", finalWh));
        return doubt is null
            ? null
            : new EnergyDoubt(
                doubt.Why[..Math.Min(doubt.Why.Length, DeviceLimits.TextMax)],
                doubt.ClaimedWh is >= 0 and <= DeviceLimits.MeterWhMax ? doubt.ClaimedWh : null);
    }

    /// <summary>Keeps the first value and the latest ones.</summary>
    public static ImmutableArray<SignedValue>? SignedValuesOf(CableLine unplug)
    {
        ImmutableArray<SignedValue> valid = [.. (unplug.SignedValues ?? []).Where(each => each is
        {
            Format.Length: > 0 and <= DeviceLimits.TextMax,
            Data.Length: > 0 and <= DeviceLimits.SignedValueMax,
            PublicKey: null or { Length: > 0 and <= DeviceLimits.MeterKeyMax },
        })];
        if (valid.Length > DeviceLimits.SignedValuesMax)
        {
            valid = valid.RemoveRange(1, valid.Length - DeviceLimits.SignedValuesMax);
        }

        // JSON escapes can make a value six times as long.
        while (valid.Sum(EncodedLength) > ClientLimits.SignedBytesMax)
        {
            valid = valid.RemoveAt(valid.Length / 2);
        }

        return valid.IsEmpty ? null : valid;
    }

    private static int EncodedLength(SignedValue value) =>
        System.Text.Encodings.Web.JavaScriptEncoder.Default
            .Encode(value.Format + value.Data + value.PublicKey).Length;
}
