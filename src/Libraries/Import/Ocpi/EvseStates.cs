using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>What an EVSE is now, and what its owner has planned for it.</summary>
/// <param name="Now">Its status.</param>
/// <param name="Planned">Others at their times; of two the one that begins later counts.</param>
public sealed record EvseStates(
    string Now, ImmutableArray<(TimeWindow Window, string Status)> Planned)
{
    /// <summary>A planned state without an end lasts.</summary>
    private static readonly Timestamp s_never =
        new(DateTimeOffset.MaxValue.ToUnixTimeMilliseconds());

    /// <summary>Of an EVSE that came clean out of the import.</summary>
    public static EvseStates Of(JsonObject evse) => new(
        evse.Text("status") ?? "UNKNOWN",
        [
            .. (evse["status_schedule"] as JsonArray ?? []).OfType<JsonObject>()
                .Select(each => (
                    new TimeWindow(
                        OcpiTimes.Read(each, "period_begin")!.Value,
                        OcpiTimes.Read(each, "period_end") ?? s_never),
                    each.Text("status")!))
                .Where(each => each.Item1.From < each.Item1.Until)
                .OrderBy(each => each.Item1.From),
        ]);

    /// <summary>Every stretch of a window in which it is broken, switched off or not yet there.
    /// </summary>
    public IEnumerable<TimeWindow> Unusable(TimeWindow within)
    {
        Timestamp[] changes =
        [
            within.From,
            .. Planned.SelectMany(each => (Timestamp[])[each.Window.From, each.Window.Until])
                .Where(time => time > within.From && time < within.Until).Distinct().Order(),
            within.Until,
        ];
        for (int i = 1; i < changes.Length; i++)
        {
            if (!IsUsable(At(changes[i - 1])))
            {
                yield return new TimeWindow(changes[i - 1], changes[i]);
            }
        }
    }

    private static bool IsUsable(string status) =>
        status is not ("INOPERATIVE" or "OUTOFORDER" or "PLANNED" or "REMOVED");

    private string At(Timestamp time) =>
        Planned.LastOrDefault(each => each.Window.Contains(time)).Status ?? Now;
}
