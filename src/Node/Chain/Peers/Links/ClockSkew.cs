using System.Collections.Immutable;
using System.Globalization;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Links;

/// <summary>Works out whose clock is wrong from the measured offsets.</summary>
internal static class ClockSkew
{
    /// <param name="self">This node's company.</param>
    /// <param name="ahead">How far each company's clock is ahead of this node's.</param>
    public static IEnumerable<HealthFinding> Explain(
        CompanyId self, ImmutableSortedDictionary<CompanyId, TimeSpan> ahead)
    {
        KeyValuePair<CompanyId, TimeSpan>[] apart =
            [.. ahead.Where(each => each.Value.Duration() > HealthLimits.ClockSkewMax)];
        if (apart.Length > 1 && apart.Length == ahead.Count
            && ahead.Values.Max() - ahead.Values.Min() <= HealthLimits.ClockSkewMax)
        {
            // All others agree with each other.
            return
            [
                new(HealthCodes.ClockSkew, self.Value,
                    $"This machine's clock is {Apart(-apart[0].Value)} the other nodes' clocks. "
                    + "Synchronize it with NTP."),
            ];
        }

        return apart.Select(each => new HealthFinding(
            HealthCodes.ClockSkew,
            each.Key.Value,
            $"The clock of {each.Key} is {Apart(each.Value)} this machine's. Check NTP on both."));
    }

    /// <summary>Block times never fall, so a clock that was ahead leaves them in the future.
    /// </summary>
    public static IEnumerable<HealthFinding> CheckBlock(LedgerState state, Timestamp wallNow)
    {
        Timestamp block = state.Clock.ToWall(state.Time);
        if (block.Since(wallNow) > HealthLimits.BlockAheadMax)
        {
            yield return new(
                HealthCodes.LedgerAhead, "",
                $"The newest block is {Apart(block.Since(wallNow))} this machine's clock, so no "
                + $"reservation can begin before {Display.Time(block)}. Synchronize the clock with "
                + "NTP. If it is correct, wait until then, or restore a backup from before the "
                + "clock was ahead.");
        }
    }

    private static string Apart(TimeSpan ahead)
    {
        TimeSpan by = ahead.Duration();
        string much = by.TotalHours >= 2 ? Number(by.TotalHours, "h")
            : by.TotalMinutes >= 2 ? Number(by.TotalMinutes, "min")
            : Number(by.TotalSeconds, "s");
        return $"{much} {(ahead > TimeSpan.Zero ? "ahead of" : "behind")}";
    }

    private static string Number(double value, string unit) => string.Create(
        CultureInfo.InvariantCulture, $"{Math.Round(value, value < 5 ? 1 : 0)} {unit}");
}
