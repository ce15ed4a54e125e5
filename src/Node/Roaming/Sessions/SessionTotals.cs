using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Adds up the sessions that match a filter. Estimated amounts are left out.</summary>
internal static class SessionTotals
{
    private static readonly SumKind[] s_kinds =
    [
        SumKind.Sessions, SumKind.EnergyWh, SumKind.Estimates, SumKind.PlansMissing, SumKind.Billed,
        SumKind.Margin, SumKind.Receivable, SumKind.Payable,
    ];

    /// <summary>Reads the journal's sums if they can answer the filter, because their cost does not
    /// grow with the number of sessions.</summary>
    public static async Task<SessionTotalsAnswer> ReadAsync(
        Bookkeeper keeper, SessionSources sources, SessionQuery query, CancellationToken ct)
    {
        const long slot = JournalSum.SlotMs;
        (long from, long until) =
            (query.From?.UnixMs ?? 0, query.Until?.UnixMs ?? (long.MaxValue / slot * slot));
        if (query is not { Evse: null, Driver: null, State: null, Text: null or "" }
            || from % slot != 0 || until % slot != 0)
        {
            return (await SessionHistory.OpenAsync(keeper, sources, query, ct)).Sum();
        }

        JournalTotals totals = await JournalTotals.OpenAsync(keeper, sources, from, until, ct);
        ILookup<SumKind, JournalSum> sums = totals.Sum(s_kinds, from / slot, until / slot)[0]
            .Where(each => query.Includes(each.Role, each.Type)).ToLookup(each => each.Kind);
        return new(
            Count(SumKind.Sessions), Count(SumKind.EnergyWh), Count(SumKind.Estimates),
            Count(SumKind.PlansMissing), Amounts(SumKind.Billed), Amounts(SumKind.Margin),
            Amounts(SumKind.Receivable), Amounts(SumKind.Payable),
            totals.IsComplete && sources.HasAll(query.From, query.Until));

        long Count(SumKind kind) => sums[kind].Sum(each => each.Value);

        Money[] Amounts(SumKind kind) => JournalSum.Amounts(sums[kind]);
    }
}
