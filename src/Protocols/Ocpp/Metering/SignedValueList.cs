using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>Chooses the signed values of a transaction that are kept.</summary>
internal static partial class SignedValueList
{
    /// <summary>
    /// Adds the values that are new. At the limit, an OCMF record from the middle of the session is
    /// dropped. If there is none, the first values and the last one are kept.
    /// </summary>
    public static ImmutableArray<SignedValue> Add(
        ImmutableArray<SignedValue> kept, ImmutableArray<SignedValue> values)
    {
        foreach (SignedValue value in values)
        {
            if (kept.FirstOrDefault(each => each.Data == value.Data) is { } known)
            {
                kept = known.PublicKey is null ? kept.Replace(known, value) : kept;
                continue;
            }

            kept = kept.Add(value);
            if (kept.Length > DeviceLimits.SignedValuesMax)
            {
                SignedValue dropped = kept.LastOrDefault(IsPeriodic) ?? kept[^2];
                kept = kept.Remove(dropped);

                // A station may send its key only once in a transaction.
                if (dropped.PublicKey is { } key && kept.All(each => each.PublicKey is null))
                {
                    kept = kept.SetItem(0, kept[0] with { PublicKey = key });
                }
            }
        }

        return kept;
    }

    /// <summary>Returns true if the meter has signed the start, but not yet the end.</summary>
    public static bool LacksEnd(ImmutableArray<SignedValue>? values) => values is [var first, ..]
        && (first.Format == SignedData.Ocmf
            ? !values.Value.Any(each => End().IsMatch(each.Data))
            : values.Value.Length == 1);

    private static bool IsPeriodic(SignedValue value) =>
        value.Format == SignedData.Ocmf && !BeginEndOrError().IsMatch(value.Data);

    [GeneratedRegex("""
        "TX"\s*:\s*"[BELRAPX]"|"ST"\s*:\s*"[^G]|"EF"\s*:\s*"t?E
        """)]
    private static partial Regex BeginEndOrError();

    [GeneratedRegex("""
        "TX"\s*:\s*"[ELRAP]
        """)]
    private static partial Regex End();
}
