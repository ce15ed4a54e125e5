using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Reads the dashboard's days from the journal's sums.</summary>
internal static class JournalDashboard
{
    /// <summary>Returns a number of days up to today, and whether the journal is complete.</summary>
    public static async Task<(OverviewDayAnswer[] Days, bool IsComplete)> ReadAsync(
        Bookkeeper keeper, SessionSources records, Timestamp now, int count, CancellationToken ct)
    {
        JournalDays calendar = new(records.History.State);
        DateOnly[] days = [.. Enumerable.Range(1 - count, count + 1).Select(calendar.Of(now).AddDays)];
        long[] starts = Array.ConvertAll(days, day => calendar.StartOf(day).UnixMs);
        JournalTotals totals =
            await JournalTotals.OpenAsync(keeper, records, starts[0], starts[^1], ct);
        List<JournalSum>[] sessions = totals.Sum(
            [SumKind.Sessions, SumKind.EnergyWh],
            Array.ConvertAll(starts, ms => ms / JournalSum.SlotMs));
        return (
            keeper.Store.Read(rows => sessions.Zip(days, (sums, day) => new OverviewDayAnswer(
                new Timestamp(new DateTimeOffset(day, default, default).ToUnixTimeMilliseconds()),
                Count(sums, SumKind.Sessions), Count(sums, SumKind.EnergyWh),
                Amounts(rows, SumKind.Revenue, day), Amounts(rows, SumKind.RoamingRevenue, day)))
                .ToArray()),
            totals.IsComplete);
    }

    private static long Count(List<JournalSum> sums, SumKind kind) =>
        sums.Where(x => x.Kind == kind && x.Role != ChargeRole.Roaming).Sum(x => x.Value);

    private static Money[] Amounts(BillRows rows, SumKind kind, DateOnly day) =>
        JournalSum.Amounts(rows.Journal.Sum(kind, day.DayNumber, day.DayNumber + 1));
}
